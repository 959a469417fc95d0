"""Checks compose.yaml and Config/package, without containers and without a build."""

import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parents[2]


def run(*command, **variables):
    environment = os.environ | variables
    return subprocess.run(command, capture_output=True, text=True, timeout=120, check=False, env=environment)


class Containers(unittest.TestCase):
    services = yaml.safe_load((ROOT / "compose.yaml").read_text(encoding="utf-8"))["services"]

    def test_the_proxy_has_a_memory_limit_that_a_variable_changes(self):
        compose = ["docker-compose"] if shutil.which("docker-compose") else ["docker", "compose"]
        for value, text, size in [("", "512m", 512 << 20), ("1g", "1g", 1 << 30)]:
            finished = run(*compose, "--file", ROOT / "compose.yaml", "config", PROXY_MEMORY=value)
            self.assertEqual(finished.returncode, 0, finished.stderr)
            limit = yaml.safe_load(finished.stdout)["services"]["proxy"].get("mem_limit")
            # Compose 2 converts the size to bytes.
            self.assertIn(str(limit), [text, str(size)])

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

    def test_it_contains_the_licenses_of_resolved_dependencies(self):
        dependency = self.clone / ".build/checkouts/swift-log"
        dependency.mkdir(parents=True)
        (dependency / "LICENSE.txt").touch()
        finished = self.package()
        self.assertEqual(finished.returncode, 0, finished.stderr)
        contents = run("dpkg-deb", "--contents", finished.stdout.splitlines()[-1]).stdout
        self.assertIn("/licenses/swift-log/LICENSE.txt", contents)


if __name__ == "__main__":
    unittest.main()
