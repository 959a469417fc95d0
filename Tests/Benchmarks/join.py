"""Prints the rate at which workers drain a backlog: join.py PROGRAM ORDER_SERVICE MILLISECONDS WORKERS JOBS"""

import contextlib
import json
import os
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections.abc import Callable
from pathlib import Path

LIMIT = 180.0


def wait(what: str, condition: Callable[[], bool]) -> float:
    limit = time.monotonic() + LIMIT
    while not condition():
        if time.monotonic() > limit:
            sys.exit(f"not within {LIMIT:.0f} s: {what}")
        time.sleep(0.02)
    return time.monotonic()


def call(url: str, body: bytes | None = None) -> str:
    request = urllib.request.Request(url, body, {"Content-Type": "application/json"})
    with urllib.request.urlopen(request, timeout=30) as response:
        return str(response.read().decode())


def main() -> None:
    program, orders = sys.argv[1:3]
    milliseconds, workers, jobs = map(int, sys.argv[3:])
    with tempfile.NamedTemporaryFile("a") as log, contextlib.ExitStack() as running:

        def start() -> None:
            environment = os.environ | {"WORKER_CONCURRENCY": "4"}
            worker = subprocess.Popen([program], stdout=log, stderr=log, env=environment)
            running.callback(worker.wait, LIMIT)
            running.callback(worker.terminate)

        def count(text: bytes) -> int:
            return Path(log.name).read_bytes().count(text)

        start()
        wait("the queue is declared", lambda: count(b"jobs-worker consume") > 0)
        running.close()
        order = {"items": [{"sku": "sleep", "quantity": milliseconds, "price": 1}]}
        for _ in range(jobs):
            call(f"{orders}/orders", json.dumps(order).encode())
        wait("all are published", lambda: "\noutbox_pending 0" in call(f"{orders}/metrics"))
        start()
        first = wait("the first job begins", lambda: count(b"job begins") > 0)
        for _ in range(workers - 1):
            start()
        last = wait("the last job ends", lambda: count(b"job ends") >= jobs)
    print(json.dumps({"rate": jobs / (last - first)}))


main()
