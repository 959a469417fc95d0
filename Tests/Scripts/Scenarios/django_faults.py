"""The backend for Django under gunicorn, with the real system. The project is Tests/Programs/Servers/django_shop."""

import contextlib
import json
import os
import shlex
import signal
import tempfile
import time
import unittest

from harness.basics import eventually, http
from harness.django_shop import DjangoTest, Shop
from harness.jobs import seconds
from harness.postgresql import PostgreSQL
from harness.system import System

POSTGRES = os.environ.get("TEST_POSTGRES_URL")
# Several times what a commit can post in its second.
FLOOD = int(os.environ.get("FLOOD_TASKS", "5000"))
UNIT_TEST = """
import time
from django.test import TransactionTestCase
from django_shop.tasks import email
from order_events.models import rows
from order_events.posting import post

class Test(TransactionTestCase):
    def test(self):
        email.enqueue("unit test")
        post("default", [rows().get().id], time.monotonic() + 60)  # On a busy machine, the first attempt can time out.
"""
POST_AGAIN = """
from django.contrib.auth.models import User
from django.contrib.messages import get_messages
from django.test import Client
client = Client()
client.force_login(User.objects.create_superuser("admin"))
response = client.post("/admin/order_events/row/", {"action": "post_again", "_selected_action": "%s"})
print(*get_messages(response.wsgi_request))
"""


