"""Posts rows to the order service. A row's id is its Idempotency-Key, so a post with an unknown outcome is repeated."""

import contextlib
import functools
import json
import logging
import ssl
import time
from collections import deque
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta, timezone
from http.client import HTTPConnection, HTTPSConnection
from typing import Any
from urllib.parse import SplitResult, urlsplit

from django.db.models import F, QuerySet
from django.utils.timezone import now

from . import PermanentError
from .compat import TaskResultStatus, task_backends
from .models import Row, rows

logger = logging.getLogger("order_events")
tls_context = functools.cache(ssl.create_default_context)
# By the backend's alias. Django creates a backend per thread, but the pause applies to the whole process.
paused_until: dict[str, float] = {}


class PostError(Exception):
    """The order service has not confirmed a post. `status` is None if there was no response."""

    def __init__(self, status: int | None, explanation: str) -> None:
        super().__init__(f"{status or 'no response'}: {explanation}")
        self.status = status


def post_after_commit(row: Row) -> None:
    """Makes one short attempt, and never raises, because the caller's transaction has committed."""
    if time.monotonic() < paused_until.get(row.backend, 0):
        return
    try:
        post(row, timeout=1)
    except Exception as error:
        if not (isinstance(error, PostError) and error.status == 422):
            paused_until[row.backend] = time.monotonic() + 5
        logger.warning("Posting a task failed; the job tasks.resend will post it. task=%s error=%s", row, error)


def resend(alias: str) -> str:
    """The job tasks.resend. It ends within gunicorn's default timeout of 30 s, and the next run continues."""
    deadline = time.monotonic() + 2
    old = rows().filter(status=TaskResultStatus.SUCCESSFUL, finished_at__lt=now() - timedelta(days=30))
    while time.monotonic() < deadline and (ids := list(old.values_list("id", flat=True)[:500])):
        rows().filter(id__in=ids).delete()
    count, failures = post_pending(rows().filter(backend=alias), seconds=20)
    overdue = [(row, error) for row, error in failures if row.enqueued_at < now() - timedelta(minutes=5)]
    if overdue and not rows().filter(backend=alias, reported_at__gt=now() - timedelta(hours=1)).exists():
        row, error = overdue[0]
        rows().filter(id=row.id).update(reported_at=now())
        raise PermanentError(f"cannot post tasks.{row.queue}: {error}")
    return f"Posted {count}" + (f"; {len(failures)} failed: {failures[0][1]}" if failures else "")


def post_pending(selection: QuerySet[Row], seconds: float) -> tuple[int, list[tuple[Row, PostError]]]:
    """Posts one batch of the rows that the order service lacks. Returns the number of successes, and the failures."""
    deadline = time.monotonic() + seconds
    # Rows that have often failed come last, so that they cannot use up the time of the others.
    pending = selection.filter(failed_posts__gte=0).order_by("failed_posts", "enqueued_at")
    batch = deque(pending.only("backend", "path", "queue", "run_after", "enqueued_at")[:10_000])
    count = 0
    failures = []
    while batch and time.monotonic() < deadline:
        row = batch.popleft()
        try:
            post(row, timeout=5, retry_until=deadline)
            count += 1
        except PostError as error:
            if error.status == 429 and count:  # The time is up, but the rows are draining, so nothing has failed.
                break
            rows().filter(id=row.id).update(failed_posts=F("failed_posts") + 1)
            failures.append((row, error))
            if error.status in (None, 401, 403):  # All other rows would fail in the same way.
                return count, failures + [(other, error) for other in batch]
    return count, failures


def post(row: Row, timeout: float, retry_until: float = 0) -> None:
    """Posts a row, and records a success. Until the monotonic time `retry_until`, it waits for a rate limit."""
    subject = row.path.encode()[:255].decode(errors="ignore")
    event = {"type": f"tasks.{row.queue}", "subject": subject, "data": {"id": str(row.id)}}
    if row.run_after:
        event["at"] = row.run_after.astimezone(timezone.utc).isoformat()
    # A socket's timeout covers neither the DNS lookup nor a response that arrives slowly, so a thread makes the call.
    pool = ThreadPoolExecutor(1)
    try:
        call = pool.submit(request, task_backends[row.backend].options, str(row.id), json.dumps(event), timeout)
        status, body = call.result(timeout)
    except Exception as error:
        # The text of other errors can quote KEY or URL.
        raise PostError(None, repr(error) if isinstance(error, OSError) else type(error).__name__) from None
    finally:
        pool.shutdown(wait=False)
    if status == 429 and time.monotonic() + 1 < retry_until:
        time.sleep(1)
        return post(row, timeout, retry_until)
    if status != 201:
        raise PostError(status, explanation(body))
    rows().filter(id=row.id).update(failed_posts=None)


def request(options: dict[str, Any], key: str, body: str, timeout: float) -> tuple[int, bytes]:
    """Ignores proxies and redirects, so that only URL receives KEY."""
    url = service_url(options)
    headers = {"Content-Type": "application/json", "Idempotency-Key": key}
    if options.get("KEY"):
        headers["Authorization"] = f"Bearer {options['KEY'].strip()}"
    connect = functools.partial(HTTPSConnection, context=tls_context()) if url.scheme == "https" else HTTPConnection
    with contextlib.closing(connect(url.netloc, timeout=timeout)) as connection:
        connection.request("POST", url.path.rstrip("/") + "/events", body.encode(), headers)
        response = connection.getresponse()
        return response.status, response.read(4096)


def service_url(options: dict[str, Any]) -> SplitResult:
    url: SplitResult = urlsplit(options.get("URL") or "http://127.0.0.1:8001")
    if url.scheme not in ("http", "https") or not url.hostname:
        raise ConnectionError("URL must begin with http:// or https://, and have a host")
    return url


def explanation(body: bytes) -> str:
    try:
        problem = json.loads(body)
        fields = "; ".join(f"{each['field']} {each['message']}" for each in problem.get("errors", []))
        return fields or str(problem["detail"])
    except (ValueError, LookupError, TypeError, AttributeError):
        return "the response is not from the order service; check URL"
