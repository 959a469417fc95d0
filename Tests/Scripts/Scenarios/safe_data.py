"""What is kept with an order, what `erase` reaches, and what `restore` deletes and keeps erased."""

import hashlib
import json
import os
import shlex
import unittest

from harness.basics import eventually
from harness.jobs import JobsTest

PARCEL = {"carrier": "Post", "tracking_number": "0034-A", "tracking_url": "https://post.example/0034-A"}


class Data(JobsTest):
    def setUp(self):
        super().setUp()
        self.system.settings["EVENT_TYPES"] = "payment.completed"

    def reserved(self, **members):
        order = self.place(**members)
        self.await_status(order, "reserved")
        return order

    def ship(self, order, parcel):
        response = self.system.request("POST", f"/orders/{order}/ship", parcel)
        self.assertEqual(response.status, 200, response.body)
        return response.body

    def parcel(self, order):
        return {name: value for name, value in self.order(order).items() if name in PARCEL}

    def expire_events(self):
        eventually("all are published", lambda: self.system.number("order-service", "SELECT COUNT(*) FROM outbox"), 0)
        self.system.execute("order-service", "DELETE FROM events")

    def erase(self, *arguments):
        """Repeats the command while events are in queues."""
        return eventually("the erasure", lambda: self.system.orderctl("erase", *arguments), ignoring=AssertionError)

    def erase_until_nothing_is_pending(self, address):
        def pending():
            self.erase("--email", address)
            return self.system.number("order-service", "SELECT COUNT(*) FROM pending_erasures")

        eventually("a run finds the queues empty", pending, 0)

    def test_the_tracking_number_outlives_its_event_until_it_is_erased(self):
        with self.handler("uvicorn"), self.up():
            self.start_standard_workers()
            own, gift = self.reserved(email="ann@example.com"), self.reserved(email="bob@example.com")
            self.ship(own, PARCEL)
            self.ship(gift, {"tracking_number": "0035-B", "tracking_url": "https://post.example/?to=ann@example.com"})
            self.expire_events()
            self.assertEqual(self.parcel(own), PARCEL)
            self.assertNotIn("0034-A", json.dumps([self.system.get(f"/orders/{own}"), self.system.get("/orders")]))
            self.assertIn("0034-A", self.system.orderctl("show", own, "--personal"))
            self.assertIn("0034-A", self.dashboard(f"orders/{own}"))
            self.assertNotIn("ignored", self.ship(own, PARCEL))

            self.erase("--email", "ann@example.com")
            self.assertEqual(self.parcel(own), {"carrier": "Post"})
            self.assertEqual(self.parcel(gift)["tracking_number"], "0035-B")
            self.assertNotRegex(self.system.dump("order-service"), "0034-A|ann@")

    def test_the_upgrade_copies_the_tracking_number_from_the_log(self):
        with self.up(events="invoice.requested"):
            self.system.orderctl("scale", "inventory=1")
            # The metadata has a member of the same name, and characters that PostgreSQL's JSON parser refuses.
            order = self.reserved(metadata={"carrier": "Other", "note": "\0 \\u0000"})
            plain = self.reserved()
            self.ship(order, PARCEL)
            self.ship(plain, {})
        if "tracking_number text" in self.system.dump("order-service").lower():
            changes = [f"ALTER TABLE orders DROP COLUMN {name}" for name in PARCEL]
            changes.append("DELETE FROM schema_migrations WHERE name = 'order-parcels-1'")
            self.system.execute("order-service", ";".join(changes))
        with self.up(events="invoice.requested"):
            self.assertEqual([self.parcel(order), self.parcel(plain)], [PARCEL, {}])

    def test_erase_stops_at_a_paid_order_that_is_not_shipped(self):
        with self.up(events="invoice.requested"):
            self.start_standard_workers()
            order = self.reserved(customer_id="K-1", name="Ann Byron")
            self.post("payment.completed", {}, order)
            refused = self.command("erase", "--customer", "K-1")
            self.assertEqual((refused.returncode, self.order(order).get("name")), (1, "Ann Byron"))
            self.assertRegex(refused.stderr, "1 paid order .* --force")
            self.assertIn("--force", self.system.orderctl("erase", "--customer", "K-1", "--dry-run"))
            self.erase("--customer", "K-1", "--force")
            self.assertNotIn("name", self.order(order))

    def test_with_fulfillment_erase_stops_at_an_unpaid_order(self):
        self.system.settings |= {"SHIPPING_MANUAL": "true", "EVENT_TYPES": "order.reserved,payment.completed,payment.refunded"}
        with self.up("--workers", "fulfillment=1", events="invoice.requested"):
            self.start_standard_workers()
            order = self.reserved(customer_id="K-1", name="Ann Byron")
            refused = self.command("erase", "--customer", "K-1")
            self.assertEqual((refused.returncode, self.order(order).get("name")), (1, "Ann Byron"))
            self.assertRegex(refused.stderr, "1 open order .* --force.* services retire fulfillment")
            self.assertIn("--force", self.system.orderctl("erase", "--customer", "K-1", "--dry-run"))
            self.system.orderctl("cancel", order)
            self.erase("--customer", "K-1")
            self.assertNotIn("name", self.order(order))

    def test_erase_reaches_the_results_of_jobs(self):
        def result(text, **members):
            return {"body": {"detail": text} | members}

        def receipts():
            return sorted(each["detail"] for each in self.system.get("/receipts", "invoice")["receipts"])

        with self.handler("uvicorn"), self.up():
            self.start_standard_workers()
            timer = {"key": "reminder", "after": "0s", "data": result("Reminded Ann Byron")}
            order = self.place(email="ann@example.com", metadata=result("Billed Ann Byron", timers=[timer]))
            self.check(self.job(email="ann@example.com", metadata=result("Sent to Ann Byron")))
            self.check(self.job(**result("Sent to Bob Stone")))
            self.await_receipts(4)
            eventually("the journey", lambda: json.dumps(self.order(order)["journey"]).count("Ann Byron"), 2)
            self.system.execute(
                "invoice",
                "INSERT INTO event_receipts VALUES ('expired', 'done', 'To Ann@example.com, joann@example.com', 0)",
            )

            # The first run erases the address by which the jobs were found, but does not reach their receipts.
            self.system.orderctl("scale", "invoice=0")
            self.system.orderctl("erase", "--email", "ann@example.com", codes=(69,))
            self.system.orderctl("scale", "invoice=1")
            self.erase("--email", "ann@example.com")
            self.assertEqual(receipts(), ["Sent to Bob Stone", "To [erased], joann@example.com"] + ["[erased]"] * 3)
            self.assertNotIn("Ann Byron", self.system.dump("order-service") + self.system.dump("invoice"))
            self.erase_until_nothing_is_pending("ann@example.com")
            self.await_clean_audit()

    def test_a_later_run_reaches_the_receipts_that_erase_has_missed(self):
        def details():
            return [each["detail"] for each in self.system.get("/receipts", "loyalty")["receipts"]]

        def erase(address):
            self.erase("--email", address)
            hashed = hashlib.sha256(address.encode()).hexdigest()
            self.assertNotRegex(self.system.dump("order-service"), f"{address}|{hashed}")

        with self.up("--workers", "loyalty=1", events="invoice.requested"):
            self.start_standard_workers()
            self.reserved(customer_id="K-1", email="eve@example.com")
            self.reserved(customer_id="K-2", email="bob@example.com")
            eventually("the receipts", lambda: len(details()), 2)
            self.system.orderctl("scale", "loyalty=0")
            self.reserved(customer_id="K-1", email="eve@example.com")

            # One event has a receipt, and the other one is still queued.
            erase("eve@example.com")
            self.system.orderctl("scale", "loyalty=1")
            eventually("the third receipt", lambda: len(details()), 3, ignoring=OSError)
            erase("eve@example.com")
            self.assertEqual(sorted(each == "[erased]" for each in details()), [False, True, True])
            self.erase_until_nothing_is_pending("eve@example.com")

    def test_restore_counts_all_that_is_newer_than_the_backup(self):
        with self.handler("uvicorn"), self.up():
            self.system.orderctl("scale", "inventory=1")
            shipped, canceled = self.reserved(), self.reserved()
            self.post("payment.completed", {}, canceled)
            self.job()
            early, _ = self.delay("3d"), self.delay("3d")
            backup = self.backup("backup")

            self.system.orderctl("jobs", "run", "invoice", "--id", early)
            self.first_call(id=early)
            self.post("payment.completed", {}, shipped)
            self.ship(shipped, {})
            self.system.orderctl("cancel", canceled)
            self.job()
            self.delay("3d")
        restore = ["restore", backup, "--directory", self.system.directory]
        refused = self.command(*restore, **self.system.settings)
        self.assertEqual(refused.returncode, 1)
        self.assertIn("deletes 1 payment, 1 shipment, 1 cancellation and 2 jobs newer than the backup.", refused.stderr)
        report = json.loads(self.command(*restore, "--force", "--json", **self.system.settings).stdout)
        self.assertEqual([report[f"deleted_{kind}"] for kind in ["orders", "payments", "jobs"]], [0, 1, 2])

    def backup(self, name):
        self.system.orderctl("backup", self.folder / name, **self.system.settings, PATH=os.environ["PATH"])
        return self.folder / name

    def restore(self, backup):
        arguments = ["restore", backup, "--force", "--directory", self.system.directory]
        return self.command(*arguments, **self.system.settings)

    def test_erased_customers_stay_erased_after_a_restore(self):
        def mails():
            return [path.read_text() for path in (self.system.directory / "mail/new").iterdir()]

        self.system.settings["NOTIFICATION_TRANSPORT"] = "file"
        with self.up(events="invoice.requested"):
            self.start_standard_workers()
            ann = {"customer_id": "K-1", "email": "ann@example.com", "name": "Ann Byron"}
            self.ship(self.reserved(**ann), PARCEL)
            self.place(**ann, items=[{"sku": "NO-SUCH", "quantity": 1, "price": 1}])
            eventually("the dead letter", lambda: self.system.report("dead-letters", "list", "inventory"))
            self.system.orderctl("scale", "notification=0")
            queued = self.reserved(customer_id="guest", email="bob@example.com", metadata={"street": "Mill Lane"})
            other = self.reserved(customer_id="guest", email="eve@example.com")
            backup = self.backup("backup")
            self.system.execute("order-service", "CREATE UNIQUE INDEX obstacle ON orders (is_erased)")
            faulty = self.backup("faulty")
            self.system.execute("order-service", "DROP INDEX obstacle")
            self.system.orderctl("scale", "notification=1")
            self.erase("--customer", "K-1")
            self.erase("--email", "bob@example.com")
        for path in (self.system.directory / "mail/new").iterdir():
            path.unlink()

        # This restore fails after it has replaced the databases, and before it has erased anything.
        self.assertIn("incomplete", self.restore(faulty).stderr)
        self.assertIn("Ann Byron", self.system.dump("order-service"))

        output = self.restore(backup).stdout
        self.assertNotRegex(self.system.dump("order-service"), "Ann Byron|Mill Lane|0034-A")
        commands = [shlex.split(line)[2:] for line in output.splitlines() if line.startswith("  orderctl erase")]
        people = [["--customer=K-1", "--email=ann@example.com"], ["--email=bob@example.com"]]
        self.assertEqual([command[2:] for command in commands], people)
        with self.up(events="invoice.requested"):
            [letter] = self.system.report("dead-letters", "list", "inventory")
            shown = self.system.orderctl("dead-letters", "show", "inventory", "--id", letter["id"])
            self.assertNotRegex(shown, "Ann Byron|ann@")
            self.start_standard_workers()
            for order in [queued, other]:
                eventually("the journey", lambda order=order: "notification" in json.dumps(self.order(order)["journey"]))
            self.assertEqual({"eve@example.com" in mail for mail in mails()}, {True})
            for command in commands:
                self.erase(*command)
            self.assertNotRegex(self.system.dump("order-service"), "ann@|bob@|restore_erased")
            self.assertEqual(self.order(other)["email"], "eve@example.com")
            self.await_clean_audit()

    def test_an_erasure_outlives_a_backup_without_the_order_but_not_a_damaged_database(self):
        with self.up(events="invoice.requested"):
            self.start_standard_workers()
            earlier = self.backup("earlier")
            self.reserved(customer_id="K-1", name="Ann Byron")
            later = self.backup("later")
            self.erase("--customer", "K-1")
        self.assertNotRegex(self.restore(earlier).stdout, "orderctl erase")
        self.assertIn("--customer=K-1", self.restore(later).stdout)
        self.assertNotIn("Ann Byron", self.system.dump("order-service"))

        self.system.execute("order-service", "DROP TABLE orders")
        self.assertIn("erasures and deliveries after the backup again", self.restore(later).stdout)


if __name__ == "__main__":
    unittest.main()
