"""A backend for Django's tasks. The guide Django.md describes what is public."""

from .retries import PermanentError, retry

__all__ = ["Canceled", "PermanentError", "cancel", "retry"]


class Canceled(Exception):
    """The last error in the result of a canceled task. It is never raised."""


def cancel(result_id: str) -> bool:
    """Ends a READY task as FAILED, and it never runs again. Returns False for any other task, and for an unknown id."""
    from .models import parse_id, rows  # Django imports this module before it has loaded the models.

    return rows().filter(id=parse_id(result_id)).cancel() == 1
