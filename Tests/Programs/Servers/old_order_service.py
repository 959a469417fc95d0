"""Forwards requests to an order service, but refuses the member other_addresses, as release 1.5.0 does.

usage: old_order_service.py DIRECTORY URL
"""

import json
import sys
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

REFUSAL = {"title": "Unprocessable Content", "errors": [{"field": "other_addresses", "message": "is not a known member"}]}


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        request = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        status, body = 422, json.dumps(REFUSAL).encode()
        if b'"other_addresses"' not in request:
            service = HTTPConnection(sys.argv[2].removeprefix("http://"), timeout=90)
            service.request(self.command, self.path, request or None, dict(self.headers))
            response = service.getresponse()
            status, body = response.status, response.read()
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self):
        self.do_POST()


server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
print("listening on", server.server_port, flush=True)
server.serve_forever()
