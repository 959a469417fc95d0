"""Prints one measurement of the report `django` as JSON.

tasks.py FOLDER BENCH_PID POSTGRES_URL CONN_MAX_AGE TASKS celery|celery-results|tasks-db
tasks.py FOLDER BENCH_PID POSTGRES_URL CONN_MAX_AGE TASKS ours PROGRAM ORDER_SERVICE PORT
"""

import contextlib
import json
import os
import statistics
import sys
import time
from collections.abc import Callable, Iterator

import busy
import django
from django.apps import apps
from django.core.management import call_command
from django.db import close_old_connections, transaction
from job_runs import (
    SECRET,
    celery_command,
    finish_times,
    finished,
    gunicorn,
    running,
    wait_for_jobs,
    wait_for_output,
    wait_for_queue,
    worker_command,
)

PROCESSES = 2
WARM_UP_TASKS = 20
PAGES = 50
Enqueue = Callable[[int], object]


def set_up_django() -> None:
    """Creates the tables of the last application, which is the backend if the side has one. Task modules load afterwards."""
    django.setup()
    *_, last = apps.get_app_configs()
    if last.models_module:
        call_command("migrate", last.label, verbosity=0)


@contextlib.contextmanager
def ours(program: str, orders: str, port: str) -> Iterator[Enqueue]:
    os.environ.update(TASKS_SECRET=SECRET, TASKS_ORDER_SERVICE=orders)
    set_up_django()
    from Peers.django_project.with_tasks import job

    worker = [*worker_command(program, port, PROCESSES, "tasks.default"), "--endpoint-schedule=tasks.resend=1m"]
    with gunicorn("Peers.django_project.wsgi", port, PROCESSES), running(worker):
        wait_for_output("-worker consume")
        yield job.enqueue
    # The order service must not store outcomes during the next measurement.
    wait_for_queue("order-service", 0)


@contextlib.contextmanager
def celery() -> Iterator[Enqueue]:
    set_up_django()
    from Peers.django_project.with_celery import job

    with running(celery_command("Peers.django_project.with_celery", PROCESSES)):
        yield job.delay_on_commit


@contextlib.contextmanager
def tasks_db() -> Iterator[Enqueue]:
    set_up_django()
    from Peers.django_project.with_tasks import job

    # With the default interval, the first task would wait for up to a second.
    worker = [sys.executable, "-u", "-m", "django", "db_worker", "--interval=0.1", "--no-startup-delay"]
    with contextlib.ExitStack() as workers:
        for _ in range(PROCESSES):
            workers.enter_context(running(worker))
        wait_for_output("Starting worker", PROCESSES)
        yield job.enqueue


@transaction.atomic
def commit(enqueue: Enqueue, count: int) -> None:
    for number in range(count):
        enqueue(number)


def unposted() -> int:
    if not apps.is_installed("order_events"):
        return 0
    from order_events.models import rows

    return rows().unposted().count()


def measure(enqueue: Enqueue, count: int, bench: int) -> dict:
    """`rate` counts until the last task has run, and `enqueue` until the commit and its hooks have returned."""
    commit(enqueue, WARM_UP_TASKS)
    wait_for_jobs(WARM_UP_TASKS)
    before = busy.counters(bench)
    start = time.monotonic()
    commit(enqueue, count)
    committed = time.monotonic()
    left = unposted()
    wait_for_jobs(WARM_UP_TASKS + count)
    return {
        "rate": count / (finish_times()[-1] - start),
        "enqueue": count / (committed - start),
        "unposted": left,
        "processors": busy.processors(before, busy.counters(bench)),
    }


def page_milliseconds(enqueue: Enqueue) -> float:
    """The median time that one task adds to a page on an idle system, including a new connection if the page needs one."""
    times = []
    for number in range(PAGES):
        close_old_connections()
        jobs, start = finished(), time.monotonic()
        enqueue(number)
        times.append(time.monotonic() - start)
        wait_for_jobs(jobs + 1)
    return statistics.median(times) * 1000


def main() -> None:
    bench, postgresql, age, count, side, *arguments = sys.argv[2:]
    os.environ["DJANGO_SETTINGS_MODULE"] = "Peers.django_project.settings"
    os.environ.update(TASKS_SIDE=side, TASKS_POSTGRES_URL=postgresql, TASKS_CONN_MAX_AGE=age)
    sides = {"ours": ours, "celery": celery, "celery-results": celery, "tasks-db": tasks_db}
    with sides[side](*arguments) as enqueue:
        result = measure(enqueue, int(count), int(bench)) | {"page": page_milliseconds(enqueue)}
    if repeats := finished() - WARM_UP_TASKS - int(count) - PAGES:
        sys.exit(f"{repeats} tasks ran twice")
    print(json.dumps(result))


main()
