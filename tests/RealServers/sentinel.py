"""Redis, with one Sentinel as the control plane."""

import contextlib
import shutil

from nodes import CONTROL, Cluster
from servers import LOOPBACK, ROW_BYTES, free_port, wait_for
from wire import RedisConnection

DOWN_AFTER_S = 10

# If Sentinel finds no replica to promote, it tries again after twice this time.
FAILOVER_TIMEOUT_S = 3


class Sentinel(Cluster):
    connect = RedisConnection

    def start(self):
        self._port = free_port()
        for node in self.nodes:
            # Sentinel has each server rewrite this file when its role changes.
            self._configure(node, self.data[node].target_port, [
                'save ""', "appendonly yes", "appendfsync no", "repl-diskless-sync-delay 0", f"dir {self.folder_of(node)}",
                f"replica-announce-port {self.data[node].port}", *([f"replicaof {LOOPBACK} {self.data[0].port}"] if node else [])])
            self.start_node(node)
        replicas = len(self.nodes) - 1
        wait_for("the replicas", lambda: self._ask(self.data[0].target_port, "info replication").count("state=online") == replicas)
        self._configure(CONTROL, self._port, [
            f"sentinel monitor trial {LOOPBACK} {self.data[0].port} 1", f"sentinel down-after-milliseconds trial {1000 * DOWN_AFTER_S}",
            f"sentinel failover-timeout trial {1000 * FAILOVER_TIMEOUT_S}"])
        self.spawn(CONTROL, ["redis-sentinel", self.folder / f"{CONTROL}.conf"])
        wait_for("Sentinel", lambda: sum("ok" in fields for fields in self._ask(self._port, "sentinel replicas trial")) == replicas)

    def start_node(self, node):
        self.spawn(node, ["redis-server", self.folder / f"{node}.conf"])

    def wipe(self, node):
        """The config stays, as it does for a server without persistence."""
        shutil.rmtree(self.folder_of(node))

    def named_primary(self):
        address = self._ask(self._port, "sentinel get-master-addr-by-name trial")
        return [proxy.port for proxy in self.data].index(int(address[1])) if address else None

    @staticmethod
    def write(connection, number):
        connection.ask(f"set {number} {'x' * ROW_BYTES}")

    @staticmethod
    def rows(connection):
        return set(map(int, connection.ask("keys *")))

    @staticmethod
    def position(connection):
        return int(connection.ask("dbsize"))

    def _configure(self, member, port, lines):
        (self.folder / f"{member}.conf").write_text("\n".join([f"bind {LOOPBACK}", f"port {port}", *lines, ""]))

    def _ask(self, port, command):
        with contextlib.suppress(OSError), contextlib.closing(self.connect(port, lambda: False)) as connection:
            return connection.ask(command)
        return ""
