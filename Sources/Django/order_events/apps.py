from django.apps import AppConfig


class Config(AppConfig):
    name = "order_events"
    verbose_name = "Order Events"
