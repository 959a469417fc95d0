"""Uses delayed events and a periodic job of the HTTP service `invoices`. The fixtures are in a release's folder `invoices`."""

import datetime

from harness.basics import eventually
from releases import jobs
from releases.comparison import assert_kept

TYPE = "invoice.paid"
PERIODIC_TYPE = "invoices.report"


def soon():
    """A whole minute that follows the recording, and precedes every test."""
    time = datetime.datetime.now(datetime.UTC) + datetime.timedelta(minutes=3)
    return time.strftime("%Y-%m-%dT%H:%M:00.000Z")


def schedule(due):
    return f"{PERIODIC_TYPE}={due[11:16]}"


def leave_waiting(system, due):
    """Leaves a run and an event that wait for the time, a canceled event, and one that waits for years."""
    events = {}
    for name, delay in {"overdue": {"at": due}, "canceled": {"at": due}, "waiting": {"after": "3650d"}}.items():
        request = {"type": TYPE, "subject": name, "data": {"invoice": 7}} | delay
        events[name] = {"request": request, "id": system.request("POST", "/events", request, name).body["event"]["id"]}
    assert system.request("DELETE", f"/events/{events['canceled']['id']}").status == 204
    for event in events.values():
        event["state"] = state(system, event)
    [run] = eventually("the run is stored", lambda: waiting_runs(system))
    assert run["due_at"] == due, run
    return {"due": due, "run": run["id"], "events": events}


def state(system, event):
    return system.get(f"/events/{event['id']}/state")


def waiting_runs(system):
    scheduled = system.report("jobs", "list", "invoices", "--state", "scheduled")
    return [job for job in scheduled if job["type"] == PERIODIC_TYPE]


def assert_continued(system, recorded, posts):
    """The time has passed since the recording, so the event and the missed run follow, but not the canceled event."""
    events = recorded["events"]
    jobs.await_done(system, events["overdue"]["id"])
    jobs.await_timer(system, recorded["run"])
    for name in ["canceled", "waiting"]:
        again = system.request("POST", "/events", events[name]["request"], name)
        assert_kept(events[name]["id"], again.body["event"]["id"])
        assert_kept(events[name]["state"], state(system, events[name]))
    system.orderctl("jobs", "run", "invoices", "--id", events["waiting"]["id"])
    jobs.await_done(system, events["waiting"]["id"])
    expected = [{"subject": name, "data": {"invoice": 7}} for name in ["overdue", "waiting"]]
    assert_kept(expected, [body for _, body in posts if body["type"] == TYPE])
    # Once a day, the next run is due during this test.
    assert [body["timestamp"] for _, body in posts if body["type"] == PERIODIC_TYPE].count(recorded["due"]) == 1, posts
    eventually("the next run", lambda: [run["due_at"][10:] for run in waiting_runs(system)], [recorded["due"][10:]])
