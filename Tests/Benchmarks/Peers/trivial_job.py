"""The same job for gunicorn and for Celery: it sleeps for JOB_MILLISECONDS, and appends the time to the file JOB_LOG."""

import json
import os
import sys
import time

from celery import Celery

LINE_LENGTH = 20
SECONDS = int(os.environ.get("JOB_MILLISECONDS", "0")) / 1000

app = Celery(broker=os.environ["RABBITMQ_URL"])
app.conf.update(
    task_acks_late=True,
    task_default_queue_type="quorum",
    task_default_exchange_type="topic",
    worker_enable_remote_control=False,
    broker_transport_options={"confirm_publish": True},
)


def work(_order):
    if SECONDS:
        time.sleep(SECONDS)
    with open(os.environ["JOB_LOG"], "a", encoding="utf-8") as log:
        log.write(f"{time.monotonic():{LINE_LENGTH - 1}.6f}\n")


task = app.task(work, name="work")


def wsgi(environ, start_response):
    work(json.load(environ["wsgi.input"]))
    start_response("204 No Content", [])
    return []


# jobs.py waits for this line from each process of gunicorn.
print("job loaded", file=sys.stderr, flush=True)
