"""A PostgreSQL server that belongs to one test, which can therefore kill it."""

import os
import signal
import subprocess
from pathlib import Path

from harness.basics import TIMEOUT, eventually, run
from harness.ports import reserve


class PostgreSQL:
    def __init__(self, folder):
        self.programs = max(Path("/usr/lib/postgresql").glob("*/bin"))
        self.user = {"user": "postgres", "cwd": folder} if os.getuid() == 0 else {"cwd": folder}
        self.port = reserve()
        self.url = f"postgres://tests@127.0.0.1:{self.port}/postgres"
        os.chmod(folder, 0o777)
        run(self.programs / "initdb", "--username=tests", "--auth=trust", "--encoding=UTF8", "--locale=C", "data", **self.user)

    def start(self):
        command = [self.programs / "postgres", "-Ddata", f"-p{self.port}", "-h127.0.0.1", "-k", ""]
        self.process = subprocess.Popen(command, stderr=subprocess.DEVNULL, **self.user)
        eventually("PostgreSQL", lambda: run("psql", self.url, "-c", "SELECT 1"), ignoring=AssertionError)

    def kill(self):
        """This ends all its processes without a checkpoint, so the next start is a crash recovery."""
        self.process.send_signal(signal.SIGQUIT)
        self.process.wait(TIMEOUT)
