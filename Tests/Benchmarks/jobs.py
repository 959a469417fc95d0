"""Prints one measurement of the report `jobs` as JSON.

jobs.py FOLDER celery PROCESSES JOBS BENCH_PID
jobs.py FOLDER ours PROCESSES JOBS MILLISECONDS PROGRAM ORDER_SERVICE PORT
jobs.py FOLDER beside SERVICES JOBS PROGRAM ORDER_SERVICE PORT
jobs.py FOLDER burst EVENTS PROGRAM ORDER_SERVICE PORT
"""

import contextlib
import json
import os
import sys
import time
import urllib.request
import uuid
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

import busy
import pika
from job_runs import (
    FOLDER,
    broker,
    celery_command,
    finish_times,
    finished,
    gunicorn,
    running,
    wait,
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
    def place_one(_: int) -> None:
        request = urllib.request.Request(f"{orders}/orders", json.dumps(ORDER).encode(), {"Content-Type": "application/json"})
        urllib.request.urlopen(request, timeout=30).close()

    with ThreadPoolExecutor(8) as pool:
        list(pool.map(place_one, range(count)))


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


def beside(services: str, count: str, program: str, orders: str, port: str) -> dict:
    """The rate from the first post to the last job, while further HTTP services wait for other types."""
    jobs = int(count)
    with contextlib.ExitStack() as stack:
        stack.enter_context(gunicorn("Peers.trivial_job:wsgi", port, 1))
        for number in range(int(services) + 1):
            link = FOLDER / f"service{number}-worker"
            os.symlink(program, link)
            command = worker_command(str(link), port, 1, f"job{number}")[:-1]
            stack.enter_context(running([*command, f"--database-url=sqlite:{link}.db"]))
            wait(f"job{number} is accepted", lambda number=number: post(orders, f"job{number}", 1))
        wait_for_jobs(int(services) + 1)
        start, before = time.monotonic(), finished()
        for _ in range(jobs // 500):
            post(orders, "job0", 500)
        wait_for_jobs(before + jobs // 500 * 500)
        elapsed = time.monotonic() - start
    with broker() as channel:
        for number in range(int(services) + 1):
            channel.queue_delete(f"service{number}")
    wait_for_queue("order-service", 0)
    return {"rate": (finished() - before) / elapsed}


def post(orders: str, kind: str, count: int) -> bool:
    """Returns whether the jobs were accepted."""
    batch = json.dumps([{"type": kind, "key": str(uuid.uuid4()), "data": ORDER} for _ in range(count)]).encode()
    request = urllib.request.Request(f"{orders}/events/batch", batch, {"Content-Type": "application/json"})
    with urllib.request.urlopen(request, timeout=30) as response:
        return all("event" in result for result in json.load(response)["results"])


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


print(json.dumps({"celery": celery, "ours": ours, "beside": beside, "burst": burst}[sys.argv[2]](*sys.argv[3:])))
