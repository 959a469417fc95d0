"""Enqueues the runs of the option SCHEDULE, which maps a task's path to a cron expression."""

import logging
import time
from datetime import timedelta
from uuid import UUID

from django.db import transaction
from django.utils.timezone import get_default_timezone, now

from .backend import Backend
from .compat import TaskResultStatus
from .cron import next_period
from .models import RecurringWork, database, import_task, recurring_work, rows

logger = logging.getLogger("order_events")
# A new entry runs a period of this age, because its first check can be a minute after the deploy.
NEW_SECONDS = 120
UNKNOWN_SECONDS = 3600


def enqueue_due_runs(backend: Backend) -> list[UUID]:
    """Stores the runs, but leaves it to the caller to post them."""
    # During a deploy, another version of the application can have other entries.
    unknown = recurring_work(backend.alias).exclude(rule="").exclude(name__in=backend.schedule)
    unknown.filter(checked=None).update(checked=time.time())
    unknown.filter(checked__lt=time.time() - UNKNOWN_SECONDS).delete()
    ids = []
    for path, expression in backend.schedule.items():
        try:
            ids += enqueue_if_due(backend, path, expression)
        except Exception:
            logger.exception("An entry of SCHEDULE has failed. task=%s", path)
    return ids


def enqueue_if_due(backend: Backend, path: str, expression: str) -> list[UUID]:
    rule = f"{' '.join(expression.split())} {get_default_timezone()}"
    entry = RecurringWork.named(backend.alias, path)
    moment = time.time()
    due = entry.due if entry.rule == rule else next_period(expression, settled_until(entry, moment))
    if due > moment or is_blocked(entry):
        entry.advance(due, rule=rule, checked=moment)
        return []
    task = import_task(path).using(backend=backend.alias)
    with transaction.atomic(using=database()):
        if not entry.advance(next_period(expression, moment), rule=rule, checked=moment):
            return []
        row, _ = backend.enqueue_without_posting(task, [], {})
        recurring_work(backend.alias).filter(id=entry.id).update(last_run=row.id)
    return [row.id]


def settled_until(entry: RecurringWork, moment: float) -> float:
    """A new or changed expression runs its periods after this time."""
    since = entry.checked or moment - NEW_SECONDS
    if entry.rule:
        since, runs = min(since, entry.due - 1), rows().filter(id=entry.last_run)
    else:
        # A process of 2.0.0 deletes the entries that it does not know, even if they have just run.
        recent = rows().filter(enqueued_at__gt=now() - timedelta(seconds=NEW_SECONDS))
        runs = recent.filter(backend=entry.backend, path=entry.name)
    return max([since, *(each.timestamp() for each in runs.values_list("enqueued_at", flat=True))])


def is_blocked(entry: RecurringWork) -> bool:
    """Runs must not pile up behind a backlog, but one whose job is lost must not end the schedule."""
    not_started = rows().filter(id=entry.last_run, status=TaskResultStatus.READY, started_at=None)
    return not_started.filter(enqueued_at__gt=now() - timedelta(hours=1)).exists()
