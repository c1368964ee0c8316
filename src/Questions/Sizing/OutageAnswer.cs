namespace WalSweep.Questions.Sizing;

/// <summary>What <c>size</c> says about a cluster.</summary>
/// <param name="Lines">The details of the answer, without its action and its assumptions.</param>
/// <param name="Deciding">The outage that decides the size; null if no size helps.</param>
/// <param name="Share">The share of the outages that the size is for.</param>
/// <param name="Purpose">What the size is for, such as "to avoid a rebuild after an outage of 40 s".</param>
internal sealed record SizeAnswer(IReadOnlyList<string> Lines, SizedOutage? Deciding, double Share, string Purpose = "")
{
    /// <summary>How well today's size does; null if it is unknown.</summary>
    public string? Today { get; init; }

    /// <summary>The one outage that was asked about, if no size covers it.</summary>
    public SizedOutage? Uncovered { get; init; }
}

/// <summary>Answers how much WAL one outage needs.</summary>
internal static class OutageAnswer
{
    /// <summary>For one outage, at steady writes or at a share of the starts in a history.</summary>
    public static SizeAnswer For(ClusterAdvice advice, SizedOutages outages, double outageS, double share)
    {
        var (today, bytes, length) = (advice.Today, outages.Curve.SizeFor(share), SizeText.Duration(outageS));
        var kept = today is null ? null : share == 1 ? advice.Lasts(today, bytes) : Covers(advice, outages, today, "start times");
        if (double.IsPositiveInfinity(bytes))
        {
            // Today's size is not to blame if no other covers more.
            var isAmple = today is not null && share == 1
                && advice.LongestWith(advice.Kept(today)) >= advice.LongestWith(LeastRetention.MostBytes);
            kept = isAmple ? null : kept;
            var whyNot = advice.Obstacles.WhyNot(outages.LongestUncovered!.Value);
            return new([.. whyNot, .. PartialCover(advice, outages)], null, share) { Today = kept, Uncovered = outages.LongestUncovered };
        }

        var deciding = outages.Deciding(bytes);
        var history = advice.Trials.Cluster.History;
        var (starts, worst) = history is null ? ("", "")
            : share == 1 ? (", whenever it starts", $" The worst start is {history.TimeAt(deciding.StartS)}.")
            : ($", for {NumberText.ExactPercent(share)} of the start times", $" {WorstOf(advice, outages)}");
        string[] lines = [advice.Details(deciding, isOneOfMany: history is not null) + worst, .. advice.Obstacles.CopiesInstead()];
        return new(lines, deciding, share, $"to avoid a rebuild after an outage of {length}{starts}") { Today = kept };
    }

    public static string WorstOf(ClusterAdvice advice, SizedOutages outages) => outages.Curve.MostShare < 1
        ? $"No size covers the worst {NumberText.RarePercent(1 - outages.Curve.MostShare)}."
        : $"The worst case starts at {advice.Trials.Cluster.History!.TimeAt(outages.Deciding(double.MaxValue).StartS)} "
            + $"and needs {advice.Unit.Text(outages.Curve.Sizes[^1])}.";

    public static string Covers(ClusterAdvice advice, SizedOutages outages, KeptToday today, string cases) =>
        $"{advice.Subject(today)} covers {NumberText.Percent(outages.Curve.ShareWithin(advice.Kept(today)))} of the {cases}.";

    /// <summary>What WAL can still do: cover some starts, or shorter outages.</summary>
    private static IEnumerable<string> PartialCover(ClusterAdvice advice, SizedOutages outages)
    {
        if (outages.Curve.MostShare is > 0 and var share)
        {
            yield return $"For {NumberText.Percent(share)} of the start times, {advice.EnoughClause(outages.Curve.SizeFor(share))}.";
        }
        else if (advice.LongestWith(LeastRetention.MostBytes) is > 0 and var longestS)
        {
            yield return $"For outages of up to {SizeText.Duration(longestS)}, {advice.EnoughClause(advice.Worst(longestS).Bytes)}.";
        }
    }
}
