using WalSweep.Analysis.Deciding;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>The table of the settings that decide the answer, for the page, its file and the terminal.</summary>
internal static class DecidingSection
{
    internal const string Id = "deciding";

    private const string _question = "What decides this?", _file = $"{Id}.csv", _worseMark = "!", _lostHeading = "writes lost";

    private const int _mostChangesInTerminal = 4;

    /// <summary>Each with its name in the file, and its heading.</summary>
    private static readonly (string Name, string Heading, Measure Measure)[] _measures =
    [
        ("no_rebuild", "no rebuild", TrialMeasures.NoRebuild),
        ("not_recovered", "not recovered", Measure.NotRecovered),
        ("no_writes_over_a_minute", "writes stop >\u00a01\u00a0min", TrialMeasures.LongStop),
        ("losses", _lostHeading, TrialMeasures.Lost),
        ("slowest_s_p99", "p99 recovery", DecidingStudy.Time),
    ];

    internal static ReportSection? Of(SweepFindings findings)
    {
        if (findings.Deciding is not { } deciding)
        {
            return null;
        }

        var section = new ReportSection(Id, _question) { Display = SectionDisplay.BelowNumbers };
        if (deciding.Obstacle is not null)
        {
            return section with { Paragraphs = [SayObstacle(deciding)], KeptFiles = [_file] };
        }

        var lines = LinesOf(deciding, mostChanges: int.MaxValue);
        ReportCommand CommandOf(DecidingLine line) =>
            new(line.Description, SweepCommands.LineOf(line.Command(findings.Commands, deciding.Scenarios.Count)));
        var hasChanges = lines.Count > deciding.Versions.Count;
        return section with
        {
            Tables = [Table(deciding, lines) with { IsStackedOnPhones = true, IsFileOnly = !hasChanges }],
            Remarks = [.. Footnotes(deciding, lines)],
            Guide =
            [
                "Each line is one change to your config. If it starts with \"and\", it adds to the line above it.",
                "\"No rebuild\" means that every replica recovers, and none is rebuilt. The time is that of a scenario's slowest replica.",
                "\"Most WAL\" is the largest peak in these scenarios. More scenarios can need more.",
            ],
            Commands = hasChanges ? [.. lines.Select(CommandOf).Where(command => command.Line.Length > 0)] : [],
        };
    }

    /// <summary>The form for a terminal. It has a version's largest changes, and says how many it leaves to the page.</summary>
    internal static List<string> Lines(DecidingFindings deciding, int width, bool isTerminal)
    {
        IEnumerable<string> Wrap(string text) => isTerminal ? TerminalLayout.Wrap(text, width) : [text];
        if (deciding.Obstacle is not null)
        {
            return [.. Wrap($"{_question} {SayObstacle(deciding)}")];
        }

        var lines = LinesOf(deciding, _mostChangesInTerminal);
        var footnotes = Footnotes(deciding, lines).ToList();
        if (lines.Count == deciding.Versions.Count)
        {
            return [.. Wrap($"{_question} {footnotes[0]}")];
        }

        var leftOut = deciding.Versions.Sum(version => version.Rows.Count) - lines.Count;
        if (leftOut > 0)
        {
            footnotes.Add($"The page has {NumberText.Counted(leftOut, "more row")}.");
        }

        var (headings, rows, _) = TableText.Shown(Table(deciding, lines));
        headings[0] = $"{_question} (first\u00a0{NumberText.Count(deciding.Scenarios.Count)})";
        List<string[]> labelled = [.. lines.Zip(rows).SelectMany(row => WithLabel(row.First.Label, row.Second))];
        var layout = new TerminalLayout(headings, labelled, new bool[headings.Length]) { PrefersOneBlock = true };
        return [.. layout.InOneBlock(width) ?? layout.Lines(width, isTerminal), .. footnotes.SelectMany(Wrap)];
    }

    private static string SayObstacle(DecidingFindings deciding) =>
        $"This report cannot tell, because {deciding.Obstacle}. It keeps an earlier {_file}, if there is one.";

