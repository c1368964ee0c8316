using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Boundaries;

internal enum LimitAdvice
{
    Keep,
    Raise,
    Lower,
    TradeOff,
    NotReached,
}

/// <summary>What one limit buys and costs. <c>Decided</c> compares V2 (before) with V2 without the limit (after).</summary>
internal sealed record LimitFinding(V2Limit Limit, PairedMeans Decided, LimitPoint[] Points)
{
    /// <summary>A limit is worth a cost if it cuts something else to a fifth, and strands fewer than a fifth of its replicas.</summary>
    private const double _largeFactor = 5, _mostStranded = 0.2;

    public LimitAdvice Advice { get; init; }

    /// <summary>Null unless the advice is to raise or lower the limit.</summary>
    public Remedy? Remedy { get; init; }

    /// <summary>The most important thing that it buys a lot of, or else a little of; null if it buys nothing.</summary>
    public LimitMeasure? Buys => Decided.Prices.Find(IsLarge) ?? Decided.Prices.FirstOrDefault();

    public LimitMeasure? Costs => Decided.Gains.FirstOrDefault();

    public bool IsWorthItsCost => Costs is null || (Decided.Prices.Exists(IsLarge) && !Costs.IsOfSafety
        && Decided.Gain(LimitMeasure.NotRecovered) < _mostStranded * Decided.Scenarios);

    private bool IsLarge(LimitMeasure measure) =>
        Decided.After(measure).Value >= _largeFactor * Math.Max(Decided.Before(measure).Value, measure.LeastGap);
}

/// <summary>Lifts each of V2's limits on a config's first scenarios. Every change that it advises has been simulated.</summary>
/// <param name="Config">Those scenarios, as a sweep.</param>
/// <param name="Version">V2, or the version that the sweep has in its place.</param>
/// <param name="Limits">Empty unless that version has V2's rules.</param>
/// <param name="Cure">What lets its stranded replicas recover; null if there are few, or if no setting helps.</param>
internal sealed record LimitStudy(SweepConfig Config, ProtocolVersion Version, List<LimitFinding> Limits, Remedy? Cure)
{
    /// <summary>A limit that decides fewer scenarios counts as not reached.</summary>
    private const int _leastDecided = 30;

    /// <summary>A sweep gives all its scenarios up to the usual number, and a long one a share of them.</summary>
    private const int _fewestScenarios = 2_000, _usualScenarios = 100_000, _mostScenarios = 20_000_000, _sweptPerStudied = 200;

    /// <summary>Null if another program defines the version.</summary>
    public static LimitStudy? Of(SweepConfig sweep, SavedTrials saved, CancellationToken stop)
    {
        var version = sweep.Protocols.Where(one => one.Base == ProtocolVersion.V2).MinBy(one => one.IsVariant)
            ?? sweep.Protocols[ProtocolPair.ReferenceOf(sweep.Protocols)];
        if (version.Rules is null)
        {
            return null;
        }

        // A scenario takes about four trials, and the budget grows with the sample.
        var most = Math.Clamp(sweep.Count / _sweptPerStudied, _usualScenarios, _mostScenarios);
        var wanted = (int)Math.Clamp(sweep.Count, _fewestScenarios, most);
        var events = Math.Min(WorkBudget.Events * most / _usualScenarios, WorkBudget.EventsOnRequest) / 4;
        return saved.Of("V2 without each limit", sweep, $"{wanted}", Simulate, reader => Read(reader, sweep, version));

        void Simulate(BinaryWriter writer)
        {
            var probed = sweep.With([.. sweep.Protocols.Intersect([ProtocolVersion.V15, version])]).EndingAt(wanted);
            Run(sweep.EndingAt(WorkBudget.ScenariosOf(probed, wanted, events, stop)), version, stop).Write(writer);
        }
    }

    private static LimitStudy Run(SweepConfig config, ProtocolVersion version, CancellationToken stop)
    {
        var (design, scenarios) = (Design.Of(version), (int)config.Count);
        var search = new SettingSearch(config, design, scenarios, stop);
        var counted = version.Base == ProtocolVersion.V2 ? LimitTrials.Count(config, design, scenarios, stop) : [];
        List<LimitFinding> limits = [.. V2Limit.All.Zip(counted, (limit, counts) => Judge(limit, counts, search))];
        return new(config, version, limits, search.Cure());
    }

    private static LimitFinding Judge(V2Limit limit, LimitCounts counts, SettingSearch search)
    {
        var found = new LimitFinding(limit, counts.Decided, counts.Points());
        if (counts.Decided.Scenarios < _leastDecided)
        {
            return found with { Advice = LimitAdvice.NotReached };
        }

        if (found.Buys is null && search.Raise(limit, counts) is { } higher)
        {
            return found with { Advice = LimitAdvice.Raise, Remedy = higher };
        }

        if (limit == V2Limit.Retention && search.RaiseRetention(counts) is { } larger)
        {
            return found with { Advice = LimitAdvice.Raise, Remedy = larger };
        }

        if (found is { Buys: not null, IsWorthItsCost: true } && search.Lower(limit) is { } lower)
        {
            return found with { Advice = LimitAdvice.Lower, Remedy = lower };
        }

        return found with { Advice = found.IsWorthItsCost ? LimitAdvice.Keep : LimitAdvice.TradeOff };
    }

    private static LimitStudy Read(BinaryReader reader, SweepConfig sweep, ProtocolVersion version)
    {
        static ParameterDefinition Setting(string key) => ParameterSpace.All.First(one => one.Key == key);
        PairedMeans ReadMeans() => reader.ReadAll<PairedMeans>()[0];
        Remedy? ReadRemedy() =>
            reader.ReadEach(_ => new Move(Setting(reader.ReadString()), reader.ReadDouble(), reader.ReadDouble())) is [_, ..] moves
                ? new(moves, LimitMeasure.All[reader.ReadInt32()], ReadMeans()) { Changed = ReadMeans() }
                : null;
        LimitFinding ReadLimit(int index) => new(V2Limit.All[index], ReadMeans(), reader.ReadAll<LimitPoint>())
        {
            Advice = (LimitAdvice)reader.ReadInt32(),
            Remedy = ReadRemedy(),
        };
        return new(sweep.EndingAt(reader.ReadInt64()), version, reader.ReadEach(ReadLimit), ReadRemedy());
    }

    private void Write(BinaryWriter writer)
    {
        void WriteRemedy(Remedy? remedy)
        {
            writer.WriteEach(remedy?.Moves ?? [], move =>
            {
                writer.Write(move.Setting.Key);
                writer.Write(move.Value);
                writer.Write(move.Alone);
            });
            if (remedy is not null)
            {
                writer.Write(remedy.Measure.Index);
                writer.WriteAll([remedy.Confirmed]);
                writer.WriteAll([remedy.Changed]);
            }
        }

        writer.Write(Config.Count);
        writer.WriteEach(Limits, found =>
        {
            writer.WriteAll([found.Decided]);
            writer.WriteAll<LimitPoint>(found.Points);
            writer.Write((int)found.Advice);
            WriteRemedy(found.Remedy);
        });
        WriteRemedy(Cure);
    }
}
