"""No job disappears if its type is removed, and a repeated key does not hide a new time."""

import json
import unittest
import uuid

from harness.basics import eventually
from harness.jobs import TYPE, JobsTest, from_now
from harness.scenario import receiver

KEPT = "invoice.voided"
HOUR = 3600


class RemovedTypes(JobsTest):
    def setUp(self):
        super().setUp()
        self.url, self.posts = self.enterContext(receiver())
        self.enterContext(self.up(url=self.url, events=f"order.created,{TYPE},{KEPT}"))
        eventually("the service is known", self.announced_types)

    def announced_types(self):
        services = self.system.get("/services")["services"]
        return [kind for service in services if service["name"] == "invoice" for kind in service["record"]["types"]]

    def stop(self):
        self.system.orderctl("scale", "invoice=0")

    def start_with(self, events):
        """Deletes the leases, which would otherwise pass the events of a removed type on for a minute."""
        self.system.execute("invoice", "DELETE FROM service_leases;")
        self.configure(url=self.url, events=events)
        self.system.orderctl("scale", "invoice=1")

    def enqueue(self, kind, seconds):
        """Puts an event into the queue whose time is that far ahead."""
        event = str(uuid.uuid4())
        properties = {"message_id": event, "type": kind, "headers": {"cloudEvents_time": from_now(seconds)}}
        message = {"properties": properties, "payload": "{}", "payload_encoding": "string", "routing_key": "invoice"}
        self.system.broker("POST", "exchanges/{}/amq.default/publish", message)
        return event

    def await_runs(self, *jobs):
        done = f"event_receipts WHERE state = 'done' AND event_id IN ({', '.join(map(repr, jobs))})"
        eventually("the receipts", lambda: self.count(done), len(jobs), timeout=30)

    def await_dead_letters(self, *jobs):
        def ids():
            return sorted(letter["id"] for letter in self.system.report("dead-letters", "list", "invoice"))

        self.await_runs(self.post(KEPT, {}))
        eventually("the dead letters", ids, sorted(jobs), timeout=15, pause=1)

    def test_queued_jobs_become_dead_letters_and_run_when_the_type_is_back(self):
        self.stop()
        queued, canceled = self.job(), self.job()
        self.system.orderctl("jobs", "cancel", "invoice", "--id", canceled)
        self.start_with(KEPT)
        self.await_dead_letters(queued)
        self.assertEqual(self.state(canceled), "rejected")
        self.assertEqual(self.system.report("audit")["services"]["invoice"]["dead"], 1)
        eventually("doctor warns", lambda: [each["state"] for each in self.findings("queue invoice.dead")], ["warning"])

        jobs = [queued, self.enqueue(TYPE, 540), self.enqueue("order.created", -60)]
        for kind, seconds in [(TYPE, 660), ("order.created", 60), ("never.handled", -60)]:
            self.enqueue(kind, seconds)
        self.await_dead_letters(*jobs)

        self.stop()
        self.start_with(f"order.created,{TYPE},{KEPT}")
        self.system.orderctl("dead-letters", "replay", "invoice", "--id", queued)
        self.await_runs(queued)
        self.assertEqual([body["type"] for _, body in self.posts].count(TYPE), 1)

    def test_the_time_without_a_worker_does_not_count(self):
        def stop_an_hour_ago():
            self.stop()
            age = f"UPDATE service_leases SET renewed_ms = renewed_ms - {HOUR * 1000};"
            self.system.execute("invoice", f"{age} UPDATE job_types SET until_ms = until_ms - {HOUR * 1000};")

        stop_an_hour_ago()
        jobs = [self.job(), self.enqueue("order.created", -60)]
        self.start_with(KEPT)
        self.await_dead_letters(*jobs)
        stop_an_hour_ago()
        jobs.append(self.job())
        self.start_with(KEPT)
        self.await_dead_letters(*jobs)

    def test_a_delayed_event_waits_for_its_type(self):
        held = [self.delay("1d") for _ in range(101)]
        other = self.delay("2d", type=KEPT)
        self.stop()
        self.age_announcements()
        self.start_with(KEPT)
        eventually("the removal is known", lambda: TYPE not in self.announced_types())
        warnings = self.findings("delayed events")
        self.system.execute("order-service", f"UPDATE event_timers SET due_ms = due_ms - {72 * HOUR * 1000};")
        self.await_runs(other)
        self.assertEqual(self.system.number("order-service", "SELECT COUNT(*) FROM event_timers"), len(held))
        [finding] = warnings
        self.assertIn(f"{TYPE} was removed", finding["detail"])
        self.assertIn(held[0], self.system.orderctl(*finding["remedy"].split()[1:]))
        self.assertEqual(self.findings("delayed events"), [finding])
        self.assertIn("Put the type back", self.command("jobs", "run", "order-service", "--id", held[0]).stderr)

        self.stop()
        self.start_with(f"{TYPE},{KEPT}")
        self.await_runs(*held)
        self.assertEqual(self.findings("delayed events"), [])

    def test_a_repeated_key_cannot_name_another_time(self):
        due, later = from_now(HOUR), from_now(2 * HOUR)
        first = self.request("a", at=due)
        for members in [{"at": due.replace("Z", "+00:00")}, {"after": "5h"}]:
            self.assertEqual(self.request("a", **members).body, first.body)
        for time in [later, from_now(-HOUR)]:
            refused = self.request("a", at=time)
            self.assertEqual(refused.status, 422)
            self.assertIn(due, refused.body["errors"][0]["message"])

        past = self.request("b", at=from_now(-HOUR))
        self.assertEqual(self.request("b", at=later).body["event"]["id"], past.body["event"]["id"])

        self.system.request("DELETE", f"/events/{first.body['event']['id']}")
        canceled = self.request("a", at=later)
        self.assertEqual((canceled.status, canceled.body["event"]["state"]), (201, "canceled"))

    def test_publishing_with_a_canceled_key_fails(self):
        publish = ["events", "publish", TYPE, "--after", "1h", "--key", "a"]
        self.system.request("DELETE", f"/events/{self.system.report(*publish)['event']['id']}")
        self.assertEqual(self.command(*publish).returncode, 1)
        result = self.command(*publish, "--json")
        self.assertEqual((result.returncode, json.loads(result.stdout)["event"]["state"]), (1, "canceled"))


if __name__ == "__main__":
    unittest.main()
