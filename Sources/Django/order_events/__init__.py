"""A backend for Django's tasks. The guide Django.md describes what is public."""

from .retries import PermanentError, Postpone, retry

__all__ = ["Canceled", "PermanentError", "Postpone", "cancel", "retry"]


class Canceled(Exception):
    """The last error in the result of a canceled task. It is never raised."""


def cancel(result_id: str, *, running: bool = False) -> bool:
    """Stops all further attempts of a READY task, and with `running` of a RUNNING one. Otherwise, returns False."""
    from .models import parse_id, rows  # Django imports this module before it has loaded the models.

    return rows().filter(id=parse_id(result_id)).cancel(running) == 1
