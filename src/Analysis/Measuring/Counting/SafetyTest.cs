using System.Numerics;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Counting;

/// <summary>
/// What each version loses if the primary fails too, for a sweep in which it never does. The sweep's first scenarios run again, each with
/// one such failure. These trials stay out of all other figures, because a promotion would count as a recovery.
/// </summary>
internal sealed class SafetyTest
{
    /// <summary>Enough to know a share of 3 % to within a tenth of itself.</summary>
    internal const int MostScenarios = 20_000;

    /// <summary>The failure, as the end of a sentence.</summary>
    internal const string Failure = "fails within 2\u00a0min of the outage's start and stays down for 10\u00a0min";

    /// <summary>Half of the failures are isolations, and half of those partitions. Half of the crashes destroy the disk.</summary>
    internal static readonly Dictionary<ParameterDefinition, ParameterSpec> Weather = new()
    {
        [WeatherParameters.PrimaryLosses] = new ConstantSpec(1),
        [WeatherParameters.PrimaryLossDelay] = UpTo(120),
        [WeatherParameters.PrimaryLoss] = new ConstantSpec(600),
        [WeatherParameters.IsolationProbability] = new ConstantSpec(0.5),
        [WeatherParameters.PartitionProbability] = new ConstantSpec(0.5),
        [WeatherParameters.DiskLossProbability] = new ConstantSpec(0.5),
    };

    private static readonly int _modeCount = Enum.GetValues<Durability>().Length;

    private SafetyTest(SweepConfig config) => Config = config;

    /// <summary>The test as a sweep of its own. It lacks the versions that only another program can simulate.</summary>
    internal SweepConfig Config { get; }

    /// <summary>Why the test could not run, as the end of a sentence; null if it ran.</summary>
    internal string? Obstacle { get; private init; }

    /// <summary>By version and then by durability mode.</summary>
    private List<SafetyCounts> Counts { get; init; } = [];

    /// <summary>Runs the test, on fewer scenarios if its trials are long. Null if primaries fail in the sweep itself.</summary>
    internal static SafetyTest? Of(SweepConfig sweep, CancellationToken stop, SavedTrials? saved = null)
    {
        if (SweepTally.CanLosePrimary(sweep))
        {
            return null;
        }

        var (config, obstacle) = (ConfigOf(sweep), ObstacleOf(sweep));
        try
        {
            return obstacle is not null ? new(config) { Obstacle = obstacle } : (saved ?? new()).Of(
                "the safety test", config, $"{config.Count}", writer => Run(config, writer, stop),
                reader => new SafetyTest(config.EndingAt(reader.ReadInt32())) { Counts = reader.ReadEach(_ => SafetyCounts.Read(reader)) });
        }
        catch (TrialFailedException failure)
        {
            return new(config) { Obstacle = failure.Message };
        }
    }

    /// <summary>The test of a sweep in which no primary fails, as a sweep of its own.</summary>
    internal static SweepConfig ConfigOf(SweepConfig sweep)
    {
        // Limits that suit the sweep must not end a trial before the primary is back.
        var (changes, budget) = (new Dictionary<ParameterDefinition, ParameterSpec>(Weather), RecoveryParameters.EventBudget);
        if (sweep.Protocols.Any(version => sweep.Specs.For(version).Support(budget).Min < budget.Field!.Value.Default))
        {
            changes[budget] = budget.Default;
        }

        if (Staggers(sweep))
        {
            changes[WeatherParameters.CorrelatedDelay] = UpTo(60);
        }

        if (BreachOf(ConfigOf(sweep, changes))?.Concerned[0] == RecoveryParameters.Horizon)
        {
            changes[RecoveryParameters.Horizon] = AutoSpec.Instance;
        }

        return ConfigOf(sweep, changes);
    }

