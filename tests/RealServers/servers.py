"""A primary and a replica of PostgreSQL or Redis on loopback, with a link between them that can be cut."""

import contextlib
import glob
import os
import shutil
import socket
import subprocess
import threading
import time

LOOPBACK = "127.0.0.1"
ROW_BYTES = 1000

_reserved_ports = []


def free_port():
    """The port stays bound, but does not listen. So a server can use it, and no other lane is given the same one."""
    holder = socket.socket()
    holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    holder.bind((LOOPBACK, 0))
    _reserved_ports.append(holder)
    return holder.getsockname()[1]


def wait_for(what, condition, seconds=60):
    """Returns the first result of the condition that is true."""
    deadline = time.monotonic() + seconds
    while not (result := condition()):
        if time.monotonic() > deadline:
            raise TimeoutError(f"waited {seconds} s for {what}")
        time.sleep(0.1)
    return result


class Link:
    """Forwards a port. While it is cut, it closes every connection. The first `slow_bytes` of each flow at `slow_rate`."""

    def __init__(self, target_port):
        self._target = (LOOPBACK, target_port)
        self._listener = socket.create_server((LOOPBACK, 0))
        self._ends = []
        self._lock = threading.Lock()
        self.port = self._listener.getsockname()[1]
        self.is_cut = False
        self.slow_bytes = self.slow_rate = 0
        threading.Thread(target=self._accept, daemon=True).start()

    @property
    def is_used(self):
        return bool(self._ends)

    def cut(self):
        with self._lock:
            self.is_cut = True
            self.end(*self._ends)
            self._ends.clear()

    def admits(self, connection):
        return not self.is_cut

    @staticmethod
    def end(*connections):
        for connection in connections:
            with contextlib.suppress(OSError):
                connection.shutdown(socket.SHUT_RDWR)

    def _accept(self):
        while True:
            near, _ = self._listener.accept()
            with self._lock, contextlib.suppress(OSError):
                if not self.admits(near):
                    near.close()
                    continue
                far = socket.create_connection(self._target)
                far.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, near.getsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY))
                self._ends += [near, far]
                for ends in ((near, far), (far, near)):
                    threading.Thread(target=self._forward, args=ends, daemon=True).start()

    def _forward(self, source, sink):
        start, sent = time.monotonic(), 0
        with contextlib.suppress(OSError):
            while data := source.recv(1 << 18):
                sink.sendall(data)
                sent += len(data)
                if sent < self.slow_bytes:
                    time.sleep(max(0, start + sent / self.slow_rate - time.monotonic()))
            sink.shutdown(socket.SHUT_RDWR)


class Pair(contextlib.ExitStack):
    """What all systems share. Set `rate` to the bytes a second that clients should write."""

    def __init__(self, folder):
        super().__init__()
        self.folder, self.rate = folder, 0
        self.primary, self.replica = free_port(), free_port()
        self.link = Link(self.primary)
        self._is_running = True

    def __enter__(self):
        try:
            self.start()
        except BaseException:
            self.close()
            raise
        load = threading.Thread(target=self._write_steadily, daemon=True)
        load.start()
        self.callback(load.join)
        self.callback(setattr, self, "_is_running", False)
        return self

    def spawn(self, name, command, stop_signal, **options):
        log = self.enter_context(open(f"{self.folder}/{name}.log", "w"))  # noqa: SIM115 (this ExitStack closes it)
        process = subprocess.Popen(command, stdout=log, stderr=log, cwd=self.folder, **options)
        self.callback(process.wait)
        self.callback(process.send_signal, stop_signal)
        return process

    def _write_steadily(self):
        due, last = 0, time.monotonic()
        while self._is_running:
            time.sleep(0.02)
            now = time.monotonic()

            # What a stall has cost is not made up for: that would be a burst.
            rows, due = divmod(due + self.rate * min(now - last, 0.2), ROW_BYTES)
            last = now
            self.write(int(rows))


