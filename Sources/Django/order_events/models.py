"""The tables. They are private, and their migrations may only add, because old processes use them during a deploy.

The statements that every task needs are SQL, because the ORM takes longer to build them than the database to run them.
"""

import json
import os
import socket
import uuid
from typing import Any

from django.db import connections, models, router, transaction
from django.utils import timezone
from django.utils.module_loading import import_string

from .compat import Task, TaskError, TaskResult, TaskResultStatus, normalize_json

MAX_ERRORS = 25
CANCELED = {"exception_class_path": "order_events.Canceled", "traceback": "The task was canceled."}
CAN_RUN = "status <> 'SUCCESSFUL' AND canceled_at IS NULL"


class Rows(models.QuerySet["Row"]):
    def unfinished(self) -> "Rows":
        return self.filter(status__in=[TaskResultStatus.READY, TaskResultStatus.RUNNING])

    def unposted(self) -> "Rows":
        return self.filter(failed_posts__gte=0)

    def posted(self) -> "Rows":
        return self.enqueued().filter(failed_posts=Row.POSTED)

    def enqueued(self) -> "Rows":
        return self.exclude(queue=Row.FROM_HANDLERS)

    def post_again(self) -> int:
        return self.unfinished().enqueued().update(failed_posts=0, reposted_at=timezone.now())

    def cancel(self) -> int:
        now = timezone.now()
        ready = self.filter(status=TaskResultStatus.READY)
        return ready.update(status=TaskResultStatus.FAILED, canceled_at=now, finished_at=now, failed_posts=Row.POSTED)


class Row(models.Model):
    # The `queue` of a task that an event has started. Such a task is never posted.
    FROM_HANDLERS = ""
    # The `failed_posts` of a task that needs no post, usually because the order service has accepted it.
    POSTED = None

    id = models.UUIDField(primary_key=True, default=uuid.uuid4)
    backend = models.CharField(max_length=255)
    path = models.TextField()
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
    failed_posts = models.IntegerField(null=True, db_index=True)
    # When tasks.resend last failed because of this row.
    reported_at = models.DateTimeField(null=True, db_index=True)
    job_id = models.CharField(max_length=255, null=True)
    # When the task was last chosen to be posted again.
    reposted_at = models.DateTimeField(null=True)
    canceled_at = models.DateTimeField(null=True)

    class Meta:
        verbose_name = "task"
        indexes = [models.Index(fields=["status", "finished_at"], name="order_events_finished")]

    def __str__(self) -> str:
        return f"{self.path} {self.id}"

    @property
    def is_from_handlers(self) -> bool:
        return self.queue == self.FROM_HANDLERS

    def insert(self) -> None:
        names = [field.name for field in self._meta.fields if getattr(self, field.name) is not None]
        statement = f"INSERT INTO order_events_row ({', '.join(names)}) VALUES ({', '.join(['%s'] * len(names))})"
        # An error must doom the caller's transaction, as it does in `save`.
        with transaction.atomic(using=database(), savepoint=False):
            execute(statement, *[(name, getattr(self, name)) for name in names])

    def start(self, job_id: str) -> bool:
        """Like `succeed` and `fail`, this returns False, and changes nothing, if the row's state forbids it."""
        now = timezone.now()
        return self._update(
            CAN_RUN,
            status=TaskResultStatus.RUNNING,
            started_at=self.started_at or now,
            last_attempted_at=now,
            finished_at=None,
            worker_ids=[*self.worker_ids, f"{socket.gethostname()}:{os.getpid()}"],
            failed_posts=self.POSTED,
            job_id=job_id,
        )

    def succeed(self, value: str) -> bool:
        return self._update(CAN_RUN, status=TaskResultStatus.SUCCESSFUL, return_value=value, finished_at=timezone.now())

    def fail(self, error: dict[str, str], is_final: bool) -> bool:
        """An attempt that has outlived its timeout must not overwrite the status of a later one."""
        return self._update(
            "status = 'RUNNING' AND last_attempted_at = %s",
            ("last_attempted_at", self.last_attempted_at),
            status=TaskResultStatus.FAILED if is_final else TaskResultStatus.READY,
            errors=[*self.errors, error][-MAX_ERRORS:],
            finished_at=timezone.now() if is_final else None,
        )

    def _update(self, condition: str, *parameters: tuple[str, object], **changes: object) -> bool:
        assignments = ", ".join(f"{name} = %s" for name in changes)
        statement = f"UPDATE order_events_row SET {assignments} WHERE id = %s AND {condition}"
        if not execute(statement, *changes.items(), ("id", self.id), *parameters):
            return False
        vars(self).update(changes)
        return True

    @staticmethod
    def mark_posted(job_ids: dict[uuid.UUID, str]) -> None:
        connection = connections[database()]
        # The order prevents a deadlock between two processes that post the same rows.
        pairs = [(job_ids[each], Row._meta.pk.get_db_prep_value(each, connection)) for each in sorted(job_ids)]
        with transaction.atomic(using=database()), connection.cursor() as cursor:
            cursor.executemany("UPDATE order_events_row SET failed_posts = NULL, job_id = %s WHERE id = %s", pairs)

    def task(self) -> "Task[..., Any]":
        task = import_task(self.path)
        if self.is_from_handlers:
            return task
        return task.using(backend=self.backend, queue_name=self.queue, run_after=self.run_after)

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
            errors=[TaskError(**error) for error in self.errors + ([CANCELED] if self.canceled_at else [])],
            worker_ids=list(self.worker_ids),
        )
        object.__setattr__(result, "_return_value", json.loads(self.return_value))
        return result


