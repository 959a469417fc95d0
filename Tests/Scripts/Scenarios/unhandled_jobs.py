"""Jobs whose type no worker handles, or whose replay waits."""

import concurrent.futures
import re
import threading
import unittest

from harness.basics import eventually, run
from harness.jobs import JobsTest

DEAD = "dead-lettered"
ERROR = "no worker of this service handles invoice.requested"


class Unhandled(JobsTest):
    def remove_type(self, **settings):
        """The leases would otherwise pass its events on for a minute."""
        self.system.orderctl("scale", "invoice=0")
        self.system.execute("invoice", "DELETE FROM service_leases;")
        self.configure(events="order.created", **settings)

    def await_errors(self, count):
        def errors():
            return [letter["error"] for letter in self.system.report("dead-letters", "list", "invoice")]

        eventually("the dead letters", errors, [ERROR] * count, timeout=30, pause=1)

    def test_replayed_edited_and_moved_dead_letters_return(self):
        with self.handler("uvicorn"), self.up():
            moved, edited, replayed = (self.job(status=422) for _ in range(3))
            self.check(replayed, DEAD)
            self.remove_type()
            self.system.orderctl("dead-letters", "replay", "invoice", "--id", replayed)
            edit = [self.system.programs / "orderctl", "dead-letters", "edit", "invoice", "--id", edited]
            run(*edit, input="{}", env={"UP_DIRECTORY": self.system.directory})
            [message] = self.system.take_messages("invoice.dead")
            self.assertEqual(message["properties"]["message_id"], moved)
            self.system.broker("POST", "exchanges/{}/amq.default/publish", message | {"routing_key": "invoice"})
            self.job()
            self.system.orderctl("scale", "invoice=1")
            self.await_errors(4)
            eventually("the state", lambda: self.state(replayed), DEAD)

    def test_a_dead_letter_of_the_broker_does_not_return_to_a_service_that_ignores_its_type(self):
        def read_queue():
            request = {"count": 3, "ackmode": "ack_requeue_true", "encoding": "auto"}
            self.system.broker("POST", "queues/{}/invoice/get", request)

        def count():
            return len(self.system.report("dead-letters", "list", "invoice"))

        with self.handler("uvicorn"), self.up(events="invoice.requested"):
            self.system.orderctl("scale", "invoice=0")
            # The tools bind the fanout exchange, so the queue receives the orders.
            self.system.orderctl("topology", "apply", "invoice")
            self.place()
            self.place()
            eventually("the delivery limit", lambda: read_queue() or count(), 2)
            self.system.orderctl("dead-letters", "replay", "invoice", "--limit", "1")
            [message] = self.system.take_messages("invoice.dead")
            self.system.broker("POST", "exchanges/{}/amq.default/publish", message | {"routing_key": "invoice"})
            self.system.orderctl("scale", "invoice=1")
            self.check(self.job())
            self.assertEqual(count(), 0)

    def test_a_delayed_event_is_reported_before_it_is_due(self):
        with self.up():
            self.system.orderctl("scale", "inventory=1", "notification=1", "analytics=1")
            job = self.system.report("events", "publish", "invoice.requested", "--after", "3d")["event"]["id"]
            self.assertEqual(self.findings("delayed events"), [])
            self.remove_type()
            self.system.orderctl("scale", "invoice=1")
            [finding] = eventually("a warning", lambda: self.findings("delayed events"), timeout=30)
            self.assertIn(job, self.system.orderctl(*finding["remedy"].split()[1:]))
            eventually("the dashboard warns", lambda: "no service handles invoice.requested" in self.dashboard())
            self.system.orderctl("jobs", "cancel", "order-service", "--id", job)
            self.assertEqual(self.findings("delayed events"), [])

    def test_a_retry_becomes_a_dead_letter_unless_it_was_canceled(self):
        with self.up(delays="1h"):
            postponed = self.job()
            eventually("it waits for the handler", lambda: self.state(postponed), "retrying")
            with self.handler("uvicorn"):
                failed, canceled = self.job(status=500), self.job(status=500)
                eventually("both have failed", lambda: [self.state(failed), self.state(canceled)], ["retrying"] * 2)
            self.system.orderctl("jobs", "cancel", "invoice", "--id", canceled)
            self.remove_type(delays="1h")
            self.system.orderctl("jobs", "run", "invoice", "--all")
            self.system.orderctl("scale", "invoice=1")
            self.await_errors(2)
            jobs = [postponed, failed, canceled]
            eventually("the states", lambda: [self.state(job) for job in jobs], [DEAD, DEAD, "rejected"])

    def test_a_misspelled_type_is_reported_and_never_finished(self):
        types = "invoice.paid,invoice.archived,payment.completed"
        self.system.settings |= {"EVENT_TYPES": types, "WORKER_FILTER": 'type == "order.created"'}
        with self.up(events="invoice.paud"):
            self.system.orderctl("scale", "inventory=1", "notification=1", "analytics=1")
            self.post("payment.completed", {}, self.place())
            self.assertEqual(self.findings("event.types"), [])
            job = self.post("invoice.paid", {})
            [finding] = eventually("a warning", lambda: self.findings("event.types"))
            self.assertEqual(finding["state"], "warning")
            self.assertIn("no service handles invoice.paid,", finding["detail"])
            self.assertIn(job, self.system.orderctl(*finding["remedy"].split()[1:]))
            eventually("the dashboard warns", lambda: "no service handles invoice.paid" in self.dashboard())

            eventually("a filter skips it", lambda: "skipped" in self.system.orderctl("events", "show", job))
            state = self.system.get(f"/events/{job}/state")
            self.assertEqual((state["finished"], state["services"]), (False, []))

            self.system.broker("PUT", "queues/{}/foreign", {"durable": True})
            self.system.broker("POST", "bindings/{}/e/orders.events/q/foreign", {})
            self.assertEqual(self.findings("event.types"), [])

    def test_a_type_that_is_only_kept_is_no_warning(self):
        self.system.settings["EVENT_TYPES"] = "page.viewed"
        with self.up():
            self.start_standard_workers()
            self.post("page.viewed", {})
            [finding] = eventually("a line", lambda: self.findings("event.types"))
            self.assertEqual(finding["state"], "ok")
            self.assertIn("Everything is working", self.dashboard())

    def test_jobs_that_are_accepted_long_after_the_removal_can_be_run_after_the_type_is_back(self):
        """The operator has listed the type, so it stays accepted."""
        self.system.settings["EVENT_TYPES"] = "invoice.requested"
        with self.handler("uvicorn"), self.up():
            self.start_standard_workers()
            self.check(done := self.job())
            self.remove_type()
            self.age_announcements()
            self.system.execute("invoice", "DELETE FROM job_types;")
            self.system.orderctl("scale", "invoice=1")
            late = self.job()
            [finding] = eventually("a warning", lambda: self.findings("event.types"), timeout=30)
            self.assertEqual(finding["state"], "warning")
            self.assertIn("may not have run", finding["detail"])
            eventually("the dashboard warns", lambda: "may not have run" in self.dashboard())

            self.configure()
            self.system.orderctl("restart", "invoice")
            replay = finding["remedy"].partition("#")[0].split()[1:]
            self.assertEqual((replay[-1], self.calls(id=late)), ("--dry-run", []))
            self.assertIn("2 events", self.system.orderctl(*replay))
            self.system.orderctl(*replay[:-1])
            self.check(late)
            self.check(done)

    def test_the_audit_finds_the_orders_between_a_removal_and_its_rollback(self):
        def deploy(events):
            self.system.orderctl("scale", "invoice=0")
            self.system.execute("invoice", "DELETE FROM service_leases; DELETE FROM job_types;")
            self.configure(delays="1h", events=events)
            self.system.orderctl("scale", "invoice=1")

        with self.handler("uvicorn"), self.up(delays="1h"):
            self.start_standard_workers()
            self.place()
            self.first_call(type="order.created")
            # The audit first presumes that this older job is lost, and that the order is in the retry queue.
            failed = self.job(status=500)
            eventually("the job waits for its retry", lambda: self.state(failed), "retrying")
            deploy("invoice.requested")
            self.place()
            self.check(self.job())
            deploy("order.created,invoice.requested")
            hint = r"1 order.created event that arrived while it had no handler.* run: orderctl (.*)"
            found = eventually("a hint", lambda: re.search(hint, self.system.orderctl("audit")), ignoring=AssertionError)
            self.system.orderctl(*found[1].split())
            eventually("the second order is handled", lambda: len(self.calls(type="order.created")), 2)

    def test_a_waiting_replay_delays_only_those_of_its_service(self):
        def replay(service, job):
            self.dashboard(f"failures/{service}/message/{job}", b"action=replay")

        def states(service):
            select = f"SELECT GROUP_CONCAT(state) FROM (SELECT * FROM replays WHERE service = '{service}' ORDER BY id)"
            return self.system.value("dashboard", select)

        with self.handler("uvicorn"), self.up():
            self.system.orderctl("scale", "inventory=1")
            slow, second = (self.job(status=422, repaired={"status": 200, "sleep": seconds}) for seconds in [100, 0])
            self.check(second, DEAD)
            self.system.request("POST", "/orders", {"items": [{"sku": "NEW", "quantity": 1, "price": 1}]})
            [letter] = eventually("a dead letter", lambda: self.system.report("dead-letters", "list", "inventory"))
            self.system.orderctl("stock", "NEW", "--set", "1", "--name", "New")
            self.sql("INSERT INTO repairs VALUES (?)", slow)
            replay("invoice", slow)
            eventually("it runs", lambda: len(self.calls(id=slow)), 2)
            replay("invoice", second)
            replay("inventory", letter["id"])
            eventually("inventory's replay ends", lambda: states("inventory"), "finished", timeout=30)
            self.assertEqual((states("invoice"), self.state(second)), ("running,running", DEAD))
            self.assertIn("must be at least 1", self.dashboard("stock", b"product=1&name=&count=-1&back="))
            self.system.orderctl("jobs", "fail", "invoice", "--id", slow)


