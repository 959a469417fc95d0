from django.urls import path
from order_events.views import handle

urlpatterns = [path("", handle)]
