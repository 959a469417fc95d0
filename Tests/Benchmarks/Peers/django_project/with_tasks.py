"""The task for our backend and for django-tasks-db."""

from django_tasks import task
from Peers.job_log import work


@task
def job(number):
    work(number)
