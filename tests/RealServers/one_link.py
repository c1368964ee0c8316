"""Compares `walsweep server` with Redis: several replicas come back over one limited link, while clients keep writing."""

import argparse
import contextlib
import csv
import dataclasses
import json
import pathlib
import signal
import sys
import tempfile
import time

from predictions import walsweep
from servers import ROW_BYTES, Redis, wait_for
from slow_link import SlowLink

PAIRS, LINK_PER_S, WRITES_PER_S, OUTAGE_S = 6, 3_000_000, 250_000, 10
TOLERANCE = 0.3

# Redis replicates each value with the command that sets it.
SENT_PER_S = WRITES_PER_S * (ROW_BYTES + 31) / ROW_BYTES

# A replica is in sync once it lacks less than this much time's writes. Asking both servers takes a part of that.
IN_SYNC_S = 0.3


@dataclasses.dataclass(frozen=True)
class Case:
    """With a backlog that is too small for the outage, Redis copies the volume."""

    path: str
    at_once: int
    volume_bytes: int
    backlog_bytes: int


CASES = [
    *(Case("catchup", at_once, 20_000_000, 50_000_000) for at_once in (1, PAIRS)),
    *(Case("copy", at_once, 3_000_000, 1 << 16) for at_once in (2, PAIRS)),
]


def predict(case, folder):
    """Redis needs no control plane. It keeps the writes during a copy, and replays them afterwards."""
    at_once = {"reconnect_interval": "10ms", "control_cycle": "10ms", "heartbeat_delay": "1ms"}
    log = {"retention_bytes": f"{case.backlog_bytes}B", "checkpoint_window": "4KiB", "retention_time": "none", "rebuild_tail": "held"}
    config = {
        "name": "redis",
        "count": 1,
        "protocols": ["v1_5"],
        "server": {"volumes": PAIRS, "bandwidth": f"{LINK_PER_S}B/s", "at_once": case.at_once},
        "parameters": {"volume_bytes": f"{case.volume_bytes}B", "write_rate": f"{SENT_PER_S:.0f}B/s", **at_once, **log},
        "weather": {"outage": f"{OUTAGE_S}s"},
    }
    (folder / "redis.json").write_text(json.dumps(config))
    walsweep("server", str(folder / "redis.json"), "--csv", str(folder / "redis.csv"))
    with open(folder / "redis.csv", newline="") as file:
        row = next(csv.DictReader(file))
    return float(row["whole_median_s"]), float(row["copied_mean"])


def is_in_sync(pair):
    return pair.is_replica_online() and pair.position() - pair.replica_position() < IN_SYNC_S * SENT_PER_S


def start_pairs(stack, case, folder):
    """The volumes are filled at full speed, before the link gets its limit."""
    pairs = []
    for number in range(PAIRS):
        (folder / str(number)).mkdir()
        pair = Redis(str(folder / str(number)))
        pair.link = SlowLink(pair.primary, float("inf"), shares_with=pairs[0].link if pairs else None)
        pairs.append(stack.enter_context(pair))
        pair.paste(f"repl-backlog-size {case.backlog_bytes}")
        pair.fill(case.volume_bytes // 100_000, 100_000)
        wait_for("the first copy", lambda filled=pair: is_in_sync(filled))
    pairs[0].link.bytes_per_s = LINK_PER_S
    return pairs


def measure(case, folder):
    """Returns the time from the end of the outage until all replicas are in sync, and how many were copied."""
    with contextlib.ExitStack() as stack:
        pairs = start_pairs(stack, case, folder)
        copies_before = sum(pair.failures() for pair in pairs)
        for pair in pairs:
            pair.rate = WRITES_PER_S
            pair.link.hold()
        time.sleep(OUTAGE_S)

        back, waiting, recovering = time.monotonic(), list(pairs), []

        def take_turns():
            recovering[:] = [pair for pair in recovering if not is_in_sync(pair)]
            while waiting and len(recovering) < case.at_once:
                recovering.append(waiting.pop())
                recovering[-1].link.release()
            return not recovering

        wait_for("the replicas", take_turns)
        return time.monotonic() - back, sum(pair.failures() for pair in pairs) - copies_before


def main():
    argparse.ArgumentParser(description=__doc__).parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("Stopped."))
    faults = []
    for case in CASES:
        with tempfile.TemporaryDirectory() as folder:
            predicted_s, predicted_copies = predict(case, pathlib.Path(folder))
            measured_s, copies = measure(case, pathlib.Path(folder))
        line = f"{case.path}, {case.at_once} at once: predicted {predicted_s:.1f} s, took {measured_s:.1f} s, with {copies} copies"
        print(line, flush=True)
        if abs(measured_s / predicted_s - 1) > TOLERANCE or copies != predicted_copies:
            faults.append(f"FAILED: {line}")
    sys.exit("\n".join(faults) or 0)


if __name__ == "__main__":
    main()
