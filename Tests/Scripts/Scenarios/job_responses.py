"""What the responses of an HTTP handler mean, and what the tools say about them."""

import json
import subprocess
import time
import unittest
import uuid
from pathlib import Path

from harness.basics import TIMEOUT, eventually
from harness.jobs import JobsTest

DEAD = "dead-lettered"
HTML = {"Content-Type": "text/html"}
TIMER = {"key": 7, "after": "P3DT00H00M00S"}
INVALID = {"timers": [{"key": "a", "after": 60}]}
OTHER_BODIES = [
    ({"text": "<br />\n<b>Fatal error</b>: Uncaught Exception", "headers": HTML}, "200 with HTML"),
    ({"text": "No mail to ann@example.com", "headers": HTML}, "text instead of a JSON object: No mail to …"),
    ({"body": [{"detail": "Failed"}, 500]}, "a JSON list"),
    ({"body": json.dumps({"timers": [TIMER]})}, "a JSON string"),
]
EMPTY_BODIES = [{"text": text, "headers": label} for text in ["", "null", "[]", "{}"] for label in [{}, HTML]]


class Bodies(JobsTest):
    def check_common_rows(self):
        for plan, error in [({"text": "{"}, "not JSON"), ({"size": 2 << 20}, "1 MiB"), ({"body": INVALID}, "1h30m")]:
            self.check(self.job(**plan), DEAD, 1, error)
        letter = self.system.report("dead-letters", "list", "invoice")[-1]
        self.assertRegex(letter["error"], r"^timers\[0\].after .*correct the stored copy; do not delete it$")
        for plan in EMPTY_BODIES:
            self.check(self.job(**plan))
        self.check(self.job(body={"detail": 1042, "timers": [TIMER]}, headers=HTML), detail="1042")
        self.assertEqual(self.system.value("invoice", "SELECT key FROM event_timers"), "7")

    def warnings(self):
        return [line for line in (self.system.directory / "up.log").read_text().splitlines() if ".strict" in line]

    def test_default(self):
        with self.handler("gunicorn"), self.up(delays="100ms"):
            self.check_common_rows()
            for name in ["cancelTimers", "data"]:
                self.check(self.job(body={name: ["7"], "cancel_timers": [7]}), DEAD, 1, f"{name} is unknown")
            self.check(self.job(body={"ann@example.com": 1}), DEAD, 1, "… is unknown")
            self.check(self.job(body=INVALID, headers=HTML), DEAD, 1, "timers[0].after")
            self.check(self.job(body={}, size=(1 << 20) + 1, headers=HTML), DEAD, 1, "over 1 MiB")
            self.check(self.job(text="<b>Fatal error</b>"), DEAD, 1, "the body is HTML")
            for plan, error in OTHER_BODIES:
                self.check(self.job(**plan), DEAD, 2 if "HTML" in error else 1, error)
            self.check(self.job(text="OK", headers=HTML), DEAD, 1, "text instead of a JSON object: OK. The job may have run")
            self.assertEqual((self.count("event_timers"), self.warnings()), (1, []))

    def test_not_strict(self):
        with self.handler("gunicorn"), self.up(strict="false"):
            self.check_common_rows()
            self.check(self.job(body={"data": 1, "cancel_timers": [7]}))
            self.check(self.job(text="{", size=2 << 20, headers=HTML))
            others = [plan for plan, _ in OTHER_BODIES]
            for plan in [{"body": {"setTimers": []}}, {"body": INVALID, "headers": HTML}, *others]:
                self.check(self.job(**plan))
            self.assertEqual((self.count("event_timers"), self.warnings()), (0, []))

    def test_without_errors_nothing_is_quoted(self):
        with self.handler("gunicorn"), self.up(errors="false"):
            for plan in [{"text": "Lovelace", "headers": HTML}, {"body": {"Lovelace": 1}}]:
                self.check(self.job(**plan), DEAD)
            errors = [letter["error"] for letter in self.system.report("dead-letters", "list", "invoice")]
            self.assertNotIn("Lovelace", str(errors))


