"""Runs the jobs that the worker posts. The status of the response decides between done, retry and dead letter."""

import inspect
import logging
import traceback
import uuid
from collections.abc import Awaitable
from typing import Any, cast

from asgiref.sync import async_to_sync
from django.contrib.auth.decorators import login_not_required
from django.db import Error, connections, transaction
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_POST
from standardwebhooks import Webhook, WebhookVerificationError

from . import PermanentError
from .backend import Backend
from .compat import TaskContext, TaskResultStatus, signals, task_backends
from .models import Row, database, encode, find, rows
from .posting import resend

logger = logging.getLogger("order_events")


@csrf_exempt
@login_not_required
@require_POST
def handle(request: HttpRequest, alias: str = "default") -> HttpResponse:
    """The route for the worker's `endpoint.url`. `alias` is the backend's key in TASKS."""
    backend = cast(Backend, task_backends[alias])
    try:
        event = Webhook(backend.options["SECRET"]).verify(request.body, dict(request.headers))
    except WebhookVerificationError as error:
        return JsonResponse({"detail": f"Invalid signature: {error}"}, status=401)
    name = event["type"]
    try:
        if name == "tasks.resend":
            return JsonResponse({"detail": resend(alias)})
        row = row_for(event, request.headers["webhook-id"], backend)
        name = row.path
        run(row, event, type(backend))
        return HttpResponse(status=204)
    except BaseException as error:  # Also `sys.exit()` in a task, and the cancellation of a coroutine.
        logger.exception("A job has failed. job=%s", name)
        detail = storable(f"{name}: {type(error).__name__}: {error}")[:1000]
        response = JsonResponse({"detail": detail}, status=422 if isinstance(error, PermanentError) else 500)
        # Otherwise, Django would log the response, too, and send ADMINS an email without the cause for each attempt.
        response._has_been_logged = True  # type: ignore[attr-defined]
        return response


for each in connections:
    handle = transaction.non_atomic_requests(each)(handle)


def row_for(event: dict[str, Any], event_id: str, backend: Backend) -> Row:
    if path := backend.handlers.get(event["type"]):
        key = uuid.uuid5(uuid.NAMESPACE_URL, f"{event_id} {path}")
        return rows().get_or_create(id=key, defaults={"backend": backend.alias, "path": path})[0]
    if not event["type"].startswith("tasks."):
        raise LookupError("HANDLERS has no task for this type")
    row = find(event["data"].get("id")) if isinstance(event.get("data"), dict) else None
    if not (row and row.queue and row.backend == backend.alias):
        raise PermanentError("the job has no row; it was deleted, or was enqueued with another database or alias")
    return row


def run(row: Row, event: dict[str, Any], sender: type[Backend]) -> None:
    """Runs a task unless it has succeeded before. Raises only if the task has not succeeded."""
    if not row.advance(TaskResultStatus.RUNNING):
        return
    task = None
    try:
        task = row.task()
        result = row.result(task)
        if not row.queue:
            result.args.append(event)
        signals.task_started.send_robust(sender, task_result=result)
        context = [TaskContext(task_result=result)] if task.takes_context else []
        value = task.call(*context, *result.args, **result.kwargs)
        # A synchronous decorator around a coroutine function hides it from Django.
        if inspect.isawaitable(value):
            value = async_to_sync(awaited)(value)
    except BaseException as error:
        status = TaskResultStatus.FAILED if isinstance(error, PermanentError) else TaskResultStatus.READY
        kind = f"{type(error).__module__}.{type(error).__qualname__}"
        trace = storable(traceback.format_exc())[-20_000:]
        if end(row, status, error={"exception_class_path": kind, "traceback": trace}) and task and row.finished_at:
            signals.task_finished.send_robust(sender, task_result=row.result(task))
        if row.status == TaskResultStatus.SUCCESSFUL:  # An overlapping attempt has succeeded.
            return
        raise
    try:
        stored = encode(value)
    except Exception as error:
        logger.warning("A task's result cannot be stored, and becomes None. task=%s error=%s", row, type(error))
        stored = "null"
    # The database itself can refuse a result, for example for its size.
    if end(row, TaskResultStatus.SUCCESSFUL, value=stored) or end(row, TaskResultStatus.SUCCESSFUL):
        signals.task_finished.send_robust(sender, task_result=row.result(task))


def end(row: Row, status: TaskResultStatus, **details: Any) -> bool:
    """Like `Row.advance`, but never raises, because the response must report what the task has done."""
    try:
        try:
            return row.advance(status, **details)
        except Error:
            # The server may have closed the connection during a long task.
            connections[database()].close()
            return row.advance(status, **details)
    except Exception as error:
        logger.error("Storing a task's status failed. task=%s status=%s error=%s", row, status, type(error))
        return False


async def awaited(value: Awaitable[object]) -> object:
    return await value


def storable(text: str) -> str:
    return text.replace("\0", "?").encode(errors="replace").decode()
