"""What an operator does: measures the rate, asks `walsweep size`, and pastes its line. Then the link is cut."""

import dataclasses
import json
import multiprocessing
import re
import signal
import subprocess

from servers import wait_for

MEASURED_S = 5
SIZE = re.compile(r"(\d+)([kmg])b?\b", re.IGNORECASE)

stopping = multiprocessing.get_context("fork").Event()


@dataclasses.dataclass
class Trial:
    outage_s: float
    advised: int
    missed: int
    segment: int
    caught_up: bool

    @property
    def ratio(self):
        """The advice, less two segments, as a multiple of the log that the replica missed."""
        return (self.advised - 2 * self.segment) / self.missed


def sleep(seconds):
    if stopping.wait(seconds):
        raise InterruptedError


def leave_signals_to_parent():
    """For the process of a lane. If it set `stopping` itself, it would wait for the sleep that the signal has interrupted."""
    for stop in (signal.SIGINT, signal.SIGTERM):
        signal.signal(stop, lambda *_: None)


def say(pair, text):
    print(f"{type(pair).__name__}: {text}", flush=True)


def measure(pair, outage_s):
    """Runs the command that `size` prints when it has no rate, and returns the options that pass on the result.

    If a busy machine held the clients up, the result is not their peak load, so it measures again."""
    question = ["walsweep", "size", "--system", pair.name, "--outage", f"{outage_s:.2f}s"]
    hint, line = subprocess.run(question, capture_output=True, text=True, check=False).stderr.split("peak load:", 1)
    history = re.search(r"--writes (\S+csv)", hint)
    command = pair.aim(line.strip() if history else re.sub(r"\b60\b", str(MEASURED_S), line.strip()))
    for _ in range(4):
        rate = subprocess.run(command, shell=True, check=True, stdout=subprocess.PIPE, text=True, cwd=pair.folder).stdout.strip()
        options = ["--writes", f"{pair.folder}/{history[1]}"] if history else ["--write-rate", rate]
        per_s = json.loads(ask(pair, outage_s, "--json", *options))["writes"]["mean_bytes_per_s"] if history else int(rate[:-3])
        if per_s >= 0.97 * pair.rate:
            return options
        say(pair, f"measured {per_s:.0f}B/s, but the clients should write {pair.rate:.0f}B/s")
    raise RuntimeError(f"the clients of {pair.name} cannot keep their rate: this machine is too busy")


def ask(pair, outage_s, *options):
    command = ["walsweep", "size", "--system", pair.name, *pair.options, "--outage", f"{outage_s:.2f}s", *options]
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout


def line_of(answer, setting):
    """The line to paste for a setting. Such lines follow the first sentence."""
    lines = [line for line in answer.splitlines()[1:3] if line.startswith(setting)]
    assert lines, f"the answer has no line for {setting}:\n{answer}"
    return lines[0]


def advise(pair, outage_s, *options):
    """A line may stay at a default. A light load would not test that, so the size that is needed replaces it."""
    answer = ask(pair, outage_s, "--retention", getattr(pair, "retention", "0"), *options)
    line, needed = line_of(answer, getattr(pair, "setting", "")), re.search(r"(?:Only|At least) (\w+) is needed", answer)
    return SIZE.sub(needed[1], line) if needed else line


def bytes_of(text):
    number, unit = SIZE.search(text).groups()
    return int(number) << {"k": 10, "m": 20, "g": 30}[unit.lower()]


def third_of(line):
    """Gigabytes become megabytes first, because a size of 0 can mean no limit."""
    line = re.sub(r"(\d+)gb", lambda size: f"{int(size[1]) << 10}mb", line)
    return SIZE.sub(lambda size: size[0].replace(size[1], str(int(size[1]) // 3)), line)


def wait_until_level(pair):
    position = pair.position()
    wait_for("the replica to be up to date", lambda: pair.replica_position() >= position)


def cut(pair, line, outage_s, meanwhile=sleep):
    """Pastes a line, cuts the link, and sees how the replica comes back."""
    wait_until_level(pair)
    pair.paste(line)
    wait_until_level(pair)
    failures, start = pair.failures(), pair.position()
    pair.link.cut()
    meanwhile(outage_s)
    pair.link.is_cut = False
    wait_for("the replica to reconnect", lambda: pair.link.is_used)
    end = pair.position()
    wait_for("a catch-up or its failure", lambda: pair.failures() > failures or pair.replica_position() >= end)
    trial = Trial(outage_s, bytes_of(line), end - start, pair.segment_bytes, pair.failures() == failures)
    say(pair, f"{line}, cut for {outage_s:.1f} s, {trial.missed >> 10} KiB missed: {'caught up' if trial.caught_up else 'no catch-up'}")
    return trial
