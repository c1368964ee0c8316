using System.Collections.Concurrent;
using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.ClusterMaps;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Knobs;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Steps;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Reports;

/// <summary>
/// The data from which the answer and all sections are built, on several threads. For an unfinished sweep, it covers the finished
/// parts.
/// </summary>
internal sealed record SweepFindings(SweepConfig Config, long Scenarios, SweepSummary Summary, SweepAccumulator Counts)
{
    private readonly ConcurrentDictionary<string, Lazy<MapBoundary?>> _catchupLimits = [];

    // Lazy, so that a null result is cached too.
    private readonly Lazy<SettingFindings?> _settings = new(() => SettingFindings.Of(Config.Protocols, Counts.Maps));
    private IReadOnlyList<BoundaryVerdict>? _verdicts;
    private List<ComparedPair>? _pairs;
    private SafetyCase? _safety;
    private List<BoundaryRow>? _rows;
    private OpenChoices? _choices;
    private RegionCharts? _regions;
    private bool _hasChoices;
    private object? _safetyLock, _rowsLock, _choicesLock, _regionsLock;

    private readonly Lazy<LimitsOfSweep> _analyticLimits = new(() => new LimitsOfSweep(Config));

    /// <summary>A typical scenario for each cell of a map, found when first needed, on any thread.</summary>
    internal TypicalScenarios Typical => Extra.Typical.Value;

    /// <summary>The hover line with the command that replays a cell's typical scenario. Its values are scenario numbers.</summary>
    internal CellField ReplayField(int protocolIndex) => new(
        "typical", $"{Commands.Replay} --scenario ", $" --protocol {Config.Protocols[protocolIndex].Name}", IsCommand: true,
        TypicalScenarios.Has(Config.Protocols[protocolIndex]) ? Typical.None : "");

    /// <summary>A cell's value for <see cref="ReplayField"/>; empty if it has no typical scenario.</summary>
    internal string ReplayValue(MapCounts map, int protocolIndex, int x, int y) =>
        $"{Typical.Of(map.Map).ScenarioOf(protocolIndex, x, y, map.Kinds.CellAt(protocolIndex, x, y).Dominant)}";

    /// <summary>The boundaries of V2 that the sweep crosses; none if an earlier release counted it.</summary>
    internal IReadOnlyList<BoundaryVerdict> Verdicts => LazyInitializer.EnsureInitialized(ref _verdicts, JudgeBoundaries);

    internal ExtraTrials Extra { get; init; } = new(Config, Counts, new(), CancellationToken.None);

    /// <inheritdoc cref="ChartedScenarios.For"/>
    internal ChartedScenarios? Charted => Extra.Charted.Value;

    /// <summary>Null without results, or if another program defines the main version.</summary>
    internal LimitStudy? LimitStudy =>
        Scenarios == 0 ? null : field ??= LimitStudy.For(Config.EndingAt(Scenarios), Extra.Saved, Extra.Stop);

    internal ClusterViews ClusterViews => Extra.ClusterMaps.Value;

    /// <inheritdoc cref="RightChoice.Of"/>
    internal RightChoice? RightChoice =>
        LimitStudy is { } study ? field ??= RightChoice.Of(Config, study.Version, study.Remedies.Settings, Extra.Saved, Extra.Stop) : null;

    /// <summary>The charts of V2's boundaries, which the page and the slides share.</summary>
    internal List<BoundaryRow> BoundaryRows => LazyInitializer.EnsureInitialized(ref _rows, ref _rowsLock, () => LimitRows.Of(this));

    /// <inheritdoc cref="OpenChoices.Simulate"/>
    internal OpenChoices? Choices =>
        LazyInitializer.EnsureInitialized(ref _choices, ref _hasChoices, ref _choicesLock, () => OpenChoices.Simulate(this));

    /// <summary>Null without results.</summary>
    internal RegionCharts? Regions =>
        Scenarios == 0 ? null : LazyInitializer.EnsureInitialized(ref _regions, ref _regionsLock, () => new(this));

    /// <summary>What the answer needs and stored counts lack.</summary>
    internal DesignTrials FirstTrials => field ??= new(Config.EndingAt(Scenarios), Config.Shown, Extra.Saved, Extra.Stop);

    /// <summary>Runs the trials that every answer needs, so that its conditions only read results.</summary>
    internal void SimulateForAnswer()
    {
        _ = Safety;
        foreach (var version in Versions)
        {
            CutOffOf(version);
        }
    }

    /// <summary>The steps from the older of two versions to the newer.</summary>
    internal StepWalk? WalkBetween(ProtocolVersion one, ProtocolVersion other)
    {
        var pair = Versions.Intersect([one, other]).ToList();
        return StepWalk.Between(Config.EndingAt(Scenarios), pair[0], pair[1], Extra.Saved, Extra.Stop);
    }

    /// <summary>Null if primaries fail in the sweep itself.</summary>
    internal SafetyTest? SafetyTest => Summary.HasFailover ? null : Extra.SafetyTest.Value;

    internal SafetyCase Safety
    {
        get => LazyInitializer.EnsureInitialized(ref _safety, ref _safetyLock, () => SafetyCase.Of(this));
        init => _safety = value;
    }

