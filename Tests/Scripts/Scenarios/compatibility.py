"""Checks the current programs against the interfaces of the baseline, and against the data of a release.

usage: compatibility.py FUNCTION [RELEASE]
"""

import email.utils
import json
import sys
from collections import Counter

from harness.basics import eventually, load, run
from harness.scenario import BASELINE
from harness.system import NO_WORKERS, PROGRAMS, RELEASES, WORKERS, System
from releases import (
    amounts,
    baskets,
    behavior,
    canceled,
    django_table,
    erasures,
    interfaces,
    invoices,
    jobs,
    payments,
    removed,
    statuses,
    timers,
)
from releases.changes import assert_deliberate
from releases.comparison import assert_kept, differences

# The names of the orders are those of `record_data` in record.py.
SOLD = {"sold", "repeat", "sold-unreported", "queued", "unpublished"}
REJECTED = {"rejected", "rejected-unreported"}


def commands():
    missing = lines(RELEASES / "commands.txt") - interfaces.commands(PROGRAMS)
    assert_deliberate("commands", [f"removed: {line}" for line in missing])


def declarations():
    changes = interfaces.breaking_changes(lines(RELEASES / "declarations.txt"), interfaces.declarations(PROGRAMS))
    assert_deliberate("declarations", changes)


def same_behavior():
    with System.current(BASELINE) as system:
        seen = behavior.observe(system, "ReadmeService")
    assert_deliberate("behavior", differences(load(BASELINE / "behavior.json"), seen))


def same_baskets():
    with System.current(BASELINE) as system, system.up():
        seen = baskets.observe(system)
    assert_deliberate("baskets", differences(load(BASELINE / "baskets.json"), seen))


def backup(release):
    with System.current(BASELINE) as system:
        folder = release / system.engine
        restore_backup(system, folder)
        with system.up():
            baskets.await_idle(system)
            assert_kept(load(folder / "restored.json"), baskets.contents(system))
            assert len(list((system.directory / "mail/new").iterdir())) == 1, "only the queued order gets an email"


def restore_backup(system, folder):
    run("tar", "--extract", "--no-same-owner", "--file", folder / "backup.tar.gz", "-C", system.directory)
    system.restore_backup(system.directory / "backup")


def timers_and_posted_events(release):
    with System.current(BASELINE) as system:
        orders = system.restore(release / "timers")
        timers.assert_continued(system, orders)
    with System.current(BASELINE) as system:
        # A restore is much faster if the queues exist. `backup` covers an empty broker.
        system.broker("POST", "definitions/{}", load(release / "timers/topology.json"))
        restore_backup(system, release / "timers" / system.engine)
        timers.assert_continued(system, orders)


def payments_and_services(release):
    with System.current(BASELINE) as system:
        state = system.restore(release / "payments")
        payments.assert_continued(system, state)
    with System.current(BASELINE) as system:
        system.broker("POST", "definitions/{}", load(release / "payments/topology.json"))
        restore_backup(system, release / "payments" / system.engine)
        payments.assert_continued(system, state)


def pending_erasures(release):
    with System.current(BASELINE) as system:
        state = system.restore(release / "erasures")
        erasures.assert_continued(system, state)
    with System.current(BASELINE) as system:
        system.broker("POST", "definitions/{}", load(release / "erasures/topology.json"))
        restore_backup(system, release / "erasures" / system.engine)
        erasures.assert_continued(system, state)


def job_results_and_leases(release):
    has_service_leases = "service_leases" in (release / "jobs/sqlite/webhooks.sql").read_text(encoding="utf-8")
    with System.current(BASELINE) as system:
        state = system.restore(release / "jobs")
        jobs.assert_continued(system, state, has_service_leases)
    with System.current(BASELINE) as system:
        system.broker("POST", "definitions/{}", load(release / "jobs/topology.json"))
        restore_backup(system, release / "jobs" / system.engine)
        jobs.assert_continued(system, state, has_service_leases)


def canceled_jobs(release):
    with System.current(BASELINE) as system:
        state = system.restore(release / "canceled")
        canceled.assert_continued(system, state)
    with System.current(BASELINE) as system:
        system.broker("POST", "definitions/{}", load(release / "canceled/topology.json"))
        restore_backup(system, release / "canceled" / system.engine)
        canceled.assert_continued(system, state)


def http_service(release):
    with System.current(BASELINE) as system:
        ids = system.restore(release / "invoices")
        invoices.assert_continued(system, ids)
    with System.current(BASELINE) as system:
        system.broker("POST", "definitions/{}", load(release / "invoices/topology.json"))
        restore_backup(system, release / "invoices" / system.engine)
        invoices.assert_continued(system, ids)


