"""The backend for Django inside one process, with a server that gives the order service's rare responses."""

import contextlib
import functools
import importlib
import json
import logging
import os
import random
import sys
import tempfile
import threading
import time
import unittest
import uuid
from datetime import UTC, datetime, timedelta
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from unittest import mock

import django
from harness.basics import ROOT, TIMEOUT, run
from harness.ports import reserve

folder = tempfile.TemporaryDirectory()
PORT = reserve()
sys.path += [f"{ROOT}/Sources/Django", f"{ROOT}/Tests/Programs/Servers"]
os.environ |= {"DJANGO_SETTINGS_MODULE": "django_shop.settings", "SHOP_FOLDER": folder.name}
os.environ |= {"ORDER_SERVICE_URL": f"http://127.0.0.1:{PORT}/api/", "ORDER_SERVICE_KEY": "the-key\n"}
os.environ |= {"http_proxy": f"http://127.0.0.1:{reserve()}", "no_proxy": ""}
if os.environ.get("TEST_POSTGRES_URL"):
    SCHEMA = f"shop_{uuid.uuid4().hex}"
    run("psql", os.environ["TEST_POSTGRES_URL"], "-c", f"CREATE SCHEMA {SCHEMA}")
    os.environ |= {"SHOP_POSTGRES_URL": os.environ["TEST_POSTGRES_URL"], "PGOPTIONS": f"-c search_path={SCHEMA}"}

import order_events

# An app can define tasks before Django has loaded the models.
if django.VERSION >= (6,):
    from django.tasks import task
else:
    from django_tasks import task


@task(takes_context=True)
def planned(context, *args, **kwargs):
    calls.append((context, args, kwargs))
    return plans.pop(0)() if plans else None


django.setup()

from asgiref.sync import async_to_sync
from django.conf import settings
from django.contrib.auth.models import Permission, User
from django.core import checks, mail
from django.core.management import call_command
from django.db import OperationalError, connection, connections, transaction
from django.db.models import F
from django.test import Client, TransactionTestCase, override_settings
from django.test.utils import CaptureQueriesContext
from django.utils import timezone
from order_events import PermanentError, Postpone, attempts, client, compat, models, posting, schedule, upkeep
from order_events.compat import InvalidTask, TaskResultDoesNotExist, signals
from order_events.models import RecurringWork, Row, recurring_work, rows
from standardwebhooks import Webhook

calls, plans, posts, responses, batches, known_keys = [], [], [], [], [], set()
ADMIN = "/admin/order_events/row/"


def not_a_task():
    calls.append("not a task")


def synchronous_decorator(function):
    return functools.wraps(function)(lambda: function())


@task
@synchronous_decorator
async def hidden_coroutine():
    return "awaited"


def with_client(function):
    return functools.wraps(function)(lambda event: function(event, "client"))


@task
@with_client
def decorated_handler(event, client):
    pass


@task
@order_events.retry(attempts=3, on=(ConnectionError,), after=59.5)
def limited():
    plans.pop(0)()


@task
@order_events.retry(attempts=1)
def once():
    return plans.pop(0)()


@task(queue_name="reports")
def periodic():
    pass


def generator():
    yield


def throw(error):
    raise error


def configured(**options):
    default = settings.TASKS["default"]
    return override_settings(TASKS={"default": default | {"OPTIONS": default["OPTIONS"] | options}})


@contextlib.contextmanager
def clock(seconds):
    """Sets the time for the recurring work and the rows only, so that signatures stay valid."""

    class Clock(datetime):
        @classmethod
        def now(cls, tz=None):
            return datetime.fromtimestamp(seconds, tz)

    with contextlib.ExitStack() as patches:
        patches.enter_context(mock.patch.object(timezone, "datetime", Clock))
        for module in (models, schedule, upkeep):
            patches.enter_context(mock.patch.object(module, "time", mock.Mock(wraps=time, time=lambda: seconds), create=True))
        yield


class OrderService(BaseHTTPRequestHandler):
    """Each event gets the next status of `responses`, or else 201. `None` sends a response very slowly."""

    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_POST(self):
        events = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        batches.append((self.client_address, len(events)))
        posts.extend(event | {"headers": self.headers, "path": self.path} for event in events)
        if responses and responses[0] not in (201, 422, 503):
            status = responses.pop(0)
            body = {"detail": f"Explanation {status}."}
        else:
            status, body = 200, {"results": list(map(self.result, events))}
        for byte in b"" if status else b"HTTP/1.1 200":
            self.wfile.write(bytes([byte]))
            time.sleep(0.5)
        text = json.dumps(body).encode()
        self.send_response(status or 200)
        self.send_header("Location", "/elsewhere")
        self.send_header("Content-Length", len(text))
        self.end_headers()
        self.wfile.write(text)

    def result(self, event):
        status = responses.pop(0) if responses and responses[0] in (201, 422, 503) else 201
        if status != 201:
            return {"status": status, "problem": {"detail": f"Explanation {status}."}}
        is_repeat = event["key"] in known_keys
        known_keys.add(event["key"])
        return {"status": 201, "event": {"id": f"job-{event['key']}"}} | ({"replayed": True} if is_repeat else {})

    def log_message(self, *_):
        pass


def setUpModule():
    server = ThreadingHTTPServer(("127.0.0.1", PORT), OrderService)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    call_command("migrate", verbosity=0)
    logging.getLogger().addHandler(logging.NullHandler())
    unittest.addModuleCleanup(folder.cleanup)


class Case(TransactionTestCase):
    databases = "__all__"

    def setUp(self):
        for each in [calls, plans, posts, responses, batches, known_keys, posting.paused_until, posting.commits]:
            each.clear()
        self.enterContext(mock.patch.dict(upkeep.next_look, default=float("inf"), other=float("inf")))

    def deliver(self, event, event_id="event-1", route="/tasks", secret=settings.OPTIONS["SECRET"], attempt=1, last=False, replay=None):
        body, now = json.dumps(event), datetime.now(UTC)
        headers = {"webhook-id": event_id, "webhook-timestamp": str(int(now.timestamp()))}
        headers["webhook-signature"] = Webhook(secret).sign(event_id, now, body)
        headers |= {"webhook-attempt": str(attempt)} | ({"webhook-last-attempt": "true"} if last else {})
        headers |= {} if replay is None else {"webhook-replay": str(replay)}
        return Client(enforce_csrf_checks=True).post(route, body, "application/json", headers=headers)

    def run_job(self, result, **options):
        event = {"type": "tasks.default", "subject": "os.abort", "data": {"id": result.id}}
        return self.deliver(event, **options)

    def run_job_with_late_upkeep(self, result):
        del upkeep.next_look["default"]
        return self.run_job(result)

    def resend(self):
        posts.clear()
        return self.deliver({"type": "tasks.resend", "data": {}})

    def finished_statuses(self):
        statuses = []

        def receiver(task_result, **_):
            statuses.append(task_result.status)

        signals.task_finished.connect(receiver)
        self.addCleanup(signals.task_finished.disconnect, receiver)
        return statuses

    def unposted(self, count, age=timedelta()):
        with mock.patch.object(posting, "post_after_commit"):
            ids = [planned.enqueue(number).id for number in range(count)]
        rows().filter(id__in=ids).update(enqueued_at=F("enqueued_at") - age)
        return ids

    def posted(self):
        return [post["data"]["id"] for post in posts]


