"""`orderctl check` needs neither a broker nor the secrets."""

import subprocess
import tempfile
import unittest
from pathlib import Path

from harness.basics import TIMEOUT
from harness.system import PROGRAMS

SERVICE = "endpoint:\n  mode: jobs\n  url: http://127.0.0.1:9000/jobs\n  events: order.created\n"
MAIL = "notification:\n  transport: smtp\n  from: shop@example.com\nsmtp:\n  url: smtps://mail.example\n  user: shop\n"


class Check(unittest.TestCase):
    def check(self, name, text, *arguments):
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "Config").mkdir()
            Path(folder, "Config", name).write_text(text)
            command = [PROGRAMS / "orderctl", "check", *arguments]
            result = subprocess.run(command, cwd=folder, env={}, capture_output=True, text=True, timeout=TIMEOUT, check=False)
            self.assertEqual([path.name for path in Path(folder).iterdir()], ["Config"])
            return result.returncode, result.stdout + result.stderr

    def test_files(self):
        service, misspelled = "invoices-worker.yaml", SERVICE.replace("created", "craeted")
        for name, text, arguments, code, expected in [
            (service, SERVICE, ["--strict"], 0, r"invoices-worker +valid; not checked: endpoint.secret"),
            (service, SERVICE + "  secret.file: .env.d/invoices.secret\n", ["--strict"], 0, "invoices-worker +valid"),
            ("notification-worker.yaml", MAIL, ["--strict"], 0, "notification-worker +valid; not checked: smtp.password"),
            ("fulfillment-worker.yaml", "payment:\n  deadline: 1h\n", ["--strict"], 0, "valid; not checked: carrier.url"),
            (service, misspelled, [], 0, "did you mean order.created"),
            (service, misspelled, ["--strict"], 1, "did you mean order.created"),
            (service, SERVICE + "  secret: short\n", [], 1, "endpoint.secret: must be whsec_"),
            (service, SERVICE + "  timout: 5m\n", [], 1, r"did you mean endpoint.timeout.*invoices-worker.yaml"),
            (service, SERVICE.replace("  url", "  # url"), [], 1, "endpoint.url: must be set"),
            (service, SERVICE.replace("mode: jobs", "mode: job"), [], 1, "defines no HTTP service"),
            ("invoices-worker.yml", SERVICE, [], 1, "must end in .yaml"),
            ("inventory-worker.yaml", "worker:\n  concurrency: many\n", [], 1, "worker.concurrency: must be"),
            ("order-service.yaml", "outbox:\n  limit: -1\n", [], 1, "outbox.limit: must be"),
            ("orderctl.yaml", "unknown: 1\n", [], 1, "unknown setting"),
        ]:
            with self.subTest(name=name, expected=expected):
                result = self.check(name, text, *arguments)
                self.assertEqual(result[0], code, result)
                self.assertRegex(result[1], expected)


if __name__ == "__main__":
    unittest.main()
