"""Uses canceled jobs, and job ids in pending erasures. The fixtures are in a release's folder `canceled`."""

import contextlib

from harness.basics import eventually
from harness.scenario import receiver
from releases import erasures, jobs
from releases.comparison import assert_kept

TYPE = jobs.TYPES[0]
ADDRESS = "mira@customers.example"


@contextlib.contextmanager
def running(system, status):
    """Runs a webhooks worker whose endpoint responds with the status, and yields the endpoint's requests."""
    with receiver(status) as (address, posts):
        system.settings |= jobs.settings(address, [TYPE]) | {"RETRY_DELAYS": "1h"}
        with system.up("--notification-workers=0", "--workers", "webhooks=1"):
            yield posts


def leave_canceled(system):
    """Cancels a queued job, and a retrying one for which an erasure waits. Returns their states by id."""
    retrying = jobs.post(system, TYPE, "retrying", email=ADDRESS)
    eventually("the job fails", lambda: [entry["state"] for entry in jobs.journey(system, retrying)], ["retrying"])
    system.orderctl("erase", "--email", ADDRESS, codes=(69,))
    system.orderctl("jobs", "cancel", "webhooks", "--id", retrying)
    system.orderctl("scale", "webhooks=0")
    queued = jobs.post(system, TYPE, "queued")
    system.orderctl("jobs", "cancel", "webhooks", "--id", queued)
    events = [retrying, queued]
    eventually("the jobs are finished", lambda: all(state(system, event)["finished"] for event in events))
    assert_stored(system, *events)
    return {event: state(system, event) for event in events}


def state(system, event):
    return system.get(f"/events/{event}/state")


def assert_stored(system, retrying, queued):
    link = system.value("order-service", "SELECT order_id FROM pending_erasures WHERE order_id LIKE 'job %'")
    assert link.endswith(f" {retrying}")
    for event in [retrying, queued]:
        detail = system.value("webhooks", f"SELECT detail FROM event_receipts WHERE event_id = '{event}'")
        assert_kept("Canceled by an operator", detail)


def assert_continued(system, states):
    """No canceled job runs, not even after a replay, and the erasure finds its job, whose event has lost the address."""
    # The worker then handles the events in the order of its queue.
    system.settings["WORKER_CONCURRENCY"] = "1"
    with running(system, 204) as posts:
        assert_stored(system, *states)
        assert_kept(states, {event: state(system, event) for event in states})
        assert system.report("events", "replay", "--to", "webhooks", "--type", TYPE)["replayed"] > 0
        jobs.await_done(system, jobs.post(system, TYPE, "new"))
        assert len(posts) == 1, posts
        eventually("the erasure is complete", lambda: system.orderctl("erase", "--email", ADDRESS), ignoring=AssertionError)
        assert erasures.pending(system) == 0
