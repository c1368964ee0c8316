"""Applies the advice on PostgreSQL's floor and ceiling, and looks at the disk, the slot and the standby.

`size` is asked about servers with tens of gigabytes. On the real server, every size is SCALE times smaller."""

import os
import re
import subprocess
import time

from servers import Postgres, PostgresWithSlot, wait_for
from steps import ask, bytes_of, cut, measure, say, sleep, wait_until_level

SCALE = 256
MIB = 1 << 20
MAX_WAL_MB = 1024 // SCALE
FLOOR, CEILING = "wal_keep_size", "max_slot_wal_keep_size"


class Quiet(Postgres):
    """Writes only when it is told to."""

    def __init__(self, folder):
        super().__init__(folder, segment_mb=1)
        self.options = []

    def _start_primary(self, settings):
        super()._start_primary(f"{settings}\nwal_level = logical\nmin_wal_size = 2MB\nmax_wal_size = {MAX_WAL_MB}MB\n"
                               "wal_retrieve_retry_interval = 200ms")

    def write(self, rows):
        """There is no steady load."""

    def wal_bytes(self):
        return int(self.query("select sum(size) from pg_ls_waldir()"))

    def grow(self, size):
        """Writes so much WAL, with a checkpoint as often as max_wal_size asks for. Returns the largest size of pg_wal."""
        segments = MAX_WAL_MB // 2
        cycle = ("select from pg_logical_emit_message(false, '', ''); select from pg_switch_wal();" * segments
                 + "select sum(size) from pg_ls_waldir(); checkpoint;\n")
        script = cycle * round(size / SCALE / MIB / segments)
        sizes = subprocess.run([*self._psql(self.primary), "-qAt"], input=script, capture_output=True, text=True, check=True).stdout
        return max(map(int, sizes.split()))

    def apply(self, line):
        self.paste(f"{line.split()[0]} = {bytes_of(line) // SCALE // MIB}MB")

    def outage(self, size):
        """Returns whether the standby caught up, and how much of the free space the WAL took."""
        wait_until_level(self)
        before = self.wal_bytes()
        self.link.cut()
        taken = (self.grow(size) - before) * SCALE
        self.link.is_cut = False
        end = self.position()
        wait_for("a catch-up or its failure", lambda: self.failures() or self.replica_position() >= end)
        say(self, f"{size / 1e9:.1f} GB missed, {taken / 1e9:.1f} GB of disk taken: {'no catch-up' if self.failures() else 'caught up'}")
        return not self.failures(), taken

    def consumer_survives_bulk_load(self):
        """One transaction of 180 MB, at full size, while a logical consumer is connected."""
        slot = f"consumer_{time.time_ns()}"
        self.query(f"select pg_create_logical_replication_slot('{slot}', 'test_decoding')")
        reader = [f"{self._programs}/pg_recvlogical", *self._address(self.primary), "-d", "postgres", "-S", slot]
        self.spawn(slot, [*reader, "--start", "--no-loop", "-f", os.devnull], 9)
        wait_for("the consumer", lambda: self.query(f"select 1 from pg_replication_slots where slot_name = '{slot}' and active"))
        self.query("insert into load select repeat('x', 1000) from generate_series(1, 170000); checkpoint")
        status = self.query(f"select wal_status from pg_replication_slots where slot_name = '{slot}'")
        say(self, f"{CEILING} = {self.query(f'show {CEILING}')}: after a bulk load, the consumer's slot is {status}")
        return status != "lost"


class QuietWithSlot(Quiet, PostgresWithSlot):
    pass


def lines_of(server, outage_s, options):
    return re.findall(r"^\w+ = \w+$", ask(server, outage_s, *options.split()), re.MULTILINE)


def ceilings(server):
    """A ceiling that is too high for the disk, and then none at all."""
    server.apply(f"{CEILING} = 100GB")
    for line in lines_of(server, 600, "--write-rate 2MB/s --retention 100GB --disk 60GB"):
        server.apply(line)
    for _ in range(10):
        server.grow(1e9)
        wait_until_level(server)
    if server.grow(1e9) * SCALE > 6e9:
        yield "WAL piled up although the standby was connected"
    if not server.outage(2e6 * 600)[0]:
        yield "the lowered ceiling did not cover the outage"

    server.paste(f"{CEILING} = -1")
    if server.outage(40e9)[1] < 30e9:
        yield "an unlimited slot did not fill the disk"
    wait_for("the WAL to be removed", lambda: server.grow(1e9) * SCALE < 3e9)
    for line in lines_of(server, 20 * 3600, "--write-rate 4.5GB/h --retention -1 --disk 30GB"):
        server.apply(line)
    caught_up, taken = server.outage(4.5e9 * 20)
    if caught_up or taken > 30e9:
        yield "the ceiling did not give up the slot to save the disk"


def floor(server):
    """The floor is on the disk already, so the outage needs no free space."""
    server.apply(f"{FLOOR} = 50GB")
    for _ in range(2):
        server.grow(28e9)
        wait_until_level(server)
    if lines := lines_of(server, 7200, f"--write-rate 5MB/s --retention {FLOOR}=50GB --disk 30GB"):
        yield f"a floor that is enough was changed: {lines}"
    caught_up, taken = server.outage(5e6 * 7200)
    if not caught_up or taken > 2e9:
        yield "the floor did not cover the outage, or took free space"


def bulk_load(server):
    server.link.cut()
    for line in lines_of(server, 300, "--write-rate 3GB/day --retention -1"):
        server.paste(line)
    if not server.consumer_survives_bulk_load():
        yield "the advice cost a connected consumer its slot"
    server.paste(f"{CEILING} = 128MB")
    if server.consumer_survives_bulk_load():
        yield "a ceiling that covers just the outage did no harm"


class NearlyIdle(Postgres):
    """Writes a few bytes a second, so archive_timeout decides how fast the WAL grows."""

    archive_timeout_s = 20

    def _start_primary(self, settings):
        super()._start_primary(f"{settings}\narchive_timeout = {self.archive_timeout_s}s")

    def write(self, rows):
        print("insert into load values ('x');", file=self._client.stdin)
        time.sleep(1)


def forced_switches(server):
    """An outage of two timeouts, with the time to reconnect, spans three switches at most."""
    outage_s = 2 * server.archive_timeout_s
    [line] = lines_of(server, outage_s, " ".join(["--retention 0", *measure(server, outage_s)]))
    if bytes_of(line) > 4 * server.segment_bytes:
        yield f"a forced switch was taken for the rate: {line}"
    if not cut(server, line, outage_s, lambda seconds: (sleep(seconds), server.query("checkpoint"))).caught_up:
        yield "the advised size was too small"
