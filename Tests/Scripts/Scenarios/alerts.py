"""Causes faults in a small shop, and checks the messages that Prometheus and Alertmanager send about them.

usage: python3 Tests/Scripts/Scenarios/alerts.py [SPEED]

SPEED divides the durations in Config/prometheus; the default is 5. With 1, the run takes about 35 minutes, and prints the
delays that an operator sees. Independent faults overlap, which saves time.
"""

import contextlib
import os
import signal
import sqlite3
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from harness.basics import ROOT, eventually, load
from harness.monitoring import Monitoring, mail_server
from harness.system import PROGRAMS, System

CUSTOMER = "grace@customers.example"
ENDED = "No longer firing: "


class Carrier(BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response(self.server.status)
        self.send_header("Content-Length", "2")
        self.end_headers()
        self.wfile.write(b"{}")

    def log_message(self, *_):
        pass


class Shop(System):
    """It has its own broker, a mail server and a carrier."""

    def __init__(self, speed):
        super().__init__(ROOT, PROGRAMS)
        self.speed = speed
        self.orders = []
        self.expected = []

    def start(self):
        self.carrier = ThreadingHTTPServer(("127.0.0.1", 0), Carrier)
        threading.Thread(target=self.carrier.serve_forever, daemon=True).start()
        port = self.enter_context(mail_server(self.directory / "shop-mail"))[1]
        self.settings |= {
            "CATALOG_FILE": ROOT / "Tests/Support/SampleData/catalog.csv",
            "CARRIER_URL": f"http://127.0.0.1:{self.carrier.server_port}/parcels",
            "NOTIFICATION_TRANSPORT": "smtp",
            "NOTIFICATION_FROM": "shop@x.example",
            "SMTP_URL": f"smtp://127.0.0.1:{port}",
            "SMTP_TLS": "none",
            "PAYMENT_DEADLINE": "2h",
            "BREAKER_LIMIT": f"{120 // self.speed}s",
            "DASHBOARD_CHECK_INTERVAL": f"{300 // self.speed}s",
        }
        self.enter_context(self.up("--workers", "fulfillment=1"))
        self.monitoring = self.enter_context(Monitoring(self.directory, self.speed))
        self.monitoring.start()
        for query in ['queue:messages{queue="fulfillment.dead"}', "bookings_abandoned == 0", "broker:responding"]:
            eventually(query, lambda query=query: self.monitoring.query(query), timeout=300)

    def place(self):
        body = {"reference": f"WEB-{len(self.orders)}", "email": CUSTOMER}
        response = self.request("POST", "/orders", body | {"items": [{"sku": "2", "quantity": 1, "price": 49}]})
        assert response.status == 201, response
        self.orders.append(response.body["order"]["id"])
        return self.orders[-1]

    def place_and_pay(self, carrier_status):
        self.carrier.status = carrier_status
        order = self.place()
        self.orderctl("events", "publish", "payment.completed", "--subject", order, "--key", order)
        return order

    def cause_dead_letter(self):
        """Gives up a refused booking while it waits for 30 s. Returns the order."""
        order = self.place_and_pay(422)

        def third_attempts():
            journey = self.get(f"/orders/{order}")["journey"]
            return [entry for entry in journey if entry["service"] == "fulfillment" and entry["attempt"] == 3]

        booking = eventually("the booking has failed three times", third_attempts)[0]["event_id"]
        self.orderctl("jobs", "fail", "fulfillment", "--id", booking)
        return order

    def set_mail_server(self, mode):
        (self.directory / "shop-mail/control.json").write_text(f'{{"mode": "{mode}"}}')

    @contextlib.contextmanager
    def down(self, program):
        """`up` restarts a program at once, so it is frozen first, and killed at the end."""
        (pid,) = [each["pid"] for each in self.state["processes"] if each["name"] == program]
        os.kill(pid, signal.SIGSTOP)
        try:
            yield
        finally:
            os.kill(pid, signal.SIGKILL)

    def expect(self, alert, summary, since, action=""):
        """Waits for a message with a line that begins with the summary."""

        def find():
            recent = [message for message in self.monitoring.messages if message.time > since]
            return [message for message in recent if any(line.startswith(summary) for line in message.lines(alert))]

        message = eventually(f"{alert}: {summary}", find, timeout=120 + 1_200 / self.speed)[0]
        print(f"After {message.time - since:.0f} s: {message.title}\n{message.text}\n", flush=True)
        assert action in message.text, message
        assert (ENDED in message.title + message.text) == summary.startswith(ENDED), message
        eventually(f"{message} is also an email", lambda: (message.title, message.text) in self.monitoring.emails())
        self.expected.append((alert, message))

    def expect_end(self, alert, since):
        self.expect(alert, ENDED, since, "Missing data also ends an alert. To confirm the repair, run `orderctl doctor`")

    def await_silence(self, alert):
        eventually(f"{alert} ends", lambda: not self.monitoring.query(f'ALERTS{{alertname="{alert}"}}'), timeout=900)


def database_fails(shop):
    with contextlib.closing(sqlite3.connect(shop.directory / "order-service.db", timeout=60)) as database:
        database.execute("BEGIN IMMEDIATE")
        shop.expect("OrderDatabaseFailing", "The database of the order service is failing", time.time(), "orderctl doctor")
    shop.expect_end("OrderDatabaseFailing", time.time())


def orders_are_refused(shop):
    began = time.time()

    def refuse_until_firing():
        assert shop.request("POST", "/orders", {"email": CUSTOMER, "lines": []}).status == 422
        return shop.monitoring.query('ALERTS{alertname="OrdersRefused"}')

    eventually("OrdersRefused fires", refuse_until_firing, timeout=60 + 600 / shop.speed, pause=1)
    assert time.time() - began > 220 / shop.speed, "Many refusals within a minute must count once."
    shop.expect("OrdersRefused", "All recent orders were refused", began, "Order refused")


def programs_stop(shop):
    """No order is accepted until the first messages have been sent."""
    shop.orderctl("scale", "analytics=0")
    stopped = time.time()
    with shop.down("dashboard"):
        database_fails(shop)
        orders_are_refused(shop)
        shop.expect("NoWorker", "analytics: no worker is running", stopped, "start it")
        shop.expect("DashboardDown", "The dashboard does not respond", stopped, "start it")
    restarted = time.time()
    shop.place()
    shop.expect_end("OrdersRefused", restarted)
    shop.expect_end("DashboardDown", restarted)
    shop.expect("NoConsumers", "analytics: no worker is running; events waiting: ", restarted)
    restarted = time.time()
    shop.orderctl("scale", "analytics=1")
    shop.expect_end("NoConsumers", restarted)


def broker_stops(shop):
    stopped = time.time()
    with shop.down("rabbitmq"):
        shop.place()
        shop.expect("BrokerNodeDown", "RabbitMQ nodes that do not respond: 1", stopped, "start it")
        shop.expect("EventsNotPublished", "Events waiting in the outbox: ", stopped, "orderctl doctor")
    restarted = time.time()
    shop.expect_end("BrokerNodeDown", restarted)
    shop.expect_end("EventsNotPublished", restarted)


def bookings_are_discarded(shop, orders):
    discarded = time.time()
    for order in orders:
        shop.orderctl("dead-letters", "discard", "fulfillment", "--order", order)
    shop.expect_end("DeadLetters", discarded)
    shop.expect("PaidOrderNotShipped", "fulfillment: paid orders that will not be shipped", discarded, "orderctl doctor")
    shipped = time.time()
    for order in orders:
        shop.orderctl("ship", order)
    shop.expect_end("PaidOrderNotShipped", shipped)


def run(shop):
    shop.set_mail_server("greet421")
    began = time.time()
    first = shop.cause_dead_letter()
    died = time.time()
    shop.expect("NewDeadLetters", "New dead letters in fulfillment.dead: 1", died, "dead-letters list fulfillment")
    second = shop.cause_dead_letter()
    eventually("analytics is idle", lambda: shop.monitoring.query("sum(analytics_orders) == 2"))

    programs_stop(shop)

    shop.expect("EventsHandledLate", "notification: the oldest event is", began, "orderctl doctor")
    shop.expect("CircuitOpen", "notification: smtp is unavailable", began, "orderctl doctor")
    shop.set_mail_server("accept")
    repaired = time.time()
    shop.expect_end("CircuitOpen", repaired)
    shop.expect_end("EventsHandledLate", repaired)

    shop.await_silence("NewDeadLetters")
    shop.orderctl("dead-letters", "list", "fulfillment")
    shop.expect("DeadLetters", "Dead letters in fulfillment.dead: 2", died, "dead-letters list fulfillment")
    broker_stops(shop)

    # Three refused bookings in a row would count as an outage of the carrier.
    shipped = shop.place_and_pay(201)
    eventually("the order is shipped", lambda: shop.get(f"/orders/{shipped}")["status"], "shipped")
    third = shop.cause_dead_letter()
    shop.expect("NewDeadLetters", "New dead letters in fulfillment.dead: 1", time.time())
    bookings_are_discarded(shop, [first, second, third])


def check_all_messages(shop):
    messages = shop.monitoring.messages
    alerts, expected = zip(*shop.expected, strict=True)
    further = [message for message in messages if message not in expected]
    assert not further, further
    for message in messages:
        assert message.title.startswith(("Critical: ", "Warning: ", ENDED)), message
        assert message.color == ("#808080" if message.title.startswith(ENDED) else "danger"), message
        assert not any(secret in message.title + message.text for secret in [CUSTOMER, "WEB-", *shop.orders]), message
    eventually("there are no further emails", lambda: len(shop.monitoring.emails()), len(messages))

    (timeline,) = load(ROOT / "Config/grafana/order-events.json")["panels"][0]["targets"]
    query = timeline["expr"].replace("$__interval", "1h")
    assert {series["metric"]["alertname"] for series in shop.monitoring.query(query)} == set(alerts)


def heartbeat_stops_with_prometheus(shop):
    def is_beating():
        return time.time() - shop.monitoring.heartbeats[-1] < 180 / shop.speed

    assert is_beating(), shop.monitoring.heartbeats
    shop.monitoring.stop_prometheus()
    stopped = time.time()
    eventually("the heartbeat stops", lambda: not is_beating(), timeout=600 / shop.speed)
    print(f"The last heartbeat came {shop.monitoring.heartbeats[-1] - stopped:.0f} s after Prometheus had stopped.")


def main():
    with Shop(int(sys.argv[1]) if len(sys.argv) > 1 else 5) as shop:
        shop.start()
        try:
            run(shop)
            check_all_messages(shop)
            heartbeat_stops_with_prometheus(shop)
        except AssertionError as error:
            error.add_note("\n".join(["All messages:", *map(str, shop.monitoring.messages)]))
            raise


if __name__ == "__main__":
    main()
