"""Follows the guide Cluster.md on three nodes, then lets nodes fail while orders arrive.

`Tests/Scripts/laboratory cluster` runs all of it on PostgreSQL. Without TEST_POSTGRES_URL, the databases use SQLite.
"""

import json
import os
import signal
import subprocess
import tempfile
import threading
import unittest
import urllib.parse
from pathlib import Path

import pika
from harness.basics import ROOT, eventually, http, process, run
from harness.nodes import Cluster
from harness.scenario import BASELINE, ShopTest
from harness.system import PROGRAMS, System

ORDER = {"items": [{"sku": "flow", "quantity": 1, "price": 1}]}


class Guide(ShopTest):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(Cluster())
        cls.folder, cls.programs = cls.cluster.folder, PROGRAMS
        cls.nodes = [cls.cluster.add(number) for number in (1, 2, 3)]
        for node in cls.nodes:
            node.await_start()
        for node in cls.nodes[1:]:
            node.join(cls.nodes[0])
        addresses = ",".join(f"{node.host}:{cls.cluster.amqp}" for node in cls.nodes)
        run(cls.programs / "orderctl", "broker", "logins", "--into", cls.folder, "--address", addresses, cwd=ROOT)
        cls.nodes[0].run("rabbitmqctl", "import_definitions", cls.folder / "broker/definitions.json")
        cls.urls = (cls.folder / "operator/url").read_text().strip()
        cls.move()
        stop = threading.Event()
        flow = threading.Thread(target=cls.flow, args=[stop])
        flow.start()
        cls.addClassCleanup(flow.join)
        cls.addClassCleanup(stop.set)

    @classmethod
    def move(cls):
        """The system begins with its private broker and SQLite."""
        management = f"http://{cls.nodes[0].host}:{cls.cluster.management}"
        first, postgres = cls.urls.split(",")[0], os.environ.get("TEST_POSTGRES_URL")
        eventually("the operator exists", lambda: "operator" in cls.nodes[0].run("rabbitmqctl", "list_users"))
        system = cls.enterClassContext(System(ROOT, cls.programs, BASELINE, first, management, postgres))
        cls.system = system
        database = system.settings.pop("DATABASE_URL", None)
        del system.settings["RABBITMQ_URL"], system.settings["MANAGEMENT_URL"]
        with system.up():
            system.orderctl("stock", "flow", "--name", "Flow", "--set", "1000000")
            system.await_journey(system.request("POST", "/orders", ORDER).body["order"]["id"], 3)
            system.orderctl("audit")
        for service in ["order-service", "inventory", "notification", "analytics"] if database else []:
            system.orderctl("database", "copy", "--from", f"sqlite:{system.directory}/{service}.db", "--to", database)
        system.settings |= {"RABBITMQ_URL": cls.urls, "MANAGEMENT_URL": management}
        system.settings |= {"DATABASE_URL": database} if database else {}
        run(cls.programs / "orderctl", "topology", "apply", env=system.settings, cwd=ROOT)
        cls.enterClassContext(system.up())
        assert "CLEAN: 0 missing" in system.orderctl("audit")

    @classmethod
    def flow(cls, stop):
        while not stop.wait(0.25):
            cls.system.request("POST", "/orders", ORDER)

    def tearDown(self):
        stopped = [node for node in self.nodes if node.process.poll() is not None]
        for node in stopped:
            node.start()
        for node in stopped:
            node.await_start()
        eventually("doctor finds no problem", lambda: self.command("doctor").returncode, 0)
        audit = self.command("audit")
        self.assertEqual(audit.returncode, 0, audit.stdout + audit.stderr)

    def dead_letter(self, sku, **members):
        order = self.place(items=[{"sku": sku, "quantity": 1, "price": 1}], **members)
        eventually("it is a dead letter", lambda: "dead-lettered" in json.dumps(self.order(order)))
        return order

    def succeeds(self, *arguments):
        result = self.command(*arguments)
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        return result.stdout

    def backup(self):
        return self.command("backup", tempfile.mkdtemp(dir=self.folder), **self.system.settings)

    def page(self, path="/"):
        address = urllib.parse.urlsplit(self.system.state["dashboard"])
        return http("GET", address._replace(path=path).geturl()).body

    def test_first_node_down_or_drained(self):
        first = self.nodes[0]
        self.dead_letter("missing-1")
        for leave in [lambda: first.run("rabbitmq-upgrade", "drain"), first.kill]:
            leave()
            eventually("doctor names the node", lambda: f"node {first.name}" in self.command("doctor").stdout)
            doctor = self.command("doctor").stdout
            self.assertRegex(doctor, r"inventory.dead +\d+ dead letter")
            self.assertNotIn("rabbitmq-plugins", doctor)
            self.assertIn("CLEAN: 0 missing", self.succeeds("audit"))

    def test_no_leader(self):
        self.dead_letter("missing-2", email="kim@shop.example")
        for node in self.nodes[1:]:
            node.kill()
        eventually("the dashboard names the outage", lambda: "it has no leader" in self.page())
        self.assertNotIn("Everything is working", self.page())
        self.assertNotIn("No dead letters", self.page("/failures"))
        commands = [["dead-letters", "list", "inventory"], ["erase", "--email", "kim@shop.example"], ["services"]]
        backup = self.backup()
        for result in [*(self.command(*arguments) for arguments in commands), backup]:
            self.assertEqual(result.returncode, 69, result.stdout + result.stderr)
            self.assertIn("inventory.dead", result.stderr.splitlines()[-1])
            self.assertNotRegex(result.stdout, "No dead letters|is complete")
        self.assertTrue(list(Path(backup.args[-1]).glob("order-service.*")))
        self.assertNotIn("no dead letters", self.command("doctor").stdout)

    def test_frozen_node(self):
        self.assertIn("Order service", self.page())
        self.nodes[1].send(signal.SIGSTOP)
        try:
            eventually("the dashboard names the outage", lambda: "a node may be frozen" in self.page())
            self.assertNotIn("No dead letters", self.page("/failures"))
        finally:
            self.nodes[1].kill()

    def test_node_dies_during_replay(self):
        node, url = self.nodes[2], self.urls.split(",")[2]
        orders = [self.dead_letter("missing-3") for _ in range(12)]
        self.succeeds("stock", "missing-3", "--name", "Desk", "--set", "100")
        settings = self.system.settings | {"RABBITMQ_URL": url, "UP_DIRECTORY": self.system.directory}
        settings.setdefault("DATABASE_URL", f"sqlite:{self.system.directory}/inventory.db")

        def workers():
            return {service["name"]: service["workers"] for service in self.system.report("services")}["inventory"]

        replay = ["dead-letters", "replay", "inventory", "--error", "missing-3", "--rate", "1", "--rabbitmq-url", url]
        with (
            process([self.programs / "inventory-worker"], "inventory-worker consume", settings, ROOT),
            subprocess.Popen([self.programs / "orderctl", *replay], env=settings, cwd=ROOT) as command,
        ):
            eventually("both workers count", workers, 2)
            self.await_status(orders[2], "reserved")
            node.kill()
            command.kill()
            eventually("only the connected worker counts", workers, 1)
        self.assertIn("missing-3", self.succeeds("dead-letters", "list", "inventory"))
        self.assertIn("CLEAN: 0 missing", self.succeeds("audit"))
        self.assertIn("is complete", self.backup().stdout)

    def test_consumer_of_a_dead_leader_is_not_counted(self):
        """A service in another language, which has no marker queue, reconnects to another node."""
        urls = self.urls.split(",")
        # The leader is on the node that declares the queue.
        run(self.programs / "orderctl", "topology", "apply", "python", "--rabbitmq-url", urls[2], cwd=ROOT)

        def consume(url):
            connection = pika.BlockingConnection(pika.URLParameters(url))
            connection.channel().basic_consume("python", lambda *_: None)
            return connection

        def workers():
            services = json.loads(self.command("services", "--json").stdout)
            return {service["name"]: service.get("workers") for service in services}["python"]

        lost = consume(urls[2])
        self.assertEqual(workers(), 1)
        self.nodes[2].kill()
        with consume(urls[1]):
            counted = eventually("a worker is counted", workers)
        del lost
        self.nodes[2].start()
        self.nodes[2].await_start()
        eventually("it is retired", lambda: self.command("services", "retire", "python", "--force").returncode, 0)
        self.assertEqual(counted, 1)

    def test_replaced_node(self):
        old = self.nodes.pop()
        old.kill()
        self.nodes[0].run("rabbitmqctl", "forget_cluster_node", old.name)
        new = self.cluster.add(4, host=old.host)
        self.nodes.append(new)
        new.await_start()
        new.join(self.nodes[0])
        remedy = f"rabbitmq-queues grow {new.name} all"
        eventually("doctor warns", lambda: remedy in self.command("doctor").stdout.replace("'", ""))
        self.nodes[0].run(*remedy.split())
        self.assertNotIn("rabbitmq-queues", self.command("doctor").stdout)


if __name__ == "__main__":
    unittest.main(verbosity=2)