class Enqueue(Case):
    def test_only_the_id_is_posted_and_only_after_the_commit(self):
        with transaction.atomic():
            result = planned.enqueue("private")
            with contextlib.suppress(KeyError), transaction.atomic():
                planned.enqueue("undone")
                raise KeyError
            self.assertEqual(posts, [])
        [post] = posts
        headers = post.pop("headers")
        self.assertEqual((post.pop("key"), headers["Authorization"]), (result.id, "Bearer the-key"))
        event = {"type": "tasks.default", "subject": "__main__.planned", "data": {"id": result.id}}
        self.assertEqual((post, rows().count()), (event | {"path": "/api/events/batch"}, 1))
        self.resend()
        self.assertEqual(posts, [])

    def test_a_commit_posts_its_tasks_together_on_a_kept_connection(self):
        with contextlib.suppress(KeyError), transaction.atomic():
            planned.enqueue("undone")
            raise KeyError
        with transaction.atomic():
            with contextlib.suppress(KeyError), transaction.atomic():
                planned.enqueue("undone")
                raise KeyError
            ids = [planned.enqueue(number).id for number in range(30)]
        ids.append(planned.enqueue().id)
        address = batches[0][0]
        self.assertEqual((self.posted(), batches), (ids, [(address, 30), (address, 1)]))
        self.assertEqual(rows().get(id=ids[0]).job_id, f"job-{ids[0]}")
        self.assertEqual(len(posting.commits), 0)

    def test_a_forked_process_has_its_own_connection(self):
        planned.enqueue()
        with mock.patch("os.getpid", return_value=0):
            planned.enqueue()
        self.assertNotEqual(batches[0], batches[1])

    def test_a_commit_leaves_what_takes_too_long_to_the_next_job(self):
        def slowly(*arguments, send=client.send):
            answers = send(*arguments)
            time.sleep(posting.BRIEF_SECONDS)
            return answers

        self.resend()
        with mock.patch.multiple(posting, BATCH=2, send=slowly), self.assertNoLogs("order_events"), transaction.atomic():
            results = [planned.enqueue() for _ in range(5)]
        self.assertEqual(len(posts), 2)
        self.run_job_with_late_upkeep(results[0])
        self.assertEqual(self.posted(), [result.id for result in results])

    def test_a_slow_lookup_of_the_host_counts_toward_the_deadline(self):
        release = threading.Event()
        self.addCleanup(release.set)
        with configured(URL="http://orders.invalid"), mock.patch("socket.getaddrinfo", lambda *_: release.wait(60) and []):
            start = time.monotonic()
            planned.enqueue()
            self.assertLess(time.monotonic() - start, 5)

    def test_arguments_that_the_function_cannot_take_are_refused(self):
        for arguments, keywords in [([1, 2, 3], {}), ([], {}), ([1], {"client": 2})]:
            with self.assertRaisesRegex(TypeError, "decorated_handler cannot take these arguments"):
                decorated_handler.enqueue(*arguments, **keywords)
        self.assertRaises(TypeError, planned.enqueue, context=1)
        self.assertEqual(rows().count(), 0)
        decorated_handler.enqueue(event=1)

    @unittest.skipIf(django.VERSION >= (6,), "only for django-tasks")
    def test_the_next_name_of_the_exception_is_found(self):
        exceptions = importlib.import_module("django_tasks.exceptions")
        self.addCleanup(importlib.reload, compat)
        with mock.patch.dict(vars(exceptions), InvalidTask=KeyError):
            del exceptions.InvalidTaskError
            self.assertIs(importlib.reload(compat).InvalidTask, KeyError)

    def test_invalid_input_raises_before_a_write(self):
        with transaction.atomic():
            for value in [float("nan"), [float("inf")], "a\0", {"\\\0": 1}, "\ud800", object()]:
                self.assertRaises((ValueError, TypeError), planned.enqueue, value)
            options = [{"queue_name": name} for name in ["resend", "timer", "a b", "a,b", "a\n", "*", "", "q" * 250]]
            for each in [*options, {"priority": 1}, {"run_after": timezone.now() + timedelta(3650, 60)}]:
                self.assertRaises(InvalidTask, planned.using, **each)
            with configured(HANDLERS={"tasks.daily": "__main__.planned"}):
                self.assertRaises(InvalidTask, planned.using, queue_name="daily")
            self.assertEqual(rows().count(), 0)

    def test_arguments_arrive_unchanged(self):
        values = ["\\u0000", "Müller 🎉", 1e300, 2**70, {"b": 1, "aa": None, "a": 1.0}]
        self.run_job(planned.enqueue(*values, name=[]))
        self.assertEqual(repr(calls[0][1:]), repr((tuple(values), {"name": []})))

    def test_a_long_path_and_queue_fit(self):
        with mock.patch.object(planned.func, "__module__", "é" * 200):
            planned.using(queue_name="q" * 249).enqueue()
        self.assertEqual((len(posts[0]["type"]), posts[0]["subject"]), (255, "é" * 127))

    def test_run_after_is_the_same_instant_in_each_time_zone(self):
        due = datetime.now(UTC) + timedelta(hours=1)
        for use_tz, value in [(True, due), (False, due), (False, timezone.make_naive(due))]:
            with override_settings(USE_TZ=use_tz), timezone.override("America/Lima"):
                result = planned.using(run_after=value).enqueue()
                self.assertEqual(posts[-1]["at"], due.isoformat())
                rows().update(failed_posts=Row.NEEDS_POST)
                self.resend()
                self.assertEqual([post["at"] for post in posts], [due.isoformat()])
                self.assertEqual(self.run_job(result).status_code, 204)
                rows().delete()
        planned.using(run_after=datetime.min.replace(tzinfo=UTC)).enqueue()
        self.assertNotIn("at", posts[-1])

    def test_a_failure_other_than_422_pauses_all_threads(self):
        def enqueue():
            planned.enqueue()
            connections.close_all()

        for status in [422, 200, 302, 401, 403, 409, 429, 503, None]:
            self.setUp()
            responses.append(status)
            start = time.monotonic()
            with self.assertLogs("order_events", "WARNING") as logs:
                result = planned.enqueue()
            self.assertLess(time.monotonic() - start, 5)
            self.assertIn("tasks.resend", logs.output[0])
            thread = threading.Thread(target=enqueue)
            thread.start()
            thread.join(TIMEOUT)
            self.assertEqual(len(posts), 2 if status == 422 else 1, status)
            self.resend()
            self.assertIn(result.id, self.posted())
        posts.clear()
        with mock.patch("time.monotonic", return_value=time.monotonic() + 10):
            planned.enqueue()
        self.assertEqual(len(posts), 1)

    def test_a_generator_is_refused_because_a_call_would_not_run_it(self):
        self.assertRaises(InvalidTask, task, generator)

    def test_a_url_without_its_scheme_is_reported_and_not_used(self):
        for url in [f"127.0.0.1:{PORT}", f"htps://127.0.0.1:{PORT}", "http://["]:
            self.setUp()
            with configured(URL=url), mock.patch("socket.getaddrinfo", side_effect=OSError) as connect:
                planned.enqueue()
                connect.assert_not_called()
                self.assertEqual([message.id for message in checks.run_checks()], ["order_events.E003"])

    def test_a_warning_has_no_secret(self):
        for options in [{"KEY": "hid\nden"}, {"URL": f"http://user:hidden@127.0.0.1:{reserve()}"}]:
            self.setUp()
            with configured(**options), self.assertLogs("order_events") as logs:
                planned.enqueue("hidden")
            self.assertNotIn("hid", logs.output[0])

    def test_without_autocommit_resend_posts(self):
        transaction.set_autocommit(False)
        result = planned.enqueue()
        transaction.commit()
        transaction.set_autocommit(True)
        self.resend()
        self.assertEqual(self.posted(), [result.id])

    def test_a_router_chooses_the_transaction(self):
        class Router:
            def db_for_write(self, model, **hints):
                return "replica" if model._meta.app_label == "order_events" else None

        with connections["replica"].schema_editor() as editor:
            editor.create_model(rows().model)
        self.addCleanup(lambda: connections["replica"].cursor().execute("DROP TABLE order_events_row"))
        with override_settings(DATABASE_ROUTERS=[Router()]):
            with transaction.atomic(using="replica"):
                result = async_to_sync(planned.aenqueue)()
                self.assertEqual(posts, [])
            self.assertEqual((self.posted(), self.run_job(result).status_code), ([result.id], 204))


