"""Responds to one request with five bytes, 1.5 s apart, and then stays silent."""
import socket
import time

server = socket.create_server(("127.0.0.1", 0))
print("listening on", server.getsockname()[1], flush=True)
client, _ = server.accept()
client.sendall(b"HTTP/1.1 200 OK\r\n\r\n")
for byte in b"....!":
    client.sendall(bytes([byte]))
    time.sleep(1.5)
time.sleep(60)
