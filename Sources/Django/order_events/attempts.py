"""Updates a task's row when an attempt starts and ends. The updates are correct even if attempts overlap."""

import os
import socket
from dataclasses import dataclass
from typing import Any

from django.db import connections
from django.utils import timezone

from .compat import TaskResultStatus
from .models import Row, database, parse_id, prepared, rows
from .retries import PermanentError

MAX_ERRORS = 25
NOT_STARTED = "status = 'READY' AND started_at IS NULL"


@dataclass(frozen=True)
class Job:
    id: str
    event: dict[str, Any]
    attempt: int
    is_last_attempt: bool
    replay: int | None

    @property
    def row_id(self) -> object:
        return self.event["data"].get("id") if isinstance(self.event.get("data"), dict) else None


def start_first(job: Job, alias: str) -> Row | None:
    """On PostgreSQL, reads and starts a new task in one statement, whose commit does not wait for the disk."""
    connection = connections[database()]
    if connection.vendor != "postgresql" or not connection.get_autocommit():
        return None
    row = Row(id=parse_id(job.row_id), backend=alias)
    changes = starting(row, job)
    # The other fields of a task that has not started have their defaults, or are not used for running it.
    statement = f"""UPDATE order_events_row SET {", ".join(f"{name} = %s" for name in changes)}
        WHERE id = %s AND backend = %s AND queue <> '' AND {NOT_STARTED}
        RETURNING path, queue, arguments, run_after, enqueued_at, set_config('synchronous_commit', 'off', true)"""
    with connection.cursor() as cursor:
        cursor.execute(statement, prepared(*changes.items(), ("id", row.id), ("backend", alias)))
        if not (values := cursor.fetchone()):
            return None
    row.path, row.queue, row.arguments, row.run_after, row.enqueued_at, _ = values
    vars(row).update(changes)
    return row


def start(row: Row, job: Job, limit: int | None) -> bool:
    """Returns False if the task has succeeded, or is canceled. Raises if it has had `limit` runs."""
    if row.canceled_at or row.status == TaskResultStatus.SUCCESSFUL:
        # The process of a canceled task may have been killed.
        rows().filter(id=row.id).end_canceled()
        return False
    has_failed = row.status == TaskResultStatus.FAILED
    is_replay = has_failed and job.attempt == 1 if job.replay is None else job.replay > (row.replay or 0)
    if limit and row.runs >= limit and not is_replay:
        raise PermanentError("no attempt is left; the last one has failed, has crashed, has timed out, or still runs")
    changes = starting(row, job) | ({"runs_before_replay": len(row.worker_ids)} if is_replay else {})
    unchanged = "status = %s AND canceled_at IS NULL AND COALESCE(last_attempted_at, enqueued_at) = %s"
    latest = row.last_attempted_at or row.enqueued_at
    if row.update(unchanged, ("status", row.status), ("enqueued_at", latest), **changes):
        return True
    row.refresh_from_db(using=database())
    return start(row, job, limit)


def starting(row: Row, job: Job) -> dict[str, object]:
    now = timezone.now()
    return {
        "status": TaskResultStatus.RUNNING,
        "started_at": row.started_at or now,
        "last_attempted_at": now,
        "finished_at": None,
        "worker_ids": [*row.worker_ids, f"{socket.gethostname()}:{os.getpid()}"],
        "failed_posts": Row.NEEDS_NO_POST,
        "job_id": job.id,
        "replay": max(job.replay or 0, row.replay or 0),
    }


def secure_start(row: Row) -> bool:
    """Waits until the change of `start_first` is on the disk. Returns False if another request has changed the row."""
    return update_started(row, "last_attempted_at = %s", job_id=row.job_id)


def succeed(row: Row, value: str) -> bool:
    """After a cancellation, only the attempt that was running at that time can succeed."""
    condition = "status <> 'SUCCESSFUL' AND started_at IS NOT NULL AND (canceled_at IS NULL OR last_attempted_at = %s)"
    changes = {"return_value": value, "finished_at": timezone.now(), "canceled_at": None}
    return update_started(row, condition, status=TaskResultStatus.SUCCESSFUL, **changes)


def fail(row: Row, errors: list[dict[str, str]], is_final: bool, is_counted: bool) -> bool:
    """An attempt that has outlived its timeout must not overwrite the status of a later one."""
    row.canceled_at = rows().filter(id=row.id).values_list("canceled_at", flat=True).first()
    is_final = is_final or row.canceled_at is not None
    return update_started(
        row,
        ("status <> 'SUCCESSFUL'" if is_final else "status = 'RUNNING'") + " AND last_attempted_at = %s",
        status=TaskResultStatus.FAILED if is_final else TaskResultStatus.READY,
        errors=[*row.errors, *errors][-MAX_ERRORS:],
        worker_ids=row.worker_ids if is_counted else row.worker_ids[:-1],
        finished_at=timezone.now() if is_final else None,
    )


def update_started(row: Row, condition: str, **changes: object) -> bool:
    """The parameter of `condition` is the time of the attempt. A crash of PostgreSQL can have undone `start_first`."""
    if row.update(condition, ("last_attempted_at", row.last_attempted_at), **changes):
        return True
    names = ("status", "started_at", "last_attempted_at", "worker_ids", "job_id", "replay")
    return row.update(NOT_STARTED, **{name: getattr(row, name) for name in names} | changes)
