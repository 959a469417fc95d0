"""An HTTPS endpoint that refuses each event in the way that the SKU of its order names, unless that is 8.

usage: explaining_endpoint.py DIRECTORY

DIRECTORY has cert.pem and key.pem. A request without a bearer token gets 401.
"""

import contextlib
import json
import ssl
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        event = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        sku, authorization = event["data"]["items"][0]["sku"], self.headers.get("Authorization", "")
        if not authorization.startswith("Bearer "):
            self.send_error(401)
            return
        token = authorization.removeprefix("Bearer ")
        responses = {
            "json": json.dumps({"error": "no tax code for this product", "input": event}).encode(),
            "text": b"the warehouse is closed for Ann Example",
            "html": b"<!DOCTYPE html><title>Unprocessable</title>",
            "binary": bytes(range(256)),
            "echo": json.dumps({"detail": f"{token} may not mail ann@example.com"}).encode(),
            "endless": b"again " * 1000,
        }
        self.send_response(204 if sku == "8" else 422)
        self.end_headers()
        # The client closes the connection of an endless response.
        with contextlib.suppress(OSError):
            for _ in range(100_000 if sku == "endless" else 1):
                self.wfile.write(responses.get(sku, b""))

    def log_message(self, *arguments):
        pass


server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain(f"{sys.argv[1]}/cert.pem", f"{sys.argv[1]}/key.pem")
server.socket = context.wrap_socket(server.socket, server_side=True)
print("listening on", server.server_port, flush=True)
server.serve_forever()
