using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Regions;

/// <summary>The formula's terms in one trial, and its outcome.</summary>
/// <param name="Scenario">Its number in the sweep.</param>
/// <param name="OutageS">The first outage.</param>
/// <param name="WriteBytesPerS">The write rate outside bursts.</param>
/// <param name="SweptRetentionBytes">The sweep's retention, which a variant may replace.</param>
/// <param name="RetentionBytes">The version's own retention, capped by the WAL device.</param>
/// <param name="TimerS">How long the version keeps WAL for an absent replica; infinite if it has no timer.</param>
/// <param name="Fate">The outcome.</param>
/// <param name="WritesStopped">Whether writes stopped for most of the outage, so that little WAL was missed.</param>
internal sealed record RegionTrial(
    int Scenario, double OutageS, double WriteBytesPerS, double SweptRetentionBytes, double RetentionBytes, double TimerS, Fate Fate,
    bool WritesStopped)
{
    internal double MissedOverRetention => OutageS * WriteBytesPerS / RetentionBytes;

    internal bool FormulaSaysCatchup => MissedOverRetention <= 1 && OutageS < TimerS;

    internal bool FormulaIsRight => FormulaSaysCatchup == (Fate == Fate.CaughtUp);
}

/// <summary>How some trials ended.</summary>
internal sealed record OutcomeCounts(int CaughtUp, int Rebuilt, int NotRecovered)
{
    internal int Total => CaughtUp + Rebuilt + NotRecovered;

    internal double CaughtUpShare => (double)CaughtUp / Total;

    internal double NotRecoveredShare => (double)NotRecovered / Total;

    internal static OutcomeCounts Count(List<RegionTrial> trials)
    {
        var caughtUp = trials.Count(trial => trial.Fate == Fate.CaughtUp);
        var notRecovered = trials.Count(trial => trial.Fate == Fate.NotRecovered);
        return new(caughtUp, trials.Count - caughtUp - notRecovered, notRecovered);
    }
}

/// <summary>One version's trials in a <see cref="RegionSample"/>.</summary>
internal sealed record VersionRegions(ProtocolVersion Version, List<RegionTrial> Trials)
{
    /// <summary>A title states the formula only if it is right this often.</summary>
    private const double _leastRightShare = 0.9;

    /// <summary>A sweep tests the formula only if this share of it lies on each side of the line.</summary>
    private const double _leastSideShare = 0.01;

    internal OutcomeCounts Outcomes { get; } = OutcomeCounts.Count(Trials);

    internal double RightShare => ShareThat(trial => trial.FormulaIsRight);

    /// <summary>V1 and some variants do not use the sweep's retention.</summary>
    internal bool HasOwnRetention => Version.Retention == RetentionRule.CheckpointOnly
        || (Version is Variant variant && variant.Settings.ContainsKey(VolumeParameters.RetentionBytes));

    internal bool HasTimer => Trials.Exists(trial => trial.OutageS >= trial.TimerS);

    /// <summary>If nearly all scenarios lie on one side of the line, a high score proves nothing. So each side must agree too.</summary>
    internal bool FollowsFormula =>
        RightShare >= _leastRightShare && IsMostlyRight(whereWalFits: true) && IsMostlyRight(whereWalFits: false);

    internal static VersionRegions Simulate(
        SweepConfig config, ProtocolVersion version, int count, SavedTrials saved, CancellationToken stop)
    {
        Ended[] SimulateAll() => [.. saved.Shared.First(count, config, version, stop).Select(EndOf)];

        var settings = version is Variant ? $"{version.Rules} {Design.Of(version).SettingsKey}" : "";
        var ends = saved.ListOf("the map of regions", config, $"{version.Name} {settings} {count}", SimulateAll);
        return new(version, WithTerms(ends, config, version));
    }

    internal double ShareThat(Func<RegionTrial, bool> holds) => (double)Trials.Count(holds) / Trials.Count;

    private static Ended EndOf(FinishedTrial trial)
    {
        var halfOutageS = trial.FirstOutageS / 2;
        var missedLittle = trial.Outcome.BacklogEntries < halfOutageS * trial.WriteRatePerS;
        return new(trial.Fate, WritesStopped: missedLittle && trial.Outcome.BlockedS + trial.Outcome.UnavailableS > halfOutageS);
    }

    /// <summary>Adds the formula's terms. They are not saved, because drawing a scenario again is cheap.</summary>
    private static List<RegionTrial> WithTerms(Ended[] ends, SweepConfig config, ProtocolVersion version)
    {
        var swept = new ScenarioBuffer(config.CreateSource());
        var ofVariant = version is Variant ? new ScenarioBuffer(config.CreateSource(version)) : null;
        var hasTimer = version.Retention == RetentionRule.Holds;
        var keepsNoWal = version.Retention == RetentionRule.CheckpointOnly;
        var trials = new List<RegionTrial>(ends.Length);
        for (var scenario = 0; scenario < ends.Length; scenario++)
        {
            var (fate, writesStopped) = ends[scenario];
            if (swept.Draw(scenario).Weather.Outages == 0)
            {
                continue;
            }

            ref var own = ref (ofVariant?.Draw(scenario) ?? swept).Parameters;
            var retentionBytes = Math.Min(keepsNoWal ? own.CheckpointWindowBytes : own.RetentionBytes, own.WalCapacityBytes);
            var timerS = hasTimer ? own.RetentionTimeS : double.PositiveInfinity;
            trials.Add(new(
                scenario, swept.Weather.FirstOutageS, own.WriteRatePerS * own.EntryBytes, swept.Parameters.RetentionBytes, retentionBytes,
                timerS, fate, writesStopped));
        }

        return trials;
    }

    private bool IsMostlyRight(bool whereWalFits)
    {
        var side = Trials.FindAll(trial => trial.MissedOverRetention <= 1 == whereWalFits);
        return side.Count >= _leastSideShare * Trials.Count && side.Count(trial => trial.FormulaIsRight) > side.Count / 2;
    }

    private readonly record struct Ended(Fate Fate, bool WritesStopped);
}
