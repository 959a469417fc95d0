"""Records the fixtures of a release with its own programs.

usage: Tests/Scripts/postgresql .build/test-python/bin/python3 Tests/Scripts/Scenarios/record.py CHECKOUT NAME

CHECKOUT is a clone of the release after `swift build`. The fixtures go to the new folder NAME in
Tests/CompatibilityTests/Releases, and its commands and declarations replace the lists there.
"""

import json
import os
import re
import shutil
import socket
import sys
import tarfile
import tempfile
from pathlib import Path

from harness.basics import eventually, http, load, process
from harness.system import NO_WORKERS, RELEASES, WORKERS, System
from releases import (
    baskets,
    behavior,
    canceled,
    delays,
    django_table,
    erasures,
    interfaces,
    invoices,
    jobs,
    payments,
    removed,
    statuses,
    timers,
)

EXAMPLES = ["Examples", "LoyaltyWorker"]


def record(checkout, folder):
    programs = checkout / ".build/debug"
    shutil.copytree(checkout / "Config/templates", folder / "templates")
    shutil.copytree(checkout / "Sources/LoyaltyWorker", folder / "ReadmeService")
    for name in ["catalog.csv", "customers.csv"]:
        shutil.copy(checkout / "Tests/Support/SampleData" / name, folder)
    save(folder / "migrations.json", migrations(checkout))
    for name, read in [("commands.txt", interfaces.commands), ("declarations.txt", interfaces.declarations)]:
        (RELEASES / name).write_text("\n".join(sorted(read(programs))) + "\n", encoding="utf-8")
    with tempfile.TemporaryDirectory() as directory:
        # This system only provides the broker.
        up = [programs / "orderctl", "up", "--directory", directory, *NO_WORKERS]
        with process(up, "Everything is ready", {"HTTP_PORT": "0", "DASHBOARD_PORT": "0"}, checkout):
            state = load(Path(directory) / "up.json")
            arguments = (checkout, programs, folder, state["rabbitmq"], state["management"])
            with System(*arguments) as system:
                save(folder / "behavior.json", behavior.observe(system, "loyalty-worker"))
            for postgres in [None, os.environ["TEST_POSTGRES_URL"]]:
                with System(*arguments, postgres) as system:
                    record_data(system, folder)
                with System(*arguments, postgres) as system:
                    record_backup(system, folder)
                with System(*arguments, postgres) as system:
                    record_timers(system, folder / "timers")
                with System(*arguments, postgres) as system:
                    record_payments(system, folder / "payments")
                with System(*arguments, postgres) as system:
                    record_erasures(system, folder / "erasures")
                with System(*arguments, postgres) as system:
                    record_jobs(system, folder / "jobs")
                with System(*arguments, postgres) as system:
                    record_canceled(system, folder / "canceled")
                with System(*arguments, postgres) as system:
                    record_invoices(system, folder / "invoices")
                with System(*arguments, postgres) as system:
                    record_removed(system, folder / "removed")
                with System(*arguments, postgres) as system:
                    record_statuses(system, folder / "statuses")
                with System(*arguments, postgres) as system:
                    record_django(system, folder / "django")


def migrations(checkout):
    """The text of each migration, from the source. `<now>` stands for the time at which it runs."""
    paths = [path for path in sorted((checkout / "Sources").rglob("*.swift")) if path.parent.name not in EXAMPLES]
    source = "".join(path.read_text(encoding="utf-8") for path in paths)
    constants = dict(re.findall(r'let (\w+): String = "(.+)"', source))
    constants |= dict(re.findall(r'let (\w+)(?:: String)? = """(.*?)"""', source, re.DOTALL))
    found = {}
    for name, text, line, constant in re.findall(
        r'Migration\(\s*"([a-z-]+\d+)",\s*sql: (?:"""(.*?)"""|"(.*?)"|(\w+))', source, re.DOTALL
    ):
        text = re.sub(r"\\\(Timestamp\.now\.\w+\)", "<now>", text or line or constants[constant])
        text = re.sub(r"\\\((?:\w+\.)?(\w+)\)", lambda match: constants[match[1]].strip(), text)
        found[name] = " ".join(text.split())
    for name, *texts in re.findall(
        r'Migration\(\s*"([a-z-]+\d+)",\s*sqlite: """(.*?)""",\s*postgreSQL: """(.*?)"""', source, re.DOTALL
    ):
        found[name] = " ".join(" PostgreSQL: ".join(texts).split())
    return found


