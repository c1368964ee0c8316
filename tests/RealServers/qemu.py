"""QEMU's storage daemon with a source and a target image, and a client that writes to the source. Both use only Unix sockets."""

import contextlib
import json
import os
import select
import socket
import struct
import subprocess
import time

from servers import wait_for

# The size of a write, and of a block in QEMU's dirty bitmap.
BLOCK = 64 << 10

# What the copy may have in flight. With a large buffer, much of a small volume would be sent before the speed limit applies.
BUFFERS = {"small": {"buf_size": 4 * BLOCK}, "default": {}}

REPLY_S, LIFETIME_S = 30, 120
NBD_FIXED_NEWSTYLE, NBD_NO_ZEROES, NBD_OPT_EXPORT_NAME, NBD_REQUEST_MAGIC, NBD_CMD_WRITE = 1, 2, 1, 0x25609513, 1


class Daemon(contextlib.ExitStack):
    def __init__(self, folder):
        super().__init__()
        self._folder, self._events = folder, {}
        self._images = folder / "source", folder / "target"

    def start(self, content, target_per_s):
        """A rate of 0 leaves the target unthrottled."""
        source, target = self._images
        source.write_bytes(content)
        target.touch()
        os.truncate(target, len(content))

        # `timeout` ends the daemon even if this script is killed. Flushes are off, so that the disk does not affect the times.
        self._process = subprocess.Popen([
            "timeout", "--foreground", "--kill-after=5", str(LIFETIME_S), "qemu-storage-daemon",
            "--object", f"throttle-group,id=link,limits.bps-write={target_per_s}",
            "--blockdev", "file,node-name=source,filename=source,cache.no-flush=on",
            "--blockdev", "file,node-name=disk,filename=target,cache.no-flush=on",
            "--blockdev", "throttle,node-name=target,throttle-group=link,file=disk",
            "--nbd-server", "addr.type=unix,addr.path=nbd", "--export", "nbd,id=export,node-name=source,writable=on",
            "--chardev", "socket,id=qmp,path=qmp,server=on,wait=off", "--monitor", "chardev=qmp",
        ], cwd=self._folder, stdin=subprocess.DEVNULL, start_new_session=True)
        self.callback(self._process.wait)
        self.callback(self._process.terminate)
        self._monitor = self.enter_context(self.connect("qmp").makefile("rw"))
        self._monitor.readline()
        self._execute("qmp_capabilities")

    def connect(self, name):
        connection = self.enter_context(socket.socket(socket.AF_UNIX))
        connection.settimeout(REPLY_S)

        def is_connected():
            if self._process.poll() is not None:
                raise ConnectionError(f"QEMU exited with code {self._process.returncode}")
            return connection.connect_ex(str(self._folder / name)) == 0

        wait_for("QEMU", is_connected, REPLY_S)
        return connection

    def mirror(self, mode, bytes_per_s, buffer):
        """A rate of 0 leaves the copy unthrottled."""
        self._execute(
            "blockdev-mirror", job_id="copy", device="source", target="target", sync="full",
            copy_mode=mode, speed=bytes_per_s, granularity=BLOCK, **BUFFERS[buffer],
        )

    def is_in_sync(self):
        jobs = self._execute("query-block-jobs")
        if not jobs:
            raise OSError(f"the mirror ended early: {self._events}")
        return jobs[0]["ready"]

    def finish(self):
        """Cancelling a mirror that is ready completes it, without switching the client to the target."""
        wait_for("the mirror to be ready", self.is_in_sync, REPLY_S)
        self._execute("block-job-cancel", device="copy")
        wait_for("the mirror to end", lambda: not self._execute("query-block-jobs"), REPLY_S)

    def both_images_equal(self, content):
        return all(image.read_bytes() == content for image in self._images)

    def _execute(self, command, **arguments):
        request = {"execute": command, "arguments": {name.replace("_", "-"): value for name, value in arguments.items()}}
        print(json.dumps(request), file=self._monitor, flush=True)
        for reply in map(json.loads, self._monitor):
            if "return" in reply:
                return reply["return"]
            if "error" in reply:
                raise OSError(f"{command}: {reply['error']['desc']}")
            self._events[reply["event"]] = reply.get("data")
        raise ConnectionError("QEMU closed the monitor")


class Writer:
    """Just enough of NBD to keep several writes in flight. It applies each write to `content` too."""

    def __init__(self, connection, content):
        self._socket, self._content = connection, content
        self.in_flight, self.sent, self.slowest_s = {}, 0, 0
        self._receive(">8s8sH")
        name = b"source"
        connection.sendall(struct.pack(">I8sII", NBD_FIXED_NEWSTYLE | NBD_NO_ZEROES, b"IHAVEOPT", NBD_OPT_EXPORT_NAME, len(name)) + name)
        self._receive(">QH")

    def write(self, block):
        """Skips a block that is in flight, because NBD does not order overlapping writes."""
        if block in self.in_flight:
            return
        self.in_flight[block] = time.monotonic()
        self.sent += 1
        offset, data = block * BLOCK, struct.pack(">Q", self.sent) * (BLOCK // 8)
        self._content[offset:offset + BLOCK] = data
        self._socket.sendall(struct.pack(">IHHQQI", NBD_REQUEST_MAGIC, 0, NBD_CMD_WRITE, block, offset, BLOCK) + data)

    def poll(self, seconds):
        if select.select([self._socket], [], [], seconds)[0]:
            self._take_reply()

    def drain(self):
        while self.in_flight:
            self._take_reply()

    def _take_reply(self):
        _, error, block = self._receive(">IIQ")
        if error:
            raise OSError(f"a write failed with NBD error {error}")
        self.slowest_s = max(self.slowest_s, time.monotonic() - self.in_flight.pop(block))

    def _receive(self, layout):
        data = b""
        while missing := struct.calcsize(layout) - len(data):
            if not (part := self._socket.recv(missing)):
                raise ConnectionError("QEMU closed the export")
            data += part
        return struct.unpack(layout, data)
