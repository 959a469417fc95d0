"""Uses the stored types of the HTTP service `invoices`. The fixtures are in a release's folder `removed`."""

from harness.basics import eventually
from releases import delays, invoices, jobs


def leave_queued(system):
    """Leaves a job in the queue, whose type the service will not have at its next start. Returns its id."""
    jobs.await_done(system, jobs.post(system, delays.TYPE, "done"))
    eventually("the types are stored", lambda: system.number("invoices", "SELECT COUNT(*) FROM job_types"))
    system.orderctl("scale", "invoices=0")
    queued = jobs.post(system, delays.TYPE, "queued")
    eventually("the job is published", lambda: system.number("order-service", "SELECT COUNT(*) FROM outbox"), 0)
    return {"queued": queued}


def assert_continued(system, ids):
    """The leases have expired, so only `job_types` shows that the job was meant for the service."""
    system.execute("invoices", "DELETE FROM handler_leases; DELETE FROM service_leases;")
    with invoices.running(system, 200):

        def letters():
            return [letter["id"] for letter in system.report("dead-letters", "list", "invoices")]

        eventually("the job is a dead letter", letters, [ids["queued"]])
