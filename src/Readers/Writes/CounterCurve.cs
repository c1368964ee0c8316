namespace WalSweep.Readers;

/// <summary>Adds up what a counter rises by, allowing for restarts, failed readings and rounding.</summary>
internal sealed class CounterCurve
{
    /// <summary>A spike rises at least this many times as much as the steps around it.</summary>
    private const int _spikeFactor = 10;

    /// <summary>A step may write this many times as much as the busiest other one. The first after zeros may write far more.</summary>
    private const int _plausibleFactor = 2, _firstLeapFactor = 50;

    private readonly List<WriteSample> _all;
    private readonly double _scale, _mostPerTick;
    private readonly bool _skipsJumps;
    private readonly WriteCurve _curve;
    private int _restarts;

    /// <summary>Where the counter leapt from its first zeros or fell far, and its new value was not counted as writes.</summary>
    private int? _skippedJumpLine;

    private CounterCurve(WriteSamples samples, long stepTicks, bool skipsJumps)
    {
        (_all, _scale, _skipsJumps) = (skipsJumps ? WithoutSpikes(samples.All) : samples.All, samples.Scale, skipsJumps);
        _mostPerTick = HighestRisePerTick();
        _curve = new(_all, _all[0].Ticks, stepTicks) { LeftOut = samples.Count - _all.Count };
    }

    public static WriteCurve Of(WriteSamples samples, long stepTicks, ColumnChoice choice, double resolutionBytes)
    {
        var counter = new CounterCurve(samples, stepTicks, skipsJumps: choice.Jumps != ColumnChoice.Keep);
        counter.AddIncreases();
        var (curve, restarts) = (counter._curve, counter._restarts);
        if (restarts > 0)
        {
            curve.Notes.Add($"The counter restarts {(restarts == 1 ? "once" : $"{restarts} times")}.");
        }

        if (curve.LeftOut > 0)
        {
            curve.Notes.Add($"Left out where the counter jumps and comes back: {curve.LeftOut} of the rows.");
        }

        if (choice.Jumps is null && counter._skippedJumpLine is { } line)
        {
            Alternative skip = new("without such jumps", other => other with { Jumps = ColumnChoice.Skip });
            Alternative keep = new("with such jumps as writes", other => other with { Jumps = ColumnChoice.Keep });
            curve.Doubts.Add(Doubt.Ask(line, "the counter jumps here by far more than it rises elsewhere", [skip, keep]));
        }

        RoundedCounter.Settle(curve, resolutionBytes, choice.Rounding);
        return curve;
    }

    /// <summary>A counter that leaps, and then falls back to where it would have been, had wrong readings in between.</summary>
    private static List<WriteSample> WithoutSpikes(List<WriteSample> all)
    {
        var (spikes, runStart) = (new HashSet<int>(), 0);
        for (var at = 1; at < all.Count; at++)
        {
            if (all[at].Value < all[at - 1].Value)
            {
                var landing = all[at].Value;
                var first = all.FindIndex(runStart, sample => sample.Value > landing);
                if (first > runStart && IsSpike(all, runStart, first, at))
                {
                    spikes.UnionWith(Enumerable.Range(first, at - first));
                }

                runStart = at;
            }
        }

        return spikes.Count == 0 ? all : [.. all.Where((_, at) => !spikes.Contains(at))];
    }

    /// <summary>Whether the samples from <paramref name="first"/> up to the fall at <paramref name="fall"/> are wrong readings.</summary>
    private static bool IsSpike(List<WriteSample> all, int runStart, int first, int fall)
    {
        var (before, landing) = (all[first - 1].Value, all[fall].Value);
        var lastRise = first > runStart + 1 ? before - all[first - 2].Value : 0;
        var leaps = before > 0 && all[first].Value - before > _spikeFactor * Math.Max(lastRise, landing - before);

        // A second restart also lands near the first. But then the rows in between rose by more than the counter holds, or it lands
        // far below where it would have been.
        var roseOn = all[fall - 1].Value - all[first].Value > landing;
        var landsShort = fall > first + 1 && landing <= _spikeFactor * lastRise && 3 * (landing - before) < lastRise * (fall - first + 1);
        return leaps && !roseOn && !landsShort;
    }

    private void AddIncreases()
    {
        var (before, next) = (_all[0].Value, 0);
        for (var at = 1; at < _all.Count; at++)
        {
            // Zeros, or a single low value, are failed readings if the counter comes back faster than it could rise.
            var value = _all[at].Value;
            next = next > at ? next : NextReading(at);
            var comesBack = value < before && next < _all.Count && _all[next].Value >= before;
            if (_skipsJumps && comesBack && !CouldRiseBy(_all[next].Value - value, next))
            {
                _curve.LeftOut++;
                continue;
            }

            // A history may also begin with failed readings. Its first real value is then far more than one step could write.
            var isFirstReal = _skipsJumps && before == 0 && _restarts == 0 && _mostPerTick > 0
                && !CouldRiseBy(value / _firstLeapFactor, at);
            if (value < before || isFirstReal)
            {
                _restarts++;
                before = StartOfRestart(at, isJump: isFirstReal || 2 * value < before);
            }

            _curve.AddUntil(_all[at].Ticks, _scale * (value - before));
            before = value;
        }
    }

    /// <summary>A restarted counter counts from 0. An LSN or offset that goes back in a failover does not: the last rate goes on.</summary>
    private double StartOfRestart(int at, bool isJump)
    {
        var (value, bytes, timesS) = (_all[at].Value, _curve.Bytes, _curve.TimesS);
        if (CouldRiseBy(value, at) || (isJump && !_skipsJumps))
        {
            return 0;
        }

        _skippedJumpLine ??= isJump ? _all[at].Line : null;
        var lastPerS = bytes.Count < 2 ? 0 : (bytes[^1] - bytes[^2]) / _scale / (timesS[^1] - timesS[^2]);
        return value - (lastPerS * Period.SecondsOf(TicksAfter(at - 1)));
    }

    private bool CouldRiseBy(double amount, int until) => amount <= _plausibleFactor * _mostPerTick * TicksAfter(until - 1);

    private long TicksAfter(int at) => _all[at + 1].Ticks - _all[at].Ticks;

    /// <summary>Ignores the steps after a zero or a drop, in which the counter may only be coming back.</summary>
    private double HighestRisePerTick()
    {
        var highest = 0.0;
        for (var at = 0; at + 1 < _all.Count; at++)
        {
            if (_all[at].Value > 0 && (at == 0 || _all[at].Value >= _all[at - 1].Value))
            {
                highest = Math.Max(highest, (_all[at + 1].Value - _all[at].Value) / TicksAfter(at));
            }
        }

        return highest;
    }

    /// <summary>The next sample, or the first after a run of zeros. It may be past the end.</summary>
    private int NextReading(int at)
    {
        var next = at + 1;
        while (_all[at].Value == 0 && next < _all.Count && _all[next].Value == 0)
        {
            next++;
        }

        return next;
    }
}
