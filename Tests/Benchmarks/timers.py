"""The tools of the report `timers`.

timers.py fill DATABASE TYPE COUNT SECONDS   adds timers that are due after that time
timers.py idle PID SECONDS                   prints the percentage of one core that a process uses
timers.py carrier PORT                       accepts every POST; GET returns the rate of those to the path /
"""

import bisect
import json
import os
import random
import sqlite3
import sys
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path


def identifier(milliseconds: int) -> str:
    digits = f"{milliseconds:012x}7{random.getrandbits(12):03x}8{random.getrandbits(60):015x}"
    return "-".join((digits[:8], digits[8:12], digits[12:16], digits[16:20], digits[20:]))


def fill(path: str, event_type: str, count: str, seconds: str) -> None:
    now = int(time.time() * 1000)

    def row(number: int) -> tuple:
        order = identifier(now - int(count) + number)
        due = now - int(count) + number + int(seconds) * 1000
        return (identifier(due), event_type, order, order, json.dumps({"orderID": order}), due, due)

    database = sqlite3.connect(path, timeout=30)
    with database:
        database.executemany(
            "INSERT INTO event_timers (id, type, key, version, subject, body, due_ms, send_ms)"
            " VALUES (?, ?, ?, 1, ?, ?, ?, ?)",
            map(row, range(int(count))),
        )
    database.close()


def idle(pid: str, seconds: str) -> None:
    def used() -> float:
        fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
        return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")

    before = used()
    time.sleep(int(seconds))
    print(json.dumps({"percent": (used() - before) / int(seconds) * 100}))


class Carrier(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        if self.path == "/":
            calls.append(time.monotonic())
        self.rfile.read(int(self.headers["Content-Length"]))
        self.reply({})

    def do_GET(self) -> None:
        if self.path.startswith("/orders/"):
            order = {"id": self.path.split("/")[2], "status": "reserved", "total": 0, "currency": "USD"}
            self.reply({**order, "created_at": "", "items": [{"sku": "1", "quantity": 1, "price": 0}]})
            return
        calls.sort()
        busiest = max(bisect.bisect_left(calls, call + 1) - index for index, call in enumerate(calls))
        self.reply({"rate": (len(calls) - 1) / (calls[-1] - calls[0]), "busiest_second": busiest})

    def reply(self, value: dict) -> None:
        body = json.dumps(value).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


def carrier(port: str) -> None:
    ThreadingHTTPServer.request_queue_size = 128
    ThreadingHTTPServer(("127.0.0.1", int(port)), Carrier).serve_forever()


calls: list[float] = []
{"fill": fill, "idle": idle, "carrier": carrier}[sys.argv[1]](*sys.argv[2:])
