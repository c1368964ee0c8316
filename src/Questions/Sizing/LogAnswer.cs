using WalSweep.Readers;
using WalSweep.Sweep.Sampling;

namespace WalSweep.Questions.Sizing;

/// <summary>Answers how much WAL a log's outages need, and how far the sample can be trusted.</summary>
internal sealed class LogAnswer(ClusterAdvice advice, SizedOutages outages, IReadOnlyList<double> outagesS, string file)
{
    private const double _error = 0.05;
    private const int _fewAreOneIn = 5;

    private readonly RetentionCurve _curve = outages.Curve;

    private int Count => outagesS.Count;

    /// <summary>With a history of writes, each outage may begin at any moment of it.</summary>
    private WriteHistory? History => advice.Trials.Cluster.History;

    /// <summary>The share of future outages that are no longer than the longest one here, with 95 % confidence.</summary>
    private double ConfidentShare => Math.Floor(100 * DeterministicMath.Exp(DeterministicMath.Log(_error) / Count)) / 100;

    /// <summary>The sample size whose longest outage covers a share of future outages with 95 % confidence.</summary>
    public static int OutagesFor(double share) => (int)Math.Ceiling(DeterministicMath.Log(_error) / DeterministicMath.Log(share));

    /// <summary>The size for the target share; +∞ if none is enough. With too few outages, it covers them all if possible.</summary>
    public double SizeFor(double target) => _curve.SizeFor(IsForAll(target) ? 1 : target);

    /// <summary>Where no size reaches the target, the answer is for all outages that WAL can help.</summary>
    public SizeAnswer For(double target, double? perMonth)
    {
        var isReached = SizeFor(target) < double.PositiveInfinity;
        var needed = isReached ? SizeFor(target) : _curve.SizeFor(_curve.MostShare);
        var share = History is null ? _curve.ShareWithin(needed) : Math.Min(target, _curve.MostShare);
        SizedOutage? deciding = needed < double.PositiveInfinity ? outages.Deciding(needed) : null;
        var worst = History is null || deciding is null ? "" : $" {OutageAnswer.WorstOf(advice, outages)}";
        List<string> lines =
        [
            .. deciding is { } outage ? [advice.Details(outage, isOneOfMany: _curve.Sizes.Count > 1) + worst] : Array.Empty<string>(),
            .. !isReached && outages.LongestUncovered is { } uncovered
                ? advice.Obstacles.WhyNot(uncovered)
                : advice.Obstacles.CopiesInstead(),
            .. TooLong(),
            .. IsForAll(target) ? Longest().Concat(Unsure(target))
                : !isReached ? []
                : Count < OutagesFor(target) ? [TooFew(target)]
                : History is null ? Spread(target) : [],
        ];
        if (perMonth is { } count)
        {
            var rebuiltShare = deciding is null ? 1 : 1 - share;
            var rebuilds = IsForAll(target) ? $"up to {Rebuilds(count * (1 - ConfidentShare))}" : Rebuilds(count * rebuiltShare);
            lines.Add($"At {NumberText.Plain(count)} outages a month, expect {rebuilds} a month.");
        }

        var percent = share == target ? NumberText.ExactPercent(share) : NumberText.Percent(share);
        var purpose = $"to avoid a rebuild after {(History is null ? Counted(needed) : $"{percent} of the outages")} in {file}";
        return new(lines, deciding, share, purpose) { Today = advice.Today is { } today ? Today(today, perMonth) : null };
    }

    private static string TooFew(double target) =>
        $"A reliable size for {NumberText.ExactPercent(target)} needs a log of {NumberText.Count(OutagesFor(target))} outages.";

    private static string Rebuilds(double number) => NumberText.Plain(number) is "1" ? "1 rebuild" : $"{NumberText.Plain(number)} rebuilds";

    private bool IsForAll(double target) => History is null && Count < OutagesFor(target) && _curve.MostShare == 1;

    private IEnumerable<string> TooLong()
    {
        var (limit, longest) = (SizeText.Duration(SizedOutage.LongestS), SizeText.Duration(outagesS.Max()));
        if (outagesS.Count(outageS => outageS > SizedOutage.LongestS) is > 0 and var count)
        {
            var which = count == 1 ? $"One outage of {longest} counts" : $"{NumberText.Count(count)} outages of up to {longest} each count";
            yield return $"{which} as a rebuild, because the limit for sizing is {limit}.";
        }

        if (outagesS.Count(outageS => outageS > History?.SpanS) is > 0 and var longer)
        {
            yield return $"Assumed: the history repeats, because it is shorter than {NumberText.Counted(longer, "outage")}.";
        }
    }

    private string Counted(double needed)
    {
        var within = _curve.Within(needed) == Count ? "any" : NumberText.Count(_curve.Within(needed));
        return Count == 1 ? "the outage" : $"{within} of the {NumberText.Count(Count)} outages";
    }

    private string Today(KeptToday today, double? perMonth)
    {
        var kept = advice.Kept(today);
        var covers = History is not null ? OutageAnswer.Covers(advice, outages, today, "outages")
            : $"{advice.Subject(today)} covers {NumberText.Count(_curve.Within(kept))} of {NumberText.Counted(Count, "outage")}.";
        return perMonth is { } count ? $"{covers} That means {Rebuilds(count * (1 - _curve.ShareWithin(kept)))} a month." : covers;
    }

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
