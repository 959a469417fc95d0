"""Prints one measurement of the report `jobs` as JSON.

jobs.py FOLDER celery PROCESSES JOBS BENCH_PID
jobs.py FOLDER ours PROCESSES JOBS MILLISECONDS PROGRAM ORDER_SERVICE PORT
jobs.py FOLDER burst EVENTS PROGRAM ORDER_SERVICE PORT
"""

import contextlib
import json
import os
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import busy
import pika
from Peers.trivial_job import LINE_LENGTH, task
from usage import processor_seconds, with_descendants

LIMIT = 120
ORDER = {"email": "a@shop.example", "items": [{"sku": "1", "quantity": 1, "price": 1}]}
FOLDER = Path(tempfile.mkdtemp(dir=sys.argv[1]))
LOG, OUTPUT = FOLDER / "jobs", FOLDER / "output"


def wait(what: str, condition: Callable[[], bool]) -> None:
    deadline = time.monotonic() + LIMIT
    while not condition():
        if time.monotonic() > deadline:
            sys.exit(f"{OUTPUT.read_text()}\nnot within {LIMIT} s: {what}")
        time.sleep(0.02)


def finished() -> int:
    return LOG.stat().st_size // LINE_LENGTH


def wait_for_jobs(count: int) -> None:
    wait(f"{count} jobs have finished", lambda: finished() >= count)


@contextlib.contextmanager
def broker() -> Iterator[pika.adapters.blocking_connection.BlockingChannel]:
    with pika.BlockingConnection(pika.URLParameters(os.environ["RABBITMQ_URL"])) as connection:
        yield connection.channel()


def wait_for_queue(queue: str, count: int) -> None:
    with broker() as channel:
        wait(f"{queue} has {count} messages", lambda: channel.queue_declare(queue, True).method.message_count == count)


@contextlib.contextmanager
def running(command: list[str], milliseconds: str = "0") -> Iterator[int]:
    """Yields the process id."""
    settings = {"JOB_LOG": str(LOG), "JOB_MILLISECONDS": milliseconds, "PYTHONPATH": str(Path(__file__).parent / "Peers")}
    with OUTPUT.open("a") as output:
        process = subprocess.Popen(command, stdout=output, stderr=output, env=os.environ | settings)
    try:
        yield process.pid
    finally:
        process.terminate()
        process.wait(LIMIT)


def warm_up_jobs(jobs: int, processes: int) -> int:
    """About the first tenth does not count, because processes are still starting. Slow jobs finish in groups of `processes`."""
    return max(1, jobs // 10 // processes) * processes


def rate(skipped: int) -> float:
    times = sorted(map(float, LOG.read_text().split()))
    return (len(times) - skipped) / (times[-1] - times[skipped - 1])


@contextlib.contextmanager
def service(program: str, port: str, processes: str, milliseconds: str) -> Iterator[tuple[list[str], int]]:
    """Runs the handler. Yields the command of a worker whose queue exists, and the process id of the handler."""
    worker = [program, "--endpoint-mode=jobs", "--endpoint-events=order.created", f"--worker-concurrency={processes}"]
    worker += [f"--endpoint-url=http://127.0.0.1:{port}/", "--endpoint-secret=whsec_" + "A" * 32]
    worker += [f"--database-url=sqlite:{FOLDER}/worker.db"]
    options = [f"--workers={processes}", f"--bind=127.0.0.1:{port}", "--no-control-socket"]
    with running([sys.executable, "-m", "gunicorn", *options, "trivial_job:wsgi"], milliseconds) as handler:
        wait("the handler has started", lambda: OUTPUT.read_text().count("job loaded") >= int(processes))
        with running(worker):
            wait("the queue is declared", lambda: "-worker consume" in OUTPUT.read_text())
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
    return {"ms": (float(LOG.read_text()) - start) * 1000}


def celery(processes: str, count: str, bench: str) -> dict:
    """The rate, and the number of processors that Config/bench and its descendants keep busy meanwhile."""
    jobs = int(count)
    skipped = warm_up_jobs(jobs, int(processes))
    for _ in range(jobs):
        task.delay(ORDER)
    options = [f"--concurrency={processes}", "--without-gossip", "--without-mingle", "--without-heartbeat"]
    with running([sys.executable, "-m", "celery", "--app=trivial_job", "worker", *options]):
        wait_for_jobs(skipped)
        before = busy.counters(int(bench))
        wait_for_jobs(jobs)
        after = busy.counters(int(bench))
    return {"rate": rate(skipped), "processors": busy.processors(before, after)}


LOG.touch()
OUTPUT.touch()
print(json.dumps({"celery": celery, "ours": ours, "burst": burst}[sys.argv[2]](*sys.argv[3:])))
