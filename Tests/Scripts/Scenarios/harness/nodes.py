"""RabbitMQ nodes on addresses of the loopback network, which a test joins, stops, freezes and drains."""

import contextlib
import os
import secrets
import signal
import socket
import subprocess
import tempfile
from pathlib import Path

from harness import ports
from harness.basics import eventually, http, run

PROGRAMS = Path("/usr/lib/rabbitmq/bin")


class Node:
    """It starts alone, with the user `guest`."""

    def __init__(self, cluster, number, host):
        self.name, self.host = f"node{number}@localhost", host or f"127.0.0.{10 + number}"
        self.cluster, self.home, self.process = cluster, cluster.folder / str(number), None
        self.home.mkdir()
        (self.home / ".erlang.cookie").write_text(cluster.cookie)
        (self.home / ".erlang.cookie").chmod(0o600)
        (self.home / "plugins").write_text("[rabbitmq_management,rabbitmq_prometheus].")
        (self.home / "rabbitmq.conf").write_text(
            f"""
            listeners.tcp.default = {self.host}:{cluster.amqp}
            management.tcp.ip = {self.host}
            management.tcp.port = {cluster.management}
            prometheus.tcp.ip = {self.host}
            prometheus.tcp.port = {cluster.prometheus}
            vm_memory_high_watermark.absolute = 1GB
            net_ticktime = 15
            """.replace("    ", "")
        )
        self.environment = {
            "PATH": os.environ["PATH"],
            "LANG": "C.UTF-8",
            "HOME": self.home,
            # The start script then replaces itself with the Erlang VM.
            "RUNNING_UNDER_SYSTEMD": "true",
            "RABBITMQ_CONF_ENV_FILE": "/dev/null",
            "RABBITMQ_NODENAME": self.name,
            "RABBITMQ_DIST_PORT": str(ports.reserve()),
            "RABBITMQ_MNESIA_BASE": self.home / "data",
            "RABBITMQ_LOG_BASE": self.home / "log",
            "RABBITMQ_CONFIG_FILE": self.home / "rabbitmq.conf",
            "RABBITMQ_CONFIG_FILES": self.home / "conf.d",
            "RABBITMQ_ADVANCED_CONFIG_FILE": self.home / "advanced.config",
            "RABBITMQ_ENABLED_PLUGINS_FILE": self.home / "plugins",
            "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS": "-kernel inet_dist_use_interface {127,0,0,1}",
            "ERL_EPMD_PORT": str(cluster.epmd),
        }

    def start(self):
        with (self.home / "output").open("a") as output:
            options = {"env": self.environment, "cwd": self.home, "stdout": output, "stderr": output}
            self.process = subprocess.Popen([PROGRAMS / "rabbitmq-server"], start_new_session=True, **options)

    def await_start(self):
        def is_listening():
            assert self.process.poll() is None, (self.home / "output").read_text()
            with contextlib.suppress(OSError):
                socket.create_connection((self.host, self.cluster.amqp), 2).close()
                return http("GET", f"http://{self.host}:{self.cluster.management}/").status == 200
            return False

        eventually(f"{self.name} has started", is_listening)

    def kill(self):
        if self.process and self.process.poll() is None:
            os.killpg(self.process.pid, signal.SIGKILL)
            self.process.wait(30)

    def send(self, number):
        self.process.send_signal(number)

    def run(self, program, *arguments):
        # A new port, because the previous command may not have released its own yet.
        port = dict.fromkeys(["RABBITMQ_CTL_DIST_PORT_MIN", "RABBITMQ_CTL_DIST_PORT_MAX"], str(ports.reserve()))
        return run(PROGRAMS / program, *arguments, env=self.environment | port, cwd=self.home)

    def join(self, other):
        for arguments in (["stop_app"], ["join_cluster", other.name], ["start_app"]):
            self.run("rabbitmqctl", *arguments)


class Cluster(contextlib.ExitStack):
    """Has what the nodes share. All of them use the same ports, each on its own address."""

    def __enter__(self):
        super().__enter__()
        self.folder = Path(self.enter_context(tempfile.TemporaryDirectory(prefix="cluster_")))
        self.cookie = secrets.token_hex(16)
        self.amqp, self.management, self.prometheus, self.epmd = (ports.reserve() for _ in range(4))
        mapper = subprocess.Popen(["/usr/bin/epmd", "-port", str(self.epmd), "-address", "127.0.0.1"])
        self.callback(mapper.wait, 30)
        self.callback(mapper.kill)
        return self

    def add(self, number, host=None):
        node = Node(self, number, host)
        self.callback(node.kill)
        node.start()
        return node
