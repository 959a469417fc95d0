"""A proxy between a command and the test's broker, which sees the acks and nacks of the command."""

import contextlib
import socket
import socketserver
import struct
import threading
import urllib.parse

# The class and the method, as AMQP 0-9-1 numbers them.
ACK, NACK = struct.pack(">HH", 60, 80), struct.pack(">HH", 60, 120)


class SettlementProxy(socketserver.ThreadingTCPServer):
    """With `drops_acks`, the broker receives nothing more on a connection from its first ack on."""

    daemon_threads = True

    def __init__(self, url, drops_acks=False):
        super().__init__(("127.0.0.1", 0), Connection)
        self.broker, self.drops_acks = urllib.parse.urlsplit(url), drops_acks
        login = self.broker.netloc.rpartition("@")[0]
        self.url = self.broker._replace(netloc=f"{login}@127.0.0.1:{self.server_address[1]}").geturl()
        self.has_ack = threading.Event()
        # For each ack and nack, the number of earlier deliveries that were still unsettled. The broker searches them all.
        self.skipped = []

    def __enter__(self):
        threading.Thread(target=self.serve_forever, daemon=True).start()
        return self

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()


class Connection(socketserver.StreamRequestHandler):
    def handle(self):
        with socket.create_connection((self.server.broker.hostname, self.server.broker.port)) as broker:
            threading.Thread(target=self.forward_replies, args=[broker], daemon=True).start()
            with contextlib.suppress(OSError):
                self.forward_frames(broker)
            with contextlib.suppress(OSError):
                broker.shutdown(socket.SHUT_RDWR)

    def forward_replies(self, broker):
        with contextlib.suppress(OSError):
            while data := broker.recv(65_536):
                self.request.sendall(data)

    def forward_frames(self, broker):
        broker.sendall(self.rfile.read(8))
        unsettled, last, is_dropping = set(), 0, False
        while len(header := self.rfile.read(7)) == 7:
            kind, _, size = struct.unpack(">BHI", header)
            payload = self.rfile.read(size + 1)
            if kind == 1 and payload[:4] in (ACK, NACK):
                tag, flags = struct.unpack_from(">QB", payload, 4)
                unsettled.update(range(last + 1, tag + 1))
                last = max(last, tag)
                is_multiple = flags & 1
                unsettled -= {each for each in unsettled if each <= tag} if is_multiple else {tag}
                self.server.skipped.append(sum(each < tag for each in unsettled))
                if payload[:4] == ACK:
                    is_dropping = self.server.drops_acks
                    self.server.has_ack.set()
            if not is_dropping:
                broker.sendall(header + payload)
