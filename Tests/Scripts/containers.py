"""Checks the manual's overrides and the scripts that run HTTP services in containers, without an engine or a build."""

import base64
import os
import re
import shutil
import tempfile
import threading
import unittest
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import yaml
from deployment import COMPOSE, ROOT, run

CONTAINER = ROOT / "Config/container"


def override_with(text):
    page = (ROOT / "Sources/Manual/Guides/Containers.md").read_text(encoding="utf-8")
    return next(block for block in re.findall(r"```yaml\n(.*?)```", page, re.DOTALL) if text in block)


def override_for(service):
    """The manual's override, without the file of the secret, which Compose would require."""
    return override_with(f"{service}-login").replace(f"env_file: .env.d/{service}.env", "")


def mounts(service):
    """The source and mode of each target. Compose 1 prints a mount as text, and later versions as a map."""
    found = {}
    for volume in service["volumes"]:
        if isinstance(volume, str):
            source, target, options = volume.split(":")
            found[target] = (source, options[:2])
        else:
            found[volume["target"]] = (volume["source"], "ro" if volume.get("read_only") else "rw")
    return found


class InFolder(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.path = f"{self.folder}:{os.environ['PATH']}"

    def write(self, name, text):
        file = self.folder / name
        file.write_text(text, encoding="utf-8")
        return file

    def program(self, name, script):
        self.write(name, f"#!/bin/sh\n{script}\n").chmod(0o755)


class Overrides(InFolder):
    def services(self, override):
        shutil.copy(ROOT / "compose.yaml", self.folder)
        shutil.copytree(CONTAINER, self.folder / "Config/container", dirs_exist_ok=True)
        files = ["--file", self.folder / "compose.yaml", "--file", self.write("compose.override.yaml", override)]
        finished = run(*COMPOSE, *files, "config", COMPOSE_PROFILES="backup,webhooks,fulfillment")
        self.assertEqual(finished.returncode, 0, finished.stderr)
        return yaml.safe_load(finished.stdout)["services"]

    def test_the_base_equals_the_webhooks_worker_without_its_endpoint(self):
        base = yaml.safe_load((CONTAINER / "http-service.yaml").read_bytes())["services"]["worker"]
        worker = yaml.safe_load((ROOT / "compose.yaml").read_bytes())["services"]["webhooks-worker"]
        variables = worker["environment"]
        worker["environment"] = {name: variables[name] for name in variables if not name.startswith("ENDPOINT_")}
        for key in ["stop_grace_period", "volumes", "networks", "extra_hosts"]:
            del base[key]
        for key in ["stop_grace_period", "volumes", "profiles", "command", "depends_on"]:
            del worker[key]
        self.assertEqual(base, worker)

    def test_a_service_of_the_manual_has_its_settings_and_login_and_is_scraped_and_saved(self):
        for name in ["invoices", "rewards"]:
            with self.subTest(name):
                services = self.services(override_for(name))
                worker = services[f"{name}-worker"]
                self.assertEqual(mounts(worker)["/var/lib/order-events/Config"], (str(self.folder / "Config"), "ro"))
                self.assertEqual(mounts(worker)["/run/login"], (f"{name}-login", "ro"))
                self.assertEqual(mounts(services["logins"])[f"/logins/{name}"], (f"{name}-login", "rw"))
                self.assertEqual(worker["networks"]["default"]["aliases"], ["workers"])
                database = Path(services["backup"]["environment"][f"{name.upper()}_DATABASE_FILE"])
                self.assertEqual(mounts(services["backup"])[str(database.parent)], (f"{name}-login", "ro"))
                for tool in ["operator", "dashboard"]:
                    self.assertEqual(services[tool]["environment"][f"{name.upper()}_URL"], f"http://{name}-worker:9100")

    def test_only_an_http_service_stops_slowly_and_it_stops_before_the_proxy(self):
        services = self.services(override_for("invoices"))
        worker = services.pop("invoices-worker")
        self.assertIn(worker["stop_grace_period"], ["920s", "15m20s"])
        self.assertCountEqual(worker["depends_on"], ["proxy", "invoices-handler"])
        self.assertIn(services.pop("invoices-handler")["stop_grace_period"], ["250s", "4m10s"])
        self.assertEqual({service.get("stop_grace_period") for service in services.values()}, {None, "30s", "35s"})

    def test_an_init_process_passes_sigterm_to_the_handler(self):
        self.assertTrue(self.services(override_for("invoices"))["invoices-handler"]["init"])

    def test_an_override_sets_the_number_of_workers(self):
        self.assertEqual(self.services(override_with("scale:"))["inventory-worker"]["scale"], 3)

    def test_an_override_can_set_the_network_mode_of_a_shipped_worker(self):
        services = self.services("services: {inventory-worker: {network_mode: host}}")
        self.assertNotIn("networks", services["inventory-worker"])


class EntryPoint(InFolder):
    def start(self, name):
        self.program("orderctl", "echo invoices; echo pdf-labels")
        # With -c, a shell's $0 is the name under which it was started.
        shutil.copy("/bin/bash", self.folder / "webhooks-worker")
        return run(CONTAINER / "entry", name, "-c", "echo $0", PATH=self.path)

    def test_webhooks_worker_runs_under_the_name_of_the_service(self):
        self.assertEqual(self.start("pdf-labels-worker").stdout, "pdf-labels-worker\n")

    def test_a_program_of_that_name_has_priority(self):
        self.program("invoices-worker", "echo own")
        self.assertEqual(self.start("invoices-worker").stdout, "own\n")

    def test_it_names_a_missing_settings_file(self):
        finished = self.start("invoice-worker")
        self.assertEqual(finished.returncode, 78)
        self.assertIn("Config/invoice-worker.yaml", finished.stderr)


class ManagementAPI(BaseHTTPRequestHandler):
    def do_POST(self):
        login = base64.b64decode(self.headers["Authorization"].split()[1])
        self.server.requests.append((self.path, login, self.rfile.read(int(self.headers["Content-Length"]))))
        self.send_response_only(self.server.status)
        self.end_headers()


class Topology(InFolder):
    def setUp(self):
        super().setUp()
        self.api = self.enterContext(HTTPServer(("127.0.0.1", 0), ManagementAPI))
        self.api.requests = []
        self.api.status = 204
        threading.Thread(target=self.api.serve_forever).start()
        self.addCleanup(self.api.shutdown)

    def prepare(self, services="", exit_codes=(0,)):
        """Runs the script; each call of `orderctl topology apply` ends with the next exit code."""
        codes = self.write("codes", "".join(f"{code}\n" for code in exit_codes))
        apply = f"read -r code <{codes}; sed -i 1d {codes}; exit $code"
        self.program("orderctl", f"if [ $1 = http-services ]; then echo {services}; else {apply}; fi")
        self.program("sleep", "")
        self.program("curl", f'exec {shutil.which("curl")} --connect-to :15672::{self.api.server_port} "$@"')
        login = self.write("url", "amqp://operator:secret@127.0.0.1:5672\n")
        definitions = self.write("definitions.json", "{}")
        return run(CONTAINER / "topology", definitions, PATH=self.path, RABBITMQ_URL_FILE=str(login))

    def test_it_waits_for_the_broker_for_a_limited_time_and_accepts_other_queue_arguments(self):
        for codes, expected in [([69, 69, 0], 0), ([1], 0), ([78, 0], 78), ([69] * 100 + [0], 69)]:
            self.assertEqual(self.prepare(exit_codes=codes).returncode, expected, codes)

    def test_it_imports_the_logins_only_if_there_is_an_http_service(self):
        self.prepare()
        self.assertEqual(self.api.requests, [])
        self.prepare("invoices")
        self.assertEqual(self.api.requests, [("/api/definitions", b"operator:secret", b"{}")])

    def test_a_failed_import_is_reported_and_lets_the_services_start(self):
        self.api.status = 500
        finished = self.prepare("invoices")
        self.assertEqual(finished.returncode, 0)
        self.assertIn("docker compose restart rabbitmq", finished.stderr)


if __name__ == "__main__":
    unittest.main()
