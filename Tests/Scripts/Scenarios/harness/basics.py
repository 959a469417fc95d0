"""Waits for conditions, runs programs, and sends HTTP requests."""

import contextlib
import json
import os
import re
import subprocess
import tempfile
import time
import urllib.error
import urllib.request
from pathlib import Path
from types import SimpleNamespace

ROOT = Path(__file__).resolve().parents[4]
TIMEOUT = 120
OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def eventually(description, read, expected=None, *, timeout=TIMEOUT, pause=0.2, ignoring=()):
    """Waits until `read` returns the expected value, by default any true one. Errors in `ignoring` are retried."""
    deadline = time.monotonic() + timeout
    while True:
        try:
            value = read()
            if value if expected is None else value == expected:
                return value
        except ignoring as error:
            value = error
        if time.monotonic() > deadline:
            raise AssertionError(f"timed out: {description}; expected {expected!r}, found {value!r}")
        time.sleep(pause)


def run(*command, timeout=TIMEOUT, codes=(0,), **options):
    finished = subprocess.run(command, capture_output=True, encoding="utf-8", timeout=timeout, check=False, **options)
    if finished.returncode not in codes:
        raise AssertionError(f"{command} ended with {finished.returncode}:\n{finished.stdout}{finished.stderr}")
    return finished.stdout


def http(method, url, body=None, headers=None, timeout=TIMEOUT):
    data = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
    request = urllib.request.Request(url, data, {"Content-Type": "application/json", **(headers or {})}, method=method)
    try:
        response = OPENER.open(request, timeout=timeout)
    except urllib.error.HTTPError as error:
        response = error
    with response:
        kind = response.headers.get_content_type()
        text = "" if kind == "text/event-stream" else response.read().decode()
        body = json.loads(text) if text and kind.endswith("json") else text
        return SimpleNamespace(status=response.status, headers=response.headers, body=body)


@contextlib.contextmanager
def process(command, ready, environment, directory=None, log_path=None):
    """Runs a program, and yields the match of the pattern `ready` in its output."""
    with log_path.open("wb") if log_path else tempfile.NamedTemporaryFile() as log:
        environment = {name: os.environ[name] for name in ["PATH", "HOME", "LANG"] if name in os.environ} | environment
        child = subprocess.Popen(command, stdout=log, stderr=log, env=environment, cwd=directory)

        def output():
            return Path(log.name).read_text(encoding="utf-8", errors="replace")

        def match():
            assert child.poll() is None, f"{command} ended with {child.returncode}"
            return re.search(ready, output())

        try:
            yield eventually(f"{command} is ready", match)
        except Exception as error:
            lines = [line[:400] for line in output().splitlines() if '"level":"info"' not in line]
            error.add_note("\n".join([f"Output of {command[0]}:", *lines[-40:]]))
            raise
        finally:
            child.terminate()
            try:
                child.wait(TIMEOUT)
            finally:
                child.kill()


def load(path):
    return json.loads(path.read_text(encoding="utf-8"))
