namespace WalSweep.Analysis.Studies;

/// <summary>One of V2's three main limits with its verdict, in the words of the slides.</summary>
internal sealed class JudgedLimit(AdvisedLimits advice, LimitEffect effect)
{
    private static readonly Dictionary<V2Limit, Names> _names = new()
    {
        [V2Limit.Retention] = new("Cap the WAL (retention)", "the retention"),
        [V2Limit.FullDevice] = new("Drop the replica on\u00a0a\u00a0full\u00a0device", "the rule for a full device"),
        [V2Limit.Abort] = new("Abort a slow replay", "the abort of slow replays"),
    };

    public LimitEffect Effect => effect;

    public LimitVerdict Verdict { get; } = advice.VerdictOn(effect);

    /// <summary>Whether the verdict is to have this limit, at its own value or at another.</summary>
    public bool IsWanted => Verdict is LimitVerdict.Keep or LimitVerdict.Raise or LimitVerdict.Lower;

    public string Heading => _names[effect.Limit].Heading;

    public string Noun => _names[effect.Limit].Noun;

    /// <summary>The verdict without its value. It is a verb if the limit is wanted.</summary>
    public string Word => Verdict switch
    {
        LimitVerdict.Raise when effect.Limit == V2Limit.Abort => "relax",
        LimitVerdict.Lower when effect.Limit == V2Limit.Abort => "tighten",
        LimitVerdict.Raise when LowersSome => "set",
        LimitVerdict.TradeOff => "trade-off",
        _ => Spelling.Of(Verdict).Replace('_', ' '),
    };

    /// <summary>Such as " to 51 GiB"; empty unless the verdict changes the retention.</summary>
    public string Target => AdvisedSize is { } size ? $" to {size}" : "";

    /// <summary>Whether the advised retention can be below the config's.</summary>
    private bool LowersSome => effect.Limit == V2Limit.Retention && advice.ChangesOf(effect.Limit) is [var change]
        && advice.BoundsOf(change).Min < advice.Specs.Support(change.Setting).Max;

    private string? AdvisedSize => IsWanted && effect.Limit == V2Limit.Retention && advice.ChangesOf(effect.Limit) is [var change]
        ? LimitText.ValueOf(change)
        : null;

    /// <summary>Empty if the sweep has no version with V2's limits.</summary>
    public static List<JudgedLimit> Of(SweepFindings findings) =>
    [
        .. findings.LimitEffects.Where(effect => V2Limit.Groups.Contains(effect.Limit))
            .Select(effect => new JudgedLimit(findings.Limits!, effect)),
    ];

    /// <summary>The limits that share a verdict. What to do comes first.</summary>
    public static IEnumerable<List<JudgedLimit>> ByVerdict(List<JudgedLimit> limits) =>
        limits.OrderBy(limit => limit.Verdict).GroupBy(limit => limit.Word).Select(alike => alike.ToList());

    private sealed record Names(string Heading, string Noun);
}
