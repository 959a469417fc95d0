"""A command does what its preview has shown, and refuses input that would select more, or less, than it says."""

import datetime
import json
import subprocess
import unittest

from harness.basics import TIMEOUT, eventually
from harness.jobs import JobsTest
from harness.system import PROGRAMS


class Commands(JobsTest):
    def check_settings(self, program, **environment):
        command = [program, "--check-settings", f"--config-directory={self.folder}"]
        return subprocess.run(command, env=environment, capture_output=True, text=True, timeout=TIMEOUT, check=False)

    def fail_jobs(self, count):
        """Returns the ids of the new dead letters, oldest first."""
        jobs = []
        for _ in range(count):
            jobs.append(self.job(status=422, repaired={"status": 200}))
            self.check(jobs[-1], "dead-lettered")
        return jobs

    def select(self, *arguments):
        return self.system.report("dead-letters", *arguments, "invoice")["ids"]

    def test_an_empty_filter_is_refused(self):
        filters = {
            "events list": ["--order", "--type", "--since"],
            "events replay --to invoice": ["--order", "--type", "--until"],
            "dead-letters list": ["--id", "--order", "--subject", "--type", "--reason", "--error"],
            "dead-letters discard invoice": ["--error"],
            "dead-letters restore invoice": ["--order"],
            "jobs list": ["--subject"],
            "jobs run invoice": ["--id"],
            "jobs cancel invoice --type invoice.requested": ["--subject"],
            "orders": ["--customer", "--reference", "--email", "--status"],
            "cancel W-1": ["--unless"],
            "erase": ["--customer"],
        }
        commands = [[*command.split(), name] for command, names in filters.items() for name in names] + [["stock"]]
        with self.up():
            for command in commands:
                for value in ["", " "]:
                    with self.subTest(command=command, value=value):
                        self.assertEqual(self.command(*command, value).returncode, 64)
            self.assertIn("must not be empty", self.command("events", "list", "--order", "").stderr)
            self.assertEqual(self.command("events", "list", "--order=").returncode, 64)

    def test_the_dashboard_accepts_forms_with_empty_fields(self):
        with self.up():
            self.place(reference="W-1")
            for query in ["customer_id=&reference=&status=", "customer_id=+&reference=+"]:
                self.assertIn("W-1", self.dashboard(f"orders?{query}"))
            self.assertIn("invoice", self.dashboard("jobs?service=&subject=+&id=+"))

    def test_a_preview_does_not_change_which_dead_letters_are_selected(self):
        with self.handler("uvicorn"), self.up():
            jobs = self.fail_jobs(6)
            self.sql("INSERT INTO repairs SELECT json_extract(json, '$.id') FROM calls")
            for _ in range(3):
                self.assertEqual(self.select("replay", "--limit=3", "--dry-run"), jobs[:3])
                self.system.orderctl("dead-letters", "list", "invoice")
            self.assertEqual(self.select("replay", "--limit=3"), jobs[:3])
            self.assertEqual(self.select("discard", "--limit=1", "--dry-run"), jobs[3:4])
            self.assertEqual(self.select("discard", "--limit=1"), jobs[3:4])
            self.assertEqual(self.select("replay"), jobs[4:])

    def test_dead_letters_are_selected_by_the_time_of_their_failure(self):
        with self.handler("uvicorn"), self.up():
            jobs = self.fail_jobs(3)
            times = [letter["last_failed_at"] for letter in self.system.report("dead-letters", "list", "invoice")]
            days = [datetime.datetime.fromisoformat(time).astimezone().date().isoformat() for time in times]
            self.assertEqual(self.select("replay", "--dry-run", "--since", days[0], "--until", days[2]), jobs)
            self.assertEqual(self.select("replay", "--dry-run", "--until", "1h"), [])
            self.assertEqual(self.select("discard", "--until", times[0]), jobs[:1])
            self.assertEqual(self.select("replay", "--since", times[2]), jobs[2:])

    def test_since_alone_cancels_no_future_timer(self):
        cancel = ["jobs", "cancel", "invoice", "--type", "invoice.timer", "--yes", "--since", "2s"]
        with self.handler("uvicorn"), self.up():
            self.check(self.job(body={"timers": [{"key": key, "after": "1d"} for key in "ab"]}))
            refused = self.command(*cancel)
            self.assertEqual((refused.returncode, self.count("event_timers")), (64, 2))
            self.assertRegex(refused.stderr, "2 timers .* --until 0s")
            self.assertEqual(self.system.report(*cancel, "--until", "0s")["count"], 0)
            self.assertEqual(self.system.report(*cancel, "--until", "2999-01-01")["count"], 2)

    def test_an_invalid_time_zone_is_an_error(self):
        for program in ["order-service", "analytics-worker"]:
            result = self.check_settings(PROGRAMS / program, TZ="Europe/Berln")
            self.assertEqual(result.returncode, 78)
            self.assertRegex(result.stderr, "TZ: Europe/Berln .* such as Europe/Berlin")
            self.assertEqual(self.check_settings(PROGRAMS / program, TZ="CET-1CEST").returncode, 0)
        self.assertEqual(self.command("http-services", TZ="Europe/Berln").returncode, 78)

    def test_a_wildcard_in_the_types_is_an_error(self):
        for mode in ["jobs", None]:
            self.configure(mode=mode, events="order.#")
            result = self.check_settings(self.program)
            self.assertEqual(result.returncode, 78)
            self.assertIn("without wildcards", result.stderr)

    def test_doctor_reports_a_settings_file_that_is_not_read(self):
        files = [self.folder / name for name in ["invoices-worker.yml", "fulfillment-worker.yml"]]
        files[0].write_text("endpoint:\n  mode: jobs\n")
        files[1].write_text("shipping:\n  manual: true\n")
        with self.up():
            eventually("the other service runs", lambda: self.readiness().status, 200)
            findings = self.findings("settings file")
            self.assertEqual([finding["state"] for finding in findings], ["problem"] * 2)
            self.assertRegex(json.dumps(findings), r"invoices-worker\.yml.*must end in \.yaml.*fulfillment-worker\.yml")
            for file in files:
                file.unlink()
            self.assertEqual(self.findings("settings file"), [])


if __name__ == "__main__":
    unittest.main()
