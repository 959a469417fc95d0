"""Uses the table of Django's tasks. The fixtures are in a release's folder `django`.

Each step runs in a process of its own, with the package of the system's checkout; see django_steps.py.
"""

import json
import sys

from harness.basics import ROOT, run
from harness.scenario import receiver
from releases.comparison import assert_kept

DATABASE = "shop"
# The order service's response to a batch of one event.
ACCEPTED = {"results": [{"status": 201, "event": {"id": "job-1"}}]}


def manage(system, order_service, *arguments):
    paths = [system.checkout / "Sources/Django", ROOT / "Tests/Programs/Servers", ROOT / "Tests/Scripts/Scenarios"]
    environment = {
        "PYTHONPATH": ":".join(map(str, paths)),
        "DJANGO_SETTINGS_MODULE": "django_shop.settings",
        "SHOP_FOLDER": system.directory,
        "ORDER_SERVICE_URL": order_service,
    }
    if system.engine == "postgresql":
        environment |= {"SHOP_POSTGRES_URL": system.settings["DATABASE_URL"], "PGOPTIONS": f"-c search_path={DATABASE}"}
    return run(sys.executable, "-B", "-m", "django", *arguments, env=environment, cwd=system.directory)


def step(system, order_service, function):
    code = f"from releases import django_steps; django_steps.{function}()"
    return manage(system, order_service, "shell", "--verbosity=0", "--no-imports", "-c", code)


def leave_rows(system):
    """Leaves a row in each status, and returns the results of the tasks by name."""
    if system.engine == "postgresql":
        system.execute(DATABASE, f"CREATE SCHEMA {DATABASE};")
    with receiver(200, ACCEPTED) as (address, _):
        manage(system, address, "migrate", "order_events")
        step(system, address, "leave_rows")
        results = json.loads(step(system, address, "print_results"))
    assert {result["status"] for result in results.values()} == {"READY", "RUNNING", "SUCCESSFUL", "FAILED"}, results
    return results


def assert_continued(system, recorded):
    """The results are the same. Each unfinished task can run, and the one that was never posted is posted."""
    with receiver(200, ACCEPTED) as (address, posts):
        manage(system, address, "migrate", "order_events")
        assert_kept(recorded, json.loads(step(system, address, "print_results")))

        # 1.12.0 had neither canceled tasks nor a schedule.
        assert_kept([str(int("canceled" in recorded)), "1"], step(system, address, "run_schedule").split())
        step(system, address, "resend")
        assert_kept([[{"data": {"id": recorded["unposted"]["id"]}}]], [body for _, body in posts])
        ran = step(system, address, "deliver_all").split()
        unfinished = {name for name in recorded if recorded[name]["status"] != "SUCCESSFUL"}
        assert_kept(sorted(unfinished - {"canceled"}), sorted(ran))
