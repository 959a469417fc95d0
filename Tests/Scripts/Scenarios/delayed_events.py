"""Events that are posted with `after` or `at`, and the tools for them."""

import contextlib
import json
import os
import re
import time
import unittest
import urllib.parse

from harness.basics import eventually, http, run
from harness.jobs import TYPE, JobsTest, seconds
from harness.system import System


class Delays(JobsTest):
    def test_an_event_runs_when_it_is_due_unless_an_operator_runs_or_cancels_it(self):
        with self.handler("uvicorn"), self.up():
            self.start_standard_workers()
            soon = self.request(after="2s", subject="user-9", data={"a": 1}).body["event"]
            published = self.system.report("events", "publish", TYPE, "--after", "3d", "--subject", "ann@example.com")
            early, canceled, on_page = published["event"]["id"], self.delay("4d"), self.delay("5d")
            self.assertGreaterEqual(self.first_call(id=soon["id"], data={"a": 1})["time"], seconds(soon["time"]))
            self.assertEqual(self.system.request("DELETE", f"/events/{soon['id']}").status, 409)

            state = self.system.get(f"/events/{early}/state")
            self.assertEqual((state["state"], state["finished"], self.state(early)), ("scheduled", False, "scheduled"))
            self.assertRegex(self.system.orderctl("events", "show", early), "state +scheduled")
            jobs = self.scheduled()
            self.assertEqual([job["id"] for job in jobs], [early, canceled, on_page])
            self.assertNotIn("ann@", json.dumps(jobs))
            self.assertIn(on_page, self.dashboard("jobs"))
            self.assertIn("Run now", self.dashboard(f"jobs?service=invoice&id={on_page}"))
            selection = self.system.orderctl("jobs", "cancel", "invoice", "--type", TYPE, "--yes")
            self.assertIn("Delayed events that are not due yet are left alone", selection)

            self.system.orderctl("jobs", "cancel", "invoice", "--id", canceled)
            self.assertIn("canceled already", self.command("jobs", "cancel", "invoice", "--id", canceled).stderr)
            self.dashboard("jobs", f"action=cancel&service=invoice&id={on_page}".encode())
            self.assertEqual([self.state(canceled), self.state(on_page)], ["rejected"] * 2)
            self.assertIn(">canceled</b>", self.dashboard(f"jobs?service=invoice&id={on_page}"))
            for action in ["run", "fail"]:
                self.assertIn("was canceled", self.command("jobs", action, "invoice", "--id", canceled).stderr)
            self.system.orderctl("jobs", "run", "invoice", "--id", early)
            self.check(early)
            self.place()
            self.await_clean_audit()
            self.assertEqual((self.scheduled(), len(self.calls(type=TYPE))), ([], 2))

    def test_the_tools_wait_for_a_rate_limit(self):
        self.system.settings["HTTP_RATE"] = "2"
        with self.up():
            early, canceled, on_page = (
                self.system.report("events", "publish", TYPE, "--after", "1d")["event"]["id"] for _ in range(3)
            )
            self.assertNotIn("Delayed events are unknown", self.system.orderctl("jobs", "list"))
            self.system.orderctl("jobs", "run", "invoice", "--id", early)
            self.system.orderctl("jobs", "cancel", "invoice", "--id", canceled)
            self.dashboard("jobs", f"action=cancel&service=invoice&id={on_page}".encode())
            eventually("none is left", self.scheduled, [], timeout=30)

    def test_doctor_waits_for_a_rate_limit(self):
        self.system.settings["HTTP_RATE"] = "2"
        with self.up():
            self.start_standard_workers()
            self.configure(events=f"{TYPE},order.reserved")
            self.system.orderctl("restart", "invoice")
            eventually("the limit is reached", lambda: self.system.request("GET", "/services").status, 429)
            report = self.system.orderctl("doctor", codes=(0, 1), CONFIG_DIRECTORY=self.folder)
            self.assertIn("waits for order.reserved", report)
            self.assertNotRegex(report, "is missing|cannot read")

    def test_an_event_outlives_its_service(self):
        with self.up():
            self.assertEqual([self.request(after="").status, self.request(at="").status], [422, 422])
            publish = ["events", "publish", TYPE, "--after", "3d", "--key", "a"]
            published = self.system.orderctl(*publish)
            [job] = self.scheduled()
            self.assertIn(f"It is due at {job['due_at']}.", published)
            self.system.orderctl("scale", "invoice=0")
            self.assertIn("delayed events", self.system.orderctl("services", "retire", "invoice", "--force"))
            self.assertEqual([job["service"] for job in self.scheduled()], ["order-service"])
            self.assertIn("Job at order-service", self.dashboard(f"jobs?id={job['id']}"))
            self.assertIn('value="cancel"', self.dashboard(f"jobs?service=order-service&id={job['id']}"))
            self.assertIn("Delayed events", self.command("jobs", "cancel", "order-service", "--type", TYPE).stderr)
            cancel = ["jobs", "cancel", "order-service", "--id", job["id"]]
            self.system.orderctl(*cancel)
            self.assertEqual(self.scheduled(), [])
            self.assertIn("canceled already", self.command(*cancel).stderr)
            self.assertIn("was canceled", self.command(*publish).stderr)

    def test_a_restore_brings_back_waiting_events_without_erased_data_and_sends_the_missed_ones(self):
        with self.handler("uvicorn"):
            with self.up():
                self.start_standard_workers()
                mail = {"subject": "user-9", "data": {"email": "ann@example.com", "invoice": 7}}
                erased, revived = self.delay("3d", key="a", **mail), self.delay("3d")
                self.system.orderctl("erase", "--email", "ann@example.com")
                self.assertNotIn("ann@", self.system.dump("order-service"))
                self.assertEqual(self.delay("3d", key="a", **mail), erased)
                missed = self.request(after="8s").body["event"]
                self.system.orderctl("backup", self.folder / "backup", PATH=os.environ["PATH"])
                self.assertEqual(self.system.request("DELETE", f"/events/{revived}").status, 204)
            self.system = self.enterContext(System.current(None))
            self.system.restore_backup(self.folder / "backup")
            eventually("its time has passed", lambda: time.time() > seconds(missed["time"]))
            self.sql("DELETE FROM calls")
            with self.up():
                self.start_standard_workers()
                self.check(missed["id"])
                self.assertEqual([job["id"] for job in self.scheduled()], [erased, revived])
                self.system.orderctl("jobs", "run", "invoice", "--id", erased)
                self.assertEqual(self.first_call(id=erased)["data"]["invoice"], 7)
                self.await_clean_audit()

    def test_an_overdue_event_is_reported(self):
        with self.up():
            job = self.delay("1d")
            self.system.execute("order-service", "ALTER TABLE outbox RENAME TO broken;")
            self.system.execute("order-service", "UPDATE event_timers SET due_ms = due_ms - 86400000 - 120000;")
            [finding] = eventually("a warning", lambda: self.findings("delayed events"))
            self.assertEqual(finding["state"], "warning")
            self.system.execute("order-service", "ALTER TABLE broken RENAME TO outbox;")
            with self.handler("uvicorn"):
                self.check(job)
            eventually("it ends", lambda: self.findings("delayed events"), [])


