using System.Collections.Concurrent;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Regions;

/// <summary>The formula's terms in one trial, and its outcome. A struct, because a report has over 100,000.</summary>
/// <param name="Scenario">Its number in the sweep.</param>
/// <param name="OutageS">The first outage.</param>
/// <param name="WriteBytesPerS">The write rate outside bursts.</param>
/// <param name="RetentionBytes">The version's <c>retention_bytes</c>.</param>
/// <param name="KeptBytes">Its <see cref="RetainedWal"/>.</param>
/// <param name="WindowBytes">The checkpoint window, which outlasts the timer.</param>
/// <param name="TimerS">How long the version keeps WAL for an absent replica; infinite if it has no timer.</param>
/// <param name="OutcomeKind">The outcome.</param>
/// <param name="WritesStopped">Whether writes stopped for most of the outage, so that little WAL was missed.</param>
internal readonly record struct RegionTrial(
    int Scenario, double OutageS, double WriteBytesPerS, double RetentionBytes, double KeptBytes, double WindowBytes, double TimerS,
    OutcomeKind OutcomeKind, bool WritesStopped)
{
    internal double MissedOverRetention => OutageS * WriteBytesPerS / KeptBytes;

    internal bool IsTimedOut => OutageS >= TimerS && OutageS * WriteBytesPerS > WindowBytes;

    internal bool FormulaSaysCatchup => MissedOverRetention <= 1 && !IsTimedOut;

    internal bool FormulaIsRight => FormulaSaysCatchup == (OutcomeKind == OutcomeKind.CaughtUp);

    internal static OutcomeCounts Count(IEnumerable<RegionTrial> trials)
    {
        var counts = new long[OutcomeKinds.Count];
        foreach (var trial in trials)
        {
            counts[(int)trial.OutcomeKind]++;
        }

        return new(counts[0], counts[1], counts[2], counts[3]);
    }
}

/// <summary>What the formula needs of a scenario. It is not saved, because drawing a scenario again is cheap.</summary>
internal readonly record struct FormulaTerms(
    bool IsOnMap, double OutageS, double WriteBytesPerS, double RetentionBytes, double WindowBytes, double DeviceBytes, double TimerS)
{
    /// <summary>A map has the scenarios with an outage under one durability mode, because the modes differ too much to blend.</summary>
    internal static FormulaTerms[] Draw(SweepConfig config, ProtocolVersion? version, int count)
    {
        var drawn = new ScenarioBuffer(version is null ? config.CreateSource() : config.CreateSource(version));
        var mode = OneCluster.Fixed(config.Durability).Modes[0];
        var terms = new FormulaTerms[count];
        for (var scenario = 0; scenario < count; scenario++)
        {
            var weather = drawn.Draw(scenario).Weather;
            ref readonly var p = ref drawn.Parameters;
            terms[scenario] = new(
                weather.Outages > 0 && p.Durability == mode, weather.FirstOutageS, p.WriteRatePerS * p.EntryBytes, p.RetentionBytes,
                p.CheckpointWindowBytes, p.WalCapacityBytes, p.RetentionTimeS);
        }

        return terms;
    }
}

internal sealed record VersionRegions(ProtocolVersion Version, List<RegionTrial> Trials)
{
    /// <summary>A sweep tests the formula only if this share of it lies on each side of the line.</summary>
    private const double _leastSideShare = 0.01;

    private readonly ConcurrentDictionary<RetentionRange, List<RegionTrial>> _byRetention = [];

    /// <summary>The config's median <c>retention_time</c>; infinite if no outage reaches it.</summary>
    internal double TimerS { get; private init; }

    /// <summary>Whether the formula is mostly right on each side of its line. Reserving WAL at once takes a version past it.</summary>
    internal bool EndsAtFormula { get; } = Version.Retention != RetentionRule.ReservationsFromBreak
        && IsMostlyRight(Trials, whereWalFits: true) && IsMostlyRight(Trials, whereWalFits: false);

