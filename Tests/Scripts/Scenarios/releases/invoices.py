"""Uses the HTTP service `invoices`. The fixtures are in a release's folder `invoices`."""

import contextlib

from harness.basics import eventually
from harness.scenario import receiver
from harness.system import NO_WORKERS
from releases import delays, jobs
from releases.comparison import assert_kept

SERVICES = ["order-service", "invoices"]
TYPE = "invoice.requested"
TIMER = {"key": "remind-7", "after": "3650d", "data": {"invoice": 7}}


@contextlib.contextmanager
def running(system, status, timers=(), due=None, events=(TYPE,)):
    """Runs the service with a handler that responds with the status and the timers, and yields the handler's requests.

    With `due`, the service also handles the events of `delays`, and has a daily job at that time of day.
    """
    with receiver(status, {"detail": "Invoice 7", "timers": timers}) as (address, posts):
        folder = system.directory / "settings"
        folder.mkdir(exist_ok=True)
        endpoint = {"mode": "jobs", "url": address, "events": ",".join(events), "secret": "whsec_" + "A" * 32}
        if due:
            endpoint |= {"events": f"{TYPE},{delays.TYPE}", "schedule": delays.schedule(due)}
        lines = ["endpoint:", *(f"  {name}: {value}" for name, value in endpoint.items())]
        (folder / "invoices-worker.yaml").write_text("\n".join(lines) + "\n", encoding="utf-8")
        system.settings |= {"CONFIG_DIRECTORY": folder, "TZ": "UTC"}
        with system.up(*NO_WORKERS):
            yield posts


def leave_timer(system):
    """Runs a job that sets a timer. Returns the ids of both."""
    done = jobs.post(system, TYPE, "done")
    jobs.await_done(system, done)
    return {"done": done, "timer": system.value("invoices", "SELECT id FROM event_timers")}


def leave_dead_letter(system):
    dead = jobs.post(system, TYPE, "dead")
    eventually("the job fails", lambda: [entry["state"] for entry in jobs.journey(system, dead)], ["dead-lettered"])
    return {"dead": dead}


def assert_continued(system, ids):
    # 1.10.0 had no delayed events or periodic jobs.
    delayed = ids.get("delayed")
    with running(system, 200, due=delayed["due"] if delayed else None) as posts:
        assert_kept([{"state": "done", "detail": "Invoice 7"}], jobs.journey(system, ids["done"]))
        letter = {"error": "the endpoint returned 422: Invoice 7", "attempts": 1}
        assert_kept([letter], system.report("dead-letters", "list", "invoices"))
        system.orderctl("jobs", "run", "invoices", "--id", ids["timer"])
        jobs.await_timer(system, ids["timer"])
        system.orderctl("dead-letters", "replay", "invoices")
        eventually("the replay is done", lambda: jobs.journey(system, ids["dead"])[-1]["state"], "done")
        timer = {"type": "invoices.timer", "subject": "march", "key": TIMER["key"], "data": TIMER["data"]}
        bodies = [body for _, body in posts if body["type"] not in [delays.TYPE, delays.PERIODIC_TYPE]]
        assert_kept([timer, {"type": TYPE, "subject": "march"}], bodies)
        if delayed:
            delays.assert_continued(system, delayed, posts)
