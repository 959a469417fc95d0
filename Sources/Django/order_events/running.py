"""Runs one attempt of a task, and stores how it has ended."""

import contextlib
import inspect
import logging
import time
import traceback
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from typing import Any, TypeVar

from asgiref.sync import async_to_sync
from django.db import Error, connections

from . import attempts
from .attempts import Job
from .compat import Task, TaskContext, TaskResultStatus, signals
from .connection import note_use
from .models import Row, database, encode, import_task, rows
from .retries import PermanentError, Policy, Postpone, policy_of

logger = logging.getLogger("order_events")
Value = TypeVar("Value")
OUTAGE_SECONDS = 10
EXIT_CAUSES = "The server has probably ended the task at its timeout or to stop, or a command has called sys.exit."


@dataclass(frozen=True)
class Failure:
    error: BaseException
    is_permanent: bool
    retry_after: int = 0


def run(row: Row, job: Job, is_started: bool) -> Failure | None:
    """Returns None if the task has succeeded, or is canceled."""
    task, limit = None, None
    # An error of the import is stored below, after the start.
    with contextlib.suppress(BaseException):
        limit = policy_of(import_task(row.path).func).attempts
    try:
        if not is_started and not retry_on_database_error(lambda: attempts.start(row, job, limit)):
            return None
    except PermanentError as error:
        if row.status == TaskResultStatus.FAILED:
            raise
        return fail(row, job, row.task(), error)
    if is_started and limit and not retry_on_database_error(lambda: attempts.secure_start(row)):
        raise Postpone(1)
    try:
        task = row.task()
        with connections[database()].execute_wrapper(note_use):
            value = call(task, row, job)
    except Postpone as error:
        try_status_query(row, lambda: attempts.fail(row, [], is_final=False, is_counted=False))
        return None if row.canceled_at else Failure(error, is_permanent=False)
    except BaseException as error:  # Also `sys.exit()` in a task, and the cancellation of a coroutine.
        return fail(row, job, task, error)
    try:
        stored = encode(value)
    except Exception as error:
        logger.warning("A task's result cannot be stored, and becomes None. task=%s error=%s", row, type(error))
        stored = "null"
    is_saved = try_status_query(row, lambda: attempts.succeed(row, stored))
    # The database itself can refuse a result, for example for its size.
    if is_saved or try_status_query(row, lambda: attempts.succeed(row, "null"), seconds=0):
        signals.task_finished.send_robust(type(task.get_backend()), task_result=row.result(task))
    return None


def call(task: "Task[..., Any]", row: Row, job: Job) -> object:
    result = row.result(task)
    if row.is_from_handlers:
        result.args.append(job.event)
    signals.task_started.send_robust(type(task.get_backend()), task_result=result)
    context = [TaskContext(task_result=result)] if task.takes_context else []
    value = task.call(*context, *result.args, **result.kwargs)
    # A synchronous decorator around a coroutine function hides it from Django.
    return async_to_sync(awaited)(value) if inspect.isawaitable(value) else value


def fail(row: Row, job: Job, task: "Task[..., Any] | None", error: BaseException) -> Failure | None:
    policy = policy_of(task.func) if task else Policy()
    gives_up = policy.gives_up(error, row.runs)
    if job.is_last_attempt and policy.attempts and not gives_up:
        text = "The worker's retry.delays permit only %d of a task's %d attempts. task=%s"
        logger.warning(text, row.runs, policy.attempts, row)
    is_final = gives_up or job.is_last_attempt
    trace = "".join(traceback.format_exception(error)) + (EXIT_CAUSES if isinstance(error, SystemExit) else "")
    kind = f"{type(error).__module__}.{type(error).__qualname__}"
    details = {"exception_class_path": kind, "traceback": storable(trace)[-20_000:]}
    if try_status_query(row, lambda: attempts.fail(row, [details], is_final, is_counted=bool(task))):
        if task and row.status == TaskResultStatus.FAILED:
            signals.task_finished.send_robust(type(task.get_backend()), task_result=row.result(task))
    elif try_status_query(row, rows().filter(id=row.id, status=TaskResultStatus.SUCCESSFUL).exists, seconds=0):
        # An overlapping attempt has succeeded.
        return None
    return None if row.canceled_at else Failure(error, gives_up, policy.after)


def try_status_query(row: Row, query: Callable[[], bool], seconds: float = OUTAGE_SECONDS) -> bool:
    """Logs an error and returns False instead of raising, because the response must report what the task has done."""
    try:
        return retry_on_database_error(query, seconds)
    except Exception as error:
        logger.error("Storing a task's status failed. task=%s error=%s", row, type(error))
        return False


def retry_on_database_error(statement: Callable[[], Value], seconds: float = OUTAGE_SECONDS) -> Value:
    """Reconnects and repeats, because the database may be restarting, or may have closed an idle connection."""
    deadline, pause = time.monotonic() + seconds, 0.0
    while True:
        try:
            return statement()
        except Error:
            connections[database()].close()
            if time.monotonic() >= deadline:
                raise
        time.sleep(pause)
        pause = 0.25


async def awaited(value: Awaitable[object]) -> object:
    return await value


def storable(text: str) -> str:
    return text.replace("\0", "?").encode(errors="replace").decode()
