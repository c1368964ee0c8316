using WalSweep.Analysis.Deciding;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Reports;

/// <summary>The answer's one table, for the page, its file and the terminal.</summary>
internal static class DecidingSection
{
    internal const string Id = "deciding", AdviceMark = ">", SweptMark = "†";

    private const string _worseMark = "!";

    /// <summary>The terminal's labels wrap rather than leave its numbers less room than this.</summary>
    private const int _widthOfNumbers = 52, _leastWidthOfLabels = 28;

    private static readonly string[] _guide =
    [
        "An indented row is the version above it with these changes to your config.",
        "\"No rebuild\" means that every replica recovers, and none is rebuilt. A write stall is over a minute without writes.",
        "The recovery time is that of a scenario's slowest replica. Peak WAL is the most in this sample; more scenarios can need more.",
        "V1.5 patched has a safe failover, streams writes during a copy, and has no timer on its WAL. Any version could have these.",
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
            Tables = [Table(deciding, deciding.Rows) with { IsStackedOnPhones = true }],
            Remarks = [.. Legend(deciding, deciding.Rows)],
            Guide = _guide,
            Commands = [.. notSwept.Select(CommandOf).Where(command => command.Line.Length > 0)],
        };
    }

    /// <summary>Explains the marks that some rows have.</summary>
    internal static IEnumerable<string> Legend(DecidingFindings deciding, List<DecidingRow> rows)
    {
        if (rows.Exists(row => deciding.WorseIn(row).Any()))
        {
            yield return $"{_worseMark} marks a number that the change makes worse.";
        }

        if (rows.Exists(row => Measure.OfAnswer.Any(measure => deciding.IsBeyondSample(row, measure))))
        {
            yield return $"{SweptMark} marks the whole sweep's share of a failure too rare for the sample. Other rows may have it too.";
        }
    }

    /// <summary>A number of the table, with its mark.</summary>
    private static ReportCell Cell(DecidingFindings deciding, DecidingRow row, Measure measure)
    {
        var result = row.Result;
        var isSwept = deciding.IsBeyondSample(row, measure);
        var fallsBehind = isSwept || result[Measure.CompletedRecovery] > 0 || result[Measure.NoRebuild] > 0;
        var isOfRecovery = measure == Measure.NoRebuild || measure == Measure.NotRecovered || measure == Measure.RecoveryP99;
        var shown = isSwept ? measure.Shown(deciding.ValueOf(row, measure)) : result.Shown(measure).Value;
        var value = isOfRecovery && !fallsBehind ? double.NaN : shown;
        var isWorse = deciding.WorseIn(row).Contains(measure);
        var mark = isWorse ? $"\u00a0{_worseMark}" : "";
        return TableCells.Number(value, $"{measure.Format(value)}{mark}{(isSwept ? SweptMark : "")}") with { IsBroken = isWorse };
    }

    internal static string SayObstacle(SweepFindings findings)
    {
        var external = findings.Config.Protocols.FirstOrDefault(version => version.Record is not null);
        var reason = external is null
            ? "an earlier model simulated the sweep"
            : $"only the program that defines {external.Label} can simulate it";
        return $"This report cannot try changes, because {reason}. It keeps an earlier {Id}.csv, if there is one.";
    }

    /// <summary>The versions, the advice and a shared link that does harm, and some further changes: the largest gains first.</summary>
    internal static List<DecidingRow> MainRows(DecidingFindings deciding, int furtherChanges)
    {
        double GainOf(DecidingRow row) => RowRules.Harms.Sum(harm => RowRules.Gain(row.Result, deciding.ResultOf(row.Version)!, harm));

        var changes =
            deciding.Rows.Where(row => row.Kind is RowRole.Settings or RowRole.Hardware or RowRole.Cause && row != deciding.Advice);
        var further = changes.OrderBy(row => row.Kind == RowRole.Cause).ThenByDescending(GainOf).Take(furtherChanges);
        List<DecidingRow?> chosen = [deciding.Advice, deciding.WorseOnSharedLink, .. further];
        return deciding.Rows.FindAll(row => row.Kind == RowRole.AsConfigured || chosen.Contains(row));
    }

    /// <summary>The first heading says what was simulated.</summary>
    internal static ReportTable Table(DecidingFindings deciding, List<DecidingRow> rows)
    {
        static ReportColumn Words(string name, string? heading) => new(name, heading, IsNumber: false);

        ReportCell LabelOf(DecidingRow row) =>
            new(RowText.Description(row), string.Join(' ', row.Changes.Select(RowText.Spelled))) { Lines = [Indented(deciding, row)] };

        var hasLosses = deciding.Rows.Exists(row => deciding.ValueOf(row, Measure.Lost) > 0);
        var columns = new TableColumns<DecidingRow>
        {
            { Words("change", Corner(deciding.Scenarios)), LabelOf },
            { Words("protocol", null), row => TableCells.Version(row.Version) },
            { "scenarios", null, row => TableCells.Count(row.Result.Scenarios) },
        };
        foreach (var measure in Measure.OfAnswer)
        {
            var isShown = hasLosses || measure != Measure.Lost;
            columns.Add(measure.Name, isShown ? measure.Heading : null, row => Cell(deciding, row, measure));
        }

        static ReportCell Names(IEnumerable<Measure> measures) => ReportCell.Of(string.Join(' ', measures.Select(measure => measure.Name)));
        columns.Add(Words("worse", null), row => Names(deciding.WorseIn(row)));
        columns.Add(Words("advised", null), row => ReportCell.Of(row == deciding.Advice ? "true" : "false"));
        columns.Add(Words("of_whole_sweep", null), row => Names(Measure.OfAnswer.Where(measure => deciding.IsBeyondSample(row, measure))));
        return columns.Of(Id, "Each version and change, on the same scenarios", rows, row => row.Version.Name);
    }

    internal static List<string> Lines(DecidingFindings deciding, List<DecidingRow> rows, int width, bool isTerminal)
    {
        var (headings, cells, _) = TableText.Shown(Table(deciding, rows));
        var labelWidth = Math.Max(_leastWidthOfLabels, width - _widthOfNumbers - (headings.Length > 6 ? 9 : 0));
        List<string[]> lines = [];
        foreach (var (row, numbers) in rows.Zip(cells))
        {
            // The numbers stand beside a label's last line, because they include every change above it.
            var label = TerminalLayout.Wrap(Indented(deciding, row), labelWidth, hanging: row == deciding.Advice ? "    " : "  ");
            lines.AddRange(label.SkipLast(1).Select(line => (string[])[line, .. numbers.Skip(1).Select(_ => "")]));
            lines.Add([label[^1], .. numbers[1..]]);
        }

        var layout = new TerminalLayout(headings, lines, new bool[headings.Length]) { PrefersOneBlock = true };
        return [.. layout.InOneBlock(width) ?? layout.Lines(width, isTerminal)];
    }

    private static string Corner(ScenarioSet scenarios)
    {
        var config = scenarios.Config;
        var counted = NumberText.Counted(scenarios.Count, SweepFindings.NounOf(config));
        var modes = config.Durability.Modes is [var mode] ? Spelling.Of(mode) : "all modes";
        return $"{(scenarios.Count < config.Count ? "first " : "")}{counted}, {modes}".Replace(' ', '\u00a0');
    }

    private static string Indented(DecidingFindings deciding, DecidingRow row) =>
        row == deciding.Advice ? $"{AdviceMark} {RowText.Label(row)}" : $"{(row.Changes.Count > 0 ? "  " : "")}{RowText.Label(row)}";
}
