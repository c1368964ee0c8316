"""Compares V2's streamed copy with QEMU's blockdev-mirror: walsweep predicts each time, and then QEMU copies a volume under writes."""

import argparse
import concurrent.futures
import csv
import dataclasses
import functools
import json
import math
import multiprocessing
import pathlib
import random
import signal
import sys
import tempfile
import time

from controller import MIB
from predictions import walsweep
from qemu import BLOCK, Daemon, Writer
from steps import leave_signals_to_parent, stopping

CONFIG = str(pathlib.Path(__file__).with_name("qemu.json"))
VOLUME, COPY_PER_S = 64 * MIB, 8 * MIB
LIMIT_S, POLL_S, LANES, TOLERANCE = 60, 0.05, 4, 0.2
BLOCKING, BACKGROUND = "write-blocking", "background"

# The copy passes the hot spot first, so writes there save it almost no work. That is what the model assumes of all writes.
SPANS = {"hot": 2 * MIB, "uniform": VOLUME}


@dataclasses.dataclass(frozen=True)
class Case:
    """`streamed` throttles only the copy, and `shared` all writes to the target. The ratio is write rate ÷ copy rate."""

    mode: str
    tail: str
    writes: str
    queue_depth: int
    ratio: float
    buffer: str = "small"


SETUPS = [
    *((BLOCKING, tail, writes, 16) for tail in ("streamed", "shared") for writes in SPANS),
    (BLOCKING, "shared", "hot", 1),
    (BACKGROUND, "streamed", "uniform", 16),
]
RATIOS = 0.25, 0.5, 0.8, 1.5
ALL_CASES = [
    *(Case(*setup, ratio) for setup in SETUPS for ratio in RATIOS),
    *(Case(BLOCKING, "shared", "hot", 16, ratio, "default") for ratio in RATIOS),
]


@dataclasses.dataclass
class Result:
    """A copy that does not end has an infinite time. `admitted` is the share of the offered writes that QEMU acknowledged."""

    case: Case
    predicted_s: float
    measured_s: float
    admitted: float
    slowest_write_s: float
    is_equal: bool


def is_as_predicted(result):
    return abs(result.measured_s / result.predicted_s - 1) <= TOLERANCE and result.admitted >= 1 - TOLERANCE


def is_faster(result):
    return result.measured_s < (1 - TOLERANCE) * result.predicted_s and result.admitted >= 1 - TOLERANCE


def is_slower(result):
    return result.measured_s > (1 + TOLERANCE) * result.predicted_s


def slows_writes_instead_of_stalling(result):
    return math.isinf(result.predicted_s) and math.isfinite(result.measured_s) and result.admitted < 1 - TOLERANCE


# The findings of results/real/README.md, including those that differ from the model.
EXPECTED = {
    Case(BACKGROUND, "streamed", "uniform", 16, 0.8): is_slower,
    Case(BLOCKING, "shared", "hot", 16, 0.5): is_as_predicted,
    Case(BLOCKING, "shared", "hot", 1, 1.5): slows_writes_instead_of_stalling,
    **{Case(BLOCKING, "streamed", "hot", 16, ratio): is_as_predicted for ratio in (0.25, 0.8, 1.5)},
    Case(BLOCKING, "streamed", "uniform", 16, 1.5): is_faster,
}


@functools.cache
def predict(tail, ratio):
    trace = walsweep(
        "replay", CONFIG, "--json", f"--at=volume_bytes={VOLUME}B", f"--at=rebuild_rate={COPY_PER_S}B/s",
        f"--at=write_rate={ratio * COPY_PER_S / 4096}/s", f"--at=rebuild_tail={tail}",
    )
    [row] = (line["columns"] for line in map(json.loads, trace.splitlines()) if line["line"] == "row")
    if row["path"] != "rebuild":
        sys.exit(f"FAILED: the model's path is {row['path']}, so it predicts no copy")
    return row["recovery_s"] if row["ended"] == "completed" else math.inf


def write_until_in_sync(case, daemon, writer):
    """Returns the copy's time, and the share of writes admitted. A write that finds the queue full is sent later."""
    blocks, writes_per_s = random.Random(1), case.ratio * COPY_PER_S / BLOCK
    start, poll_at = time.monotonic(), POLL_S
    while (now := time.monotonic() - start) < LIMIT_S:
        if now >= poll_at:
            if stopping.is_set():
                writer.drain()
                raise InterruptedError("interrupted")
            if daemon.is_in_sync():
                break
            poll_at = now + POLL_S
        write_at = writer.sent / writes_per_s if len(writer.in_flight) < case.queue_depth else math.inf
        if now >= write_at:
            writer.write(blocks.randrange(SPANS[case.writes] // BLOCK))
        else:
            writer.poll(min(write_at, poll_at) - now)
    return now if now < LIMIT_S else math.inf, (writer.sent - len(writer.in_flight)) / math.ceil(now * writes_per_s)


def measure(case, predicted_s):
    # Every block is different, so a missing or misplaced one shows.
    content = bytearray().join(b"old%05d" % block * (BLOCK // 8) for block in range(VOLUME // BLOCK))
    with tempfile.TemporaryDirectory(prefix="walsweep-") as folder, Daemon(pathlib.Path(folder)) as daemon:
        daemon.start(content, COPY_PER_S if case.tail == "shared" else 0)
        writer = Writer(daemon.connect("nbd"), content)
        daemon.mirror(case.mode, COPY_PER_S if case.tail == "streamed" else 0, case.buffer)
        measured_s, admitted = write_until_in_sync(case, daemon, writer)
        writer.drain()
        daemon.finish()
        numbers = (round(number, 2) for number in (predicted_s, measured_s, admitted, writer.slowest_s))
        result = Result(case, *numbers, daemon.both_images_equal(content))
    print(result, flush=True)
    return result


def write_table(results, path):
    path.parent.mkdir(parents=True, exist_ok=True)
    with path.open("w", newline="") as file:
        table = csv.writer(file, lineterminator="\n")
        table.writerow([*vars(results[0].case), "predicted_s", "measured_s", "admitted", "slowest_write_s", "equal"])
        for one in results:
            numbers = one.predicted_s, one.measured_s, one.admitted, one.slowest_write_s
            cells = [f"{number:.2f}" if math.isfinite(number) else "" for number in numbers]
            table.writerow([*vars(one.case).values(), *cells, str(one.is_equal).lower()])


def faults_of(results):
    for result in results:
        if not result.is_equal:
            yield f"an image differs from what the client wrote: {result}"
        if (check := EXPECTED.get(result.case)) and not check(result):
            yield f"expected a copy that {check.__name__.replace('_', ' ')}: {result}"


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", nargs="?", type=pathlib.Path, help="runs all trials, and writes mirrors.csv here")
    folder = parser.parse_args().folder
    cases = ALL_CASES if folder else list(EXPECTED)
    predictions = [predict(case.tail, case.ratio) for case in cases]
    for stop in (signal.SIGINT, signal.SIGTERM):
        signal.signal(stop, lambda *_: stopping.set())
    with concurrent.futures.ProcessPoolExecutor(LANES, multiprocessing.get_context("fork"), leave_signals_to_parent) as pool:
        try:
            results = list(pool.map(measure, cases, predictions))
        except OSError as error:
            stopping.set()
            sys.exit(f"FAILED: {error}")
    if folder:
        write_table(results, folder / "mirrors.csv")
    sys.exit("\n".join(f"FAILED: {fault}" for fault in faults_of(results)) or 0)


if __name__ == "__main__":
    main()
