"""The work of a measured job: it sleeps for JOB_MILLISECONDS, and appends the time to the file JOB_LOG."""

import os
import time

LINE_LENGTH = 20
SECONDS = int(os.environ.get("JOB_MILLISECONDS", "0")) / 1000


def work(_order):
    if SECONDS:
        time.sleep(SECONDS)
    with open(os.environ["JOB_LOG"], "a", encoding="utf-8") as log:
        log.write(f"{time.monotonic():{LINE_LENGTH - 1}.6f}\n")
