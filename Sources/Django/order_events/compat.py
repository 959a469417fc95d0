"""Django's interface for tasks, which the package django-tasks provides before Django 6."""

from typing import TYPE_CHECKING

import django

# Importing `checks` registers them, also if `django_tasks` is not in INSTALLED_APPS.
if TYPE_CHECKING or django.VERSION >= (6,):
    from django.tasks import checks, signals, task_backends
    from django.tasks.backends.base import BaseTaskBackend
    from django.tasks.base import Task, TaskContext, TaskError, TaskResult, TaskResultStatus
    from django.tasks.exceptions import InvalidTask, TaskResultDoesNotExist
    from django.utils.json import normalize_json
else:
    from django_tasks import checks, exceptions, signals, task_backends
    from django_tasks.backends.base import BaseTaskBackend
    from django_tasks.base import Task, TaskContext, TaskError, TaskResult, TaskResultStatus
    from django_tasks.exceptions import TaskResultDoesNotExist
    from django_tasks.utils import normalize_json

    # The second name is that of django-tasks 0.12.
    InvalidTask = getattr(exceptions, "InvalidTask", None) or exceptions.InvalidTaskError

__all__ = ["BaseTaskBackend", "InvalidTask", "Task", "TaskContext", "TaskError", "TaskResult", "TaskResultDoesNotExist"]
__all__ += ["TaskResultStatus", "checks", "normalize_json", "signals", "task_backends"]
