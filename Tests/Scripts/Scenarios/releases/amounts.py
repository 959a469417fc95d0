"""Payments with odd amounts, which 1.2.0 counted as the total. The fixtures are in its folder `amounts`.

They have amounts such as "12,50", "€5.00", {"value": 4900}, "n/a" and -5, in payments and in refunds.
"""

import json

from harness.basics import eventually
from releases.comparison import assert_kept


def post(system, order, sign, amount, key):
    kind = "payment.completed" if sign == "+" else "payment.refunded"
    assert (
        system.request("POST", "/events", {"type": kind, "subject": order, "data": {"amount": amount}}, key).status
        == 201
    )


def await_clean_audit(system):
    def rest():
        report = json.loads(system.orderctl("audit", "--json", codes=(0, 1)))
        return report["clean"], report["unfinished"] + report["findings"]

    eventually("the audit is clean", rest, (True, []))


def assert_continued(system, payments):
    """One order then has both readings of the same text. The audit still finds a wrong sum."""
    with system.up():
        assert_kept(payments, {order: system.get(f"/orders/{order}")["payment"] for order in payments})
        await_clean_audit(system)
        first = next(iter(payments))
        post(system, first, "+", "12,50", "again")
        assert_kept(88.9, system.get(f"/orders/{first}")["payment"]["paid"])
        await_clean_audit(system)
        system.execute("order-service", f"UPDATE orders SET paid_minor = 1 WHERE id = '{first}';")
        assert "the payment sums are 0.01 paid" in system.orderctl("audit", codes=(1,))