class Resend(Case):
    def test_a_refused_row_blocks_no_other(self):
        ids = self.unposted(4)
        responses.extend([429, 422, 201, 503, 503])
        self.assertEqual(self.resend().status_code, 200)
        self.assertEqual(self.posted(), ids * 2)
        new = self.unposted(1)
        self.resend()
        self.assertEqual(self.posted(), ids[2:] + new + ids[:1])

    def test_a_busy_order_service_is_reported_only_if_nothing_can_be_posted(self):
        self.unposted(3, age=timedelta(minutes=10))
        responses.extend([201, 503, 503, 201, 503, 503])
        self.assertEqual(self.resend().status_code, 200)
        # The first task is overdue, and is posted again. A repeat is no sign that new tasks get through.
        self.assertContains(self.resend(), "Explanation 503.", status_code=422)

    def test_a_wrong_key_ends_the_run(self):
        self.unposted(3)
        responses.append(401)
        with mock.patch.object(posting, "BATCH", 1):
            self.assertEqual((self.resend().status_code, len(posts)), (200, 1))

    def test_another_job_does_the_work_only_if_it_is_late(self):
        self.resend()
        ids = self.unposted(1)
        self.run_job_with_late_upkeep(result := planned.enqueue())
        self.assertEqual(self.posted(), [result.id])
        recurring_work("default").update(due=F("due") - 70)
        for _ in range(2):
            self.assertEqual(self.run_job_with_late_upkeep(result).status_code, 204)
            self.unposted(1)
        self.assertEqual(self.posted(), [result.id, *ids])

    def test_of_simultaneous_calls_only_one_posts(self):
        def send_during_another_call(*arguments):
            with mock.patch.object(posting, "send", client.send):
                self.assertContains(self.resend(), "Posted 0")
            return client.send(*arguments)

        ids = self.unposted(2)
        with mock.patch.object(posting, "send", send_during_another_call):
            self.assertContains(self.resend(), "Posted 2")
        self.assertEqual(self.posted(), ids)

    def test_the_due_time_has_whole_seconds_and_needs_no_exact_read(self):
        self.resend()
        work = RecurringWork.named("default", RecurringWork.UPKEEP)
        self.assertEqual(work.due % 1, 0)
        recurring_work("default").update(due=1000.123456789)
        work.due = 1000.12346
        self.assertEqual([work.claim(until=time.time() + 65) for _ in range(2)], [True, False])

    def test_that_work_never_changes_the_response(self):
        self.unposted(1, age=timedelta(minutes=10))
        for status, text in [(401, "Cannot post tasks.default"), (None, "no response")]:
            result = planned.enqueue()
            recurring_work("default").update(due=0)
            responses.append(status)
            start = time.monotonic()
            with self.assertLogs("order_events", "ERROR") as logs:
                self.assertEqual(self.run_job_with_late_upkeep(result).status_code, 204)
            self.assertLess(time.monotonic() - start, 4)
            self.assertIn(text, logs.output[0])
        recurring_work("default").update(due=0)
        with mock.patch.object(upkeep, "work", side_effect=KeyError):
            self.assertEqual(self.run_job_with_late_upkeep(result).status_code, 204)

    def test_only_unfinished_tasks_that_are_overdue_by_five_minutes_to_a_day_are_posted_again(self):
        def posted_task(minutes, **changes):
            result = planned.enqueue()
            rows().filter(id=result.id).update(enqueued_at=timezone.now() - timedelta(minutes=minutes), **changes)
            return result.id

        past = timezone.now() - timedelta(minutes=6)
        overdue = [posted_task(9000, run_after=past), posted_task(1430), posted_task(6, status="RUNNING")]
        for minutes, changes in [(4, {}), (1450, {}), (6, {"status": "FAILED"}), (6, {"status": "SUCCESSFUL"})]:
            posted_task(minutes, **changes)
        posted_task(6, run_after=timezone.now())
        posted_task(6, queue="")
        self.resend()
        self.assertEqual(self.posted(), overdue)

    def test_they_are_posted_in_rotation_and_a_limited_number_per_minute(self):
        ids = self.unposted(5, age=timedelta(minutes=10))
        rows().update(failed_posts=Row.NEEDS_NO_POST)
        minute = time.time() // 60 * 60
        for seconds, expected in [(0, ids[:2]), (59, []), (60, ids[2:4]), (120, [ids[0], ids[4]])]:
            with mock.patch.object(upkeep, "MAX_REPOSTS", 2), clock(minute + seconds):
                self.resend()
            self.assertEqual(self.posted(), expected)

    def test_one_failure_to_post_a_task_again_is_no_alarm(self):
        self.unposted(1, age=timedelta(minutes=10))
        rows().update(failed_posts=Row.NEEDS_NO_POST)
        responses.append(401)
        self.assertContains(self.resend(), "1 failed")

    def test_an_overdue_row_is_reported_once_per_hour(self):
        responses.extend([403] * 5)
        self.unposted(2, age=timedelta(minutes=4))
        self.assertEqual(self.resend().status_code, 200)
        rows().update(enqueued_at=F("enqueued_at") - timedelta(minutes=2))
        self.assertContains(self.resend(), "Explanation 403.", status_code=422)
        for minutes, status in [(59, 200), (2, 422), (0, 200)]:
            rows().update(reported_at=F("reported_at") - timedelta(minutes=minutes))
            self.assertEqual(self.resend().status_code, status)

    def test_new_rows_cannot_hide_an_overdue_one(self):
        self.unposted(1, age=timedelta(minutes=6))
        rows().update(failed_posts=5)
        self.unposted(1)
        responses.append(401)
        self.assertContains(self.resend(), "Explanation 401.", status_code=422)

    def test_only_old_successful_rows_are_deleted(self):
        ids = self.unposted(4, age=timedelta(90))
        for row, status, days in zip(ids, ["SUCCESSFUL", "SUCCESSFUL", "FAILED", "READY"], [31, 29, 31, 31]):
            rows().filter(id=row).update(status=status, finished_at=timezone.now() - timedelta(days))
        self.resend()
        self.assertCountEqual([str(row.id) for row in rows()], ids[1:])


