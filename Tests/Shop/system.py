"""Starts `orderctl up` and a second order service, and uses them as a shop and an operator do."""

import hashlib
import itertools
import json
import os
import random
import signal
import socket
import subprocess
import time
import urllib.error
import urllib.request
from datetime import datetime

DEADLINE = 12
GRACE = 20
SERVICES = ("analytics", "fulfillment", "inventory", "notification", "webhooks")
HTTP = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def wait_for(what, condition, seconds=330, pause=0.1):
    """Returns the first true result. A failed assertion and an unreachable server count as false."""
    limit, error = time.monotonic() + seconds, None
    while time.monotonic() < limit:
        try:
            if result := condition():
                return result
        except (AssertionError, OSError) as failure:
            error = failure
        time.sleep(pause)
    raise TimeoutError(f"did not happen within {seconds} s: {what}; last error: {error!r}")


def start(command, stack, **options):
    process = subprocess.Popen(command, stdin=subprocess.DEVNULL, **options)
    stack.callback(stop, process)
    return process


def stop(process):
    process.terminate()
    try:
        process.wait(120)
    except subprocess.TimeoutExpired:
        process.kill()


def free_port():
    """Below the ports that the kernel gives to outgoing connections."""
    for port in random.sample(range(10_000, 15_000), 100):
        with socket.socket() as probe:
            if probe.connect_ex(("127.0.0.1", port)) != 0:
                return str(port)
    raise OSError("no free port")


class System:
    def __init__(self, programs, directory, settings, database, stack, backup=None):
        self.programs, self.directory = programs.resolve(), directory
        self.environment = {key: os.environ[key] for key in ("PATH", "HOME", "LANG") if key in os.environ}
        self.environment["UP_DIRECTORY"] = str(directory)
        stored = {"DATABASE_URL": database} if database else {}
        if backup:
            print(self.orderctl("restore", backup, "--directory", directory, settings=stored))
        common = {**self.environment, "LOG_FORMAT": "json", "RETRY_DELAYS": "500ms,2s"}
        settings = {**common, **settings, **stored, "HTTP_PORT": free_port(), "DASHBOARD_PORT": "0"}
        settings |= {"PAYMENT_DEADLINE": f"{DEADLINE}s", "CARRIER_RATE": "20", "NOTIFICATION_CONFIRM": "reserved"}
        settings |= {"PAYMENT_REQUIRE": "full", "PAYMENT_GRACE": f"{GRACE}s"}
        workers = [argument for service in SERVICES for argument in ("--workers", f"{service}=2")]
        log = stack.enter_context(directory.with_suffix(".log").open("a"))
        output = {"stdout": log, "stderr": log, "cwd": directory.parent}
        self.up = start([self.programs / "orderctl", "up", "--json", *workers], stack, env=settings, **output)
        wait_for("the system is ready", lambda: self.up.poll() is not None or self.state())
        assert self.up.poll() is None, "orderctl up has ended"
        self.key = json.loads((directory / "logins.json").read_text())["operator key"]

        self.started = self.first_start()
        port = free_port()
        second = {
            **common,
            "DATABASE_URL": database or f"sqlite:{directory}/order-service.db",
            "RABBITMQ_URL": self.state()["rabbitmq"],
            "HTTP_PORT": port,
            "HTTP_KEYS": f"open,operator/admin/{hashlib.sha256(self.key.encode()).hexdigest()}",
            "EVENT_TYPES": "order.reserved,payment.completed,payment.refunded",
        }
        self.second = start([self.programs / "order-service"], stack, env=second, **output)
        self.addresses = itertools.cycle([self.state()["order_service"], f"http://127.0.0.1:{port}"])
        wait_for("the second order service is ready", lambda: self.get(f"http://127.0.0.1:{port}/health/ready"))

    def first_start(self):
        url = self.state()["order_service"]
        for order in self.get(f"{url}/orders?limit=1")["orders"]:
            return datetime.fromisoformat(self.get(f"{url}/orders/{order['id']}/state")["service_started_at"]).timestamp()
        return None

    def is_past_deadline(self, order):
        shown = self.get(f"/orders/{order}")
        steps = {(entry["event_type"], entry["state"]) for entry in shown["journey"]}
        return shown["status"] in ("rejected", "canceled") or ("fulfillment.deadline", "done") in steps

    def state(self):
        return json.loads((self.directory / "up.json").read_text())

    def stop(self):
        stop(self.second)
        stop(self.up)

    def kill(self, program):
        """`up` starts it again."""
        os.kill(next(each["pid"] for each in self.state()["processes"] if each["name"].startswith(program)), signal.SIGKILL)
        print("Killed", program)

    def orderctl(self, *arguments, settings=None):
        command, environment = [self.programs / "orderctl", *arguments], {**self.environment, **(settings or {})}
        result = subprocess.run(
            command, env=environment, cwd=self.directory.parent, capture_output=True, text=True, timeout=330, check=False
        )
        assert result.returncode == 0, f"orderctl {arguments}: {result.stdout[:3000]}{result.stderr}"
        return result.stdout

    def get(self, url):
        url = next(self.addresses) + url if url.startswith("/") else url
        with HTTP.open(urllib.request.Request(url, headers={"Authorization": f"Bearer {self.key}"}), timeout=30) as reply:
            return json.load(reply)

    def post(self, path, body, headers):
        """Repeats the request at both order services until one has stored it."""
        headers = {"Content-Type": "application/json", **headers}

        def attempt():
            try:
                request = urllib.request.Request(next(self.addresses) + path, body.encode(), headers)
                with HTTP.open(request, timeout=30) as reply:
                    return json.load(reply)
            except urllib.error.HTTPError as error:
                if error.code == 503:
                    return None
                raise ValueError(f"{path}: {error.code} {error.read()}") from error

        return wait_for(f"POST {path} succeeds", attempt)

    def pages(self, url, name):
        after = ""
        while after is not None:
            page = self.get(f"{url}?limit=100&after={after}")
            yield from page[name]
            after = page.get("next")

    def has_handled(self, order, event_type):
        """Whether fulfillment has a receipt for an event of the order."""
        events = self.get(f"/events?subject={order}&type={event_type}")["events"]
        admin = next(each["admin"] for each in self.state()["processes"] if each["name"].startswith("fulfillment"))
        return events and any(receipt["event_id"] == events[0]["id"] for receipt in self.pages(f"{admin}/receipts", "receipts"))

    def dead_letters(self, service):
        return json.loads(self.orderctl("dead-letters", "list", service, "--json", "--limit", "1000"))