def removed_types(release):
    with System.current(BASELINE) as system:
        ids = system.restore(release / "removed")
        removed.assert_continued(system, ids)
    with System.current(BASELINE) as system:
        system.broker("POST", "definitions/{}", load(release / "removed/topology.json"))
        restore_backup(system, release / "removed" / system.engine)
        removed.assert_continued(system, ids)


def odd_amounts(release):
    with System.current(BASELINE) as system:
        system.settings |= payments.SETTINGS
        state = system.restore(release / "amounts")
        amounts.assert_continued(system, state)
    with System.current(BASELINE) as system:
        system.settings |= payments.SETTINGS
        system.broker("POST", "definitions/{}", load(release / "amounts/topology.json"))
        restore_backup(system, release / "amounts" / system.engine)
        amounts.assert_continued(system, state)


def order_statuses(release):
    with System.current(BASELINE) as system:
        state = system.restore(release / "statuses")
        statuses.assert_continued(system, state)
    with System.current(BASELINE) as system:
        system.broker("POST", "definitions/{}", load(release / "statuses/topology.json"))
        restore_backup(system, release / "statuses" / system.engine)
        statuses.assert_continued(system, state)


def django_tasks(release):
    with System.current(BASELINE) as system:
        django_table.assert_continued(system, system.restore(release / "django"))


def data(release):
    with System.current(BASELINE) as system:
        orders = Orders(system, release)
        with system.up("--workers", "loyalty=1"):
            orders.assert_stored()
            orders.await_sold(SOLD)
            orders.await_statuses(dict.fromkeys(SOLD, "reserved") | dict.fromkeys(REJECTED, "rejected"))
            orders.await_audit(dead=1)
            units = sum(order["quantity"] for order in orders.placed.values())
            assert_kept(units, system.number("loyalty", "SELECT SUM(points) FROM points"))
            system.orderctl("topology", "check")

            delivery = system.request("POST", "/stock/77", {"add": 5, "name": "Shelf"}, "delivery", "inventory")
            assert_kept({"name": "Shelf", "stock": 5}, delivery.body)
            letter = {"error": "unknown product 4242", "reason": "permanent", "attempts": 1}
            assert_kept([letter], system.report("dead-letters", "list", "inventory"))
            orders.replay_dead_letter()
            orders.await_sold(SOLD | {"dead"})

            # The old receipts prevent a second effect.
            for service in WORKERS:
                orders.replay(service, "order.created")
            orders.await_sold(SOLD | {"dead"})
            orders.await_audit()
            mails = orders.mails()
            assert mails.pop("rejected-unreported") in [1, 2]
            assert mails == {"sold-unreported": 1, "queued": 1, "unpublished": 1}, mails


def old_orders(release):
    with System.current(BASELINE) as system:
        orders = Orders(system, release)
        expected = dict.fromkeys(SOLD, "reserved") | dict.fromkeys(REJECTED, "rejected") | {"dead": "accepted"}
        with system.up(*NO_WORKERS):
            orders.await_statuses({name: expected[name] for name in expected.keys() - {"queued", "unpublished"}})
            orders.await_statuses({"unpublished": "accepted"})
            orders.cancel("queued")
        with system.up():
            orders.await_statuses(expected | {"queued": "canceled"})
            assert_kept(3, len(system.get("/orders?customer_id=1001")["orders"]))
            assert_kept(2, len(system.get("/orders?status=rejected")["orders"]))
            sold = SOLD - {"queued"}
            orders.await_audit(dead=1)
            orders.await_counted(sold | {"dead", "rejected"}, rejected=1, canceled=1)
            for _ in range(2):
                orders.replay("analytics", "inventory.rejected")
                orders.await_counted(sold | {"dead"}, rejected=2, canceled=1)

            orders.cancel("rejected", status=409)
            for name in ["sold", "sold", "dead"]:
                orders.cancel(name)
            orders.await_audit(dead=1)
            orders.replay_dead_letter()
            orders.await_audit()
            orders.await_sold(sold - {"sold"})
            orders.await_counted(sold - {"sold"}, rejected=2, canceled=3)
            orders.await_statuses(expected | dict.fromkeys(["queued", "sold", "dead"], "canceled"))
            assert_kept({"sold": 1, "dead": 1}, orders.mails())
            cohorts = {row["cohort"]: row["orders"] for row in system.report("stats")["cohorts"]}
            assert_kept({"first": 2, "repeat": 1}, cohorts)


def expired_orders(release):
    with System.current(BASELINE) as system:
        orders = Orders(system, release)
        # What `event.retention` does to the three oldest orders.
        last = orders.placed["rejected"]["id"]
        system.execute("order-service", f"DELETE FROM journey WHERE order_id <= '{last}';")
        system.execute("order-service", f"DELETE FROM events WHERE subject <= '{last}';")
        with system.up():
            orders.await_sold(SOLD)
            orders.await_statuses(dict.fromkeys(["sold", "repeat", "rejected"], "unknown"))
            orders.cancel("repeat")
            orders.cancel("rejected")
            orders.await_audit(dead=1, is_pruned=True)
            orders.await_sold(SOLD - {"repeat"})
            orders.await_counted(SOLD - {"repeat"} | {"dead"}, rejected=1, canceled=2)


