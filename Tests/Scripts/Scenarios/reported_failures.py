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
HEALTHY = "Everything is working"


class Commands(JobsTest):
    def test_a_full_disk_fails_a_command_only_if_its_output_is_its_result(self):
        submit = ["submit", "--user=1", "--product=2", "--quantity=1", "--price=1"]
        with self.handler("uvicorn"), self.up(), open("/dev/full", "w") as full:
            self.start_standard_workers()
            self.check(self.job(status=422), "dead-lettered")
            for code, arguments in [
                (70, ["dead-letters", "export", "invoice"]),
                (70, ["dead-letters", "discard", "invoice", "--all", "--dry-run"]),
                (70, ["stock", "--json"]),
                (70, ["stock", "--csv"]),
                (70, ["key", "--name=shop"]),
                (70, ["doctor"]),
                (70, ["show", self.place(), "--follow"]),
                (0, submit),
                (0, ["stock", "2", "--add=1"]),
                (0, ["dead-letters", "discard", "invoice", "--all"]),
            ]:
                with self.subTest(arguments):
                    result = self.command(*arguments, stdout=full)
                    self.assertEqual((result.returncode, result.stderr.count(INCOMPLETE)), (code, 1), result.stderr)
            self.assertEqual((len(self.system.report("orders")), self.dead_letters("invoice")), (2, "[]"))

            reader, writer = os.pipe()
            os.close(reader)
            with open(writer, "w") as closed:
                result = self.command("stock", "--json", stdout=closed)
            self.assertEqual((result.returncode, result.stderr), (0, ""))

    def test_up_keeps_running_on_a_full_disk(self):
        up = f"exec {self.system.programs}/orderctl up --json --directory {self.system.directory} >/dev/full"
        with process(["sh", "-c", up], "Listening", self.system.settings, self.system.checkout):
            eventually("it is ready", lambda: self.system.state, ignoring=OSError)
            self.await_status(self.place(), "reserved")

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
                    shown = "order service is unavailable"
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
        with self.up():
            for service, subject in [("invoice", "due timers"), ("order-service", "delayed events")]:
                self.assertEqual(self.metric("timers_unreadable_seconds", service), 0)
                self.system.execute(service, "ALTER TABLE event_timers RENAME TO unreadable;")
                eventually("it grows", lambda service=service: self.metric("timers_unreadable_seconds", service) > 2)
                self.assertEqual(self.log().count(f"Reading {subject} failed"), 1)
                self.assertNotRegex(self.system.get("/metrics", service), "(?im) nan$")
                self.system.execute(service, "ALTER TABLE unreadable RENAME TO event_timers;")
                eventually("it ends", lambda service=service: self.metric("timers_unreadable_seconds", service), 0)

    def test_a_payment_with_a_key_that_lacks_the_scope(self):
        def pay(key):
            headers = {"Authorization": f"Bearer {key}", "Idempotency-Key": "a"}
            return http("POST", self.system.state["order_service"] + "/events", {}, headers).status

        set_clock = self.use_movable_clock()
        created = self.system.report("key", "--name=checkout")
        self.system.settings["HTTP_KEYS"] = created["entry"]
        with self.up():
            self.assertEqual((pay("unknown"), self.findings("posted events")), (401, []))
            self.assertEqual(pay(created["key"]), 403)
            eventually("the log has the key's name", lambda: "key_name=checkout" in self.log(), timeout=10)
            self.assertNotIn(created["key"], self.log())
            set_clock(29 * 60)
            self.assertEqual([finding["state"] for finding in self.findings("posted events")], ["warning"])
            eventually("the dashboard warns", lambda: "got the status 403" in self.dashboard())
            set_clock(31 * 60)
            self.assertEqual(self.findings("posted events"), [])

    def test_a_job_that_waits_an_hour_for_its_retry_until_it_is_canceled(self):
        def states():
            return [finding["state"] for finding in self.findings("retries")]

        with self.handler("uvicorn"), self.up(delays="59m,1h"):
            self.start_standard_workers()
            job = self.job(status=500)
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
