"""Generates a client from a running order service, and calls each operation: generated_client.py URL ADMIN_KEY FOLDER

The system needs an inventory worker, and EVENT_TYPES=payment.completed,order.reserved,mail.send.
"""

import importlib
import json
import subprocess
import sys
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from pathlib import Path
from types import ModuleType
from typing import Any

import httpx
from harness.basics import eventually
from ruamel.yaml import YAML

URL, KEY, FOLDER = sys.argv[1], sys.argv[2], Path(sys.argv[3])
used: set[str] = set()


def generate() -> int:
    """Returns the number of operations in the description."""
    description = httpx.get(f"{URL}/openapi.yaml", trust_env=False).text
    (FOLDER / "openapi.yaml").write_text(description)
    # The hooks only format the code.
    (FOLDER / "config.yaml").write_text("post_hooks: []\n")
    options = "--path openapi.yaml --config config.yaml --meta none --output-path shop --fail-on-warning"
    command = [sys.executable, "-m", "openapi_python_client", "generate", *options.split()]
    subprocess.run(command, cwd=FOLDER, check=True, timeout=180)
    sys.path.insert(0, str(FOLDER))
    return description.count("operationId:")


OPERATIONS = generate()
models = importlib.import_module("shop.models")
client = importlib.import_module("shop").AuthenticatedClient(
    URL, KEY, timeout=httpx.Timeout(30), raise_on_unexpected_status=True, httpx_args={"trust_env": False}
)


def operation(name: str) -> ModuleType:
    used.add(name)
    return importlib.import_module(f"shop.api.default.{name}")


def call(name: str, *arguments: str, expecting: int = 200, **options: Any) -> Any:
    response = operation(name).sync_detailed(*arguments, client=client, **options)
    assert response.status_code == expecting, (name, response)
    return response.parsed


def wait(what: str, condition: Callable[[], bool]) -> None:
    eventually(what, condition, timeout=90, pause=0.1)


def place_basket(reference: str, quantity: int, status: str) -> str:
    items = [models.NewItem(sku="1", quantity=quantity, price="5.95")]
    basket = models.Basket(items=items, reference=reference, tax=0.95, tax_included=True, email="bo@shop.example")
    order = call("place_order", body=basket, idempotency_key=reference, expecting=201).order
    assert (order.total, order.tax_included) == (round(5.95 * quantity, 2), True), order
    wait(f"{reference} is {status}", lambda: call("show_order", order.id).status == status)
    return order.id


def use_orders() -> str:
    short = models.ShortOrder(user_id=7, product_id=2, quantity=3, price=1.5)
    short_id = call("place_order", body=short, expecting=201).order.id
    assert call("show_order", short_id).product_id == 2
    shipped, canceled = place_basket("A", 1, "reserved"), place_basket("B", 2, "reserved")
    rejected = place_basket("C", 900, "rejected")
    assert call("ship_order", shipped, body=models.ShipOrderBody(carrier="Post", notify=False)).status == "shipped"
    assert call("cancel_order", canceled, body=models.CancelOrderBody(reason="Late")).status_reason == "Late"
    assert call("cancel_order", short_id).status == "canceled"
    assert call("cancel_order", shipped, expecting=409).code == "shipped"
    page = call("list_orders", since="1h", limit=3, journey=True)
    assert [order.id for order in page.orders] == [rejected, canceled, shipped], page
    assert [order.id for order in call("list_orders", after=page.next_).orders] == [short_id]
    assert call("place_order", body=models.Basket(items=[]), expecting=422).errors[0].field == "items"
    # The generated function would wait for the end of the stream.
    with client.get_httpx_client().stream(**operation("follow_order")._get_kwargs(shipped)) as stream:
        data = next(line for line in stream.iter_lines() if line.startswith("data:"))
    assert models.JourneyEntry.from_dict(json.loads(data.removeprefix("data:"))).state == "done"
    return shipped


def types_with_included_tax() -> set[str]:
    events = call("list_events", since=datetime.now(UTC) - timedelta(hours=1)).events
    return {event.type_ for event in events if event.data.to_dict().get("tax_included")}


