"""PostgreSQL under Patroni, with one etcd as the control plane."""

import base64
import contextlib
import glob
import http.client
import json
import os
import re
import shutil
import subprocess

from nodes import CONTROL, Cluster
from servers import LOOPBACK, ROW_BYTES, free_port, wait_for
from steps import ask, say, sleep
from wire import PostgresConnection

TTL_S, LOOP_WAIT_S = 20, 2

# A primary that cannot reach etcd stops after this long. Patroni requires loop_wait + 2 × retry_timeout ≤ ttl.
RETRY_TIMEOUT_S = (TTL_S - LOOP_WAIT_S) // 2


def url(port):
    return f"http://{LOOPBACK}:{port}"


class Patroni(Cluster):
    connect = PostgresConnection

    def __init__(self, folder, nodes, settings):
        super().__init__(folder, nodes)
        self._settings, self._etcd, self._apis = settings, self.proxy(CONTROL), [self.proxy(node) for node in self.nodes]
        if os.geteuid() == 0:
            self.owner = {"user": "postgres", "group": "postgres"}
            shutil.chown(folder, "postgres")

    def start(self):
        peer, client = url(free_port()), url(self._etcd.target_port)
        self.spawn(CONTROL, [
            "etcd", "--listen-client-urls", client, "--advertise-client-urls", url(self._etcd.port), "--listen-peer-urls", peer,
            "--initial-advertise-peer-urls", peer, "--initial-cluster", f"default={peer}"])

        # Patroni exits if it meets an etcd that does not know its version yet.
        wait_for("etcd", lambda: self._ask_etcd("GET", "/version").get("etcdcluster", "not_decided") != "not_decided")
        self.start_node(0)
        wait_for("the primary", lambda: self.named_primary() == 0 and self._count("pg_database"), 180)
        with contextlib.closing(self.connect(self.data[0].target_port, lambda: True)) as connection:
            connection.ask("set synchronous_commit = local; create table rows (number int, data text)")
        for node in self.nodes[1:]:
            self.start_node(node)
        state = "sync" if self._settings.get("synchronous_mode") else "async"
        standbys = f"pg_stat_replication where application_name like 'node%' and state = 'streaming' and sync_state = '{state}'"
        wait_for("the standbys", lambda: self._count(standbys) == len(self.nodes) - 1, 180)

        # By then, etcd knows of their state too.
        sleep(2 * LOOP_WAIT_S)

    def start_node(self, node):
        config = self.folder / f"{node}.json"
        config.write_text(json.dumps(self._config(node)))
        config.chmod(0o644)
        self.spawn(node, ["patroni", config])

    def kill(self, member):
        """As a reboot would, this also removes the server's lock file and its shared memory."""
        super().kill(member)
        lock = self.folder_of(member) / "data/postmaster.pid"
        if lock.exists():
            for line in lock.read_text().splitlines()[6:7]:
                subprocess.run(["ipcrm", "-m", *line.split()[1:]], capture_output=True, check=False)
            lock.unlink()

    def wipe(self, node):
        shutil.rmtree(self.folder_of(node))

    def named_primary(self):
        pairs = self._ask_etcd("POST", "/v3/kv/range", {"key": base64.b64encode(b"/service/trial/leader").decode()}).get("kvs")
        return int(base64.b64decode(pairs[0]["value"]).removeprefix(b"node")) if pairs else None

    @staticmethod
    def write(connection, number):
        # The rest of ROW_BYTES is the headers of the row, of its WAL record and of the commit.
        connection.ask(f"insert into rows values ({number}, repeat('x', {ROW_BYTES - 104}))")

    @staticmethod
    def rows(connection):
        return set(map(int, connection.ask("select number from rows")))

    @staticmethod
    def position(connection):
        """In rows."""
        lsn = "case when pg_is_in_recovery() then pg_last_wal_replay_lsn() else pg_current_wal_lsn() end"
        return int(connection.ask(f"select {lsn} - '0/0'")[0]) / ROW_BYTES

    def _ask_etcd(self, method, path, body=None):
        with contextlib.suppress(OSError), contextlib.closing(http.client.HTTPConnection(LOOPBACK, self._etcd.target_port, 5)) as etcd:
            etcd.request(method, path, body and json.dumps(body))
            return json.load(etcd.getresponse())
        return {}

    def _count(self, rows):
        with contextlib.suppress(OSError), contextlib.closing(self.connect(self.data[0].target_port, lambda: False)) as connection:
            return int(connection.ask(f"select count(*) from {rows}")[0])
        return 0

    def _config(self, node):
        def addresses(proxy):
            return {"listen": f"{LOOPBACK}:{proxy.target_port}", "connect_address": f"{LOOPBACK}:{proxy.port}"}

        # A crash here kills only processes, so nothing is lost without fsync.
        parameters = {
            "fsync": "off", "shared_buffers": "16MB", "unix_socket_directories": "", "dynamic_shared_memory_type": "mmap",
            "wal_retrieve_retry_interval": "1s",
        }
        timers = {"ttl": TTL_S, "loop_wait": LOOP_WAIT_S, "retry_timeout": RETRY_TIMEOUT_S}
        return {
            "scope": "trial", "name": f"node{node}", "restapi": addresses(self._apis[node]), "watchdog": {"mode": "off"},
            "etcd3": {"hosts": [f"{LOOPBACK}:{self._etcd.port}"], "use_proxies": True},
            "bootstrap": {
                "dcs": {**timers, **self._settings, "postgresql": {"use_pg_rewind": True}},
                "initdb": ["no-sync", {"auth": "trust"}, {"wal-segsize": "1"}, {"locale": "C"}],
            },
            "postgresql": {
                **addresses(self.data[node]), "data_dir": f"{self.folder_of(node)}/data", "pgpass": f"{self.folder_of(node)}/pgpass",
                "bin_dir": max(glob.glob("/usr/lib/postgresql/*/bin")), "parameters": parameters,
                "authentication": {"superuser": {"username": "postgres"}, "replication": {"username": "replicator"}},
                "basebackup": ["no-sync", {"checkpoint": "fast"}], "remove_data_directory_on_rewind_failure": True,
            },
        }


