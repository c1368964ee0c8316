"""Makes timelines for real servers from the shortest sequences that `walsweep check` finds."""

import functools
import json
import random

from setups import walsweep

KINDS = ("link", "crash", "isolation", "link,crash", "isolation,crash", "link,disk", "crash,disk")
REPAIRS = {"crash": "restart_same_address", "disk_loss": "restart_same_address", "link_down": "link_up", "isolation_start": "isolation_end"}
FIRST_S, MOST_LEASES, MOST_DRAWS = 5, 9, 150

# A prediction must not change if the lease and the lag limit are off by these factors.
TIMERS = ((1, 1), (0.7, 1), (1.35, 1), (1, 0.7), (1, 1.4))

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
        for result in json.loads(walsweep("check", "--faults", "3", "--kinds", kinds, "--durability", "all", "--json"))["results"]:
            for shortest in (promise["shortest"] for promise in result["promises"].values() if "shortest" in promise):
                steps = shortest["timeline"][:shortest["faults"]]
                found.add(tuple((step["fault"].replace("new_address", "same_address"), step["node"]) for step in steps))
    return sorted(found)


def reordered(steps, draw):
    """The shortest sequences hit the primary first. In another order, a replica can fall behind before that."""
    queues = {node: [step for step in steps if step[1] == node] for _, node in steps}
    return [queues[node].pop(0) for _, node in draw.sample(steps, len(steps))]


def timed(steps, lease_s, draw):
    """Adds the repairs, in any order. Each step comes either well within a lease of the one before it, or well after."""
    repairs = []
    for step in steps:
        repairs = [one for one in repairs if one != step] + ([(REPAIRS[step[0]], step[1])] if step[0] in REPAIRS else [])
    timeline, time_s = [], FIRST_S
    for fault, node in (*steps, *draw.sample(repairs, len(repairs))):
        timeline.append((time_s, fault, node))
        time_s += draw.choice((lease_s // 5, 2 * lease_s))
    return timeline


def shape_of(timeline):
    return ", ".join(f"{fault.removesuffix('_same_address')} {node}" for _, fault, node in timeline)


def choose(name, setup, count, seed):
    """Half of the timelines break a promise in the model, if there are that many. All of them hit the first primary."""
    draw = random.Random(f"{name} {seed}")
    pool = [steps for steps in shortest_sequences() if any(node == 0 for _, node in steps)]
    breaking, keeping, tried = [], [], set()
    while min(len(breaking), len(keeping)) < count / 2 and len(tried) < MOST_DRAWS:
        steps = draw.choice(pool)
        timeline = timed(draw.choice((steps, reordered(steps, draw))), setup.lease_s, draw)
        if (name, shape_of(timeline)) in FITTED or tuple(timeline) in tried or timeline[-1][0] > MOST_LEASES * setup.lease_s:
            continue
        tried.add(tuple(timeline))
        seen, *nearby = setup.predict(timeline, timers=TIMERS)
        if all((other.primaries, setup.loses_writes(other)) == (seen.primaries, setup.loses_writes(seen)) for other in nearby):
            is_broken = setup.loses_writes(seen) or seen.came_back or not seen.serves_again
            (breaking if is_broken else keeping).append((timeline, seen))
    breaking = breaking[:count // 2]
    return breaking + keeping[:count - len(breaking)]
