"""Compares the model's failovers with Patroni and Redis Sentinel: walsweep predicts each trial, and then real servers go through it."""

import argparse
import concurrent.futures
import csv
import dataclasses
import functools
import multiprocessing
import pathlib
import shutil
import signal
import sys
import tempfile

import sequences
from client import Client, Seen
from nodes import FAULTS
from setups import SETUPS, traces_of
from steps import leave_signals_to_parent, stopping
from trials import run_lane


@dataclasses.dataclass
class Trial:
    setup: str
    timeline: list
    predicted: Seen
    nodes: int = 3
    measured: Seen | None = None

    @property
    def text(self):
        return "; ".join(f"{time_s:g} s {fault} {node}" for time_s, fault, node in self.timeline)

    def agreement(self):
        setup, predicted, measured = SETUPS[self.setup], self.predicted, self.measured
        same = {
            "fails over": (len(predicted.primaries) > 1) == (len(measured.primaries) > 1),
            "same primaries": (predicted.primaries, predicted.serves_again) == (measured.primaries, measured.serves_again),
            "loses writes": setup.loses_writes(predicted) == setup.loses_writes(measured),
        }
        return same | {"all three": all(same.values()), "number lost": setup.is_close(predicted.lost, measured.lost)}

    def row(self):
        row = {"setup": self.setup, "timeline": self.text}
        for field in dataclasses.fields(Seen):
            for side in ("predicted", "measured"):
                value = getattr(getattr(self, side), field.name, "")
                row[f"{side}_{field.name}"] = " ".join(map(str, value)) if isinstance(value, list) else str(value).lower()
        return row

    def __str__(self):
        return f"{SETUPS[self.setup].label}: {self.text}\n  predicted: {self.predicted}\n  measured:  {self.measured}"


def trial_of(name, timeline, nodes=3):
    return Trial(name, timeline, SETUPS[name].predict(timeline, nodes)[0], nodes)


def quick_trials():
    """A stale standby is left alone, with and without a limit on lag. And a primary restarts empty within its lease."""
    stale = [(3, "link_down", 1), (36, "crash", 2), (36, "crash", 0), (37, "link_up", 1), (80, "restart_same_address", 0)]
    empty = [(5, "disk_loss", 0), (7, "restart_same_address", 0)]
    return [trial_of("patroni", stale), trial_of("lag_limit", stale), trial_of("sentinel", empty)]


def trials_of_file(path, names):
    """Only the file's timeline and its number of replicas are used. The rest comes from the set-up."""
    trace = traces_of(path)[0]
    timeline = [(line["time_s"], line["event"], line["node"]) for line in trace if line.get("is_fault")]
    if unknown := sorted({fault for _, fault, _ in timeline} - set(FAULTS)):
        raise ValueError(f"{path}: cannot replay {', '.join(unknown)}. The supported faults are {', '.join(FAULTS)}.")
    if not timeline:
        raise ValueError(f"{path}: the timeline has no fault")
    return [trial_of(name, timeline, trace[0]["replicas"] + 1) for name in names]


def measure(trial):
    """Returns what the client saw, or the text of an error."""
    setup = SETUPS[trial.setup]
    if stopping.is_set():
        return "interrupted"

    def work(cluster):
        trial.measured = Client(cluster).replay(trial.timeline, settle_s=max(15, setup.failover_s))
        if not all(trial.agreement().values()):
            kept = tempfile.mkdtemp(prefix="walsweep-logs-")
            for log in cluster.folder.glob("*.log"):
                shutil.copy(log, kept)
            print(f"The logs of {trial.text} are in {kept}", flush=True)
        yield trial.measured

    return run_lane(functools.partial(setup.start, nodes=trial.nodes), work)[-1]


