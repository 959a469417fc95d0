"""Prints the results of one round: jobs.py rates|burst PROGRAM ORDER_SERVICE PROCESSES PORT FOLDER"""

import contextlib
import json
import os
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections.abc import Callable, Iterator
from pathlib import Path

import pika
from Peers.trivial_job import task

JOBS, LIMIT = int(os.environ.get("BENCH_JOBS", "3000")), 300
BURST = 20_000
ORDER = {"email": "a@shop.example", "items": [{"sku": "1", "quantity": 1, "price": 1}]}


def wait(condition: Callable[[], bool], folder: Path) -> None:
    deadline = time.monotonic() + LIMIT
    while not condition():
        if time.monotonic() > deadline:
            sys.exit(f"timed out:\n{(folder / 'output').read_text()}")
        time.sleep(0.2)


@contextlib.contextmanager
def running(command: list[str], folder: Path) -> Iterator[None]:
    settings = {"JOB_LOG": str(folder / "jobs"), "PYTHONPATH": str(Path(__file__).parent / "Peers")}
    with (folder / "output").open("a") as output:
        process = subprocess.Popen(command, stdout=output, stderr=output, env=os.environ | settings)
    try:
        yield
    finally:
        process.terminate()
        process.wait(LIMIT)


def rate(worker: list[str], folder: Path) -> float:
    """The first tenth of the jobs does not count, because processes are still starting."""
    log = folder / "jobs"
    log.write_text("")
    with running(worker, folder):
        wait(lambda: log.read_text().count("\n") >= JOBS, folder)
    times = sorted(map(float, log.read_text().split()))[JOBS // 10 :]
    return (len(times) - 1) / (times[-1] - times[0])


@contextlib.contextmanager
def service(program: str, processes: int, port: str, folder: Path) -> Iterator[list[str]]:
    """Runs the handler, and yields the command of a worker whose queue exists."""
    worker = [program, "--endpoint-mode=jobs", "--endpoint-events=order.created", "--endpoint-strict=true"]
    worker += [f"--endpoint-url=http://127.0.0.1:{port}/", "--endpoint-secret=whsec_" + "A" * 32]
    worker += [f"--database-url=sqlite:{folder}/worker.db"]
    options = [f"--workers={processes}", f"--bind=127.0.0.1:{port}", "--no-control-socket"]
    with running([sys.executable, "-m", "gunicorn", *options, "trivial_job:wsgi"], folder):
        with running(worker, folder):
            wait(lambda: "-worker consume" in (folder / "output").read_text(), folder)
        yield worker


def place(orders: str, count: int) -> None:
    body, headers = json.dumps(ORDER).encode(), {"Content-Type": "application/json"}
    for _ in range(count):
        urllib.request.urlopen(urllib.request.Request(f"{orders}/orders", body, headers), timeout=30).close()


def ours(worker: list[str], orders: str, folder: Path) -> float:
    place(orders, JOBS)
    return rate(worker, folder)


def delay_behind_burst(worker: list[str], orders: str, folder: Path) -> float:
    """The milliseconds from the start of a worker until it runs a job that is behind the events of another type."""
    with pika.BlockingConnection(pika.URLParameters(os.environ["RABBITMQ_URL"])) as connection:
        channel = connection.channel()
        for number in range(BURST):
            channel.basic_publish("", "webhooks", "{}", pika.BasicProperties(message_id=str(number), type="other"))
        wait(lambda: channel.queue_declare("webhooks", passive=True).method.message_count >= BURST, folder)
    place(orders, 1)
    log, start = folder / "jobs", time.monotonic()
    log.write_text("")
    with running(worker, folder):
        wait(lambda: log.read_text().endswith("\n"), folder)
    return (float(log.read_text()) - start) * 1000


def celery(processes: str, folder: Path) -> float:
    for _ in range(JOBS):
        task.delay(ORDER)
    options = [f"--concurrency={processes}", "--without-gossip", "--without-mingle", "--without-heartbeat"]
    return rate([sys.executable, "-m", "celery", "--app=trivial_job", "worker", *options], folder)


def main() -> None:
    kind, program, orders, processes, port, parent = sys.argv[1:]
    count = int(processes)
    with tempfile.TemporaryDirectory(dir=parent) as name, service(program, count, port, Path(name)) as worker:
        folder = Path(name)
        default = [*worker, f"--worker-concurrency={count}"]
        if kind == "burst":
            commands = {"default": default, "tuned": [*default, "--endpoint-prefetch=32"]}
            results = {side: delay_behind_burst(command, orders, folder) for side, command in commands.items()}
        else:
            tuned = [*worker, f"--worker-concurrency={2 * count}", f"--endpoint-prefetch={4 * count}"]
            results = {"default": ours(default, orders, folder), "tuned": ours(tuned, orders, folder)}
            results["celery"] = celery(processes, folder)
    print(json.dumps(results))


main()
