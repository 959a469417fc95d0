"""Reserves ports in the same way as `FreePort` in Swift, so that no two tests or systems on a machine get the same one.

As a program, it prints a port. With --hold, the port stays reserved until the reader closes the pipe.
"""

import random
import select
import signal
import socket
import sys

reservations = []


def reserve():
    """Returns a free port of 127.0.0.1, which is reserved until this process ends."""
    for port in random.sample(range(20_000, 32_001), 1_000):
        reservation = socket.socket(socket.AF_UNIX)
        try:
            reservation.bind(f"\0order-events-port-{port}")
            socket.create_server(("127.0.0.1", port)).close()
        except OSError:
            reservation.close()
        else:
            reservations.append(reservation)
            return port
    raise OSError("no free port between 20000 and 32000")


if __name__ == "__main__":
    print(reserve(), flush=True)
    if sys.argv[1:] == ["--hold"]:
        signal.signal(signal.SIGINT, signal.SIG_DFL)
        pipe = select.poll()
        pipe.register(sys.stdout, select.POLLERR)
        pipe.poll()
