"""Posts rows to the order service. A row's id is its idempotency key, so a post with an unknown outcome is repeated."""

import contextlib
import logging
import time
from dataclasses import dataclass, field
from datetime import timezone
from typing import Any
from uuid import UUID
from weakref import WeakValueDictionary

from django.db import connections, transaction
from django.db.models import F

from .client import Answer, PostError, send
from .compat import task_backends
from .models import RecurringWork, Row, database, recurring_work, rows, unposted_among

logger = logging.getLogger("order_events")
BATCH = 500
# The time for posting where someone waits. The rest of a second is for recording the last batch.
BRIEF_SECONDS = 0.85
# The order service's responses when a client is too fast for its rate limit or for its outbox.
BUSY = (429, 503)
# By the backend's alias. Django creates a backend per thread, but the pause applies to the whole process.
paused_until: dict[str, float] = {}


@dataclass
class Outcome:
    new_jobs: int = 0
    existing_jobs: int = 0
    errors: dict[UUID, str] = field(default_factory=dict)
    # The order service takes no tasks at all.
    is_down: bool = False
    # Rows are left, but only for lack of time.
    has_more: bool = False

    @property
    def posted(self) -> int:
        return self.new_jobs + self.existing_jobs

    @property
    def first_error(self) -> str:
        return next(iter(self.errors.values()), "")


class Commit:
    """The rows that one transaction has enqueued. Each registers `post` as a hook, and the first call posts all."""

    def __init__(self, alias: str) -> None:
        self.alias = alias
        self.ids: list[UUID] = []

    def post(self) -> None:
        """Never raises, because the caller's transaction has committed."""
        ids, self.ids = self.ids, []
        if not ids or time.monotonic() < paused_until.get(self.alias, 0):
            return
        try:
            outcome = post(self.alias, ids, time.monotonic() + BRIEF_SECONDS)
            # On a busy machine, a full batch can take the whole time.
            if outcome.has_more or (outcome.is_down and len(ids) >= BATCH):
                recurring_work(self.alias).filter(name=RecurringWork.UPKEEP).update(due=0)
        except Exception as error:
            outcome = Outcome(errors={ids[0]: type(error).__name__}, is_down=True)
        if outcome.is_down:
            paused_until[self.alias] = time.monotonic() + 5
        if outcome.errors:
            text = "Posting a task failed; the job tasks.resend will post it. id=%s error=%s"
            logger.warning(text, next(iter(outcome.errors)), outcome.first_error)


# By connection and alias. Only the hooks keep an entry alive, so it ends with its transaction.
commits: WeakValueDictionary[tuple[object, str], Commit] = WeakValueDictionary()


def post_after_commit(row: Row) -> None:
    commit = commits.setdefault((connections[database()], row.backend), Commit(row.backend))
    commit.ids.append(row.id)
    # Without autocommit, Django has no hook for the commit, so tasks.resend posts the row.
    with contextlib.suppress(transaction.TransactionManagementError):
        transaction.on_commit(commit.post, using=database())


def post(alias: str, ids: list[UUID], deadline: float) -> Outcome:
    """Posts those of the rows that exist and are unposted, in the given order, until the monotonic time `deadline`."""
    outcome = Outcome()
    while ids and time.monotonic() < deadline:
        found = unposted_among(ids[:BATCH])
        batch, ids = [found[each] for each in ids[:BATCH] if each in found], ids[BATCH:]
        if not batch:
            continue
        try:
            timeout = min(5, max(deadline - time.monotonic(), 0.01))
            left = record(batch, send(task_backends[alias].options, list(map(event, batch)), timeout), outcome)
        except PostError as error:
            left = [(row.id, Answer(error.status or 0, None, False, str(error))) for row in batch]
        if not left:
            continue
        ids = [row_id for row_id, _ in left] + ids
        answer = left[0][1]
        if answer.status == 429 and time.monotonic() + 2 < deadline:
            time.sleep(1)
        elif (outcome.new_jobs and answer.status in BUSY) or (outcome.posted and time.monotonic() >= deadline):
            break
        else:
            outcome.errors |= dict.fromkeys(ids, answer.explanation)
            outcome.is_down = True
            return outcome
    outcome.has_more = bool(ids)
    return outcome


def record(batch: list[Row], answers: list[Answer], outcome: Outcome) -> list[tuple[UUID, Answer]]:
    """Stores the answers. Returns the rows for which the order service was too busy."""
    pairs = [(row.id, answer) for row, answer in zip(batch, answers)]
    accepted = {row_id: answer.job_id for row_id, answer in pairs if answer.job_id}
    refused = {row_id: answer.explanation for row_id, answer in pairs if answer.status not in (201, *BUSY)}
    Row.mark_posted(accepted)
    if refused:
        rows().filter(id__in=refused).update(failed_posts=F("failed_posts") + 1)
    repeats = sum(answer.is_repeat for answer in answers)
    outcome.existing_jobs += repeats
    outcome.new_jobs += len(accepted) - repeats
    outcome.errors |= refused
    return [(row_id, answer) for row_id, answer in pairs if answer.status in BUSY]


def event(row: Row) -> dict[str, Any]:
    subject = row.path.encode()[:255].decode(errors="ignore")
    members = {"key": str(row.id), "type": f"tasks.{row.queue}", "subject": subject, "data": {"id": str(row.id)}}
    return members | ({"at": row.run_after.astimezone(timezone.utc).isoformat()} if row.run_after else {})
