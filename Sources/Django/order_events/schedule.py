"""Enqueues the runs of the option SCHEDULE, which maps a task's path to a cron expression."""

import logging
import time
from datetime import datetime, timedelta

from cronsim import CronSim
from django.db import transaction
from django.utils.timezone import get_default_timezone, now

from .backend import Backend
from .compat import TaskResultStatus
from .models import Timer, database, import_task, rows, timers

logger = logging.getLogger("order_events")


def enqueue_due_runs(backend: Backend) -> None:
    """Stores the runs, but leaves it to the caller to post them."""
    timers(backend.alias).exclude(rule="").exclude(name__in=backend.schedule).delete()
    for path, expression in backend.schedule.items():
        try:
            enqueue_if_due(backend, path, expression)
        except Exception:
            logger.exception("An entry of SCHEDULE has failed. task=%s", path)


def enqueue_if_due(backend: Backend, path: str, expression: str) -> None:
    rule = f"{' '.join(expression.split())} {get_default_timezone()}"
    timer = Timer.named(backend.alias, path)
    moment = time.time()
    if timer.rule != rule:
        timer.advance(next_period(expression, moment), rule=rule)
    elif timer.due <= moment and not is_blocked(timer):
        task = import_task(path).using(backend=backend.alias)
        with transaction.atomic(using=database()):
            if timer.advance(next_period(expression, moment)):
                row, _ = backend.store(task, [], {})
                timer.advance(timer.due, last_run=row.id)


def is_blocked(timer: Timer) -> bool:
    """Runs must not pile up behind a backlog, but one whose job is lost must not end the schedule."""
    not_started = rows().filter(id=timer.last_run, status=TaskResultStatus.READY, started_at=None)
    return not_started.filter(enqueued_at__gt=now() - timedelta(hours=1)).exists()


def next_period(expression: str, after: float) -> float:
    """Both times are seconds since 1970. Raises if the expression is invalid."""
    if len(expression.split()) != 5:
        raise ValueError("the expression must have five fields: minute, hour, day, month and weekday")
    # In the hour that repeats when summer time ends, cronsim can yield a time of the first pass.
    for period in CronSim(expression, datetime.fromtimestamp(after, get_default_timezone())):
        if period.timestamp() > after:
            return period.timestamp()
    raise ValueError("the expression matches no date")
