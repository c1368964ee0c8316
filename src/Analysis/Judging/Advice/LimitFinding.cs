using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Advice;

internal enum LimitAdvice
{
    Keep,
    Raise,
    Lower,

    /// <summary>A rule has a cost that its gains do not outweigh.</summary>
    TradeOff,

    /// <summary>The limit decides too few scenarios to be judged, or is a number that the study may not change.</summary>
    NotReached,
}

/// <summary>Compares each scenario with a limit and without it.</summary>
/// <param name="Stranded">How many scenarios recover only without the limit.</param>
/// <param name="StrandedByBursts">How many of those would recover with the limit too, if there were no bursts of writes.</param>
/// <param name="LogsWith">The logarithms of the longest recovery with the limit, in the scenarios where both sides recover.</param>
/// <param name="LogsWithout">The same without the limit.</param>
internal readonly record struct TrialPairs(int Stranded, int StrandedByBursts, MeanSums LogsWith, MeanSums LogsWithout);

/// <summary>What one limit does in the scenarios that it decides: those that take another course if it is lifted.</summary>
/// <param name="Limit">A number or a rule.</param>
/// <param name="Studied">How many scenarios were searched for those that it decides.</param>
/// <param name="With">The results of the decided scenarios with the limit.</param>
/// <param name="Without">Their results without it.</param>
/// <param name="Buys">The measures that the limit improves, the most important first.</param>
/// <param name="Costs">The measures that it makes worse, in the same order.</param>
internal sealed record LimitFinding(
    V2Limit Limit, int Studied, ExperimentResult With, ExperimentResult Without, List<Measure> Buys, List<Measure> Costs)
{
    /// <summary>A rule that decides fewer scenarios counts as not reached.</summary>
    private const int _leastDecidedByRule = 30;

    /// <summary>A rule that has a cost must at least halve some other measure.</summary>
    private const int _leastGainFactor = 2;

    /// <summary>Unless a rule protects writes, it must strand a replica in less than this percentage of the scenarios.</summary>
    private const int _mostStrandedPercent = 20;

    /// <summary>Recovery times can be compared only if the same replicas recover: the shares must differ by less than this.</summary>
    private const double _mostGapInNotRecovered = 0.01;

    public TrialPairs Pairs { get; init; }

    /// <summary>Null for a rule, and for a number that is not reached.</summary>
    public ValueCurve? Curve { get; init; }

    /// <summary>The advised change of this limit; null if it stays.</summary>
    public SettingChange? SettingChange { get; init; }

    /// <summary>Null unless the rule can block writes for good. The report adds it, because it needs the safety test.</summary>
    internal RefusedCopies? Stalls { get; init; }

    /// <summary>The search decides which limits change. A rule that it leaves alone is judged by what it buys and costs.</summary>
    internal LimitAdvice Advice
    {
        get
        {
            if (SettingChange is not null)
            {
                // A config may have several values. The direction is seen from the one that does worst.
                var configured = Curve?.Worst?.At ?? Curve?.Own.Min;
                return SettingChange.Value < configured ? LimitAdvice.Lower : LimitAdvice.Raise;
            }

            if (Curve is not null)
            {
                return LimitAdvice.Keep;
            }

            var isNumber = Limit.Setting is not null;
            if (isNumber || With.Scenarios < _leastDecidedByRule)
            {
                return LimitAdvice.NotReached;
            }

            var isWorthKeeping = Stalls is null && (Costs.Count == 0 || IsWorthItsCost());
            return isWorthKeeping ? LimitAdvice.Keep : LimitAdvice.TradeOff;
        }
    }

    /// <summary>Whether a rule is worse than a trade-off: it buys nothing, or it costs safety.</summary>
    internal bool DoesHarm => Advice == LimitAdvice.TradeOff && (Buys.Count == 0 || Costs is [{ Topic: Topic.Safety }, ..]);

    public static LimitFinding Judge(V2Limit limit, int studied, ExperimentResult with, ExperimentResult without)
    {
        bool IsWorse(ExperimentResult side, ExperimentResult otherSide, Measure measure)
        {
            var isBeyondChance = side[measure] - otherSide[measure] > with.ErrorAgainst(without, measure);

            // A share of replicas needs no margin.
            var isLargeEnough = measure == Measure.NotRecovered || side.IsWorseThan(otherSide, measure);
            var gapInNotRecovered = Math.Abs(side[Measure.NotRecovered] - otherSide[Measure.NotRecovered]);
            var isComparable = measure != Measure.Mean || gapInNotRecovered < _mostGapInNotRecovered;
            return isBeyondChance && isLargeEnough && isComparable;
        }

        List<Measure> judged =
        [
            .. Measure.OfSafety, Measure.NotRecovered, Measure.Stuck, Measure.Blocked, Measure.WithoutWrites, Measure.Sent,
            Measure.WalKept, Measure.Mean,
        ];
        if (limit == V2Limit.Progress)
        {
            judged.Add(Measure.Endless);
        }

        var buys = judged.FindAll(measure => IsWorse(without, with, measure));
        var costs = judged.FindAll(measure => IsWorse(with, without, measure));
        return new(limit, studied, with.AsPoint(), without.AsPoint(), buys, costs);
    }

    private bool IsWorthItsCost()
    {
        var halvesSomething = Buys.Exists(measure => Without[measure] >= _leastGainFactor * With[measure]);
        var costsSafety = Costs[0].Topic == Topic.Safety;
        if (!halvesSomething || costsSafety)
        {
            return false;
        }

        var protectsWrites = Buys[0].Topic is Topic.Safety or Topic.Writes;
        var strandsFew = 100 * Pairs.Stranded < _mostStrandedPercent * With.Scenarios;
        return protectsWrites || strandsFew;
    }
}
