"""Nodes and a control plane on loopback, and the faults of a scenario file. Patroni and Sentinel build on this."""

import contextlib
import os
import pathlib
import shutil
import signal
import socket
import subprocess

from servers import Link, free_port, wait_for

CONTROL = "control"
FAULTS = ("crash", "disk_loss", "restart_same_address", "link_down", "link_up", "isolation_start", "isolation_end")


def processes_in(folder):
    """PostgreSQL leaves its parent and its process group. But every process of a node works in that node's folder."""
    found = []
    for process in pathlib.Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            if f"{os.readlink(process / 'cwd')}/".startswith(f"{folder}/"):
                found.append(int(process.name))
    return found


def ports_of(folder):
    """The local TCP ports of a node's processes."""
    files = set()
    for process in processes_in(folder):
        with contextlib.suppress(OSError):
            for descriptor in os.listdir(f"/proc/{process}/fd"):
                with contextlib.suppress(OSError):
                    files.add(os.readlink(f"/proc/{process}/fd/{descriptor}"))
    rows = (line.split() for line in pathlib.Path("/proc/net/tcp").read_text().splitlines()[1:])
    return {int(row[1].split(":")[1], 16) for row in rows if f"socket:[{row[9]}]" in files}


class Proxy(Link):
    """The address under which others know a server. All of them use the same one, so it has to tell their connections apart."""

    def __init__(self, cluster, owner):
        self.target_port, self._cluster, self._owner = free_port(), cluster, owner
        super().__init__(self.target_port)

    def admits(self, connection):
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if self._owner in self._cluster.links_down:
            return False
        return not any(connection.getpeername()[1] in ports_of(folder) for folder in self._cluster.cut_off_from(self._owner))

    def end_forbidden(self, ports):
        forbidden = {port for folder in self._cluster.cut_off_from(self._owner) for port in ports[folder]}
        with self._lock:
            for near, far in zip(self._ends[::2], self._ends[1::2], strict=True):
                with contextlib.suppress(OSError):
                    if near.getpeername()[1] in forbidden:
                        self.end(near, far)


class Cluster(contextlib.ExitStack):
    """Node 0 starts as the primary. Clients use a server's own port, so they reach a node whose link is down."""

    def __init__(self, folder, nodes):
        super().__init__()
        self.folder, self.nodes = pathlib.Path(folder).resolve(), range(nodes)
        self.links_down, self._isolated, self._proxies, self._children = set(), set(), [], {}
        self.data = [self.proxy(node) for node in self.nodes]
        self.owner = {}

    def __enter__(self):
        for member in (*self.nodes, CONTROL):
            self.callback(self.kill, member)
        try:
            self.start()
        except BaseException:
            self.close()
            raise
        return self

    def proxy(self, owner):
        self._proxies.append(Proxy(self, owner))
        return self._proxies[-1]

    def folder_of(self, member):
        return self.folder / f"{member}"

    def cut_off_from(self, member):
        """The folders of those who cannot reach a member."""

        def is_cut(other):
            both = {member, other}
            return both & self.links_down or (CONTROL in both and both & self._isolated)

        return [self.folder_of(other) for other in (*self.nodes, CONTROL) if other != member and is_cut(other)]

    def spawn(self, member, command):
        folder = self.folder_of(member)
        folder.mkdir(exist_ok=True)
        if self.owner:
            shutil.chown(folder, self.owner["user"])
        with open(self.folder / f"{member}.log", "a") as log:
            self._children[member] = subprocess.Popen(
                command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, cwd=folder, start_new_session=True, **self.owner)

    def kill(self, member):
        def is_gone():
            processes = processes_in(self.folder_of(member))
            for process in processes:
                with contextlib.suppress(ProcessLookupError):
                    os.kill(process, signal.SIGKILL)
            return not processes

        wait_for(f"the end of {member}", is_gone)
        if member in self._children:
            self._children.pop(member).wait()

    def apply(self, fault, node):
        if fault in ("crash", "disk_loss"):
            self.kill(node)
            if fault == "disk_loss":
                self.wipe(node)
        elif fault == "restart_same_address":
            self.start_node(node)
        else:
            hindered = self.links_down if fault.startswith("link") else self._isolated
            (hindered.add if fault in ("link_down", "isolation_start") else hindered.remove)(node)

            # Finding the ports is slow. If it came between two proxies, a node could tell the control plane of the other cut.
            ports = {folder: ports_of(folder) for folder in map(self.folder_of, (*self.nodes, CONTROL))}
            for proxy in self._proxies:
                proxy.end_forbidden(ports)