class Faults(DjangoTest):
    @classmethod
    def setUpClass(cls):
        cls.shop = cls.enterClassContext(Shop(POSTGRES))
        cls.system = cls.enterClassContext(System.current(None))
        cls.enterClassContext(cls.shop.connected(cls.system))

    def dead_letter(self, text):
        def find():
            return [each for each in self.system.report("dead-letters", "list", "tasks") if text in each["error"]]

        return eventually(f"a dead letter with {text}", find)

    def replay(self, result_id):
        self.system.orderctl("dead-letters", "replay", "tasks", "--id", self.shop.row(result_id)["job_id"])

    @contextlib.contextmanager
    def hung_order_service(self):
        pid = self.pid("order-service")
        os.kill(pid, signal.SIGSTOP)
        try:
            yield
        finally:
            os.kill(pid, signal.SIGCONT)

    def test_a_retry_repeats_no_recorded_email(self):
        self.shop.python("newsletter.enqueue()")
        self.expect_emails("news", 20)

    def test_tasks_that_a_task_enqueues_survive_an_outage(self):
        self.shop.python("fan_out.enqueue()")
        eventually("the task runs", lambda: self.shop.emails("waiting"))
        with self.hung_order_service():
            (self.shop.folder / "go").touch()
            eventually("it has enqueued", lambda: self.shop.emails("enqueued"))
        self.expect_emails("child", 20)

    def test_a_page_waits_for_one_timeout(self):
        http("GET", f"{self.shop.address}/sign-up/warm-up")
        with self.hung_order_service():
            start = time.monotonic()
            self.assertEqual(http("GET", f"{self.shop.address}/sign-up/hung?emails=20").status, 201)
            # One timeout is 1 s, and 20 would be 20 s. The rest is for a busy machine.
            self.assertLess(time.monotonic() - start, 5)
        self.expect_emails("hung", 20)

    def test_a_coroutine_runs(self):
        self.shop.python("async_email.enqueue('async')")
        self.expect_emails("async", 1)

    def test_a_unit_test_sends_no_email(self):
        (self.shop.folder / "test_email.py").write_text(UNIT_TEST)
        self.shop.manage("test", "test_email")
        [letter] = self.dead_letter("the job has no row")
        self.assertEqual((letter["attempts"], self.shop.emails("unit test")), (1, []))

    def test_a_task_runs_after_a_kill_but_not_after_a_rollback(self):
        self.assertEqual(http("GET", f"{self.shop.address}/sign-up/undone?fault=rollback").status, 500)
        with self.assertRaises(ConnectionError):
            http("GET", f"{self.shop.address}/sign-up/killed?fault=kill")
        self.expect_emails("killed", 1)
        self.assertEqual(self.shop.python("print(rows().filter(arguments__contains='undone').count())"), "0")
        self.assertEqual(self.shop.emails("undone"), [])

    def test_a_delayed_task_is_scheduled_once_and_can_run_early(self):
        due = "datetime.now(timezone.utc) + timedelta(days=3650, seconds=-1)"
        self.shop.python(f"rows().filter(id=email.using(run_after={due}).enqueue('late 0').id).update(failed_posts=0)")
        pending = "print(rows().unposted().filter(arguments__contains='late').count())"
        eventually("it is posted again", lambda: self.shop.python(pending), "0")
        [job] = self.system.report("jobs", "list", "--subject", "django_shop.tasks.email", "--state", "scheduled")
        self.assertEqual(self.shop.emails("late"), [])
        self.system.orderctl("jobs", "run", "tasks", "--id", job["id"])
        self.expect_emails("late", 1)

    def test_a_replayed_order_does_not_run_its_task_again(self):
        order = self.place()
        eventually("the invoice", lambda: self.shop.emails("invoice"))
        self.system.orderctl("events", "replay", "--to", "tasks", "--type", "order.created", "--again")
        # The worker runs one job at a time, so this one follows the replay.
        self.shop.python("email.enqueue('after replay 0')")
        self.expect_emails("after replay", 1)
        self.assertEqual(self.shop.emails("invoice"), [f"invoice {order}"])

    def test_a_refused_task_is_reported_with_the_explanation(self):
        task = "email.using(queue_name='typo').enqueue('')"
        self.shop.python(f"rows().filter(id={task}.id).update(enqueued_at='2020-01-01 00:00Z')")
        [letter] = self.dead_letter("cannot post tasks.typo")
        self.assertIn("must be in endpoint.events of an HTTP service; add it there, and restart", letter["error"])

    def test_the_last_attempt_ends_the_task_and_a_replay_runs_it_again(self):
        task = self.shop.enqueue("broken.enqueue('printer')")
        self.dead_letter("printer is down")
        self.assertEqual((self.shop.row(task)["status"], len(self.shop.emails("printer"))), ("FAILED", 4))
        (self.shop.folder / "printer-repaired").touch()
        self.replay(task)
        self.await_row(task, status="SUCCESSFUL")

    def test_a_replay_gets_all_attempts_of_the_task_again(self):
        task = self.shop.enqueue("broken_twice.enqueue('scanner')")
        self.dead_letter("scanner is down")
        self.assertEqual((self.shop.row(task)["status"], len(self.shop.emails("scanner"))), ("FAILED", 2))
        self.replay(task)
        self.dead_letter("scanner is down")
        self.assertEqual((self.shop.row(task)["status"], len(self.shop.emails("scanner"))), ("FAILED", 4))

    def test_a_killed_worker_causes_no_further_run(self):
        for name, has_ended in [("running", False), ("ended", True)]:
            task = self.shop.enqueue(f"held_once.enqueue('{name}')")
            self.expect_emails(name, 1)
            pid = self.pid("tasks")
            os.kill(pid, signal.SIGSTOP)
            if has_ended:
                (self.shop.folder / name).touch()
                self.await_row(task, status="FAILED")
            os.kill(pid, signal.SIGKILL)
            self.dead_letter("no attempt is left")
            (self.shop.folder / name).touch()
            self.expect_emails(name, 1)
            self.replay(task)
            self.dead_letter(f"{name} is down")
            self.assertEqual(len(self.shop.emails(name)), 2)

    def test_a_postponed_task_keeps_its_attempt(self):
        task = self.shop.enqueue("patient.enqueue('partner')")
        eventually("it has run twice", lambda: len(self.shop.emails("partner")) >= 2)
        (self.shop.folder / "partner-repaired").touch()
        self.await_row(task, status="SUCCESSFUL", errors=[])

    def test_a_canceled_task_is_not_retried_after_a_kill(self):
        task = self.shop.enqueue("held.enqueue('stopped')")
        self.expect_emails("stopped", 1)
        self.assertEqual(self.shop.python(f"print(order_events.cancel('{task}', running=True))"), "True")
        os.kill(int(self.shop.row(task)["worker_ids"][0].split(":")[1]), signal.SIGKILL)
        self.await_row(task, status="FAILED")
        self.expect_emails("stopped", 1)

    def test_after_delays_the_retry(self):
        self.await_row(self.shop.enqueue("broken_slowly.enqueue('fax')"), status="FAILED")
        first, second = (float(line.split()[1]) for line in self.shop.emails("fax"))
        # Its 2 s are rounded up to the worker's 3 s.
        self.assertGreater(second - first, 2.9)

    def test_a_canceled_task_does_not_run_even_after_a_replay(self):
        task = self.shop.enqueue("held.using(run_after=datetime.now(timezone.utc) + timedelta(days=1)).enqueue('canceled')")
        job = eventually("it is posted", lambda: self.shop.row(task)["job_id"])
        self.assertEqual(self.shop.python(f"print(order_events.cancel('{task}'))"), "True")
        eventually("it is due", lambda: self.system.orderctl("jobs", "run", "tasks", "--id", job), ignoring=AssertionError)
        eventually("the job ends", lambda: self.system.get(f"/events/{job}/state?service=tasks")["finished"])
        replay = ["events", "replay", "--to", "tasks", "--order", "django_shop.fault_tasks.held", "--again"]
        self.assertIn("1 event replayed", self.system.orderctl(*replay))
        self.await_row(self.shop.enqueue("email.enqueue('follows the replay')"), status="SUCCESSFUL")
        self.assertEqual((self.shop.row(task)["status"], self.shop.emails("canceled")), ("FAILED", []))

    def test_the_row_has_the_id_of_the_job(self):
        task = self.shop.enqueue("broken_twice.enqueue('copier')")
        [letter] = self.dead_letter("copier is down")
        self.assertEqual(self.shop.row(task)["job_id"], letter["id"])

        task = self.shop.enqueue("tick.using(run_after=datetime.now(timezone.utc) + timedelta(days=1)).enqueue()")
        scheduled = ["jobs", "list", "--subject", "django_shop.fault_tasks.tick", "--state", "scheduled"]
        [job] = eventually("the job", lambda: self.system.report(*scheduled))
        self.await_row(task, status="READY", job_id=job["id"])
        self.system.orderctl("jobs", "run", "tasks", "--id", job["id"])
        self.await_row(task, status="SUCCESSFUL", job_id=job["id"])