@unittest.skipUnless("TEST_POSTGRES_URL" in os.environ, "needs PostgreSQL")
class PostgreSQL(JobsTest):
    @contextlib.contextmanager
    def order_service(self, url):
        settings = self.system.settings | {"DATABASE_URL": url, "EVENT_TYPES": TYPE, "UP_DIRECTORY": self.folder}
        with self.system.listening("order-service", settings) as address:

            def post(key, **members):
                return http("POST", f"{address}/events", {"type": TYPE} | members, {"Idempotency-Key": key})

            yield post

    def test_a_copy_has_the_delayed_events(self):
        source, target = f"sqlite:{self.folder}/order-service.db", self.system.settings["DATABASE_URL"]
        with self.order_service(source) as post:
            event = post("a", after="1d").body
        run(self.system.programs / "orderctl", "database", "copy", "--from", source, "--to", target)
        with self.order_service(target) as post:
            self.assertEqual(post("a", after="1d").body, event)
            self.system.execute("order-service", "UPDATE event_timers SET due_ms = 1;")
            eventually("it moves", lambda: self.system.number("order-service", "SELECT COUNT(*) FROM events"), 1)

    def test_a_login_without_the_privilege_needs_it_only_for_a_delay(self):
        url, role = urllib.parse.urlsplit(self.system.settings["DATABASE_URL"]), self.system.name
        with self.order_service(url.geturl()):
            pass
        grants = f"""
            CREATE ROLE {role} LOGIN PASSWORD 'secret'; GRANT USAGE ON SCHEMA "order-service" TO {role};
            GRANT ALL ON ALL TABLES IN SCHEMA "order-service" TO {role}; REVOKE ALL ON event_timers FROM {role};
            """
        self.system.execute("order-service", grants)
        self.system.settings["DATABASE_URL"] = url._replace(netloc=f"{role}:secret@{url.hostname}:{url.port}").geturl()
        self.system.settings["EVENT_TYPES"] = TYPE
        with self.system.up("--inventory-workers=0", "--notification-workers=0", "--analytics-workers=0"):
            self.system.settings["DATABASE_URL"] = url.geturl()
            self.place(email="ann@example.com")
            self.assertEqual([self.request("a").status, self.request("a").status], [201, 201])
            self.assertEqual(self.request(after="1s").status, 503)
            self.assertEqual(self.system.request("POST", "/erasures/search", {"email": "a@b.example"}).status, 200)
            self.assertNotRegex(self.system.get("/metrics"), r"database_errors_total.* [1-9]")
            log = self.system.directory / "up.log"
            grant = eventually("the advice", lambda: re.search(r"GRANT [^;]*;", log.read_text()))[0]
            self.system.execute("order-service", grant.replace('\\"', '"'))
            job = self.delay("1s")
            eventually("it is published", lambda: self.system.get(f"/events/{job}")["state"], "published")


if __name__ == "__main__":
    unittest.main()
