"""Runs the programs of any release, and looks at them from outside."""

import base64
import contextlib
import json
import os
import sqlite3
import tempfile
import urllib.parse
from pathlib import Path

from harness.basics import ROOT, TIMEOUT, eventually, http, load, process, run

PROGRAMS = Path(os.environ.get("PROGRAMS", ROOT / ".build/debug")).resolve()
RELEASES = ROOT / "Tests/CompatibilityTests/Releases"
WORKERS = ["inventory", "notification", "analytics"]
# The worker of an HTTP service is not ready if a job is due at its start, and the test has not started the handler yet.
READY = r"Everything is ready|Not ready yet: ((invoices?|tasks|idle|reports)-worker-\d+,? ?)+;"
NO_WORKERS = [f"--{service}-workers=0" for service in WORKERS]


class System(contextlib.ExitStack):
    """A directory, a virtual host and, if `postgres` is the URL of a server, a database.

    The programs use the catalog, the customers and the templates in the folder `files`, if it is given. Without
    `rabbitmq`, `orderctl up` starts its own broker.
    """

    def __init__(self, checkout, programs, files=None, rabbitmq=None, management=None, postgres=None):
        super().__init__()
        self.checkout, self.programs, self.management = checkout, programs, management
        self.directory = Path(self.enter_context(tempfile.TemporaryDirectory(prefix="system_")))
        self.name = self.directory.name
        self.settings = {"HTTP_PORT": "0", "DASHBOARD_PORT": "0"}
        if rabbitmq:
            self._add_virtual_host(urllib.parse.urlsplit(rabbitmq))
        if files:
            self.settings |= {
                # The recorded events get older every day.
                "EVENT_RETENTION": "off",
                "CATALOG_FILE": files / "catalog.csv",
                "CUSTOMERS_FILE": files / "customers.csv",
                "NOTIFICATION_TEMPLATES": files / "templates",
                "NOTIFICATION_TRANSPORT": "file",
            }
        self.engine = "postgresql" if postgres else "sqlite"
        if postgres:
            run("psql", postgres, "-c", f"CREATE DATABASE {self.name}")
            self.settings["DATABASE_URL"] = urllib.parse.urlsplit(postgres)._replace(path=self.name).geturl()

    def _add_virtual_host(self, broker):
        """It is never deleted, because that can break the node for other tests; see SharedNodes.swift."""
        self.login = base64.b64encode(f"{broker.username}:{broker.password}".encode()).decode()
        self.broker("PUT", "vhosts/{}", {})
        self.broker("PUT", "permissions/{}/" + broker.username, {"configure": ".*", "write": ".*", "read": ".*"})
        self.settings |= {"RABBITMQ_URL": broker._replace(path=self.name).geturl(), "MANAGEMENT_URL": self.management}

    @classmethod
    def current(cls, files):
        """The programs under test, on the servers that the Swift tests provide."""
        given = os.environ
        postgres = given.get("TEST_POSTGRES_URL")
        return cls(ROOT, PROGRAMS, files, given["RABBITMQ_URL"], given["MANAGEMENT_URL"], postgres)

    @contextlib.contextmanager
    def up(self, *arguments, ready=READY):
        command = [self.programs / "orderctl", "up", "--directory", self.directory, *arguments]
        with process(command, ready, self.settings, self.checkout, self.directory / "up.log"):
            yield

    @property
    def state(self):
        return load(self.directory / "up.json")

    def alone(self, program, service, **settings):
        """Runs one program with the system's settings, but without `orderctl up`."""
        database = {"DATABASE_URL": f"sqlite:{self.directory}/{service}.db"}
        return self.listening(program, database | self.settings | settings)

    @contextlib.contextmanager
    def listening(self, program, settings):
        """Runs one program, and yields its address."""
        with process([self.programs / program], r"istening.*?(127\.0\.0\.1:\d+)", settings, self.checkout) as match:
            yield f"http://{match[1]}"

    def orderctl(self, *arguments, codes=(0,), **settings):
        settings = {"UP_DIRECTORY": self.directory} | settings
        return run(self.programs / "orderctl", *arguments, codes=codes, env=settings, cwd=self.checkout)

    def restore_backup(self, folder):
        command = [self.programs / "orderctl", "restore", folder, "--directory", self.directory]
        return run(*command, env=self.settings | {"PATH": os.environ["PATH"]}, cwd=self.checkout)

    def report(self, *arguments):
        return json.loads(self.orderctl(*arguments, "--json"))

    def request(self, method, path, body=None, key=None, service="order-service"):
        addresses = {entry["name"].removesuffix("-worker-1"): entry.get("admin") for entry in self.state["processes"]}
        addresses["order-service"] = self.state["order_service"]
        headers = {"Authorization": f"Bearer {self.state['key']}"} | ({"Idempotency-Key": key} if key else {})
        return http(method, addresses[service] + path, body, headers)

    def get(self, path, service="order-service"):
        response = self.request("GET", path, service=service)
        assert response.status == 200, response
        return response.body

    def await_journey(self, order, entries):
        eventually(f"the journey of {order}", lambda: len(self.get(f"/orders/{order}")["journey"]) >= entries)

    def broker(self, method, path, body=None):
        """Calls the management API; `{}` in the path is the virtual host."""
        url = f"{self.management}/api/{path.format(self.name)}"
        response = http(method, url, body, {"Authorization": f"Basic {self.login}"})
        assert response.status < 300, response
        return response.body

    def take_messages(self, queue):
        request = {"count": 100, "ackmode": "ack_requeue_false", "encoding": "auto"}
        messages = self.broker("POST", "queues/{}/" + queue + "/get", request)
        for message in messages:
            message["properties"].get("headers", {}).pop("x-delivery-count", None)
        return [{name: message[name] for name in ["properties", "payload", "payload_encoding"]} for message in messages]

    def _file(self, service):
        """The service's SQLite database, or None. `orderctl up` always gives the dashboard a file."""
        if self.engine == "postgresql" and service != "dashboard":
            return None
        return contextlib.closing(sqlite3.connect(self.directory / f"{service}.db", timeout=TIMEOUT))

    def _psql(self, service, sql):
        sql = f'SET search_path = "{service}";\n{sql}'
        return run("psql", self.settings["DATABASE_URL"], "-XAtq", "--set=ON_ERROR_STOP=1", input=sql)

    def execute(self, service, sql):
        if file := self._file(service):
            with file as database:
                database.executescript(sql)
        else:
            self._psql(service, sql)

    def number(self, service, sql):
        return int(self.value(service, sql))

    def value(self, service, sql):
        if file := self._file(service):
            with file as database:
                return database.execute(sql).fetchone()[0]
        return self._psql(service, sql).strip()

    def dump(self, service):
        if file := self._file(service):
            with file as database:
                return "\n".join(database.iterdump()) + "\n"
        sql = run("pg_dump", self.settings["DATABASE_URL"], f'--schema="{service}"', "--inserts", "-O", "-x")
        return "".join(line for line in sql.splitlines(True) if not line.startswith(("--", "\\", "\n", "SET ")))

    def restore(self, release):
        """Loads the recorded databases, queues and messages. Returns the recorded orders by name."""
        folder = release / self.engine
        for dump in folder.glob("*.sql"):
            self.execute(dump.stem, dump.read_text(encoding="utf-8"))
        if (release / "topology.json").exists():
            self.broker("POST", "definitions/{}", load(release / "topology.json"))
        if (folder / "messages.json").exists():
            for queue, messages in load(folder / "messages.json").items():
                for message in messages:
                    result = self.broker("POST", "exchanges/{}/amq.default/publish", message | {"routing_key": queue})
                    assert result["routed"], queue
        return load(folder / "orders.json")
