"""Checks the package's scripts for HTTP services and for Prometheus's targets, without systemd and without a build."""

import json
import os
import re
import socket
import subprocess
import tempfile
import time
import unittest
import urllib.request
from pathlib import Path

import yaml

DEBIAN = Path(__file__).resolve().parents[2] / "Config/debian"
COMMANDS = {
    "orderctl": "cat services; cat warnings >&2",
    "systemctl": """
        echo "$*" >>calls
        case $* in
          *is-active*broken*) exit 3 ;;
          is-enabled*paused*) echo masked ;;
          list-units*) cat running ;;
          cat*) cat "etc/systemd/system/${2%@*}@.service" ;;
        esac""",
    "journalctl": "echo 'endpoint.url is missing'",
    "curl": "",
    "sleep": "",
    "getent": "",
}


class Machine(unittest.TestCase):
    """A directory that replaces the system's folders."""

    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for folder in ["etc/systemd/system", "run/systemd/system", "var/lib/order-events"]:
            (self.root / folder).mkdir(parents=True)
        for name, script in COMMANDS.items():
            self.append(f"commands/{name}", f"#!/bin/sh\n{script}\n").chmod(0o755)
        for name in ["services", "warnings", "calls", "etc/order-events/orderctl.env"]:
            self.append(name, "")
        template = self.shell(f"sed -f '{DEBIAN}/http-service.sed' '{DEBIAN}/service.in'").stdout
        self.append("usr/share/order-events/http-service.in", template)
        script = self.relocate((DEBIAN / "setup-http-services").read_text(encoding="utf-8"))
        self.append("usr/libexec/order-events/setup-http-services", script).chmod(0o755)

    def append(self, path, text):
        file = self.root / path
        file.parent.mkdir(parents=True, exist_ok=True)
        with file.open("a", encoding="utf-8") as stream:
            stream.write(text)
        return file

    def read(self, path):
        return (self.root / path).read_text(encoding="utf-8")

    def relocate(self, text):
        return re.sub(r"/(etc|run|lib|var/lib|usr/local/\w+|usr/libexec|usr/share)\b", lambda match: f"{self.root}{match[0]}", text)

    def shell(self, command, status=0):
        environment = {"PATH": f"{self.root}/commands:{os.defpath}"}
        finished = subprocess.run(
            ["sh", "-c", command], cwd=self.root, env=environment, capture_output=True, text=True, timeout=60, check=False
        )
        self.assertEqual(finished.returncode, status, finished.stderr)
        return finished

    def script(self, name, arguments="", variables="", status=0):
        if not (self.root / name).exists():
            self.append(name, self.relocate((DEBIAN / name).read_text(encoding="utf-8"))).chmod(0o755)
        return self.shell(f"{variables} ./{name} {arguments}", status)


def unit(service):
    return f"etc/systemd/system/order-events-{service}@.service"


