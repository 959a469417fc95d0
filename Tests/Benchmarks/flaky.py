"""Prints the rate of accepted calls to a server that fails at random: flaky.py PROGRAM ORDER_SERVICE WORKERS PERCENT"""

import asyncio
import contextlib
import json
import os
import random
import subprocess
import sys
import tempfile
import urllib.request
from collections.abc import Callable, Iterator
from pathlib import Path

from aiosmtpd.smtp import SMTP

LATENCY, SECONDS, LIMIT = 0.1, 10, 120


class Server:
    """Serves HTTP, and is a handler of aiosmtpd."""

    def __init__(self, share: float) -> None:
        self.share, self.accepted, self.chance = share, 0, random.Random(1)

    async def accepts(self) -> bool:
        await asyncio.sleep(LATENCY)
        passes = self.chance.random() >= self.share
        self.accepted += passes
        return passes

    async def handle_DATA(self, *_: object) -> str:
        return "250 OK" if await self.accepts() else "451 4.3.0 Local error"

    async def serve_http(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with contextlib.suppress(asyncio.IncompleteReadError, ConnectionError):
            while True:
                head = (await reader.readuntil(b"\r\n\r\n")).lower()
                await reader.readexactly(int(head.split(b"content-length:")[1].split()[0]))
                writer.write(b"HTTP/1.1 %d \r\nContent-Length: 0\r\n\r\n" % (200 if await self.accepts() else 503))


async def wait(condition: Callable[[], bool]) -> None:
    async with asyncio.timeout(LIMIT):
        while not condition():
            await asyncio.sleep(0.02)


@contextlib.contextmanager
def worker(program: str, settings: dict[str, str], log: Path) -> Iterator[None]:
    with log.open("a") as output:
        process = subprocess.Popen([program], stdout=output, stderr=output, env=os.environ | settings)
    try:
        yield
    finally:
        process.terminate()
        process.wait(LIMIT)


async def main() -> None:
    program, orders = sys.argv[1:3]
    workers, server = int(sys.argv[3]), Server(int(sys.argv[4]) / 100)
    http = await asyncio.start_server(server.serve_http, "127.0.0.1")
    smtp = await asyncio.get_running_loop().create_server(lambda: SMTP(server, hostname="mail.test"), "127.0.0.1")
    with tempfile.TemporaryDirectory() as folder, contextlib.ExitStack() as running:
        log = Path(folder, "log")
        settings = {
            "DATABASE_URL": f"sqlite:{folder}/worker.db",
            "WORKER_DRAIN": "0s",
            "ENDPOINT_URL": f"http://127.0.0.1:{http.sockets[0].getsockname()[1]}/",
            "ENDPOINT_SECRET": "whsec_" + "A" * 32,
            "NOTIFICATION_TRANSPORT": "smtp",
            "NOTIFICATION_FROM": "shop@x.example",
            "SMTP_URL": f"smtp://127.0.0.1:{smtp.sockets[0].getsockname()[1]}",
            "SMTP_TLS": "none",
            "SMTP_TIMEOUT": "2s",
        }
        with worker(program, settings, log):
            await wait(lambda: "-worker consume" in log.read_text())
        order = json.dumps({"email": "a@shop.example", "items": [{"sku": "1", "quantity": 1, "price": 1}]}).encode()
        request = urllib.request.Request(f"{orders}/orders", order, {"Content-Type": "application/json"})
        connections = 8 if "webhooks" in program else 4
        for _ in range(int(workers * connections / LATENCY * (SECONDS + 3))):
            (await asyncio.to_thread(urllib.request.urlopen, request, timeout=30)).close()
        started = log.read_text().count("-worker consume")
        for _ in range(workers):
            running.enter_context(worker(program, settings, log))
        await wait(lambda: log.read_text().count("-worker consume") >= started + workers and server.accepted > 0)
        before = server.accepted
        await asyncio.sleep(SECONDS)
        print(json.dumps({"rate": (server.accepted - before) / SECONDS}))
        await asyncio.to_thread(running.close)


asyncio.run(main())
