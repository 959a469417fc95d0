"""The resources that a running process has used."""

import os
import subprocess
from pathlib import Path


def with_descendants(pid: int) -> list[int]:
    table = subprocess.run(["ps", "-eo", "pid=,ppid="], capture_output=True, check=True, timeout=10).stdout
    parents = dict(map(int, line.split()) for line in table.splitlines())

    def tree(root: int) -> list[int]:
        return [root] + [each for child, parent in parents.items() if parent == root for each in tree(child)]

    return tree(pid)


def peak_megabytes(pid: int) -> float:
    kilobytes = Path(f"/proc/{pid}/status").read_text().split("VmHWM:")[1].split()[0]
    return int(kilobytes) * 1024 / 1e6


def processor_seconds(pid: int) -> float:
    user, system = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[11:13]
    return (int(user) + int(system)) / os.sysconf("SC_CLK_TCK")
