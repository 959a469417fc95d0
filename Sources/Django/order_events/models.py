"""The tables. They are private, and their migrations may only add, because old processes use them during a deploy.

The statements that every task needs are SQL, because the ORM takes longer to build them than the database to run them.
"""

import json
import time
import uuid
from typing import Any

from django.db import connections, models, router, transaction
from django.db.models import Case, Q, Value, When
from django.utils import timezone
from django.utils.module_loading import import_string

from .compat import Task, TaskError, TaskResult, TaskResultStatus, normalize_json

CANCELED = {"exception_class_path": "order_events.Canceled", "traceback": "The task was canceled."}


class Rows(models.QuerySet["Row"]):
    def unfinished(self) -> "Rows":
        return self.filter(status__in=[TaskResultStatus.READY, TaskResultStatus.RUNNING])

    def unposted(self) -> "Rows":
        return self.filter(failed_posts__gte=Row.NEEDS_POST)

    def posted(self) -> "Rows":
        return self.enqueued().filter(failed_posts=Row.NEEDS_NO_POST)

    def enqueued(self) -> "Rows":
        return self.exclude(queue=Row.FROM_HANDLERS)

    def post_again(self) -> int:
        return self.unfinished().enqueued().update(failed_posts=Row.NEEDS_POST, reposted_at=timezone.now())

    def cancel(self, running: bool = False) -> int:
        """A running task keeps its status until its attempt has ended."""
        now, is_ready = timezone.now(), Q(status=TaskResultStatus.READY)
        return (self.unfinished() if running else self.filter(is_ready)).update(
            finished_at=Case(When(is_ready, then=Value(now))),
            status=Case(When(is_ready, then=Value("FAILED")), default="status"),
            canceled_at=now,
            failed_posts=Row.NEEDS_NO_POST,
        )

    def end_canceled(self) -> int:
        canceled = self.unfinished().exclude(canceled_at=None)
        return canceled.update(status=TaskResultStatus.FAILED, finished_at=timezone.now())


class Row(models.Model):
    # The `queue` of a task that an event has started. Such a task is never posted.
    FROM_HANDLERS = ""
    # `failed_posts` also records whether the task must be posted. It counts up from NEEDS_POST with each refusal.
    NEEDS_POST = 0
    # The order service has accepted the task, or the task has started, is canceled, or comes from HANDLERS.
    NEEDS_NO_POST = None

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
    # The header webhook-replay of the latest attempt, and the number of `worker_ids` before that replay.
    replay = models.BigIntegerField(null=True)
    runs_before_replay = models.IntegerField(null=True)

    class Meta:
        verbose_name = "task"
        indexes = [models.Index(fields=["status", "finished_at"], name="order_events_finished")]

    def __str__(self) -> str:
        return f"{self.path} {self.id}"

    @property
    def is_from_handlers(self) -> bool:
        return self.queue == self.FROM_HANDLERS

    @property
    def runs(self) -> int:
        return len(self.worker_ids) - (self.runs_before_replay or 0)

    def insert(self) -> None:
        names = [field.name for field in self._meta.fields if getattr(self, field.name) is not None]
        statement = f"INSERT INTO order_events_row ({', '.join(names)}) VALUES ({', '.join(['%s'] * len(names))})"
        # An error must doom the caller's transaction, as it does in `save`.
        with transaction.atomic(using=database(), savepoint=False):
            execute(statement, *[(name, getattr(self, name)) for name in names])

    def update(self, condition: str, *parameters: tuple[str, object], **changes: object) -> bool:
        """Returns False, and changes nothing, unless the row meets the condition."""
        assignments = ", ".join(f"{name} = %s" for name in changes)
        statement = f"UPDATE order_events_row SET {assignments} WHERE id = %s AND {condition}"
        if not execute(statement, *changes.items(), ("id", self.id), *parameters):
            return False
        vars(self).update(changes)
        return True

    @staticmethod
    def mark_posted(job_ids: dict[uuid.UUID, str]) -> None:
        """On PostgreSQL, the commit does not wait for the disk. If a crash undoes it, the rows are only posted again."""
        connection = connections[database()]
        statement = "UPDATE order_events_row SET failed_posts = %s, job_id = %s WHERE id = %s"
        if connection.vendor == "postgresql" and connection.get_autocommit():
            statement += " AND set_config('synchronous_commit', 'off', true) = 'off'"
        # The order prevents a deadlock between two processes that post the same rows.
        values = [
            (Row.NEEDS_NO_POST, job_ids[each], Row._meta.pk.get_db_prep_value(each, connection))
            for each in sorted(job_ids)
        ]
        with connection.cursor() as cursor:
            # Most pages enqueue one task, and a transaction would take two more round trips.
            if len(values) == 1:
                cursor.execute(statement, values[0])
                return
            with transaction.atomic(using=database()):
                cursor.executemany(statement, values)

    def task(self) -> "Task[..., Any]":
        task = import_task(self.path)
        if self.is_from_handlers:
            return task
        return task.using(backend=self.backend, queue_name=self.queue, run_after=self.run_after)

    def result(self, task: "Task[..., Any]") -> "TaskResult[..., Any]":
        args, kwargs = json.loads(self.arguments)
        is_canceled = self.canceled_at and self.status == TaskResultStatus.FAILED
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
            errors=[TaskError(**error) for error in self.errors + ([CANCELED] if is_canceled else [])],
            worker_ids=list(self.worker_ids),
        )
        object.__setattr__(result, "_return_value", json.loads(self.return_value))
        return result


