"""The task for Celery, set up as in its guide for Django."""

from celery import Celery
from Peers.job_log import work

app = Celery()
app.config_from_object("django.conf:settings", namespace="CELERY")


@app.task
def job(number):
    work(number)
