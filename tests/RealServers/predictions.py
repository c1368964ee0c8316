"""Holds the model against PostgreSQL: walsweep predicts the path and time of each recovery, and then real servers go through it."""

import argparse
import concurrent.futures
import csv
import dataclasses
import functools
import json
import math
import multiprocessing
import pathlib
import signal
import statistics
import subprocess
import sys
import tempfile

import pictures
from controller import CAUGHT_UP, LIMIT_S, LINK_PER_S, MIB, NOT_RECOVERED, REBUILT, RESERVATION_S, RETENTION, Case, Controller
from steps import leave_signals_to_parent, stopping
from trials import run_lane

CONFIG = str(pathlib.Path(__file__).with_name("postgres.json"))
VERSIONS, LANES, SMALL_DEVICE_MIB = ("v1", "v1_5", "v2", "v2_3"), 14, 12

# Two costs that the model lacks: the start of a copy and its server, and the half segment that a standby fetches again.
STARTUP_S, REFETCHED = 0.5, MIB / 2

# A case is near a boundary if its predicted path changes when both its outage and its write rate change by this factor.
NEARBY = 1.12

ALL_CASES = [
    *(Case(version, outage, rate) for outage in (4, 7, 15, 30) for rate in (0.35, 0.7, 1.0, 1.35, 2.4) for version in VERSIONS),
    *(Case(version, outage, rate, SMALL_DEVICE_MIB) for outage in (7, 24) for rate in (0.7, 1.45) for version in VERSIONS),
    *(Case("v1", 4, rate, tail="shared") for rate in (0.6, 1.0, 1.4)),
]
QUICK_CASES = [Case("v1", 4, 0.5), Case("v1_5", 5, 1.0), Case("v1_5", 18, 0.7), Case("v2_3", 15, 1.0), Case("v2_3", 5, 2.4)]


@dataclasses.dataclass
class Result:
    case: Case
    predicted: str
    predicted_s: float
    near_boundary: bool
    measured: str = ""
    measured_s: float = math.nan

    @property
    def has_times(self):
        return self.measured == self.predicted != NOT_RECOVERED

    @property
    def with_fixed_costs_s(self):
        """Writes go on during a delay, and must be replayed too."""
        gain_per_s = LINK_PER_S / 2 if self.case.is_paced else LINK_PER_S - self.case.rate
        return self.predicted_s + (STARTUP_S * LINK_PER_S if self.predicted == REBUILT else REFETCHED) / gain_per_s

    def is_within(self, share, seconds):
        return self.has_times and abs(self.measured_s - self.with_fixed_costs_s) <= share * self.with_fixed_costs_s + seconds


def walsweep(*arguments):
    done = subprocess.run(["walsweep", *arguments], capture_output=True, text=True, check=False)
    if done.returncode:
        sys.exit(done.stderr)
    return done.stdout


def cluster_of(case, volume, replay_per_s=LINK_PER_S):
    values = {
        "volume_bytes": f"{volume}B", "rebuild_rate": f"{LINK_PER_S}B/s", "catchup_rate": f"{replay_per_s / 4096}/s",
        "retention_bytes": f"{RETENTION}B", "reservation_ttl": f"{RESERVATION_S}s", "wal_capacity_bytes": f"{case.device_mib}MiB",
        "rebuild_tail": case.tail,
    }
    return tuple(f"--at={key}={value}" for key, value in values.items())


@functools.cache
def simulate(cluster, outage_s, rate):
    """The path and the time of each version."""
    trace = walsweep("replay", CONFIG, "--json", *cluster, f"--at=outage={outage_s}s", f"--at=write_rate={rate / 4096}/s")
    found = {}
    for row in (line["columns"] for line in map(json.loads, trace.splitlines()) if line["line"] == "row"):
        if row["ended"] == "completed" and row["recovery_s"] < LIMIT_S:
            found[row["protocol"]] = REBUILT if row["rebuilds"] else CAUGHT_UP, row["recovery_s"]
        else:
            found[row["protocol"]] = NOT_RECOVERED, math.nan
    return found


def predict(case, cluster, factors=()):
    path, seconds = simulate(cluster, case.outage_s, case.rate)[case.version]
    nearby = (simulate(cluster, case.outage_s * factor, case.rate * factor)[case.version][0] for factor in factors)
    return Result(case, path, seconds, any(other != path for other in nearby))


def play(results, controller):
    for result in results:
        result.measured, result.measured_s = controller.play(result.case)
        print(result, flush=True)
        yield result


def measure(predicted):
    """The longest cases go first, each to the lane that has the least to do."""

    def length_s(result):
        return result.case.outage_s + (LIMIT_S if math.isnan(result.predicted_s) else result.predicted_s)

    lanes = [[] for _ in predicted[:LANES]]
    for result in sorted(predicted, key=length_s, reverse=True):
        min(lanes, key=lambda lane: sum(map(length_s, lane))).append(result)
    with concurrent.futures.ProcessPoolExecutor(len(lanes), multiprocessing.get_context("fork"), leave_signals_to_parent) as pool:
        jobs = [pool.submit(run_lane, Controller, functools.partial(play, lane)) for lane in lanes]
        results = [result for job in jobs for result in job.result()]
    if errors := [result for result in results if isinstance(result, str)]:
        sys.exit("\n".join(errors))
    return sorted(results, key=lambda result: dataclasses.astuple(result.case))


