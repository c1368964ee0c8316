using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Regions;

/// <summary>The formula's terms in one trial, and its outcome. A struct, because a report has over 100,000.</summary>
/// <param name="Scenario">Its number in the sweep.</param>
/// <param name="OutageS">The first outage.</param>
/// <param name="WriteBytesPerS">The write rate outside bursts.</param>
/// <param name="SweptRetentionBytes">The sweep's retention, which a variant may replace.</param>
/// <param name="RetentionBytes">The version's own retention, capped by the WAL device.</param>
/// <param name="TimerS">How long the version keeps WAL for an absent replica; infinite if it has no timer.</param>
/// <param name="Fate">The outcome.</param>
/// <param name="WritesStopped">Whether writes stopped for most of the outage, so that little WAL was missed.</param>
internal readonly record struct RegionTrial(
    int Scenario, double OutageS, double WriteBytesPerS, double SweptRetentionBytes, double RetentionBytes, double TimerS, Fate Fate,
    bool WritesStopped)
{
    internal double MissedOverRetention => OutageS * WriteBytesPerS / RetentionBytes;

    internal bool FormulaSaysCatchup => MissedOverRetention <= 1 && OutageS < TimerS;

    internal bool FormulaIsRight => FormulaSaysCatchup == (Fate == Fate.CaughtUp);
}

/// <summary>What the formula needs of a scenario. It is not saved, because drawing a scenario again is cheap.</summary>
internal readonly record struct FormulaTerms(
    bool HasOutage, double OutageS, double WriteBytesPerS, double RetentionBytes, double WindowBytes, double DeviceBytes, double TimerS)
{
    internal static FormulaTerms[] Draw(ScenarioSource source, int count)
    {
        var drawn = new ScenarioBuffer(source);
        var terms = new FormulaTerms[count];
        for (var scenario = 0; scenario < count; scenario++)
        {
            var weather = drawn.Draw(scenario).Weather;
            ref readonly var p = ref drawn.Parameters;
            terms[scenario] = new(
                weather.Outages > 0, weather.FirstOutageS, p.WriteRatePerS * p.EntryBytes, p.RetentionBytes, p.CheckpointWindowBytes,
                p.WalCapacityBytes, p.RetentionTimeS);
        }

        return terms;
    }
}

/// <summary>How some trials ended.</summary>
internal sealed record OutcomeCounts(int CaughtUp, int Rebuilt, int NotRecovered)
{
    internal int Total => CaughtUp + Rebuilt + NotRecovered;

    internal double CaughtUpShare => (double)CaughtUp / Total;

    internal double NotRecoveredShare => (double)NotRecovered / Total;

    internal static OutcomeCounts Count(List<RegionTrial> trials)
    {
        var caughtUp = 0;
        var notRecovered = 0;
        foreach (var trial in trials)
        {
            caughtUp += trial.Fate == Fate.CaughtUp ? 1 : 0;
            notRecovered += trial.Fate == Fate.NotRecovered ? 1 : 0;
        }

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

    internal bool HasTimer => double.IsFinite(TimerS);

    /// <summary>The median <c>retention_time</c>; infinite if no outage reaches it.</summary>
    internal double TimerS { get; } = MedianTimerS(Trials);

    /// <summary>If nearly all scenarios lie on one side of the line, a high score proves nothing. So each side must agree too.</summary>
    internal bool FollowsFormula =>
        RightShare >= _leastRightShare && IsMostlyRight(whereWalFits: true) && IsMostlyRight(whereWalFits: false);

    internal static VersionRegions Simulate(
        SweepConfig config, ProtocolVersion version, FormulaTerms[] swept, SavedTrials saved, CancellationToken stop)
    {
        var count = swept.Length;
        Ended[] SimulateAll() => [.. saved.Shared.First(count, config, version, stop).Select(EndOf)];

        var settings = version is Variant ? $"{version.Rules} {Design.Of(version).SettingsKey}" : "";
        var ends = saved.GetOrSimulate("the map of regions", config, $"{version.Name} {settings} {count}", SimulateAll);
        var hasSettings = version is Variant { Settings.Count: > 0 };
        var own = hasSettings ? FormulaTerms.Draw(config.CreateSource(version), count) : swept;
        return new(version, WithTerms(ends, swept, own, version));
    }

    internal double ShareThat(Func<RegionTrial, bool> holds) => (double)Trials.Count(holds) / Trials.Count;

    private static Ended EndOf(FinishedTrial trial)
    {
        var halfOutageS = trial.FirstOutageS / 2;
        var missedLittle = trial.Outcome.BacklogEntries < halfOutageS * trial.WriteRatePerS;
        return new(trial.Fate, WritesStopped: missedLittle && trial.Outcome.BlockedS + trial.Outcome.UnavailableS > halfOutageS);
    }

    private static List<RegionTrial> WithTerms(Ended[] ends, FormulaTerms[] swept, FormulaTerms[] ofVersion, ProtocolVersion version)
    {
        var hasTimer = version.Retention == RetentionRule.Holds;
        var trials = new List<RegionTrial>(ends.Length);
        for (var scenario = 0; scenario < ends.Length; scenario++)
        {
            var own = ofVersion[scenario];
            if (!own.HasOutage)
            {
                continue;
            }

            var (fate, writesStopped) = ends[scenario];
            var retentionBytes = RetainedWal.Bytes(version, own.RetentionBytes, own.WindowBytes, own.DeviceBytes);
            var timerS = hasTimer ? own.TimerS : double.PositiveInfinity;
            var sweptBytes = swept[scenario].RetentionBytes;
            trials.Add(new(scenario, own.OutageS, own.WriteBytesPerS, sweptBytes, retentionBytes, timerS, fate, writesStopped));
        }

        return trials;
    }

    private static double MedianTimerS(List<RegionTrial> trials)
    {
        var isReached = trials.Exists(trial => trial.OutageS >= trial.TimerS);
        if (!isReached)
        {
            return double.PositiveInfinity;
        }

        var timersS = trials.ConvertAll(trial => trial.TimerS);
        return RegionSample.Median(timersS.FindAll(double.IsFinite));
    }

    private bool IsMostlyRight(bool whereWalFits)
    {
        bool IsOnSide(RegionTrial trial) => trial.MissedOverRetention <= 1 == whereWalFits;
        var onSide = Trials.Count(IsOnSide);
        var right = Trials.Count(trial => IsOnSide(trial) && trial.FormulaIsRight);
        return onSide >= _leastSideShare * Trials.Count && right > onSide / 2;
    }

    internal readonly record struct Ended(Fate Fate, bool WritesStopped);
}