class Postgres(Pair):
    name, counter, setting = "postgres", "lsn", "wal_keep_size"
    _backup_options = ()

    def __init__(self, folder, segment_mb):
        super().__init__(folder)
        self.segment_bytes = segment_mb << 20
        self.options = ["--segment-size", f"{segment_mb}MB"]
        self._programs = max(glob.glob("/usr/lib/postgresql/*/bin"))
        self._as_owner = {"user": "postgres"} if os.geteuid() == 0 else {}
        self._checkpoint_at = 0

    def _start_primary(self, settings):
        if self._as_owner:
            shutil.chown(self.folder, "postgres")
        self._run("initdb", "-N", "-U", "postgres", "-A", "trust", f"--wal-segsize={self.segment_bytes >> 20}", "primary")
        self._configure(f"listen_addresses = '{LOOPBACK}'\nunix_socket_directories = ''\nfsync = off\nshared_buffers = 16MB")
        self._configure(settings)
        self._serve("primary", self.primary)

    def start(self):
        # The measuring line runs for two checkpoint cycles. This is the shortest that the server allows.
        self._start_primary("checkpoint_timeout = 30s")
        self.query("create table load (data text)")
        self._run("pg_basebackup", *self._address(self.link.port), "-c", "fast", "-N", "-R", "-D", "replica", *self._backup_options)
        self._serve("replica", self.replica)
        self._client = self.spawn("load", [*self._psql(self.primary), "-q"], 9, stdin=subprocess.PIPE, text=True, bufsize=1)
        wait_for("the standby", lambda: self.query("select 1 from pg_stat_replication where state = 'streaming'"))

    def query(self, sql, port=None):
        return subprocess.run([*self._psql(port or self.primary), "-Atc", sql], capture_output=True, text=True, check=False).stdout.strip()

    def aim(self, command):
        return command.replace("psql", " ".join(self._psql(self.primary)))

    def write(self, rows):
        print(f"insert into load select repeat('x', {ROW_BYTES}) from generate_series(1, {rows});", file=self._client.stdin)

        # Only a checkpoint removes WAL. With one each second, the server keeps no more than it is told to.
        if time.monotonic() > self._checkpoint_at:
            self._checkpoint_at = time.monotonic() + 1
            print("truncate load; checkpoint;", file=self._client.stdin)

    def paste(self, line):
        self._configure(line)
        self.query("select pg_reload_conf()")
        setting, megabytes = line.removesuffix("MB").split(" = ")
        wait_for(line, lambda: self.query(f"select setting from pg_settings where name = '{setting}'") == megabytes)

    def read_counter(self):
        return self.query("select pg_current_wal_lsn()")

    def position(self):
        return int(self.query("select pg_current_wal_lsn() - '0/0'"))

    def failures(self):
        with open(f"{self.folder}/replica.log") as log:
            return log.read().count("has already been removed")

    def replica_position(self):
        return int(self.query("select pg_last_wal_replay_lsn() - '0/0'", self.replica))

    def _configure(self, lines):
        with open(f"{self.folder}/primary/postgresql.conf", "a") as config:
            print(lines, file=config)

    def _run(self, program, *arguments):
        command = [f"{self._programs}/{program}", *arguments]
        return subprocess.run(command, cwd=self.folder, check=True, capture_output=True, **self._as_owner).stdout

    def _serve(self, name, port):
        self.spawn(name, [f"{self._programs}/postgres", "-D", name, "-p", str(port)], 3, **self._as_owner)
        wait_for(name, lambda: self.query("select 1", port))

    def _psql(self, port):
        return [f"{self._programs}/psql", "-X", *self._address(port)]

    @staticmethod
    def _address(port):
        return ["-h", LOOPBACK, "-p", str(port), "-U", "postgres"]


class PostgresWithSlot(Postgres):
    """Only the slot keeps WAL for the standby: wal_keep_size stays 0."""

    setting, retention = "max_slot_wal_keep_size", "max_slot_wal_keep_size=0"
    _backup_options = ("--create-slot", "--slot", "standby")

    def failures(self):
        return super().failures() + int(self.query("select count(*) from pg_replication_slots where wal_status = 'lost'"))


