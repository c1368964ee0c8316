using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>The first slide: what was simulated.</summary>
internal static class SetupSection
{
    internal const string Id = "setup";

    private static readonly (string Name, ParameterDefinition Parameter)[] _shown =
    [
        ("Outage", WeatherParameters.Outage), ("Write rate", VolumeParameters.WriteRate), ("Catch-up rate", VolumeParameters.CatchupRate),
        ("Volume", RecoveryParameters.VolumeBytes), ("Rebuild rate", RecoveryParameters.RebuildRate),
        ("WAL retention", VolumeParameters.RetentionBytes),
    ];

    internal static ReportSection Of(SweepFindings findings)
    {
        var config = findings.Config;
        var specs = config.Specs.For(findings.MainVersion);
        var noun = findings.Scenarios == 1 ? findings.Noun : $"{findings.Noun}s";
        var title = $"We simulated {Spoken(findings.Scenarios)} {noun} on clusters like these";
        List<string[]> rows = [.. _shown.Select(row => new[] { row.Name, RangeOf(specs, row.Parameter) })];
        var line = $"{SayReplicas(specs)}. Assumed ranges, not field data. Config {config.Name}, seed {config.Seed}.";
        return ReportSection.Of(Id, new(Id, title, new WordTable([], rows), line)) with
        {
            Remarks =
            [
                $"Writes are acknowledged under {VersionMeasure.ModesText(config.Durability.Modes)}.",
                "Every version gets the same scenarios.",
                $"{ConfigLock.FileName} in the results folder has every parameter.",
            ],
        };
    }

    private static string Spoken(long count)
    {
        const long Million = 1_000_000;
        return count % Million == 0 ? $"{NumberText.Count(count / Million)}\u00a0million" : NumberText.Count(count);
    }

    private static string SayReplicas(SpaceSpecs specs)
    {
        string[] words = ["no", "one", "two", "three", "four"];
        var (least, most) = specs.Support(VolumeParameters.Replicas);
        var count = least == most ? words[(int)most] : $"{words[(int)least]} to {words[(int)most]}";
        return $"A primary and {count} replica{(most == 1 ? "" : "s")}";
    }

    /// <summary>Rates are in bytes, if all entries have one size.</summary>
    private static string RangeOf(SpaceSpecs specs, ParameterDefinition parameter)
    {
        if (parameter == WeatherParameters.Outage && specs.Support(WeatherParameters.Outages).Max == 0)
        {
            return Units.None;
        }

        var entryBytes = MapPlan.EntryBytesOf(parameter, specs, []);
        string TextOf(double value) => parameter.Unit == UnitKind.Duration
            ? NumberText.Duration(value)
            : SpecText.Brief(value * (entryBytes ?? 1), entryBytes is null ? parameter.Unit : UnitKind.ByteRate);
        var (least, most) = MapPlan.Range(specs, parameter);
        return least == most ? TextOf(least) : $"{TextOf(least)} to {TextOf(most)}";
    }
}
