"""Measures `orderctl orders --csv` after orders.py: export.py ORDERCTL URL SERVICE_PID DAILY_ORDERS DAYS"""

import json
import os
import resource
import statistics
import subprocess
import sys
import time

from usage import peak_megabytes


def export(expected: int, *filters: str) -> float:
    """Returns the seconds that it took."""
    command = [sys.argv[1], "orders", "--csv", "--order-service", sys.argv[2], *filters]
    start = time.monotonic()
    with subprocess.Popen(command, stdout=subprocess.PIPE, env=os.environ | {"TZ": "UTC"}) as process:
        rows = sum(1 for _ in process.stdout) - 1
    if process.returncode != 0 or rows != expected:
        sys.exit(f"orderctl ended with {process.returncode} after {rows} of {expected} orders")
    return time.monotonic() - start


def main() -> None:
    service, daily, days = map(int, sys.argv[3:6])
    day = statistics.median(export(daily, "--since", "2024-01-05", "--until", "2024-01-05") for _ in range(5))
    seconds = export(daily * days)
    figures = {
        "day.time": day * 1000,
        "all.rate": daily * days / seconds,
        "all.orderctl": resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss * 1024 / 1e6,
        "all.order-service": peak_megabytes(service),
    }
    print(json.dumps(figures))


main()
