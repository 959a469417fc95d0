"""A receiver of traces that checks each request against OTLP's rules for JSON.

usage: trace_receiver.py DIRECTORY [PATH]

It uses HTTPS if DIRECTORY has cert.pem and key.pem.
DIRECTORY/log.jsonl has a line for each span: {"event": "span", "service": …, "name": …, "trace": …, …}.
"""
import json, os, re, ssl, sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

KINDS = {1: "internal", 2: "server", 3: "client", 4: "producer", 5: "consumer"}
VALUES = {"stringValue": str, "boolValue": bool, "intValue": str}


def attributes(entries):
    for entry in entries:
        assert set(entry) == {"key", "value"}, entry
        ((kind, value),) = entry["value"].items()
        assert isinstance(value, VALUES[kind]), entry
    return {entry["key"]: next(iter(entry["value"].values())) for entry in entries}


def spans(request):
    (resource,) = request["resourceSpans"]
    program = attributes(resource["resource"]["attributes"])
    (scope,) = resource["scopeSpans"]
    assert scope["scope"]["name"]
    for span in scope["spans"]:
        assert re.fullmatch("[0-9a-f]{32}", span["traceId"]) and re.fullmatch("[0-9a-f]{16}", span["spanId"]), span
        assert re.fullmatch("([0-9a-f]{16})?", span.get("parentSpanId", "")), span
        assert 10**18 < int(span["startTimeUnixNano"]) <= int(span["endTimeUnixNano"]), span
        assert isinstance(span["startTimeUnixNano"], str)
        yield {
            "event": "span", "service": program["service.name"], "resource": program,
            "name": span["name"], "kind": KINDS[span["kind"]],
            "trace": span["traceId"], "id": span["spanId"], "parent": span.get("parentSpanId"),
            "attempt": attributes(span["attributes"]).get("order_events.attempt"),
            "failed": span.get("status", {}).get("code") == 2,
        }


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_POST(self):
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        assert self.path == (sys.argv[2:] or ["/v1/traces"])[0] and self.headers["Content-Type"] == "application/json"
        headers = {name.lower(): value for name, value in self.headers.items()}
        with open(os.path.join(sys.argv[1], "log.jsonl"), "a") as file:
            file.write("".join(json.dumps({**span, "headers": headers}) + "\n" for span in spans(body)))
        self.send_response(200)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *arguments):
        pass


server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
if os.path.exists(certificate := os.path.join(sys.argv[1], "cert.pem")):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate, os.path.join(sys.argv[1], "key.pem"))
    server.socket = context.wrap_socket(server.socket, server_side=True)
print("listening on", server.server_port, flush=True)
server.serve_forever()
