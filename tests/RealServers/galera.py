"""Two nodes of MariaDB with Galera on loopback. IST is the catch-up, and SST the copy.

Clients write to the primary. It has the greater `pc.weight`, so it stays writable when it is alone. Writes stall for the
4 s in which it gives the replica up, and are then made up for. An outage lasts at least that long.

Starting takes about 10 s, `paste` 5 to 7 s, and reconnecting 1 to 2 s. A running node cannot take an SST by rsync: it aborts, and gets
its copy when it starts again. So after a failed catch-up, call `paste` before the next cut.
"""

import os
import re
import shutil
import signal
import subprocess
import threading

from servers import LOOPBACK, ROW_BYTES, Pair, free_port, wait_for

SETTINGS = """[mariadbd]
datadir = {home}
socket = {home}.sock
tmpdir = {folder}
bind_address = {host}
port = {port}
skip_name_resolve
binlog_format = row
innodb_autoinc_lock_mode = 2
innodb_buffer_pool_size = 32M
innodb_log_file_size = 16M
innodb_flush_log_at_trx_commit = 0
wsrep_on = on
wsrep_provider = /usr/lib/galera/libgalera_smm.so
wsrep_cluster_address = gcomm://{peer}
wsrep_node_address = {host}:{group_port}
wsrep_sst_method = rsync
wsrep_sst_receive_address = {host}:{sst_port}
wsrep_provider_options = "{options}"
"""


class Node:
    def __init__(self, folder, name, port, weight):
        self.folder, self.name, self.port = folder, name, port
        self.home = f"{folder}/{name}"
        self.group_port, self._sst_port, ist_port = free_port(), free_port(), free_port()
        self.client = ["mariadb", "--no-defaults", "-h", LOOPBACK, "-P", str(port), "-u", "root"]
        self.options = {
            "gmcast.listen_addr": f"tcp://{LOOPBACK}:{self.group_port}",
            "ist.recv_addr": f"{LOOPBACK}:{ist_port}",
            "ist.recv_bind": f"{LOOPBACK}:{ist_port}",
            "pc.weight": weight,
            "pc.recovery": "false",

            # Writes stall until the primary gives the other node up. The default of 5 s would take up most of a short outage.
            "evs.suspect_timeout": "PT2S",
            "evs.keepalive_period": "PT0.5S",
        }
        self._as_owner = {"user": "mysql", "group": "mysql", "extra_groups": []} if os.geteuid() == 0 else {}
        self._process = None

    def install(self):
        if self._as_owner:
            shutil.chown(self.folder, "mysql")

        # A server that starts deletes the temporary tables in its tmpdir, so each needs its own.
        command = ["mariadb-install-db", "--no-defaults", f"--datadir={self.home}", "--auth-root-authentication-method=normal",
                   "--skip-test-db", "--innodb-log-file-size=16M", "--innodb-flush-log-at-trx-commit=0", f"--tmpdir={self.folder}"]
        with open(f"{self.folder}/install.log", "w") as log:
            subprocess.run(command, cwd=self.folder, check=True, stdout=log, stderr=log, **self._as_owner)

    def start(self, joins=None):
        """Joins another node, or starts a new cluster."""
        subprocess.run(["mkdir", "-p", self.home], cwd=self.folder, check=True, **self._as_owner)
        with open(f"{self.home}.cnf", "w") as config:
            config.write(SETTINGS.format(
                home=self.home, folder=self.folder, host=LOOPBACK, port=self.port, group_port=self.group_port, sst_port=self._sst_port,
                peer=f"{LOOPBACK}:{joins.group_port}" if joins else "",
                options=";".join(f"{key}={value}" for key, value in self.options.items())))
        with open(f"{self.home}.log", "a") as log:
            self._process = subprocess.Popen(["/usr/sbin/mariadbd", f"--defaults-file={self.home}.cnf"], stdin=subprocess.DEVNULL,
                                             stdout=log, stderr=log, cwd=self.folder, start_new_session=True, **self._as_owner)
        wait_for(f"the {self.name}", lambda: self.is_synced or self._process.poll() is not None, seconds=120)
        if self._process.poll() is not None:
            raise RuntimeError(f"the {self.name} did not start:\n{self.log()[-3000:]}")

    def stop(self):
        self._process.terminate()
        self._process.wait(60)

    def kill(self):
        """Also ends the scripts of an SST."""
        if self._process and self._process.poll() is None:
            os.killpg(self._process.pid, signal.SIGKILL)
            self._process.wait()

    @property
    def is_synced(self):
        return self.status().get("wsrep_local_state_comment") == "Synced"

    def query(self, sql, check=True):
        return subprocess.run([*self.client, "-NBe", sql], check=check, capture_output=True, text=True, timeout=60).stdout.strip()

    def status(self):
        """Empty while the node is down."""
        return dict(line.partition("\t")[::2] for line in self.query("show global status like 'wsrep%'", check=False).splitlines())

    def log(self):
        with open(f"{self.home}.log", errors="replace") as log:
            return log.read()


