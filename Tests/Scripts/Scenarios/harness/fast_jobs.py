"""An HTTP service whose handler is fast enough for the worker to prefetch."""

import contextlib
import json
import sqlite3
import subprocess
import threading
import time
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from harness.basics import TIMEOUT, eventually
from harness.jobs import TYPE, JobsTest


class FastJobsTest(JobsTest):
    """The handler runs in this process. A job with `"hold": true` lasts until `release` is set."""

    def setUp(self):
        super().setUp()
        self.started, self.running, self.most_running = [], set(), 0
        self.release = threading.Event()
        self.addCleanup(self.release.set)
        test = self

        class Handler(BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"
            wbufsize = -1

            def do_POST(self):
                job = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["data"] | dict(self.headers)
                test.started.append(job)
                test.running.add(self)
                test.most_running = max(test.most_running, len(test.running))
                time.sleep(job.get("sleep", 0))
                if job.get("hold"):
                    test.release.wait(TIMEOUT)
                test.running.remove(self)
                body = job.get("body", "").encode()
                self.send_response(job.get("status", 200))
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, *_):
                pass

        class Server(ThreadingHTTPServer):
            def handle_error(self, *_):
                """A killed worker resets its connections."""

        server = self.enterContext(Server(("127.0.0.1", self.port), Handler))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.shutdown)

    def enqueue(self, jobs):
        """Posts the jobs in their order, and returns their ids when they are queued."""
        ids = []
        for start in range(0, len(jobs), 1000):
            batch = [{"type": TYPE, "key": str(uuid.uuid4()), "data": job} for job in jobs[start : start + 1000]]
            ids += [result["event"]["id"] for result in self.system.request("POST", "/events/batch", batch).body["results"]]
        eventually("all are queued", lambda: self.system.get(f"/events/{ids[-1]}")["state"], "published", pause=0.05)
        return ids

    def backlog(self, jobs, workers=1):
        """Starts the workers when all jobs are queued."""
        self.system.orderctl("scale", "invoice=0")
        ids = self.enqueue(jobs)
        self.system.orderctl("scale", f"invoice={workers}")
        return ids

    def service(self):
        [service] = [each for each in self.system.report("services") if each["name"] == "invoice"]
        return service

    def called(self):
        return [job["webhook-id"] for job in self.started]

    def prefetched(self):
        return self.system.get("/live-jobs/running?prefetched=true", "invoice")["prefetched"]

    @contextlib.contextmanager
    def no_commits(self):
        """Reads still work."""
        if self.system.engine == "sqlite":
            with contextlib.closing(sqlite3.connect(self.system.directory / "invoice.db", timeout=TIMEOUT)) as database:
                database.execute("BEGIN IMMEDIATE")
                yield
            return
        command = ["psql", self.system.settings["DATABASE_URL"], "-XAtq"]
        with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as session:
            print("BEGIN; LOCK invoice.event_receipts IN EXCLUSIVE MODE; SELECT 1;", file=session.stdin, flush=True)
            session.stdout.readline()
            yield

    def await_held(self, count=1):
        eventually("the slow jobs run", lambda: sum("hold" in job for job in self.started), count, pause=0.02)
