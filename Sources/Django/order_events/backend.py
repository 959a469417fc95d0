"""Enqueues a task: writes its row in the caller's transaction, and posts the row's id after the commit.

Methods import the modules that need the model, because `@task` can load this one before Django has loaded its apps.
"""

import contextlib
import inspect
import re
from collections.abc import Iterator
from datetime import datetime, timedelta, timezone
from typing import Any

from django.conf import settings
from django.core import checks
from django.db import connections, transaction
from django.utils.timezone import get_default_timezone, is_aware, make_naive
from standardwebhooks import Webhook

from .compat import BaseTaskBackend, InvalidTask, Task, TaskResult, TaskResultDoesNotExist, signals


class Backend(BaseTaskBackend):
    supports_defer = True
    supports_async_task = True
    supports_get_result = True

    @property
    def handlers(self) -> dict[str, str]:
        return self.options.get("HANDLERS") or {}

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
        from .models import database, encode, rows
        from .posting import post_after_commit

        self.validate_task(task)
        due = task.run_after if delay(task.run_after) > timedelta() else None
        if due and is_aware(due) and not settings.USE_TZ:
            due = make_naive(due, get_default_timezone())
        row = rows().create(
            backend=self.alias,
            path=task.module_path,
            queue=task.queue_name,
            arguments=encode([args, kwargs]),
            run_after=due,
            failed_posts=0,
        )
        result = row.result(task)
        signals.task_enqueued.send_robust(type(self), task_result=result)
        # Without autocommit, Django has no hook for the commit, so tasks.resend posts the row.
        with contextlib.suppress(transaction.TransactionManagementError):
            transaction.on_commit(lambda: post_after_commit(row), using=database())
        return result

    def get_result(self, result_id: str) -> "TaskResult[..., Any]":
        from .models import find

        if not (row := find(result_id)):
            raise TaskResultDoesNotExist(result_id)
        return row.result(row.task())

    def check(self, **kwargs: Any) -> list[checks.CheckMessage]:
        return list(self._problems())

    def _problems(self) -> Iterator[checks.CheckMessage]:
        from .models import database, import_task
        from .posting import service_url

        name = f'TASKS["{self.alias}"]'
        try:
            Webhook(self.options["SECRET"])
        except Exception:
            yield checks.Error("SECRET must be the worker's secret, whsec_….", obj=name, id="order_events.E001")
        for kind, path in self.handlers.items():
            try:
                task = import_task(path)
                arguments = ["context", "event"] if task.takes_context else ["event"]
                inspect.signature(task.func, follow_wrapped=False).bind(*arguments)
            except Exception as error:
                text = f"HANDLERS maps {kind} to {path}, which must be a task that takes the event: {error}"
                yield checks.Error(text, obj=name, id="order_events.E002")
        try:
            service_url(self.options)
        except Exception:
            yield checks.Error("URL must be like http://127.0.0.1:8001.", obj=name, id="order_events.E003")
        connection = connections[database()]
        mode = str(connection.settings_dict["OPTIONS"].get("transaction_mode")).upper()
        if connection.vendor == "sqlite" and mode not in ("IMMEDIATE", "EXCLUSIVE"):
            text = 'SQLite needs "transaction_mode": "IMMEDIATE" in its OPTIONS, or pages fail while tasks run.'
            yield checks.Warning(text, obj=f'DATABASES["{connection.alias}"]', id="order_events.W001")


def delay(due: datetime | None) -> timedelta:
    return due - datetime.now(timezone.utc if is_aware(due) else None) if due else timedelta()
