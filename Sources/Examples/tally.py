import base64
import hmac
import json
import logging
import os
import sqlite3
from http.server import BaseHTTPRequestHandler, HTTPServer

key: bytes = base64.b64decode(os.environ["TALLY_SECRET"].removeprefix("whsec_"))
store = sqlite3.connect("tally.db")
store.execute("CREATE TABLE IF NOT EXISTS orders (event_id TEXT PRIMARY KEY, order_id TEXT)")


def count(event_id: str, order_id: str) -> None:
    # The id is stored with the effect, so an event that arrives again changes nothing.
    with store:
        store.execute("INSERT OR IGNORE INTO orders VALUES (?, ?)", (event_id, order_id))
    print("Orders:", store.execute("SELECT COUNT(*) FROM orders").fetchone()[0])


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        event_id, body = self.headers["webhook-id"], self.rfile.read(int(self.headers["Content-Length"]))
        signed = f"{event_id}.{self.headers['webhook-timestamp']}.".encode() + body
        expected = "v1," + base64.b64encode(hmac.digest(key, signed, "sha256")).decode()
        if not any(hmac.compare_digest(expected, s) for s in self.headers.get("webhook-signature", "").split()):
            return self.send_error(401)
        try:
            count(event_id, json.loads(body)["subject"])
            status, text = 204, ""  # only after the commit
        except Exception as error:
            logging.getLogger("tally").exception("Cannot count the order")
            status, text = 500, f"{type(error).__name__}: {error}"
        self.send_response(status)
        self.end_headers()
        self.wfile.write(text.encode())


HTTPServer(("127.0.0.1", 9000), Handler).serve_forever()
