"""Checks compose.yaml, changed alert rules and Config/package, without containers and without a build."""

import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parents[2]
COMPOSE = ["docker-compose"] if shutil.which("docker-compose") else ["docker", "compose"]


def run(*command, **variables):
    environment = os.environ | variables
    return subprocess.run(command, capture_output=True, text=True, timeout=120, check=False, env=environment)


class Containers(unittest.TestCase):
    services = yaml.safe_load((ROOT / "compose.yaml").read_text(encoding="utf-8"))["services"]

    def proxy(self, override, memory=""):
        """The service as Compose resolves it with this override and PROXY_MEMORY."""
        file = Path(self.enterContext(tempfile.TemporaryDirectory())) / "override.yaml"
        file.write_text(yaml.dump({"services": {"proxy": override}}), encoding="utf-8")
        finished = run(*COMPOSE, "--file", ROOT / "compose.yaml", "--file", file, "config", PROXY_MEMORY=memory)
        self.assertEqual(finished.returncode, 0, finished.stderr)
        return yaml.safe_load(finished.stdout)["services"]["proxy"]

    def test_a_variable_or_an_override_sets_the_memory_of_the_proxy(self):
        for proxy in [self.proxy({}, memory="1g"), self.proxy({"mem_limit": "1g"})]:
            # Compose 2 converts the size to bytes.
            self.assertIn(str(proxy["mem_limit"]), ["1g", str(1 << 30)])

    def test_an_override_can_limit_the_proxy_with_deploy(self):
        for limits in [{"cpus": "0.5"}, {"memory": "2g"}]:
            proxy = self.proxy({"deploy": {"resources": {"limits": limits}}})
            # Compose 1 accepts both kinds of limits together, but later versions do not.
            self.assertEqual(str(proxy.get("mem_limit", 0)), "0")

    def test_the_proxy_limits_its_own_memory_unless_the_operator_has_chosen_a_limit(self):
        for file, content, memory, expected in [
            ("memory.max", "max", "", "1048576"),
            ("memory/memory.limit_in_bytes", "9223372036854771712", "", "1048576"),
            ("memory.max", "2147483648", "", "unlimited"),
            ("memory/memory.limit_in_bytes", "2147483648", "", "unlimited"),
            ("memory.max", "max", "0", "unlimited"),
        ]:
            folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
            (folder / "memory").mkdir()
            (folder / file).write_text(f"{content}\n", encoding="utf-8")
            (folder / "caddy").write_text("#!/bin/sh\nulimit -d\n", encoding="utf-8")
            (folder / "caddy").chmod(0o755)
            script = self.proxy({}, memory)["command"][-1].replace("$$", "$").replace("/sys/fs/cgroup", str(folder))
            finished = run("sh", "-c", script, PATH=f"{folder}:{os.environ['PATH']}")
            self.assertEqual(finished.stdout.strip(), expected, (file, content, memory, finished.stderr))

    def test_prometheus_has_a_target_while_the_other_containers_are_down(self):
        settings = yaml.safe_load((ROOT / "Config/prometheus/prometheus.yml").read_text(encoding="utf-8"))
        self.assertTrue(any("static_configs" in job for job in settings["scrape_configs"]))

    def test_postgresql_stays_on_one_debian_release(self):
        images = {service["image"] for service in self.services.values() if service["image"].startswith("postgres:")}
        self.assertRegex(" ".join(images), r"^postgres:\d+-[a-z]+$")

    def test_the_upgrade_restarts_the_containers_whose_mounted_files_may_have_changed(self):
        page = (ROOT / "Sources/Manual/Guides/Upgrading.md").read_text(encoding="utf-8")
        restarted = " ".join(re.findall(r"docker compose restart ([a-z -]+)", page)).split()
        for name, service in self.services.items():
            # A new build replaces our own containers, and the broker stays up.
            if service["image"].split(":")[0] in ["order-events", "rabbitmq"]:
                continue
            if any(volume.startswith("./Config") for volume in service.get("volumes", [])):
                self.assertIn(name, restarted)

    def test_alertmanager_stays_on_loopback_and_leaves_its_port_to_an_existing_one(self):
        address, host_port, _ = self.services["alertmanager"]["ports"][0].split(":")
        self.assertEqual((address, host_port), ("127.0.0.1", ""))

    def test_an_override_of_alertmanager_keeps_its_own_command(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (folder / "alertmanager").symlink_to("/bin/echo")
        entrypoint = [part.replace("$$", "$") for part in self.services["alertmanager"]["entrypoint"]]
        finished = run(*entrypoint, "--config.file=/own.yml", PATH=f"{folder}:{os.environ['PATH']}")
        self.assertEqual(finished.stdout, "--config.file=/own.yml\n", finished.stderr)


class AlertRules(unittest.TestCase):
    def test_the_alerts_of_queues_keep_firing_with_a_label_for_routing(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        rules = (ROOT / "Config/prometheus/alerts.yml").read_text(encoding="utf-8")
        (folder / "alerts.yml").write_text(rules.replace("{ severity:", "{ team: shop, severity:"), encoding="utf-8")
        series = [("consumers", "a", 0), ("messages_ready", "a", 4), ("messages", "a", 4), ("messages", "a.dead", 1)]
        case = {
            "interval": "1m",
            "input_series": [
                {"series": f'rabbitmq_detailed_queue_{name}{{vhost="/",queue="{queue}"}}', "values": f"{value}x30"}
                for name, queue, value in series
            ],
            "promql_expr_test": [
                {
                    "eval_time": "30m",
                    "expr": 'count(ALERTS{alertname=~"NoConsumers|DeadLetters",alertstate="firing",team="shop"})',
                    "exp_samples": [{"labels": "{}", "value": 2}],
                }
            ],
        }
        (folder / "test.yml").write_text(yaml.dump({"rule_files": ["alerts.yml"], "tests": [case]}), encoding="utf-8")
        finished = run("promtool", "test", "rules", folder / "test.yml")
        self.assertEqual(finished.returncode, 0, finished.stdout + finished.stderr)


class PackageInNewClone(unittest.TestCase):
    def setUp(self):
        self.clone = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for folder in ["Config", "Sources/Manual"]:
            shutil.copytree(ROOT / folder, self.clone / folder)
        self.programs = self.clone / "programs"
        (self.programs / "swift-runtime").mkdir(parents=True)
        for name in ["inventory-worker", "swift-runtime/runtime.so"]:
            shutil.copy("/bin/true", self.programs / name)
        (self.programs / "orderctl").write_text("#!/bin/sh\necho 1.0.0\n", encoding="utf-8")
        (self.programs / "orderctl").chmod(0o755)

    def package(self):
        return run(self.clone / "Config/package", PROGRAMS=str(self.programs))

    def test_it_fails_without_the_licenses_of_the_dependencies(self):
        finished = self.package()
        self.assertEqual(finished.returncode, 69, finished.stderr)
        self.assertIn("swift package resolve", finished.stderr)
        self.assertEqual(list(self.clone.rglob("*.deb")), [])

    def unpacked(self):
        dependency = self.clone / ".build/checkouts/swift-log"
        dependency.mkdir(parents=True)
        (dependency / "LICENSE.txt").touch()
        finished = self.package()
        self.assertEqual(finished.returncode, 0, finished.stderr)
        run("dpkg-deb", "--extract", finished.stdout.splitlines()[-1], self.clone / "unpacked")
        return self.clone / "unpacked"

    def test_it_contains_the_licenses_of_resolved_dependencies(self):
        self.assertTrue((self.unpacked() / "usr/share/doc/order-events/licenses/swift-log/LICENSE.txt").exists())

    def test_in_a_reboot_the_order_service_outlasts_http_jobs_and_does_not_wait_for_the_broker(self):
        root = self.unpacked()
        servers = ["network.target", "rabbitmq-server.service", "postgresql.service"]
        for file, expected in [
            ("lib/systemd/system/order-events-order-service.service", ["network.target", "postgresql.service"]),
            ("usr/share/order-events/http-service.in", [*servers, "order-events-order-service.service"]),
            ("lib/systemd/system/order-events-inventory@.service", servers),
            ("lib/systemd/system/order-events-dashboard.service", servers),
        ]:
            with self.subTest(file):
                lines = re.findall(r"(?m)^After=(.*)", (root / file).read_text(encoding="utf-8"))
                self.assertCountEqual(" ".join(lines).split(), expected)


if __name__ == "__main__":
    unittest.main()