class Losses(DjangoTest):
    """Each test has a system of its own."""

    def setUp(self):
        self.shop = self.enterContext(Shop(POSTGRES))
        self.system = self.enterContext(System.current(None))

    def enqueue_without_a_worker(self, text):
        self.system.orderctl("scale", "tasks=0")
        task = self.shop.enqueue(f"email.enqueue('{text}')")
        job = eventually("it is posted", lambda: self.shop.row(task)["job_id"])
        eventually("it is queued", lambda: self.system.get(f"/events/{job}")["state"], "published")
        return task

    def test_a_task_that_enqueues_thousands_ends_a_second_after_its_commit(self):
        with self.shop.connected(self.system):
            task = self.shop.enqueue(f"flood.enqueue({FLOOD})")
            # If the task holds SQLite's lock for over 5 s, the response is an error page instead of the row.
            eventually("it ends", lambda: self.shop.row(task)["status"], "SUCCESSFUL", ignoring=TypeError)
            row = self.shop.row(task)
            # The rest is for a busy machine.
            self.assertLess(seconds(row["finished_at"]) - float(row["return_value"]), 2)
            jobs = "print(rows().filter(queue='idle').exclude(job_id=None).values('job_id').distinct().count())"
            eventually("all have a job", lambda: self.shop.python(jobs), str(FLOOD), pause=2)
            self.assertEqual(self.system.number("order-service", "SELECT COUNT(*) FROM events WHERE type = 'tasks.idle'"), FLOOD)

    def test_a_long_task_takes_no_periods_from_another_queue(self):
        self.shop.environment["SHOP_SCHEDULE"] = json.dumps({"django_shop.fault_tasks.idle_tick": "0 0 1 1 *"})
        with self.shop.connected(self.system):
            self.system.orderctl("scale", "idle=1")
            self.shop.enqueue("held.enqueue('long')")
            self.expect_emails("long", 1)
            advance = "print(RecurringWork.objects.exclude(rule='').update(due=0))"
            eventually("the period is due", lambda: self.shop.python(advance), "1")
            eventually("it runs", lambda: self.shop.emails("tick"), ["tick"], timeout=30)
            (self.shop.folder / "long").touch()

    def test_an_overdue_task_runs_after_the_data_of_the_system_is_deleted(self):
        with self.shop.connected(self.system):
            task = self.enqueue_without_a_worker("overdue 0")
        self.system = self.enterContext(System.current(None))
        with self.shop.connected(self.system):
            self.await_row(self.shop.enqueue("tick.enqueue()"), status="SUCCESSFUL")
            self.assertEqual(self.shop.emails("overdue"), [])
            self.shop.python(f"rows().filter(id='{task}').update(enqueued_at=datetime.now(timezone.utc) - timedelta(minutes=6))")
            self.await_row(task, status="SUCCESSFUL")
            self.expect_emails("overdue", 1)

    def test_after_a_purge_the_admin_names_the_repair(self):
        def remedies():
            findings = json.loads(self.command("doctor", "--json").stdout)
            return [each["remedy"] for each in findings if each["check"] == "events" and "missing" in each["detail"]]

        with self.shop.connected(self.system):
            task = self.enqueue_without_a_worker("purged 0")
            self.system.broker("DELETE", "queues/{}/tasks/contents")
            self.system.orderctl("scale", "tasks=1")
            message = self.shop.python(POST_AGAIN % task)
            self.assertIn("0 of 1 unfinished tasks got a new job", message)
            self.assertIn("run the replay that `orderctl doctor` prints", message)
            [remedy] = eventually("doctor reports the loss", remedies, pause=2)
            self.assertEqual(self.shop.emails("purged"), [])
            self.system.orderctl(*shlex.split(remedy, comments=True)[1:])
            self.expect_emails("purged", 1)


