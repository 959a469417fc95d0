"""The route for the worker's jobs. The status of the response decides between done, retry and dead letter."""

import logging
import uuid
from typing import cast

from django.contrib.auth.decorators import login_not_required
from django.db import connections, transaction
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_POST
from standardwebhooks import WebhookVerificationError

from . import attempts, connection, upkeep
from .attempts import Job
from .backend import Backend
from .compat import task_backends
from .models import Row, find, rows
from .retries import PermanentError, Postpone
from .running import EXIT_CAUSES, Failure, retry_on_database_error, run, storable

logger = logging.getLogger("order_events")


@csrf_exempt
@login_not_required
@require_POST
def handle(request: HttpRequest, alias: str = "default") -> HttpResponse:
    """The route for the worker's `endpoint.url`. `alias` is the backend's key in TASKS."""
    backend = cast(Backend, task_backends[alias])
    try:
        job = verified_job(request, backend)
    except WebhookVerificationError as error:
        return JsonResponse({"detail": f"Invalid signature: {error}"}, status=401)
    response = respond(job, backend)
    connection.keep_after(request)
    return response


for each in connections:
    handle = transaction.non_atomic_requests(each)(handle)


def verified_job(request: HttpRequest, backend: Backend) -> Job:
    headers = {name: request.META.get(f"HTTP_WEBHOOK_{name.upper()}", "") for name in ("id", "timestamp", "signature")}
    for verifier in backend.verifiers():
        try:
            event = verifier.verify(request.body, {f"webhook-{name}": value for name, value in headers.items()})
        except WebhookVerificationError as error:
            refusal = error
        else:
            attempt = int(request.META.get("HTTP_WEBHOOK_ATTEMPT", 1))
            is_last, replay = (request.META.get(f"HTTP_WEBHOOK_{name}") for name in ("LAST_ATTEMPT", "REPLAY"))
            return Job(headers["id"], event, attempt, is_last == "true", int(replay) if replay else None)
    raise refusal


def respond(job: Job, backend: Backend) -> HttpResponse:
    name = job.event["type"]
    try:
        if name == "tasks.resend":
            return JsonResponse({"detail": retry_on_database_error(lambda: upkeep.resend(backend), seconds=1)})
        row, is_started = retry_on_database_error(lambda: row_for(job, backend))
        name = row.path
        failure = run(row, job, is_started)
    except BaseException as error:
        return failed(name, Failure(error, is_permanent=isinstance(error, PermanentError)))
    # After SystemExit, the server is about to kill the process.
    if not (failure and isinstance(failure.error, SystemExit)):
        upkeep.run_if_late(backend)
    if failure:
        return failed(name, failure)
    return JsonResponse({"detail": "The task was canceled"}) if row.canceled_at else HttpResponse(status=204)


def row_for(job: Job, backend: Backend) -> tuple[Row, bool]:
    """Also returns whether reading the row has started it."""
    event = job.event
    if path := backend.handlers.get(event["type"]):
        key = uuid.uuid5(uuid.NAMESPACE_URL, f"{job.id} {path}")
        return rows().get_or_create(id=key, defaults={"backend": backend.alias, "path": path})[0], False
    if not event["type"].startswith("tasks."):
        raise LookupError("HANDLERS has no task for this type")
    if row := attempts.start_first(job, backend.alias):
        return row, True
    row = find(job.row_id)
    if not row or row.is_from_handlers or row.backend != backend.alias:
        raise PermanentError("the job has no row; it was deleted, or was enqueued with another database or alias")
    return row, False


def failed(name: str, failure: Failure) -> HttpResponse:
    error = failure.error
    if isinstance(error, Postpone):
        response = JsonResponse({"detail": f"{name}: postponed"}, status=429)
    else:
        causes = f". {EXIT_CAUSES}" if isinstance(error, SystemExit) else ""
        logger.error("A job has failed%s job=%s", causes or ".", name, exc_info=error)
        detail = storable(f"{name}: {type(error).__name__}: {error}{causes}")[:1000]
        response = JsonResponse({"detail": detail}, status=422 if failure.is_permanent else 500)
    if seconds := error.seconds if isinstance(error, Postpone) else failure.retry_after:
        response["Retry-After"] = seconds
    # Otherwise, Django would log the response, too, and send ADMINS an email without the cause for each attempt.
    response._has_been_logged = True  # type: ignore[attr-defined]
    return response
