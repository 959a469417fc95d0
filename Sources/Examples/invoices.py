"""The handler of the guide Handlers.md: it creates an invoice for each order, and a reminder."""

import logging
import os
import sqlite3
from contextlib import closing
from typing import Annotated, Any

from fastapi import Depends, FastAPI, HTTPException, Request
from standardwebhooks import Webhook, WebhookVerificationError

app: FastAPI = FastAPI()
logger: logging.Logger = logging.getLogger(__name__)


def connect(path: str) -> sqlite3.Connection:
    db = sqlite3.connect(path)
    columns = "number INTEGER PRIMARY KEY, order_id TEXT UNIQUE, paid DEFAULT 0, reminded DEFAULT 0"
    db.execute(f"CREATE TABLE IF NOT EXISTS invoice ({columns})")
    return db


async def verified(request: Request) -> Any:
    try:
        return Webhook(os.environ["ENDPOINT_SECRET"]).verify(await request.body(), dict(request.headers))
    except WebhookVerificationError:
        raise HTTPException(401, "Invalid signature") from None


@app.post("/jobs")
def handle(job: Annotated[Any, Depends(verified)]) -> Any:
    try:
        with closing(connect("invoices.db")) as db, db:
            return run(job, db)
    except HTTPException:
        raise
    except Exception as error:
        logger.exception("A job has failed")
        raise HTTPException(500, f"{type(error).__name__}: {error}") from None


def run(job: dict[str, Any], db: sqlite3.Connection) -> dict[str, Any]:
    if job["type"] == "order.created":
        db.execute("INSERT OR IGNORE INTO invoice (order_id) VALUES (?)", [job["subject"]])
        [number] = db.execute("SELECT number FROM invoice WHERE order_id = ?", [job["subject"]]).fetchone()
        reminder = {"key": f"remind-{number}", "after": "3d", "data": {"invoice": number}}
        return {"detail": f"Invoice {number}", "timers": [reminder]}
    if job["type"] == "invoices.report":
        [count] = db.execute("SELECT COUNT(*) FROM invoice WHERE NOT paid").fetchone()
        return {"detail": f"Unpaid: {count}"}
    number = job["data"]["invoice"]
    if job["type"] == "invoices.timer":
        # The invoice may have been paid, or the timer may come again after a restore.
        change = db.execute("UPDATE invoice SET reminded = 1 WHERE number = ? AND NOT paid AND NOT reminded", [number])
        return {"detail": "Reminder recorded" if change.rowcount else "No reminder needed"}
    if job["type"] == "invoice.paid":
        if not db.execute("UPDATE invoice SET paid = 1 WHERE number = ?", [number]).rowcount:
            raise HTTPException(422, f"No invoice {number}")
        return {"detail": f"Invoice {number} is paid", "cancel_timers": [f"remind-{number}"]}
    raise HTTPException(422, "Unknown type")
