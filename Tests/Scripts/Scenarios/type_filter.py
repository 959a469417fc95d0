"""The queue of an HTTP service gets only its own types, and no job is lost while they change."""

import concurrent.futures
import contextlib
import json
import os
import threading
import unittest
import uuid

from harness.basics import eventually
from harness.fast_jobs import FastJobsTest
from harness.jobs import TYPE, seconds

OTHER = "invoice.voided"
DAY = 86_400_000


class FilterTest(FastJobsTest):
    def routes(self):
        """The exchanges and the types through which events reach the queue."""
        bindings = self.system.broker("GET", "queues/{}/invoice/bindings")
        names = {(each["arguments"] or {}).get("cloudEvents_type", each["source"]) for each in bindings}
        return names - {"", "invoice.failures", "invoice.untyped", "invoice.timer"}

    def publish(self, properties, payload="{}"):
        message = {"properties": properties, "payload": payload, "payload_encoding": "string", "routing_key": ""}
        self.system.broker("POST", "exchanges/{}/orders.events/publish", message)

    def forget_leases(self):
        """They would otherwise keep a removed type for a minute."""
        self.system.execute("invoice", "DELETE FROM service_leases;")


class Filter(FilterTest):
    def test_the_queue_counts_only_jobs(self):
        """No other service has a worker, so the orders must not stay in the outbox for lack of a queue."""
        with self.up(events=TYPE):
            for service in ["inventory", "notification", "analytics"]:
                self.system.orderctl("services", "retire", service)
            self.system.orderctl("pause", "invoice")
            for _ in range(int(os.environ.get("ORDERS", "200"))):
                self.place()
            jobs = self.enqueue([{}] * 3)
            eventually("the outbox is empty", lambda: self.metric("outbox_pending"), 0, timeout=30)
            eventually("the API's count", lambda: self.system.broker("GET", "queues/{}/invoice").get("messages"), 3, timeout=30)
            self.system.orderctl("resume", "invoice")
            eventually("they run", self.called, jobs)
            self.assertEqual(self.metric('worker_events_total(?={[^}]*"unknown_type")', "invoice"), 0)

    def test_either_route_works(self):
        with self.up(events=TYPE):
            self.assertEqual(self.routes(), {TYPE})
            self.publish({"message_id": "property", "type": TYPE})
            self.publish({"headers": {"cloudEvents:id": "colon", "cloudEvents:type": TYPE}})
            structured = {"specversion": "1.0", "id": "body", "type": TYPE, "source": "/test", "data": {}}
            self.publish({"content_type": "application/cloudevents+json"}, json.dumps(structured))
            eventually("events without the header arrive", self.called, ["property", "colon", "body"], timeout=30)

            self.system.orderctl("topology", "check", "invoice", CONFIG_DIRECTORY=self.folder)
            self.assertNotIn("binding of queue invoice", self.command("doctor", CONFIG_DIRECTORY=self.folder).stdout)
            self.system.orderctl("topology", "apply", "invoice")
            eventually("the worker removes the binding again", self.routes, {TYPE}, timeout=30)

            self.system.orderctl("scale", "invoice=0")
            self.system.broker("DELETE", "exchanges/{}/invoice.filter")
            self.assertIn("binding of queue invoice", self.command("topology", "check", "invoice").stdout)
            self.system.orderctl("scale", "invoice=1")
            self.system.orderctl("scale", "invoice=0")
            self.system.orderctl("services", "retire", "invoice")
            exchanges = [each["name"] for each in self.system.broker("GET", "exchanges/{}")]
            self.assertEqual([name for name in exchanges if name.startswith("invoice")], [])
            self.assertEqual(self.request().status, 422)

    def test_a_removed_type_is_refused_and_later_unbound(self):
        with self.up(events=f"{TYPE},{OTHER},payment.completed"):
            self.assertEqual(self.request(type=OTHER).status, 201)
            event = str(uuid.uuid4())
            self.publish({"headers": {"cloudEvents_id": event, "cloudEvents_type": OTHER}})
            eventually("a published job is logged", lambda: self.system.request("GET", f"/events/{event}").body.get("state"), "published")
            self.assertIn("payment", self.order(self.place()))

            eventually("the type is recorded", lambda: self.count(f"job_types WHERE type = '{OTHER}'"))
            self.system.orderctl("scale", "invoice=0")
            self.forget_leases()
            self.age_announcements()
            self.configure(events=TYPE)
            self.system.orderctl("scale", "invoice=1")
            eventually("the type is refused", lambda: self.request(type=OTHER).status, 422, timeout=30)
            self.assertEqual(self.request(type="payment.completed", subject=self.place()).status, 201)
            self.assertEqual(self.routes(), {TYPE, OTHER, "payment.completed"})
            self.system.execute("invoice", f"UPDATE job_types SET until_ms = until_ms - {DAY + 60_000} WHERE type = '{OTHER}';")
            eventually("the binding goes after a day", self.routes, {TYPE, "payment.completed"}, timeout=30)

    def test_an_accepted_job_waits_for_its_queue(self):
        """The order service's own queue receives only the types that `up` has found at its start."""
        with self.up(events=TYPE):
            for service in ["inventory", "notification", "analytics"]:
                self.system.orderctl("services", "retire", service)
            for events in [[TYPE, OTHER], [TYPE]]:
                self.configure(events=",".join(events))
                self.system.orderctl("restart", "invoice")
                eventually("it is announced", lambda: OTHER in self.service()["types"], OTHER in events)
            self.system.orderctl("scale", "invoice=0")
            self.system.broker("DELETE", "queues/{}/invoice")
            job = self.request(type=OTHER).body["event"]["id"]
            eventually("the broker has returned it twice", lambda: self.metric("outbox_unroutable_total") > 1, timeout=30)
            self.assertEqual(self.system.get(f"/events/{job}")["state"], "pending")

    def test_a_type_is_expected_only_after_it_is_bound(self):
        def since():
            return self.system.get("/event-types", "invoice")["since"]

        with self.up(events=TYPE):
            self.system.orderctl("scale", "invoice=0")
            self.configure(events=f"{TYPE},order.created")
            unreachable = {"RABBITMQ_URL": "amqp://127.0.0.1:1/", "CONFIG_DIRECTORY": self.folder, "ADMIN_PORT": "0"}
            with self.system.alone(self.program, "invoice", **unreachable):
                order = self.order(self.place())
            self.system.orderctl("scale", "invoice=1")
            self.assertGreater(seconds(since()["order.created"]), seconds(order["created_at"]))
            self.start_standard_workers()
            self.await_clean_audit()