class Deploys(JobsTest):
    def test_a_type_is_added_and_removed_under_load(self):
        self.system.settings["EVENT_TYPES"] = "invoice.requested,invoice.voided"
        both, stop, kept, voided = "invoice.requested,invoice.voided", threading.Event(), [], []

        def load():
            """Two workers get the jobs in turn, so if the types alternated, each worker would see only one."""
            while not stop.wait(0.2) and len(kept) < 3000:
                kept.extend(self.job() for _ in range(2))
                voided.extend(self.post("invoice.voided", {}) for _ in range(2))

        def outcomes(name):
            return self.metric(f'worker_events_total(?={{[^}}]*"{name}")', "invoice")

        settings = {"delays": "1s", "concurrency": 4}
        with self.handler("uvicorn"), self.up(events="invoice.requested", **settings):
            with concurrent.futures.ThreadPoolExecutor() as pool:
                try:
                    loading = pool.submit(load)
                    self.configure(events=both, **settings)
                    self.system.orderctl("scale", "invoice=2")
                    eventually("the old worker passes events on", lambda: outcomes("postponed") > 5)
                    added = len(voided)
                    self.system.orderctl("restart", "invoice")
                    for job in voided[added : added + 10]:
                        self.check(job)
                    self.configure(events="invoice.requested", **settings)
                    self.system.orderctl("restart", "invoice")
                    canceled = voided[-1]
                    self.system.orderctl("jobs", "cancel", "invoice", "--id", canceled, codes=(0, 1))
                    self.system.execute("invoice", "ALTER TABLE service_leases RENAME TO unreadable;")
                    count = len(voided)
                    eventually("further events arrive", lambda: len(voided) > count + 30)
                    self.system.execute("invoice", "ALTER TABLE unreadable RENAME TO service_leases;")
                    self.system.orderctl("restart", "invoice")
                    leases = "SELECT COUNT(*) FROM service_leases WHERE type = 'invoice.voided'"
                    eventually("the lease expires", lambda: self.system.number("invoice", leases), 0)
                finally:
                    stop.set()
                loading.result()
            self.check(kept[-1])
            eventually("all have run", lambda: len({call["id"] for call in self.calls()} & set(kept)), len(kept))

            def waiting():
                [service] = [each for each in self.system.report("services") if each["name"] == "invoice"]
                return service["waiting"] + service["retrying"]

            eventually("the queues are empty", waiting, 0)
            dead = {letter["id"] for letter in self.system.report("dead-letters", "list", "invoice", "--limit", "9999")}
            ran = {call["id"] for call in self.calls()}
            self.assertTrue(dead and dead.isdisjoint(kept) and dead.isdisjoint(ran))
            self.assertLessEqual(set(voided[added:]) - ran - dead, {canceled})


if __name__ == "__main__":
    unittest.main()
