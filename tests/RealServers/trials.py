"""Holds the advice of `walsweep size` against real servers: measures, pastes the advised line, and cuts the link."""

import argparse
import concurrent.futures
import functools
import multiprocessing
import pathlib
import random
import signal
import sys
import tempfile
import time
import traceback

import checks
import patroni
import two_settings
from galera import Galera
from servers import Postgres, PostgresUnderPgbench, PostgresWithSlot, Redis
from steps import advise, cut, leave_signals_to_parent, measure, say, sleep, stopping

SHORT_S, LONG_S = (3, 10), (40, 50)
MOST_RATIO = 1.5
TRANSACTIONS_PER_S = 100

QUICK_CHECKS = {
    "postgres": (functools.partial(Postgres, segment_mb=1), checks.steady_and_varying_writes),
    "slot": (functools.partial(PostgresWithSlot, segment_mb=1), checks.steady_writes),
    "ceilings": (two_settings.QuietWithSlot, two_settings.ceilings),
    "floor": (two_settings.Quiet, two_settings.floor),
    "bulk": (two_settings.Quiet, two_settings.bulk_load),
    "idle": (functools.partial(two_settings.NearlyIdle, segment_mb=16), two_settings.forced_switches),
    "patroni": (patroni.PatroniPair, patroni.printed_command),
    "restart": (Redis, checks.restarts_and_expiry),
    "redis": (Redis, checks.steady_and_varying_writes),
    "maxmemory": (Redis, checks.maxmemory),
    "copy": (Redis, checks.full_copy),
    "galera": (Galera, checks.steady_writes),
}

# The name in the table, and the number of lanes.
SETUPS = {
    "postgres": ("PostgreSQL", 3),
    "slot": ("PostgreSQL with a slot", 3),
    "pgbench": ("the same under pgbench", 5),
    "redis": ("Redis", 2),
    "galera": ("Galera", 3),
}


def pair_for(name, lane):
    if name in ("redis", "galera"):
        return Redis if name == "redis" else Galera
    kind = {"postgres": Postgres, "slot": PostgresWithSlot, "pgbench": PostgresUnderPgbench}[name]
    return functools.partial(kind, segment_mb=16 if lane == 2 else 1)


def measure_and_advise(pair, outage_s):
    return advise(pair, outage_s, *measure(pair, outage_s))


def steady_trial(pair, number, draw):
    """Every fifth outage is long. The pause before the cut varies the phase of the replica's retries."""
    pair.rate = 100_000 * (3 if pair.name == "galera" else 10) ** draw.random() * (3 if pair.segment_bytes > 1 << 20 else 1)
    outage_s = draw.uniform(*LONG_S if number % 5 == 4 else SHORT_S)
    sleep(1)
    line = measure_and_advise(pair, outage_s)
    sleep(draw.random())
    return cut(pair, line, outage_s)


def advise_at_peak_load(pair, outage_s):
    """The line must be run at peak load. On a busy machine pgbench skips transactions, and then it is run again."""
    for _ in range(4):
        start, before = time.monotonic(), pair.transactions()
        line = measure_and_advise(pair, outage_s)
        per_s = (pair.transactions() - before) / (time.monotonic() - start)
        say(pair, f"{line} for {outage_s:.1f} s, measured at {per_s:.0f} transactions a second")
        if per_s >= 0.9 * TRANSACTIONS_PER_S:
            return line
    raise RuntimeError("pgbench cannot keep its rate: this machine is too busy")


def pgbench_trial(pair, number, draw):
    """Half of the outages are shorter than the checkpoint cycle of 30 s. They start at any moment of it."""

    def outage(seconds):
        # Only a checkpoint removes WAL. Without this one, a short outage would rarely put the size to the test.
        sleep(seconds)
        pair.query("checkpoint")

    outage_s = draw.uniform(*LONG_S if number % 4 in (1, 2) else SHORT_S)
    line = advise_at_peak_load(pair, outage_s)
    sleep(draw.uniform(0, 30))
    return cut(pair, line, outage_s, outage)


def random_trials(name, numbers, pair):
    if name == "pgbench":
        pair.run_pgbench(TRANSACTIONS_PER_S)
    for number in numbers:
        trial = (pgbench_trial if name == "pgbench" else steady_trial)(pair, number, random.Random(f"{name} {number}"))
        yield trial
        if not trial.caught_up:
            return


def run_lane(make_pair, work):
    """Returns what the work yields. An error ends only this lane, and is returned as text with the end of each log."""
    results = []
    with tempfile.TemporaryDirectory(prefix="walsweep-") as folder:
        try:
            with make_pair(folder) as pair:
                results.extend(work(pair))  # Keeps what was yielded before an error.
        except InterruptedError:
            results.append("interrupted")
        except Exception:  # noqa: BLE001 (the traceback is returned)
            logs = [f"{log.name}:\n{log.read_text(errors='replace')[-1500:]}" for log in pathlib.Path(folder).glob("*.log")]
            results.append("\n".join([traceback.format_exc(), *logs]))
    return results


def print_table(results):
    """Prints the table of README.md."""
    print("\n| set-up | outages | caught up | advice ÷ log missed | highest, without rounding |\n|---|---|---:|---:|---:|")
    for name, (label, _) in SETUPS.items():
        for least, most in (SHORT_S, LONG_S):
            trials = [trial for its, trial in results if its == name and not isinstance(trial, str) and least <= trial.outage_s <= most]
            if ratios := [trial.advised / trial.missed for trial in trials]:
                print(f"| {label} | {least}–{most} s | {sum(trial.caught_up for trial in trials)} of {len(trials)} "
                      f"| {min(ratios):.2f}–{max(ratios):.2f} | {max(trial.ratio for trial in trials):.2f} |")


def fault_of(name, result):
    if isinstance(result, str):
        return result
    if not result.caught_up:
        return f"no catch-up: {result}"
    if name != "pgbench" and result.outage_s >= LONG_S[0] and result.ratio > MOST_RATIO:
        return f"the advice is too large for a steady load: {result}"
    return None


def lanes_for(count):
    """Yields a name, the servers and the work of each lane."""
    if not count:
        yield from ((name, *check) for name, check in QUICK_CHECKS.items())
        return
    for name, (_, lanes) in SETUPS.items():
        numbers = range(-(-count // 3) if name == "pgbench" else count)
        for lane in numbers[:lanes]:
            yield name, pair_for(name, lane), functools.partial(random_trials, name, numbers[lane::lanes])


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--trials", type=int, help="in place of the quick check, so many trials of each set-up (a third for pgbench)")
    parser.add_argument("--only", action="append", choices=sorted({*QUICK_CHECKS, *SETUPS}), help="just this check or set-up")
    options = parser.parse_args()
    lanes = [lane for lane in lanes_for(options.trials) if not options.only or lane[0] in options.only]
    if not lanes:
        parser.error("there is nothing to run with these options")
    for stop in (signal.SIGINT, signal.SIGTERM):
        signal.signal(stop, lambda *_: stopping.set())

    # Each lane has its own process, so that its clients and its link never wait for those of another.
    with concurrent.futures.ProcessPoolExecutor(len(lanes), multiprocessing.get_context("fork"), leave_signals_to_parent) as pool:
        jobs = [(name, pool.submit(run_lane, make_pair, work)) for name, make_pair, work in lanes]
        results = [(name, result) for name, job in jobs for result in job.result()]
    if options.trials:
        print_table(results)
    sys.exit("\n".join(f"FAILED: {name}: {fault}" for name, result in results if (fault := fault_of(name, result))) or 0)


if __name__ == "__main__":
    main()