class PostgresUnderPgbench(PostgresWithSlot):
    """Checkpoints come by the clock. After each, full-page writes make the WAL grow several times as fast as before."""

    def run_pgbench(self, transactions_per_s):
        self._run("pgbench", *self._address(self.primary), "--initialize", "postgres")
        self.query("checkpoint")

        # With a latency limit, pgbench skips what a stall has cost.
        limits = ["--rate", str(transactions_per_s), "--latency-limit", "200", "--time", "86400"]
        self.spawn("pgbench", [f"{self._programs}/pgbench", *self._address(self.primary), *limits, "postgres"], 9)

    def transactions(self):
        return int(self.query("select count(*) from pgbench_history"))

    def write(self, rows):
        """All writes come from pgbench."""


class Redis(Pair):
    name, counter, options, segment_bytes = "redis", "master_repl_offset", [], 0
    _unsent_rows = 0

    def start(self):
        common = ["--bind", LOOPBACK, "--save", "", "--repl-diskless-sync-delay", "0", "--rdbcompression", "no"]
        self.spawn("primary", ["redis-server", "--port", str(self.primary), *common], 9)
        wait_for("the primary", lambda: self._ask(self.primary, "ping") == "PONG")
        self._replica_command = ["redis-server", "--port", str(self.replica), *common, "--replicaof", LOOPBACK, str(self.link.port)]
        self._replica_process = self.spawn("replica", self._replica_command, 9)
        wait_for("the replica", self.is_replica_online)
        self._client = self.enter_context(socket.create_connection((LOOPBACK, self.primary)))
        self._client.sendall(b"client reply off\r\n")

    def aim(self, command):
        return command.replace("redis-cli", f"redis-cli -h {LOOPBACK} -p {self.primary}")

    def write(self, rows):
        # A high rate is written in larger values, which costs less CPU.
        rows_per_value = 50 if self.rate > 10_000_000 else 1
        value = b"x" * ROW_BYTES * rows_per_value
        values, self._unsent_rows = divmod(self._unsent_rows + rows, rows_per_value)
        self._client.sendall(b"*3\r\n$3\r\nset\r\n$3\r\nkey\r\n$%d\r\n%b\r\n" % (len(value), value) * values)

    def fill(self, keys, value_bytes):
        script = f"for key = 1, {keys} do redis.call('set', key, string.rep('x', {value_bytes})) end"
        self._ask(self.primary, "eval", script, "0")
        assert int(self._ask(self.primary, "dbsize")) >= keys

    def stat(self, field):
        return int(self._info(self.primary, field))

    def ask_for_copy(self):
        """A replica that has been a primary has a history of its own, so it cannot catch up."""
        self._ask(self.replica, "replicaof", "no", "one")
        wait_for("the replica to leave", lambda: self.stat("connected_slaves") == 0)
        self._ask(self.replica, "replicaof", LOOPBACK, str(self.link.port))

    def restart_replica(self, appendonly):
        """A clean restart, with a fresh RDB dump."""
        self._ask(self.replica, "config", "set", "appendonly", appendonly)
        wait_for("the AOF", lambda: self._info(self.replica, "aof_rewrite_in_progress") == "0")
        self._ask(self.replica, "shutdown", "save")
        self._replica_process.wait(60)
        self._replica_process = self.spawn("replica", [*self._replica_command, "--appendonly", appendonly], 9)
        wait_for("the replica", self.is_replica_online)

    def is_replica_online(self):
        return self._info(self.replica, "master_link_status") == "up"

    def buffer_overflows(self):
        with open(f"{self.folder}/primary.log") as log:
            return log.read().count("output buffer limits")

    def paste(self, line):
        answer = self._ask(self.primary, "config", "set", *line.split(maxsplit=1))
        assert answer == "OK", f"{line}: {answer}"

    def read_counter(self):
        return self._info(self.primary, "master_repl_offset")

    def position(self):
        return int(self.read_counter())

    def failures(self):
        return self.stat("sync_full")

    def replica_position(self):
        return int(self._info(self.replica, "slave_repl_offset") or 0)

    def _info(self, port, field):
        return dict(line.split(":", 1) for line in self._ask(port, "info").splitlines() if ":" in line).get(field)

    @staticmethod
    def _ask(port, *words):
        command = ["redis-cli", "-h", LOOPBACK, "-p", str(port), *words]
        return subprocess.run(command, capture_output=True, text=True, check=False).stdout.strip()