class HTTPServices(Machine):
    def add(self, service, settings="endpoint:\n  # secret: none\n", variables="RABBITMQ_URL=own\n"):
        self.append("services", f"{service}\n")
        self.append(f"etc/order-events/{service}-worker.yaml", settings)
        self.append(f"etc/order-events/{service}.env", variables)
        self.append(f"etc/order-events/logins/{service}/url", "amqp://login")
        self.append(f"etc/order-events/logins/{service}/keys", "operator")

    def set_up(self, status=0):
        return self.shell("usr/libexec/order-events/setup-http-services", status)

    def port(self, service):
        return int(re.search(r"ADMIN_PORT=(\d+)", self.read(unit(service)))[1])

    def test_a_service_gets_a_unit_and_an_address_and_a_repeat_changes_nothing(self):
        self.add("gift-cards")
        self.set_up()
        before = self.shell("grep -r . etc | sort").stdout
        self.set_up()
        self.assertEqual(self.shell("grep -r . etc | sort").stdout, before)
        self.assertIn(f"GIFT_CARDS_URL='http://127.0.0.1:{self.port('gift-cards')}'", before)
        self.assertIn("ExecStart=@/usr/bin/webhooks-worker gift-cards-worker\n", before)
        self.assertEqual(re.findall(r"TimeoutStopSec=(\d+)", before), ["920"])
        self.assertIn("enable --now order-events-gift-cards@1", self.read("calls"))
        self.assertEqual(self.read("calls").count("try-restart order-events-dashboard"), 1)

    def test_a_new_port_belongs_to_no_unit_and_no_listener(self):
        self.add("first")
        self.set_up()
        first = self.port("first")
        self.append(unit("rewards"), f"Environment=ADMIN_PORT={first + 1}\n")
        self.enterContext(socket.create_server(("127.0.0.1", first + 2)))
        self.add("another")
        self.set_up()
        self.assertEqual(self.port("first"), first)
        self.assertGreater(self.port("another"), first + 2)

    def test_only_a_service_without_a_secret_gets_one(self):
        self.add("none")
        self.add("block", settings="endpoint:\n  secret:\n    file: a\n")
        self.add("flow", settings="endpoint: {secret.file: a}\n")
        self.add("variable", variables="ENDPOINT_SECRET_FILE=a\n")
        self.set_up()
        self.assertEqual(self.shell("grep -rl whsec_ etc").stdout, "etc/order-events/none.env\n")

    def test_a_file_with_only_the_secret_gets_the_login(self):
        self.add("invoices", variables="ENDPOINT_SECRET=own")
        self.set_up()
        file = "etc/order-events/invoices.env"
        self.assertEqual(self.read(file), "ENDPOINT_SECRET=own\nHTTP_KEYS='local,operator'\nRABBITMQ_URL='amqp://login'\n")
        self.assertEqual((self.root / file).stat().st_mode & 0o777, 0o600)

    def test_the_unit_inherits_all_shared_variables_but_those_of_the_endpoint(self):
        self.add("invoices")
        self.set_up()
        self.append("etc/order-events/environment", "ENDPOINT_URL=a\nTZ=UTC\n  ENDPOINT_HEADERS=b\n")
        text = self.relocate(self.read(unit("invoices")))
        self.shell(re.search(r"ExecStartPre=\+(.*)", text)[1])
        variables = "".join(self.read(file) for file in re.findall(r"EnvironmentFile=-?(.*)", text))
        self.assertEqual(re.findall(r"(?m)^ *(\w+)=", variables), ["TZ", "RABBITMQ_URL", "ENDPOINT_SECRET"])

    def test_an_own_program_or_unit_and_a_masked_unit_are_left_alone(self):
        for service in ["linked", "derived", "paused"]:
            self.add(service)
        self.append("usr/local/bin/linked-worker", "").chmod(0o755)
        self.append(unit("derived"), "own\n")
        self.append("warnings", "/linked-worker.yaml has no mode\n/other-worker.yaml has no mode\n")
        before = self.shell("grep -r . etc | sort").stdout
        self.assertEqual(self.set_up().stderr, "/other-worker.yaml has no mode\n")
        self.assertEqual(self.shell("grep -r . etc | sort").stdout, before)
        self.assertNotIn("--now", self.read("calls"))

    def test_only_an_unedited_unit_is_updated_and_purged(self):
        self.add("edited")
        self.add("invoices")
        self.set_up()
        self.append(unit("edited"), "# own\n")
        self.append("usr/share/order-events/http-service.in", "# later version\n")
        self.set_up()
        self.assertIn("# later version", self.read(unit("invoices")))
        self.script("postrm", "purge")
        self.assertFalse((self.root / unit("invoices")).exists())
        self.assertIn("# own", self.read(unit("edited")))

    def test_an_upgrade_updates_only_unedited_units_and_starts_no_stopped_service(self):
        self.add("edited")
        self.add("gift-cards")
        self.set_up()
        self.add("without-unit")
        self.append(unit("edited"), "# own\n")
        edited = self.read(unit("edited"))
        port = self.port("gift-cards")
        self.append("usr/share/order-events/http-service.in", "# later version of @NAME@\n")
        (self.root / "calls").unlink()
        self.assertIn("edited: keeping", self.script("postinst", "configure").stdout)
        self.assertIn("# later version of gift-cards", self.read(unit("gift-cards")))
        self.assertEqual(self.port("gift-cards"), port)
        self.assertEqual(self.read(unit("edited")), edited)
        self.assertFalse((self.root / unit("without-unit")).exists())
        self.assertNotRegex(self.read("calls"), "start|enable")

    def test_a_service_that_exits_is_a_failure_and_the_next_one_still_starts(self):
        self.add("broken")
        self.add("invoices")
        finished = self.set_up(status=78)
        self.assertRegex(finished.stderr, "broken: NOT STARTED.*\n  endpoint.url is missing")
        self.assertEqual(re.findall(r"(\w+): running", finished.stdout), ["invoices"])

    def test_an_upgrade_stops_them_before_all_other_services(self):
        self.add("invoices")
        self.set_up()
        self.append(unit("webhooks"), "ExecStart=/usr/bin/webhooks-worker\n")
        running = [f"order-events-{name}.service" for name in ["invoices@1", "order-service", "webhooks@1"]]
        self.append("running", "\n".join(running))
        self.script("postinst", "configure")
        steps = re.findall(r"(?m)^(stop|start) (.*)", self.read("calls"))
        self.assertEqual(steps, [("stop", running[0]), ("stop", " ".join(running)), ("start", " ".join(running))])


