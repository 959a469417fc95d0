"""Prints our jobs per second and Celery's: jobs.py PROGRAM ORDER_SERVICE PROCESSES PORT FOLDER"""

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

from Peers.trivial_job import task

JOBS, LIMIT = int(os.environ.get("BENCH_JOBS", "3000")), 300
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


def ours(program: str, orders: str, processes: str, port: str, folder: Path) -> float:
    worker = [program, "--endpoint-mode=jobs", "--endpoint-events=order.created", f"--worker-concurrency={processes}"]
    worker += [f"--endpoint-url=http://127.0.0.1:{port}/", "--endpoint-secret=whsec_" + "A" * 32]
    worker += [f"--database-url=sqlite:{folder}/worker.db"]
    options = [f"--workers={processes}", f"--bind=127.0.0.1:{port}", "--no-control-socket"]
    with running([sys.executable, "-m", "gunicorn", *options, "trivial_job:wsgi"], folder):
        # The first start declares the queue.
        with running(worker, folder):
            wait(lambda: "-worker consume" in (folder / "output").read_text(), folder)
        body, headers = json.dumps(ORDER).encode(), {"Content-Type": "application/json"}
        for _ in range(JOBS):
            urllib.request.urlopen(urllib.request.Request(f"{orders}/orders", body, headers), timeout=30).close()
        return rate(worker, folder)


def celery(processes: str, folder: Path) -> float:
    for _ in range(JOBS):
        task.delay(ORDER)
    options = [f"--concurrency={processes}", "--without-gossip", "--without-mingle", "--without-heartbeat"]
    return rate([sys.executable, "-m", "celery", "--app=trivial_job", "worker", *options], folder)


def main() -> None:
    program, orders, processes, port, parent = sys.argv[1:]
    with tempfile.TemporaryDirectory(dir=parent) as name:
        folder = Path(name)
        print(json.dumps({"ours": ours(program, orders, processes, port, folder), "celery": celery(processes, folder)}))


main()
