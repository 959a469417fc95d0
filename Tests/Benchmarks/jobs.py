"""Prints one measurement of the report `jobs` as JSON.

jobs.py FOLDER celery PROCESSES JOBS BENCH_PID
jobs.py FOLDER ours PROCESSES JOBS MILLISECONDS PROGRAM ORDER_SERVICE PORT
jobs.py FOLDER burst EVENTS PROGRAM ORDER_SERVICE PORT
"""

import contextlib
import json
import sys
import time
import urllib.request
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

import busy
import pika
from job_runs import (
    broker,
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
from Peers.trivial_job import task
from usage import processor_seconds, with_descendants

ORDER = {"email": "a@shop.example", "items": [{"sku": "1", "quantity": 1, "price": 1}]}


def warm_up_jobs(jobs: int, processes: int) -> int:
    """About the first tenth does not count, because processes are still starting. Slow jobs finish in groups of `processes`."""
    return max(1, jobs // 10 // processes) * processes


def rate(skipped: int) -> float:
    times = finish_times()
    return (len(times) - skipped) / (times[-1] - times[skipped - 1])


@contextlib.contextmanager
def service(program: str, port: str, processes: str, milliseconds: str) -> Iterator[tuple[list[str], int]]:
    """Runs the handler. Yields the command of a worker whose queue exists, and the process id of the handler."""
    worker = worker_command(program, port, int(processes), "order.created")
    with gunicorn("Peers.trivial_job:wsgi", port, int(processes), milliseconds) as handler:
        with running(worker):
            wait_for_output("-worker consume")
        yield worker, handler
    # The order service must not store outcomes during the next measurement.
    wait_for_queue("order-service", 0)


def place(orders: str, count: int) -> None:
    def post(_: int) -> None:
        request = urllib.request.Request(f"{orders}/orders", json.dumps(ORDER).encode(), {"Content-Type": "application/json"})
        urllib.request.urlopen(request, timeout=30).close()

    with ThreadPoolExecutor(8) as pool:
        list(pool.map(post, range(count)))


def ours(processes: str, count: str, milliseconds: str, program: str, orders: str, port: str) -> dict:
    """The rate, and the processor time per job in microseconds."""
    jobs = int(count)
    skipped = warm_up_jobs(jobs, int(processes))
    with service(program, port, processes, milliseconds) as (command, handler):
        place(orders, jobs)
        wait_for_queue("webhooks", jobs)
        with running(command) as worker:
            sides = {"worker": [worker], "handler": with_descendants(handler)}

            def used() -> dict[str, float]:
                return {side: sum(map(processor_seconds, pids)) for side, pids in sides.items()}

            wait_for_jobs(skipped)
            before, remaining = used(), jobs - finished()
            wait_for_jobs(jobs)
            after = used()
    return {"rate": rate(skipped)} | {side: (after[side] - before[side]) / remaining * 1e6 for side in sides}


def burst(count: str, program: str, orders: str, port: str) -> dict:
    """The time from the start of a worker until it has run a job that is behind the events of another type."""
    events = int(count)
    with service(program, port, "1", "0") as (command, _):
        with broker() as channel:
            for number in range(events):
                channel.basic_publish("", "webhooks", "{}", pika.BasicProperties(message_id=str(number), type="other"))
        wait_for_queue("webhooks", events)
        place(orders, 1)
        wait_for_queue("webhooks", events + 1)
        start = time.monotonic()
        with running(command):
            wait_for_jobs(1)
    return {"ms": (finish_times()[0] - start) * 1000}


def celery(processes: str, count: str, bench: str) -> dict:
    """The rate, and the number of processors that Config/bench and its descendants keep busy meanwhile."""
    jobs = int(count)
    skipped = warm_up_jobs(jobs, int(processes))
    for _ in range(jobs):
        task.delay(ORDER)
    with running(celery_command("Peers.trivial_job", int(processes))):
        wait_for_jobs(skipped)
        before = busy.counters(int(bench))
        wait_for_jobs(jobs)
        after = busy.counters(int(bench))
    return {"rate": rate(skipped), "processors": busy.processors(before, after)}


print(json.dumps({"celery": celery, "ours": ours, "burst": burst}[sys.argv[2]](*sys.argv[3:])))
