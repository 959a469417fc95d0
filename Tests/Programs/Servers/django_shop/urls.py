import os
import signal

from django.contrib import admin
from django.contrib.auth.decorators import login_not_required
from django.contrib.auth.models import User
from django.db import transaction
from django.http import HttpResponse
from django.urls import path
from order_events.views import handle

from .tasks import email


@login_not_required
def sign_up(request, name):
    """Creates a user and enqueues emails. The parameter `fault` rolls back, or kills the process after the commit."""
    User.objects.create(username=name)
    if request.GET.get("fault") == "kill":
        transaction.on_commit(lambda: os.kill(os.getpid(), signal.SIGKILL))
    for number in range(int(request.GET.get("emails", 1))):
        email.enqueue(f"{name} {number}")
    if request.GET.get("fault") == "rollback":
        raise RuntimeError("the page has failed")
    return HttpResponse(status=201)


urlpatterns = [
    path("tasks", handle),
    path("other-tasks", handle, {"alias": "other"}),
    path("sign-up/<name>", sign_up),
    path("admin/", admin.site.urls),
]
