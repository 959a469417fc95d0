"""A healthy system gets no warning, and the state of a job stays true."""

import datetime
import itertools
import statistics
import unittest
import uuid

from harness.basics import eventually
from harness.jobs import TYPE, JobsTest


class Ages(JobsTest):
    def test_ignored_events_of_another_publisher_show_no_backlog(self):
        def publish(source):
            hour_ago = datetime.datetime.now(datetime.UTC) - datetime.timedelta(hours=1)
            headers = {"cloudEvents_source": source, "cloudEvents_time": hour_ago.isoformat()}
            properties = {"message_id": str(uuid.uuid4()), "type": "page.viewed", "headers": headers}
            message = {"properties": properties, "routing_key": "", "payload": "{}", "payload_encoding": "string"}
            self.system.broker("POST", "exchanges/{}/orders.events/publish", message)
            return self.metric("worker_oldest_event_seconds", "invoice")

        with self.up():
            self.assertEqual(max(publish("/tracker") for _ in range(100)), 0)
            eventually("those of the order service count", lambda: publish("/order-service") >= 3600)


class Clock(JobsTest):
    def test_a_type_is_accepted_after_the_clock_was_set_back(self):
        def accepted():
            return self.system.get("/event-types")["accepted"]

        set_clock = self.use_movable_clock()
        set_clock(20 * 60)
        with self.up():
            eventually("it is announced", lambda: self.system.number("order-service", "SELECT COUNT(*) FROM services"))
            set_clock(0)
            self.configure(events=f"{TYPE},mail.send")
            self.system.orderctl("restart", "invoice")
            eventually("the new type", accepted, [TYPE, "mail.send"], timeout=20)


class DelayedEvents(JobsTest):
    def run_early(self, **members):
        job = self.delay("200d", **members)
        self.system.orderctl("jobs", "run", "invoice", "--id", job)
        eventually("it is published", lambda: self.system.get(f"/events/{job}")["state"], "published")
        return job

    def test_doctor_finds_the_loss_of_an_event_that_was_run_early(self):
        def losses():
            return [finding for finding in self.findings("events") if "1 event is missing" in finding["detail"]]

        with self.handler("uvicorn"), self.up():
            self.system.orderctl("scale", "invoice=0")
            job = self.run_early()
            eventually("it is lost", lambda: self.system.take_messages("invoice"))
            self.system.orderctl("scale", "invoice=1")
            [loss] = eventually("the loss is found", losses, timeout=75, pause=5)
            self.system.orderctl(*loss["remedy"].partition("#")[0].split()[1:])
            self.check(job)

    def test_the_results_of_an_event_that_was_run_early_stay_as_long_as_the_event(self):
        def results():
            both = "SELECT event_id FROM job_outcomes UNION ALL SELECT event_id FROM journey WHERE service = 'invoice'"
            return self.system.number("order-service", f"SELECT COUNT(DISTINCT event_id) FROM ({both}) AS results")

        set_clock = self.use_movable_clock()
        self.system.settings |= {"EVENT_RETENTION": "1h", "WORKER_FILTER": 'subject != "skipped"'}
        with self.handler("uvicorn"):
            with self.up(events=TYPE):
                self.start_standard_workers()
                self.await_status(order := self.place(), "reserved")
                early = [self.run_early(subject=subject) for subject in ["other", order, "skipped"]]
                self.check(ordinary := self.post(TYPE, {}, "other"))
                eventually("all have results", lambda: results() >= 4)
            set_clock(2 * 3600)
            with self.up(events=TYPE):
                self.start_standard_workers()
                eventually("the retention", lambda: self.system.request("GET", f"/events/{ordinary}").status, 404)
                eventually("its results are deleted", lambda: ordinary not in self.system.dump("order-service"))
                self.assertEqual([self.state(job) for job in early], ["done", "done", "skipped"])
                self.system.orderctl("audit")

    def test_a_batch_of_large_events_does_not_measure_all_that_are_due(self):
        def bytes_read():
            with open(f"/proc/{self.worker_pid('order-service')}/io", encoding="utf-8") as file:
                return int(file.readline().split()[1])

        def cost_of_a_batch(due):
            """Each attempt to move a batch fails, so all attempts do the same work."""
            events = f"SELECT id FROM event_timers ORDER BY id LIMIT {due}"
            self.system.execute("order-service", f"UPDATE event_timers SET due_ms = 1 WHERE id IN ({events});")
            totals = []
            for _ in range(6):
                last = overdue()
                eventually("an attempt", lambda last=last: overdue() != last, pause=0.02)
                totals.append(bytes_read())
            return statistics.median(later - earlier for earlier, later in itertools.pairwise(totals))

        def overdue():
            """Each attempt updates it."""
            return self.metric("events_overdue_seconds")

        if self.system.engine != "sqlite":
            self.skipTest("it counts what the order service reads from its file")
        self.system.settings["EVENT_TYPES"] = "file.stored"
        with self.up():
            for _ in range(40):
                self.delay("1d", type="file.stored", data={"text": "x" * 1_000_000})
            refuse = "CREATE TRIGGER keep BEFORE DELETE ON event_timers BEGIN SELECT RAISE(ABORT, 'kept'); END;"
            self.system.execute("order-service", refuse)
            few, many = cost_of_a_batch(4), cost_of_a_batch(40)
            self.assertLess(many, 3 * few)


if __name__ == "__main__":
    unittest.main()
