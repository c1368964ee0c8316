using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>What to do with a limit, or why the sweep cannot tell. The names are the <c>advice</c> of limits.csv.</summary>
internal enum LimitVerdict
{
    Raise,
    Lower,
    Keep,
    TradeOff,
    OnlyCosts,
    NoClearEffect,

    /// <summary>It affects fewer scenarios than <see cref="LimitEffectStudy"/> needs.</summary>
    TooRare,
    NotReached,

    /// <summary>The config allows no fair comparison without the limit.</summary>
    NotJudged,
}

/// <summary>Gives each limit its verdict (docs/boundaries.md).</summary>
internal static class LimitVerdicts
{
    public static LimitVerdict VerdictOn(this AdvisedLimits advice, LimitEffect effect)
    {
        // The advice comes first: it also knows the curves. A group is not kept as it is if one of its budgets changes.
        if (advice.ChangesOf(effect.Limit) is [var change, ..])
        {
            return advice.BoundsOf(change).Max < advice.Specs.Support(change.Setting).Min ? LimitVerdict.Lower : LimitVerdict.Raise;
        }

        if (effect.Unjudged is { } reason)
        {
            return reason;
        }

        // A replica that never recovers is worse than any of the other costs.
        var strandsFewer = effect[Measure.NotRecovered].Impact == Impact.Better;
        return (effect.Has(Impact.Better), effect.Has(Impact.Worse)) switch
        {
            (true, false) => LimitVerdict.Keep,
            (true, true) => strandsFewer ? LimitVerdict.Keep : LimitVerdict.TradeOff,
            (false, true) => LimitVerdict.OnlyCosts,
            (false, false) => LimitVerdict.NoClearEffect,
        };
    }
}