def record_data(system, release):
    """Leaves an order at each place where one can be when the programs stop. The names are the idempotency keys."""
    orders = {}

    def place(name, user, product, quantity, price, address=None):
        request = {"user_id": user, "product_id": product, "quantity": quantity, "price": price}
        request["email"] = f"{name}@customers.example"
        url = (address or system.state["order_service"]) + "/orders"
        orders[name] = {"request": request, "response": http("POST", url, request, {"Idempotency-Key": name}).body}
        return orders[name]["response"]["order"]["id"]

    def await_empty_outbox(service):
        eventually("the outbox is empty", lambda: system.number(service, "SELECT COUNT(*) FROM outbox"), 0)

    with system.up("--workers", "loyalty=1"):
        system.request("POST", "/stock/77", {"add": 5, "name": "Shelf"}, "delivery", "inventory")
        system.await_journey(place("sold", 1001, 1, 2, 999.99), 4)
        system.await_journey(place("repeat", 1001, 2, 3, 19.9), 4)
        system.await_journey(place("rejected", 1002, 11, 41, 120), 5)
        system.await_journey(place("dead", 7, 4242, 1, 249.5), 4)
        await_empty_outbox("order-service")
        for order in orders.values():
            order["journey"] = system.get(f"/orders/{order['response']['order']['id']}")["journey"]
    with system.up(*NO_WORKERS):
        place("sold-unreported", 8, 3, 4, 45)
        place("rejected-unreported", 9, 7, 76, 80)
        await_empty_outbox("order-service")
    with system.alone("inventory-worker", "inventory") as address:
        eventually("inventory has decided", lambda: len(http("GET", f"{address}/receipts").body["receipts"]), 5)
        await_empty_outbox("inventory")
    messages = {"order-service": system.take_messages("order-service")}
    with system.up(*NO_WORKERS):
        place("queued", 1001, 4, 5, 150.25)
        await_empty_outbox("order-service")
    with socket.socket() as refusing:
        refusing.bind(("127.0.0.1", 0))
        url = f"amqp://guest:guest@127.0.0.1:{refusing.getsockname()[1]}/"
        with system.alone("order-service", "order-service", RABBITMQ_URL=url) as address:
            place("unpublished", 10, 5, 6, 60, address)

    messages |= {queue: system.take_messages(queue) for queue in [*WORKERS, "loyalty", "inventory.dead"]}
    save_data(system, release, ["order-service", *WORKERS, "loyalty", "dashboard"], messages, orders)


def save_data(system, release, services, messages, orders):
    """Writes what `System.restore` reads."""
    folder = release / system.engine
    folder.mkdir(parents=True)
    if messages:
        save(folder / "messages.json", messages)
    save(folder / "orders.json", orders)
    for service in services:
        (folder / f"{service}.sql").write_text(system.dump(service), encoding="utf-8")
    topology = system.broker("GET", "definitions/{}")
    save(release / "topology.json", {kind: topology[kind] for kind in ["exchanges", "queues", "bindings"]})


def record_backup(system, release):
    """Makes a backup with baskets in each status, a dead letter, and an order that no worker has handled."""
    folder = release / system.engine
    with system.up():
        save(release / "baskets.json", baskets.observe(system))
        system.orderctl("scale", *(f"{service}=0" for service in WORKERS))
        system.request("POST", "/orders", baskets.BASKET | {"reference": "queued"})
        system.orderctl("backup", system.directory / "backup")
        system.orderctl("scale", *(f"{service}=1" for service in WORKERS))
        baskets.await_idle(system)
        save(folder / "restored.json", baskets.contents(system))
    save_backup(system, folder)


def record_timers(system, release):
    """Saves the same state twice: as databases and queues, and as a backup."""
    system.settings |= timers.SETTINGS | {"PAYMENT_DEADLINE": "60s"}
    with system.up(*timers.WITH_FULFILLMENT):
        orders = timers.leave_waiting(system)
        system.orderctl("backup", system.directory / "backup")
    assert timers.waiting(system) == 2, "a deadline has passed during the recording"
    save_data(system, release, timers.SERVICES, {"fulfillment": system.take_messages("fulfillment")}, orders)
    save_backup(system, release / system.engine)


