"""Uses a system as its clients do, and returns what they see. The recorder and the test run the same steps."""

import email
import email.policy
import json
import re
import shutil
import sys

from harness.basics import ROOT, eventually, http, process
from harness.system import WORKERS

ORDER = {"user_id": 123, "product_id": 1, "quantity": 2, "price": 999.99, "email": "kim@customers.example"}
FILTERS = [
    "true",
    'total >= 100 && product_id in [1, 2] && type == "order.created"',
    "user_id == 123 || quantity > 50",
    "product_id != 1 && product_id < 100 && price <= 20",
    'has(email) && email contains "@customers" && !has(phone)',
    'currency == "USD" && source startsWith "/order" && version == 1 && replayed && body.user_id > 1002',
]
VARIABLES = (
    "user_id order_id product_id quantity total currency language name price created_at",
    "user_id order_id product_id quantity total currency language name product_name remaining rejected_at",
)


def observe(system, readme_service):
    add_language(system)
    webhook = [sys.executable, ROOT / "Tests/Programs/Servers/webhook_server.py", system.directory, "secret"]
    with process(webhook, r"listening on (\d+)", {}) as port:
        system.settings |= {
            "NOTIFICATION_SMS_TRANSPORT": "webhook",
            "WEBHOOK_URL": f"http://127.0.0.1:{port[1]}/",
            "WEBHOOK_SECRET": "secret",
        }
        with system.up():
            system.broker("PUT", "queues/{}/tap", {"durable": True})
            system.broker("POST", "bindings/{}/e/orders.events/q/tap", {})
            seen = first_order(system) | other_orders(system)
            seen["events"] = [
                entry | {"payload": json.loads(entry["payload"])} for entry in system.take_messages("tap")
            ]
            seen["messages"] = messages(system)
            seen["metrics"] = {service: metrics(system, service) for service in ["order-service", *WORKERS]}
            seen["points by filter"] = {
                text: points(system, readme_service, text, len(seen["events"])) for text in FILTERS
            }
    return normalized(seen)


def add_language(system):
    """Adds a customer and a language, whose templates use every variable."""
    templates = shutil.copytree(system.settings["NOTIFICATION_TEMPLATES"], system.directory / "templates")
    for event, variables in zip(["order-created", "inventory-rejected"], VARIABLES):
        text = " ".join(name + "={{" + name + "}}" for name in variables.split())
        for part, content in {"text": f"Subject: {event}\n\n{text}", "html": text, "sms": text}.items():
            (templates / f"{event}.fr.{part}.mustache").write_text(content)
    customers = system.directory / "customers.csv"
    row = b"2001,Lou & Co,lou@customers.example,,email,fr\n"
    customers.write_bytes(system.settings["CUSTOMERS_FILE"].read_bytes() + row)
    system.settings |= {"NOTIFICATION_TEMPLATES": templates, "CUSTOMERS_FILE": customers}


def summary(response):
    names = ["Content-Type", "Location", "Idempotent-Replay"]
    seen = {"status": response.status} | {name: response.headers[name] for name in names if name in response.headers}
    if response.status >= 400:
        # The wording of an error may change.
        return seen | {"fields": sorted(error["field"] for error in response.body.get("errors", []))}
    return seen if isinstance(response.body, str) else seen | {"body": response.body}


def first_order(system):
    placed = system.request("POST", "/orders", ORDER, "first")
    order = placed.body["order"]["id"]
    system.await_journey(order, 3)
    eventually("the event is published", lambda: system.get("/events")["events"][0]["state"], "published")
    ids = {"order": order, "event": system.get("/events")["events"][0]["id"]}
    responses = {
        "order": placed,
        "same key": system.request("POST", "/orders", ORDER, "first"),
        "same key, other order": system.request("POST", "/orders", ORDER | {"quantity": 3}, "first"),
        "invalid order": system.request("POST", "/orders", dict.fromkeys(ORDER, 0)),
        "malformed order": system.request("POST", "/orders", b"{"),
        "wrong method": system.request("DELETE", "/orders"),
        "delivery": system.request("POST", "/stock/77", {"add": 5, "name": "Shelf"}, "delivery", "inventory"),
    }
    paths = {
        "order-service": "/orders?limit=1 /orders?user_id=123 /orders?user_id=5 /orders?status=failing /orders/{order}"
        " /orders?after={order} /orders/{order}/events /orders/{event} /events /events/{event} /replays/analytics"
        " /openapi.yaml /asyncapi.yaml",
        "inventory": "/stock /receipts?limit=5",
        "notification": "/receipts",
        "analytics": "/stats?since=1h&top=1 /receipts",
    }
    for service, own in paths.items():
        for path in [*own.split(), "/health/live", "/health/ready"]:
            responses[f"{service} {path}"] = system.request("GET", path.format(**ids), service=service)
    commands = ["show {order}", "stock 1", "stock 77 --add 1", "stats --since 1h", "events list", "events show {event}"]
    commands += ["events replay --to analytics --dry-run", "audit", "topology check"]
    return {
        "responses": {name: summary(response) for name, response in responses.items()},
        "commands": {command: system.report(*command.format(**ids).split()) for command in commands},
    }


