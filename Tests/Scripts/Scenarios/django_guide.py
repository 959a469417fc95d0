"""Follows the guide Django.md in a new project."""

import contextlib
import os
import re
import shutil
import sys
import tempfile
import unittest
from pathlib import Path

import django
from harness.basics import ROOT, eventually, http, process, run
from harness.ports import reserve
from harness.system import PROGRAMS, READY, System

GUIDE = (ROOT / "Sources/Manual/Guides/Django.md").read_text(encoding="utf-8")
MAIL = """
MAILERS["default"] = {"BACKEND": "django.core.mail.backends.filebased.EmailBackend", "OPTIONS": {"file_path": BASE_DIR / "mail"}}
"""
MAIL_BEFORE_DJANGO_6_1 = """
EMAIL_BACKEND = "django.core.mail.backends.filebased.EmailBackend"
EMAIL_FILE_PATH = BASE_DIR / "mail"
"""
WITH_CONTEXT = """
@task(takes_context=True)
def welcome(context, user_id):
    User.objects.get(id=user_id).email_user("Welcome", str(context.attempt))
"""
BEFORE_DJANGO_6 = """
INSTALLED_APPS += ["django_tasks"]
MANAGERS = [("Manager", "manager@example.com")]
"""


class Guide(unittest.TestCase):
    def setUp(self):
        self.system = self.enterContext(System.current(None))
        home = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.project = home / "project"
        self.checkout = home / "order-events"
        for folder in [self.project, *(self.checkout / name for name in ["Config", ".env.d", ".build"])]:
            folder.mkdir(parents=True)
        shutil.copytree(ROOT / "Sources/Django", self.checkout / "Sources/Django")
        (self.checkout / ".build/debug").symlink_to(PROGRAMS)
        self.port = reserve()
        self.environment = {
            "HOME": str(home),
            "PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}",
            "UP_DIRECTORY": str(self.system.directory),
            "PYTHONUNBUFFERED": "1",
            # The package is installed beside the tests' environment, which already has its dependencies.
            "PYTHONPATH": str(home / "packages"),
            "PIP_TARGET": str(home / "packages"),
            "PIP_NO_INDEX": "1",
            "PIP_NO_DEPS": "1",
            "PIP_NO_BUILD_ISOLATION": "0",  # For pip, 0 turns the isolation off.
        }

    def blocks(self, heading):
        section = GUIDE.split(f"\n## {heading}\n")[1].split("\n## ")[0]
        section = section.replace("django.tasks", "django_tasks") if django.VERSION < (6,) else section
        section = section.replace("9000", str(self.port))
        return re.findall(r"```\w+\n(.*?)```", section, re.DOTALL)

    def append(self, name, code):
        with (self.project / "shop" / name).open("a", encoding="utf-8") as file:
            file.write(code)

    def paste(self, commands, folder=None):
        return run("bash", "-ec", commands, env=self.environment, cwd=folder or self.project)

    @contextlib.contextmanager
    def up(self, commands):
        commands = commands.replace("Config/run", f"exec {PROGRAMS}/orderctl up --directory $UP_DIRECTORY")
        self.environment.pop("ORDER_SERVICE_URL", None)
        environment = self.environment | self.system.settings
        with process(["bash", "-ec", commands], READY, environment, self.checkout):
            self.environment["ORDER_SERVICE_URL"] = self.system.state["order_service"]
            yield

    def server(self, command):
        return process(["bash", "-ec", f"exec {command}"], "Booting|Starting", self.environment, self.project)

    def emails(self, text):
        return sum(file.read_text().count(text) for file in self.project.glob("mail/*"))

    def python(self, code):
        return self.paste(f"python manage.py shell --verbosity 0 -c 'from shop.tasks import *; {code}'").strip()

    def test_guide(self):
        install, settings, mail, sqlite, urls = self.blocks("Install it")
        self.paste(install + "python -m django startproject shop .")
        mail += MAIL if django.VERSION >= (6, 1) else MAIL_BEFORE_DJANGO_6_1
        self.append("settings.py", settings + mail + sqlite + (BEFORE_DJANGO_6 if django.VERSION < (6,) else ""))
        self.append("urls.py", urls)
        task, accounts, try_it = self.blocks("Write a task")
        self.append("tasks.py", task + "".join(self.blocks("When a task fails")))
        self.append("accounts.py", accounts)
        start_system, start_django = self.blocks("Start it")
        [gunicorn] = self.blocks("Deploy it")
        with self.up(start_system):
            export, migrate, runserver = start_django.splitlines()
            self.environment["ENDPOINT_SECRET"] = self.paste(f"{export}; printf %s $ENDPOINT_SECRET")
            self.paste(migrate)
            with self.server(runserver.replace("&", "--noreload")):
                sign_up, list_events = try_it.splitlines()
                self.paste(sign_up)
                eventually("the welcome", lambda: self.emails("Subject: Welcome"), 1)
                self.assertIn("shop.tasks.welcome", self.paste(list_events))
            self.events(gunicorn)
        queues, task, start_system = self.blocks("Add a queue")
        self.append("settings.py", queues)
        self.append("tasks.py", task)
        with self.up(start_system), self.server(gunicorn):
            eventually("Django responds", lambda: http("GET", f"http://127.0.0.1:{self.port}/tasks").status, 405)
            result = self.python("welcome_all.enqueue(); print(count_users.enqueue().id)")
            read = f'r = count_users.get_result("{result}"); print(r.is_finished and r.return_value)'
            eventually("the result", lambda: self.python(read), "1")
            eventually("the follow-up", lambda: self.emails("Subject: Welcome"), 2)
            test, command = self.blocks("Test it")
            self.append("tests.py", test)
            for tasks in ["", WITH_CONTEXT]:
                self.append("tasks.py", tasks)
                self.assertIn("Ran 1 test", self.paste(command.strip() + " 2>&1"))
            self.assertEqual(len(self.system.report("events", "list", "--type", "tasks.default")), 4)

    def resend_now(self):
        def run_job():
            jobs = self.system.report("jobs", "list", "tasks", "--state", "scheduled")
            [job] = [each["id"] for each in jobs if each["type"] == "tasks.resend"]
            return self.system.orderctl("jobs", "run", "tasks", "--id", job)

        eventually("an extra run", run_job, ignoring=(AssertionError, ValueError))

    def events(self, gunicorn):
        orders = self.blocks("Handle orders")
        periodic = self.blocks("Run a periodic task")
        self.append("tasks.py", orders[0] + periodic[0])
        self.append("settings.py", orders[1] + periodic[1])
        with self.server(gunicorn):
            self.paste(orders[2], self.checkout)
            eventually("the invoice", lambda: self.emails("Write an invoice"), 1)
            # Monday comes at once.
            advance = 'print(RecurringWork.objects.filter(name="shop.tasks.clean_up").update(due=0))'
            self.resend_now()
            eventually("the entry is stored", lambda: self.python(advance), "1")
            self.resend_now()
            status = 'print(*Row.objects.filter(path="shop.tasks.clean_up").values_list("status", flat=True))'
            eventually("the periodic task", lambda: self.python(status), "SUCCESSFUL")


if __name__ == "__main__":
    unittest.main()
