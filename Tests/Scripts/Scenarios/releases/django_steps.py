"""The steps of django_table.py that run inside Django. The recorded rows contain the paths of these tasks."""

import json
import os
import traceback
from datetime import UTC, datetime, timedelta
from functools import partial
from unittest import mock

from django.conf import settings
from django.db import connection
from django.test import Client
from django_shop.tasks import task
from order_events import PermanentError, posting, schedule, upkeep
from order_events.compat import task_backends
from order_events.models import rows
from standardwebhooks import Webhook

ORDER_CREATED = {"type": "order.created", "subject": "march", "data": {}}
is_recording = False


@task
def act(name, **_):
    """During the recording, the name decides how the attempt ends. Afterward, each attempt succeeds."""
    if not is_recording:
        print(name)
    elif name == "retrying":
        raise ConnectionError("the mail server is down")
    elif name == "failed":
        raise PermanentError("the customer is deleted")
    elif name == "running":
        os._exit(0)
    return {"sent": [name, 1e20]}


@task
def handle(_):
    act.call("handled")


@task
def report():
    """The periodic task."""


def run_schedule():
    """Prints the numbers of stored entries and of runs that were due, and deletes the runs."""
    # The name of the model depends on the release.
    with connection.cursor() as cursor:
        cursor.execute("SELECT COUNT(*) FROM order_events_timer WHERE backend = 'default' AND rule <> ''")
        print(cursor.fetchone()[0])
    settings.OPTIONS["SCHEDULE"] = {report.module_path: "* * * * *"}
    schedule.enqueue_due_runs(task_backends["default"])
    print(rows().filter(path=report.module_path).delete()[0])


def deliver(event, event_id):
    settings.OPTIONS["HANDLERS"] = {ORDER_CREATED["type"]: handle.module_path}
    body, now = json.dumps(event), datetime.now(UTC)
    headers = {"webhook-id": event_id, "webhook-timestamp": str(int(now.timestamp()))}
    headers["webhook-signature"] = Webhook(settings.OPTIONS["SECRET"]).sign(event_id, now, body)
    return Client().post("/tasks", body, "application/json", headers=headers).status_code


def run_job(row_id):
    return deliver({"type": "tasks.default", "data": {"id": str(row_id)}}, str(row_id))


# The frames would put the paths of the recording machine into the fixtures.
@mock.patch.object(traceback, "format_exception", partial(traceback.format_exception, limit=0))
@mock.patch.dict(upkeep.next_look, default=float("inf"))
def leave_rows():
    global is_recording
    is_recording = True
    act.enqueue("posted", text="Grüße", numbers={"z": 1e20, "a": None})
    act.using(run_after=datetime.now(UTC) + timedelta(days=3000), queue_name="reports").enqueue("delayed")
    assert rows().filter(id=act.enqueue("canceled").id).cancel() == 1
    run_schedule()
    assert not rows().unposted().exists(), "a post has timed out during the recording"
    with mock.patch.object(posting, "post_after_commit"):
        act.enqueue("unposted")
    assert deliver(ORDER_CREATED, "event-1") == 204
    # The last task ends the process.
    for name, status in {"successful": 204, "retrying": 500, "failed": 422, "running": None}.items():
        assert run_job(act.enqueue(name).id) == status


def print_results():
    members = "id status args kwargs backend worker_ids enqueued_at started_at last_attempted_at finished_at"
    results = {}
    for row in rows().order_by("enqueued_at"):
        result = task_backends["default"].get_result(str(row.id))
        results[result.args[0] if result.args else "handled"] = {
            **{name: getattr(result, name) for name in members.split()},
            "task": [result.task.module_path, result.task.queue_name, result.task.run_after],
            "errors": [[error.exception_class_path, error.traceback] for error in result.errors],
            "return_value": result.return_value if result.status == "SUCCESSFUL" else None,
        }
    print(json.dumps(results, default=str))


def resend():
    # The recorded rows get older every day, and this job deletes successful ones after 30 days.
    rows().filter(finished_at__isnull=False).update(finished_at=datetime.now(UTC))
    # It also posts overdue ones again, but only on their first day.
    rows().update(enqueued_at=datetime.now(UTC))
    assert deliver({"type": "tasks.resend", "data": {}}, "resend-1") == 200


def deliver_all():
    """Delivers the job of each row again. Each task that runs prints its name."""
    assert deliver(ORDER_CREATED, "event-1") == 204
    for row in rows().exclude(queue=""):
        assert run_job(row.id) == (200 if row.canceled_at else 204)