class RecurringWork(models.Model):
    """When the upkeep or an entry of SCHEDULE is next due. Only the process that advances `due` does the work."""

    # The other names are the paths in SCHEDULE.
    UPKEEP = "upkeep"
    REPOSTS = "reposts"
    POSTING = "posting"

    id = models.BigAutoField(primary_key=True)
    backend = models.CharField(max_length=255)
    name = models.CharField(max_length=255)
    # Seconds since 1970, because without USE_TZ, a stored time is ambiguous when summer time ends.
    due = models.FloatField(default=0)
    # Only for an entry of SCHEDULE: its expression with the time zone, its latest row, and the time of its last check.
    rule = models.TextField(default="")
    last_run = models.UUIDField(null=True)
    checked = models.FloatField(null=True)

    class Meta:
        db_table = "order_events_timer"
        default_permissions = ()
        unique_together = [("backend", "name")]

    @staticmethod
    def named(alias: str, name: str) -> "RecurringWork":
        return recurring_work(alias).get_or_create(backend=alias, name=name)[0]

    def claim(self, until: float) -> bool:
        """Returns True, for only one process, if the work is due. Some hosted databases return rounded fractions."""
        is_due = recurring_work(self.backend).filter(id=self.id, due__lte=time.time())
        return self.due <= time.time() and is_due.update(due=round(until)) == 1

    def advance(self, due: float, **changes: object) -> bool:
        """Returns False, and changes nothing, if another process has advanced `due` since it was read."""
        unchanged = recurring_work(self.backend).filter(id=self.id, due=self.due, last_run=self.last_run)
        return unchanged.update(due=due, **changes) == 1


FIELDS = {field.name: field for field in Row._meta.fields}


def database() -> str:
    return router.db_for_write(Row)


def rows() -> Rows:
    """All rows. A replica could lack a new row, or show a successful task as unfinished."""
    return Rows(Row, using=database())


def recurring_work(alias: str) -> models.QuerySet[RecurringWork]:
    return RecurringWork.objects.using(database()).filter(backend=alias)


def parse_id(row_id: object) -> uuid.UUID | None:
    try:
        return uuid.UUID(str(row_id))
    except ValueError:
        return None


def find(row_id: object) -> Row | None:
    statement = f"SELECT {', '.join(FIELDS)} FROM order_events_row WHERE id = %s"
    return next(iter(Row.objects.raw(statement, prepared(("id", parse_id(row_id))), using=database())), None)


def unposted_among(ids: list[uuid.UUID]) -> dict[uuid.UUID, Row]:
    """The rows have only the fields that a post needs."""
    statement = f"""SELECT id, path, queue, run_after FROM order_events_row
        WHERE id IN ({", ".join(["%s"] * len(ids))}) AND failed_posts >= {Row.NEEDS_POST}"""
    found = Row.objects.raw(statement, prepared(*[("id", each) for each in ids]), using=database())
    return {row.id: row for row in found}


def execute(statement: str, *parameters: tuple[str, object]) -> int:
    """Returns the number of changed rows."""
    with connections[database()].cursor() as cursor:
        cursor.execute(statement, prepared(*parameters))
        return int(cursor.rowcount)


def prepared(*parameters: tuple[str, object]) -> list[Any]:
    """Each parameter is the name of a field of Row, and a value for it."""
    connection = connections[database()]
    return [FIELDS[name].get_db_prep_save(value, connection) for name, value in parameters]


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
