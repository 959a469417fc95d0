"""The table of tasks. It is private, and its migrations may only add, because old processes use it during a deploy."""

import json
import os
import socket
import uuid
from typing import Any

from django.db import models, router, transaction
from django.utils import timezone
from django.utils.module_loading import import_string

from .compat import Task, TaskError, TaskResult, TaskResultStatus, normalize_json

MAX_ERRORS = 25


class Row(models.Model):
    id = models.UUIDField(primary_key=True, default=uuid.uuid4)
    backend = models.CharField(max_length=255)
    path = models.TextField()
    # Empty for a task of HANDLERS, which is never posted.
    queue = models.CharField(max_length=255)
    # These two are JSON as text, because PostgreSQL's jsonb would reorder keys and turn large floats into integers.
    arguments = models.TextField(default="[[], {}]")
    return_value = models.TextField(default="null")
    status = models.CharField(max_length=16, default="READY")
    errors = models.JSONField(default=list)
    worker_ids = models.JSONField(default=list)
    run_after = models.DateTimeField(null=True)
    enqueued_at = models.DateTimeField(default=timezone.now, db_index=True)
    started_at = models.DateTimeField(null=True)
    last_attempted_at = models.DateTimeField(null=True)
    finished_at = models.DateTimeField(null=True)
    # Null once the order service has accepted the task.
    failed_posts = models.IntegerField(null=True, db_index=True)
    # When tasks.resend last failed because of this row.
    reported_at = models.DateTimeField(null=True, db_index=True)

    class Meta:
        verbose_name = "task"
        indexes = [models.Index(fields=["status", "finished_at"], name="order_events_finished")]

    def __str__(self) -> str:
        return f"{self.path} {self.id}"

    def advance(self, status: TaskResultStatus, error: dict[str, str] | None = None, value: str = "null") -> bool:
        """Records the start or the end of an attempt. Returns False, and changes nothing, if the task has succeeded."""
        with transaction.atomic(using=database()):
            # This write comes first, because it locks the row against an overlapping attempt.
            changed = rows().filter(id=self.id).exclude(status=TaskResultStatus.SUCCESSFUL).update(status=status)
            self.refresh_from_db(using=database())
            if not changed:
                return False
            now = timezone.now()
            if status == TaskResultStatus.RUNNING:
                self.started_at = self.started_at or now
                self.last_attempted_at = now
                self.worker_ids.append(f"{socket.gethostname()}:{os.getpid()}")
                self.failed_posts = None
            if error:
                self.errors = [*self.errors, error][-MAX_ERRORS:]
            self.finished_at = now if status in (TaskResultStatus.SUCCESSFUL, TaskResultStatus.FAILED) else None
            self.return_value = value
            self.save(using=database())
        return True

    def task(self) -> "Task[..., Any]":
        task = import_task(self.path)
        return task.using(backend=self.backend, queue_name=self.queue, run_after=self.run_after) if self.queue else task

    def result(self, task: "Task[..., Any]") -> "TaskResult[..., Any]":
        args, kwargs = json.loads(self.arguments)
        result = TaskResult(
            task=task,
            id=str(self.id),
            status=TaskResultStatus(self.status),
            enqueued_at=self.enqueued_at,
            started_at=self.started_at,
            last_attempted_at=self.last_attempted_at,
            finished_at=self.finished_at,
            args=args,
            kwargs=kwargs,
            backend=self.backend,
            errors=[TaskError(**error) for error in self.errors],
            worker_ids=list(self.worker_ids),
        )
        object.__setattr__(result, "_return_value", json.loads(self.return_value))
        return result


def database() -> str:
    return router.db_for_write(Row)


def rows() -> models.QuerySet[Row]:
    """All rows. A replica could lack a new row, or show a successful task as unfinished."""
    return Row.objects.using(database())


def find(row_id: object) -> Row | None:
    try:
        return rows().filter(id=uuid.UUID(str(row_id))).first()
    except ValueError:
        return None


def import_task(path: str) -> "Task[..., Any]":
    task = import_string(path)
    if not isinstance(task, Task):
        raise TypeError(f"{path} is not a task; decorate it with @task")
    return task


def encode(value: object) -> str:
    """Returns JSON, or raises if a database could refuse it. That would break the caller's transaction."""
    text = json.dumps(normalize_json(value), allow_nan=False, ensure_ascii=False)
    if rb"\u0000" in text.encode().replace(rb"\\", b""):
        raise ValueError("A task's strings cannot contain NUL.")
    return text