    /// <summary>
    /// Whether the test spreads over a minute the outages that the sweep starts in the same instant. Replicas that drop out together have
    /// equal logs, so no version could promote the wrong one.
    /// </summary>
    internal static bool Staggers(SweepConfig sweep) =>
        sweep.Specs.Support(WeatherParameters.CorrelatedProbability).Max > 0 && sweep.Specs.Support(VolumeParameters.Replicas).Max > 1
        && sweep.Specs.Support(WeatherParameters.CorrelatedDelay).Max == 0;

    /// <summary>Why a sweep's test cannot run, as the end of a sentence; null if it can, or if the sweep needs none.</summary>
    internal static string? ObstacleOf(SweepConfig sweep) => ConfigOf(sweep) switch
    {
        _ when SweepTally.CanLosePrimary(sweep) => null,
        _ when sweep.ModelVersion != Simulation.ModelVersion => "the sweep was simulated with another model version",
        { Protocols: [] } => "only the program that ran the sweep can simulate it",
        var test when BreachOf(test) is { } breach => $"with a failing primary, {breach.Concerned[0].Key} is invalid: {breach.Message}",
        _ => null,
    };

    internal bool Covers(ProtocolVersion version) => Obstacle is null && Config.Protocols.Contains(version);

    /// <summary>A version's results under some durability modes. They are empty unless the test <see cref="Covers"/> it.</summary>
    internal SafetyCounts CountsOf(ProtocolVersion version, params IEnumerable<Durability> modes)
    {
        var (sum, first) = (new SafetyCounts(), Config.Protocols.ToList().IndexOf(version) * _modeCount);
        foreach (var mode in Covers(version) ? modes : [])
        {
            sum.Add(Counts[first + (int)mode]);
        }

        return sum;
    }

    /// <summary>The changes also replace a variant's own settings.</summary>
    private static SweepConfig ConfigOf(SweepConfig sweep, Dictionary<ParameterDefinition, ParameterSpec> changes)
    {
        ProtocolVersion Changed(ProtocolVersion version) => version is Variant own
            ? own.WithSettings(own.Settings.ExceptBy(changes.Keys, setting => setting.Key).ToDictionary())
            : version;
        return sweep.With([.. sweep.Protocols.Select(Changed)])
            .Sample("-safety", "What is lost if the primary fails too?", MostScenarios, changes);
    }

    private static FamilySpec UpTo(double most) =>
        new(DistributionFamily.All.First(family => family.Name == "uniform"), [0, most], whole: false);

    private static RuleBreach? BreachOf(SweepConfig config) =>
        config.Protocols.Select(config.Specs.For).Prepend(config.Specs).Distinct()
            .SelectMany(specs => SpaceRules.Check(specs)).FirstOrDefault();

    private static void Run(SweepConfig config, BinaryWriter writer, CancellationToken stop)
    {
        SafetyCounts[] Create() => [.. Enumerable.Range(0, config.Protocols.Count * _modeCount).Select(_ => new SafetyCounts())];
        static void Add(SafetyCounts[] counts, TrialBatch batch)
        {
            for (var row = 0; row < batch.TrialCount; row++)
            {
                var (scenario, version) = Math.DivRem(row, batch.ProtocolCount);
                counts[(version * _modeCount) + (int)batch.Modes[scenario]].Add(batch, row, batch.Ordinals[scenario] - 1);
            }
        }

        var scenarios = WorkBudget.ScenariosOf(config, MostScenarios, stop: stop);
        var threads = ExtraSweep.Count(config.EndingAt(scenarios), Create, Add, stop);
        for (var index = 0; index < threads[0].Length; index++)
        {
            threads[1..].ForEach(other => threads[0][index].Add(other[index]));
        }

        writer.Write(scenarios);
        writer.WriteEach(threads[0], counts => counts.Write(writer));
    }
}

/// <summary>One version's results in some scenarios of a <see cref="SafetyTest"/>. They do not depend on the order of the trials.</summary>
internal sealed class SafetyCounts
{
    private readonly ExactMean _withoutPrimaryS = ExactMean.OfSeconds();

    internal long Scenarios => WithoutWritesS.Count;

