"""Sources/Examples/django_jobs.py in a new project, with the code of the guide Handlers.md."""

import json
import re
import shutil
import sys
import unittest

from harness.basics import ROOT, eventually, http, process, run
from harness.jobs import SECRET, JobsTest

RULE = "return a text, or a dict with only detail, timers and cancel_timers"
FURTHER_JOBS = """
from .django_jobs import PermanentError

@job("user.count")
def count(job):
    if not job["data"]:
        enqueue("user.count", {"again": True}, "past", timedelta(seconds=-1))
        enqueue("user.count", {"again": True}, "soon", timedelta(seconds=0.25))
        enqueue("user.count", {"again": timedelta(1)}, "text", "1s")
    return f"{User.objects.count()} user"

@job("user.fail")
def fail(job):
    User.objects.create_user(job["id"])
    enqueue("user.expire", {"id": 0})
    if job["data"]["plan"]:
        raise PermanentError("no such plan")
    return {"sent": 3}
"""


class Django(JobsTest):
    def manage(self, *arguments):
        return run(sys.executable, "-B", "manage.py", *arguments, cwd=self.folder)

    def users(self):
        code = "print(list(User.objects.values_list('username', 'is_active')))"
        return self.manage("shell", "--verbosity=0", "--command", code).strip()

    def test_jobs(self):
        run(sys.executable, "-m", "django", "startproject", "shop", self.folder)
        shutil.copy(ROOT / "Sources/Examples/django_jobs.py", self.folder / "shop")
        guide = (ROOT / "Sources/Manual/Guides/Handlers.md").read_text(encoding="utf-8")
        code = re.search(r"## With Django.*?```python\n(.*?)```", guide, re.DOTALL)[1]
        (self.folder / "shop/urls.py").write_text(code + FURTHER_JOBS, encoding="utf-8")
        self.manage("migrate")
        address = f"http://127.0.0.1:{self.port}"
        types = "user.expire,user.fail,user.count"
        with self.up(url=f"{address}/jobs", events=types, strict="true", delays="100ms"):
            state = self.system.state
            settings = {"ORDER_SERVICE_URL": state["order_service"], "ORDER_SERVICE_KEY": state["key"]}
            server = [sys.executable, "-B", "-m", "gunicorn", "--no-control-socket", f"-b127.0.0.1:{self.port}"]
            with process([*server, "shop.wsgi"], "Booting", settings | {"ENDPOINT_SECRET": SECRET}, self.folder):
                self.assertEqual(http("POST", f"{address}/jobs", {}).status, 401)
                token = "a" * 32
                form = {"Content-Type": "application/x-www-form-urlencoded"}
                csrf = {"Cookie": f"csrftoken={token}", "X-CSRFToken": token}
                self.assertEqual(http("POST", f"{address}/sign-up", b"name=ann", form | csrf).status, 201)
                [job] = self.system.report("jobs", "list", "--subject", "user-1")
                self.assertEqual((job["state"], self.users()), ("scheduled", "[('ann', True)]"))
                self.system.orderctl("jobs", "run", "invoice", "--id", job["id"])
                eventually("the job is done", lambda: self.state(job["id"]), "done")

                for data in [{}, {"plan": 1}, {"plan": 0}]:
                    failing = self.post("user.fail", data)
                    eventually("it fails", lambda failing=failing: self.state(failing), "dead-lettered")
                letters = [(each["attempts"], each["error"]) for each in json.loads(self.dead_letters("invoice"))]
                errors = [(2, "500: KeyError: 'plan'"), (1, "422: PermanentError: no such plan")]
                errors += [(1, f"422: PermanentError: {RULE}")]
                self.assertEqual(letters, [(count, f"the endpoint returned {text}") for count, text in errors])
                # A failed job has neither stored nor started anything.
                self.assertEqual(self.users(), "[('ann', False)]")
                self.assertEqual(len(self.system.report("events", "list", "--type", "user.expire")), 1)

                self.post("user.count", {})
                eventually("four have run", lambda: self.count("event_receipts WHERE detail = '1 user'"), 4)


if __name__ == "__main__":
    unittest.main()
