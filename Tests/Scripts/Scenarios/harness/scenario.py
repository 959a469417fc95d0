"""A running system for the scenarios that use `unittest`, and a server that stands for a user's own program."""

import contextlib
import json
import os
import subprocess
import threading
import unittest
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from harness.basics import TIMEOUT, eventually
from harness.system import RELEASES, System

# The release whose programs must keep working. Its catalog, customers and templates also serve other tests.
BASELINE = RELEASES / "1664028e"


@contextlib.contextmanager
def receiver(status=204, body=None):
    """Yields its address, and the path and body of each POST. It answers each as given, except for timers."""
    posts = []

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(200)
            self.end_headers()

        def do_POST(self):
            posts.append((self.path, json.loads(self.rfile.read(int(self.headers["Content-Length"])))))
            self.send_response(404 if self.path in ["/erasures/timers", "/erasures/purge"] else status)
            if body:
                self.send_header("Content-Type", "application/json")
            self.end_headers()
            self.wfile.write(json.dumps(body).encode() if body else b"")

        def log_message(self, *_):
            pass

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}", posts
        server.shutdown()


class ShopTest(unittest.TestCase):
    """The tests of a subclass share one system."""

    maxDiff = None

    @classmethod
    def start(cls, *arguments, **settings):
        cls.system = cls.enterClassContext(System.current(BASELINE))
        types = "order.reserved,payment.completed,payment.refunded,parcel.scanned"
        cls.system.settings |= {"EVENT_TYPES": types} | settings
        cls.enterClassContext(cls.system.up(*arguments))

    def place(self, **members):
        body = {"items": [{"sku": "2", "quantity": 1, "price": 49}]} | members
        response = self.system.request("POST", "/orders", body)
        self.assertEqual(response.status, 201, response.body)
        return response.body["order"]["id"]

    def post(self, kind, data, subject=None):
        event = {"type": kind, "subject": subject, "data": data}
        response = self.system.request("POST", "/events", event, str(uuid.uuid4()))
        self.assertEqual(response.status, 201, response.body)
        return response.body["event"]["id"]

    def order(self, order):
        return self.system.get(f"/orders/{order}?personal=true")

    def await_status(self, order, status):
        eventually(f"the status of {order}", lambda: self.order(order)["status"], status)

    def dead_letters(self, service):
        return json.dumps(self.system.report("dead-letters", "list", service))

    def command(self, *arguments, stdout=subprocess.PIPE, **settings):
        """Runs `orderctl`, whatever its exit code is."""
        settings = {"UP_DIRECTORY": self.system.directory, "PATH": os.environ["PATH"]} | settings
        command = [self.system.programs / "orderctl", *arguments]
        options = {"env": settings, "cwd": self.system.checkout, "timeout": TIMEOUT, "encoding": "utf-8"}
        return subprocess.run(command, stdout=stdout, stderr=subprocess.PIPE, check=False, **options)
