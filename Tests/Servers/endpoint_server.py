"""An endpoint for webhooks-worker that verifies each request with the package standardwebhooks.

usage: endpoint_server.py DIRECTORY SECRET [--port N]

A request with an invalid signature gets 401. DIRECTORY/control.json is read for each other request:
{"status": 503, "headers": {"Retry-After": "1"}, "delay": 2, "only": "text"}. Status 0 closes the connection without a
response; `only` limits all this to the ids that contain the text. DIRECTORY/log.jsonl has a line for each request.
"""

import argparse
import json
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
lock = threading.Lock()


def control(event_id):
    try:
        wanted = json.loads((options.directory / "control.json").read_text())
    except FileNotFoundError:
        return {}
    return wanted if wanted.get("only", "") in event_id else {}


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        event_id = self.headers.get("webhook-id", "")
        try:
            payload, answer = options.secret.verify(body, dict(self.headers)), control(event_id)
        except WebhookVerificationError:
            payload, answer = None, {"status": 401}
        status = answer.get("status", 200)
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
        time.sleep(answer.get("delay", 0))
        if status == 0:
            self.close_connection = True
            return
        self.send_response(status)
        for name, value in answer.get("headers", {}).items():
            self.send_header(name, value)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *arguments):
        pass


class Server(ThreadingHTTPServer):
    request_queue_size = 128


server = Server(("127.0.0.1", options.port), Handler)
print("listening on", server.server_address[1], flush=True)
server.serve_forever()
