using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>The last slide: the versions, and what was simulated.</summary>
internal static class SetupSection
{
    internal const string Id = "setup";

    private static readonly (ProtocolVersion Version, string Words)[] _generations =
    [
        (ProtocolVersion.V1, "always rebuilds (full copy)"), (ProtocolVersion.V15, "replays WAL if it is still there"),
        (ProtocolVersion.V2, "explicit reservation or rebuild; lineage-first promotion"),
    ];

    internal static ReportSection Of(SweepFindings findings)
    {
        var config = findings.Config;
        var specs = config.Specs.For(findings.MainVersion);
        string Range(ParameterDefinition parameter) => RangeOf(specs, parameter);
        List<string[]> rows =
        [
            .. VersionRows(findings),
            ["Outage", SayOutage(specs)],
            ["Failovers", SayFailovers(specs, isTested: findings.SafetyTest is { Obstacle: null })],
            ["Writes", $"{Range(VolumeParameters.WriteRate)}; replay {Range(VolumeParameters.CatchupRate)}"],
            ["Volume", $"{Range(RecoveryParameters.VolumeBytes)}; copy {Range(RecoveryParameters.RebuildRate)}"],
            ["Retention", $"{Range(VolumeParameters.RetentionBytes)}; WAL device {Range(VolumeParameters.WalCapacityBytes)}"],
            ["Durability", $"{string.Join(", ", config.Durability.Modes.Select(mode => Spelling.Of(mode)))}; {SayReplicas(specs)}"],
        ];
        var noun = findings.Scenarios == 1 ? findings.Noun : $"{findings.Noun}s";
        var compared = findings.Deciding?.Scenarios.Count ?? findings.Scenarios;
        var sample = compared < findings.Scenarios ? $"; comparisons use the first {NumberText.Count(compared)}" : "";
        var title = $"We simulated {NumberText.SpokenCount(findings.Scenarios)} {noun}{sample}";
        var line = $"Assumed ranges, from the config “{config.Name}” with seed {config.Seed}.";
        return ReportSection.Of(Id, new(Id, title, new WordTable([], rows), line)) with
        {
            Remarks = ["Every version gets the same scenarios.", $"{ConfigLock.FileName} in the results folder has every parameter."],
        };
    }

    private static IEnumerable<string[]> VersionRows(SweepFindings findings)
    {
        foreach (var (generation, words) in _generations.Where(one => findings.Versions.Exists(version => version.Origin == one.Version)))
        {
            yield return [generation.Label, words];
            if (generation == ProtocolVersion.V15 && findings.Patched is { } patched)
            {
                var streaming = findings.Config.Specs.Streams(patched) ? "streaming, " : "";
                yield return [patched.Label, $"safe failover, {streaming}no WAL timer"];
            }
        }
    }

    private static string SayOutage(SpaceSpecs specs)
    {
        if (specs.Support(WeatherParameters.Outages).Max > 0)
        {
            return $"{RangeOf(specs, WeatherParameters.Outage)}{SayCorrelation(specs)}";
        }

        var losesPrimary = specs.Support(WeatherParameters.PrimaryLosses).Max > 0;
        return losesPrimary ? $"{RangeOf(specs, WeatherParameters.PrimaryLoss)}, of the primary" : Units.None;
    }

    private static string SayFailovers(SpaceSpecs specs, bool isTested) => specs.Support(WeatherParameters.PrimaryLosses) switch
    {
        (_, 0) => isTested ? "tested separately" : "none",
        (0, _) => "in some scenarios",
        _ => "in every scenario",
    };

    /// <summary>Outages of all replicas cause most lost writes and stalls, so their share is a main assumption.</summary>
    private static string SayCorrelation(SpaceSpecs specs)
    {
        var (least, most) = specs.Support(WeatherParameters.CorrelatedProbability);
        var canHitSeveral = specs.Support(VolumeParameters.Replicas).Max > 1;
        return canHitSeveral && most > 0 ? $"; {(least < most ? "up to " : "")}{NumberText.Percent(most)} hit all replicas" : "";
    }

    private static string SayReplicas(SpaceSpecs specs)
    {
        var (least, most) = specs.Support(VolumeParameters.Replicas);
        var count = least == most ? $"{most}" : $"{least}–{most}";
        return $"{count} replica{(most == 1 ? "" : "s")}";
    }

    /// <summary>Rates are in bytes, if all entries have one size.</summary>
    internal static string RangeOf(SpaceSpecs specs, ParameterDefinition parameter)
    {
        if (specs[parameter] is AutoSpec auto)
        {
            return auto.Text;
        }

        var entryBytes = MapPlan.EntryBytesOf(parameter, specs, []);
        string TextOf(double value) => parameter.Unit == UnitKind.Duration
            ? NumberText.Duration(value)
            : SpecText.Brief(value * (entryBytes ?? 1), entryBytes is null ? parameter.Unit : UnitKind.ByteRate);
        var (least, most) = MapPlan.Range(specs, parameter);
        return least == most ? TextOf(least) : $"{TextOf(least)} – {TextOf(most)}";
    }
}