class Run(Case):
    @override_settings(DEBUG=False, ADMINS=[("A", "a@example.com")] if django.VERSION < (6,) else ["a@example.com"])
    @override_settings(EMAIL_BACKEND="django.core.mail.backends.locmem.EmailBackend")
    def test_a_failed_attempt_sends_no_email_to_the_admins(self):
        mail.outbox = []
        plans.append(lambda: throw(KeyError()))
        self.assertEqual((self.run_job(planned.enqueue()).status_code, mail.outbox), (500, []))

    def test_a_task_runs_once_and_outside_all_transactions(self):
        plans.append(lambda: [each.in_atomic_block for each in connections.all()])
        result = planned.enqueue()
        for _ in range(2):
            response = self.run_job(result)
            self.assertEqual((response.status_code, response.content), (204, b""))
        result.refresh()
        self.assertEqual((result.return_value, result.attempts, len(calls)), ([False, False], 1, 1))
        self.assertLessEqual(result.started_at, result.finished_at)

    def test_failures_and_signals(self):
        seen = []

        def receiver(signal, task_result, **_):
            seen.append((names[signal], task_result.status))
            raise RuntimeError("a broken receiver")

        names = {getattr(signals, f"task_{name}"): name for name in ["enqueued", "started", "finished"]}
        for signal in names:
            signal.connect(receiver)
            self.addCleanup(signal.disconnect, receiver)
        result = planned.enqueue()
        errors = [KeyError("a"), SystemExit(1), ValueError("\0\ud800"), PermanentError("no plan")]
        for error, status, state in zip(errors, [500, 500, 500, 422], ["READY", "READY", "READY", "FAILED"]):
            plans.append(functools.partial(throw, error))
            self.assertContains(self.run_job(result), f"__main__.planned: {type(error).__name__}: ", status_code=status)
            result.refresh()
            self.assertEqual((result.status, result.errors[-1].exception_class), (state, type(error)))
        self.assertEqual(result.errors[-1].exception_class_path, "order_events.PermanentError")
        self.assertEqual(self.run_job(result).status_code, 204)
        self.assertEqual([call[0].attempt for call in calls], [1, 2, 3, 4, 5])
        started = ("started", "RUNNING")
        ends = [("finished", "FAILED"), started, ("finished", "SUCCESSFUL")]
        self.assertEqual(seen, [("enqueued", "READY"), *[started] * 4, *ends])

    def test_an_overlapping_attempt_cannot_overwrite_a_success(self):
        for late in [lambda: "late", lambda: throw(KeyError()), lambda: throw(PermanentError())]:
            result = planned.enqueue()
            plans.extend([lambda result=result, late=late: self.run_job(result) and late(), lambda: "first"])
            self.assertEqual(self.run_job(result).status_code, 204)
            self.assertEqual(planned.get_result(result.id).return_value, "first")

    def test_a_late_failure_cannot_reopen_a_task_that_has_ended(self):
        result = planned.enqueue()
        plans.extend([lambda: self.run_job(result, last=True) and throw(KeyError()), lambda: throw(ValueError())])
        self.run_job(result)
        self.assertEqual(planned.get_result(result.id).status, "FAILED")

    def test_a_task_needs_two_updates(self):
        result = planned.enqueue()
        with CaptureQueriesContext(connection) as queries:
            self.run_job(result)
        reads = [] if connection.vendor == "postgresql" else ["SELECT"]
        self.assertEqual([query["sql"].split()[0] for query in queries], [*reads, "UPDATE", "UPDATE"])

    @unittest.skipUnless(os.environ.get("TEST_POSTGRES_URL"), "needs PostgreSQL")
    def test_only_the_start_skips_the_wait_for_the_disk_and_only_without_attempts(self):
        def state():
            with connection.cursor() as cursor:
                cursor.execute("SELECT current_setting('synchronous_commit')")
                return cursor.fetchone()[0], ["synchronous_commit" in each["sql"] for each in queries[:-1]]

        with connection.cursor() as cursor:
            cursor.execute("SET synchronous_commit = on")
        for function, skips in [(planned, [True]), (once, [True, False])]:
            result, plans[:] = function.enqueue(), [state]
            with CaptureQueriesContext(connection) as queries:
                self.run_job(result)
            self.assertEqual(function.get_result(result.id).return_value, ["on", skips])

    def test_the_end_is_stored_although_a_crash_has_undone_the_start(self):
        def undo():
            rows().update(status="READY", started_at=None, last_attempted_at=None, worker_ids=[])

        for end, status in [(lambda: None, "SUCCESSFUL"), (lambda: throw(PermanentError()), "FAILED")]:
            result, plans[:] = planned.enqueue(), [lambda end=end: undo() or end()]
            self.run_job(result)
            result.refresh()
            self.assertEqual((result.status, result.attempts, bool(result.started_at)), (status, 1, True))

    def test_the_last_attempt_ends_the_task_and_a_replay_runs_it_again(self):
        finished = self.finished_statuses()
        result = planned.enqueue()
        plans.append(lambda: throw(KeyError()))
        self.assertEqual(self.run_job(result, attempt=6, last=True).status_code, 500)
        self.assertEqual((planned.get_result(result.id).is_finished, finished), (True, ["FAILED"]))
        self.run_job(result)
        self.assertEqual(finished, ["FAILED", "SUCCESSFUL"])

    def test_the_status_is_stored_after_an_outage_of_the_database(self):
        failures = [OperationalError()] * 4

        def execute(*arguments, execute=models.execute):
            return throw(failures.pop()) if calls and failures else execute(*arguments)

        result = planned.enqueue()
        plans.append(lambda: "stored")
        with mock.patch.object(models, "execute", execute):
            self.run_job(result)
        self.assertEqual(planned.get_result(result.id).return_value, "stored")

    def test_an_exit_names_its_likely_causes(self):
        result = planned.enqueue()
        plans.append(lambda: sys.exit(0))
        self.assertRegex(self.run_job(result).json()["detail"], "SystemExit.*timeout.*sys.exit")
        self.assertRegex(planned.get_result(result.id).errors[0].traceback, "timeout.*sys.exit")

    def test_each_secret_of_a_rotation_is_accepted(self):
        old, new, other = ("whsec_" + letter * 43 + "=" for letter in "AQg")
        with configured(SECRET=f"{old}, {new}\n"):
            statuses = [self.run_job(planned.enqueue(), secret=secret).status_code for secret in (old, new, other)]
        self.assertEqual(statuses, [204, 204, 401])

    def test_nothing_fails_a_task_that_has_returned(self):
        cycle = []
        cycle.append(cycle)
        for value in [object(), float("nan"), "\0", "\ud800", cycle]:
            result = planned.enqueue()
            plans.append(lambda value=value: value)
            self.assertEqual(self.run_job(result).status_code, 204)
            self.assertIsNone(planned.get_result(result.id).return_value)
        result = planned.enqueue()
        plans.append(lambda: connection.connection.close() or "stored")
        self.assertEqual(self.run_job(result).status_code, 204)
        self.assertEqual(planned.get_result(result.id).return_value, "stored")
        plans.append(rows().delete)
        self.assertEqual((self.run_job(planned.enqueue()).status_code, rows().count()), (204, 0))

    def test_a_decorated_coroutine_runs(self):
        result = hidden_coroutine.enqueue()
        self.run_job(result)
        self.assertEqual(hidden_coroutine.get_result(result.id).return_value, "awaited")

    def test_an_unknown_task_is_retried(self):
        result = planned.enqueue()
        for path in ["__main__.renamed", "__main__.not_a_task"]:
            rows().update(path=path)
            self.assertContains(self.run_job(result), path, status_code=500)
        self.assertEqual((calls, rows().get().status, len(rows().get().errors)), ([], "READY", 2))
        self.assertContains(self.deliver({"type": "order.shipped", "data": {}}), "HANDLERS", status_code=500)

    def test_a_job_needs_a_signature_and_a_row(self):
        self.assertEqual(self.run_job(planned.enqueue(), secret="whsec_" + "B" * 32).status_code, 401)
        self.assertEqual(self.client.post("/tasks").status_code, 401)
        for data in [{"id": str(uuid.uuid4())}, {"id": "x"}, {"id": [1]}, {}, None]:
            self.assertEqual(self.deliver({"type": "tasks.default", "data": data}).status_code, 422)
            self.assertRaises(TaskResultDoesNotExist, planned.get_result, (data or {}).get("id"))
        self.assertEqual(calls, [])

    def test_each_alias_has_its_own_secret_and_rows(self):
        secret = "whsec_" + "B" * 32
        other = {"BACKEND": "order_events.backend.Backend", "OPTIONS": settings.OPTIONS | {"SECRET": secret}}
        with override_settings(TASKS=settings.TASKS | {"other": other}):
            result = planned.using(backend="other").enqueue()
            self.assertEqual(self.run_job(result).status_code, 422)
            self.assertEqual(self.run_job(result, route="/other-tasks").status_code, 401)
            self.assertEqual(self.run_job(result, route="/other-tasks", secret=secret).status_code, 204)

    def test_a_handler_runs_once_per_event_and_path_and_stores_no_event(self):
        event = {"type": "tasks.daily", "subject": "private", "data": {"name": "private"}}
        plans.append(lambda: throw(KeyError()))
        with configured(HANDLERS={"tasks.daily": "__main__.planned"}):
            statuses = [self.deliver(event, event_id).status_code for event_id in "aaab"]
        self.assertEqual((statuses, [call[1] for call in calls]), ([500, 204, 204, 204], [(event,)] * 3))
        with configured(HANDLERS={"tasks.daily": "django_shop.tasks.invoice"}):
            self.deliver(event, "a")
        self.assertEqual(rows().count(), 3)
        self.assertNotIn("private", str(list(rows().values())))
        self.assertEqual(self.run_job(calls[0][0].task_result).status_code, 422)


