"""POST /events/batch."""

import concurrent.futures
import contextlib
import hashlib
import os
import sqlite3
import unittest

from harness.basics import ROOT, eventually, http
from harness.ports import reserve
from harness.system import PROGRAMS, System

TYPE = "mail.send"
ORDER = {"items": [{"sku": "1", "quantity": 1, "price": 49}]}
SCOPES = {"events": "events:write", "orders": "orders:write", "admin": "admin"}


def token(name):
    return name.ljust(24, "0")


def events(count, prefix="key"):
    return [{"key": f"{prefix}-{number}", "type": TYPE, "data": {"number": number}} for number in range(count)]


def statuses(results):
    return [result["status"] for result in results]


class Batches(unittest.TestCase):
    maxDiff = None

    def start(self, system, **settings):
        keys = [f"{name}/{scope}/{hashlib.sha256(token(name).encode()).hexdigest()}" for name, scope in SCOPES.items()]
        self.system = self.enterContext(system)
        self.system.settings |= {"HTTP_KEYS": ",".join(keys), "EVENT_TYPES": f"{TYPE},payment.completed"} | settings
        database = {"DATABASE_URL": self.system.settings["DATABASE_URL"]} if self.system.engine == "postgresql" else {}
        self.address = self.enterContext(self.system.alone("order-service", "order-service", **database))

    def start_without_broker(self, **settings):
        system = System(ROOT, PROGRAMS, postgres=os.environ.get("TEST_POSTGRES_URL"))
        self.start(system, RABBITMQ_URL=f"amqp://127.0.0.1:{reserve()}/", **settings)

    def request(self, method, path, body=None, client="admin", key=None):
        headers = {"Authorization": f"Bearer {token(client)}"} | ({"Idempotency-Key": key} if key else {})
        return http(method, self.address + path, body, headers)

    def post(self, batch):
        response = self.request("POST", "/events/batch", batch, "events")
        self.assertEqual(response.status, 200, response.body)
        self.assertEqual(len(response.body["results"]), len(batch))
        return response.body["results"]

    def post_alone(self, event):
        body = {name: value for name, value in event.items() if name != "key"}
        return self.request("POST", "/events", body, key=event["key"])

    def logged(self):
        return self.request("GET", f"/events?limit=1000&type={TYPE}").body["events"]

    def metrics(self):
        return self.request("GET", "/metrics").body

    def test_each_result_is_that_of_a_single_request(self):
        self.start_without_broker()
        order = self.request("POST", "/orders", ORDER | {"reference": "A-1"}).body["order"]["id"]
        payment = {"type": "payment.completed", "reference": "A-1", "data": {"amount": 20}}
        cases = [
            (201, {"key": "a", "type": TYPE, "subject": "first"}),
            (201, {"key": "a", "type": TYPE, "subject": "first"}),
            (422, {"key": "a", "type": TYPE, "subject": "other"}),
            (422, {"key": "b", "type": "unknown.type"}),
            (422, {"key": "c", "type": "unknown.type", "data": [], "subjcet": ""}),
            (201, {"key": "c", "type": TYPE, "after": "1d"}),
            (422, {"key": "c", "type": TYPE, "at": "2030-01-01T00:00:00Z"}),
            (201, payment | {"key": "d"}),
            (201, payment | {"key": "d"}),
            (201, payment | {"key": "e", "data": {"amount": 29}}),
            (422, payment | {"key": "f", "reference": "A-2"}),
        ]
        results = self.post([event for _, event in cases])
        self.assertEqual(statuses(results), [status for status, _ in cases])
        self.assertEqual([index for index, result in enumerate(results) if "replayed" in result], [1, 8])
        self.assertIn("events_accepted_total 4\n", self.metrics())
        self.assertEqual(self.request("GET", f"/orders/{order}/state").body["payment"]["status"], "paid")
        self.assertEqual(results[2]["problem"]["errors"][0]["field"], "key")
        results[2]["problem"]["errors"][0]["field"] = "Idempotency-Key"
        for (_, event), result in zip(cases, results):
            alone = self.post_alone(event)
            self.assertEqual(alone.status, result["status"], event)
            self.assertEqual(alone.body, result.get("problem") or {"event": result["event"]})

    def test_an_invalid_element_affects_no_other(self):
        self.start_without_broker()
        invalid = [None, [], "text", {"type": TYPE}, *({"type": TYPE, "key": key} for key in ["", 1, "ä", "k" * 256])]
        results = self.post(invalid + events(1))
        self.assertEqual(statuses(results), [422] * 8 + [201])
        fields = [result["problem"]["errors"][0]["field"] for result in results[:-1]]
        self.assertEqual(fields, ["event"] * 3 + ["key"] * 5)

    def test_the_whole_request_is_refused_for_its_form_its_size_or_its_key(self):
        self.start_without_broker()
        self.assertEqual(self.post([]), [])
        for body, client, status in [
            (events(1001), "events", 422),
            (events(1)[0], "events", 422),
            (b"[", "events", 400),
            (events(1), "orders", 403),
            (events(1), "unknown", 401),
        ]:
            self.assertEqual(self.request("POST", "/events/batch", body, client).status, status)
        # The server can close the connection before it has read the body.
        with contextlib.suppress(OSError):
            self.assertEqual(self.request("POST", "/events/batch", b"[" + b" " * 2**20 + b"]").status, 413)
        self.assertEqual(self.logged(), [])
        for line in ['refused_total{status="401"} 1', 'refused_total{status="403"} 1', "recently_forbidden 1"]:
            self.assertIn(f"events_{line}", self.metrics())

    def test_the_log_and_the_queue_keep_the_order(self):
        self.start(System.current(None))
        eventually("it is connected", lambda: self.request("GET", "/health/ready").status, 200)
        self.system.broker("PUT", "queues/{}/mail", {"durable": True})
        self.system.broker("POST", "bindings/{}/e/orders.events/q/mail", {})
        ids = [result["event"]["id"] for result in self.post(events(1000))]
        logged = [(event["id"], event["data"]["number"]) for event in self.logged()]
        self.assertEqual(logged, list(zip(ids, range(1000))))
        queued = []

        def take():
            queued.extend(message["properties"]["message_id"] for message in self.system.take_messages("mail"))
            return len(queued)

        eventually("all are queued", take, 1000)
        self.assertEqual(queued, ids)

    def test_batches_together_fill_half_of_the_outbox(self):
        self.start_without_broker(OUTBOX_LIMIT="601")
        batches = [events(280, prefix) for prefix in "abcd"]
        with concurrent.futures.ThreadPoolExecutor(4) as pool:
            first = [statuses(results) for results in pool.map(self.post, batches)]
        self.assertEqual(sum(each.count(201) for each in first), 300)
        for batch, before in zip(batches, first):
            self.assertEqual(before, [201] * before.count(201) + [503] * before.count(503))
            self.assertEqual(statuses(self.post(batch)), before)
        self.assertEqual(statuses(self.post([*events(1), {"key": "late", "type": TYPE, "after": "1d"}])), [503, 201])
        self.assertEqual(self.post_alone(events(1)[0]).status, 201)
        self.assertEqual(self.request("POST", "/orders", ORDER).status, 201)

    def test_repeats_and_refused_events_take_no_room_from_new_ones(self):
        self.start_without_broker(OUTBOX_LIMIT="20")
        self.post(events(8))
        results = self.post([{"key": "x", "type": "unknown.type"}, *events(12)])
        self.assertEqual(statuses(results), [422] + [201] * 10 + [503] * 2)

    def on_fatal_event(self, statement):
        """PostgreSQL runs the statement during the commit."""
        self.system.execute(
            "order-service",
            f"""CREATE FUNCTION fail() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN {statement}; RETURN NULL; END $$;
            CREATE CONSTRAINT TRIGGER fail AFTER INSERT ON events INITIALLY DEFERRED FOR EACH ROW
                WHEN (NEW.subject = 'fatal') EXECUTE FUNCTION fail();""",
        )

    def test_an_event_that_the_database_refuses_affects_no_other(self):
        self.start_without_broker()
        if self.system.engine == "postgresql":
            self.on_fatal_event("RAISE check_violation")
        else:
            action = "BEGIN SELECT RAISE(ABORT, 'refused'); END;"
            trigger = f"CREATE TRIGGER fail BEFORE INSERT ON events WHEN NEW.subject = 'fatal' {action}"
            self.system.execute("order-service", trigger)
        batch = events(300)
        batch[100]["subject"] = "fatal"
        self.assertEqual(statuses(self.post(batch)), [201] * 100 + [500] + [201] * 199)
        self.assertEqual([event["data"]["number"] for event in self.logged()], [*range(100), *range(101, 300)])

    def test_after_an_outage_of_the_database_a_repeat_completes_the_batch_in_order(self):
        self.start_without_broker()
        batch = events(600)
        batch[300]["subject"] = "fatal"
        if self.system.engine == "postgresql":
            self.on_fatal_event("PERFORM pg_terminate_backend(pg_backend_pid()), pg_sleep(1)")
            results = self.post(batch)
            self.assertEqual(statuses(results), [201] * 256 + [503] * 344)
            self.assertIn("may have been made", results[300]["problem"]["detail"])
            self.system.execute("order-service", "DROP TRIGGER fail ON events;")
        else:
            with contextlib.closing(sqlite3.connect(self.system.directory / "order-service.db")) as database:
                database.execute("BEGIN IMMEDIATE")
                results = self.post(batch)
            self.assertEqual(statuses(results), [503] * 600)
        self.assertIn("Nothing was changed", results[-1]["problem"]["detail"])
        eventually("the repeat", lambda: set(statuses(self.post(batch))), {201})
        self.assertEqual([event["data"]["number"] for event in self.logged()], list(range(600)))


if __name__ == "__main__":
    unittest.main()
