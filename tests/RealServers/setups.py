"""Each real set-up, and the version that stands for it in the model. Both follow from the servers' documented settings."""

import dataclasses
import functools
import json
import pathlib
import subprocess
import tempfile

import patroni
import sentinel
from client import ROWS_PER_S, Seen
from servers import ROW_BYTES

LAG_LIMIT_BYTES = 1 << 20

# One client with one write at a time, which follows the control plane. A write survives a crash once it is acknowledged.
SHARED_PARAMETERS = {
    "write_rate": f"{ROWS_PER_S}/s", "entry_bytes": f"{ROW_BYTES}B", "inflight_entries": 1, "stale_client_share": 0, "fsync": "0s",
    "catchup_rate": "10k/s", "volume_bytes": "32MiB",
}


def walsweep(*arguments, exit_code=0):
    done = subprocess.run(["walsweep", *arguments], capture_output=True, text=True, check=False)
    if done.returncode != exit_code:
        raise ValueError(done.stderr.strip())
    return done.stdout


def traces_of(path):
    """The lines of each version's trace."""
    traces = []
    for line in map(json.loads, walsweep("replay", path, "--json").splitlines()):
        traces += [[]] if line["line"] == "trial" else []
        traces[-1].append(line)
    return traces


def seen_in(trace):
    primaries = [0]
    for line in trace:
        if line["line"] == "event" and line["primary"] != primaries[-1]:
            primaries.append(line["primary"])
    row = next(line["columns"] for line in trace if line["line"] == "row")
    stopped_s = row["unavailable_s"] + row["blocked_s"]
    return Seen(primaries, round(row["lost_entries"]), round(row["leaked_entries"]), round(stopped_s), row["ended"] != "unavailable")


@dataclasses.dataclass(frozen=True)
class Setup:
    label: str
    start: object
    lease_s: int
    failover_s: int
    heartbeat_s: int
    rules: dict
    durability: str = "best_effort"
    lag_limit: int = 0

    def loses_writes(self, seen):
        """Asynchronous replication loses what is in flight in any crash. Chance decides whether that is a row, so it does not count."""
        return seen.lost > (ROWS_PER_S / 2 if self.durability == "best_effort" else 0)

    def is_close(self, lost, other):
        return abs(lost - other) <= max(0.1 * max(lost, other), ROWS_PER_S * self.heartbeat_s)

    def variant(self, name="real", lease=1, lag=1):
        parameters = {"lease_timeout": f"{self.lease_s * lease}s"}
        if self.lag_limit:
            parameters |= {"lag_limit_entries": round(self.lag_limit * lag), "heartbeat_interval": f"{self.heartbeat_s}s"}
        return {"name": name, "of": "v1_5", "rules": self.rules, "parameters": parameters}

    def predict(self, timeline, nodes=3, timers=((1, 1),)):
        """What the model's client sees, for each pair of factors on the lease and the lag limit."""
        scenario = {
            "title": self.label, "durability": self.durability, "expect": {},
            "protocols": [self.variant(f"real_{index}", *factors) for index, factors in enumerate(timers)],
            "parameters": SHARED_PARAMETERS | {"replicas": nodes - 1, "control_cycle": f"{self.heartbeat_s}s"},
            "timeline": [{"time": f"{time_s}s", "fault": fault, "node": node} for time_s, fault, node in timeline],
        }
        with tempfile.TemporaryDirectory(prefix="walsweep-") as folder:
            path = pathlib.Path(folder, "trial.json")
            path.write_text(json.dumps(scenario))
            return [seen_in(trace) for trace in traces_of(path)]


def under_patroni(label, settings, promotion, **model):
    """Patroni promotes a restarted primary anew, rewinds a diverged standby, and demotes a primary that cannot reach etcd."""
    rules = {"promotion": promotion, "epoch_on_restart": "v2", "truncation": "v2", "fencing": "v2"}

    # The model has one timer for the demotion and the failover. The demotion decides how much is lost.
    lease_s = patroni.RETRY_TIMEOUT_S + patroni.LOOP_WAIT_S // 2
    start = functools.partial(patroni.Patroni, settings=settings)
    return Setup(label, start, lease_s, patroni.TTL_S, patroni.LOOP_WAIT_S, rules, **model)


SETUPS = {
    # Without check_timeline, Patroni compares positions and not timelines. So does Sentinel. That is V1's rule.
    "patroni": under_patroni("Patroni, no limit on lag", {"maximum_lag_on_failover": 1 << 50}, "v1"),
    "lag_limit": under_patroni(
        "Patroni, lag limit of 1 MiB", {"maximum_lag_on_failover": LAG_LIMIT_BYTES}, "lag_limit", lag_limit=LAG_LIMIT_BYTES // ROW_BYTES),

    # Patroni promotes only a standby that etcd lists as synchronous. The model has no such list, so it goes by lag and epoch.
    "synchronous": under_patroni(
        "Patroni, synchronous", {"synchronous_mode": True, "synchronous_mode_strict": True, "synchronous_node_count": 2},
        "lag_and_epoch", durability="sync_quorum", lag_limit=5),

    # Sentinel's timer starts with the first ping that is not answered, and it pings once a second.
    "sentinel": Setup(
        "Redis Sentinel", sentinel.Sentinel, sentinel.DOWN_AFTER_S + 1, sentinel.DOWN_AFTER_S + 1, 1,
        {"promotion": "v1", "epoch_on_restart": "even_empty"}),
}
