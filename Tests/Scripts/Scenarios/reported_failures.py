"""A failure reaches a person, instead of looking like success."""

import json
import os
import signal
import unittest
import urllib.parse
import urllib.request

from harness.basics import OPENER, TIMEOUT, eventually, http, process
from harness.jobs import JobsTest

INCOMPLETE = "Cannot write to standard output: No space left on device"
WARNING = f"Warning: {INCOMPLETE}"
HEALTHY = "Everything is working"


class Commands(JobsTest):
    def on_a_full_disk(self, *arguments):
        with open("/dev/full", "w") as full:
            return self.command(*arguments, stdout=full)

    def test_a_full_disk_fails_a_command_whose_output_is_its_result_but_a_closed_pipe_does_not(self):
        with self.handler("uvicorn"), self.up():
            self.start_standard_workers()
            self.check(job := self.job(status=422), "dead-lettered")
            self.await_status(order := self.place(customer_id="7"), "reserved")
            for arguments in [
                ["dead-letters", "export", "invoice"],
                ["dead-letters", "discard", "invoice", "--all", "--dry-run"],
                ["dead-letters", "replay", "invoice", "--dry-run"],
                ["events", "replay", "--to", "analytics", "--dry-run"],
                ["erase", "--customer=7", "--dry-run"],
                ["stock", "--json"],
                ["stock", "--csv"],
                ["scale"],
                ["key", "--name=shop"],
                ["doctor"],
                ["show", order, "--follow"],
            ]:
                with self.subTest(arguments):
                    result = self.on_a_full_disk(*arguments)
                    self.assertEqual((result.returncode, result.stderr.count(INCOMPLETE)), (70, 1), result.stderr)
            self.assertIn(job, self.dead_letters("invoice"))

            reader, writer = os.pipe()
            os.close(reader)
            with open(writer, "w") as closed:
                result = self.command("stock", "--json", stdout=closed)
            self.assertEqual((result.returncode, result.stderr), (0, ""))

    def test_a_command_that_changes_something_does_so_on_a_full_disk_and_warns(self):
        def change(*arguments, read, expected):
            with self.subTest(arguments):
                self.assertNotEqual(read(), expected)
                result = self.on_a_full_disk(*arguments)
                self.assertEqual((result.returncode, result.stderr.count(WARNING)), (0, 1), result.stderr)
                eventually("the change", read, expected, timeout=30)

        def delivered():
            return sum(row["delivered"] for row in self.system.get("/stock", "inventory"))

        def has_analytics():
            return any("analytics" in each["name"] for each in self.system.state["processes"])

        with self.handler("uvicorn"), self.up():
            self.start_standard_workers()
            self.check(job := self.job(status=422), "dead-lettered")
            self.await_status(order := self.place(), "reserved")
            submit = ["submit", "--user=1", "--product=2", "--quantity=1", "--price=1"]
            change(*submit, read=lambda: len(self.system.report("orders")), expected=2)
            change("cancel", order, read=lambda: self.order(order)["status"], expected="canceled")
            change("stock", "2", "--add=1", read=delivered, expected=delivered() + 1)
            change("dead-letters", "replay", "invoice", read=lambda: len(self.calls(id=job)), expected=2)
            eventually("it has failed again", lambda: job in self.dead_letters("invoice"))
            discard = ["dead-letters", "discard", "invoice", "--all"]
            change(*discard, read=lambda: self.dead_letters("invoice"), expected="[]")
            change("backup", self.folder / "backup", read=(self.folder / "backup").exists, expected=True)
            change("scale", "analytics=0", read=has_analytics, expected=False)

    def test_up_keeps_running_on_a_full_disk_and_warns_when_it_ends(self):
        log = self.system.directory / "up.log"
        up = f"exec {self.system.programs}/orderctl up --json --directory {self.system.directory} >/dev/full"
        with process(["sh", "-c", up], "Listening", self.system.settings, self.system.checkout, log):
            eventually("it is ready", lambda: self.system.state, ignoring=OSError)
            self.await_status(self.place(), "reserved")
            # The programs would also work without `up`, but only `up` starts one again.
            os.kill(self.worker_pid("inventory"), signal.SIGKILL)
            self.await_status(self.place(), "reserved")
        self.assertEqual(self.log().count(WARNING), 1)

    def test_the_last_lines_of_up_name_a_file_that_it_cannot_read(self):
        (self.folder / "mail-worker.yaml").write_text("endpoint:\n\tmode: jobs\n")
        (self.folder / "shop-worker.yaml").write_text("endpoint:\n  url: http://127.0.0.1:1/\n")
        (self.folder / "webhooks-worker.yaml").write_text("endpoint:\n  url: http://127.0.0.1:1/\n\tsecret: a\n")
        with self.up():
            ending = self.log().partition("Everything is ready")[2]
            self.assertRegex(ending, "Warning: .*mail-worker.yaml.* tab")
            self.assertNotIn("shop-worker.yaml", ending)
            self.assertRegex(ending, "webhooks-worker are not read: .*webhooks-worker.yaml.* tab")

    def test_up_says_only_of_a_misnamed_webhooks_file_that_it_is_not_read(self):
        (self.folder / "webhooks-worker.yml").write_text("endpoint:\n  url: http://127.0.0.1:1/\n")
        (self.folder / "webhooks-worker.yaml").write_text("endpoint:\n  timeout: 5s\n")
        with self.up():
            ending = self.log().partition("Everything is ready")[2]
            self.assertIn("webhooks-worker.yml is not read: its name must end in .yaml", ending)
            self.assertNotIn("webhooks-worker are not read", ending)

    def test_submit_refuses_to_drop_the_zeros_of_a_sku(self):
        submit = ["submit", "--user=1", "--quantity=2", "--price=1.50"]
        with self.up():
            self.assertEqual(self.command(*submit, "--product=1").stderr, "")
            result = self.command(*submit, "--product=01234")
            self.assertEqual(result.returncode, 64)
            self.assertRegex(result.stderr, 'For the product 1234, .* --file with a basket: .*"sku": "01234"')
            self.assertEqual(len(self.system.report("orders")), 1)


