"""`doctor` and the dashboard give a fault the same level and the same cause."""

import contextlib
import html
import json
import os
import re
import signal
import unittest

from harness.basics import eventually
from harness.jobs import JobsTest


class SameFindings(JobsTest):
    def of_doctor(self):
        findings = json.loads(self.command("doctor", "--json", CONFIG_DIRECTORY=self.folder).stdout)
        return [(each["state"], f"{each['check']}: {each['detail']}") for each in findings if each["state"] != "ok"]

    def of_dashboard(self):
        banners = re.findall(r"(error|warning|unknown):</span> ([^<\n]*)", self.dashboard())
        return [(level.replace("error", "problem"), html.unescape(text)) for level, text in banners]

    def both_report(self, level, cause):
        def levels(read):
            return {state for state, text in read() if re.match(cause, text)}

        for read in [self.of_dashboard, self.of_doctor]:
            eventually(f"{read.__name__}: {cause}", lambda read=read: levels(read), {level}, timeout=120, pause=1)

    @contextlib.contextmanager
    def frozen(self, name):
        os.kill(pid := self.worker_pid(name), signal.SIGSTOP)
        try:
            yield
        finally:
            os.kill(pid, signal.SIGCONT)

    def test_ten_faults(self):
        self.system.settings["DASHBOARD_CHECK_INTERVAL"] = "5s"
        with self.up(delays="1h"):
            self.start_standard_workers()
            with self.handler("uvicorn"):
                self.check(self.job())
                eventually("a healthy system", lambda: self.of_doctor() + self.of_dashboard(), [])

                self.job(status=422)
                self.both_report("warning", "queue invoice.dead: 1 dead letter")

                self.job(status=500)
                self.both_report("warning", "retries: .* invoice 1; a failed or postponed job waits an hour or more")

                with self.frozen("notification"):
                    self.both_report("problem", "notification: no response at .* is frozen")

                self.system.orderctl("scale", "analytics=0")
                self.both_report("warning", "queue analytics: no worker is running, so it has no consumer")

                self.await_status(self.place(), "reserved")
                self.both_report("problem", r"queue analytics: no worker is running: \d+ messages?, but no consumer")

                self.system.broker("DELETE", "queues/{}/analytics")
                self.both_report("problem", "queue analytics: is missing")

            self.job()
            self.both_report("problem", "invoice: not ready: endpoint is unavailable")

            self.system.execute("invoice", "ALTER TABLE event_timers RENAME TO unreadable;")
            self.both_report("problem", r"invoice: .* had a database error \(misuse\)")
            self.both_report("warning", "invoice: its timers cannot be read, so none is sent")

            self.system.orderctl("scale", "notification=0")
            self.await_status(self.place(), "reserved")
            self.system.broker("DELETE", "queues/{}/notification/contents")
            self.system.orderctl("scale", "notification=1")
            self.both_report("problem", r"events: notification: \d+ events? (is|are) missing")


if __name__ == "__main__":
    unittest.main()