class Messages(JobsTest):
    def test_redirects(self):
        origin = f"127.0.0.1:{self.port}"
        with self.handler("uvicorn"), self.up():
            for location, advice in [
                ("/jobs/", "another path; check the trailing slash, or a login in front of the route"),
                (f"http://{origin}/login?next=/", "another path"),
                (f"https://{origin}/", "X-Forwarded-Proto=https to endpoint.headers"),
                ("https://other.example/", "moved to https://other.example; correct endpoint.url\n"),
            ]:
                self.check(self.job(status=301, headers={"Location": location}), DEAD, 1, advice)
            self.system.orderctl("scale", "invoice=0")
            self.job(status=308, headers={"Location": "/jobs/"})
            self.configure(mode="webhooks")
            self.system.orderctl("scale", "invoice=1")
            log = self.system.directory / "up.log"
            eventually("a webhook's error", lambda: "308: it redirects to another path" in log.read_text())

    def test_a_job_whose_handler_is_down_takes_the_shortest_delay(self):
        with self.up(delays="200ms,1h"):
            job = self.job()
            eventually("the job waits", lambda: self.state(job), "retrying")
            with self.handler("uvicorn"):
                self.check(job)

    def test_a_handler_that_fails_every_job(self):
        def verdicts():
            return [each["state"] for each in self.findings("retries")]

        with self.handler("uvicorn"), self.up("--workers", "invoice=2", delays="59m"):
            for count, verdict in [(4, "ok"), (1, "warning")]:
                for job in [self.job(status=500) for _ in range(count)]:
                    eventually("it fails", lambda job=job: self.state(job), "retrying")
                self.assertEqual(verdicts(), [verdict])
            eventually("the dashboard warns", lambda: "5 different jobs have failed" in self.dashboard())
            self.check(self.job())
            self.assertEqual(verdicts(), ["ok"])

    def queue_old_events(self, kind, count, data):
        """They are ten minutes old, which is a backlog."""
        headers = {"cloudEvents_time": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() - 600))}
        headers["cloudEvents_source"] = "/order-service"
        for _ in range(count):
            properties = {"message_id": str(uuid.uuid4()), "type": kind, "headers": headers}
            message = {"properties": properties, "routing_key": "invoice", "payload_encoding": "string"}
            self.system.broker("POST", "exchanges/{}/amq.default/publish", message | {"payload": json.dumps(data)})

    def test_a_handler_that_hangs_needs_no_further_worker(self):
        def backlog():
            return eventually("a backlog", lambda: self.findings("invoice"), pause=1)[0]

        with self.handler("uvicorn"), self.up(timeout="2s"):
            self.queue_old_events("invoice.requested", 30, {"sleep": 3})
            eventually("two time out", lambda: len(self.calls()) > 2)
            finding = backlog()
            self.assertRegex(finding["detail"], "the last [0-9]+ attempts timed out")
            self.assertNotIn("scale", finding["remedy"])

    def test_one_timeout_is_not_the_cause_of_a_backlog(self):
        with self.handler("uvicorn"), self.up(timeout="15s"):
            # The worker reports the timeout until the next job has ended.
            self.queue_old_events("invoice.requested", 1, {"sleep": 20})
            self.queue_old_events("invoice.requested", 10, {"sleep": 10})
            eventually("one times out", lambda: len(self.calls()) > 1)
            self.assertIn("scale", eventually("a backlog", lambda: self.findings("invoice"))[0]["remedy"])

    def test_a_broken_connection_is_no_timeout(self):
        with self.handler("gunicorn"), self.up(timeout="1s"):
            for plan, count in [({"sleep": 2}, 1), ({"raw": ""}, 0)]:
                self.check(self.job(**plan), DEAD)
                self.assertEqual(self.system.get("/live-jobs/running", "invoice")["timeouts_in_a_row"], count)

    def test_ignored_events_have_an_age_for_a_second(self):
        def age():
            lines = self.system.get("/metrics", "invoice").splitlines()
            return next(float(line.split()[-1]) for line in lines if line.startswith("worker_oldest_event_seconds"))

        with self.up():
            self.queue_old_events("other.happened", 1, {})
            eventually("the age", lambda: age() >= 600, pause=0.05, timeout=5)
            self.assertGreaterEqual(self.system.get("/live-jobs/running", "invoice")["youngest_age_ms"], 600_000)
            eventually("the worker is idle", age, 0, timeout=5)

    def test_fail_and_cancel(self):
        with self.handler("uvicorn"), self.up():
            job = self.job(sleep=60)
            port = self.first_call()["port"]
            self.assertEqual(tcp_timer(port), "02", "the connection has a keepalive timer")
            self.assertIn("your handler keeps running", self.system.orderctl("jobs", "fail", "invoice", "--id", job))
            error = self.command("jobs", "cancel", "invoice", "--id", "unknown").stderr
            self.assertIn("not among the stored timers and events. A replayed timer", error)

    def test_settings_files(self):
        self.configure(events="product.*")
        command = [self.program, "--check-settings", f"--config-directory={self.folder}"]
        result = subprocess.run(command, capture_output=True, text=True, timeout=TIMEOUT, check=False)
        self.assertRegex(result.stdout + result.stderr, "without wildcards(?!.*or all)")
        (self.folder / "celery-worker.yaml").write_text("containers:\n  - name: celery\n    args: [worker]\n")
        (self.folder / "mail-worker.yaml").write_text("endpoint:\n  mode: job\n  url: http://127.0.0.1:1/\n")
        with self.up():
            log = (self.system.directory / "up.log").read_text()
            self.assertRegex(log, "mail-worker.yaml defines no HTTP service: .*endpoint.mode.*must be")
            self.assertNotIn("celery", log)
            refusal = self.system.request("POST", "/events", {"type": "invoice.requested", "subject": 3}, "a")
            self.assertIn("must be a string", json.dumps(refusal.body))


def tcp_timer(port):
    """The kind of timer that Linux runs for the connection from this local port."""
    rows = [line.split() for line in Path("/proc/net/tcp").read_text().splitlines()]
    return next(row[5][:2] for row in rows if row[1].endswith(f":{port:04X}") and row[3] == "01")


if __name__ == "__main__":
    unittest.main()
