using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>The answer's table with all its rows, for the page and its file.</summary>
internal static class DecidingSection
{
    internal const string Id = "deciding", SweptMark = "†";

    private const string _worseMark = "!";

    private static readonly string[] _guide =
    [
        "An indented row is the version above it with these changes to your config.",
        "\"No rebuild\" means that every replica recovers, and none is rebuilt. A stall is time in which writes cannot be committed.",
        "The recovery time is that of a scenario's slowest replica. Peak WAL is the most in this sample; more scenarios can need more.",
        $"{PatchedV15.Definition} Any version could have these.",
        "On a shared link, the writes that are streamed during a copy take their bandwidth from rebuild_rate.",
    ];

    internal static ReportSection Of(SweepFindings findings)
    {
        var section = new ReportSection(Id, "What decides this?") { Display = SectionDisplay.AsAnswer };
        if (findings.Deciding is not { } deciding)
        {
            return section with { Paragraphs = [SayObstacle(findings)], KeptFiles = [$"{Id}.csv"] };
        }

        ReportCommand CommandOf(DecidingRow row) =>
            new(RowText.Description(row), SweepCommands.LineOf(RowText.Command(row, findings.Commands, deciding.Scenarios.Count)));

        var notSwept = deciding.Rows.Where(row => row.Changes.Count > 0 || !findings.Config.Protocols.Contains(row.Version));
        return section with
        {
            Tables = [Table(deciding) with { IsStackedOnPhones = true }],
            Remarks = [.. Legend(deciding)],
            Guide = _guide,
            Commands = [.. notSwept.Select(CommandOf).Where(command => command.Line.Length > 0)],
        };
    }

    /// <summary>The columns that people see. Lost writes get one only if a row has any.</summary>
    internal static List<Measure> ShownColumns(DecidingFindings deciding)
    {
        var hasLosses = deciding.Rows.Exists(row => deciding.ValueOf(row, Measure.Lost) > 0);
        return [.. Measure.OfAnswer.Where(measure => hasLosses || measure != Measure.Lost)];
    }

    /// <summary>The answer is the first table that people see, so it spells out what a write stall is.</summary>
    internal static string HeadingOf(Measure column) => column == Measure.WriteStall ? "stalls over 1\u00a0min" : column.Heading;

    /// <summary>Null unless one of these rows has the mark.</summary>
    internal static string? ExplainSweptMark(DecidingFindings deciding, List<DecidingRow> rows) =>
        rows.Exists(row => Measure.OfAnswer.Any(measure => deciding.IsBeyondSample(row, measure)))
        ? $"{SweptMark} marks the whole sweep's share of a failure too rare for the sample. Other rows may have it too."
        : null;

    /// <summary>A number of the table.</summary>
    internal static ReportCell Cell(DecidingFindings deciding, DecidingRow row, Measure measure)
    {
        var result = row.Result;
        var isSwept = deciding.IsBeyondSample(row, measure);
        var fallsBehind = isSwept || result[Measure.CompletedRecovery] > 0 || result[Measure.NoRebuild] > 0;
        var isOfRecovery = measure == Measure.NoRebuild || measure == Measure.NotRecovered || measure == Measure.RecoveryP99;
        var shown = isSwept ? measure.Shown(deciding.ValueOf(row, measure)) : result.Shown(measure).Value;
        var value = isOfRecovery && !fallsBehind ? double.NaN : shown;
        return TableCells.Number(value, $"{measure.Format(value)}{(isSwept ? SweptMark : "")}");
    }

    internal static string SayObstacle(SweepFindings findings)
    {
        var external = findings.Config.Protocols.FirstOrDefault(version => version.Record is not null);
        var reason = external is null
            ? "an earlier model simulated the sweep"
            : $"only the program that defines {external.Label} can simulate it";
        return $"This report cannot try changes, because {reason}. It keeps an earlier {Id}.csv, if there is one.";
    }

    /// <summary>The first heading says what was simulated.</summary>
    internal static ReportTable Table(DecidingFindings deciding)
    {
        static ReportColumn Words(string name, string? heading) => new(name, heading, IsNumber: false);

        var columns = new TableColumns<DecidingRow>
        {
            { Words("change", Corner(deciding.Scenarios)), row => LabelOf(deciding, row) },
            { Words("protocol", null), row => TableCells.Version(row.Version) },
            { "scenarios", null, row => TableCells.Count(row.Result.Scenarios) },
        };
        var shown = ShownColumns(deciding);
        foreach (var measure in Measure.OfAnswer)
        {
            columns.Add(measure.Name, shown.Contains(measure) ? HeadingOf(measure) : null, row => MarkedCell(deciding, row, measure));
        }

        static ReportCell Names(IEnumerable<Measure> measures) => ReportCell.Of(string.Join(' ', measures.Select(measure => measure.Name)));
        columns.Add(Words("worse", null), row => Names(deciding.WorseIn(row)));
        columns.Add(Words("advised", null), row => ReportCell.Of(row == deciding.Advice ? "true" : "false"));
        columns.Add(Words("of_whole_sweep", null), row => Names(Measure.OfAnswer.Where(measure => deciding.IsBeyondSample(row, measure))));
        return columns.Of(Id, "Each version and change, on the same scenarios", deciding.Rows, row => row.Version.Name);
    }

    /// <summary>Such as "first 16,384 outages, sync_quorum".</summary>
    internal static string Corner(ScenarioSet scenarios)
    {
        var config = scenarios.Config;
        var counted = NumberText.Counted(scenarios.Count, SweepFindings.NounOf(config));
        var modes = config.Durability.Modes is [var mode] ? Spelling.Of(mode) : "all modes";
        return $"{(scenarios.Count < config.Count ? "first " : "")}{counted}, {modes}".Replace(' ', '\u00a0');
    }

    /// <summary>The page indents every change below its version, the advice too.</summary>
    private static ReportCell LabelOf(DecidingFindings deciding, DecidingRow row)
    {
        var indent = row.Changes.Count > 0 ? "  " : "";
        var role = row == deciding.Advice ? " (our\u00a0advice)" : "";
        var spelled = string.Join(' ', row.Changes);
        return new(RowText.Description(row) + role, spelled) { Lines = [indent + RowText.Label(row) + role] };
    }

    private static ReportCell MarkedCell(DecidingFindings deciding, DecidingRow row, Measure measure)
    {
        var cell = Cell(deciding, row, measure);
        return deciding.WorseIn(row).Contains(measure) ? cell with { Text = $"{cell.Text}\u00a0{_worseMark}", IsBroken = true } : cell;
    }

    /// <summary>Explains the marks that some rows have.</summary>
    private static IEnumerable<string> Legend(DecidingFindings deciding)
    {
        if (deciding.Rows.Exists(row => deciding.WorseIn(row).Any()))
        {
            yield return $"{_worseMark} marks a number that the change makes worse.";
        }

        if (ExplainSweptMark(deciding, deciding.Rows) is { } explanation)
        {
            yield return explanation;
        }
    }
}
