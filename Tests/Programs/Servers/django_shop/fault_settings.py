"""The settings for the scenarios with real servers."""

import json
import os

from .settings import *
from .settings import OPTIONS

ROOT_URLCONF = "django_shop.fault_urls"
OPTIONS["SCHEDULE"] = json.loads(os.environ.get("SHOP_SCHEDULE", "{}"))
