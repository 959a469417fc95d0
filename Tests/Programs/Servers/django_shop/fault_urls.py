from django.contrib.auth.decorators import login_not_required
from django.db import transaction
from django.http import HttpResponse, JsonResponse
from django.urls import path
from order_events.models import rows

from . import urls
from .fault_tasks import parent, session_id


@login_not_required
def row(request, result_id):
    return JsonResponse(rows().values().get(id=result_id))


@login_not_required
def session(request):
    return HttpResponse(session_id())


@login_not_required
def family(request, name):
    """Enqueues a task that has a follow-up."""
    parent.enqueue(name)
    if name.startswith("undone"):
        transaction.set_rollback(True)
    return HttpResponse(status=201)


urlpatterns = [*urls.urlpatterns, path("rows/<result_id>", row), path("session", session), path("family/<name>", family)]
