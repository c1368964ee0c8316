using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;
using static WalSweep.Sweep.Space.RecoveryParameters;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Boundaries;

/// <summary>A value for a setting. <c>Alone</c> is what the measure comes to if only this one of several settings moves.</summary>
internal readonly record struct Move(ParameterDefinition Setting, double Value, double Alone = double.NaN);

/// <summary>Settings to change, and what that does to a measure on scenarios that had no part in choosing them.</summary>
internal sealed record Remedy(List<Move> Moves, LimitMeasure Measure, PairedMeans Confirmed)
{
    /// <summary>The same for only the affected scenarios: the first that a raised limit decides, or else those that change.</summary>
    public PairedMeans Changed { get; init; }

    public bool IsSameAs(Remedy? other) => other?.Measure == Measure && other.Moves.SequenceEqual(Moves);

    public static Change ChangeOf(IEnumerable<Move> moves) =>
        Change.Tuning("", [.. moves.Select(move => (move.Setting, (ParameterSpec)new ConstantSpec(move.Value)))]);
}

/// <summary>Chooses new values for settings on a config's first <paramref name="scenarios"/>, and confirms them on later ones.</summary>
internal sealed class SettingSearch(SweepConfig config, Design design, int scenarios, CancellationToken stop)
{
    /// <summary>Enough scenarios that a limit decides, both to choose a value and to confirm it.</summary>
    public const int MostCases = 500;

    /// <summary>A smaller change is preferred if it keeps this much of the gain.</summary>
    private const double _enoughOfGain = 0.95;

    private const int _sampleScenarios = 10_000;

    /// <summary>What can keep a replica from recovering. A device costs more than a setting, so it is the first to be left alone.</summary>
    private static readonly ParameterDefinition[] _ofRecovery =
    [
        MaxRounds, NoProgressRounds, MaxCatchupEntries, MaxCatchupTime, RebuildReservationTtl, RebuildReservationBytes, WalCapacityBytes,
    ];

    private readonly SpaceSpecs _specs = config.Specs.With(design.Settings);
    private readonly List<Remedy> _raises = [];

    private IEnumerable<long> Sample => Range(0, Math.Min(scenarios, _sampleScenarios));

    /// <summary>What lets stranded replicas recover; null if there are few, or if nothing helps.</summary>
    public Remedy? Cure()
    {
        var (trials, measure) = (new VersionTrials(config, design.AsVariant(), stop), LimitMeasure.NotRecovered);
        List<long> stranded = [.. Sample.Where(scenario => measure.InTrial(new(in trials.Run(scenario))) > 0)];
        List<long> cases = [.. stranded.Take(MostCases)];

        // A faster replay would hide the limits, so it is tried only if they are the smaller part of the trouble.
        var needsSpeed = 2 * Compare(Highest(_ofRecovery), cases).Gain(measure) < cases.Count;
        var moves = Least(Highest(needsSpeed ? [.. _ofRecovery, CatchupRate] : _ofRecovery), keepsFirst: false, cases, measure);
        var cure = Confirm(Aligned(moves), measure, (double)stranded.Count / Sample.Count());
        return _raises.Find(raise => raise.IsSameAs(cure)) ?? cure;
    }

    /// <summary>The least raise that removes nearly all of a limit's cost; null if other scenarios do not confirm one.</summary>
    public Remedy? Raise(V2Limit limit, LimitCounts counts)
    {
        var (highest, share) = (Highest(limit.Settings), (double)counts.Decided.Scenarios / scenarios);
        foreach (var cost in highest.Exists(move => move.Setting == limit.Settings[0]) ? counts.Decided.Gains : [])
        {
            if (Confirm(Aligned(Least(highest, keepsFirst: true, counts.Cases, cost)), cost, share) is { } raise)
            {
                _raises.Add(raise with { Changed = Compare(raise.Moves, counts.Cases) });
                return _raises[^1];
            }
        }

        return null;
    }

    /// <summary>
    /// That no limit at all is worse does not make today's retention right. Null if the config varies it, or if a larger one costs more
    /// than WAL, or does not clearly help.
    /// </summary>
    public Remedy? RaiseRetention(LimitCounts counts)
    {
        var measure = counts.Decided.Gains.Contains(LimitMeasure.NotRecovered) ? LimitMeasure.NotRecovered : LimitMeasure.Recovery;
        var halfDevice = _specs.Support(WalCapacityBytes).Min / 2;
        List<Move> highest = [.. Raises(RetentionBytes).Where(move => move.Value <= halfDevice && Suits([move])).TakeLast(1)];
        if (_specs[RetentionBytes] is not ConstantSpec || highest.Count == 0)
        {
            return null;
        }

        var raise = Confirm(Least(highest, keepsFirst: true, counts.Cases, measure), measure, (double)counts.Decided.Scenarios / scenarios);
        var costsOnlyWal = raise?.Confirmed.Prices.TrueForAll(price => price == LimitMeasure.Wal) == true;
        var helps = costsOnlyWal && raise!.Changed.Gains.Contains(measure);
        return helps ? raise! with { Changed = Compare(raise.Moves, counts.Cases) } : null;
    }

    /// <summary>A quarter of the value, if that is clearly better and costs nothing. Saving WAL alone is not enough.</summary>
    public Remedy? Lower(V2Limit limit)
    {
        var setting = limit.Settings[0];
        List<Move> moves = [new(setting, Math.Ceiling(_specs.Support(setting).Min / 4))];
        if (limit == V2Limit.Grant || moves[0].Value < setting.Min || !Suits(moves))
        {
            return null;
        }

        var effect = Compare(moves, Sample.Take(4 * MostCases));
        return effect is { Gains: [var gain, ..], Prices: [] } && gain != LimitMeasure.Wal ? Confirm(moves, gain, share: 1) : null;
    }

