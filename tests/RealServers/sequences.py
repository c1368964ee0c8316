"""Makes timelines for real servers from the shortest sequences that `walsweep check` finds."""

import functools
import json
import random

from setups import walsweep

KINDS = ("link", "crash", "isolation", "link,crash", "isolation,crash", "link,disk", "crash,disk")
REPAIRS = {"crash": "restart_same_address", "disk_loss": "restart_same_address", "link_down": "link_up", "isolation_start": "isolation_end"}
FIRST_S, MOST_FAILOVERS, MOST_DRAWS = 5, 9, 150
BROKEN_PROMISE = 4  # The exit code of check. V1 always breaks one.

# The model's set-ups, and the rule lag_and_epoch, were mended against trials with these steps. They would flatter the score.
FITTED = {
    ("patroni", "link_down 0, link_up 0"), ("sentinel", "link_down 0, link_up 0"),
    ("patroni", "link_down 0, link_up 0, disk_loss 0, restart 0"), ("patroni", "link_down 0, disk_loss 1, restart 1, link_up 0"),
    ("patroni", "link_down 0, link_down 1, link_up 0, link_up 1"), ("lag_limit", "link_down 0, link_down 1, link_up 0, link_up 1"),
    ("lag_limit", "link_down 0, link_up 0, link_down 1, link_up 1"),
    ("synchronous", "crash 0, crash 1, disk_loss 2, restart 1, restart 0, restart 2"),
    ("synchronous", "crash 1, crash 0, disk_loss 2, restart 2, restart 1, restart 0"),
}


@functools.cache
def shortest_sequences():
    """Of V1, V1.5, V2 and V2.3 under all modes, without their times. Every node here restarts at its old address."""
    found = set()
    for kinds in KINDS:
        options = ["--faults", "3", "--random", "0", "--kinds", kinds, "--durability", "all", "--json"]
        options += ["--set", "parameters.rebuild_tail=held"]
        for result in json.loads(walsweep("check", *options, exit_code=BROKEN_PROMISE))["results"]:
            for shortest in (promise["shortest"] for promise in result["promises"].values() if "shortest" in promise):
                steps = shortest["timeline"][:shortest["faults"]]
                found.add(tuple((step["fault"].replace("new_address", "same_address"), step["node"]) for step in steps))
    return sorted(found)


def reordered(steps, draw):
    """The shortest sequences hit the primary first. In another order, a replica can fall behind before that."""
    queues = {node: [step for step in steps if step[1] == node] for _, node in steps}
    return [queues[node].pop(0) for _, node in draw.sample(steps, len(steps))]


def stale_standby(draw):
    """A standby drops out, and returns only after the other nodes have failed."""
    (stale, other), away = draw.sample((1, 2), 2), draw.choice(("link_down", "crash"))
    return [(away, stale), (draw.choice(("link_down", "crash")), other), ("crash", 0), (REPAIRS[away], stale)]


def timed(steps, setup, draw):
    """Adds the repairs, in any order. Each step comes either well within a lease of the one before it, or well after a failover."""
    repairs = []
    for step in steps:
        repairs = [one for one in repairs if one != step] + ([(REPAIRS[step[0]], step[1])] if step[0] in REPAIRS else [])
    timeline, time_s = [], FIRST_S
    for fault, node in (*steps, *draw.sample(repairs, len(repairs))):
        timeline.append((time_s, fault, node))
        time_s += draw.choice((setup.lease_s // 5, 2 * setup.failover_s))
    return timeline


def shape_of(timeline):
    return ", ".join(f"{fault.removesuffix('_same_address')} {node}" for _, fault, node in timeline)


def choose(name, setup, count, seed):
    """The lag limit decides a third of its set-up's timelines. Of all others, up to half break a promise in the model."""
    draw = random.Random(f"{name} {seed}")
    pool = [steps for steps in shortest_sequences() if any(node == 0 for _, node in steps)]
    by_lag, breaking, keeping, tried = [], [], [], set()
    wanted_by_lag = count // 3 if name == "lag_limit" else 0
    count -= wanted_by_lag

    # A prediction must not change if the lease and the lag limit are off by these factors.
    timers = ((1, 1), (0.7, 1), (1.35 * setup.failover_s / setup.lease_s, 1), (1, 0.7), (1, 1.4))
    while (len(by_lag) < wanted_by_lag or min(len(breaking), len(keeping)) < count / 2) and len(tried) < MOST_DRAWS:
        steps, seeks_lag = draw.choice(pool), len(by_lag) < wanted_by_lag
        timeline = timed(stale_standby(draw) if seeks_lag else draw.choice((steps, reordered(steps, draw))), setup, draw)
        if (name, shape_of(timeline)) in FITTED or tuple(timeline) in tried or timeline[-1][0] > MOST_FAILOVERS * setup.failover_s:
            continue
        tried.add(tuple(timeline))
        without_limit, seen, *nearby = setup.predict(timeline, timers=((1, 1000), *timers))
        if any((other.primaries, setup.loses_writes(other)) != (seen.primaries, setup.loses_writes(seen)) for other in nearby):
            continue
        if not seeks_lag:
            is_broken = setup.loses_writes(seen) or seen.came_back or not seen.serves_again
            (breaking if is_broken else keeping).append((timeline, seen))
        elif without_limit.primaries != seen.primaries:
            by_lag.append((timeline, seen))
    breaking = breaking[:count // 2]
    return by_lag + breaking + keeping[:count - len(breaking)]