class Retries(Case):
    def attempt(self, result, error, **options):
        plans.append(lambda: throw(error))
        response = self.run_job(result, **options)
        return response.status_code, limited.get_result(result.id).status

    def test_the_last_of_its_attempts_ends_a_task_and_a_replay_gets_all_again(self):
        finished, result = self.finished_statuses(), limited.enqueue()
        ends = [self.attempt(result, ConnectionResetError(), attempt=number) for number in [1, 2, 3] * 2]
        self.assertEqual((ends, finished), ([(500, "READY"), (500, "READY"), (422, "FAILED")] * 2, ["FAILED"] * 2))

    def test_a_killed_attempt_counts_but_one_that_has_not_reached_the_task_does_not(self):
        for starts, expected in [(3, (422, "FAILED", 1)), (0, (204, "SUCCESSFUL", 0))]:
            result, plans[:] = limited.enqueue(), [lambda: None]
            rows().filter(id=result.id).update(status="RUNNING", worker_ids=["killed"] * starts, last_attempted_at=timezone.now())
            status = self.run_job(result, attempt=4).status_code
            self.assertEqual((status, limited.get_result(result.id).status, len(plans)), expected)

    def test_a_job_that_is_sent_again_gets_no_further_run_but_a_replay_does(self):
        result = once.enqueue()
        plans.extend([lambda: throw(KeyError())] * 3)
        for replay, left in [(0, 2), (0, 2), (7, 1), (7, 1), (0, 1), (7, 1)]:
            self.assertEqual((self.run_job(result, replay=replay).status_code, len(plans)), (422, left))
        result.refresh()
        self.assertEqual((result.attempts, [each.exception_class for each in result.errors]), (2, [KeyError] * 2))

    def test_nor_does_one_whose_run_has_not_ended(self):
        result = once.enqueue()
        plans.extend([lambda: self.run_job(result, replay=0).status_code, lambda: "second run"])
        self.run_job(result, replay=0)
        result.refresh()
        self.assertEqual((result.return_value, result.attempts, len(plans)), (422, 1, 1))

    def test_that_run_still_stores_its_error(self):
        result = once.enqueue()
        plans.append(lambda: self.run_job(result, replay=0) and throw(KeyError()))
        self.run_job(result, replay=0)
        self.assertEqual([each.exception_class for each in once.get_result(result.id).errors], [KeyError])

    def test_a_replay_runs_a_task_that_was_killed_before_the_upgrade(self):
        result, plans[:] = once.enqueue(), [lambda: None]
        rows().update(status="RUNNING", worker_ids=["killed"])
        self.assertEqual(self.run_job(result, replay=7).status_code, 204)

    def test_of_two_simultaneous_requests_only_one_runs(self):
        result = once.enqueue()
        stale = models.find(result.id)

        def second_request():
            with mock.patch("order_events.views.find", return_value=stale):
                return self.run_job(result, replay=0).status_code

        plans.extend([second_request, lambda: "second run"])
        self.run_job(result, replay=0)
        self.assertEqual((once.get_result(result.id).return_value, once.get_result(result.id).attempts), (422, 1))

    def test_neither_a_lost_request_nor_a_failed_import_uses_an_attempt(self):
        result = limited.enqueue()
        with mock.patch.object(models, "import_task", side_effect=ImportError):
            self.assertEqual(self.run_job(result, attempt=2).status_code, 500)
        ends = [self.attempt(result, ConnectionError(), attempt=number) for number in [3, 4, 5]]
        self.assertEqual(ends, [(500, "READY"), (500, "READY"), (422, "FAILED")])

    def test_a_postponed_task_uses_no_attempt(self):
        result = once.enqueue()
        for seconds, header in [(3600, "3600"), (0.5, "1"), (-5, "1")]:
            plans.append(lambda seconds=seconds: throw(Postpone(seconds)))
            with self.assertNoLogs(level="WARNING"):
                response = self.run_job(result, last=True, replay=0)
            result.refresh()
            self.assertEqual((response.status_code, response["Retry-After"]), (429, header))
            self.assertEqual((result.status, result.attempts, result.errors), ("READY", 0, []))
        plans.append(lambda: None)
        self.assertEqual(self.run_job(result, replay=0).status_code, 204)

    def test_a_permanent_failure_is_reported_while_the_database_is_down(self):
        def fail_with_the_database():
            no_retries = mock.patch("order_events.running.retry_on_database_error", lambda statement, _: statement())
            outage.enter_context(no_retries)
            outage.enter_context(connection.execute_wrapper(lambda *_: throw(OperationalError())))
            raise KeyError

        plans.append(fail_with_the_database)
        with contextlib.ExitStack() as outage:
            self.assertEqual(self.run_job(limited.enqueue()).status_code, 422)

    def test_another_exception_ends_it_but_an_exit_does_not(self):
        self.assertEqual(self.attempt(limited.enqueue(), KeyError()), (422, "FAILED"))
        self.assertEqual(self.attempt(limited.enqueue(), SystemExit(1)), (500, "READY"))

    def test_the_delay_is_sent_to_the_worker(self):
        plans.extend([lambda: throw(ConnectionError())] * 2)
        self.assertEqual(self.run_job(limited.enqueue())["Retry-After"], "60")
        self.assertNotIn("Retry-After", self.run_job(planned.enqueue()))

    def test_a_worker_with_fewer_attempts_causes_a_warning(self):
        for count, warnings in [(2, 1), (3, 0)]:
            result = limited.enqueue()
            with self.assertLogs("order_events") as logs:
                ends = [self.attempt(result, ConnectionError(), last=number == count) for number in range(1, count + 1)]
            self.assertEqual(ends[-1][1], "FAILED")
            self.assertEqual(sum("only 2 of a task's 3 attempts" in line for line in logs.output), warnings)

    def test_the_decorator_keeps_the_function_and_refuses_mistakes(self):
        self.assertIs(order_events.retry(on=KeyError)(function := lambda: 1), function)
        for options in [{"attempts": 0}, {"attempts": "3"}, {"on": ("KeyError",)}, {"after": -1}, {"after": timedelta()}]:
            self.assertRaises((TypeError, ValueError), order_events.retry, **options)
        self.assertRaisesRegex(TypeError, "below @task", order_events.retry(), planned)


