"""Just enough of the protocols of PostgreSQL and Redis for a client that must notice, while it waits, that its server was replaced."""

import socket
import struct

from servers import LOOPBACK


class Connection:
    """Every failure is a ConnectionError, or another OSError. `is_wanted` is asked while the server is silent."""

    def __init__(self, port, is_wanted):
        self._socket, self._is_wanted, self._buffer = socket.create_connection((LOOPBACK, port), timeout=0.25), is_wanted, bytearray()

    def close(self):
        self._socket.close()

    def _receive(self):
        while True:
            try:
                data = self._socket.recv(1 << 16)
            except TimeoutError:
                if self._is_wanted():
                    continue
                raise
            if not data:
                raise ConnectionError("the server closed the connection")
            self._buffer += data
            return

    def _take(self, count):
        while len(self._buffer) < count:
            self._receive()
        taken = bytes(self._buffer[:count])
        del self._buffer[:count]
        return taken


class PostgresConnection(Connection):
    def __init__(self, port, is_wanted):
        super().__init__(port, is_wanted)
        start = struct.pack("!i", 3 << 16) + b"user\0postgres\0\0"
        self._socket.sendall(struct.pack("!i", 4 + len(start)) + start)
        self._answer()

    def ask(self, sql):
        """Returns the first column of each row."""
        self._socket.sendall(b"Q" + struct.pack("!i", 5 + len(sql)) + sql.encode() + b"\0")
        return self._answer()

    def _answer(self):
        rows = []
        while True:
            kind, length = struct.unpack("!ci", self._take(5))
            body = self._take(length - 4)

            # A commit whose wait for a standby is cancelled succeeds with a warning. That is no acknowledgement.
            if kind in b"EN":
                raise ConnectionError(body.replace(b"\0", b" ").decode())
            if kind == b"D":
                rows.append(body[6:6 + struct.unpack_from("!i", body, 2)[0]].decode())
            if kind == b"Z":
                return rows


class RedisConnection(Connection):
    def ask(self, command):
        self._socket.sendall(f"{command}\r\n".encode())
        return self._answer()

    def _answer(self):
        while (end := self._buffer.find(b"\r\n")) < 0:
            self._receive()
        line = self._take(end + 2)[:-2].decode()
        kind, rest = line[0], line[1:]
        if kind == "-":
            raise ConnectionError(rest)
        if kind == "*":
            return [self._answer() for _ in range(int(rest))]
        return self._take(int(rest) + 2)[:-2].decode() if kind == "$" else rest
