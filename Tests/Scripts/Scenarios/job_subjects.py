"""The tools find a job by its subject."""

import json
import re
import unittest

from harness.jobs import TYPE, JobsTest


class Subjects(JobsTest):
    def check_added_column(self, command, last_heading, flag, heading, cell):
        """Scripts read the last column of the released tables, so only the flag may add one."""
        for released in [command, [*command, "--wide"]]:
            with self.subTest(released):
                self.assertIn(f"  {last_heading}\n", self.system.orderctl(*released))
                table = self.system.orderctl(*released, flag)
                self.assertRegex(table, f"{last_heading} +{heading}\n")
                self.assertRegex(table, f"(?m)  {re.escape(cell)}$")
                self.assertNotRegex(table, "ann@|bob@")

    def test_a_failed_job_is_found_by_its_subject_and_addresses_are_masked(self):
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
