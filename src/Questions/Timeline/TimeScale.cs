using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;

namespace WalSweep.Questions.Timeline;

/// <summary>
/// A linear time axis that shortens ("breaks") long stretches without events, so that an outage of seconds is readable in a trial of
/// hours. A stretch is broken if it is at least twice as long as all shorter ones together, and those are at least half of the
/// stretches.
/// </summary>
/// <remarks>The axis is not logarithmic, because slopes are write and replay rates and must stay comparable.</remarks>
internal sealed class TimeScale
{
    private const double _timesLonger = 2;
    private const double _leastBrokenPx = 62;

    // The share of the axis for broken stretches. Curves keep moving there, so they need some width, but must not crowd out the rest.
    private const double _usuallyBroken = 0.3;
    private const double _mostBroken = 0.45;
    private const double _emptyTrialS = 1;
    private const int _fewest = 4;

    private readonly TimeStretch[] _stretches;

    /// <summary><paramref name="timesS"/> are the times of events, ascending from 0 to the end of the trial.</summary>
    internal TimeScale(IReadOnlyList<double> timesS, double lengthPx)
    {
        double[] times = [.. timesS.Distinct()];
        times = times.Length > 1 ? times : [times[0], times[0] + _emptyTrialS];
        double[] lengths = [.. times.Skip(1).Zip(times, (to, from) => to - from)];
        double breakFrom = BreakFrom(lengths);
        int brokenCount = lengths.Count(length => length >= breakFrom);
        double brokenPx = brokenCount == 0
            ? 0
            : Math.Min(Math.Max(_leastBrokenPx, _usuallyBroken * lengthPx / brokenCount), _mostBroken * lengthPx / brokenCount);
        PxPerS = (lengthPx - (brokenCount * brokenPx)) / lengths.Where(length => length < breakFrom).Sum();
        _stretches = new TimeStretch[lengths.Length];
        double atPx = 0;
        for (int i = 0; i < lengths.Length; i++)
        {
            bool isBroken = lengths[i] >= breakFrom;
            double toPx = i == lengths.Length - 1 ? lengthPx : atPx + (isBroken ? brokenPx : lengths[i] * PxPerS);
            _stretches[i] = new(times[i], times[i + 1], atPx, toPx, isBroken);
            atPx = toPx;
        }

        LengthPx = lengthPx;
    }

    internal double LengthPx { get; }

    /// <summary>The scale outside broken stretches.</summary>
    internal double PxPerS { get; }

    internal double EndS => _stretches[^1].ToS;

    internal IEnumerable<TimeStretch> Broken => _stretches.Where(stretch => stretch.IsBroken);

    internal double PxOf(double timeS)
    {
        int index = Array.FindIndex(_stretches, stretch => timeS <= stretch.ToS);
        var stretch = index < 0 ? _stretches[^1] : _stretches[index];
        double share = Math.Clamp((timeS - stretch.FromS) / (stretch.ToS - stretch.FromS), 0, 1);
        return stretch.FromPx + (share * (stretch.ToPx - stretch.FromPx));
    }

    /// <summary>Ticks at equal time steps, outside broken stretches. Labels that would touch are dropped.</summary>
    internal IReadOnlyList<Tick> Ticks(double sizePx)
    {
        double step = StepS(sizePx);
        var ticks = new List<Tick>();
        double freeFromPx = double.NegativeInfinity;
        foreach (var stretch in _stretches.Where(stretch => !stretch.IsBroken))
        {
            for (double n = Math.Max(0, Math.Ceiling((stretch.FromS - (1e-9 * step)) / step)); n * step <= stretch.ToS + (1e-9 * step); n++)
            {
                double atPx = PxOf(n * step);
                if (ticks.Count > 0 && atPx - ticks[^1].AtPx < 0.5)
                {
                    continue;
                }

                string label = NumberText.Mark(n * step, step, AxisUnit.Seconds);
                double halfPx = DisplayText.WidthPx(label, sizePx) / 2;
                bool isFree =
                    atPx - halfPx >= freeFromPx && Broken.All(broken => atPx + halfPx < broken.FromPx || atPx - halfPx > broken.ToPx);
                freeFromPx = isFree ? atPx + halfPx + (0.4 * sizePx) : freeFromPx;
                ticks.Add(new Tick(n * step, isFree ? label : "", atPx, atPx));
            }
        }

        return ticks;
    }

    /// <summary>The tick step of an unbroken axis at this scale.</summary>
    private double StepS(double sizePx)
    {
        var axis = new Axis("time_s", "time", AxisUnit.Seconds, AxisScale.Linear, 0, LengthPx / PxPerS, 1);
        var ticks = Analysis.Charts.Ticks.Choose(axis, LengthPx, sizePx, isVertical: false);
        return ticks.Count > 1 ? ticks[1].Value - ticks[0].Value : LengthPx / PxPerS;
    }

    /// <summary>The shortest length that is broken; +∞ if none is.</summary>
    private static double BreakFrom(double[] lengths)
    {
        double[] ascending = [.. lengths.Order()];
        double shorter = 0;
        for (int i = 0; i < ascending.Length; i++)
        {
            if (i >= _fewest && 2 * i >= ascending.Length && ascending[i] >= _timesLonger * shorter)
            {
                return ascending[i];
            }

            shorter += ascending[i];
        }

        return double.PositiveInfinity;
    }
}

/// <summary>A stretch between two events. A broken one is drawn shorter than its duration.</summary>
internal readonly record struct TimeStretch(double FromS, double ToS, double FromPx, double ToPx, bool IsBroken);