class Schedule(Case):
    def runs(self, expression, time_, start=True):
        """Does the minutely work at a time in ISO 8601. Returns how many runs it has posted."""
        schedule = {"__main__.periodic": expression} if expression else {}
        with configured(SCHEDULE=schedule), clock(datetime.fromisoformat(time_).timestamp()):
            self.resend()
        if start:
            rows().update(status="SUCCESSFUL")
        return len(posts)

    def test_a_period_runs_once_in_the_time_zone_and_the_queue_of_the_task(self):
        times = ["2027-01-04T03:33+09", "2027-01-11T03:29+09", "2027-01-11T03:30+09", "2027-01-11T03:31+09"]
        self.assertEqual([self.runs("30 3 * * mon", each) for each in times], [0, 0, 1, 0])
        self.assertEqual((rows().get().queue, rows().get().arguments), ("reports", "[[], {}]"))

    def test_after_an_outage_only_the_latest_period_runs(self):
        times = ["2027-01-04T00:30Z", "2027-01-05T10:30Z", "2027-01-05T10:31Z", "2027-01-05T11:00Z"]
        self.assertEqual([self.runs("0 * * * *", each) for each in times], [0, 1, 0, 1])

    def day(self, *steps):
        """Each step is an expression and a time in Tokyo. Returns the times at which a run was posted."""
        rows().delete()
        recurring_work("default").delete()
        return [each for expression, each in steps if self.runs(expression, f"2027-01-04T{each}+09")]

    def test_a_version_without_the_entry_takes_no_period_away(self):
        hourly = "0 * * * *"
        steps = [(hourly, "00:58"), (None, "00:59"), (None, "01:00"), (None, "01:04"), (hourly, "01:05"), (hourly, "01:06")]
        self.assertEqual(self.day(*steps), ["01:05"])
        self.assertEqual(self.day(steps[0], (None, "01:57"), (hourly, "01:59")), ["01:59"])
        self.assertEqual(self.day(steps[0], (None, "01:59"), (hourly, "02:30")), [])

    def test_a_change_loses_no_period_and_repeats_none(self):
        old, new = "38 5 * * *", "38 5,17 * * *"
        later = [(new, "05:38:01"), (old, "05:38:30"), (new, "05:39")]
        self.assertEqual(self.day((old, "05:37"), *later), ["05:38:01"])
        self.assertEqual(self.day(*later), ["05:38:01"])
        self.assertEqual(self.day(("0 3 * * *", "11:59"), ("0 9 * * *", "12:00")), [])

    def test_a_process_that_records_no_checks_causes_no_second_run(self):
        """A process of 2.0.0 also deletes the entries that it does not know."""
        entry = recurring_work("default").exclude(rule="")
        for old_process in [lambda: entry.update(checked=None), lambda: entry.update(checked=1), entry.delete]:
            self.assertEqual(self.day(("38 5 * * *", "05:38")), ["05:38"])
            old_process()
            self.assertEqual(self.runs("38 5,17 * * *", "2027-01-04T05:39+09"), 0)

    def test_a_run_that_has_not_started_blocks_others_for_an_hour(self):
        steps = [("0,5 * * * *", "00:00"), ("0,5 * * * *", "00:05"), ("0,5 * * * *", "00:59"), ("5 * * * *", "01:01")]
        for (expression, each), count in zip(steps, [1, 1, 1, 2]):
            self.runs(expression, f"2027-01-04T{each}Z", start=False)
            self.assertEqual(rows().count(), count)

    @override_settings(TIME_ZONE="Europe/Berlin")
    def test_two_versions_with_outages_and_clock_changes(self):
        """Both versions name each tenth minute. The calls cross the end of summer time, and the clock is also set back."""
        for seed in range(6):
            chance = random.Random(seed)
            other = chance.choice([None, "0-59/10 * * * *", "*/5 * * * *"])
            self.day()
            moment = datetime.fromisoformat("2027-10-30T23:00:05Z").timestamp()
            latest = checked = -1
            for _ in range(60):
                expression = chance.choice(["*/10 * * * *", other]) if checked > 0 else "*/10 * * * *"
                count = self.runs(expression, datetime.fromtimestamp(moment, UTC).isoformat())
                if not expression and moment > checked + 3600:
                    break
                if expression:
                    step = 300 if "/5" in expression else 600
                    is_owed, is_allowed = moment // 600 * 600 > latest, moment // step * step > latest
                    self.assertIn(count, range(is_owed, is_allowed + 1), (seed, moment))
                    latest, checked = moment if count else latest, moment
                moment += chance.choice([1, 60, 60, 60, 61, 240, 240, 1500, -200])

    def test_of_two_processes_only_one_enqueues_a_period(self):
        self.runs("* * * * *", "2027-01-04T00:00Z")
        stale = RecurringWork.named("default", "__main__.periodic")
        self.assertEqual(self.runs("* * * * *", "2027-01-04T00:01Z"), 1)
        with mock.patch("order_events.schedule.RecurringWork.named", return_value=stale):
            self.assertEqual(self.runs("* * * * *", "2027-01-04T00:01Z"), 0)

    def test_a_period_that_cannot_be_stored_stays_due_and_blocks_no_other_work(self):
        self.runs("* * * * *", "2027-01-04T00:00Z")
        ids = self.unposted(1)
        with mock.patch.object(models.Row, "insert", side_effect=OperationalError):
            self.runs("* * * * *", "2027-01-04T00:01Z")
        self.assertEqual((self.posted(), self.runs("* * * * *", "2027-01-04T00:01Z")), (ids, 1))

    def test_a_time_of_day_runs_once_when_the_clocks_change(self):
        for use_tz, day, expected in [(True, "2027-03-28", "01:00"), (False, "2027-10-31", "00:30")]:
            midnight = datetime.fromisoformat(f"{day}T00:00Z")
            times = [midnight + timedelta(minutes=minutes) for minutes in range(-30, 150, 10)]
            with override_settings(TIME_ZONE="Europe/Berlin", USE_TZ=use_tz):
                recurring_work("default").delete()
                ran = [f"{each:%H:%M}" for each in times if self.runs("30 2 * * *", each.isoformat())]
            self.assertEqual(ran, [expected])

    @override_settings(TIME_ZONE="Europe/Berlin")
    def test_a_late_run_in_the_repeated_hour_is_not_repeated(self):
        times = ["2027-10-31T02:00+02", "2027-10-31T02:10+01", "2027-10-31T02:11+01", "2027-10-31T02:30+01"]
        self.assertEqual([self.runs("30 2 * * *", each) for each in times], [0, 1, 0, 0])

    def test_a_check_warns_of_a_day_with_a_weekday(self):
        for expression, hints in [("0 6 1-7 * mon", 1), ("0 6 * * mon#1", 0), ("0 6 1 * *", 0)]:
            with configured(SCHEDULE={"__main__.periodic": expression}):
                self.assertEqual(["mon#1" in each.hint and not each.is_serious() for each in checks.run_checks()], [True] * hints)

    def test_a_check_refuses_an_invalid_entry(self):
        entries = [("__main__.periodic", each) for each in ["61 * * * *", "0 0 30 2 *", "* * * * * *", "03:30", None]]
        entries += [(f"__main__.{name}", "* * * * *") for name in ["missing", "not_a_task", "decorated_handler"]]
        for entry in entries:
            with configured(SCHEDULE=dict([entry])):
                self.assertEqual([message.id for message in checks.run_checks()], ["order_events.E004"], entry)
        with configured(SCHEDULE={"__main__.periodic": "30 3 * * mon", "__main__.planned": "*/5 * * * *"}):
            self.assertEqual(checks.run_checks(), [])