def measure_all(trials, lanes, save):
    """Returns the errors. Each trial has its own process, so that its client and its links never wait for those of another."""
    errors, waiting, jobs = [], list(trials), {}
    while waiting or jobs:
        while waiting and len(jobs) < lanes:
            trial = waiting.pop(0)
            pool = concurrent.futures.ProcessPoolExecutor(1, multiprocessing.get_context("fork"), leave_signals_to_parent)
            jobs[pool.submit(measure, trial)] = (trial, pool)
        for job in concurrent.futures.wait(jobs, return_when=concurrent.futures.FIRST_COMPLETED).done:
            trial, pool = jobs.pop(job)
            pool.shutdown()
            if isinstance(job.result(), str):
                errors.append(f"FAILED: {SETUPS[trial.setup].label}: {trial.text}: {job.result()}")
                continue
            trial.measured = job.result()
            print(f"{'Agrees' if all(trial.agreement().values()) else 'DIFFERS'}: {trial}", flush=True)
            save()
    return errors


def write_table(trials, path):
    """Replaces the file as a whole, so that a kill leaves the trials that have finished."""
    unfinished = path.with_suffix(".tmp")
    with open(unfinished, "w", newline="") as file:
        table = csv.DictWriter(file, trials[0].row(), lineterminator="\n")
        table.writeheader()
        table.writerows(trial.row() for trial in trials)
    unfinished.replace(path)


def print_scores(trials):
    """Prints the table of results/real/README.md."""
    questions = list(trials[0].agreement())
    print(f"\n| set-up | trials | {' | '.join(questions)} |\n|---|{'--:|' * (1 + len(questions))}")
    groups = {setup.label: [trial for trial in trials if trial.setup == name] for name, setup in SETUPS.items()} | {"all": trials}
    for label, some in groups.items():
        if some:
            print(f"| {label} | {len(some)} | {' | '.join(str(sum(one.agreement()[asked] for one in some)) for asked in questions)} |")


def parse_options():
    parser = argparse.ArgumentParser(description=f"{__doc__} Without a source, three fixed trials must end as predicted.")
    source = parser.add_mutually_exclusive_group()
    source.add_argument("--scenario", type=pathlib.Path, help="replay the timeline of this scenario file")
    source.add_argument("--trials", type=int, choices=range(1, 51), metavar="N", help="draw 1 to 50 timelines for each set-up")
    parser.add_argument("--seed", type=int, default=1, help="another seed draws other timelines")
    parser.add_argument("--only", action="append", choices=SETUPS, help="just this set-up")
    parser.add_argument("--lanes", type=int, choices=range(1, 33), default=6, metavar="N", help="trials at once (default: 6)")
    parser.add_argument("--out", type=pathlib.Path, help="a CSV file, which gets all predictions before any server starts")
    return parser.parse_args()


def main():
    options = parse_options()
    names = options.only or list(SETUPS)
    try:
        if options.out and not options.out.parent.is_dir():
            raise ValueError(f"--out: the folder {options.out.parent} does not exist")
        if options.trials:
            trials = [Trial(name, *one) for name in names for one in sequences.choose(name, SETUPS[name], options.trials, options.seed)]
        else:
            trials = trials_of_file(options.scenario, names) if options.scenario else [one for one in quick_trials() if one.setup in names]
        if not trials:
            raise ValueError("there is nothing to run with these options")
        save = functools.partial(write_table, trials, options.out) if options.out else lambda: None
        save()
    except (ValueError, OSError) as error:
        sys.exit(str(error))
    for stop in (signal.SIGINT, signal.SIGTERM):
        signal.signal(stop, lambda *_: stopping.set())
    errors = measure_all(trials, options.lanes, save)
    if measured := [trial for trial in trials if trial.measured]:
        print_scores(measured)
    if not options.trials and not options.scenario:
        errors += [f"FAILED: the servers decided otherwise. {trial}" for trial in measured if not trial.agreement()["all three"]]
    sys.exit("\n".join(errors) or 0)


if __name__ == "__main__":
    main()
