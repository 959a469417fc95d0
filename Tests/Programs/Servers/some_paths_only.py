"""Forwards GET requests to an order service, but responds with 404 to those for other paths.

usage: some_paths_only.py DIRECTORY URL PATH...
"""

import sys
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        if not self.path.startswith(tuple(sys.argv[3:])):
            self.send_error(404)
            return
        service = HTTPConnection(sys.argv[2].removeprefix("http://"), timeout=30)
        service.request("GET", self.path, None, dict(self.headers))
        response = service.getresponse()
        body = response.read()
        self.send_response(response.status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
print("listening on", server.server_port, flush=True)
server.serve_forever()