def first_format(release):
    with System.current(BASELINE) as system:
        orders = Orders(system, release)
        with system.up():
            orders.assert_stored()
            orders.await_statuses({"sold": "reserved", "rejected": "rejected", "unpublished": "reserved"})
            for service in WORKERS:
                orders.replay(service, "order.created")
            orders.await_audit()
            orders.await_sold({"sold", "unpublished"})
            assert orders.mails() == {"unpublished": 1}, orders.mails()
            orders.replay("analytics", "inventory.rejected")
            orders.cancel("sold")
            orders.await_audit()
            orders.await_sold({"unpublished"})
            orders.await_counted({"unpublished"}, rejected=1, canceled=1)


class Orders:
    """The recorded orders of a release, restored into a system."""

    def __init__(self, system, release):
        self.system = system
        self.recorded = system.restore(release)
        self.placed = {name: order["response"]["order"] for name, order in self.recorded.items()}

    def get(self, name):
        return self.system.get(f"/orders/{self.placed[name]['id']}")

    def cancel(self, name, status=200):
        response = self.system.request("POST", f"/orders/{self.placed[name]['id']}/cancel")
        assert response.status == status, response

    def replay(self, service, event_type):
        def handled():
            return behavior.handled_events(self.system.get("/metrics", service))

        before = handled()
        count = self.system.report("events", "replay", "--to", service, "--type", event_type)["replayed"]
        assert count > 0
        eventually(f"{service} has handled the replay", lambda: handled() >= before + count)

    def replay_dead_letter(self):
        self.system.orderctl("stock", "4242", "--add", "10", "--name", "Standing Desk")
        self.system.orderctl("dead-letters", "replay", "inventory")

    def mails(self):
        """The number of emails per order since the upgrade."""
        mails = (email.message_from_bytes(path.read_bytes()) for path in (self.system.directory / "mail/new").iterdir())
        return Counter(email.utils.parseaddr(mail["To"])[1].split("@")[0] for mail in mails)

    def assert_stored(self):
        for name, order in self.recorded.items():
            again = self.system.request("POST", "/orders", order["request"], name)
            assert_kept(
                [201, "true", order["response"]], [again.status, again.headers["Idempotent-Replay"], again.body]
            )
            assert_kept(422, self.system.request("POST", "/orders", order["request"] | {"price": 1}, name).status)
            journey = order.get("journey", [])
            assert_kept(journey, self.get(name)["journey"][: len(journey)])
        # The status in a response is that of the moment when the order was placed.
        stored = [{name: order[name] for name in order.keys() - {"status"}} for order in self.placed.values()]
        assert_kept(stored[::-1], self.system.get("/orders")["orders"])

    def await_statuses(self, expected):
        eventually("the statuses", lambda: {name: self.get(name)["status"] for name in expected}, expected)

    def await_sold(self, names):
        """Each order has a product of its own."""

        def sold():
            stock = self.system.get("/stock", "inventory")
            return {row["product_id"]: units for row in stock if (units := row["delivered"] - row["stock"])}

        orders = [self.placed[name] for name in names]
        eventually("the units sold", sold, {order["product_id"]: order["quantity"] for order in orders})

    def await_counted(self, names, **numbers):
        orders = [self.placed[name] for name in names]
        expected = numbers | {
            "orders": len(orders),
            "units": sum(order["quantity"] for order in orders),
            "revenue": round(sum(order["total"] for order in orders), 2),
        }
        # With `since`, the figures come from other tables.
        for path in ["/stats", "/stats?since=2020-01-01T00:00:00Z"]:

            def totals(path=path):
                return [{name: row[name] for name in expected} for row in self.system.get(path, "analytics")["totals"]]

            eventually(path, totals, [expected])
            products = {row["product_id"]: row["revenue"] for row in self.system.get(path, "analytics")["products"]}
            assert products == {order["product_id"]: order["total"] for order in orders}, products

    def await_audit(self, dead=0, is_pruned=False):
        """Waits until the audit is clean and only dead letters are unfinished. Without all events, it checks no sums."""

        def rest():
            report = json.loads(self.system.orderctl("audit", "--json", codes=(0, 1)))
            unfinished = [line.split(": ")[1] for line in report["unfinished"]]
            return report["clean"], unfinished + report["findings"] + ([] if is_pruned else report["not_judged"])

        eventually("the audit is clean", rest, (True, ["dead"] * dead))


def lines(path):
    return set(path.read_text(encoding="utf-8").splitlines())


if __name__ == "__main__":
    globals()[sys.argv[1]](*(RELEASES / name for name in sys.argv[2:]))
