import json
import os
import sqlite3
from contextlib import closing
from typing import Annotated, Any

from fastapi import Depends, FastAPI, Header, HTTPException, Request
from standardwebhooks import Webhook, WebhookVerificationError

app: FastAPI = FastAPI()
webhook: Webhook = Webhook(os.environ["ENDPOINT_SECRET"])

with closing(sqlite3.connect("invoices.db")) as setup:
    setup.execute("CREATE TABLE IF NOT EXISTS jobs (id TEXT PRIMARY KEY, response TEXT)")
    setup.execute("CREATE TABLE IF NOT EXISTS invoices (number INTEGER PRIMARY KEY, order_id TEXT, reminders INTEGER)")


async def verified(request: Request) -> Any:
    try:
        return webhook.verify(await request.body(), dict(request.headers))
    except WebhookVerificationError:
        raise HTTPException(401, "Invalid signature") from None


@app.post("/jobs")
def handle(job: Annotated[Any, Depends(verified)], webhook_id: Annotated[str, Header()]) -> Any:
    with closing(sqlite3.connect("invoices.db")) as db, db:
        # With this lock, a repeat waits for a first request that is still running.
        db.execute("BEGIN IMMEDIATE")
        if stored := db.execute("SELECT response FROM jobs WHERE id = ?", [webhook_id]).fetchone():
            return json.loads(stored[0])
        response = run(job, db)
        db.execute("INSERT INTO jobs VALUES (?, ?)", [webhook_id, json.dumps(response)])
    return response


def run(job: dict[str, Any], db: sqlite3.Connection) -> dict[str, Any]:
    if job["type"] == "order.created":
        number = db.execute("INSERT INTO invoices VALUES (NULL, ?, 0)", [job["subject"]]).lastrowid
        reminder = {"key": f"remind-{number}", "after": "3d", "data": {"invoice": number}}
        return {"detail": f"Invoice {number}", "timers": [reminder]}
    if job["type"] == "invoices.timer":
        db.execute("UPDATE invoices SET reminders = reminders + 1 WHERE number = ?", [job["data"]["invoice"]])
        return {"detail": "Reminder recorded"}
    if job["type"] == "invoice.paid":
        return {"cancel_timers": [f"remind-{job['data']['invoice']}"]}
    raise HTTPException(422, "Unknown type")
