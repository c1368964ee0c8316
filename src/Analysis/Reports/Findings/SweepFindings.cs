using System.Collections.Concurrent;
using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.ClusterMaps;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Deciding;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Regions;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>
/// The data from which the page and the slides are built: a sweep's counts, and the results of <c>ReportStudies</c>. Reading
/// it simulates nothing. For an unfinished sweep, it covers the finished parts.
/// </summary>
internal sealed record SweepFindings(SweepConfig Config, long Scenarios, SweepSummary Summary, SweepAccumulator Counts)
{
    /// <summary>The one sample on which the report compares designs.</summary>
    internal ScenarioSet First { get; init; } = new(Config, Count: 0);

    internal ScenarioSet Failovers => First.WithFailingPrimary(SafetyTest);

    /// <summary>Each shown version on <see cref="First"/> and <see cref="Failovers"/>, for the measures that the counts lack.</summary>
    internal Dictionary<ProtocolVersion, BothResults> Sampled { get; init; } = [];

    internal Dictionary<ProtocolVersion, CutOffTrials> CutOff { get; init; } = [];

    /// <summary>Null if primaries fail in the sweep itself.</summary>
    internal SafetyTest? SafetyTest { get; init; }

    internal SafetyCase Safety { get; init; } = new();

    /// <summary>The warning that the durability mode stops writes in most outages; null if it does not.</summary>
    internal string? StoppedWrites { get; init; }

    /// <summary>The answer's table. Null if this program cannot simulate one of the versions.</summary>
    internal DecidingFindings? Deciding { get; init; }

    /// <summary>V1.5 with a lag limit on <see cref="Failovers"/>, for the slide of lost writes. Null unless V1.5 loses some.</summary>
    internal ExperimentResult? WithLagLimit { get; init; }

    /// <summary>For a picture of the sample, a remark on the failures that only the whole sweep has. Empty if there are none.</summary>
    internal string[] BeyondSample
    {
        get
        {
            var shares = (Deciding?.BeyondSample ?? []).Select(
                one => $"{one.Key.Version.Label}, {one.Key.Harm.Heading} {one.Key.Harm.Text(one.Value)}").ToList();
            return shares.Count == 0 ? [] : [$"Too rare for this sample, but found in the whole sweep: {string.Join("; ", shares)}."];
        }
    }

    /// <summary>Whether V2 strands clearly more replicas if its rebuild shares a link with the writes.</summary>
    internal bool NeedsOwnLink => Deciding?.StrandingOnSharedLink?.Version.Base == ProtocolVersion.V2;

    /// <summary>The columns of the scorecard: the sweep's versions, with V1.5 patched and V2 recommended if the table has them.</summary>
    internal List<ProtocolVersion> Compared => Deciding is null
        ? Versions
        : [.. Deciding.Rows.Where(row => row.Kind is RowRole.AsConfigured or RowRole.Reference).Select(row => row.Version)];

    internal ProtocolVersion? Patched => Deciding?.Patched?.Version;

    internal Scores? Scores { get; init; }

    /// <summary>Null if the sweep has no map.</summary>
    internal RegionMap? RegionMap { get; init; }

    internal ClusterView? ClusterView { get; init; }

    internal RightChoice? RightChoice { get; init; }

    /// <summary>Null without results, or if another program defines the main version.</summary>
    internal LimitStudy? LimitStudy { get; init; }

    internal List<LimitEffect> LimitEffects { get; init; } = [];

    internal LimitEvidence? LimitEvidence { get; init; }

    /// <summary>Null unless the sweep has V2, and that needs at least one of the choices.</summary>
    internal OpenChoices? Choices { get; init; }

    /// <summary>The design that the answer says to build; null if it names none.</summary>
    internal ProtocolVersion? ToBuild { get; init; }

    /// <summary>Whether that is V2 recommended.</summary>
    internal bool RecommendsChoices => ToBuild is not null && ToBuild.Equals(Choices?.Recommended);

    /// <summary>Null if the answer compares no two versions whose rules we know.</summary>
    internal StepChart? Steps { get; init; }

    /// <summary>Caches what <see cref="VersionMeasure"/> finds in the counts. A verdict needs it for every pair of versions.</summary>
    internal ConcurrentDictionary<(Measure, ProtocolVersion), Total?> Totals { get; init; } = [];

    /// <summary>Why replicas did not recover; null if an earlier release counted the sweep.</summary>
    internal FailureCounts? Failures => Counts.Find<FailureCounts>();

    /// <summary>The share of all scenarios that a limit of the simulator cut off under a version.</summary>
    internal double ShareCutOff(ProtocolVersion version) => CutOff[version].All * ShareUnrecovered(version);

    /// <summary>The share of scenarios whose writes stop for over a minute only after the horizon.</summary>
    internal double ShareStoppingLater(ProtocolVersion version) => CutOff[version].StopsLater * ShareUnrecovered(version);

    internal double ShareOutOfEvents(ProtocolVersion version) => CutOff[version].ByEvents * ShareUnrecovered(version);

    /// <summary>Whether enough of a version's trials were cut off to matter.</summary>
    internal bool IsCutOff(ProtocolVersion version) => CutOff[version].Matter(ShareUnrecovered(version));

    /// <summary>For a version that this program cannot check, only a harm in the sweep itself decides.</summary>
    internal Kept Keeps(ProtocolVersion version, Promise promise)
    {
        if (Safety.Check?.ResultOf(version) is { } found)
        {
            return found.Keeps(promise);
        }

        var isHarmed = Promises.Has(Promises.OfWrites, promise) && VersionMeasure.Of(this, Measure.For(promise)!, version).Value > 0;
        return isHarmed ? Kept.No : Kept.Undecided;
    }

    /// <summary>The versions that the report shows, from the oldest to the newest.</summary>
    internal List<ProtocolVersion> Versions => [.. Config.Shown.OrderBy(ProtocolList.ReadingPlaceOf)];

    /// <summary>The version that the slides are about: another program's only protocol, or else V2, or else the newest.</summary>
    internal ProtocolVersion MainVersion => Versions.FindAll(version => !version.IsBuiltIn) is [var own]
        ? own
        : Versions.FindAll(version => version.Base == ProtocolVersion.V2).MinBy(version => version.IsVariant) ?? Versions[^1];

    internal string Noun => NounOf(Config);

    /// <summary>Whether <c>walsweep</c> knows every protocol of the sweep.</summary>
    internal bool CanRunAgain => Config.Protocols.All(version => version.IsBuiltIn);

    /// <summary>Those of some versions that a slide has room for, in their order: the main one, what to build, and the oldest.</summary>
    internal List<ProtocolVersion> OnSlides(List<ProtocolVersion> versions)
    {
        const int Most = 4;
        var chosen = versions.OrderBy(one => one != MainVersion).ThenBy(one => !one.Equals(ToBuild)).Take(Most).ToList();
        return versions.FindAll(chosen.Contains);
    }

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

    private double ShareUnrecovered(ProtocolVersion version) => (double)TotalsOf(version).CountOf(OutcomeKind.NotRecovered) / Scenarios;
}
