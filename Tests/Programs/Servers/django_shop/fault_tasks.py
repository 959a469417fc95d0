"""The tasks of the scenarios with real servers."""

import time

import order_events
from django.conf import settings
from django.db import connection, transaction

from .tasks import email, task


def session_id():
    with connection.cursor() as cursor:
        cursor.execute("SELECT pg_backend_pid()")
        return cursor.fetchone()[0]


def fail_until_repaired(name):
    email.call(f"{name} {time.time()}")
    if not (settings.FOLDER / f"{name}-repaired").exists():
        raise ConnectionError(f"{name} is down")


@task
def broken(name):
    fail_until_repaired(name)


@task
@order_events.retry(attempts=2)
def broken_twice(name):
    fail_until_repaired(name)


@task
@order_events.retry(attempts=2, after=2)
def broken_slowly(name):
    fail_until_repaired(name)


@task
def flood(count):
    """Returns the time of its commit."""
    committed = []
    with transaction.atomic():
        transaction.on_commit(lambda: committed.append(time.time()))
        for number in range(count):
            email.using(queue_name="idle").enqueue(f"flood {number}")
    return committed[0]


@task
def held(name):
    """Ends when the file with this name appears."""
    email.call(f"{name} 0")
    deadline = time.monotonic() + 60
    while not (settings.FOLDER / name).exists() and time.monotonic() < deadline:
        time.sleep(0.05)
    return name


@task
@order_events.retry(attempts=1)
def held_once(name):
    raise ConnectionError(f"{held.call(name)} is down")


@task
@order_events.retry(attempts=1)
def patient(name):
    try:
        fail_until_repaired(name)
    except ConnectionError as error:
        raise order_events.Postpone(1) from error


@task
def report_session():
    """Fails if it finds what an earlier task has left in its session."""
    with connection.cursor() as cursor:
        cursor.execute("CREATE TEMPORARY TABLE scratch ()")
        cursor.execute("SHOW TIME ZONE")
        assert cursor.fetchone()[0] == connection.timezone_name
        cursor.execute("SET TIME ZONE 'America/Lima'")
    return session_id()


@task
def parent(name):
    email.call(f"parent {name}")
    with transaction.atomic():
        email.enqueue(f"child {name}")
        with transaction.atomic():
            email.enqueue(f"child undone by {name}")
            transaction.set_rollback(True)


@task
def tick():
    email.call("tick")


@task(queue_name="idle")
def idle_tick():
    tick.call()
