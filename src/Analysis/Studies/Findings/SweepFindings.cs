using System.Collections.Concurrent;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>
/// A sweep's counts, and the lab that answers what they cannot. Each folder of studies adds its own results as extension members, which
/// simulate on first use. For an unfinished sweep, they cover the finished parts.
/// </summary>
internal class SweepFindings(SweepConfig config, long scenarios, SweepSummary summary, SweepAccumulator counts, Lab lab)
{
    internal SweepConfig Config => config;

    internal long Scenarios => scenarios;

    internal SweepSummary Summary => summary;

    internal SweepAccumulator Counts => counts;

    /// <summary>The sweep as far as it has got.</summary>
    internal SweepConfig Done { get; } = config.EndingAt(scenarios);

    /// <summary>The one sample on which the report compares designs.</summary>
    internal ScenarioSet First => Get(new SampleStudy(Done));

    /// <summary>The same sample with a failing primary: as the sweep has it, or else its safety test.</summary>
    internal ScenarioSet Failovers => SafetyTest switch
    {
        null => First.WithFailingPrimary(),
        var test => First with { IsSafetyTest = true, Count = test.Obstacle is null ? (int)test.Config.Count : 0 },
    };

    /// <summary>The sample with one failure of the primary each. A sweep in which primaries fail has none.</summary>
    internal SafetyTest? SafetyTest => Summary.HasFailover ? null : Get(new SafetyTestStudy(Done));

    /// <summary>Each shown version on <see cref="First"/> and <see cref="Failovers"/>, for the measures that the counts lack.</summary>
    internal Dictionary<ProtocolVersion, BothResults> Sampled => Get(new VersionStudy(this));

    internal Dictionary<ProtocolVersion, CutOffTrials> CutOff => Get(new CutOffStudy(this));

    /// <summary>Caches what <see cref="VersionMeasure"/> finds in the counts. A verdict needs it for every pair of versions.</summary>
    internal ConcurrentDictionary<(Measure, ProtocolVersion), Total?> Totals { get; } = [];

    /// <summary>Why replicas did not recover; null if an earlier release counted the sweep.</summary>
    internal FailureCounts? Failures => Counts.Find<FailureCounts>();

    /// <summary>The share of all scenarios that a limit of the simulator cut off under a version.</summary>
    internal double ShareCutOff(ProtocolVersion version) => CutOff[version].All * ShareUnrecovered(version);

    /// <summary>The share of scenarios whose writes stop for over a minute only after the horizon.</summary>
    internal double ShareStoppingLater(ProtocolVersion version) => CutOff[version].StopsLater * ShareUnrecovered(version);

    internal double ShareOutOfEvents(ProtocolVersion version) => CutOff[version].ByEvents * ShareUnrecovered(version);

    /// <summary>Whether enough of a version's trials were cut off to matter.</summary>
    internal bool IsCutOff(ProtocolVersion version) => CutOff[version].Matter(ShareUnrecovered(version));

    /// <summary>The versions that the report shows, from the oldest to the newest.</summary>
    internal List<ProtocolVersion> Versions => [.. Config.Protocols.OrderBy(ProtocolList.ReadingPlaceOf)];

    internal ProtocolVersion MainVersion => Config.MainVersion;

    internal string Noun => NounOf(Config);

    /// <summary>Whether <c>walsweep</c> knows every protocol of the sweep.</summary>
    internal bool CanRunAgain => Config.Protocols.All(version => version.IsBuiltIn);

    /// <summary>"Outage" if each scenario has exactly one.</summary>
    internal static string NounOf(SweepConfig config) => config.Specs.Support(WeatherParameters.Outages) == (1, 1) ? "outage" : "scenario";

    /// <summary>Whether no replica ever falls behind under a version.</summary>
    internal bool IsCalm(ProtocolVersion version) =>
        TotalsOf(version).CountOf(OutcomeKind.CaughtUp) == TotalsOf(version).TrialCount && TotalsOf(version).RecoveryS.Count == 0;

    internal int IndexOf(ProtocolVersion version) => Config.Protocols.ToList().IndexOf(version);

    internal ProtocolTotals TotalsOf(ProtocolVersion version) => Counts.TotalsOf(IndexOf(version));

    internal MapCounts? MapOf(string name) => Counts.Maps.FirstOrDefault(map => map.Map.Name == name);

    internal bool IsComplete => Scenarios == Config.Count;

    internal SweepCommands Commands => SweepCommands.OnPage(Config) with { Scenarios = Scenarios };

    /// <inheritdoc cref="Lab.Get"/>
    internal virtual TResult Get<TResult>(IStudy<TResult> study) => lab.Get(study);

    private double ShareUnrecovered(ProtocolVersion version) => (double)TotalsOf(version).CountOf(OutcomeKind.NotRecovered) / Scenarios;
}

/// <summary>Simulates each shown version on the report's sample, as it is and with a failing primary.</summary>
internal sealed record VersionStudy(SweepFindings Findings) : IStudy<Dictionary<ProtocolVersion, BothResults>>
{
    public Dictionary<ProtocolVersion, BothResults> Run(Lab lab) => Findings.Versions.ToDictionary(
        version => version, version => new BothResults(lab.ResultOf(version, Findings.First), lab.ResultOf(version, Findings.Failovers)));
}
