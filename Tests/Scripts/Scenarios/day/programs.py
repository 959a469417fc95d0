"""Starts `orderctl up` and a second order service, and uses them as a shop and an operator do."""

import contextlib
import functools
import hashlib
import itertools
import os
import signal
from datetime import datetime

from harness.basics import ROOT, eventually, http
from harness.system import PROGRAMS, System

DEADLINE = 12
GRACE = 20
SERVICES = ("analytics", "fulfillment", "inventory", "notification", "webhooks")

# Programs are killed all day, and the broker takes long to start again.
wait_for = functools.partial(eventually, timeout=330, pause=0.1, ignoring=(AssertionError, OSError))


class Shop(System):
    """It has its own broker, which the day kills."""

    def __init__(self, settings):
        super().__init__(ROOT, PROGRAMS, postgres=os.environ.get("TEST_POSTGRES_URL"))
        self.common = {"LOG_FORMAT": "json", "RETRY_DELAYS": "500ms,2s"}
        self.settings |= self.common | settings
        self.settings |= {"PAYMENT_DEADLINE": f"{DEADLINE}s", "CARRIER_RATE": "20", "NOTIFICATION_CONFIRM": "reserved"}
        self.settings |= {"PAYMENT_REQUIRE": "full", "PAYMENT_GRACE": f"{GRACE}s"}

    @contextlib.contextmanager
    def open(self):
        # Workers start before the order service, so overdue deadlines can open fulfillment's breaker for a few seconds.
        ready = r"Everything is ready|Not ready yet: (fulfillment-worker-\d,? ?)+;"
        with self.up(*(argument for service in SERVICES for argument in ("--workers", f"{service}=2")), ready=ready):
            self.started = self.first_start()
            second = self.common | {
                "DATABASE_URL": self.settings.get("DATABASE_URL", f"sqlite:{self.directory}/order-service.db"),
                "RABBITMQ_URL": self.state["rabbitmq"],
                "HTTP_PORT": "0",
                "HTTP_KEYS": f"open,operator/admin/{hashlib.sha256(self.state['key'].encode()).hexdigest()}",
                "EVENT_TYPES": "order.reserved,payment.completed,payment.refunded",
            }
            with self.listening("order-service", second) as address:
                self.addresses = itertools.cycle([self.state["order_service"], address])
                wait_for("the second order service is ready", lambda: self.fetch(f"{address}/health/ready"))
                yield

    def first_start(self):
        for order in self.get("/orders?limit=1")["orders"]:
            return datetime.fromisoformat(self.get(f"/orders/{order['id']}/state")["service_started_at"]).timestamp()
        return None

    def is_past_deadline(self, order):
        shown = self.fetch(f"/orders/{order}")
        steps = {(entry["event_type"], entry["state"]) for entry in shown["journey"]}
        return shown["status"] in ("rejected", "canceled") or ("fulfillment.deadline", "done") in steps

    def process_of(self, program):
        return next(each for each in self.state["processes"] if each["name"].startswith(program))

    def kill(self, program):
        """`up` starts it again."""
        os.kill(self.process_of(program)["pid"], signal.SIGKILL)
        print("Killed", program)

    def fetch(self, url):
        """A path goes to the order services in turn."""
        url = next(self.addresses) + url if url.startswith("/") else url
        response = http("GET", url, headers={"Authorization": f"Bearer {self.state['key']}"}, timeout=30)
        assert response.status == 200, response
        return response.body

    def post(self, path, body, headers):
        """Repeats the request at both order services until one has stored it."""

        def attempt():
            response = http("POST", next(self.addresses) + path, body.encode(), headers, timeout=30)
            if response.status >= 400 and response.status != 503:
                raise ValueError(f"{path}: {response.status} {response.body}")
            return response.status < 300 and response.body

        return wait_for(f"POST {path} succeeds", attempt)

    def pages(self, url, name):
        after = ""
        while after is not None:
            page = self.fetch(f"{url}?limit=100&after={after}")
            yield from page[name]
            after = page.get("next")

    def has_handled(self, order, event_type):
        """Whether fulfillment has a receipt for an event of the order."""
        events = self.fetch(f"/events?subject={order}&type={event_type}")["events"]
        receipts = self.pages(f"{self.process_of('fulfillment')['admin']}/receipts", "receipts")
        return events and any(receipt["event_id"] == events[0]["id"] for receipt in receipts)

    def dead_letters(self, service):
        return self.report("dead-letters", "list", service, "--limit", "1000")
