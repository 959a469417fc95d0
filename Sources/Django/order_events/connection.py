"""Keeps the database connection from one job to the next, although CONN_MAX_AGE is 0."""

import threading
import time
from typing import Any

from django.core.signals import request_started
from django.db import connections
from django.dispatch import receiver
from django.http import HttpRequest

from .models import database

MAX_AGE_SECONDS = 60
# When the kept connection expires. Only the main thread has one.
kept_until: float | None = None


def keep_after(request: HttpRequest, has_succeeded: bool) -> None:
    """A failed task may have left a lock or a setting in its session, so its connection is not kept."""
    global kept_until
    # A thread or a greenlet that serves only one request would never close its connection.
    if request.META.get("wsgi.multithread", True) or threading.current_thread() is not threading.main_thread():
        return
    connection = connections[database()]
    if connection.settings_dict["CONN_MAX_AGE"] != 0 or connection.settings_dict["OPTIONS"].get("pool"):
        return
    if not has_succeeded:
        connection.close_at = 0
    elif connection.close_at != kept_until:
        connection.close_at = kept_until = time.monotonic() + MAX_AGE_SECONDS


@receiver(request_started)
def close_before_a_page(environ: dict[str, Any] | None = None, **_: Any) -> None:
    """A page expects a new connection, and would fail on one that the database has closed."""
    if kept_until and "HTTP_WEBHOOK_ID" not in (environ or {}):
        connection = connections[database()]
        if connection.close_at == kept_until and not connection.in_atomic_block:
            connection.close()
