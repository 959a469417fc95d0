"""A backend for Django's tasks. The guide Django.md describes what is public."""


class PermanentError(Exception):
    """Raise this in a task to make its job a dead letter without retries."""
