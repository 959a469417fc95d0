"""Prometheus and Alertmanager with the shipped files, and the webhook and the mail server that receive their messages."""

import contextlib
import email
import email.policy
import json
import re
import threading
import time
import urllib.parse
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from harness import ports
from harness.basics import ROOT, http, process

SECONDS = {"s": 1, "m": 60, "h": 3_600, "d": 86_400}


@dataclass
class Message:
    title: str
    text: str
    color: str
    time: float

    def lines(self, alert):
        return [line for line in self.text.splitlines() if line.endswith(f"({alert})")]


class Webhook(BaseHTTPRequestHandler):
    def do_POST(self):
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        if self.path == "/heartbeat":
            self.server.heartbeats.append(time.time())
        else:
            (attachment,) = body["attachments"]
            message = Message(attachment["title"], attachment["text"].strip(), attachment["color"], time.time())
            self.server.messages.append(message)
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b"ok")

    def log_message(self, *_):
        pass


def mail_server(folder):
    """Yields a match whose first group is the port."""
    folder.mkdir()
    command = ["/usr/bin/python3", ROOT / "Tests/Programs/Servers/smtp_server.py", folder]
    return process(command, r"listening on (\d+)\n", {})


class Monitoring(contextlib.ExitStack):
    """Watches the system in a directory of `orderctl up`. All durations of the files are divided by `speed`."""

    def __init__(self, directory, speed):
        super().__init__()
        self.directory, self.speed = directory, speed
        self.messages = []
        self.heartbeats = []
        self.prometheus, self.alertmanager = (f"127.0.0.1:{ports.reserve()}" for _ in range(2))

    def start(self):
        self._start_alertmanager()
        self._copy("alerts.yml", {})
        self._copy("heartbeat.yml", {})
        changes = {"../../.run": str(self.directory), "127.0.0.1:9093": self.alertmanager, "# - heartbeat": "- heartbeat"}
        command = [
            "prometheus",
            f"--config.file={self._copy('local.yml', changes)}",
            f"--web.listen-address={self.prometheus}",
            f"--storage.tsdb.path={self.directory}/prometheus",
            # Alertmanager ends an alert that Prometheus has not repeated for four times this delay.
            f"--rules.alert.resend-delay={60_000 // self.speed}ms",
        ]
        self._prometheus_process = self.enter_context(contextlib.ExitStack())
        self._prometheus_process.enter_context(process(command, "ready to receive", {}))

    def stop_prometheus(self):
        self._prometheus_process.close()

    def _start_alertmanager(self):
        webhook = self.enter_context(ThreadingHTTPServer(("127.0.0.1", 0), Webhook))
        webhook.messages = self.messages
        webhook.heartbeats = self.heartbeats
        threading.Thread(target=webhook.serve_forever, daemon=True).start()
        self.callback(webhook.shutdown)
        (self.directory / "alert-webhook-url").write_text(f"http://127.0.0.1:{webhook.server_port}/secret\n")
        (self.directory / "alert-smtp-password").write_text("secret")
        port = self.enter_context(mail_server(self.directory / "operator-mail"))[1]
        changes = {
            "\n##": "\n",
            "# webhook_configs": "webhook_configs",
            "https://heartbeat.example.com/your-id": f"http://127.0.0.1:{webhook.server_port}/heartbeat",
            "mail.example.com:587": f"127.0.0.1:{port}\n  smtp_require_tls: false",
            # Alertmanager does not understand the prompts of aiosmtpd's AUTH LOGIN.
            "  smtp_auth_username: alerts@example.com\n": "",
            "/etc/order-events": str(self.directory),
        }
        command = [
            "prometheus-alertmanager",
            f"--config.file={self._copy('alertmanager.yml', changes)}",
            f"--storage.path={self.directory}/alertmanager",
            f"--web.listen-address={self.alertmanager}",
            "--cluster.listen-address=",
        ]
        self.enter_context(process(command, "Listening on", {}))

    def _copy(self, name, changes):
        text = (ROOT / "Config/prometheus" / name).read_text(encoding="utf-8")
        text = re.sub(r"\b(\d+)([smhd])\b", lambda m: f"{int(m[1]) * SECONDS[m[2]] * 1_000 // self.speed}ms", text)
        for old, new in changes.items():
            assert old in text, f"{name} does not contain {old}"
            text = text.replace(old, new)
        (self.directory / name).write_text(text, encoding="utf-8")
        return self.directory / name

    def query(self, expression):
        form = {"Content-Type": "application/x-www-form-urlencoded"}
        body = urllib.parse.urlencode({"query": expression}).encode()
        response = http("POST", f"http://{self.prometheus}/api/v1/query", body, form)
        assert response.status == 200, response
        return response.body["data"]["result"]

    def emails(self):
        """The subject and the text of each."""
        files = (self.directory / "operator-mail").glob("mail-*.eml")
        mails = [email.message_from_bytes(file.read_bytes(), policy=email.policy.default) for file in files]
        texts = [mail.get_body(["plain"]).get_content().replace("\r\n", "\n").strip() for mail in mails]
        return [(str(mail["Subject"]), text) for mail, text in zip(mails, texts, strict=True)]