class Cancel(Case):
    def test_a_canceled_task_never_runs(self):
        result = planned.enqueue()
        with self.assertNumQueries(1):
            self.assertIs(order_events.cancel(result.id), True)
        for _ in range(2):
            self.assertContains(self.run_job(result), "canceled")
        result.refresh()
        self.assertEqual((calls, result.status, result.errors[-1].exception_class), ([], "FAILED", order_events.Canceled))

    def test_only_a_ready_task_can_be_canceled(self):
        result = planned.enqueue()
        plans.append(lambda: order_events.cancel(result.id))
        self.run_job(result)
        self.assertIs(planned.get_result(result.id).return_value, False)
        self.assertEqual([order_events.cancel(each) for each in [result.id, uuid.uuid4(), "x", None]], [False] * 4)

    def test_a_running_task_ends_with_its_attempt(self):
        def attempt(result, error):
            self.assertIs(order_events.cancel(result.id, running=True), True)
            self.assertEqual(planned.get_result(result.id).status, "RUNNING")
            return error and throw(error)

        canceled = order_events.Canceled
        for error, status, errors in [(None, "SUCCESSFUL", []), (KeyError(), "FAILED", [KeyError, canceled]), (Postpone(9), "FAILED", [canceled])]:
            result = planned.enqueue()
            plans.append(functools.partial(attempt, result, error))
            self.assertLess(max(self.run_job(result, replay=replay).status_code for replay in range(2)), 300)
            result.refresh()
            self.assertEqual((result.status, [each.exception_class for each in result.errors]), (status, errors))
        self.assertEqual((len(calls), order_events.cancel(result.id, running=True)), (3, False))

    def test_a_killed_task_ends_at_its_retry_or_after_the_longest_timeout(self):
        retried, dead, running = results = [planned.enqueue() for _ in range(3)]
        for result, minutes in zip(results, [0, 16, 14]):
            rows().filter(id=result.id).update(status="RUNNING", last_attempted_at=timezone.now() - timedelta(minutes=minutes))
            order_events.cancel(result.id, running=True)
        self.assertContains(self.run_job(retried, attempt=2), "canceled")
        self.resend()
        statuses = [planned.get_result(each.id).status for each in (retried, dead, running)]
        self.assertEqual((statuses, calls), (["FAILED", "FAILED", "RUNNING"], []))

    def test_a_cancellation_just_before_the_end_of_an_attempt_wins(self):
        def cancel_first(*arguments, update=attempts.update_started, **changes):
            order_events.cancel(result.id, running=True)
            return update(*arguments, **changes)

        result, plans[:] = planned.enqueue(), [lambda: throw(Postpone(1))]
        with mock.patch.object(attempts, "update_started", cancel_first):
            self.run_job(result)
        self.run_job(result)
        self.assertEqual((planned.get_result(result.id).status, len(calls)), ("FAILED", 1))

    def test_a_cancellation_just_before_the_start_wins(self):
        result = planned.enqueue()
        stale = models.find(result.id)
        order_events.cancel(result.id)
        with mock.patch("order_events.views.find", return_value=stale):
            self.assertLess(self.run_job(result).status_code, 300)
        self.assertEqual(calls, [])

    def test_a_canceled_task_is_not_posted(self):
        order_events.cancel(*self.unposted(1, age=timedelta(minutes=10)))
        self.resend()
        self.assertEqual(posts, [])