class Changes(FilterTest):
    @contextlib.contextmanager
    def load(self):
        """Yields the ids of the accepted jobs, by type."""
        stop, accepted = threading.Event(), {TYPE: [], OTHER: []}

        def post():
            while not stop.wait(0.02) and len(accepted[TYPE]) < 20_000:
                for kind, ids in accepted.items():
                    response = self.request(type=kind, data={})
                    ids += [response.body["event"]["id"]] if response.status == 201 else []

        with concurrent.futures.ThreadPoolExecutor() as pool:
            posting = pool.submit(post)
            try:
                yield accepted
            finally:
                stop.set()
            posting.result()

    def await_more(self, ids):
        count = len(ids)
        eventually("further jobs are accepted", lambda: len(ids) > count + 20)

    def assert_none_is_lost(self, accepted):
        def lost():
            dead = {each["id"] for each in self.system.report("dead-letters", "list", "invoice", "--limit", "99999")}
            return {*accepted[TYPE], *accepted[OTHER]} - set(self.called()) - dead

        eventually("each job has run, or is a dead letter", lost, set(), timeout=60, pause=1)

    def test_a_type_is_added_removed_and_put_back(self):
        settings = {"delays": "200ms", "concurrency": 4}
        with self.up(events=TYPE, **settings), self.load() as accepted:
            for events in [f"{TYPE},{OTHER}", TYPE, f"{TYPE},{OTHER}"]:
                self.configure(events=events, **settings)
                self.system.orderctl("scale", "invoice=2")
                self.await_more(accepted[OTHER])
                self.system.orderctl("restart", "invoice")
                self.system.orderctl("scale", "invoice=1")
                self.await_more(accepted[OTHER])
        with self.up(events=f"{TYPE},{OTHER}", **settings):
            self.assert_none_is_lost(accepted)

    def test_the_types_of_a_worker_without_a_filter_are_bound(self):
        """A worker of 2.0.0 stores its leases, and binds the fanout exchange."""
        with self.up(events=TYPE, delays="1h"):
            self.system.orderctl("pause", "invoice")
            self.system.execute("invoice", f"INSERT INTO service_leases SELECT service, '{OTHER}', MAX(renewed_ms) FROM service_leases GROUP BY service;")
            self.system.broker("POST", "bindings/{}/e/orders.events/q/invoice", {})
            eventually("its type replaces that binding", self.routes, {TYPE, OTHER}, timeout=30)

    def test_a_restore_brings_the_queued_jobs_back(self):
        with self.up(events=TYPE):
            self.system.orderctl("scale", "invoice=0")
            jobs = self.enqueue([{}] * 20)
            self.system.orderctl("backup", self.folder / "backup", **self.system.settings, PATH=os.environ["PATH"])
        restore = ["restore", self.folder / "backup", "--force", "--directory", self.system.directory]
        self.assertEqual(self.command(*restore, **self.system.settings).returncode, 0)
        with self.up("--workers", "invoice=0", events=TYPE):
            jobs += self.enqueue([{}] * 20)
            self.system.orderctl("scale", "invoice=1")
            jobs += self.enqueue([{}] * 20)
            eventually("all run", lambda: sorted(self.called()), sorted(jobs))
            self.assertEqual(self.routes(), {TYPE})


if __name__ == "__main__":
    unittest.main()
