using WalSweep.Analysis.Text;
using WalSweep.Sweep.Sampling;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Sizing;

/// <summary>Answers how much WAL a log's outages need at a steady write rate, and how far the sample can be trusted.</summary>
internal sealed class LogAnswer(ClusterAdvice advice, SizedOutages outages, IReadOnlyList<double> outagesS, string file)
{
    private const double _error = 0.05;

    private readonly RetentionCurve _curve = outages.Curve;

    private int Count => outagesS.Count;

    /// <summary>The share of future outages that are no longer than the longest one here, with 95 % confidence.</summary>
    private double ConfidentShare => Math.Floor(100 * DeterministicMath.Exp(DeterministicMath.Log(_error) / Count)) / 100;

    /// <summary>The sample size whose longest outage covers a share of future outages with 95 % confidence.</summary>
    public static int OutagesFor(double share) => (int)Math.Ceiling(DeterministicMath.Log(_error) / DeterministicMath.Log(share));

    public static IEnumerable<string> TooLong(IReadOnlyList<double> outagesS)
    {
        var (limit, longest) = (SizeText.Duration(WeatherParameters.Outage.Max), SizeText.Duration(outagesS.Max()));
        return outagesS.Count(outageS => outageS > WeatherParameters.Outage.Max) switch
        {
            0 => [],
            1 => [$"One outage of {longest} counts as a rebuild: nothing covers more than {limit}."],
            var count => [$"{NumberText.Count(count)} outages of up to {longest} count as rebuilds: nothing covers more than {limit}."],
        };
    }

    public static string TooFew(int count, double target) =>
        $"{NumberText.Counted(count, "outage")} cannot establish {NumberText.ExactPercent(target)}; "
            + $"that needs {NumberText.Count(OutagesFor(target))}.";

    public static string Rebuilds(double number) => NumberText.Plain(number) is "1" ? "1 rebuild" : $"{NumberText.Plain(number)} rebuilds";

    public static string Monthly(double perMonth, string rebuilds) =>
        $"At {NumberText.Plain(perMonth)} outages a month that leaves {rebuilds}.";

    /// <summary>The size for the target share; +∞ if none is enough. With too few outages, it covers them all if possible.</summary>
    public double SizeFor(double target) => _curve.SizeFor(HasEnoughOutagesFor(target) || _curve.MostShare < 1 ? target : 1);

    /// <summary>Where no size reaches the target, the answer is for all outages that WAL can help.</summary>
    public SizeAnswer For(double target, KeptToday? today, double? perMonth)
    {
        var isReached = SizeFor(target) < double.PositiveInfinity;
        var needed = isReached ? SizeFor(target) : _curve.SizeFor(_curve.MostShare);
        SizedOutage? deciding = needed < double.PositiveInfinity ? outages.Deciding(needed) : null;
        var isForAll = isReached && !HasEnoughOutagesFor(target) && _curve.MostShare == 1;
        List<string> lines =
        [
            .. deciding is { } outage ? [advice.Details(outage, isOneOfMany: Count > 1)] : Array.Empty<string>(),
            .. !isReached && outages.LongestUncovered is { } uncovered
                ? advice.Obstacles.WhyNot(uncovered)
                : advice.Obstacles.CopiesInstead(),
            .. TooLong(outagesS),
            .. isForAll ? Longest(needed).Concat(Unsure(target))
                : !isReached ? []
                : HasEnoughOutagesFor(target) ? Spread(target)
                : [TooFew(Count, target)],
        ];
        if (perMonth is { } count)
        {
            var rebuilds = isForAll ? $"up to {Rebuilds(count * (1 - ConfidentShare))}" : Rebuilds(count * RebuiltShare(needed));
            lines.Add(Monthly(count, rebuilds));
        }

        return new(lines, deciding, _curve.ShareWithin(needed), Purpose(needed)) { Today = today is null ? null : Today(today, perMonth) };
    }

    private bool HasEnoughOutagesFor(double target) => Count >= OutagesFor(target);

    private string Purpose(double needed)
    {
        var (within, all) = (_curve.Within(needed), NumberText.Count(Count));
        var which = Count == 1 ? "the outage" : within == Count ? $"all {all} outages" : $"{NumberText.Count(within)} of {all} outages";
        return $": {which} in {file} then {(Count == 1 ? "ends" : "end")} in catch-up.";
    }

    private string Today(KeptToday today, double? perMonth)
    {
        var kept = advice.Kept(today);
        var rebuilds = perMonth is { } count ? $" That makes {Rebuilds(count * RebuiltShare(kept))} a month." : "";
        return $"{advice.Subject(today)} is enough for {NumberText.Count(_curve.Within(kept))} of {NumberText.Count(Count)}.{rebuilds}";
    }

    private double RebuiltShare(double kept) => double.IsPositiveInfinity(kept) ? 1 : 1 - _curve.ShareWithin(kept);

    /// <summary>What a small sample supports, and an extrapolation beyond it.</summary>
    private IEnumerable<string> Unsure(double target)
    {
        var share = NumberText.ExactPercent(target);
        yield return $"{NumberText.Counted(Count, "outage")} cannot establish {share}: with 95 % confidence at least "
            + $"{NumberText.Percent(ConfidentShare)} of future ones are no longer than the longest here. "
            + $"{share} needs {NumberText.Count(OutagesFor(target))} outages.";
        if (TailGuess.Of(outagesS, target) is var (shorterS, longerS))
        {
            yield return $"A guess beyond the log: two fitted distributions put {share} at {Guess(shorterS)} and {Guess(longerS)}.";
        }
    }

    /// <summary>Points out a single outage that dominates the size.</summary>
    private IEnumerable<string> Longest(double needed)
    {
        if (Count > 1 && _curve.Sizes[^2] * 2 < needed)
        {
            var others = Count == 2 ? "" : $" {NumberText.Count(Count - 1)}";
            yield return $"One outage of {SizeText.Duration(outagesS.Max())} needs that; "
                + $"{Size(_curve.Sizes[^2])} is enough for the other{others}.";
        }
    }

    private IEnumerable<string> Spread(double target)
    {
        var interval = _curve.IntervalFor(target);
        yield return $"For {NumberText.ExactPercent(target)} of future outages you need between {Size(interval.Low)} and "
            + $"{Size(interval.High)} (95 % confidence), if they are like these.";
        if (_curve.Sizes[^1] > interval.High && _curve.TooLong == 0)
        {
            yield return $"All {NumberText.Count(Count)} need {Size(_curve.Sizes[^1])}.";
        }
    }

    private string Guess(double outageS) => Size(advice.Worst(outageS).Bytes);

    private string Size(double bytes) => advice.Unit.Text(bytes);
}
