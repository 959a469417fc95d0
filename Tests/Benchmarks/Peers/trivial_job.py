"""The same job for gunicorn and for Celery."""

import json
import os
import sys

from celery import Celery
from Peers.job_log import work

app = Celery(broker=os.environ["RABBITMQ_URL"])
app.conf.update(
    task_acks_late=True,
    task_default_queue_type="quorum",
    task_default_exchange_type="topic",
    worker_enable_remote_control=False,
    broker_transport_options={"confirm_publish": True},
)

task = app.task(work, name="work")


def wsgi(environ, start_response):
    work(json.load(environ["wsgi.input"]))
    start_response("204 No Content", [])
    return []


# job_runs.py waits for this line from each process of gunicorn.
print("job loaded", file=sys.stderr, flush=True)
