"""Django's tasks with follow-ups and a schedule, while all five programs are killed at random. FAULT_SEED varies it."""

import collections
import contextlib
import itertools
import json
import os
import random
import signal
import tempfile
import threading
import time
import unittest
from http.client import HTTPException

from harness.basics import ROOT, TIMEOUT, eventually, http
from harness.django_shop import DjangoTest, Shop
from harness.nodes import Cluster
from harness.ports import reserve
from harness.postgresql import PostgreSQL
from harness.system import PROGRAMS, System

# A new entry of the schedule runs at once, and at least one further period begins in this time.
SECONDS = 90
PROCESSES = 3
SCHEDULE = {"django_shop.fault_tasks.tick": "* * * * *"}
ROWS = "print(json.dumps(list(rows().values('path', 'arguments', 'status', 'enqueued_at')), default=datetime.timestamp))"


class Kills(DjangoTest):
    def setUp(self):
        cluster = self.enterContext(Cluster())
        self.node = cluster.add(1, "127.0.0.1")
        self.database = PostgreSQL(self.enterContext(tempfile.TemporaryDirectory()))
        self.database.start()
        self.addCleanup(self.database.kill)
        self.shop = self.enterContext(Shop(self.database.url, SHOP_SCHEDULE=json.dumps(SCHEDULE)))
        self.node.await_start()
        broker = f"amqp://guest:guest@127.0.0.1:{cluster.amqp}/", f"http://127.0.0.1:{cluster.management}"
        self.system = self.enterContext(System(ROOT, PROGRAMS, None, *broker, self.database.url))
        self.system.settings["HTTP_PORT"] = str(reserve())
        delays = ",".join(["1s"] * 10)
        self.enterContext(self.shop.connected(self.system, delays=delays, concurrency=PROCESSES, processes=PROCESSES))

    def kill_django(self):
        self.shop.kill()
        self.shop.start(PROCESSES)

    def kill_program(self, name):
        with contextlib.suppress(ProcessLookupError):
            os.kill(self.pid(name), signal.SIGKILL)

    def kill_worker(self):
        self.kill_program("tasks")

    def kill_order_service(self):
        self.kill_program("order-service")

    def kill_broker(self):
        self.node.kill()
        self.node.start()
        self.node.await_start()

    def kill_database(self):
        self.database.kill()
        self.database.start()

    def interrupt_task(self, fault):
        """The other tasks are so short that a kill at a random time often meets none."""
        name = f"during-{fault.__name__}"
        self.shop.enqueue(f"held.enqueue({name!r})")
        eventually(f"the task {name} runs", lambda: self.shop.emails(name))
        fault()
        (self.shop.folder / name).touch()

    @contextlib.contextmanager
    def visitors(self):
        """Yields the names whose page has succeeded. Every third page rolls back."""
        confirmed, stop = [], threading.Event()

        def visit():
            for number in itertools.count():
                if stop.wait(0.05):
                    return
                name = f"{'kept' if number % 3 else 'undone'}-{number}"
                with contextlib.suppress(OSError, HTTPException):
                    if http("GET", f"{self.shop.address}/family/{name}").status == 201:
                        confirmed.append(name)

        thread = threading.Thread(target=visit)
        thread.start()
        try:
            yield confirmed
        finally:
            stop.set()
            thread.join(TIMEOUT)

    def test_each_committed_task_runs_and_ends(self):
        generator = random.Random(int(os.environ.get("FAULT_SEED", "1")))
        faults = [self.kill_django, self.kill_worker, self.kill_order_service, self.kill_broker, self.kill_database]
        kills = collections.Counter()
        deadline = time.monotonic() + SECONDS
        with self.visitors() as confirmed:
            for fault in [self.kill_django, self.kill_worker, self.kill_database]:
                self.interrupt_task(fault)
            while time.monotonic() < deadline:
                for fault in generator.sample(faults, len(faults)):
                    time.sleep(generator.uniform(1, 5))
                    fault()
                    kills[fault.__name__] += 1

        def unfinished():
            self.rows = json.loads(self.shop.python(ROWS))
            return collections.Counter(row["status"] for row in self.rows if row["status"] != "SUCCESSFUL")

        eventually("a second period has run", lambda: len(self.shop.emails("tick")) >= 2)
        eventually("all tasks have succeeded", unfinished, {}, pause=2)
        committed = {json.loads(row["arguments"])[0][0] for row in self.rows if row["path"].endswith(".parent")}
        periods = [row["enqueued_at"] // 60 for row in self.rows if row["path"] in SCHEDULE]
        print(f"{len(self.rows)} tasks, {len(confirmed)} pages, {len(periods)} periods, {dict(kills)}")
        self.assertGreater(len(committed), 100)
        self.assertLessEqual({name for name in confirmed if name.startswith("kept")}, committed)
        for kind in ["parent", "child"]:
            self.assertEqual(set(self.shop.emails(kind)), {f"{kind} {name}" for name in committed})
        self.assertEqual([line for line in self.shop.emails("") if "undone" in line], [])
        self.assertGreaterEqual(len(periods), 2)
        self.assertEqual(len(periods), len(set(periods)))
        self.assertEqual(self.system.report("dead-letters", "list", "tasks"), [])


if __name__ == "__main__":
    unittest.main()