    /// <summary>A cut in lost writes is the last to be left out.</summary>
    private static List<DecidingLine> LinesOf(DecidingFindings deciding, int mostChanges)
    {
        List<DecidingLine> lines = [];
        foreach (var version in deciding.Versions)
        {
            var asConfigured = version.Rows[0];
            double LargestGain(DecidingRow row) => DecidingStudy.Harms.Max(harm => DecidingStudy.Gain(row, asConfigured, harm));
            var largest = version.Rows.Skip(1).OrderByDescending(row => row.LossTrend < 0).ThenByDescending(LargestGain).Take(mostChanges);
            lines.AddRange(DecidingLine.Arrange(version, version.Rows.Intersect(largest.Append(asConfigured))));
        }

        return lines;
    }

    /// <summary>The numbers stand beside a label's last line, because they include every change above it.</summary>
    private static IEnumerable<string[]> WithLabel(List<string> label, string[] row)
    {
        string[] Alone(string line) => [line, .. row.Skip(1).Select(_ => "")];
        return [.. label[..^1].Select(Alone), [label[^1], .. row[1..]]];
    }

    private static ReportTable Table(DecidingFindings deciding, List<DecidingLine> lines)
    {
        static ReportColumn Words(string name, string? heading) => new(name, heading, IsNumber: false);

        // The first table's losses leave out best effort if modes are mixed. These have it, or they would hide what that mode costs.
        var modes = deciding.Scenarios.Config.Durability.Modes.Count > 1 ? ", all\u00a0modes" : "";
        var lostHeading = lines.Exists(line => line.Row.Result[TrialMeasures.Lost] > 0) ? $"{_lostHeading}{modes}" : null;
        var columns = new TableColumns<DecidingLine>
        {
            { Words("change", "change"), line => new(line.Description, line.Spelled) { Lines = line.Label } },
            { Words("protocol", null), line => TableCells.Version(line.Version) },
            { "scenarios", null, line => TableCells.Count(line.Row.Result.Scenarios) },
        };
        foreach (var (name, heading, measure) in _measures)
        {
            columns.Add(name, measure == TrialMeasures.Lost ? lostHeading : heading, line => Cell(line, measure));
        }

        columns.Add("wal_peak_bytes_max", "most WAL", line => TableCells.Value(line.Row.Result.MostWalBytes, Maps.AxisUnit.Bytes));
        columns.Add(Words("worse", null), line => ReportCell.Of(string.Join(' ', WorseIn(line))));
        return columns.Of(Id, $"Each change to your config, simulated on {deciding.Scenarios.Name}", lines, line => line.Version.Name);
    }

    private static bool IsWorse(DecidingLine line, Measure measure) => DecidingStudy.IsWorse(line.Row, line.Of.Rows[0], measure);

    private static IEnumerable<string> WorseIn(DecidingLine line) =>
        _measures.Where(column => IsWorse(line, column.Measure)).Select(column => column.Name);

    private static ReportCell Cell(DecidingLine line, Measure measure)
    {
        var value = line.Row.Result[measure];
        var (harmed, trials) = line.Row.Result.CountOf(measure);
        var shown = measure.ShowsComplement ? (double)(trials - harmed) / trials : value;
        var text = measure is { Statistic: null, ShowsComplement: false } && value == 0 ? "none" : measure.Text(value);
        var isWorse = IsWorse(line, measure);
        return TableCells.Number(shown, isWorse ? $"{text}\u00a0{_worseMark}" : text) with { IsBroken = isWorse };
    }

    private static IEnumerable<string> Footnotes(DecidingFindings deciding, List<DecidingLine> lines)
    {
        var unchanged = deciding.Versions.FindAll(version => version.Rows.Count == 1).ConvertAll(version => version.Changes.Version.Label);
        if (unchanged.Count > 0)
        {
            yield return $"No change that we tried clearly helps {VerdictText.Either(unchanged)}.";
        }

        var hasDefault = lines.Exists(line => line.Row.Keys.Length > 0 && string.Concat(line.Label).Contains(DecidingLine.DefaultMark));
        if (hasDefault)
        {
            yield return $"{DecidingLine.DefaultMark} the default";
        }

        if (lines.Exists(line => WorseIn(line).Any()))
        {
            yield return $"{_worseMark} worse than as configured";
        }
    }
}
