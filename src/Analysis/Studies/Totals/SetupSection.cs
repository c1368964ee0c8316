using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>The first slide: the question and its answer, the versions, and what was simulated.</summary>
internal static class SetupSection
{
    internal const string Id = "setup";

    private const string _usualQuestion = "When a replica falls behind, does it catch up?";

    /// <summary>A longer title of a config would crowd the slide.</summary>
    private const int _longestQuestion = 80;

    private static readonly (ProtocolVersion Version, string Words)[] _generations =
    [
        (ProtocolVersion.V1, "always rebuilds (full copy)"), (ProtocolVersion.V15, "replays WAL if kept"),
        (ProtocolVersion.V2, "replays WAL within limits"),
    ];

    internal static ReportSection Of(SweepFindings findings)
    {
        var config = findings.Config;
        var specs = config.Specs.For(findings.MainVersion);
        string Range(ParameterDefinition parameter) => RangeOf(specs, parameter);
        var shown = _generations.Where(one => findings.Versions.Exists(version => version.Origin == one.Version));
        var limits = JudgedLimit.Of(findings);
        string[][] verdicts = limits.Count == 0 ? [] : [["Verdict", string.Join("; ", JudgedLimit.ByVerdict(limits).Select(SayVerdict))]];
        List<string[]> rows =
        [
            .. shown.Select(one => new[] { one.Version.Label, one.Words }),
            .. verdicts,
            ["Outage", SayOutage(specs)],
            ["Failovers", SayFailovers(specs, isTested: findings.SafetyTest is { Obstacle: null })],
            ["Writes", $"{Range(VolumeParameters.WriteRate)}; replay {Range(VolumeParameters.CatchupRate)}"],
            ["Volume", $"{Range(RecoveryParameters.VolumeBytes)}; copy {Range(RecoveryParameters.RebuildRate)}"],
            ["Retention", $"{Range(VolumeParameters.RetentionBytes)}; WAL device {Range(VolumeParameters.WalCapacityBytes)}"],
            ["Durability", $"{string.Join(", ", config.Durability.Modes.Select(mode => Spelling.Of(mode)))}; {SayReplicas(specs)}"],
        ];
        var noun = findings.Scenarios == 1 ? findings.Noun : $"{findings.Noun}s";
        var compared = findings.Deciding?.Scenarios.Count ?? findings.Scenarios;
        var sample = compared < findings.Scenarios ? $"; comparisons use {NumberText.Count(compared)}" : "";
        var count = NumberText.SpokenCount(findings.Scenarios);
        var line = $"{count} {noun}{sample}. Assumed ranges. Config {config.Name}, seed {config.Seed}.";
        return ReportSection.Of(Id, new(Id, TitleOf(findings, limits), new WordTable([], rows), line)) with
        {
            Remarks = ["Every version gets the same scenarios.", $"{ConfigLock.FileName} in the results folder has every parameter."],
        };
    }

    /// <summary>A config's title can ask anything, so a slide with verdicts asks the question that they answer.</summary>
    private static string TitleOf(SweepFindings findings, List<JudgedLimit> limits)
    {
        if (limits.Count == 0)
        {
            return findings.Config.Title is { Length: <= _longestQuestion } and [.., '?'] ? findings.Config.Title : _usualQuestion;
        }

        var conditions = limits.Where(limit => limit.IsWanted).Select(limit => limit.Condition).ToList();
        var answer = conditions switch
        {
            [var only] => $"If it {only}",
            [.. var others, var last] => $"If it {string.Join(", ", others)}, or {last}",
            _ when limits.TrueForAll(limit => limit.Verdict == LimitVerdict.NotReached) => $"These {findings.Noun}s reach no limit",
            _ when limits.TrueForAll(limit => limit.Effect.Unjudged is not null) => "This sweep cannot tell",
            _ => "No limit is clearly worth it here",
        };
        return $"When should {findings.Limits!.Version.Label} rebuild a replica? {answer}";
    }

    private static string SayVerdict(List<JudgedLimit> alike)
    {
        var named = $"{DisplayText.Listed(alike.Select(limit => limit.Topic))} {(alike.Count == 1 ? "limit" : "limits")}";
        return alike[0].IsWanted ? $"{alike[0].Word} the {named}" : $"{named}: {alike[0].Word}";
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
    private static string RangeOf(SpaceSpecs specs, ParameterDefinition parameter)
    {
        var entryBytes = MapPlan.EntryBytesOf(parameter, specs, []);
        string TextOf(double value) => parameter.Unit == UnitKind.Duration
            ? NumberText.Duration(value)
            : SpecText.Brief(value * (entryBytes ?? 1), entryBytes is null ? parameter.Unit : UnitKind.ByteRate);
        var (least, most) = MapPlan.Range(specs, parameter);
        return least == most ? TextOf(least) : $"{TextOf(least)} – {TextOf(most)}";
    }
}