    /// <summary>Caches <see cref="VersionMeasure.Tested"/>, which a verdict needs for every pair of versions.</summary>
    internal ConcurrentDictionary<ProtocolVersion, SafetyCounts> Tested { get; } = [];

    /// <summary>Why replicas did not recover; null if an earlier release counted the sweep.</summary>
    internal FailureCounts? Failures => Counts.Find<BoundaryCounts>()?.Failures;

    /// <summary>How often versions are behind the recovery limit; null if no scenario has one, or an earlier release counted.</summary>
    internal RecoveryLimitCounts? RecoveryLimit => Counts.Find<RecoveryLimitCounts>() is { WithLimit: > 0 } counts ? counts : null;

    /// <summary>What the values of settings cost; null if no setting varies.</summary>
    internal SettingFindings? Settings => _settings.Value;

    internal List<ComparedPair> Pairs => LazyInitializer.EnsureInitialized(ref _pairs, () => ComparedPair.All(this));

    /// <summary>Simulates again, unless too few replicas are unrecovered for it to matter.</summary>
    internal CutOffTrials CutOffOf(ProtocolVersion version) =>
        TotalsOf(version).CountOf(Fate.NotRecovered) < CutOffTrials.LeastShare * Scenarios ? default : Extra.CutOffOf(version, Scenarios);

    /// <summary>The share of all scenarios that a limit of the simulator cut off under a version.</summary>
    internal double ShareCutOff(ProtocolVersion version) => CutOffOf(version).All * ShareUnrecovered(version);

    internal double ShareOutOfEvents(ProtocolVersion version) => CutOffOf(version).ByEvents * ShareUnrecovered(version);

    /// <summary>Whether enough of a version's trials were cut off to matter.</summary>
    internal bool IsCutOff(ProtocolVersion version) => CutOffOf(version).Matter(ShareUnrecovered(version));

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

    internal int IndexOf(ProtocolVersion version) => Config.Protocols.ToList().IndexOf(version);

    internal ProtocolTotals TotalsOf(ProtocolVersion version) => Counts.TotalsOf(IndexOf(version));

    internal MapCounts? MapOf(string name) => Counts.Maps.FirstOrDefault(map => map.Map.Name == name);

    /// <summary>
    /// The catch-up limit on a map, found when first needed; null if the map has none (<see cref="MapBoundary.Of"/>).
    /// </summary>
    internal MapBoundary? CatchupLimitOf(MapCounts map) =>
        _catchupLimits.GetOrAdd(map.Map.Name, _ => new(() => MapBoundary.Of(map, Config.Protocols, _analyticLimits.Value))).Value;

    internal bool IsComplete => Scenarios == Config.Count;

    internal string NameAndProgress =>
        IsComplete ? Config.Name : $"{Config.Name} ({NumberText.Count(Scenarios)} of {NumberText.Count(Config.Count)} scenarios done)";

    internal SweepCommands Commands => SweepCommands.OnPage(Config) with { Scenarios = Scenarios };

    private List<BoundaryVerdict> JudgeBoundaries()
    {
        var charted = Charted;
        if (charted is null)
        {
            return [];
        }

        var boundaries = V2Boundary.FindAll(charted.Counts, charted.Config);
        return [.. boundaries.Select(boundary => new BoundaryVerdict(boundary, charted.Config))];
    }

    private double ShareUnrecovered(ProtocolVersion version) => (double)TotalsOf(version).CountOf(Fate.NotRecovered) / Scenarios;
}

/// <summary>What the values of settings cost, under V2 or the sweep's only version (<c>Main</c>).</summary>
/// <remarks><c>MostTelling</c> is the pair that matters most among those with choices to compare, if any.</remarks>
internal sealed record SettingFindings(int Main, ProtocolVersion Version, IReadOnlyList<MapCounts> Maps,
    IReadOnlyList<KnobSettings> Varied, IReadOnlyList<KnobPair> Pairs, KnobPair? MostTelling)
{
    /// <summary>Null if the sweep varies no setting that the version reads, or has several versions without V2.</summary>
    internal static SettingFindings? Of(IReadOnlyList<ProtocolVersion> versions, IReadOnlyList<MapCounts> maps)
    {
        var unread = versions is [{ Rules: { ReservesToBreakEven: true, ReplaysToBreakEven: true } }] ? FourChoices.UnreadSettings : [];
        bool IsRead(MapQuantity quantity) => unread.All(setting => setting.Column != quantity.Axis.Column);
        MapCounts[] settingMaps = [.. maps.Where(map => map.Map.IsOfKnobs && IsRead(map.Map.X) && IsRead(map.Map.Y))];
        var main = versions.Count == 1 ? 0 : versions.ToList().IndexOf(ProtocolVersion.V2);
        if (settingMaps.Length == 0 || main < 0)
        {
            return null;
        }

        var varied = KnobSettings.Of(settingMaps);
        KnobPair[] pairs = [.. settingMaps.Select(map => KnobPair.Of(map, main))];
        double Spread(Knob knob) => varied.First(settings => settings.Knob.Axis.Column == knob.Axis.Column).SpreadOf(main);
        return new(
            main, versions[main], settingMaps, varied, pairs,
            pairs.Where(pair => pair.Compared.Count > 1).MaxBy(pair => pair.Knobs.Sum(Spread)));
    }
}
