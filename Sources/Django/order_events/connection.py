"""Keeps a connection to PostgreSQL from one job to the next, although CONN_MAX_AGE is 0."""

import threading
import time
from collections.abc import Callable
from typing import Any

from django.core.signals import request_started
from django.db import connections
from django.db.backends.signals import connection_created
from django.dispatch import receiver
from django.http import HttpRequest

from .models import database

MAX_AGE_SECONDS = 60
# When the kept connection expires. Only the main thread has one.
kept_until: float | None = None
# Whether a task has run a statement, and so may have left a setting, a lock or a temporary table in the session.
needs_reset = False


def note_use(execute: Callable[..., object], *arguments: object) -> object:
    """Wraps the statements of a task."""
    global needs_reset
    needs_reset = True
    return execute(*arguments)


def keep_after(request: HttpRequest) -> None:
    global kept_until, needs_reset
    # A thread or a greenlet that serves only one request would never close its connection.
    if request.META.get("wsgi.multithread", True) or threading.current_thread() is not threading.main_thread():
        return
    connection = connections[database()]
    options = connection.settings_dict
    if connection.vendor != "postgresql" or options["CONN_MAX_AGE"] != 0 or options["OPTIONS"].get("pool"):
        return
    if connection.connection is None or connection.in_atomic_block:
        return
    if connection.close_at != kept_until:
        connection.close_at = kept_until = time.monotonic() + MAX_AGE_SECONDS
    if needs_reset:
        needs_reset = False
        try:
            with connection.cursor() as cursor:
                cursor.execute("DISCARD ALL")
            connection.init_connection_state()
            connection_created.send(type(connection), connection=connection)
        except Exception:
            connection.close_at = 0


@receiver(request_started)
def close_before_a_page(environ: dict[str, Any] | None = None, **_: Any) -> None:
    """A page expects a new connection, and would fail on one that the database has closed."""
    if kept_until and "HTTP_WEBHOOK_ID" not in (environ or {}):
        connection = connections[database()]
        if connection.close_at == kept_until and not connection.in_atomic_block:
            connection.close()
