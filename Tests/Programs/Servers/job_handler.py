"""A handler for `endpoint.mode: jobs`: `wsgi` for gunicorn and uWSGI, and `api` for uvicorn.

It records each call in the SQLite file HANDLER_DATABASE, and stores each effect once, with its response. The data of a
job, or the metadata of an order, says what to do.
"""

import contextlib
import json
import os
import socket
import sqlite3
import time

from fastapi import FastAPI, Request, Response
from fastapi.concurrency import run_in_threadpool
from pydantic import BaseModel
from standardwebhooks import Webhook

api = FastAPI()


def execute(sql, *values):
    with contextlib.closing(sqlite3.connect(os.environ["HANDLER_DATABASE"], timeout=60)) as database, database:
        return database.execute(sql, values).fetchall()


def handle(body, headers, port):
    """Returns the job's instructions, with the status, the headers and the text of the response."""
    Webhook(os.environ["ENDPOINT_SECRET"]).verify(body, headers)
    job, identifier = json.loads(body), headers["webhook-id"]
    call = job | {"id": identifier, "headers": headers, "port": port, "time": time.time()}
    execute("INSERT INTO calls VALUES (?)", json.dumps(call))
    plan = {"status": 200, "headers": {}} | job["data"].get("metadata", job["data"])
    for (text,) in execute("SELECT json FROM plans WHERE type = ? ORDER BY rowid DESC LIMIT 1", job["type"]):
        plan |= json.loads(text)
    if execute("SELECT 1 FROM repairs WHERE id = ?", identifier):
        plan |= plan["repaired"]
    time.sleep(plan.get("sleep", 0))
    if plan.get("raise"):
        raise RuntimeError("as requested")
    text = plan.get("text", json.dumps(plan.get("body"))).replace("$subject", job.get("subject", ""))
    if plan["status"] == 200:
        execute("INSERT OR IGNORE INTO effects VALUES (?, ?, ?)", identifier, job.get("key"), text)
        [(text,)] = execute("SELECT response FROM effects WHERE id = ?", identifier)
    time.sleep(plan.get("linger", 0))
    plan["headers"].setdefault("Content-Type", "application/json")
    return plan | {"text": text.rjust(plan.get("size", 0))}


def wsgi(environ, start_response):
    headers = {name[5:].lower().replace("_", "-"): value for name, value in environ.items() if name.startswith("HTTP_")}
    plan = handle(environ["wsgi.input"].read(), headers, environ.get("REMOTE_PORT"))
    if "raw" in plan:
        environ["gunicorn.socket"].sendall(plan["raw"].encode())
        environ["gunicorn.socket"].shutdown(socket.SHUT_RDWR)
    start_response(f"{plan['status']} Status", list(plan["headers"].items()))
    return [plan["text"].encode()]


class Data(BaseModel):
    count: int = 0


class Job(BaseModel):
    data: Data


@api.post("/")
async def post(_job: Job, request: Request):
    plan = await run_in_threadpool(handle, await request.body(), dict(request.headers), request.client.port)
    return Response(plan["text"], plan["status"], plan["headers"])