class Operate(Case):
    def log_in(self, *actions):
        user = User.objects.create(username=str(actions), is_staff=True)
        user.user_permissions.set(Permission.objects.filter(codename__in=[f"{action}_row" for action in actions]))
        self.client.force_login(user)

    def act(self, action):
        form = {"action": action, "_selected_action": [row.id for row in rows()], "post": "yes"}
        posts.clear()
        return self.client.post(ADMIN, form, follow=True)

    def test_the_admin_finds_posts_and_deletes(self):
        ids = [planned.enqueue(name=name).id for name in ["Müller", "b", "c", "d"]]
        for row, status in zip(ids, ["READY", "RUNNING", "SUCCESSFUL", "FAILED"]):
            rows().filter(id=row).update(status=status)
        with configured(HANDLERS={"a.b": "__main__.renamed"}):
            self.deliver({"type": "a.b"})
        self.log_in("view")
        for query in ["Müller", ids[0], f"job-{ids[0]}"]:
            [found] = self.client.get(ADMIN, {"q": query}).context_data["cl"].result_list
            self.assertContains(self.client.get(f"{ADMIN}{found.id}/change/"), "Müller")
        self.assertEqual(self.client.get(ADMIN, {"q": ids[0][:8]}).context_data["cl"].result_count, 0)
        self.act("cancel")
        self.act("post_again")
        self.assertEqual((posts, planned.get_result(ids[0]).status), ([], "READY"))
        self.log_in("change", "delete")
        known_keys.remove(ids[0])
        text = self.act("post_again").text
        self.assertRegex(text, "1 of 2 unfinished tasks got a new job. 1 already had one.*orderctl doctor")
        self.assertEqual([post["key"] for post in posts], ids[:2])
        responses.append(401)
        self.assertContains(self.act("post_again"), "Explanation 401.")
        self.resend()
        self.assertCountEqual(self.posted(), ids[:2])
        self.assertContains(self.act("cancel"), "Canceled 3 of 5 tasks.")
        self.assertEqual(planned.get_result(ids[0]).status, "FAILED")
        self.act("delete_selected")
        self.assertEqual(rows().count(), 0)

    def test_the_admin_filters_by_task_and_finds_and_shows_errors(self):
        result, other = planned.enqueue(), periodic.enqueue()
        plans.append(lambda: throw(ValueError('no <b>"Müller"</b> here')))
        self.run_job(result)
        self.log_in("view")
        self.assertContains(self.client.get(ADMIN), "?path=__main__.periodic")
        for query, found in [({"q": '"Müller"</b> here'}, [result.id]), ({"q": "valueerror", "path": "__main__.periodic"}, []), ({"path": "__main__.periodic"}, [other.id])]:
            self.assertEqual([str(row.id) for row in self.client.get(ADMIN, query).context_data["cl"].result_list], found)
        page = self.client.get(f"{ADMIN}{result.id}/change/").text
        self.assertRegex(page, r"(?s)<pre[^>]*>Traceback \(most recent call last\):\n.*no &lt;b&gt;&quot;Müller")

    def test_the_list_shortens_arguments_and_shows_the_job(self):
        result = planned.enqueue("x" * 1_000_000)
        self.log_in("view")
        page = self.client.get(ADMIN)
        self.assertContains(page, f"job-{result.id}")
        self.assertLess(len(page.content), 50_000)

    def test_checks(self):
        def found():
            return [message.id.removeprefix("order_events.") for message in checks.run_checks()]

        no_parameter = "__main__.hidden_coroutine"
        with configured(HANDLERS={"a": "__main__.planned", "b": "__main__.decorated_handler"}):
            self.assertEqual(found(), [])
        for secret in [None, "", "whsec_", settings.OPTIONS["SECRET"] + ","]:
            with configured(SECRET=secret):
                self.assertEqual(found(), ["E001"])
        with configured(HANDLERS={"a": "__main__.not_a_task", "b": "no.module", "c": None, "d": no_parameter}):
            self.assertEqual(found(), ["E002"] * 4)
        with mock.patch.dict(connection.settings_dict, OPTIONS={}):
            self.assertEqual(found(), ["W001"] if connection.vendor == "sqlite" else [])

    def test_the_migrations_match_the_model(self):
        call_command("makemigrations", "order_events", check=True, verbosity=0)


if __name__ == "__main__":
    unittest.main()
