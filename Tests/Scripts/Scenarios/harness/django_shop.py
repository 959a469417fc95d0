"""Runs Tests/Programs/Servers/django_shop under gunicorn, with the real system as the service `tasks`."""

import contextlib
import json
import os
import signal
import subprocess
import sys
import tempfile
from pathlib import Path

from harness.basics import ROOT, TIMEOUT, eventually, http, run
from harness.jobs import SECRET
from harness.ports import reserve
from harness.scenario import ShopTest
from harness.system import NO_WORKERS

IMPORTS = """
import json, order_events
from datetime import *
from django_shop.tasks import *
from django_shop.fault_tasks import *
from order_events.models import RecurringWork, rows
"""


class Shop(contextlib.ExitStack):
    """Django's database is SQLite, or a new one on the server with the URL `postgres`."""

    def __init__(self, postgres=None, **environment):
        super().__init__()
        self.folder = Path(self.enter_context(tempfile.TemporaryDirectory(prefix="shop_")))
        self.port = reserve()
        self.address = f"http://127.0.0.1:{self.port}"
        self.server = None
        self.callback(self.kill)
        self.environment = environment | {
            "PYTHONPATH": f"{ROOT}/Sources/Django:{ROOT}/Tests/Programs/Servers",
            "PYTHONDONTWRITEBYTECODE": "1",
            "DJANGO_SETTINGS_MODULE": "django_shop.fault_settings",
            "SHOP_FOLDER": self.folder,
        }
        if postgres:
            run("psql", postgres, "-c", f"CREATE DATABASE {self.folder.name}")
            self.environment["SHOP_POSTGRES_URL"] = f"{postgres.rpartition('/')[0]}/{self.folder.name}"
        self.manage("migrate")

    @contextlib.contextmanager
    def connected(self, system, delays="200ms,200ms,3s", concurrency=1, processes=3):
        """Starts the system and Django. The service `idle` has the queue of that name, and no running worker."""
        endpoint = {"mode": "jobs", "strict": True, "url": f"{self.address}/tasks", "secret": SECRET}
        tasks = endpoint | {"events": "tasks.default,order.created", "schedule": "tasks.resend=2s"}
        settings = {"endpoint": tasks, "retry": {"delays": delays}, "worker": {"concurrency": concurrency}}
        (self.folder / "tasks-worker.yaml").write_text(json.dumps(settings))
        (self.folder / "idle-worker.yaml").write_text(json.dumps({"endpoint": endpoint | {"events": "tasks.idle", "schedule": "tasks.resend=2s"}}))
        system.settings["CONFIG_DIRECTORY"] = self.folder
        with system.up(*NO_WORKERS):
            system.orderctl("scale", "idle=0")
            self.environment["ORDER_SERVICE_URL"] = system.state["order_service"]
            self.environment["ORDER_SERVICE_KEY"] = system.state["key"]
            self.start(processes)
            try:
                yield
            finally:
                self.kill()

    def start(self, processes):
        command = [sys.executable, "-m", "gunicorn", "--no-control-socket", f"-b127.0.0.1:{self.port}", "--preload"]
        command += [f"-w{processes}", "--timeout=120", "django.core.wsgi:get_wsgi_application()"]
        with (self.folder / "log").open("a") as log:
            self.server = subprocess.Popen(command, env=self.environment, cwd=self.folder, stderr=log, process_group=0)
        eventually("Django responds", lambda: http("GET", f"{self.address}/tasks").status, 405, ignoring=OSError)

    def kill(self):
        if self.server:
            os.killpg(self.server.pid, signal.SIGKILL)
            self.server.wait(TIMEOUT)
            self.server = None

    def manage(self, *arguments):
        return run(sys.executable, "-m", "django", *arguments, env=self.environment, cwd=self.folder)

    def python(self, code):
        return self.manage("shell", "--verbosity=0", "-c", IMPORTS + code).strip()

    def enqueue(self, call):
        return self.python(f"print({call}.id)")

    def row(self, result_id):
        return http("GET", f"{self.address}/rows/{result_id}").body

    def emails(self, start):
        lines = (self.folder / "emails").read_text().splitlines() if (self.folder / "emails").exists() else []
        return sorted(line for line in lines if line.startswith(start))


class DjangoTest(ShopTest):
    """Has `shop` and `system`."""

    def expect_emails(self, start, count):
        eventually(f"the emails {start}", lambda: len(set(self.shop.emails(start))), count)
        self.assertEqual(self.shop.emails(start), sorted(f"{start} {number}" for number in range(count)))

    def await_row(self, result_id, **expected):
        def read():
            row = self.shop.row(result_id)
            return {name: row[name] for name in expected}

        eventually(f"the row {result_id}", read, expected)

    def pid(self, name):
        """Waits while `orderctl up` restarts the program."""

        def find():
            return [each["pid"] for each in self.system.state["processes"] if each["name"].startswith(name) and each.get("pid")]

        return eventually(f"{name} runs", find)[0]