def record_payments(system, release):
    system.settings |= payments.SETTINGS
    with system.up("--workers", "loyalty=1"):
        state = payments.leave_paid(system)
        system.orderctl("backup", system.directory / "backup")
    save_data(system, release, ["order-service"], {}, state)
    save_backup(system, release / system.engine)


def record_erasures(system, release):
    with system.up():
        state = erasures.leave_pending(system)
        system.orderctl("backup", system.directory / "backup")
    save_data(system, release, erasures.SERVICES, {}, state)
    save_backup(system, release / system.engine)


def record_jobs(system, release):
    with jobs.running(system, jobs.TYPES):
        state = jobs.leave_results(system)
        system.orderctl("backup", system.directory / "backup")
    save_data(system, release, jobs.SERVICES, {}, state)
    save_backup(system, release / system.engine)


def record_canceled(system, release):
    with canceled.running(system, 400):
        state = canceled.leave_canceled(system)
        system.orderctl("backup", system.directory / "backup")
    save_data(system, release, jobs.SERVICES, {"webhooks": system.take_messages("webhooks")}, state)
    save_backup(system, release / system.engine)


def record_invoices(system, release):
    with invoices.running(system, 200, [invoices.TIMER]):
        ids = invoices.leave_timer(system)
    due = delays.soon()
    with invoices.running(system, 422, due=due) as posts:
        ids |= invoices.leave_dead_letter(system)
        ids["delayed"] = delays.leave_waiting(system, due)
        system.orderctl("backup", system.directory / "backup")
    assert len(posts) == 1, "a job has become due during the recording"
    save_data(system, release, invoices.SERVICES, {"invoices.dead": system.take_messages("invoices.dead")}, ids)
    save_backup(system, release / system.engine)


def record_removed(system, release):
    with invoices.running(system, 200, events=[invoices.TYPE, delays.TYPE]):
        ids = removed.leave_queued(system)
        system.orderctl("backup", system.directory / "backup")
    save_data(system, release, invoices.SERVICES, {"invoices": system.take_messages("invoices")}, ids)
    save_backup(system, release / system.engine)


def record_statuses(system, release):
    with statuses.running(system):
        state = statuses.leave_orders(system)
        system.orderctl("backup", system.directory / "backup")
    messages = {queue: system.take_messages(queue) for queue in statuses.DEAD_LETTER_QUEUES}
    save_data(system, release, statuses.SERVICES, messages, state)
    save_backup(system, release / system.engine)


def record_django(system, release):
    folder = release / system.engine
    folder.mkdir(parents=True)
    save(folder / "orders.json", django_table.leave_rows(system))
    (folder / f"{django_table.DATABASE}.sql").write_text(system.dump(django_table.DATABASE), encoding="utf-8")


def save_backup(system, folder):
    with tarfile.open(folder / "backup.tar.gz", "w:gz") as archive:
        archive.add(system.directory / "backup", "backup")


def save(path, value):
    """Writes JSON with one line for each value at the second level."""

    def text(value, level):
        if level == 2 or not value or not isinstance(value, (dict, list)):
            return json.dumps(value, ensure_ascii=False)
        if isinstance(value, dict):
            brackets, lines = "{}", [f"{text(name, 2)}: {text(value[name], level + 1)}" for name in value]
        else:
            brackets, lines = "[]", [text(element, level + 1) for element in value]
        indent = "\n" + "  " * level
        return brackets[0] + ",".join(f"{indent}  {line}" for line in lines) + indent + brackets[1]

    path.write_text(text(value, 0) + "\n", encoding="utf-8")


if __name__ == "__main__":
    if len(sys.argv) != 3 or "TEST_POSTGRES_URL" not in os.environ:
        sys.exit(__doc__)
    if (RELEASES / sys.argv[2]).exists():
        sys.exit(f"The release {sys.argv[2]} is recorded already.")
    record(Path(sys.argv[1]).resolve(), RELEASES / sys.argv[2])
