"""The servers around the shop, all on loopback: a mail server, a webhook receiver and a carrier."""

import base64
import email
import email.policy
import json
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from harness.basics import ROOT, process

SECRET = "whsec_" + base64.b64encode(b"a secret of the test, 32 bytes..").decode()


class Carrier(BaseHTTPRequestHandler):
    def do_POST(self):
        order = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["order_id"]
        self.server.calls.append((order, self.headers["Idempotency-Key"]))
        body = json.dumps({"tracking_number": f"PARCEL-{order[-12:]}"}).encode()
        self.send_response(201)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *arguments):
        pass


class Servers:
    def __init__(self, work, stack):
        self.work, self.stack = work, stack
        carrier = ThreadingHTTPServer(("127.0.0.1", 0), Carrier)
        self.carrier_calls = carrier.calls = []
        threading.Thread(target=carrier.serve_forever, daemon=True).start()
        self.settings = {
            "CARRIER_URL": f"http://127.0.0.1:{carrier.server_port}/parcels",
            "NOTIFICATION_TRANSPORT": "smtp",
            "NOTIFICATION_FROM": "shop@x.example",
            "SMTP_URL": f"smtp://127.0.0.1:{self.run('/usr/bin/python3', 'smtp_server')}",
            "SMTP_TLS": "none",
            "ENDPOINT_URL": f"http://127.0.0.1:{self.run(sys.executable, 'endpoint_server', SECRET)}/",
            "ENDPOINT_SECRET": SECRET,
        }

    def run(self, python, name, *arguments):
        """Returns the port."""
        (self.work / name).mkdir()
        command = [python, ROOT / f"Tests/Programs/Servers/{name}.py", self.work / name, *arguments]
        return self.stack.enter_context(process(command, r"listening on (\d+)\n", {}))[1]

    def log(self, name):
        lines = (self.work / name / "log.jsonl").read_text().split("\n")
        return [json.loads(line) for line in lines[:-1]]

    def set_receiver_status(self, status):
        draft = self.work / "endpoint_server" / "control.tmp"
        draft.write_text(json.dumps({"status": status}))
        draft.replace(draft.with_suffix(".json"))

    def receiver_outage(self):
        """The seconds since the first request, at least."""
        return time.time() - self.log("endpoint_server")[0]["timestamp"] - 1

    def emails(self):
        files = [self.work / "smtp_server" / line["file"] for line in self.log("smtp_server") if line["event"] == "mail"]
        return [email.message_from_bytes(file.read_bytes(), policy=email.policy.default) for file in files]
