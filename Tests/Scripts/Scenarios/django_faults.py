"""The backend for Django under gunicorn, with the real system. The project is Tests/Programs/Servers/django_shop."""

import contextlib
import os
import signal
import sys
import tempfile
import time
import unittest
from pathlib import Path

from harness.basics import ROOT, eventually, http, process, run
from harness.jobs import SECRET
from harness.ports import reserve
from harness.scenario import ShopTest
from harness.system import NO_WORKERS, System

UNIT_TEST = """
from django.test import TransactionTestCase
from django_shop.tasks import email
from order_events.models import rows
from order_events.posting import post

class Test(TransactionTestCase):
    def test(self):
        email.enqueue("unit test")
        post(rows().get(), timeout=60)  # On a busy machine, the first attempt can time out.
"""


class Faults(ShopTest):
    @classmethod
    def setUpClass(cls):
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        port = reserve()
        cls.address = f"http://127.0.0.1:{port}"
        endpoint = f"mode: jobs, strict: true, url: '{cls.address}/tasks', secret: {SECRET}"
        endpoint += ", events: 'tasks.default,order.created', schedule: tasks.resend=2s"
        (cls.folder / "tasks-worker.yaml").write_text(
            f"endpoint: {{{endpoint}}}\nretry: {{delays: '200ms,200ms,1s'}}\n"
        )
        cls.system = cls.enterClassContext(System.current(None))
        cls.system.settings["CONFIG_DIRECTORY"] = cls.folder
        cls.enterClassContext(cls.system.up(*NO_WORKERS))
        cls.environment = {
            "PYTHONPATH": f"{ROOT}/Sources/Django:{ROOT}/Tests/Programs/Servers",
            "PYTHONDONTWRITEBYTECODE": "1",
            "DJANGO_SETTINGS_MODULE": "django_shop.settings",
            "SHOP_FOLDER": cls.folder,
            "ORDER_SERVICE_URL": cls.system.state["order_service"],
            "ORDER_SERVICE_KEY": cls.system.state["key"],
        }
        cls.manage("migrate")
        server = [sys.executable, "-m", "gunicorn", "--no-control-socket", "-w3", f"-b127.0.0.1:{port}", "--preload"]
        server += ["--timeout=120", "django.core.wsgi:get_wsgi_application()"]
        cls.enterClassContext(process(server, "Booting", cls.environment, cls.folder))

    @classmethod
    def manage(cls, *arguments):
        return run(sys.executable, "-m", "django", *arguments, env=cls.environment, cwd=cls.folder)

    def python(self, code):
        imports = "from django_shop.tasks import *; from order_events.models import rows; from datetime import *"
        return self.manage("shell", "--verbosity=0", "-c", f"{imports}\n{code}").strip()

    def emails(self, start):
        lines = (self.folder / "emails").read_text().splitlines() if (self.folder / "emails").exists() else []
        return sorted(line for line in lines if line.startswith(start))

    def expect_emails(self, start, count):
        eventually(f"the emails {start}", lambda: len(set(self.emails(start))), count)
        self.assertEqual(self.emails(start), sorted(f"{start} {number}" for number in range(count)))

    def dead_letter(self, text):
        def find():
            return [each for each in self.system.report("dead-letters", "list", "tasks") if text in each["error"]]

        return eventually(f"a dead letter with {text}", find)

    @contextlib.contextmanager
    def hung_order_service(self):
        [pid] = [each["pid"] for each in self.system.state["processes"] if each["name"].startswith("order-service")]
        os.kill(pid, signal.SIGSTOP)
        try:
            yield
        finally:
            os.kill(pid, signal.SIGCONT)

    def test_a_retry_repeats_no_recorded_email(self):
        self.python("newsletter.enqueue()")
        self.expect_emails("news", 20)

    def test_tasks_that_a_task_enqueues_survive_an_outage(self):
        self.python("fan_out.enqueue()")
        eventually("the task runs", lambda: self.emails("waiting"))
        with self.hung_order_service():
            (self.folder / "go").touch()
            eventually("it has enqueued", lambda: self.emails("enqueued"))
        self.expect_emails("child", 20)

    def test_a_page_waits_for_one_timeout(self):
        http("GET", f"{self.address}/sign-up/warm-up")
        with self.hung_order_service():
            start = time.monotonic()
            self.assertEqual(http("GET", f"{self.address}/sign-up/hung?emails=20").status, 201)
            # One timeout is 1 s, and 20 would be 20 s. The rest is for a busy machine.
            self.assertLess(time.monotonic() - start, 5)
        self.expect_emails("hung", 20)

    def test_a_coroutine_runs(self):
        self.python("async_email.enqueue('async')")
        self.expect_emails("async", 1)

    def test_a_unit_test_sends_no_email(self):
        (self.folder / "test_email.py").write_text(UNIT_TEST)
        self.manage("test", "test_email")
        [letter] = self.dead_letter("the job has no row")
        self.assertEqual((letter["attempts"], self.emails("unit test")), (1, []))

    def test_a_task_runs_after_a_kill_but_not_after_a_rollback(self):
        self.assertEqual(http("GET", f"{self.address}/sign-up/undone?fault=rollback").status, 500)
        with self.assertRaises(ConnectionError):
            http("GET", f"{self.address}/sign-up/killed?fault=kill")
        self.expect_emails("killed", 1)
        self.assertEqual(self.python("print(rows().filter(arguments__contains='undone').count())"), "0")
        self.assertEqual(self.emails("undone"), [])

    def test_a_delayed_task_is_scheduled_once_and_can_run_early(self):
        due = "datetime.now(timezone.utc) + timedelta(days=3650, seconds=-1)"
        self.python(f"rows().filter(id=email.using(run_after={due}).enqueue('late 0').id).update(failed_posts=0)")
        pending = "print(rows().filter(arguments__contains='late', failed_posts__isnull=False).count())"
        eventually("it is posted again", lambda: self.python(pending), "0")
        [job] = self.system.report("jobs", "list", "--subject", "django_shop.tasks.email", "--state", "scheduled")
        self.assertEqual(self.emails("late"), [])
        self.system.orderctl("jobs", "run", "tasks", "--id", job["id"])
        self.expect_emails("late", 1)

    def test_a_replayed_order_does_not_run_its_task_again(self):
        order = self.place()
        eventually("the invoice", lambda: self.emails("invoice"))
        self.system.orderctl("events", "replay", "--to", "tasks", "--type", "order.created", "--again")
        # The worker runs one job at a time, so this one follows the replay.
        self.python("email.enqueue('after replay 0')")
        self.expect_emails("after replay", 1)
        self.assertEqual(self.emails("invoice"), [f"invoice {order}"])

    def test_a_refused_task_is_reported_with_the_explanation(self):
        task = "email.using(queue_name='typo').enqueue('')"
        self.python(f"rows().filter(id={task}.id).update(enqueued_at='2020-01-01 00:00Z')")
        [letter] = self.dead_letter("cannot post tasks.typo")
        self.assertIn("must be in endpoint.events of an HTTP service; add it there, and restart", letter["error"])


if __name__ == "__main__":
    unittest.main()