class PatroniPair(Patroni):
    """For the advice of `size`. Patroni 4 would keep an absent member's slot for 30 minutes, so that time is shortened."""

    name, options = "postgres", ()

    def __init__(self, folder):
        super().__init__(folder, 2, {"member_slots_ttl": "5s"})

    def _query(self, sql):
        with contextlib.closing(self.connect(self.data[0].target_port, lambda: True)) as connection:
            return connection.ask(sql)

    def paste(self, command):
        """Runs a command as printed, and answers its question."""
        loaded = self._query("select pg_conf_load_time()")
        environment = os.environ | {"PATRONICTL_CONFIG_FILE": f"{self.folder}/0.json"}
        subprocess.run(command.split(), input=b"y\n", env=environment, stdout=subprocess.DEVNULL, check=True)
        wait_for("the new settings", lambda: self._query("select pg_conf_load_time()") != loaded)

    def catches_up(self, megabytes):
        """The standby is away until its slot is dropped, and misses so much WAL."""
        self.kill(1)
        wait_for("Patroni to drop the slot", lambda: not self._query("select 1 from pg_replication_slots where slot_name = 'node1'"))
        end = self._query("select pg_logical_emit_message(false, '', ''); select pg_switch_wal();" * megabytes)[-1]
        self._query("checkpoint")
        self.start_node(1)

        def lacks_wal():
            return "has already been removed" in (self.folder / "1.log").read_text()

        wait_for("a catch-up or its failure", lambda: lacks_wal() or self._count(f"pg_stat_replication where replay_lsn >= '{end}'"), 180)
        [floor], [ceiling] = self._query("show wal_keep_size"), self._query("show max_slot_wal_keep_size")
        say(self, f"floor {floor}, ceiling {ceiling}, {megabytes} MiB missed: {'no catch-up' if lacks_wal() else 'caught up'}")
        return not lacks_wal()


def printed_command(pair):
    """An outage of an hour misses more than the 128MB that Patroni keeps by default."""
    missed_mb = 160
    answer = ask(pair, 3600, "--write-rate", f"{missed_mb}MiB/h", "--retention", "max_slot_wal_keep_size=64MB")
    pair.paste(re.search(r"patronictl .*", answer)[0])
    if not pair.catches_up(missed_mb):
        yield "the printed command did not cover the outage"
        return
    pair.paste("patronictl edit-config --pg wal_keep_size=null")
    if pair.catches_up(missed_mb):
        yield "the limit on slots alone was enough"