def other_orders(system):
    """Rejections in each language and channel, and a dead letter."""
    seen = {}
    for user, product, quantity in [(1001, 2, 1), (1002, 2, 2), (1003, 3, 4), (2001, 4242, 8)]:
        command = f"submit --user {user} --product {product} --quantity {quantity} --price 19.5"
        seen[command] = system.report(*command.split())["orders"]
        system.await_journey(seen[command][0]["id"], 3)
    dead = eventually("a dead letter", lambda: system.report("dead-letters", "list", "inventory"))
    for user in [1001, 1002, 1004, 2001]:
        request = {"user_id": user, "product_id": 11, "quantity": 64, "price": 120}
        order = system.request("POST", "/orders", request).body["order"]["id"]

        def has_apology(order=order):
            journey = system.get(f"/orders/{order}")["journey"]
            return any((row["service"], row["event_type"]) == ("notification", "inventory.rejected") for row in journey)

        eventually("the apology is sent", has_apology)
    eventually("all events are in the log", lambda: len(system.get("/events")["events"]), 13)
    return {"submit": seen, "dead letters": dead}


def messages(system):
    """The first message of each kind per recipient. The confirmation of a rejected order may or may not be sent."""
    found = {}
    for path in sorted((system.directory / "mail/new").iterdir(), key=lambda path: path.stat().st_mtime_ns):
        mail = email.message_from_bytes(path.read_bytes(), policy=email.policy.default)
        parts = {kind: mail.get_body([kind]).get_content() for kind in ["plain", "html"]}
        found.setdefault(f"{mail['To']}: {mail['Subject']}", parts)
    for line in (system.directory / "log.jsonl").read_text().splitlines():
        request = json.loads(line)
        event = system.get(f"/events/{request['body']['id']}")["type"]
        if (request["body"]["user_id"], event) != (1004, "order.created"):
            found[f"{request['body']['to']}: {event}"] = request
    return dict(sorted(found.items()))


def metrics(system, service):
    """The type and the label names of each metric."""
    text = system.get("/metrics", service)
    found = {}
    for name, kind in sorted(re.findall(r"^# TYPE (\S+) (\S+)", text, re.MULTILINE)):
        samples = "".join(re.findall(rf"^{name}(?:_count)?\{{.*", text, re.MULTILINE))
        found[name] = " ".join([kind, *sorted(set(re.findall(r'(\w+)="', samples)))])
    return found


def points(system, program, expression, events):
    """Replays all events to the README's service. The sum of its points shows which orders the filter selected."""
    with system.alone(program, "loyalty", WORKER_FILTER=expression) as address:
        eventually("the service is ready", lambda: http("GET", f"{address}/health/ready").status, 200)
        system.orderctl("events", "replay", "--to", "loyalty")
        eventually("all events are handled", lambda: handled_events(http("GET", f"{address}/metrics").body), events)
    total = system.number("loyalty", "SELECT COALESCE(SUM(points), 0) FROM points")
    system.execute("loyalty", "DELETE FROM points; DELETE FROM event_receipts;")
    return total


def handled_events(metrics):
    return sum(map(int, re.findall(r"worker_events_total\{.*\} (\d+)", metrics)))


def normalized(value, name=None):
    """Replaces what differs between two runs, and texts whose wording may change."""
    if isinstance(value, dict):
        return {member: normalized(content, member) for member, content in value.items()}
    if name == "journey":
        return {f"{entry['service']} {entry['event_type']}": normalized(entry) for entry in value}
    if isinstance(value, list):
        return [normalized(element) for element in value]
    if name in ["timestamp", "detail"]:
        return f"<{type(value).__name__}>"
    if isinstance(value, str):
        value = re.sub(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "<id>", value)
        value = re.sub(r"\d\d\.\d\d\.\d{4}", "<day.month.year>", value)
        return re.sub(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z", "<time>", value)
    return value
