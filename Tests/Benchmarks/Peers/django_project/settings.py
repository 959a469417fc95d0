"""A new project's middleware, and the backend that TASKS_SIDE names. Tests/Benchmarks/tasks.py sets the variables."""

import os
from urllib.parse import urlsplit

SIDE = os.environ["TASKS_SIDE"]
SERVER = urlsplit(os.environ["TASKS_POSTGRES_URL"])

SECRET_KEY = "benchmark"
ALLOWED_HOSTS = ["127.0.0.1"]
INSTALLED_APPS = [f"django.contrib.{name}" for name in ("auth", "contenttypes", "sessions", "messages")]
MIDDLEWARE = [
    "django.middleware.security.SecurityMiddleware",
    "django.contrib.sessions.middleware.SessionMiddleware",
    "django.middleware.common.CommonMiddleware",
    "django.middleware.csrf.CsrfViewMiddleware",
    "django.contrib.auth.middleware.AuthenticationMiddleware",
    "django.contrib.messages.middleware.MessageMiddleware",
    "django.middleware.clickjacking.XFrameOptionsMiddleware",
]
DATABASES = {
    "default": {
        "ENGINE": "django.db.backends.postgresql",
        "HOST": SERVER.hostname,
        "PORT": SERVER.port,
        "USER": SERVER.username,
        "NAME": "django",
        "CONN_MAX_AGE": int(os.environ["TASKS_CONN_MAX_AGE"]),
    }
}

if SIDE == "ours":
    INSTALLED_APPS += ["django_tasks", "order_events"]
    ROOT_URLCONF = "Peers.django_project.urls"
    OPTIONS = {"SECRET": os.environ["TASKS_SECRET"], "URL": os.environ["TASKS_ORDER_SERVICE"]}
    TASKS = {"default": {"BACKEND": "order_events.backend.Backend", "OPTIONS": OPTIONS}}
elif SIDE == "tasks-db":
    INSTALLED_APPS += ["django_tasks", "django_tasks_db"]
    TASKS = {"default": {"BACKEND": "django_tasks_db.DatabaseBackend"}}
else:
    CELERY_BROKER_URL = os.environ["RABBITMQ_URL"]
    if SIDE == "celery-results":
        INSTALLED_APPS += ["django_celery_results"]
        CELERY_RESULT_BACKEND = "django-db"
        # Celery ignores CONN_MAX_AGE, and closes the connection after each task unless it has this setting.
        CELERY_DB_REUSE_MAX = 1000 if DATABASES["default"]["CONN_MAX_AGE"] else None
