"""Prints the results of one round: batch.py ORDER_SERVICE SERVICE_PID"""

import concurrent.futures
import http.client
import json
import multiprocessing
import os
import re
import sys
import threading
import time
import uuid
from collections.abc import Callable

from usage import processor_seconds

EVENTS, LIMIT = int(os.environ.get("BENCH_EVENTS", "100000")), 300
ORDER = {"email": "a@shop.example", "items": [{"sku": "1", "quantity": 1, "price": 1}]}
EVENT = {"type": "mail.send", "data": {"task": "shop.tasks.send_receipt", "args": [4711], "kwargs": {}}}


class Client:
    def __init__(self) -> None:
        self.connection = http.client.HTTPConnection(sys.argv[1].removeprefix("http://"), timeout=30)
        self.deadline = time.monotonic() + LIMIT

    def request(self, path: str, body: object = None, key: str = "") -> bytes:
        if time.monotonic() > self.deadline:
            raise TimeoutError(f"not finished within {LIMIT} s")
        headers = {"Content-Type": "application/json"} | ({"Idempotency-Key": key} if key else {})
        self.connection.request("POST" if body else "GET", path, json.dumps(body).encode() if body else None, headers)
        response = self.connection.getresponse()
        text = response.read()
        if response.status not in (200, 201):
            raise RuntimeError(f"{path}: {response.status} {text!r}")
        return text

    def post_singly(self, keys: list[str]) -> None:
        for key in keys:
            self.request("/events", EVENT, key)

    def post_in_batches(self, keys: list[str]) -> None:
        done = 0
        while batch := [EVENT | {"key": key} for key in keys[done : done + 1000]]:
            statuses = [result["status"] for result in json.loads(self.request("/events/batch", batch))["results"]]
            if not set(statuses) <= {201, 503}:
                raise RuntimeError(f"unexpected statuses: {set(statuses)}")
            done += statuses.count(201)
            if 503 in statuses:
                time.sleep(0.1)

    def await_empty_outbox(self) -> None:
        while not re.search(rb"\noutbox_pending 0(\.0)?\n", self.request("/metrics")):
            time.sleep(0.05)


def place_orders(stop: threading.Event) -> list[float]:
    """Returns the seconds that each took."""
    client, durations = Client(), []
    while not stop.wait(0.02) or not durations:
        start = time.monotonic()
        client.request("/orders", ORDER)
        durations.append(time.monotonic() - start)
    return durations


def measure(post: Callable[[Client, list[str]], None], count: int) -> dict[str, float]:
    client, keys = Client(), [str(uuid.uuid4()) for _ in range(count)]
    with multiprocessing.Manager() as manager, concurrent.futures.ProcessPoolExecutor(1) as pool:
        stop = manager.Event()
        orders = pool.submit(place_orders, stop)
        start, used = time.monotonic(), processor_seconds(int(sys.argv[2]))
        try:
            post(client, keys)
            accepted = time.monotonic()
        finally:
            stop.set()
        durations = sorted(orders.result(LIMIT))
        client.await_empty_outbox()
        return {
            "rate": count / (accepted - start),
            "published": count / (time.monotonic() - start),
            "cpu": (processor_seconds(int(sys.argv[2])) - used) / count * 1e6,
            "order.p99": durations[len(durations) * 99 // 100] * 1000,
        }


def main() -> None:
    sides = {"single": measure(Client.post_singly, EVENTS // 20), "batch": measure(Client.post_in_batches, EVENTS)}
    print(json.dumps({f"{side}.{name}": value for side, figures in sides.items() for name, value in figures.items()}))


if __name__ == "__main__":
    main()
