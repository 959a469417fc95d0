"""Evaluates cron expressions in Django's default time zone."""

from datetime import datetime

from cronsim import CronSim
from django.utils.timezone import get_default_timezone


def next_period(expression: str, after: float) -> float:
    """Both times are seconds since 1970. Raises if the expression is invalid."""
    if len(expression.split()) != 5:
        raise ValueError("the expression must have five fields: minute, hour, day, month and weekday")
    # In the hour that repeats when summer time ends, cronsim can yield a time of the first pass.
    for period in CronSim(expression, datetime.fromtimestamp(after, get_default_timezone())):
        if period.timestamp() > after:
            return period.timestamp()
    raise ValueError("the expression matches no date")
