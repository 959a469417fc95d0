"""Has the settings that are hardest for the backend: a replica, ATOMIC_REQUESTS, and a login for every page."""

import os
from pathlib import Path
from urllib.parse import urlsplit

FOLDER = Path(os.environ["SHOP_FOLDER"])
SECRET_KEY = "test"
ALLOWED_HOSTS = ["*"]
ROOT_URLCONF = "django_shop.urls"
STATIC_URL = "static/"
TIME_ZONE = "Asia/Tokyo"
INSTALLED_APPS = [f"django.contrib.{app}" for app in ["admin", "auth", "contenttypes", "sessions", "messages"]]
INSTALLED_APPS += ["order_events"]
MIDDLEWARE = [
    "django.contrib.sessions.middleware.SessionMiddleware",
    "django.middleware.csrf.CsrfViewMiddleware",
    "django.contrib.auth.middleware.AuthenticationMiddleware",
    "django.contrib.auth.middleware.LoginRequiredMiddleware",
    "django.contrib.messages.middleware.MessageMiddleware",
]
PROCESSORS = [
    "django.template.context_processors.request",
    "django.contrib.auth.context_processors.auth",
    "django.contrib.messages.context_processors.messages",
]
TEMPLATES = [
    {
        "BACKEND": "django.template.backends.django.DjangoTemplates",
        "APP_DIRS": True,
        "OPTIONS": {"context_processors": PROCESSORS},
    }
]

SQLITE = {"ENGINE": "django.db.backends.sqlite3", "ATOMIC_REQUESTS": True}
DATABASES = {
    "default": SQLITE | {"NAME": FOLDER / "shop.db", "OPTIONS": {"transaction_mode": "IMMEDIATE"}},
    "replica": SQLITE | {"NAME": FOLDER / "replica.db"},
}
if "SHOP_POSTGRES_URL" in os.environ:
    url = urlsplit(os.environ["SHOP_POSTGRES_URL"])
    server = {"HOST": url.hostname, "PORT": url.port, "USER": url.username, "NAME": url.path[1:]}
    DATABASES["default"] = {"ENGINE": "django.db.backends.postgresql", "ATOMIC_REQUESTS": True} | server


class Router:
    """The replica has no table for the tasks, so each read from it fails."""

    def db_for_read(self, model, **hints):
        return "replica" if model._meta.app_label == "order_events" else None


DATABASE_ROUTERS = [Router()]

OPTIONS = {
    "SECRET": "whsec_" + "A" * 32,
    "URL": os.environ.get("ORDER_SERVICE_URL"),
    "KEY": os.environ.get("ORDER_SERVICE_KEY"),
    "HANDLERS": {"order.created": "django_shop.tasks.invoice"},
}
TASKS = {"default": {"BACKEND": "order_events.backend.Backend", "QUEUES": [], "OPTIONS": OPTIONS}}
