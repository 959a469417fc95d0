"""The work of each minute. It is the job tasks.resend, and if that is late, a part of another job."""

import logging
import time
from datetime import timedelta

from django.db.models import F, Q
from django.db.models.functions import Coalesce
from django.utils.timezone import now

from .backend import Backend
from .compat import TaskResultStatus
from .models import RecurringWork, Row, recurring_work, rows
from .posting import BRIEF_SECONDS, Outcome, post
from .retries import PermanentError
from .schedule import enqueue_due_runs

logger = logging.getLogger("order_events")
LATE_AFTER_SECONDS = 65
MAX_POSTS = 30_000
MAX_REPOSTS = 1000
OVERDUE = timedelta(minutes=5)
LONGEST_TASK = timedelta(minutes=15)
# By the backend's alias: the monotonic time at which this process next asks whether the work is late.
next_look: dict[str, float] = {}


def resend(backend: Backend) -> str:
    """The job tasks.resend. It ends within gunicorn's default timeout of 30 s, and the next run continues."""
    upkeep = RecurringWork.named(backend.alias, RecurringWork.UPKEEP)
    recurring_work(backend.alias).filter(id=upkeep.id).update(due=round(time.time()) + LATE_AFTER_SECONDS)
    outcome = work(backend, time.monotonic() + 20)
    row = stuck_row(backend.alias, outcome)
    if row and not rows().filter(backend=backend.alias, reported_at__gt=now() - timedelta(hours=1)).exists():
        rows().filter(id=row.id).update(reported_at=now())
        raise PermanentError(f"cannot post tasks.{row.queue}: {outcome.errors[row.id]}")
    failures = f"; {len(outcome.errors)} failed: {outcome.first_error}" if outcome.errors else ""
    return f"Posted {outcome.posted}{failures}"


def run_if_late(backend: Backend) -> None:
    """Does the work for at most a second if it is late, and no other process has taken it. Never raises."""
    start = time.monotonic()
    if start < next_look.get(backend.alias, 0):
        return
    next_look[backend.alias] = start + 0.5
    try:
        upkeep = RecurringWork.named(backend.alias, RecurringWork.UPKEEP)
        is_late = upkeep.due <= time.time()
        is_free = is_late and RecurringWork.named(backend.alias, RecurringWork.POSTING).due <= time.time()
        if is_free and upkeep.claim(until=time.time() + LATE_AFTER_SECONDS):
            outcome = work(backend, start + BRIEF_SECONDS)
            if row := stuck_row(backend.alias, outcome):
                logger.error("Cannot post tasks.%s. id=%s error=%s", row.queue, row.id, outcome.errors[row.id])
    except Exception:
        logger.exception("The work of the late job tasks.resend has failed.")


def work(backend: Backend, deadline: float) -> Outcome:
    """The workers of all queues call at the same time. Each checks its schedule, but only one does the rest."""
    runs = enqueue_due_runs(backend)
    turn = RecurringWork.named(backend.alias, RecurringWork.POSTING)
    if not turn.claim(until=time.time() + deadline - time.monotonic() + 5):
        return post(backend.alias, runs, deadline)
    try:
        return post_and_tidy(backend.alias, deadline)
    finally:
        recurring_work(backend.alias).filter(id=turn.id).update(due=0)


def post_and_tidy(alias: str, deadline: float) -> Outcome:
    mark_overdue_rows(alias)
    # Rows that have often failed come last, so that they cannot use up the time of the others.
    unposted = rows().unposted().filter(backend=alias).order_by("failed_posts", "enqueued_at")
    ids = list(unposted.values_list("id", flat=True)[:MAX_POSTS])
    outcome = post(alias, ids, deadline)
    if outcome.posted and (outcome.has_more or len(ids) == MAX_POSTS):
        recurring_work(alias).filter(name=RecurringWork.UPKEEP).update(due=0)
    # No further request ends a canceled task whose process was killed in its last attempt.
    rows().filter(status=TaskResultStatus.RUNNING, last_attempted_at__lt=now() - LONGEST_TASK).end_canceled()
    delete_old_rows(min(deadline, time.monotonic() + 2))
    return outcome


def mark_overdue_rows(alias: str) -> None:
    """Has overdue tasks posted again, because a restore may have lost their jobs. A job that exists is not repeated."""
    waiting = rows().unfinished().posted().filter(backend=alias).alias(due=Coalesce("run_after", "enqueued_at"))
    # After a day, the order service may have forgotten the key, and would create a second job.
    overdue = waiting.filter(due__range=(now() - timedelta(days=1), now() - OVERDUE))
    in_rotation = overdue.order_by(F("reposted_at").asc(nulls_first=True), "enqueued_at")
    reposts = RecurringWork.named(alias, RecurringWork.REPOSTS)
    if reposts.due <= time.time():
        ids = list(in_rotation.values_list("id", flat=True)[:MAX_REPOSTS])
        if ids and reposts.claim(until=(time.time() // 60 + 1) * 60):
            rows().filter(id__in=ids).post_again()


def stuck_row(alias: str, outcome: Outcome) -> Row | None:
    """A row whose post has just failed, and that has been waiting to be posted for too long."""
    if not outcome.errors:
        return None
    since = now() - OVERDUE
    old = rows().unposted().filter(Q(reposted_at=None) | Q(reposted_at__lt=since), backend=alias, enqueued_at__lt=since)
    return next((row for row in old.only("queue").order_by("enqueued_at")[:100] if row.id in outcome.errors), None)


def delete_old_rows(deadline: float) -> None:
    old = rows().filter(status=TaskResultStatus.SUCCESSFUL, finished_at__lt=now() - timedelta(days=30))
    while time.monotonic() < deadline and (ids := list(old.values_list("id", flat=True)[:500])):
        rows().filter(id__in=ids).delete()
