using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Boundaries;

internal enum LimitAdvice
{
    Keep,
    Raise,
    Lower,
    TradeOff,
    NotReached,
}

/// <summary>
/// How many replicas recover only without a limit, and how many of those also would without bursts of writes. The logarithms are of the
/// longest recovery, where both sides recover.
/// </summary>
internal readonly record struct TrialPairs(int Stranded, int StrandedByBursts, MeanSums LogsWith, MeanSums LogsWithout);

/// <summary>
/// What one limit does in the scenarios that it decides, of those <c>Studied</c>. The most important measures come first.
/// </summary>
internal sealed record LimitFinding(
    V2Limit Limit, int Studied, StudyPoint With, StudyPoint Without, List<Measure> Buys, List<Measure> Costs)
{
    /// <summary>A rule that decides fewer scenarios counts as not reached.</summary>
    private const int _leastDecidedByRule = 30;

    public TrialPairs Pairs { get; init; }

    /// <summary>Null for a rule, and for a number that is not reached.</summary>
    public ValueCurve? Curve { get; init; }

    /// <summary>Its part of the advice; null if it stays.</summary>
    public Move? Move { get; init; }

    public LimitAdvice Advice => this switch
    {
        { Move: not null } => Move.Value < (Curve?.Worst?.At ?? Curve?.Own.Min) ? LimitAdvice.Lower : LimitAdvice.Raise,
        { Curve: not null } => LimitAdvice.Keep,
        _ when Limit.Setting is not null || With.Scenarios < _leastDecidedByRule => LimitAdvice.NotReached,
        _ => Costs.Count == 0 || IsWorthItsCost ? LimitAdvice.Keep : LimitAdvice.TradeOff,
    };

    /// <summary>
    /// A rule must halve something, and cost no safety. Unless it protects writes, it may strand only one replica in five.
    /// </summary>
    private bool IsWorthItsCost => Buys.Exists(measure => Without[measure] >= 2 * With[measure]) && Costs[0].Topic != Topic.Safety
        && (Buys[0].Topic is Topic.Safety or Topic.Writes || 5 * Pairs.Stranded < With.Scenarios);

    public static LimitFinding Of(V2Limit limit, int studied, TrialSample with, TrialSample without)
    {
        var (limited, free) = (StudyPoint.Of(with), StudyPoint.Of(without));
        Measure[] judged = [.. StudyPoint.OfSafety, Measure.NotRecovered, Measure.Blocked, Measure.Sent, Measure.WalKept, Measure.Mean];

        // Recovery times can be compared only if the same replicas recover. A share of replicas needs no margin.
        List<Measure> Differences(StudyPoint worse, StudyPoint better) =>
        [
            .. from measure in judged
               where worse[measure] - better[measure] > with.ErrorAgainst(without, measure)
               where measure == Measure.NotRecovered || worse.IsWorseThan(better, measure)
               where measure != Measure.Mean || Math.Abs(worse[Measure.NotRecovered] - better[Measure.NotRecovered]) < 0.01
               select measure,
        ];
        return new(limit, studied, limited, free, Differences(free, limited), Differences(limited, free));
    }

    public static LimitFinding Read(BinaryReader reader, V2Limit limit)
    {
        List<Measure> Measures() => reader.ReadEach(_ => StudyPoint.Measures[reader.ReadInt32()]);
        var sides = StudyPoint.ReadAll(reader);
        return new(limit, reader.ReadInt32(), sides[0], sides[1], Measures(), Measures())
        {
            Pairs = reader.ReadAll<TrialPairs>()[0],
            Move = Move.ReadAll(reader).FirstOrDefault(),
            Curve = reader.ReadBoolean() ? ValueCurve.Read(reader, limit.Setting!) : null,
        };
    }

    public void Write(BinaryWriter writer)
    {
        StudyPoint.WriteAll(writer, [With, Without]);
        writer.Write(Studied);
        writer.WriteEach(Buys, measure => writer.Write(StudyPoint.Measures.IndexOf(measure)));
        writer.WriteEach(Costs, measure => writer.Write(StudyPoint.Measures.IndexOf(measure)));
        writer.WriteAll([Pairs]);
        Move.WriteAll(writer, Move is null ? [] : [Move]);
        writer.Write(Curve is not null);
        Curve?.Write(writer);
    }
}