def check(volume):
    """Returns the faults. Predictions for twice the true catch-up rate must miss, or the check would prove nothing."""
    wrong = {case: predict(case, cluster_of(case, volume, 2 * LINK_PER_S)) for case in QUICK_CASES}
    results = measure([predict(case, cluster_of(case, volume)) for case in QUICK_CASES])
    faults = [f"not as predicted: {result}" for result in results if not result.is_within(0.25, 2)]
    misled = [dataclasses.replace(wrong[one.case], measured=one.measured, measured_s=one.measured_s) for one in results]
    misses = sum(not result.is_within(0.25, 2) for result in misled)
    print(f"With twice the true catch-up rate, {misses} of {len(misled)} predictions miss.")
    return faults if misses else [*faults, "the check accepts twice the true catch-up rate"]


def publish(volume, folder):
    """Returns the faults."""
    folder.mkdir(parents=True, exist_ok=True)
    results = measure([predict(case, cluster_of(case, volume), (NEARBY, 1 / NEARBY)) for case in ALL_CASES])
    write_table(results, folder / "trials.csv")
    draw(results, volume, folder)
    return summarise(results)


def draw(results, volume, folder):
    with tempfile.TemporaryDirectory(prefix="walsweep-") as sweep:
        walsweep("run", CONFIG, "--out", sweep, "--no-report")
        for device_mib, case in {case.device_mib: case for case in ALL_CASES if case.tail == "held"}.items():
            # The trials only cut the link, so the map must not open on another fault.
            svg = walsweep("report", sweep, "--figure", "cluster-map", "--at=restart_probability=0", *cluster_of(case, volume))
            own = [result for result in results if (result.case.device_mib, result.case.tail) == (device_mib, "held")]
            (folder / f"map-{device_mib}MiB.svg").write_text(pictures.points_on_map(svg, VERSIONS, own), encoding="utf-8")
    (folder / "times.svg").write_text(pictures.times([result for result in results if result.has_times]), encoding="utf-8")


def read_table(path):
    with path.open(newline="") as file:
        return [
            Result(
                Case(row["version"], float(row["outage_s"]), float(row["write_mib_per_s"]), int(row["device_mib"]), row["tail"]),
                row["predicted"], float(row["predicted_s"] or "nan"), row["near_boundary"] == "true",
                row["measured"], float(row["measured_s"] or "nan"),
            )
            for row in csv.DictReader(file)
        ]


def write_table(results, path):
    with path.open("w", newline="") as file:
        table = csv.writer(file, lineterminator="\n")
        table.writerow([*vars(results[0].case), "near_boundary", "predicted", "measured", "predicted_s", "measured_s"])
        for one in results:
            pairs = (one.predicted, one.predicted_s), (one.measured, one.measured_s)
            times = ["" if way == NOT_RECOVERED else f"{seconds:.2f}" for way, seconds in pairs]
            table.writerow([*vars(one.case).values(), str(one.near_boundary).lower(), one.predicted, one.measured, *times])


def summarise(results):
    wrong = [result for result in results if result.measured != result.predicted]
    timed = [result for result in results if result.has_times]
    missed = [result for result in timed if not result.is_within(0.1, 1)]
    print(f"\n{len(results) - len(wrong)} of {len(results)} paths were as predicted.", *wrong, sep="\n")
    print(f"With the fixed costs, {len(timed) - len(missed)} of {len(timed)} times were within 10 % + 1 s.", *missed, sep="\n")
    for path in (CAUGHT_UP, REBUILT):
        ratio = statistics.median(result.measured_s / result.predicted_s for result in timed if result.measured == path)
        print(f"Median of measured ÷ predicted time, {path}: {ratio:.2f}")
    faults = [f"another path, away from any boundary: {result}" for result in wrong if not result.near_boundary]
    return faults if len(missed) <= 0.05 * len(timed) else [*faults, "over 5 % of the times missed; is the machine idle?"]


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", nargs="?", type=pathlib.Path, help="runs all trials, and writes their table and pictures here")
    parser.add_argument("--redraw", type=float, metavar="MIB", help="only draws the folder's table again, for a volume of this size")
    arguments = parser.parse_args()
    folder = arguments.folder
    if arguments.redraw:
        if not folder:
            parser.error("--redraw needs the folder")
        draw(read_table(folder / "trials.csv"), round(arguments.redraw * MIB), folder)
        return
    for stop in (signal.SIGINT, signal.SIGTERM):
        signal.signal(stop, lambda *_: stopping.set())
    [volume] = run_lane(Controller, lambda controller: [controller.volume])
    if isinstance(volume, str):
        sys.exit(volume)
    sys.exit("\n".join(f"FAILED: {fault}" for fault in (publish(volume, folder) if folder else check(volume))) or 0)


if __name__ == "__main__":
    main()
