using WalSweep.Analysis.Text;
using WalSweep.Sweep.Sampling;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Sizing;

/// <summary>Answers how much WAL a log's outages need at a steady write rate, and how far the sample can be trusted.</summary>
internal sealed class LogAnswer(ClusterAdvice advice, SizedOutages outages, IReadOnlyList<double> outagesS, string file)
{
    private const double _error = 0.05;
    private const int _fewAreOneIn = 5;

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
            1 => [$"One outage of {longest} counts as a rebuild, because the limit for sizing is {limit}."],
            var count =>
                [$"{NumberText.Count(count)} outages of up to {longest} count as rebuilds, because the limit for sizing is {limit}."],
        };
    }

    public static string TooFew(double target) =>
        $"A reliable size for {NumberText.ExactPercent(target)} needs a log of {NumberText.Count(OutagesFor(target))} outages.";

    public static string Rebuilds(double number) => NumberText.Plain(number) is "1" ? "1 rebuild" : $"{NumberText.Plain(number)} rebuilds";

    public static string Monthly(double perMonth, string rebuilds) =>
        $"At {NumberText.Plain(perMonth)} outages a month, expect {rebuilds} a month.";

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
            .. isForAll ? Longest().Concat(Unsure(target))
                : !isReached ? []
                : HasEnoughOutagesFor(target) ? Spread(target)
                : [TooFew(target)],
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
        var which = Count == 1 ? "the outage" : $"{(within == Count ? "any" : NumberText.Count(within))} of the {all} outages";
        return $"to avoid a rebuild after {which} in {file}";
    }

    private string Today(KeptToday today, double? perMonth)
    {
        var kept = advice.Kept(today);
        var rebuilds = perMonth is { } count ? $" That means {Rebuilds(count * RebuiltShare(kept))} a month." : "";
        return $"{advice.Subject(today)} covers {NumberText.Count(_curve.Within(kept))} of {NumberText.Counted(Count, "outage")}.{rebuilds}";
    }

    private double RebuiltShare(double kept) => double.IsPositiveInfinity(kept) ? 1 : 1 - _curve.ShareWithin(kept);

    /// <summary>What a small sample supports, and an extrapolation beyond it.</summary>
    private IEnumerable<string> Unsure(double target)
    {
        yield return $"With 95 % confidence, this size covers at least {NumberText.Percent(ConfidentShare)} of future outages. "
            + TooFew(target);
        if (TailGuess.Of(outagesS, target) is var (shorterS, longerS))
        {
            yield return $"Extrapolating from this log, {Need(target, advice.Worst(shorterS).Bytes, advice.Worst(longerS).Bytes)}.";
        }
    }

    /// <summary>Points out the few outages that dominate the size, if the others need less than half as much as any of them.</summary>
    private IEnumerable<string> Longest()
    {
        double Step(int count) => _curve.Sizes[^count] / _curve.Sizes[^(count + 1)];
        var few = Count == 1 ? 0 : Enumerable.Range(1, Math.Max(1, Count / _fewAreOneIn)).MaxBy(Step);
        if (few > 0 && Step(few) > 2)
        {
            var longest = few == 1 ? "longest outage" : $"{NumberText.Count(few)} longest outages";
            yield return $"Without the {longest}, {advice.EnoughClause(_curve.Sizes[^(few + 1)])}.";
        }
    }

    private IEnumerable<string> Spread(double target)
    {
        var interval = _curve.IntervalFor(target);
        yield return $"With 95 % confidence, {Need(target, interval.Low, interval.High)}.";
        if (_curve.Sizes[^1] > interval.High && _curve.MostShare == 1)
        {
            yield return $"For all {NumberText.Count(Count)} outages, you need {advice.Unit.Text(_curve.Sizes[^1])}.";
        }
    }

    /// <summary>The clause for a range of sizes. An end is +∞ where no size is enough.</summary>
    private string Need(double target, double lowBytes, double highBytes)
    {
        var outages = $"{NumberText.ExactPercent(target)} of future outages";
        if (double.IsInfinity(lowBytes))
        {
            return $"no size covers {outages}";
        }

        var low = advice.Unit.Text(lowBytes);
        return $"you need {(double.IsFinite(highBytes) ? $"{low} to {advice.Unit.Text(highBytes)}" : $"at least {low}")} for {outages}";
    }
}