class Dashboard(JobsTest):
    def banners(self, page):
        """Yields each new text of the problems on an open page."""
        address, token = self.system.state["dashboard"].split("?token=")
        url = f"{address}live?page={urllib.parse.quote(page, safe='')}"
        request = urllib.request.Request(url, headers={"Authorization": f"Bearer {token}"})
        stream = self.enterContext(OPENER.open(request, timeout=TIMEOUT))
        banner = ""
        for line in stream:
            if line.startswith(b"data: ") and (region := json.loads(line[6:]))["id"] == "problems":
                banner = region["html"]
            yield banner

    def test_an_open_page_shows_that_the_order_service_hangs_and_recovers(self):
        with self.handler("uvicorn"), self.up():
            self.start_standard_workers()
            self.check(job := self.job())
            for page in ["/orders", f"/jobs?service=invoice&id={job}"]:
                banners = self.banners(page)
                eventually("no problem", lambda banners=banners: "problems" not in next(banners), pause=0)
                os.kill(pid := self.worker_pid("order-service"), signal.SIGSTOP)
                try:
                    shown = "order service: no response"
                    eventually("the problem", lambda b=banners, s=shown: s in next(b), timeout=14, pause=0)
                    self.assertIn("This page is not up to date", next(banners))
                finally:
                    os.kill(pid, signal.SIGCONT)
                eventually("it recovers", lambda banners=banners: "problems" not in next(banners), pause=0)

    def test_it_logs_that_it_cannot_write_its_tables(self):
        refuse = "CREATE TRIGGER no_{0} BEFORE {0} ON {1} BEGIN SELECT RAISE(ABORT, 'cannot write'); END;"
        with self.handler("uvicorn"), self.up():
            self.check(job := self.job(status=422), "dead-lettered")
            self.system.execute("dashboard", "INSERT INTO actions VALUES ('0', 'operator', 'an old action');")
            self.system.execute("dashboard", refuse.format("UPDATE", "replays") + refuse.format("DELETE", "actions"))
            self.dashboard(f"failures/invoice/message/{job}", b"action=replay")
            eventually("the replay", lambda: "Storing the progress of a replay failed" in self.log(), timeout=30)
            os.kill(self.worker_pid("dashboard"), signal.SIGKILL)
            eventually("the discards", lambda: "Deleting old discarded messages failed" in self.log(), timeout=30)


