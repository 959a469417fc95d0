"""The backend for Django inside one process, with a server that gives the order service's rare responses."""

import contextlib
import functools
import json
import logging
import os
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
from harness.basics import ROOT, TIMEOUT
from harness.ports import reserve

folder = tempfile.TemporaryDirectory()
PORT = reserve()
sys.path += [f"{ROOT}/Sources/Django", f"{ROOT}/Tests/Programs/Servers"]
os.environ |= {"DJANGO_SETTINGS_MODULE": "django_shop.settings", "SHOP_FOLDER": folder.name}
os.environ |= {"ORDER_SERVICE_URL": f"http://127.0.0.1:{PORT}/api/", "ORDER_SERVICE_KEY": "the-key\n"}
os.environ |= {"http_proxy": f"http://127.0.0.1:{reserve()}", "no_proxy": ""}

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
from django.db import connection, connections, transaction
from django.db.models import F
from django.test import Client, TransactionTestCase, override_settings
from django.utils import timezone
from order_events import PermanentError, posting
from order_events.compat import InvalidTask, TaskResultDoesNotExist, signals
from order_events.models import rows
from standardwebhooks import Webhook

calls, plans, posts, responses = [], [], [], []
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


def generator():
    yield


def throw(error):
    raise error


def configured(**options):
    default = settings.TASKS["default"]
    return override_settings(TASKS={"default": default | {"OPTIONS": default["OPTIONS"] | options}})


class OrderService(BaseHTTPRequestHandler):
    """Responds with the next status of `responses`, or else with 201. `None` sends a response very slowly."""

    def do_POST(self):
        event = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        posts.append(event | {"headers": self.headers, "path": self.path})
        status = responses.pop(0) if responses else 201
        for byte in b"" if status else b"HTTP/1.1 201":
            self.wfile.write(bytes([byte]))
            time.sleep(0.8)
        self.send_response(status or 201)
        self.send_header("Location", "/elsewhere")
        self.end_headers()
        self.wfile.write(json.dumps({"detail": f"Explanation {status}."}).encode())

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
        for each in [calls, plans, posts, responses, posting.paused_until]:
            each.clear()

    def deliver(self, event, event_id="event-1", route="/tasks", secret=settings.OPTIONS["SECRET"]):
        body, now = json.dumps(event), datetime.now(UTC)
        headers = {"webhook-id": event_id, "webhook-timestamp": str(int(now.timestamp()))}
        headers["webhook-signature"] = Webhook(secret).sign(event_id, now, body)
        return Client(enforce_csrf_checks=True).post(route, body, "application/json", headers=headers)

    def run_job(self, result, **options):
        event = {"type": "tasks.default", "subject": "os.abort", "data": {"id": result.id}}
        return self.deliver(event, **options)

    def resend(self):
        posts.clear()
        return self.deliver({"type": "tasks.resend", "data": {}})

    def unposted(self, count, age=timedelta()):
        with mock.patch.object(transaction, "on_commit"):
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
        self.assertEqual((headers["Idempotency-Key"], headers["Authorization"]), (result.id, "Bearer the-key"))
        event = {"type": "tasks.default", "subject": "__main__.planned", "data": {"id": result.id}}
        self.assertEqual((post, rows().count()), (event | {"path": "/api/events"}, 1))
        self.resend()
        self.assertEqual(posts, [])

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
                rows().update(failed_posts=0)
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
            with configured(URL=url), mock.patch("socket.create_connection", side_effect=OSError) as connect:
                planned.enqueue()
                connect.assert_not_called()
                self.assertEqual([message.id for message in checks.run_checks()], ["order_events.E003"])

    def test_a_warning_has_no_secret(self):
        for options in [{"KEY": "hid\nden"}, {"URL": "http://user:hidden@127.0.0.1"}]:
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
        responses.extend([422, 503, 429])
        self.assertEqual(self.resend().status_code, 200)
        self.assertEqual(self.posted(), [*ids[:3], *ids[2:]])
        new = self.unposted(1)
        self.resend()
        self.assertEqual(self.posted(), new + ids[:2])

    def test_a_rate_limit_is_reported_only_if_nothing_can_be_posted(self):
        self.unposted(3, age=timedelta(minutes=10))
        responses.extend([201, 429, 429, 429])
        with mock.patch.object(posting, "post_pending", lambda rows, seconds, post=posting.post_pending: post(rows, 1)):
            self.assertEqual(self.resend().status_code, 200)
            self.assertContains(self.resend(), "Explanation 429.", status_code=422)

    def test_a_wrong_key_ends_the_run(self):
        self.unposted(3)
        responses.append(401)
        self.assertEqual((self.resend().status_code, len(posts)), (200, 1))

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
        for query in ["Müller", ids[0]]:
            [found] = self.client.get(ADMIN, {"q": query}).context_data["cl"].result_list
            self.assertContains(self.client.get(f"{ADMIN}{found.id}/change/"), "Müller")
        self.assertEqual(self.client.get(ADMIN, {"q": ids[0][:8]}).context_data["cl"].result_count, 0)
        self.act("post_again")
        self.assertEqual(posts, [])
        self.log_in("change", "delete")
        self.assertContains(self.act("post_again"), "Posted 2 of 2 unfinished tasks. A task whose job exists")
        self.assertEqual([post["headers"]["Idempotency-Key"] for post in posts], ids[:2])
        responses.append(401)
        self.assertContains(self.act("post_again"), "Explanation 401.")
        self.resend()
        self.assertCountEqual(self.posted(), ids[:2])
        self.act("delete_selected")
        self.assertEqual(rows().count(), 0)

    def test_checks(self):
        def found():
            return [message.id.removeprefix("order_events.") for message in checks.run_checks()]

        no_parameter = "__main__.hidden_coroutine"
        with configured(HANDLERS={"a": "__main__.planned", "b": "__main__.decorated_handler"}):
            self.assertEqual(found(), [])
        for secret in [None, "", "whsec_"]:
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