class Timer(models.Model):
    """When some recurring work is next due. Whoever advances the timer does the work, so it is done once."""

    # The other names are the paths in SCHEDULE.
    UPKEEP = "upkeep"
    REPOSTS = "reposts"

    id = models.BigAutoField(primary_key=True)
    backend = models.CharField(max_length=255)
    name = models.CharField(max_length=255)
    # Seconds since 1970, because without USE_TZ, a stored time is ambiguous when summer time ends.
    due = models.FloatField(default=0)
    # Only for an entry of SCHEDULE: its expression with the time zone, and the id of its latest row.
    rule = models.TextField(default="")
    last_run = models.UUIDField(null=True)

    class Meta:
        default_permissions = ()
        unique_together = [("backend", "name")]

    @staticmethod
    def named(alias: str, name: str) -> "Timer":
        return timers(alias).get_or_create(backend=alias, name=name)[0]

    def advance(self, due: float, **changes: object) -> bool:
        """Returns False, and changes nothing, if another process has advanced the timer since it was read."""
        if not timers(self.backend).filter(id=self.id, due=self.due).update(due=due, **changes):
            return False
        self.due = due
        return True


def database() -> str:
    return router.db_for_write(Row)


def rows() -> Rows:
    """All rows. A replica could lack a new row, or show a successful task as unfinished."""
    return Rows(Row, using=database())


def timers(alias: str) -> models.QuerySet[Timer]:
    return Timer.objects.using(database()).filter(backend=alias)


def parse_id(row_id: object) -> uuid.UUID | None:
    try:
        return uuid.UUID(str(row_id))
    except ValueError:
        return None


def find(row_id: object) -> Row | None:
    statement = f"SELECT {', '.join(field.name for field in Row._meta.fields)} FROM order_events_row WHERE id = %s"
    key = Row._meta.pk.get_db_prep_value(parse_id(row_id), connections[database()])
    return next(iter(Row.objects.raw(statement, [key], using=database())), None)


def execute(statement: str, *parameters: tuple[str, object]) -> int:
    """Each parameter is the name of a field of Row, and a value for it. Returns the number of changed rows."""
    connection = connections[database()]
    fields = {field.name: field for field in Row._meta.fields}
    with connection.cursor() as cursor:
        cursor.execute(statement, [fields[name].get_db_prep_save(value, connection) for name, value in parameters])
        return int(cursor.rowcount)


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