class Listeners(Machine):
    def set_up(self, enabled=""):
        """Returns the listeners in the broker's new file, and the plugins whose listeners the running broker has got."""
        commands = {
            "id": "echo 0",
            "rabbitmqctl": 'echo "$*" >>"${0%/*}/../calls"',
            "rabbitmq-plugins": f'echo "$*" >>"${{0%/*}}/../calls"; [ "$1" != list ] || printf "%s\\n" {enabled}',
            # This ends the script after the broker is prepared.
            "orderctl": "exit 1",
        }
        for name, script in commands.items():
            (self.root / "commands" / name).unlink(missing_ok=True)
            self.append(f"commands/{name}", f"#!/bin/sh\n{script}\n").chmod(0o755)
        (self.root / "calls").write_text("")
        self.append("etc/rabbitmq/conf.d/50-order-events.conf", "")
        self.shell("sed -i 's|>>calls|>/dev/null|' commands/systemctl")
        self.script("order-events-setup", status=69)
        before_enabling = self.read("calls").partition("enable rabbitmq_management")[0]
        addresses = re.findall(r"(\w+)\.tcp\.ip = 127\.0\.0\.1", self.read("etc/rabbitmq/conf.d/50-order-events.conf"))
        return addresses, re.findall(r"set_env\(rabbitmq_(\w+).*127\.0\.0\.1", before_enabling)

    def test_plugins_that_the_setup_enables_listen_on_loopback_and_a_repeat_changes_nothing(self):
        self.append("etc/rabbitmq/rabbitmq.conf", "# management.tcp.ip = 0.0.0.0\n")
        self.assertEqual(self.set_up(), (["management", "prometheus"], ["management", "prometheus"]))
        self.assertEqual(self.set_up(), (["management", "prometheus"], []))

    def test_an_enabled_plugin_stays_as_it_is(self):
        self.assertEqual(self.set_up(enabled="rabbitmq_management rabbitmq_web_dispatch"), (["prometheus"], ["prometheus"]))

    def test_a_configured_listener_stays_as_it_is(self):
        self.append("etc/rabbitmq/rabbitmq.conf", "prometheus.tcp.port = 9419\n")
        self.append("etc/rabbitmq/advanced.config", "[{rabbitmq_management, [{tcp_config, [{port, 80}]}]}].\n")
        self.assertEqual(self.set_up(), ([], []))


class Targets(Machine):
    def test_the_file_has_the_address_of_a_running_worker(self):
        for action, variables, expected in [
            ("add", "ADMIN_HOST=127.0.0.2 ADMIN_PORT=9112", ["127.0.0.2:9112"]),
            ("remove", "ADMIN_HOST=127.0.0.2 ADMIN_PORT=9112", []),
            ("add", "ADMIN_HOST=0.0.0.0 ADMIN_PORT=9112", ["127.0.0.1:9112"]),
            ("add", "ADMIN_HOST=::1 ADMIN_PORT=9200", ["[::1]:9200"]),
            ("add", "ADMIN_PORT=off", []),
            ("add", "ADMIN_PORT=0", []),
            ("add", "", []),
        ]:
            self.script("prometheus-target", f"{action} order-events-inventory@2", variables)
            files = self.root.glob("run/order-events/targets/*")
            self.assertEqual([json.loads(self.read(file))[0]["targets"][0] for file in files], expected, variables)

    def test_prometheus_scrapes_each_worker_once(self):
        # A bound socket refuses connections, and keeps its port from other programs.
        reserved = self.enterContext(socket.socket())
        reserved.bind(("", 0))
        port = reserved.getsockname()[1]
        stopped, listed, unlisted = (f"127.0.0.{number}:{port}" for number in [1, 2, 3])
        for number in [2, 3]:
            self.script("prometheus-target", f"add unit@{number}", f"ADMIN_HOST=127.0.0.{number} ADMIN_PORT={port}")
        shipped = yaml.safe_load(self.relocate((DEBIAN / "prometheus.yml").read_text(encoding="utf-8")))
        jobs = [job for job in shipped["scrape_configs"] if job["job_name"].endswith("workers")]
        jobs[0]["static_configs"][0]["targets"] = [stopped, listed]
        self.append("prometheus.yml", yaml.dump({"scrape_configs": jobs}))
        expected = [{"job": "workers", "instance": address} for address in [stopped, listed, unlisted]]
        expected += [{"job": "running-workers", "instance": address} for address in [listed, unlisted]]
        self.assertCountEqual(self.discovered_labels(at_least=len(expected)), expected)

    def discovered_labels(self, at_least):
        log = self.enterContext((self.root / "log").open("w", encoding="utf-8"))
        flags = ["--config.file=prometheus.yml", "--storage.tsdb.path=data", "--web.listen-address=127.0.0.1:0"]
        prometheus = self.enterContext(subprocess.Popen(["prometheus", *flags], cwd=self.root, stderr=log))
        self.addCleanup(prometheus.kill)
        client = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        targets = []
        deadline = time.monotonic() + 60
        while len(targets) < at_least and time.monotonic() < deadline:
            time.sleep(0.2)
            address = re.search(r'"Listening on".* address=(\S+)', self.read("log"))
            if address and "ready to receive" in self.read("log"):
                with client.open(f"http://{address[1]}/api/v1/targets", timeout=10) as response:
                    targets = json.load(response)["data"]["activeTargets"]
        return [target["labels"] for target in targets]


if __name__ == "__main__":
    unittest.main()
