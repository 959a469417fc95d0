"""What jobs.py and tasks.py share: starts programs, and waits for their jobs. The first argument of both is a folder."""

import contextlib
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import pika
from Peers.job_log import LINE_LENGTH

LIMIT = 240
SECRET = "whsec_" + "A" * 32
FOLDER = Path(tempfile.mkdtemp(dir=sys.argv[1]))
LOG, OUTPUT = FOLDER / "jobs", FOLDER / "output"
LOG.touch()
OUTPUT.touch()


def wait(what: str, condition: Callable[[], bool]) -> None:
    deadline = time.monotonic() + LIMIT
    while not condition():
        if time.monotonic() > deadline:
            sys.exit(f"{OUTPUT.read_text()}\nnot within {LIMIT} s: {what}")
        time.sleep(0.02)


def finished() -> int:
    return LOG.stat().st_size // LINE_LENGTH


def finish_times() -> list[float]:
    return sorted(map(float, LOG.read_text().split()))


def wait_for_output(text: str, count: int = 1) -> None:
    wait(f"the output has {count} times: {text}", lambda: OUTPUT.read_text().count(text) >= count)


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
    settings = {"JOB_LOG": str(LOG), "JOB_MILLISECONDS": milliseconds, "PYTHONPATH": os.pathsep.join(sys.path)}
    with OUTPUT.open("a") as output:
        process = subprocess.Popen(command, stdout=output, stderr=output, env=os.environ | settings)
    try:
        yield process.pid
    finally:
        process.terminate()
        process.wait(LIMIT)


@contextlib.contextmanager
def gunicorn(application: str, port: str, processes: int, milliseconds: str = "0") -> Iterator[int]:
    """Yields the process id when all processes have loaded the application."""
    options = [f"--workers={processes}", f"--bind=127.0.0.1:{port}", "--no-control-socket"]
    with running([sys.executable, "-m", "gunicorn", *options, application], milliseconds) as pid:
        wait_for_output("job loaded", processes)
        yield pid


def worker_command(program: str, port: str, processes: int, events: str) -> list[str]:
    command = [program, "--endpoint-mode=jobs", f"--endpoint-events={events}", f"--worker-concurrency={processes}"]
    command += [f"--endpoint-url=http://127.0.0.1:{port}/", f"--endpoint-secret={SECRET}"]
    return [*command, f"--database-url=sqlite:{FOLDER}/worker.db"]


def celery_command(application: str, processes: int) -> list[str]:
    options = [f"--concurrency={processes}", "--without-gossip", "--without-mingle", "--without-heartbeat"]
    return [sys.executable, "-m", "celery", f"--app={application}", "worker", *options]
