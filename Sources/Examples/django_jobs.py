"""Jobs for a Django project: copy this file next to its urls.py. The guide Handlers.md shows how to use it."""

import json
import logging
import os
import uuid
from collections.abc import Callable
from datetime import timedelta
from typing import Any

import urllib3
from django.core.serializers.json import DjangoJSONEncoder
from django.db import transaction
from django.http import HttpRequest, JsonResponse
from django.utils.duration import duration_iso_string
from django.views.decorators.csrf import csrf_exempt
from standardwebhooks import Webhook, WebhookVerificationError

Function = Callable[[dict[str, Any]], Any]
functions: dict[str, Function] = {}
logger: logging.Logger = logging.getLogger(__name__)


class PermanentError(Exception):
    """Makes the job a dead letter without retries."""


def job(name: str) -> Callable[[Function], Function]:
    """Registers a function, which receives the request's body with its `id`. It may return a text, or the response."""

    def register(function: Function) -> Function:
        functions[name] = function
        return function

    return register


@csrf_exempt
def handle(request: HttpRequest) -> JsonResponse:
    try:
        body = Webhook(os.environ["ENDPOINT_SECRET"]).verify(request.body, dict(request.headers))
    except WebhookVerificationError:
        return JsonResponse({"detail": "Invalid signature"}, status=401)
    try:
        with transaction.atomic():
            if body["type"] not in functions:
                raise LookupError(f"no function for {body['type']}; does urls.py import it?")
            result = functions[body["type"]](body | {"id": request.headers["webhook-id"]})
            if not isinstance(result, dict):
                result = {"detail": result if type(result) in (str, int) else None}
            if result.keys() - {"detail", "timers", "cancel_timers"}:
                raise PermanentError("return a text, or a dict with only detail, timers and cancel_timers")
            return JsonResponse(result)
    except Exception as error:
        logger.exception("A job has failed")
        status = 422 if isinstance(error, PermanentError) else 500
        return JsonResponse({"detail": f"{type(error).__name__}: {error}"}, status=status)


def enqueue(name: str, data: dict[str, Any], subject: str | None = None, after: timedelta | str | None = None) -> None:
    """Starts a job after the current transaction has committed. Raises then if the job was not accepted."""
    url = os.environ.get("ORDER_SERVICE_URL", "http://127.0.0.1:8001") + "/events"
    delay = duration_iso_string(max(after, timedelta())) if isinstance(after, timedelta) else after
    body = json.dumps({"type": name, "subject": subject, "data": data, "after": delay}, cls=DjangoJSONEncoder)
    headers = {"Content-Type": "application/json", "Idempotency-Key": str(uuid.uuid4())}
    if key := os.environ.get("ORDER_SERVICE_KEY"):
        headers["Authorization"] = f"Bearer {key}"

    def post() -> None:
        # With the same Idempotency-Key, a repeat starts no second job.
        retries = urllib3.Retry(3, allowed_methods=None, status_forcelist=[429, 502, 503], backoff_factor=0.5)
        response = urllib3.request("POST", url, body=body, headers=headers, retries=retries, timeout=5)
        if response.status != 201:
            raise RuntimeError(f"The job {name} was refused: {response.data.decode()}")

    transaction.on_commit(post)