@unittest.skipUnless(POSTGRES, "needs PostgreSQL")
class Connections(DjangoTest):
    """Only Django uses the private server. It has one process, so that all requests could share a connection."""

    @classmethod
    def setUpClass(cls):
        cls.database = PostgreSQL(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.database.start()
        cls.addClassCleanup(cls.database.kill)
        cls.shop = cls.enterClassContext(Shop(cls.database.url))
        cls.system = cls.enterClassContext(System.current(None))
        cls.enterClassContext(cls.shop.connected(cls.system, processes=1))

    def test_the_status_is_stored_if_the_database_dies_as_a_task_ends(self):
        task = self.shop.enqueue("held.enqueue('outage')")
        self.expect_emails("outage", 1)
        self.database.kill()
        (self.shop.folder / "outage").touch()
        time.sleep(1)
        self.database.start()
        self.await_row(task, status="SUCCESSFUL", return_value='"outage"')
        self.expect_emails("outage", 1)

    def test_jobs_share_a_connection_without_its_state_but_pages_do_not(self):
        # Each page closes the connection, so no page may ask for the results before all jobs have run.
        tasks = self.shop.python("print(*[report_session.enqueue().id for _ in range(3)]); email.enqueue('sessions 0')")
        self.expect_emails("sessions", 1)
        pages = {http("GET", f"{self.shop.address}/session").body for _ in range(2)}
        jobs = {self.shop.row(task)["return_value"] for task in tasks.split()}
        self.assertEqual((len(jobs), len(pages), jobs & pages), (1, 2, set()))


if __name__ == "__main__":
    unittest.main()
