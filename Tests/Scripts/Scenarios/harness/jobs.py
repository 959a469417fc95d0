"""A system with the HTTP service `invoice`, whose handler is Tests/Programs/Servers/job_handler.py."""

import contextlib
import datetime
import json
import os
import re
import signal
import sqlite3
import subprocess
import sys
import tempfile
import uuid
from pathlib import Path

from harness.basics import ROOT, TIMEOUT, eventually, http, run
from harness.ports import reserve
from harness.scenario import ShopTest
from harness.system import NO_WORKERS, PROGRAMS, System

SECRET = "whsec_" + "A" * 32
TYPE = "invoice.requested"


def seconds(text):
    return datetime.datetime.fromisoformat(text).timestamp()


def from_now(seconds):
    time = datetime.datetime.now(datetime.UTC) + datetime.timedelta(seconds=seconds)
    return time.isoformat(timespec="milliseconds").replace("+00:00", "Z")


class JobsTest(ShopTest):
    """Each test has a system of its own."""

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.program = self.folder / "invoice-worker"
        self.program.symlink_to(PROGRAMS / "webhooks-worker")
        self.port = reserve()
        for table in ["calls (json)", "effects (id PRIMARY KEY, key, response)", "repairs (id)", "plans (type, json)"]:
            self.sql(f"CREATE TABLE {table}")
        self.system = self.enterContext(self.new_system())

    def new_system(self):
        return System.current(None)

    def configure(self, delays="none", concurrency=1, **endpoint):
        url, events = f"http://127.0.0.1:{self.port}/", "order.created,invoice.requested"
        endpoint = {"mode": "jobs", "url": url, "secret": SECRET, "events": events} | endpoint
        lines = ["endpoint:", *(f"  {key}: {value}" for key, value in endpoint.items() if value)]
        lines += ["retry:", f"  delays: {delays}"]
        if concurrency != 1:
            lines += ["worker:", f"  concurrency: {concurrency}"]
        (self.folder / "invoice-worker.yaml").write_text("\n".join(lines) + "\n")

    def up(self, *arguments, **settings):
        self.configure(**settings)
        self.system.settings["CONFIG_DIRECTORY"] = self.folder
        return self.system.up("--program", self.program, *NO_WORKERS, *arguments)

    @contextlib.contextmanager
    def handler(self, server, **settings):
        """Ends the server with SIGKILL."""
        arguments = {
            "gunicorn": ["-w2", "--timeout=200", "--no-control-socket", f"-b127.0.0.1:{self.port}", "job_handler:wsgi"],
            "uvicorn": [f"--port={self.port}", "job_handler:api"],
        }
        child = subprocess.Popen(
            [sys.executable, "-B", "-m", server, "--log-level=critical", *arguments[server]],
            cwd=ROOT / "Tests/Programs/Servers",
            env=os.environ | settings | {"HANDLER_DATABASE": self.folder / "handler.db", "ENDPOINT_SECRET": SECRET},
            process_group=0,
        )
        try:
            eventually("the handler responds", lambda: http("GET", f"http://127.0.0.1:{self.port}/"), ignoring=OSError)
            yield
        finally:
            os.killpg(child.pid, signal.SIGKILL)
            child.wait(TIMEOUT)

    def sql(self, statement, *values):
        with contextlib.closing(sqlite3.connect(self.folder / "handler.db", timeout=TIMEOUT)) as database, database:
            return [row[0] for row in database.execute(statement, values)]

    def calls(self, **members):
        return [call for call in map(json.loads, self.sql("SELECT * FROM calls")) if members.items() <= call.items()]

    def first_call(self, **members):
        return eventually(f"a call with {members}", lambda: self.calls(**members))[0]

    def plan(self, kind, **plan):
        """Says what the handler does with the jobs of a type that has no data, such as a periodic one."""
        self.sql("INSERT INTO plans VALUES (?, ?)", kind, json.dumps(plan))

    def job(self, **plan):
        return self.post("invoice.requested", plan)

    def request(self, key=None, **members):
        return self.system.request("POST", "/events", {"type": TYPE} | members, key or str(uuid.uuid4()))

    def delay(self, after, **members):
        response = self.request(after=after, **members)
        self.assertEqual(response.status, 201, response.body)
        return response.body["event"]["id"]

    def scheduled(self, *arguments):
        return self.system.report("jobs", "list", "--state", "scheduled", *arguments)

    def age_announcements(self):
        """For the order service, the last worker has then stopped an hour ago."""
        where = "WHERE name = 'invoice'"
        record = json.loads(self.system.value("order-service", f"SELECT record FROM services {where}"))
        record["announced_at"] = from_now(-3600)
        record["announced_types"] = dict.fromkeys(record["announced_types"], record["announced_at"])
        update = f"UPDATE services SET record = '{json.dumps(record)}', at_ms = at_ms - 3600000 {where};"
        self.system.execute("order-service", update)

    def await_clean_audit(self):
        eventually("the audit", lambda: "CLEAN" in self.system.orderctl("audit"), ignoring=AssertionError)

    def check(self, job, state="done", attempts=1, detail=""):
        path = f"/events/{job}/state?service=invoice"
        eventually(f"{job} has finished", lambda: self.system.get(path)["finished"])
        [outcome] = self.system.get(path)["services"]
        self.assertEqual((outcome["state"], outcome["attempt"]), (state, attempts), outcome)
        if detail:
            self.assertIn(detail, self.system.orderctl("events", "show", job))
        numbers = [int(call["headers"]["webhook-attempt"]) for call in self.calls(id=job)]
        self.assertEqual(numbers, list(range(1, attempts + 1)))

    def count(self, table):
        return self.system.number("invoice", f"SELECT COUNT(*) FROM {table}")

    def await_receipts(self, count):
        eventually("the receipts", lambda: self.count("event_receipts"), count)

    def readiness(self):
        return self.system.request("GET", "/health/ready", service="invoice")

    def state(self, job):
        return self.system.get(f"/events/{job}/state?service=invoice")["services"][0]["state"]

    def dashboard(self, path="", form=None):
        """Gets a page, or posts a form."""
        address, token = self.system.state["dashboard"].split("?token=")
        headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/x-www-form-urlencoded"}
        return http("POST" if form else "GET", address + path, form, headers).body

    def findings(self, check):
        return [each for each in json.loads(self.command("doctor", "--json").stdout) if each["check"] == check]

    def worker_pid(self, name="invoice"):
        [pid] = [each["pid"] for each in self.system.state["processes"] if name in each["name"]]
        return pid

    def metric(self, name, service="order-service"):
        """The sum of the series with this name, of which at least one must exist."""
        values = re.findall(rf"(?m)^{name}(?:{{.*}})? (\S+)$", self.system.get("/metrics", service))
        self.assertTrue(values, name)
        return sum(map(float, values))

    def log(self):
        return (self.system.directory / "up.log").read_text()

    def start_standard_workers(self):
        self.system.orderctl("scale", "inventory=1", "notification=1", "analytics=1")

    def use_movable_clock(self):
        """Returns a function that sets the clock of all programs ahead by some seconds. Call it before `up`."""
        ahead = self.folder / "ahead"
        run("gcc", "-shared", "-fPIC", "-o", self.folder / "clock.so", ROOT / "Tests/Programs/Servers/clock_ahead.c")
        self.system.settings |= {
            "LD_PRELOAD": self.folder / "clock.so",
            "CLOCK_AHEAD_WHILE": ahead,
            "CLOCK_AHEAD_DAYS": "0",
            "CLOCK_AHEAD_BY_SIZE": "1",
        }
        ahead.touch()
        return lambda seconds: os.truncate(ahead, seconds)
