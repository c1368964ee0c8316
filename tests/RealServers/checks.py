"""The quick checks. Each follows the advice, then tries a third of it, and yields what went wrong."""

import concurrent.futures
import re
import time

from servers import wait_for
from steps import advise, ask, bytes_of, cut, line_of, measure, say, sleep, third_of, wait_until_level

KEYS, VALUE_BYTES = 5000, 4000


def steady_writes(pair, with_history=False):
    """The cuts stay seconds away from the outage that was asked about, so timing decides nothing."""
    pair.rate = 300_000 if pair.name == "galera" else 1_000_000
    sleep(1)
    line = advise(pair, 10, *measure(pair, 10))
    if not cut(pair, line, 8).caught_up:
        yield "the advised size was too small"
        return
    if with_history and not burst_of_writes(pair).caught_up:
        yield "the size for a history was too small"
        return
    if cut(pair, third_of(line), 15).caught_up:
        yield "a third of the size was enough"


def steady_and_varying_writes(pair):
    return steady_writes(pair, with_history=True)


def burst_of_writes(pair):
    """Records a history with a burst, and cuts the link during a shorter one."""
    calm = pair.rate

    def burst(seconds, burst_s=3):
        sleep(1)
        pair.rate = 8 * calm
        sleep(burst_s)
        pair.rate = calm
        sleep(seconds - 1 - burst_s)

    path = f"{pair.folder}/writes.csv"
    with open(path, "w") as history, concurrent.futures.ThreadPoolExecutor(1) as background:
        print(f"time,{pair.counter}", file=history)
        load = background.submit(burst, 14, 3.5)
        while not load.done():
            print(f"{time.time():.3f},{pair.read_counter()}", file=history)
            sleep(0.5)
    return cut(pair, advise(pair, 7, "--writes", path), 6, burst)


def maxmemory(redis):
    """The keys almost fill maxmemory before the advice is followed."""
    redis.fill(KEYS, VALUE_BYTES)
    wait_until_level(redis)
    redis.rate = 1_000_000
    sleep(1)
    answer = ask(redis, 10, *measure(redis, 10))
    line, more = line_of(answer, "repl-backlog-size"), bytes_of(re.search(r"[Rr]aise maxmemory by (\w+)", answer)[1])
    before = redis.stat("used_memory") + (1 << 20)
    redis.paste("maxmemory-policy allkeys-lru")

    def keys_lost(raised_by):
        redis.paste(f"maxmemory {before + raised_by}")
        redis.paste(line)
        wait_for("a full backlog", lambda: redis.stat("repl_backlog_histlen") >= 0.99 * bytes_of(line) or redis.stat("evicted_keys"))
        sleep(1)
        say(redis, f"{line}, maxmemory raised by {raised_by >> 10} KiB: {redis.stat('evicted_keys')} keys lost")
        return redis.stat("evicted_keys")

    if keys_lost(more):
        yield "keys were evicted as the backlog filled"
    elif not cut(redis, line, 8).caught_up:
        yield "the advised size was too small"
    elif keys_lost(more):
        yield "keys were evicted during the catch-up"
    elif not keys_lost(more // 3):
        yield "a third of the extra memory was enough"


def full_copy(redis):
    """Clients write 400 MB during a copy over a slow link. By default, Redis drops a replica that is 256 MiB behind."""
    volume, copy_s = KEYS * VALUE_BYTES, 20
    redis.fill(KEYS, VALUE_BYTES)
    wait_until_level(redis)
    redis.rate = 20_000_000
    sleep(1)
    copy = "--volume", f"{volume}B", "--rebuild-rate", f"{volume // copy_s}B/s"
    answer = ask(redis, 2, *measure(redis, 2), *copy)
    line = line_of(answer, "client-output-buffer-limit replica")
    redis.paste(line_of(answer, "repl-backlog-size"))
    redis.link.slow_rate, redis.link.slow_bytes = volume / copy_s, volume

    def finishes(limit):
        if limit:
            redis.paste(limit)
        redis.link.cut()
        overflows, copies = redis.buffer_overflows(), redis.failures()
        redis.ask_for_copy()
        redis.link.is_cut = False
        wait_for("the copy to start", lambda: redis.failures() > copies)
        wait_for("the copy to end", lambda: redis.buffer_overflows() > overflows or redis.is_replica_online())
        end = redis.position()
        wait_for("the replay to end", lambda: redis.buffer_overflows() > overflows or redis.replica_position() >= end)
        finished = redis.buffer_overflows() == overflows
        say(redis, f"{limit or 'the default buffer limit'}: the copy {'finished' if finished else 'was dropped'}")
        return finished

    if finishes(None):
        yield "the copy finished without the advised line"
    if not finishes(line):
        yield "the advised buffer limit was too small"
    if finishes(third_of(line)):
        yield "a third of the buffer limit was enough"

    # Now 40 MB is written during the copy, which fits in the backlog.
    redis.rate, backlog = 2_000_000, "repl-backlog-size 128mb"
    redis.paste(backlog)
    for limit in ("client-output-buffer-limit replica 8mb 0 0", "client-output-buffer-limit replica 8mb 4mb 2"):
        answer = ask(redis, 2, "--write-rate", f"{redis.rate}B/s", *copy, "--retention", backlog, "--retention", limit)
        if finishes(limit) == ("too low" in answer):
            yield f"the answer is wrong about {limit} with a larger backlog"


def restarts_and_expiry(redis):
    """The two cases in which the answer says that a large backlog does not help."""
    redis.rate = 10_000
    sleep(2)
    for appendonly, expected in (("no", 0), ("yes", 1)):
        before = redis.failures()
        redis.restart_replica(appendonly)
        say(redis, f"a clean restart with appendonly {appendonly}: {redis.failures() - before} full copies")
        if redis.failures() - before != expected:
            yield f"the warning about restarts is wrong for appendonly {appendonly}"
    redis.paste("repl-backlog-ttl 2")
    if cut(redis, "repl-backlog-size 10mb", 6).caught_up:
        yield "the backlog outlived repl-backlog-ttl"