class Warnings(JobsTest):
    def test_timers_and_delayed_events_that_cannot_be_read(self):
        subjects = {"invoice": "due timers", "order-service": "delayed events"}
        warnings = ["invoice: its timers cannot be read", "order service: its delayed events cannot be read"]

        def in_doctor():
            findings = json.loads(self.command("doctor", "--json").stdout)
            return str([f"{each['check']}: {each['detail']}" for each in findings if each["state"] == "warning"])

        def shown(read):
            text = read()
            return [warning for warning in warnings if warning in text]

        with self.handler("uvicorn"), self.up():
            self.start_standard_workers()
            for service in subjects:
                self.assertEqual(self.metric("timers_unreadable_seconds", service), 0)
                self.system.execute(service, "ALTER TABLE event_timers RENAME TO unreadable;")
            eventually("the dashboard warns", lambda: shown(self.dashboard), warnings)
            eventually("doctor warns", lambda: shown(in_doctor), warnings, timeout=30)
            for service, subject in subjects.items():
                self.assertGreater(self.metric("timers_unreadable_seconds", service), 60)
                self.assertEqual(self.log().count(f"Reading {subject} failed"), 1)
                self.assertNotRegex(self.system.get("/metrics", service), "(?im) nan$")
                self.system.execute(service, "ALTER TABLE unreadable RENAME TO event_timers;")
                eventually("it ends", lambda service=service: self.metric("timers_unreadable_seconds", service), 0)
            eventually("the dashboard's warning ends", lambda: HEALTHY in self.dashboard())
            self.assertEqual(shown(in_doctor), [])

    def test_a_payment_with_a_key_that_lacks_the_scope(self):
        def pay(key):
            headers = {"Authorization": f"Bearer {key}", "Idempotency-Key": "a"}
            payment = {"type": "payment.completed", "subject": order, "data": {"amount": 49}}
            return http("POST", self.system.state["order_service"] + "/events", payment, headers).status

        set_clock = self.use_movable_clock()
        created = self.system.report("key", "--name=checkout")
        self.system.settings |= {"HTTP_KEYS": created["entry"], "EVENT_TYPES": "payment.completed"}
        with self.up():
            order = self.place()
            self.assertEqual((pay("unknown"), self.findings("posted events")), (401, []))
            self.assertEqual(pay(created["key"]), 403)
            eventually("the log has the key's name", lambda: "key_name=checkout" in self.log(), timeout=10)
            self.assertNotIn(created["key"], self.log())
            set_clock(29 * 60)
            self.assertEqual([finding["state"] for finding in self.findings("posted events")], ["warning"])
            eventually("the dashboard warns", lambda: "got the status 403" in self.dashboard())
            set_clock(31 * 60)
            self.assertEqual(self.findings("posted events"), [])
            eventually("the dashboard's warning ends", lambda: "got the status 403" not in self.dashboard())
            # The scope was the only reason for the refusal.
            self.assertEqual((pay(self.system.state["key"]), self.order(order)["payment"]["status"]), (201, "paid"))

    def test_a_job_that_waits_an_hour_for_its_retry_until_it_is_canceled(self):
        def states():
            return [finding["state"] for finding in self.findings("retries")]

        with self.handler("uvicorn"), self.up(delays="59m,1h"):
            self.start_standard_workers()
            job = self.job(status=500)
            eventually("the first attempt fails", lambda: self.state(job), "retrying")
            eventually("a shorter wait is normal", states, ["ok"])
            self.system.orderctl("jobs", "run", "invoice", "--all")
            eventually("doctor warns", states, ["warning"], timeout=30)
            self.assertRegex(self.command("doctor").stdout, "waits an hour or more.*returned 500")
            eventually("the dashboard warns", lambda: "waits an hour or more" in self.dashboard())
            self.system.orderctl("jobs", "cancel", "invoice", "--id", job)
            eventually("doctor's warning ends", states, ["ok"])
            eventually("the dashboard's warning ends", lambda: HEALTHY in self.dashboard())
            short = self.job(status=500)
            eventually("a shorter wait", lambda: self.state(short), "retrying")
            self.assertEqual(states(), ["ok"])


if __name__ == "__main__":
    unittest.main()
