"""Decides which failures of a task are retried."""

import inspect
import math
from collections.abc import Callable
from dataclasses import dataclass
from typing import TypeVar

Function = TypeVar("Function", bound=Callable[..., object])
ATTRIBUTE = "order_events_retry"


class PermanentError(Exception):
    """Raise this in a task to make its job a dead letter without retries."""

    # Results and logs show the name under which users import it.
    __module__ = "order_events"


class Postpone(Exception):
    """Raise this in a task to run it again without using an attempt. The worker rounds `seconds` to its delays."""

    def __init__(self, seconds: float) -> None:
        self.seconds = max(1, math.ceil(seconds))


@dataclass(frozen=True)
class Policy:
    attempts: int | None = None
    on: tuple[type[BaseException], ...] = (Exception,)
    after: int = 0

    def gives_up(self, error: BaseException, runs: int) -> bool:
        # `on` does not apply to SystemExit, with which the server also interrupts a healthy task.
        is_unexpected = isinstance(error, Exception) and not isinstance(error, self.on)
        return isinstance(error, PermanentError) or is_unexpected or runs >= (self.attempts or math.inf)


def retry(
    *,
    attempts: int | None = None,
    on: type[BaseException] | tuple[type[BaseException], ...] = Exception,
    after: float = 0,
) -> Callable[[Function], Function]:
    """Limits a task to `attempts` runs, retries only the exceptions `on`, and waits at least `after` seconds."""
    kinds = tuple(on) if isinstance(on, (tuple, list)) else (on,)
    if not all(inspect.isclass(kind) and issubclass(kind, BaseException) for kind in kinds):
        raise TypeError("on must be a tuple of exception classes.")
    if attempts is not None and not (isinstance(attempts, int) and attempts >= 1):
        raise ValueError("attempts must be an integer of at least 1, because it counts the first run.")
    if not (isinstance(after, (int, float)) and 0 <= after < math.inf):
        raise ValueError("after must be a number of seconds, and cannot be negative.")

    def decorate(function: Function) -> Function:
        if not callable(function):
            raise TypeError("Write @order_events.retry below @task.")
        setattr(function, ATTRIBUTE, Policy(attempts, kinds, math.ceil(after)))
        return function

    return decorate


def policy_of(function: object) -> Policy:
    return getattr(function, ATTRIBUTE, Policy())
