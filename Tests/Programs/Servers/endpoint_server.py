"""An endpoint for webhooks-worker that verifies each request with the package standardwebhooks.

usage: endpoint_server.py DIRECTORY SECRET [--port N]

A request with an invalid signature gets 401. Below /api, requests need none, and their id is the Idempotency-Key.
DIRECTORY/control.json is read for each other request:
{"status": 503, "headers": {"Retry-After": "1"}, "body": "text", "delay": 2, "only": "text"}. Status 0 closes the connection
without a response; `only` limits all this to the ids that contain the text. With {"concurrent": 2}, a third request at a
time gets 429; with {"serial": true}, it waits for its turn. {"cut": true} closes the connection in the middle of the body.
{"share": 0.1} limits the status to this share of the requests, at random. {"fails_once": "text"} returns 500
to the first request whose id contains the text. DIRECTORY/log.jsonl has a line for each request.

For bookings of invented orders, /orders reports each one as reserved and paid, and accepts its shipment without a log line.
"""

import argparse
import contextlib
import json
import random
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from standardwebhooks import Webhook, WebhookVerificationError

parser = argparse.ArgumentParser()
parser.add_argument("directory", type=Path)
parser.add_argument("secret", type=Webhook)
parser.add_argument("--port", type=int, default=0)
options = parser.parse_args()
lock, turn = threading.Lock(), threading.Lock()
chance = random.Random(1)
in_progress, failed_once = set(), set()


def control(event_id):
    try:
        wanted = json.loads((options.directory / "control.json").read_text())
    except FileNotFoundError:
        return {}
    return wanted if wanted.get("only", "") in event_id else {}


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    disable_nagle_algorithm = True

    def do_GET(self):
        order = {"id": self.path.split("/")[2], "status": "reserved", "total": 0, "currency": "USD", "created_at": ""}
        text = json.dumps({**order, "items": [{"sku": "1", "quantity": 1, "price": 0}]}).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        if self.path.startswith("/orders/"):
            self.do_GET()
            return
        event_id = self.headers.get("webhook-id") or self.headers.get("Idempotency-Key", "")
        try:
            payload = None if self.path.startswith("/api") else options.secret.verify(body, dict(self.headers))
            answer = control(event_id)
        except WebhookVerificationError:
            payload, answer = None, {"status": 401}
        with lock:
            if len(in_progress) >= answer.get("concurrent", 1000):
                answer = {"status": 429}
            else:
                in_progress.add(self)
        status = answer.get("status", 200) if chance.random() < answer.get("share", 1) else 200
        if "fails_once" in answer and answer["fails_once"] in event_id and event_id not in failed_once:
            failed_once.add(event_id)
            status = 500
        line = {
            "id": event_id,
            "type": payload and payload["type"],
            "verified": payload is not None,
            "body": body.decode(),
            "status": status,
            "path": self.path,
            "timestamp": int(self.headers.get("webhook-timestamp", 0)),
            "subject": self.headers.get("X-Subject"),
        }
        with lock, (options.directory / "log.jsonl").open("a") as log:
            log.write(json.dumps(line) + "\n")
        with turn if answer.get("serial") else contextlib.nullcontext():
            time.sleep(answer.get("delay", 0))
        with lock:
            in_progress.discard(self)
        if status == 0:
            self.close_connection = True
            return
        self.send_response(status)
        for name, value in answer.get("headers", {}).items():
            self.send_header(name, value)
        text = answer.get("body", "").encode()
        self.close_connection = answer.get("cut", False)
        self.send_header("Content-Length", str(len(text) + self.close_connection))
        self.end_headers()
        self.wfile.write(text)

    def log_message(self, *arguments):
        pass


class Server(ThreadingHTTPServer):
    request_queue_size = 128


server = Server(("127.0.0.1", options.port), Handler)
print("listening on", server.server_address[1], flush=True)
server.serve_forever()