    /// <summary>Scenarios whose trial used up its events. It might still have done harm, so it is no evidence of safety.</summary>
    internal Occurrences CutShort { get; } = new();

    /// <summary>Scenarios that lose acknowledged writes.</summary>
    internal Occurrences Losses { get; } = new();

    /// <summary>Scenarios in which discarded writes come back.</summary>
    internal Occurrences Leaks { get; } = new();

    /// <summary>The time without a primary, plus the time in which a primary blocks writes.</summary>
    internal ExactMean WithoutWritesS { get; } = ExactMean.OfSeconds();

    internal double MeanWithoutWritesS => WithoutWritesS.Value;

    internal double MeanWithoutPrimaryS => _withoutPrimaryS.Value;

    /// <summary>How many trials were cut short before they did a harm, and so may hide it.</summary>
    internal long Hiding(Occurrences harm) => CutShort.Count - CutShort.SharedWith(harm);

    /// <summary>How many trials show whether they do a harm.</summary>
    internal long EvidenceOf(Occurrences harm) => Scenarios - Hiding(harm);

    /// <summary>The trials that do a harm, of all. If there is none, that is said only of those that ran to their end.</summary>
    internal (long Count, long Trials) ShareOf(Occurrences harm) => (harm.Count, harm.Count > 0 ? Scenarios : EvidenceOf(harm));

    internal void Add(TrialBatch batch, int row, long scenario)
    {
        Losses.Add(scenario, batch.LostEntries[row] > 0);
        Leaks.Add(scenario, batch.LeakedEntries[row] > 0);
        CutShort.Add(scenario, batch.IsCutShort[row]);
        WithoutWritesS.Add(batch.UnavailableS[row] + batch.BlockedS[row]);
        _withoutPrimaryS.Add(batch.UnavailableS[row]);
    }

    internal void Add(SafetyCounts other)
    {
        CutShort.Add(other.CutShort);
        Losses.Add(other.Losses);
        Leaks.Add(other.Leaks);
        WithoutWritesS.Merge(other.WithoutWritesS);
        _withoutPrimaryS.Merge(other._withoutPrimaryS);
    }

    internal void Write(BinaryWriter writer)
    {
        var means = new CountWriter();
        WithoutWritesS.Save(means);
        _withoutPrimaryS.Save(means);
        writer.WriteAll<byte>(means.ToArray());
        Array.ForEach([CutShort, Losses, Leaks], found => writer.WriteAll<ulong>(found.Words));
    }

    internal static SafetyCounts Read(BinaryReader reader)
    {
        var counts = new SafetyCounts();
        var means = new CountReader(reader.ReadAll<byte>());
        counts.WithoutWritesS.AddSaved(ref means);
        counts._withoutPrimaryS.AddSaved(ref means);
        Array.ForEach([counts.CutShort, counts.Losses, counts.Leaks], found => reader.ReadAll<ulong>().CopyTo(found.Words));
        return counts;
    }
}

/// <summary>The scenarios of a safety test in which something happens, as a bit for each.</summary>
internal sealed class Occurrences
{
    private readonly ulong[] _words = new ulong[(SafetyTest.MostScenarios + 63) / 64];

    internal long Count => SharedWith(this);

    internal Span<ulong> Words => _words;

    /// <summary>Null if there is none.</summary>
    internal long? First => Array.FindIndex(_words, word => word != 0) is >= 0 and var at
        ? (64 * at) + BitOperations.TrailingZeroCount(_words[at])
        : null;

    internal long SharedWith(Occurrences other)
    {
        long count = 0;
        for (var at = 0; at < _words.Length; at++)
        {
            count += BitOperations.PopCount(_words[at] & other._words[at]);
        }

        return count;
    }

    internal void Add(long scenario, bool happens) => _words[scenario / 64] |= (happens ? 1UL : 0) << (int)(scenario % 64);

    internal void Add(Occurrences other)
    {
        for (var at = 0; at < _words.Length; at++)
        {
            _words[at] |= other._words[at];
        }
    }
}
