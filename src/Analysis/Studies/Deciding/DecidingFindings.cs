using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>The answer's one table. The terminal, the page, the files and the deck all show these rows.</summary>
/// <param name="Scenarios">What every row was simulated on.</param>
/// <param name="Rows">Each version as configured, followed by its changes.</param>
/// <param name="Advised">The version that gets the advice.</param>
internal sealed record DecidingFindings(ScenarioSet Scenarios, List<DecidingRow> Rows, ProtocolVersion Advised)
{
    /// <summary>Null if no row can be advised, or if the numbers cannot be trusted.</summary>
    internal DecidingRow? Advice { get; init; }

    /// <summary>What the <see cref="Advice"/> makes clearly worse.</summary>
    internal List<AdviceCost> AdviceCosts { get; init; } = [];

    /// <summary>V1.5 patched with the changes of the <see cref="Advice"/>. Null without either, or if they do not suit it.</summary>
    internal ExperimentResult? PatchedAsAdvised { get; init; }

    /// <summary>The row of V1.5 patched, whether the sweep lists it or not. Null if the table has none.</summary>
    internal DecidingRow? Patched => Rows.Find(row => PatchedV15.Is(row.Version));

    /// <summary>Where the advised version has its worst harm, as a sentence. Null if no finding explains that.</summary>
    internal string? Where { get; init; }

    /// <summary>The rebuild_rate that a shared link needs; empty if none is enough. Null unless the config's strands more.</summary>
    internal string? SharedLink { get; init; }

    /// <summary>The whole sweep's share of each harm that it found under a version, but that the sample lacks.</summary>
    internal Dictionary<(ProtocolVersion Version, Measure Harm), double> BeyondSample { get; init; } = [];

    /// <summary>The row of a shared link, if that strands clearly more replicas.</summary>
    internal DecidingRow? StrandingOnSharedLink => SharedLink is null ? null : Rows.Find(row => row.Kind == RowRole.SharedLink);

    /// <summary>The version as configured; null if the table lacks it.</summary>
    internal ExperimentResult? ResultOf(ProtocolVersion version) => Rows.Find(row => row.Version.Equals(version))?.Result;

    /// <summary>Whether a row shows the whole sweep's share, because "none" would hide a failure.</summary>
    internal bool IsBeyondSample(DecidingRow row, Measure measure) =>
        row.Changes.Count == 0 && BeyondSample.ContainsKey((row.Version, measure));

    /// <summary>A row's number, as the report gives it everywhere. Less is better.</summary>
    internal double ValueOf(DecidingRow row, Measure measure) =>
        IsBeyondSample(row, measure) ? BeyondSample[(row.Version, measure)] : row.Result[measure];

    /// <summary>The same for a version as configured; null if the table lacks it.</summary>
    internal double? ShareOf(ProtocolVersion version, Measure harm) =>
        Rows.Find(row => row.Version.Equals(version)) is { } row ? ValueOf(row, harm) : null;

    /// <summary>What a new design must beat: the version with its best settings, on the same hardware.</summary>
    internal DecidingRow Tuned(ProtocolVersion version)
    {
        var rows = Rows.FindAll(row => row.Version.Equals(version));
        return DecidingRows.BestOf(rows, RowRole.Settings) ?? rows[0];
    }

    /// <summary>The name of a <see cref="Tuned"/> row in a sentence, such as "V2 as advised".</summary>
    internal string NameOf(DecidingRow tuned) => tuned switch
    {
        { Changes: [] } => tuned.Version.Label,
        _ when tuned == Advice => $"{tuned.Version.Label} as advised",
        _ => $"{tuned.Version.Label} with its best settings",
    };

    /// <summary>The retention that a row sets, such as "17 GiB". Null unless that is its only change.</summary>
    internal static string? RetentionIn(DecidingRow row) =>
        row.Changes is [SettingChange { Spec: ConstantSpec } only] && only.Sets(VolumeParameters.RetentionBytes)
            ? SpecText.Spaced(only)
            : null;

    /// <summary>The numbers that are worse than those of the row's version as configured.</summary>
    internal IEnumerable<Measure> WorseIn(DecidingRow row) => Measure.OfAnswer
        .Where(measure => measure != Measure.PeakWal && RowRules.IsWorse(row.Result, ResultOf(row.Version)!, measure));
}