    private static IEnumerable<long> Range(long first, int count) => Enumerable.Range(0, count).Select(index => first + index);

    /// <summary>Takes over the values of earlier advice, so that a setting gets only one.</summary>
    private List<Move> Aligned(List<Move> moves)
    {
        var advised = _raises.SelectMany(raise => raise.Moves).ToLookup(move => move.Setting, move => move.Value);
        var aligned = moves.ConvertAll(move => move with { Value = advised[move.Setting].FirstOrDefault(move.Value) });
        return Suits(aligned) ? aligned : moves;
    }

    /// <summary>Round values that raise the setting in every scenario, in ascending order.</summary>
    private IEnumerable<Move> Raises(ParameterDefinition setting)
    {
        const int MostValues = 20;
        var (least, most) = _specs.Support(setting);
        var values = setting.Unit switch
        {
            UnitKind.Duration => [1, 10, 30, 60, 120, 300, 600, 1200, 1800, 3600, 7200, 6 * 3600, Units.Day, 30 * Units.Day],
            UnitKind.EntryRate =>
                new[] { 1.5, 2, 4 }.Select(times => OneCluster.Rounded(times * _specs.Support(WriteRate).Max, setting.Unit)),
            _ => Enumerable.Range(0, 50).Select(power => (double)(1L << power)),
        };
        return values.Where(value => _specs[setting] is not AutoSpec && value > least && value >= most && value <= setting.Max)
            .Take(MostValues).Select(value => new Move(setting, value));
    }

    /// <summary>Goes from the last setting, because a reservation can grow only with the device.</summary>
    private List<Move> Highest(IEnumerable<ParameterDefinition> settings)
    {
        List<Move> moves = [];
        foreach (var setting in settings.Reverse())
        {
            moves = [.. Raises(setting).Reverse().Where(move => Suits([move, .. moves])).Take(1), .. moves];
        }

        return moves;
    }

    /// <summary>Drops each move that adds little, and lowers the others as far as the gain allows.</summary>
    private List<Move> Least(List<Move> moves, bool keepsFirst, List<long> cases, LimitMeasure measure)
    {
        var gain = Compare(moves, cases).Gain(measure);
        bool TryTake(List<Move> smaller)
        {
            var left = Suits(smaller) ? Compare(smaller, cases).Gain(measure) : 0;
            var isEnough = left >= _enoughOfGain * gain;
            (moves, gain) = isEnough ? (smaller, left) : (moves, gain);
            return isEnough;
        }

        if (gain <= 0)
        {
            return [];
        }

        foreach (var move in moves.Skip(keepsFirst ? 1 : 0).Reverse())
        {
            TryTake(moves.FindAll(other => other.Setting != move.Setting));
        }

        foreach (var setting in moves.ConvertAll(move => move.Setting))
        {
            _ = Raises(setting).Any(lower => TryTake(moves.ConvertAll(move => move.Setting == setting ? lower : move)));
        }

        return moves;
    }

    /// <summary>The rarer the scenarios that gain, the more it runs. No gain may cost safety or replicas.</summary>
    private Remedy? Confirm(List<Move> moves, LimitMeasure measure, double share)
    {
        if (moves.Count == 0)
        {
            return null;
        }

        var others = Range(scenarios, (int)Math.Min(scenarios, _sampleScenarios * Math.Ceiling(MostCases / share / _sampleScenarios)));
        var (effect, changed) = Compare(moves, others, measure);
        if (!effect.Lowers(measure) || LimitMeasure.All.Where(one => one.IsOfSafety).Append(LimitMeasure.NotRecovered).Any(effect.Raises))
        {
            return null;
        }

        Move Alone(Move move) => Suits([move]) ? move with { Alone = Compare([move], others).After(measure).Value } : move;
        return new(moves.Count > 1 ? moves.ConvertAll(Alone) : moves, measure, effect) { Changed = changed };
    }

    private bool Suits(List<Move> moves) => design.With(Remedy.ChangeOf(moves)).Suits(config.Specs);

    private PairedMeans Compare(List<Move> moves, IEnumerable<long> some) => Compare(moves, some, LimitMeasure.NotRecovered).All;

    private (PairedMeans All, PairedMeans Changed) Compare(List<Move> moves, IEnumerable<long> some, LimitMeasure measure)
    {
        const int ScenariosPerPiece = 4096, PiecesPerRound = 128;
        var index = measure.Index;
        (PairedMeans All, PairedMeans Changed) Of(long[] piece)
        {
            (PairedMeans All, PairedMeans Changed) means = default;
            var before = new VersionTrials(config, design.AsVariant(), stop);
            var after = new VersionTrials(config, design.With(Remedy.ChangeOf(moves)).AsVariant(), stop);
            foreach (var scenario in piece)
            {
                var (was, becomes) = (LimitMeasure.Of(in before.Run(scenario)), LimitMeasure.Of(in after.Run(scenario)));
                means.All.Add(in was, in becomes);
                if (Math.Abs(was[index] - becomes[index]) > 0)
                {
                    means.Changed.Add(in was, in becomes);
                }
            }

            return means;
        }

        (PairedMeans All, PairedMeans Changed) sum = default;
        foreach (var means in some.Chunk(ScenariosPerPiece).Chunk(PiecesPerRound).SelectMany(pieces => InParallel.Map(pieces, Of, stop)))
        {
            sum.All.Add(in means.All);
            sum.Changed.Add(in means.Changed);
        }

        return sum;
    }
}