    /// <summary>A variant with a retention of its own does not.</summary>
    internal static bool UsesSweptRetention(ProtocolVersion version) => RetainedWal.FollowsSetting(version)
        && !(version is Variant variant && variant.Settings.ContainsKey(VolumeParameters.RetentionBytes));

    internal static VersionRegions Simulate(
        SweepConfig config, ProtocolVersion version, FormulaTerms[] swept, SavedTrials saved, CancellationToken stop)
    {
        var count = swept.Length;
        Ended[] SimulateAll() => [.. saved.Shared.First(count, config, version, stop).Select(EndOf)];

        var ends = saved.GetOrSimulate(new(Study.MapOfRegions, config, count, version), SimulateAll);
        var hasSettings = version is Variant { Settings.Count: > 0 };
        var own = hasSettings ? FormulaTerms.Draw(config, version, count) : swept;
        var trials = WithTerms(ends, own, version);
        return new(version, trials) { TimerS = MedianTimerS(config.Specs.For(version), trials) };
    }

    internal double ShareThat(Func<RegionTrial, bool> holds) => (double)Trials.Count(holds) / Trials.Count;

    internal List<RegionTrial> TrialsWith(RetentionRange? range)
    {
        bool IsInRange(RegionTrial trial) => trial.RetentionBytes >= range.FromBytes && trial.RetentionBytes <= range.ToBytes;
        return range is null || Trials.TrueForAll(IsInRange) ? Trials : _byRetention.GetOrAdd(range, _ => Trials.FindAll(IsInRange));
    }

    private static Ended EndOf(FinishedTrial trial)
    {
        var halfOutageS = trial.FirstOutageS / 2;
        var missedLittle = trial.Outcome.BacklogEntries < halfOutageS * trial.WriteRatePerS;
        return new(trial.OutcomeKind, WritesStopped: missedLittle && trial.Outcome.WithoutWritesS > halfOutageS);
    }

    private static List<RegionTrial> WithTerms(Ended[] ends, FormulaTerms[] ofVersion, ProtocolVersion version)
    {
        var hasTimer = version.Retention == RetentionRule.Holds;
        var trials = new List<RegionTrial>(ends.Length);
        for (var scenario = 0; scenario < ends.Length; scenario++)
        {
            var own = ofVersion[scenario];
            if (!own.IsOnMap)
            {
                continue;
            }

            var (kind, writesStopped) = ends[scenario];
            var keptBytes = RetainedWal.Bytes(version, own.RetentionBytes, own.WindowBytes, own.DeviceBytes);
            var timerS = hasTimer ? own.TimerS : double.PositiveInfinity;
            trials.Add(new(
                scenario, own.OutageS, own.WriteBytesPerS, own.RetentionBytes, keptBytes, own.WindowBytes, timerS, kind, writesStopped));
        }

        return trials;
    }

    private static double MedianTimerS(SpaceSpecs specs, List<RegionTrial> trials)
    {
        var isReached = trials.Exists(trial => trial.IsTimedOut);
        if (!isReached)
        {
            return double.PositiveInfinity;
        }

        // If the typical cluster has no timer, only the scenarios that have one count.
        var typicalS = new OneCluster(specs, [], MapChoice.Default).Specs.Support(VolumeParameters.RetentionTime).Min;
        var timersS = trials.Select(trial => trial.TimerS).Where(double.IsFinite);
        return double.IsFinite(typicalS) ? typicalS : RegionSample.Median([.. timersS]);
    }

    private static bool IsMostlyRight(List<RegionTrial> trials, bool whereWalFits)
    {
        bool IsOnSide(RegionTrial trial) => trial.MissedOverRetention <= 1 == whereWalFits;
        var onSide = trials.Count(IsOnSide);
        var right = trials.Count(trial => IsOnSide(trial) && trial.FormulaIsRight);
        return onSide >= _leastSideShare * trials.Count && right > onSide / 2;
    }

    internal readonly record struct Ended(OutcomeKind OutcomeKind, bool WritesStopped);
}
