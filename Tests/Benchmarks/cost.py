"""Measures a running `orderctl up` with all three workers, and prints one line of JSON.

cost.py UP_JSON cost PID COMMAND…   the cost per order while the command places orders; PID is that of `up`
cost.py UP_JSON fill COUNT          places orders as fast as possible
cost.py UP_JSON latency SECONDS     places 150 orders per second, for that time and until all earlier ones are handled
"""

import json
import os
import re
import subprocess
import sys
import threading
import time
from array import array
from concurrent.futures import ThreadPoolExecutor
from http.client import HTTPConnection
from pathlib import Path

from usage import processor_seconds, with_descendants

UP: dict = json.loads(Path(sys.argv[1]).read_text())
ORDER: bytes = b'{"user_id":%d,"product_id":%d,"quantity":1,"price":999.99}'
RATE: int = 150
WORKERS: int = 3
local = threading.local()


def request(method: str, path: str, body: bytes | None = None) -> str:
    if not hasattr(local, "connection"):
        local.connection = HTTPConnection(UP["order_service"].removeprefix("http://"), timeout=30)
    local.connection.request(method, path, body, {"Content-Type": "application/json"})
    response = local.connection.getresponse()
    text = response.read().decode()
    if response.status >= 300:
        raise RuntimeError(f"{method} {path}: {response.status} {text}")
    return text


def place(number: int) -> float:
    """Returns the time of the response."""
    request("POST", "/orders", ORDER % (number % 1000 + 1, number % 10 + 1))
    return time.monotonic()


def progress() -> tuple[int, int]:
    """The number of orders, and that of the outcomes that their journeys still lack."""
    metrics = dict(re.findall(r"^(\S+) (\d+)$", request("GET", "/metrics"), re.MULTILINE))
    orders = int(metrics["orders_accepted_total"])
    return orders, orders * WORKERS - int(metrics['journey_outcomes_total{result="kept"}'])


def settle(allowed: int = 0) -> int:
    """Waits until at most that many outcomes are missing, and returns the number of orders."""
    deadline = time.monotonic() + 300
    while (state := progress())[1] > allowed:
        if time.monotonic() > deadline:
            raise TimeoutError(f"{state[1]} outcomes are still missing")
        time.sleep(0.2)
    return state[0]


def cost(up: str, *command: str) -> dict:
    programs = {each["name"].removesuffix("-worker-1"): each["pid"] for each in UP["processes"]}
    broker = with_descendants(programs["rabbitmq"])
    programs = {name: programs[name] for name in ("order-service", "inventory", "notification", "analytics")}
    programs["up"] = int(up)

    def used() -> dict[str, float]:
        figures = {name: processor_seconds(pid) * 1e6 for name, pid in programs.items()}
        figures["programs"] = sum(figures.values())
        figures["broker"] = sum(map(processor_seconds, broker)) * 1e6
        for name, pid in programs.items():
            counters = Path(os.environ["ALLOCATIONS_DIRECTORY"], str(pid)).read_bytes()
            figures[f"{name}.allocations"] = sum(array("Q", counters))
        return figures

    earlier, before, began = settle(), used(), time.monotonic()
    subprocess.run(command, check=True, timeout=600)
    orders = settle() - earlier
    rate = orders / (time.monotonic() - began)
    return {name: (value - before[name]) / orders for name, value in used().items()} | {"rate": rate}


def fill(count: str) -> dict:
    with ThreadPoolExecutor(32) as pool:
        return {"orders": len(list(pool.map(place, range(int(count)))))}


def latency(seconds: str) -> dict:
    """Each time counts from the moment when the order was due, so a slow response cannot hide others."""
    began, orders = time.monotonic(), []
    with ThreadPoolExecutor(500) as pool:
        drained = pool.submit(settle, RATE)
        while not drained.done() or len(orders) < int(seconds) * RATE:
            due = began + len(orders) / RATE
            time.sleep(max(0, due - time.monotonic()))
            orders.append((due, pool.submit(place, len(orders))))
    drained.result()
    times = sorted((response.result() - due) * 1000 for due, response in orders)
    return {"p99_ms": times[len(times) * 99 // 100], "max_ms": times[-1], "seconds": len(orders) / RATE}


print(json.dumps({"cost": cost, "fill": fill, "latency": latency}[sys.argv[2]](*sys.argv[3:])))
