"""A link on loopback with a fixed bandwidth, which all its connections share."""

import contextlib
import select
import threading
import time

from servers import Link

CREDIT_S = 1


class SlowLink(Link):
    """During an outage it holds new connections, because a standby that is refused may not try again for 15 s.

    A link that `shares_with` another one uses that one's bandwidth."""

    def __init__(self, target_port, bytes_per_s, shares_with=None):
        self.sent_bytes = 0
        self.bytes_per_s, self._free_at = bytes_per_s, 0
        self._meter = shares_with or self
        self._is_up = threading.Event()
        self._is_up.set()
        super().__init__(target_port)

    def hold(self):
        self._is_up.clear()
        self.cut()
        self.is_cut = False

    def release(self):
        self._is_up.set()

    def _forward(self, source, sink):
        self._is_up.wait()
        with contextlib.suppress(OSError):
            is_from_primary = source.getpeername() == self._target
            while True:
                was_busy = bool(select.select([source], [], [], 0)[0])
                if not (data := source.recv(1 << 16)):
                    break
                if is_from_primary:
                    self._meter.wait_for_turn(len(data), was_busy)
                sink.sendall(data)
        self.end(source, sink)

    def wait_for_turn(self, count, was_busy):
        """Time that this process was kept waiting is made up for. Time without data is not."""
        with self._lock:
            now = time.monotonic()
            is_idle = not was_busy or now - self._free_at > CREDIT_S
            self._free_at = until = (max(self._free_at, now) if is_idle else self._free_at) + count / self.bytes_per_s
            self.sent_bytes += count
        time.sleep(max(0, until - now))
