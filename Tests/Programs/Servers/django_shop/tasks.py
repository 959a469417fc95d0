"""A line in the file `emails` stands for an email, because no transaction can take it back."""

import asyncio
import time

import django
from django.conf import settings
from django.contrib.auth.models import User

if django.VERSION >= (6,):
    from django.tasks import task
else:
    from django_tasks import task


@task
def email(text):
    with (settings.FOLDER / "emails").open("a", encoding="utf-8") as file:
        file.write(f"{text}\n")


@task
async def async_email(text):
    await asyncio.sleep(0)
    await email.acall(f"{text} {await User.objects.filter(username=text).acount()}")


@task
def invoice(event):
    email.call(f"invoice {event['subject']}")


@task(takes_context=True)
def newsletter(context):
    """Records each email after it is sent, and fails in the middle of its first two attempts."""
    for number in range(20):
        if not User.objects.filter(username=f"reader-{number}").exists():
            if number == {1: 10, 2: 15}.get(context.attempt):
                raise ConnectionError("the mail server is down")
            email.call(f"news {number}")
            User.objects.create(username=f"reader-{number}")


@task
def fan_out():
    """Enqueues 20 tasks when the file `go` appears."""
    email.call("waiting")
    deadline = time.monotonic() + 60
    while not (settings.FOLDER / "go").exists() and time.monotonic() < deadline:
        time.sleep(0.05)
    for number in range(20):
        email.enqueue(f"child {number}")
    email.call("enqueued")
