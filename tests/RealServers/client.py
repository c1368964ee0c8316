"""Carries out a timeline on a cluster, while a client writes numbered rows to the node that the control plane names."""

import concurrent.futures
import contextlib
import dataclasses
import time

from steps import sleep

ROWS_PER_S = 50

# Two replicas are equally far if they differ by no more than the rows that are written while both are asked.
TIED_ROWS = 15


@dataclasses.dataclass
class Seen:
    """What a client sees, in the model or on servers. `primaries` are the nodes that lead, in turn."""

    primaries: list
    lost: int
    came_back: int
    stopped_s: float
    serves_again: bool


class Client:
    def __init__(self, cluster):
        self._cluster, self._is_running = cluster, True
        self._acknowledged, self._vanished, self._came_back = set(), set(), set()
        self._sent, self._stopped_s = 0, 0
        self._written_at = self._flowing_since = time.monotonic()
        self._positions = {server: {0: 0} for server in cluster.nodes}

        # Servers have fixed numbers. The timeline's nodes do not: see _break_tie.
        self._servers, self._faulty, self._primary, self._primaries = list(cluster.nodes), set(), 0, [0]

    def replay(self, timeline, settle_s):
        """The trial ends once writes have flowed for `settle_s` since the last fault, or after four times that."""
        with concurrent.futures.ThreadPoolExecutor(2 + len(self._servers)) as pool:
            jobs = [pool.submit(self._write), pool.submit(self._follow), *(pool.submit(self._watch, server) for server in self._servers)]
            start = time.monotonic()
            try:
                for time_s, fault, node in timeline:
                    sleep(start + time_s - time.monotonic())
                    self._faulty ^= {(self._servers[node], fault[:4] if fault[:4] in ("link", "isol") else "process")}
                    self._cluster.apply(fault, self._servers[node])
                last = time.monotonic()
                while not (is_settled := self._written_at >= max(last, self._flowing_since) + settle_s):
                    if time.monotonic() > last + 4 * settle_s:
                        break
                    sleep(0.5)
                end = time.monotonic()
            finally:
                self._is_running = False
            for job in jobs:
                job.result()
        seen = self._summary(is_settled or end < self._written_at + 2, end)
        if len(self._acknowledged) < 0.7 * ROWS_PER_S * (end - start - seen.stopped_s - 2):
            raise RuntimeError("the client cannot keep its rate: this machine is too busy")
        return seen

    def _summary(self, serves, end):
        """As in the model: without a primary, a row is lost only if no node has it."""
        answers = [rows for server in ([self._primary] if serves else self._cluster.nodes) if (rows := self._rows_of(server)) is not None]
        if not answers:
            raise RuntimeError("no server answers, so the lost rows cannot be counted")
        rows = set().union(*answers)
        if serves:
            self._note(rows)
        stopped_s = self._stopped_s + (0 if serves else end - self._written_at)
        return Seen(self._primaries, len(self._acknowledged - rows), len(self._came_back), round(stopped_s), serves)

    def _note(self, rows):
        """The last row sent may still be on its way."""
        self._came_back |= self._vanished & rows
        self._vanished |= set(range(self._sent - 1)) - rows

    def _write(self):
        while self._is_running:
            with contextlib.suppress(OSError):
                self._write_to(self._primary)
            time.sleep(0.1)

    def _write_to(self, server):
        def is_wanted():
            return self._is_running and server == self._primary

        with self._connect(server, is_wanted) as connection:
            due, is_first = time.monotonic(), True
            while is_wanted():
                self._sent += 1
                self._cluster.write(connection, self._sent - 1)
                self._acknowledged.add(self._sent - 1)
                now = time.monotonic()
                if now > self._written_at + 1:
                    self._stopped_s, self._flowing_since, due = self._stopped_s + now - self._written_at, now, now
                self._written_at = now
                if is_first:
                    self._note(self._cluster.rows(connection))
                due, is_first = due + 1 / ROWS_PER_S, False
                time.sleep(max(0, due - time.monotonic()))

    def _follow(self):
        while self._is_running:
            if (named := self._cluster.named_primary()) not in (None, self._primary):
                self._break_tie(named)
                self._primaries.append(self._servers.index(named))
                self._primary = named
            time.sleep(0.25)

    def _break_tie(self, promoted):
        """Among equal replicas, the model promotes the lowest number and the servers any. So the two swap their numbers."""
        faulty, before = {server for server, _ in self._faulty}, time.monotonic() - 2

        def position(server):
            return self._positions[server][max(second for second in list(self._positions[server]) if second < before)]

        for rival in self._servers[:self._servers.index(promoted)]:
            is_equal = abs(position(rival) - position(promoted)) <= TIED_ROWS
            if is_equal and rival != self._primary and not {rival, promoted} & faulty:
                own, its = self._servers.index(promoted), self._servers.index(rival)
                self._servers[own], self._servers[its] = rival, promoted
                return

    def _watch(self, server):
        """Notes the server's position at each whole second."""
        while self._is_running:
            with contextlib.suppress(OSError), self._connect(server, lambda: self._is_running) as connection:
                while self._is_running:
                    time.sleep(1 - time.monotonic() % 1)
                    self._positions[server][int(time.monotonic())] = self._cluster.position(connection)
            time.sleep(1)

    def _rows_of(self, server):
        """None if the server does not answer."""
        deadline = time.monotonic() + 30
        with contextlib.suppress(OSError), self._connect(server, lambda: time.monotonic() < deadline) as connection:
            return self._cluster.rows(connection)
        return None

    def _connect(self, server, is_wanted):
        return contextlib.closing(self._cluster.connect(self._cluster.data[server].target_port, is_wanted))