def use_events(order: str) -> None:
    expected = {"order.created", "order.reserved", "order.shipped", "order.canceled", "inventory.rejected"}
    wait("each type of event has tax_included", lambda: types_with_included_tax() == expected)
    payment = {"type_": "payment.completed", "subject": order}
    for body in [models.NewEvent(**payment), models.CloudEvent(**payment, specversion="1.0", source="/pay", id="1")]:
        event = call("post_event", body=body, idempotency_key=type(body).__name__, expecting=201).event
        assert call("show_event", event.id).subject == order
        assert call("show_event_state", event.id).type_ == "payment.completed"
    state = call("show_order_state", order, event=event.id)
    assert state.has_event and state.payment.status == "refund_due", state
    batch = [models.KeyedEvent(**payment, key="NewEvent"), models.KeyedEvent(type_="unknown.type", key="new")]
    repeat, refused = call("post_events", body=batch).results
    assert repeat.replayed and repeat.event.subject == order and refused.problem.status == 422
    assert "payment.completed" in call("list_event_types").listed
    call("save_replay", "loyalty", body=models.SaveReplayBody.from_dict({"sent": 4}), expecting=204)
    assert call("show_replay", "loyalty")["sent"] == 4
    call("delete_replay", "loyalty", expecting=204)
    call("retire_service", "loyalty", expecting=204)
    assert {"inventory", "loyalty"} <= {service.name for service in call("list_services").services}
    assert call("list_ambiguous_payments").references == []


def use_delayed_events() -> None:
    bodies = [models.NewEvent(type_="mail.send", after=delay) for delay in ["1d", "2d"]]
    early, canceled = (
        call("post_event", body=body, idempotency_key=body.after, expecting=201).event for body in bodies
    )
    assert [event.id for event in call("list_delayed_events").events] == [early.id, canceled.id]
    call("cancel_event", canceled.id, expecting=204)
    assert call("show_event_state", canceled.id).state == "canceled"
    call("run_delayed_event", early.id, expecting=204)
    wait("it is published", lambda: call("show_event", early.id).state == "published")


def use_jobs(order: str) -> None:
    assert call("list_retrying_jobs", "inventory", limit=5).count == 0
    assert call("list_done_jobs", "inventory", type_="order.created").outcomes == [], "each has an order"
    entry = next(entry for entry in call("show_order", order).journey if entry.service == "inventory")
    assert call("show_last_outcome", "inventory", event_id=entry.event_id).outcome.state == "done"
    events = models.ListLastOutcomesBody(event_ids=[entry.event_id, "unknown"])
    assert [outcome.state for outcome in call("list_last_outcomes", "inventory", body=events).outcomes] == ["done"]


def use_administration(order: str) -> None:
    found = call("search_personal_data", body=models.SearchPersonalDataBody(email="bo@shop.example"))
    assert order in found.orders, found
    erasure = models.ErasePersonalDataBody(email="bo@shop.example", subjects=[order])
    assert call("erase_personal_data", body=erasure).events > 0
    erased = call("show_order", order)
    assert (erased.erased, erased.tax_included) == (True, True), erased
    pending = models.UpdatePendingReceiptsBody(service="reviews", add=["a", "b", "c"], remove=["c"], after="a")
    assert call("update_pending_receipts", body=pending).events == ["b"]
    assert call("purge", body=models.PurgeBody()).complete
    assert call("show_retention").to_dict() == {}
    for probe in ["live", "ready", "accepting"]:
        wait(f"{probe} is ok", lambda probe=probe: operation(probe).sync(client=client).status == "ok")
    assert "orders_accepted_total" in call("metrics")
    for name, member in [("describe", "openapi"), ("describe_messages", "asyncapi")]:
        assert member in YAML(typ="safe").load(operation(name).sync_detailed(client=client).content)


def main() -> None:
    order = use_orders()
    use_events(order)
    use_delayed_events()
    use_jobs(order)
    use_administration(order)
    assert len(used) == OPERATIONS, f"only these of {OPERATIONS} operations were used: {sorted(used)}"
    print(f"OK: {len(used)} operations")


main()
