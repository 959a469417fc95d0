"""New types, delayed events, periodic jobs and subjects, with the HTTP service `invoice`."""

import concurrent.futures
import contextlib
import datetime
import itertools
import json
import os
import re
import subprocess
import threading
import time
import unittest
import urllib.parse
import uuid

from harness.basics import TIMEOUT, eventually, http, run
from harness.jobs import JobsTest
from harness.system import System

TYPE = "invoice.requested"


def seconds(text):
    return datetime.datetime.fromisoformat(text).timestamp()


class PlannedTest(JobsTest):
    def request(self, key=None, **members):
        return self.system.request("POST", "/events", {"type": TYPE} | members, key or str(uuid.uuid4()))

    def delay(self, after, **members):
        response = self.request(after=after, **members)
        self.assertEqual(response.status, 201, response.body)
        return response.body["event"]["id"]

    def scheduled(self, *arguments):
        return self.system.report("jobs", "list", "--state", "scheduled", *arguments)

    def await_clean_audit(self):
        eventually("the audit", lambda: "CLEAN" in self.system.orderctl("audit"), ignoring=AssertionError)


class Types(PlannedTest):
    def test_a_type_is_added_while_orders_arrive(self):
        stop, statuses = threading.Event(), []

        def load():
            while not stop.wait(0.1) and len(statuses) < 1000:
                self.place()
                statuses.append(self.request(type="mail.send").status)

        with self.handler("uvicorn"), self.up("--workers", "invoice=2", events=TYPE, delays="1s"):
            self.start_standard_workers()
            self.assertNotIn("EVENT_TYPES", json.dumps(self.request(type="mail.send").body))
            self.configure(events=f"{TYPE},mail.send", delays="1s")
            with concurrent.futures.ThreadPoolExecutor() as pool:
                loading = pool.submit(load)
                try:
                    self.assertEqual(self.command("restart", "invoice").stderr, "")
                    self.check(job := self.post("mail.send", {}))
                finally:
                    stop.set()
                loading.result()
            self.assertEqual(statuses, sorted(statuses, reverse=True))
            eventually("all have run", lambda: len(self.calls()), statuses.count(201) + 1)
            types = self.system.get("/event-types")
            self.assertEqual((types["listed"], types["accepted"]), ([TYPE], [TYPE, "mail.send"]))
            self.assertEqual(self.findings("invoice"), [])
            self.await_clean_audit()
            self.system.execute("order-service", "ALTER TABLE services RENAME TO unreadable;")
            self.assertNotIn("does not list", self.command("doctor").stdout)
            self.system.execute("order-service", "ALTER TABLE unreadable RENAME TO services;")
            self.system.orderctl("scale", "invoice=0")
            self.post("mail.send", {})
            self.system.orderctl("services", "retire", "invoice", "--force")
            self.assertEqual(self.request(type="mail.send").status, 422)
            self.assertTrue(self.system.get(f"/events/{job}/state")["finished"])


class Delays(PlannedTest):
    def test_tools(self):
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
            self.assertIn("was canceled", self.system.orderctl(*publish))

    def test_an_erasure_a_restore_and_downtime(self):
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
class PostgreSQL(PlannedTest):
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


