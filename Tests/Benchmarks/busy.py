"""How many processors a process and its descendants keep busy, on average.

busy.py PID          prints the counters
busy.py PID BEFORE   prints the number of processors since the counters in the file BEFORE

Waiting for a processor counts as busy, so that other programs cannot make a peer look idle. So does waiting for the disk,
as far as Linux records it. Threads also wait for each other's processor, so the machine's busy time is the upper limit.
"""

import contextlib
import json
import os
import sys
import time
from pathlib import Path

from usage import with_descendants


def counters(pid: int) -> dict:
    """All in seconds. `threads` has the time for which each thread was running or ready to run."""
    threads = {}
    for process in with_descendants(pid):
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):
            for thread in Path(f"/proc/{process}/task").iterdir():
                running, ready, _ = (thread / "schedstat").read_text().split()
                threads[thread.name] = (int(running) + int(ready)) / 1e9
    machine = [int(ticks) / os.sysconf("SC_CLK_TCK") for ticks in Path("/proc/stat").read_text().split()[1:9]]
    idle, disk = machine[3:5]
    return {"time": time.monotonic(), "machine": sum(machine) - idle, "disk": disk, "threads": threads}


def processors(before: dict, after: dict) -> float:
    threads = sum(seconds - before["threads"].get(thread, 0) for thread, seconds in after["threads"].items())
    busy = min(threads + after["disk"] - before["disk"], after["machine"] - before["machine"])
    return busy / (after["time"] - before["time"])


if __name__ == "__main__":
    now = counters(int(sys.argv[1]))
    if len(sys.argv) == 2:
        print(json.dumps(now))
    else:
        print(json.dumps({"processors": processors(json.loads(Path(sys.argv[2]).read_text()), now)}))