class Isolation:
    """Stands in for `Link`. Galera's nodes learn each other's addresses, so they would find a way around a forwarded port."""

    def __init__(self, primary, replica):
        self._primary, self._replica = primary, replica
        self._is_cut, self._requests = False, 0

    @property
    def is_cut(self):
        return self._is_cut

    @is_cut.setter
    def is_cut(self, value):
        # Until the primary has given the replica up, writes stall and the replica misses nothing.
        if not value:
            wait_for("the primary to go on alone", lambda: self._primary.status().get("wsrep_cluster_size") == "1")
        self._replica.query(f"set global wsrep_provider_options = 'gmcast.isolate={int(value)}'")
        self._is_cut = value

    @property
    def is_used(self):
        """Whether the replica has asked for what it missed since the last cut."""
        return self._count_requests() > self._requests

    def cut(self):
        self._requests = self._count_requests()
        self.is_cut = True

    def _count_requests(self):
        return self._primary.log().count("requested state transfer")


class Galera(Pair):
    name, counter, options, segment_bytes = "galera", "wsrep_replicated_bytes", [], 0

    def __init__(self, folder):
        super().__init__(folder)
        self._primary, self._replica = Node(folder, "primary", self.primary, weight=2), Node(folder, "replica", self.replica, weight=1)
        self.link = Isolation(self._primary, self._replica)
        self._writing = threading.Lock()
        self._client = None
        self._bytes_before_restart = 0
        self._bytes_at = {}

    def start(self):
        self.callback(self._primary.kill)
        self.callback(self._replica.kill)
        self._primary.install()
        self._primary.start()
        self._primary.query("create database app; create table app.writes (id serial, data blob, primary key (id))")
        self._replica.start(joins=self._primary)
        self._connect()
        self.callback(self._disconnect)

    def aim(self, command):
        return re.sub(r"\b(mariadb|mysql)(?= )", " ".join(self._primary.client), command)

    def write(self, rows):
        with self._writing:
            if rows:
                print(f"insert into writes (data) select repeat('x', {ROW_BYTES}) from seq_1_to_{rows};", file=self._client.stdin)

    def paste(self, line):
        """Merges the line with the options that each node has, and restarts both. A replica that needs a copy gets it now."""
        with self._writing:
            self._client.communicate(timeout=60)
            self._primary.query("truncate app.writes")
            self._bytes_before_restart = self.position()
            for node in (self._replica, self._primary):
                node.options.update([line.split("=")])
                node.stop()
            self._primary.start()
            self._replica.start(joins=self._primary)
            self._connect()
        in_force = self._primary.query("select @@wsrep_provider_options").replace(" ", "").split(";")
        assert line in in_force, f"{line}: the primary has {in_force}"

    def read_counter(self):
        return str(self._bytes_in(self._primary.status()))

    def position(self):
        status = self._primary.status()
        position = self._bytes_at[int(status["wsrep_last_committed"])] = self._bytes_before_restart + self._bytes_in(status)
        return position

    def failures(self):
        """How often the primary's cache was too short for an IST. A `paste` that shrinks the cache can add one."""
        return self._primary.log().count("falling back to SST")

    def replica_position(self):
        """The last `position` that the replica has reached. Its own counters of bytes leave an IST out."""
        committed = int(self._replica.status().get("wsrep_last_committed", -1))
        return max((position for seqno, position in self._bytes_at.items() if seqno <= committed), default=0)

    def _connect(self):
        """If the primary refuses a write, the client prints the error and ends."""
        self._client = subprocess.Popen([*self._primary.client, "app"], stdin=subprocess.PIPE, text=True, bufsize=1)

    def _disconnect(self):
        self._client.kill()
        self._client.wait()

    @staticmethod
    def _bytes_in(status):
        return int(status["wsrep_replicated_bytes"]) + int(status["wsrep_received_bytes"])
