"""Calls POST /events/batch of the order service."""

import functools
import json
import os
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from typing import Any

from urllib3 import PoolManager
from urllib3.util import parse_url

MAX_RESPONSE = 4 << 20


@dataclass(frozen=True)
class Answer:
    """What the order service says about one event."""

    status: int
    job_id: str | None
    is_repeat: bool
    explanation: str


class PostError(Exception):
    """The order service has confirmed no event of a batch. `status` is None if there was no response."""

    def __init__(self, status: int | None, explanation: str) -> None:
        super().__init__(f"{status or 'no response'}: {explanation}")
        self.status = status


def send(options: dict[str, Any], events: list[dict[str, Any]], timeout: float) -> list[Answer]:
    """Returns an answer for each event, or raises PostError."""
    # A socket's timeout covers neither the DNS lookup nor a response that arrives slowly, so a thread makes the call.
    thread = ThreadPoolExecutor(1)
    try:
        status, body = thread.submit(request, options, events, timeout).result(timeout)
    except Exception as error:
        # The text of other errors can quote KEY or URL.
        causes = [repr(each) for each in (error, error.__cause__) if isinstance(each, OSError)]
        raise PostError(None, causes[0] if causes else type(error).__name__) from None
    finally:
        thread.shutdown(wait=False)
    try:
        document = json.loads(body)
        if status != 200:
            raise PostError(status, explain(document))
        return [answer(result) for result, _ in zip(document["results"], events, strict=True)]
    except (ValueError, LookupError, TypeError, AttributeError):
        raise PostError(status, "the response is not from the order service; check URL") from None


def request(options: dict[str, Any], events: list[dict[str, Any]], timeout: float) -> tuple[int, bytes]:
    """Ignores proxies and redirects, so that only URL receives KEY."""
    headers = {"Content-Type": "application/json"}
    if options.get("KEY"):
        headers["Authorization"] = f"Bearer {options['KEY'].strip()}"
    with pool(os.getpid()).request(
        "POST",
        batch_url(options),
        body=json.dumps(events, ensure_ascii=False).encode(),
        headers=headers,
        timeout=timeout,
        retries=False,
        redirect=False,
        preload_content=False,
    ) as response:
        return response.status, response.read(MAX_RESPONSE)


@functools.cache
def pool(process_id: int) -> PoolManager:
    """Keeps a connection. A forked process must not share that of its parent."""
    return PoolManager()


def batch_url(options: dict[str, Any]) -> str:
    url = parse_url((options.get("URL") or "http://127.0.0.1:8001").strip())
    if url.scheme not in ("http", "https") or not url.host:
        raise ConnectionError("URL must begin with http:// or https://, and have a host")
    return f"{url.scheme}://{url.netloc}{(url.path or '').rstrip('/')}/events/batch"


def answer(result: dict[str, Any]) -> Answer:
    if result["status"] == 201:
        return Answer(201, result["event"]["id"], bool(result.get("replayed")), "")
    return Answer(result["status"], None, False, f"{result['status']}: {explain(result['problem'])}")


def explain(problem: dict[str, Any]) -> str:
    fields = "; ".join(f"{each['field']} {each['message']}" for each in problem.get("errors", []))
    return fields or str(problem["detail"])
