"""Uses job results and leases. The fixtures are in a release's folder `jobs`."""

import base64
import contextlib
import time

from harness.basics import eventually
from harness.scenario import receiver
from harness.system import NO_WORKERS
from releases.comparison import assert_kept

SERVICES = ["order-service", "webhooks"]
TYPES = ["export.requested", "import.requested"]


@contextlib.contextmanager
def running(system, types):
    """Runs the order service, and a webhooks worker that handles these types."""
    with receiver() as (address, _):
        system.settings |= settings(address, types)
        with system.up(*NO_WORKERS, "--workers", "webhooks=1"):
            yield


def settings(endpoint, types):
    return {
        "EVENT_TYPES": ",".join(TYPES),
        "ENDPOINT_URL": endpoint,
        "ENDPOINT_SECRET": f"whsec_{base64.b64encode(bytes(32)).decode()}",
        "ENDPOINT_EVENTS": ",".join(types),
    }


def leave_results(system):
    """Runs a job of each type, and returns their results by id."""
    ids = [post(system, kind, kind) for kind in TYPES]
    for event in ids:
        await_done(system, event)
    assert system.number("webhooks", "SELECT COUNT(*) FROM handler_leases") == len(TYPES)
    assert service_leases(system) == len(TYPES)
    return {event: journey(system, event) for event in ids}


def service_leases(system):
    return system.number("webhooks", "SELECT COUNT(*) FROM service_leases WHERE service = 'webhooks'")


def post(system, kind, key, **data):
    return system.request("POST", "/events", {"type": kind, "subject": "march", "data": data}, key).body["event"]["id"]


def journey(system, event):
    return system.get(f"/events/{event}")["journey"]


def await_done(system, event):
    eventually(f"the result of {event}", lambda: [entry["state"] for entry in journey(system, event)], ["done"])


def await_timer(system, timer):
    """A timer is not in the event log, so it is unknown until it has a result."""
    eventually("the timer has a result", lambda: system.request("GET", f"/events/{timer}").status, 200)
    await_done(system, timer)


def assert_continued(system, results, has_service_leases):
    """The results stay. The new worker lacks a handler, so it passes on those events while a stored lease is renewed."""

    def renew():
        for table in ["handler_leases", "service_leases"]:
            system.execute("webhooks", f"UPDATE {table} SET renewed_ms = {int(time.time() * 1000)};")

    def is_passed_on():
        renew()
        metrics = system.get("/metrics", "webhooks").splitlines()
        return any('outcome="postponed"' in line and not line.endswith(" 0") for line in metrics)

    if has_service_leases:
        renew()
    started = int(time.time() * 1000)
    with running(system, TYPES[:1]):
        # Workers of 2.0.0 read this table during a deploy.
        fresh = f"SELECT COUNT(*) FROM handler_leases WHERE type = '{TYPES[0]}' AND renewed_ms > {started}"
        eventually("the old table has the lease", lambda: system.number("webhooks", fresh), 1)
        assert_kept(results, {event: journey(system, event) for event in results})
        await_done(system, post(system, TYPES[0], "handled"))
        if has_service_leases:
            post(system, TYPES[1], "passed-on")
            eventually("the event is passed on", is_passed_on)
            assert_kept(len(TYPES), service_leases(system))
