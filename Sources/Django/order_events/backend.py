"""Enqueues a task: writes its row in the caller's transaction, and posts the row's id after the commit.

Methods import the modules that need the model, because `@task` can load this one before Django has loaded its apps.
"""

import functools
import inspect
import re
import time
from collections.abc import Callable, Iterator
from datetime import datetime, timedelta, timezone
from typing import TYPE_CHECKING, Any

from django.conf import settings
from django.core import checks
from django.db import connections
from django.utils.timezone import get_default_timezone, is_aware, make_naive
from standardwebhooks import Webhook

from .client import batch_url
from .compat import BaseTaskBackend, InvalidTask, Task, TaskResult, TaskResultDoesNotExist, signals
from .cron import next_period

if TYPE_CHECKING:
    from .models import Row


class Backend(BaseTaskBackend):
    supports_defer = True
    supports_async_task = True
    supports_get_result = True

    @property
    def handlers(self) -> dict[str, str]:
        return self.options.get("HANDLERS") or {}

    @property
    def schedule(self) -> dict[str, str]:
        return self.options.get("SCHEDULE") or {}

    def verifiers(self) -> list[Webhook]:
        """During a rotation, SECRET has several secrets, like the worker's setting."""
        return [Webhook(secret.strip()) for secret in self.options["SECRET"].split(",")]

    def validate_task(self, task: "Task[..., Any]") -> None:
        super().validate_task(task)
        if inspect.isgeneratorfunction(task.func) or inspect.isasyncgenfunction(task.func):
            raise InvalidTask("A task cannot use yield, because calling it would not run it.")
        queue = task.queue_name
        if queue in ("resend", "timer") or f"tasks.{queue}" in self.handlers:
            raise InvalidTask(f"A queue cannot be named {queue}, because the type tasks.{queue} has another use.")
        if not (re.fullmatch(r"[^ ,*]+", queue) and queue.isprintable() and len(queue.encode()) <= 249):
            raise InvalidTask("A queue's name must have 1 to 249 bytes, without spaces, commas or asterisks.")
        if delay(task.run_after) > timedelta(days=3650):
            raise InvalidTask("run_after cannot be more than 3,650 days ahead.")

    def enqueue(self, task: "Task[..., Any]", args: Any, kwargs: Any) -> "TaskResult[Any, Any]":
        from .posting import post_after_commit

        row, result = self.enqueue_without_posting(task, args, kwargs)
        post_after_commit(row)
        return result

    def enqueue_without_posting(
        self, task: "Task[..., Any]", args: Any, kwargs: Any
    ) -> "tuple[Row, TaskResult[Any, Any]]":
        from .models import Row, encode

        self.validate_task(task)
        check_arguments(task, args, kwargs)
        due = task.run_after if delay(task.run_after) > timedelta() else None
        if due and is_aware(due) and not settings.USE_TZ:
            due = make_naive(due, get_default_timezone())
        row = Row(
            backend=self.alias,
            path=task.module_path,
            queue=task.queue_name,
            arguments=encode([args, kwargs]),
            run_after=due,
            failed_posts=Row.NEEDS_POST,
        )
        row.insert()
        result = row.result(task)
        signals.task_enqueued.send_robust(type(self), task_result=result)
        return row, result

    def get_result(self, result_id: str) -> "TaskResult[..., Any]":
        from .models import find

        if not (row := find(result_id)):
            raise TaskResultDoesNotExist(result_id)
        return row.result(row.task())

    def check(self, **kwargs: Any) -> list[checks.CheckMessage]:
        return list(self._problems())

    def _problems(self) -> Iterator[checks.CheckMessage]:
        from .models import database, import_task

        name = f'TASKS["{self.alias}"]'
        try:
            self.verifiers()
        except Exception:
            yield checks.Error("SECRET must be the worker's secret, whsec_….", obj=name, id="order_events.E001")
        for kind, path in self.handlers.items():
            try:
                check_arguments(import_task(path), ["event"], {})
            except Exception as error:
                text = f"HANDLERS maps {kind} to {path}, which must be a task that takes the event: {error}"
                yield checks.Error(text, obj=name, id="order_events.E002")
        for path, expression in self.schedule.items():
            try:
                check_arguments(import_task(path).using(backend=self.alias), [], {})
                next_period(expression, time.time())
            except Exception as error:
                text = f"SCHEDULE must map a task without arguments to a cron expression, but for {path}: {error}"
                yield checks.Error(text, obj=name, id="order_events.E004")
            else:
                if not any(field.startswith("*") for field in expression.split()[2::2]):
                    text = f"{path} runs on the days of the month, and also on the weekdays, that {expression} names."
                    hint = "For the first Monday of each month, write * as the day, and mon#1 as the weekday."
                    yield checks.Warning(text, hint=hint, obj=name, id="order_events.W002")
        try:
            batch_url(self.options)
        except Exception:
            yield checks.Error("URL must be like http://127.0.0.1:8001.", obj=name, id="order_events.E003")
        connection = connections[database()]
        mode = str(connection.settings_dict["OPTIONS"].get("transaction_mode")).upper()
        if connection.vendor == "sqlite" and mode not in ("IMMEDIATE", "EXCLUSIVE"):
            text = 'SQLite needs "transaction_mode": "IMMEDIATE" in its OPTIONS, or pages fail while tasks run.'
            yield checks.Warning(text, obj=f'DATABASES["{connection.alias}"]', id="order_events.W001")


def check_arguments(task: "Task[..., Any]", args: Any, kwargs: Any) -> None:
    try:
        signature(task.func).bind(*(["context"] if task.takes_context else []), *args, **kwargs)
    except TypeError as error:
        raise TypeError(f"{task.module_path} cannot take these arguments: {error}") from None


@functools.lru_cache(maxsize=1000)
def signature(function: Callable[..., Any]) -> inspect.Signature:
    # A decorator can supply or consume arguments, so the function that it wraps says nothing about the call.
    return inspect.signature(function, follow_wrapped=False)


def delay(due: datetime | None) -> timedelta:
    return due - datetime.now(timezone.utc if is_aware(due) else None) if due else timedelta()