class Schedules(PlannedTest):
    def runs(self, kind="shop.tick"):
        return [seconds(call["timestamp"]) for call in self.calls(type=kind)]

    def test_three_workers_run_each_period_once_also_after_a_failure(self):
        self.system.settings["TZ"] = "Asia/Kolkata"
        schedule = "shop.tick=1s,shop.report=03:30"
        with self.handler("uvicorn"), self.up("--workers", "invoice=3", events=None, schedule=schedule):
            self.assertEqual(self.first_call(type="shop.tick")["data"], {})
            self.sql("ALTER TABLE repairs RENAME TO broken")
            eventually("a run fails", lambda: "shop.tick" in self.dead_letters("invoice"))
            self.sql("ALTER TABLE broken RENAME TO repairs")
            count = len(self.runs())
            eventually("further runs", lambda: len(self.runs()) > count + 4)
            self.assertEqual({later - earlier for earlier, later in itertools.pairwise(sorted(self.runs()))}, {1})
            [report] = [job for job in self.scheduled() if job["type"] == "shop.report"]
            self.assertIn("T22:00:00", report["due_at"])
            self.assertEqual(self.system.get("/event-types"), {"listed": [], "accepted": []})
            self.assertIn("is a periodic job", json.dumps(self.request(type="shop.tick").body))
        with self.system.up("--workers", "invoice=0", "--inventory-workers=0", "--notification-workers=0"):
            self.assertEqual(self.system.get("/event-types")["listed"], [])

    def test_runs_do_not_pile_up_while_the_handler_is_down(self):
        with self.up(schedule="shop.tick=1s", delays="1s"):
            job = self.job()
            started = time.time()
            eventually("the outage lasts", lambda: time.time() > started + 8)
            with self.handler("uvicorn"):
                self.check(job)
                call = self.first_call(type="shop.tick")
                self.assertLess(call["time"] - seconds(call["timestamp"]), 3)
            superseded = "event_receipts WHERE state = 'rejected' AND detail LIKE 'Superseded%'"
            self.assertGreaterEqual(self.count(superseded), 6)
            self.assertEqual(self.dead_letters("invoice"), "[]")

    def test_a_removed_entry_has_no_run(self):
        with self.handler("uvicorn"), self.up(schedule="shop.tick=1s,shop.report=1000d", delays="1s"):
            self.first_call(type="shop.tick")
            self.system.execute("invoice", "CREATE TABLE stored AS SELECT * FROM event_timers;")
            self.configure(delays="1s")
            self.system.orderctl("restart", "invoice")
            eventually("the run is removed", lambda: self.count("event_timers WHERE type = 'shop.report'"), 0)
            # As an old worker would, before its lease expires.
            again = "INSERT INTO event_timers SELECT * FROM stored WHERE type = 'shop.report';"
            self.system.execute("invoice", again + "DELETE FROM handler_leases WHERE type LIKE 'shop.%';")
            eventually("no run is left", lambda: self.count("event_timers"), 0, timeout=30)
            self.assertEqual(self.dead_letters("invoice"), "[]")

    def test_invalid_entries(self):
        for schedule, error in [
            (f"{TYPE}=1h", "also in endpoint.events"),
            ("order.created=1h", "reserved"),
            ("payment.completed=1h", "reserved"),
            ("a.timer=1h", "reserved"),
            ("a=1h,a=2h", "twice"),
            *((text, "such as shop.cleanup=1h") for text in ["a", "a=60", "a=24:00", "a=0s", "a=0 3 * * *"]),
        ]:
            self.configure(schedule=schedule)
            command = [self.program, "--check-settings", f"--config-directory={self.folder}"]
            result = subprocess.run(command, capture_output=True, text=True, timeout=TIMEOUT, check=False)
            self.assertEqual(result.returncode, 78)
            self.assertIn(error, result.stderr)


class Subjects(PlannedTest):
    def check_added_column(self, command, last_heading, flag, heading, cell):
        """Scripts read the last column of the released tables, so only the flag may add one."""
        for released in [command, [*command, "--wide"]]:
            with self.subTest(released):
                self.assertIn(f"  {last_heading}\n", self.system.orderctl(*released))
                table = self.system.orderctl(*released, flag)
                self.assertRegex(table, f"{last_heading} +{heading}\n")
                self.assertRegex(table, f"(?m)  {re.escape(cell)}$")
                self.assertNotRegex(table, "ann@|bob@")

    def test_a_failed_job_is_found(self):
        timer = {"key": "remind-ann@example.com", "after": "3d", "data": {"invoice": 1042, "email": "a@b.example"}}
        with self.handler("uvicorn"), self.up():
            done = self.post(TYPE, {"body": {"detail": "Sent once", "timers": [timer]}}, "user-9")
            dead, other = (self.post(TYPE, {"status": 422}, subject) for subject in ["user-9", "bob@example.com"])
            self.check(other, "dead-lettered")

            page = self.dashboard("search?q=user-9")
            for text in [f"failures/invoice/message/{dead}", f"id={done}", "Sent once", "dead-lettered"]:
                self.assertIn(text, page)
            self.assertNotIn(other, page)
            self.assertRegex(self.dashboard("search?q=bob@example.com"), f"(?s)orderctl orders --email.*{other}")
            failures = self.dashboard("failures")
            for page in [failures, self.dashboard(re.search(r"failures/invoice/\w+", failures)[0])]:
                self.assertRegex(page, "user-9")
                self.assertNotIn("bob@", page)

            listing = self.command("jobs", "list", "--subject", "user-9")
            self.assertRegex(listing.stdout, r"consuming\.\n$")
            commands = re.findall(r"Its .*: orderctl (.*)", listing.stderr)
            letters, events = (self.system.report(*command.split()) for command in commands)
            self.assertEqual([(letter["id"], letter["subject"]) for letter in letters], [(dead, "user-9")])
            self.assertEqual([event["id"] for event in events], [done, dead])
            self.check_added_column(["dead-letters", "list"], "ERROR", "--show-subject", "SUBJECT", "user-9")
            self.assertIn("1 discarded", self.system.orderctl("dead-letters", "discard", "invoice", "--subject=user-9"))

            [job] = self.scheduled()
            self.assertNotIn("ann@", job["key"])
            self.check_added_column(["jobs", "list"], "LAST RESULT", "--show-key", "KEY", job["key"])
            self.assertNotIn("email", json.dumps(self.system.get(f"/live-jobs/scheduled?id={job['id']}", "invoice")))
            page = self.dashboard(f"jobs?service=invoice&id={job['id']}")
            self.assertRegex(page, "(?s)Data.*1042")
            self.assertNotIn("a@b.example", page)


if __name__ == "__main__":
    unittest.main()
