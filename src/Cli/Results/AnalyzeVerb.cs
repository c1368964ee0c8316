using System.CommandLine;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Reports;
using WalSweep.Analysis.Studies;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Rows;
using WalSweep.Sweep.Running;
using static WalSweep.Cli.CommandSyntax;

namespace WalSweep.Cli;

/// <summary><c>analyze</c>: prints the tables of a sweep's report, from the counts that the sweep stored or from its rows.</summary>
internal sealed class AnalyzeVerb() : Verb("analyze", "walsweep analyze results/regions --format md")
{
    /// <summary>The first format is the default.</summary>
    private static readonly Format[] _formats =
    [
        new("text", IsForPrograms: false, IsSpaced: true, (table, streams) => streams.Fit(table))
        { Paragraph = (text, streams) => TerminalLayout.WrapSentences(text, Math.Min(streams.Width, TerminalAnswer.ProseWidth)) },
        new("md", IsForPrograms: false, IsSpaced: true, (table, _) => TableText.Markdown(table))
        { Paragraph = (text, _) => [$"- {TableText.Escaped(text)}"] },
        new("csv", IsForPrograms: true, IsSpaced: true, (table, _) => Csv(table)) { IsNamed = true },
        new("json", IsForPrograms: true, IsSpaced: false, (table, _) => TableText.JsonLines(table)),
    ];

    public override bool TakesSweepId => true;

    public override Command Build(Streams streams)
    {
        var folder = SweepArguments.Folder();
        string[] formats = Array.ConvertAll(_formats, known => known.Name);
        var format = TextOption("--format", "FORMAT", "text, md, csv or json (JSON Lines).")
            .Expecting($"one of {string.Join(", ", formats)}", formats.Contains);
        format.DefaultValueFactory = _ => formats[0];
        format.CompletionSources.Add(formats);
        var rows = Flag("--rows", "Recounts the stored rows. Exits with 4 if the stored counts differ.");
        var map = TextOption("--map", "NAME", "Prints the cells of one map instead, such as outage-write-rate.");
        var table = TextOption("--table", "NAME", "Prints one table, such as summary. Without NAME, lists the tables.");
        table.Arity = ArgumentArity.ZeroOrOne;
        table.Validators.Add(result =>
        {
            if (result.Tokens is [{ Value: var name }] && PathSuggestion.IsResults(name))
            {
                result.AddError($"--table: expected the name of a table, found a results folder; name the folder first: "
                    + $"{CommandText.Of(Name, name, "--table")}");
            }
        });
        var threads = SweepArguments.Threads();
        var command = new Command(
            Name,
            "Prints the tables of a sweep's report. On an unfinished sweep, covers the finished parts and exits with 3.")
            {
                folder, table, format, map, rows, threads,
            };
        command.Validators.Add(result =>
        {
            if (result.GetResult(table) is not null && result.GetResult(map) is not null)
            {
                result.AddError("--table: cannot go with --map, which prints a table of its own");
            }
        });
        command.SetAction(result =>
        {
            var call = new Call(new ResultsLayout(result.GetRequiredValue(folder)), FormatNamed(result.GetValue(format))!,
                result.GetValue(rows), SweepArguments.OrAllProcessors(result.GetValue(threads)), streams);
            return result.GetValue(map) is { } name ? call.PrintMap(name)
                : result.GetResult(table) is null
                    ? call.PrintTables(tables => call.Format.LinesOf(tables, streams), hasWords: !call.Format.IsForPrograms)
                : result.GetValue(table) is { } one
                    ? call.PrintTables(tables => call.Format.Lines(TableNamed(one, tables), streams), wanted: one)
                : call.PrintTables(tables => streams.Fit(tables.Select(table => (table.Name, table.Caption))));
        });
        return command;
    }

    public override string? Hint(Exception failure) =>
        failure is OperationCanceledException ? "Nothing was printed. Run the same command again." : StoredSweep.Hint(failure, Name);

    private sealed record Call(ResultsLayout Layout, Format Format, bool FromRows, int Threads, Streams Streams)
    {
        public int PrintTables(Func<ReportTable[], IEnumerable<string>> linesOf, bool hasWords = false, string? wanted = null)
        {
            var (sweep, report, tables, isEqual) = Interruption.Run(stop => InParallel.Within(Threads, () => Tables(wanted, stop)));
            Streams.Give(hasWords ? [.. report.Answer().InWords.SelectMany(text => Format.Paragraph!(text, Streams)), ""] : []);
            Streams.Give(linesOf(tables));
            Streams.Say(hasWords ? TableCaveats.OnLeases(sweep.Config.Specs) : []);
            if (!isEqual)
            {
                Streams.Say(
                    $"The rows in {Layout.Root} do not match the counts that the sweep stored. The tables above are from the rows.");
                return ExitCode.Unequal;
            }

            return sweep.CheckFinished("the tables cover", Streams);
        }

        public int PrintMap(string name)
        {
            var (sweep, table) = Interruption.Run(stop => Map(name, stop));
            Streams.Give(Format.LinesOf([table], Streams));
            return sweep.CheckFinished("the tables cover", Streams);
        }

        private (StoredSweep Sweep, SweepReport Report, ReportTable[] Tables, bool IsEqual) Tables(string? wanted, CancellationToken stop)
        {
            var (sweep, stored) = StoredSweep.Count(Layout, Streams, stop);
            var (config, audit) = (sweep.Config, sweep.Audit);
            var (scenarios, counts, isEqual) = (stored.Scenarios, stored.Counts, true);
            if (FromRows && audit.Finished.Count > 0)
            {
                scenarios = audit.FinishedRows / config.Protocols.Count;
                counts = Scan(audit, rows => SweepRows.Count(config, rows, Threads, stop));
                isEqual = config.RowsEvery > 1 || counts.HasCountsOf(stored.Counts);
                WarnOfMissingRows(config);
            }

            var report = new SweepReport(config, scenarios, counts, Lab.OfReport(Layout, stop));
            var counted = TablesOf(ReportSections.FromCounts(report.Findings));
            var suffices = Array.Exists(counted, table => table.Name == wanted);
            return (sweep, report, suffices ? counted : TablesOf(report.Sections()), isEqual);
        }

        private (StoredSweep Sweep, ReportTable Table) Map(string name, CancellationToken stop)
        {
            var map = MapNamed(name, new MapPlan(StoredSweep.ConfigOf(Layout)).Maps);
            if (!FromRows)
            {
                var (counted, stored) = StoredSweep.Count(Layout, Streams, stop);
                return (counted, MapTable.Of(counted.Config, stored.Counts.Maps.Single(counts => counts.Map.Name == name)));
            }

            var sweep = StoredSweep.Look(Layout, Streams, stop);
            if (sweep.Audit.Finished.Count == 0)
            {
                return (sweep, MapTable.Of(sweep.Config, MapRows.Empty(sweep.Config, map)));
            }

            var ofRows = Scan(sweep.Audit, rows => MapRows.Count(sweep.Config, rows, map, Threads, stop));
            WarnOfMissingRows(sweep.Config);
            return (sweep, MapTable.Of(sweep.Config, ofRows));
        }

        private static SweepMap MapNamed(string name, IReadOnlyList<SweepMap> maps) => maps.FirstOrDefault(map => map.Name == name)
            ?? throw new UsageException(maps.Count == 0
                ? $"--map: this sweep has no maps, because too few parameters vary; found \"{name}\""
                : NotOneOf("--map", maps.Select(map => map.Name), name));

        private void WarnOfMissingRows(SweepConfig config)
        {
            if (config.RowsEvery > 1)
            {
                Streams.Say($"Only one scenario in {config.RowsEvery} has stored rows. The tables cover only those.");
            }
        }

        private TCounts Scan<TCounts>(FolderAudit audit, Func<RowScan, TCounts> count) => StorageException.Guard(
            Layout.Root, () => count(RowScan.Open([.. audit.Finished.Select(receipt => Layout.RowsPath(receipt.Part))])));
    }

    private static ReportTable[] TablesOf(List<ReportSection> sections) =>
        [.. sections.SelectMany(section => section.Tables).Where(table => !table.IsOfPageOnly)];

    private static ReportTable TableNamed(string name, ReportTable[] tables) => Array.Find(tables, table => table.Name == name)
        ?? throw new UsageException(NotOneOf("--table", tables.Select(table => table.Name), name));

    private static string[] Csv(ReportTable table)
    {
        using var csv = new StringWriter();
        table.WriteCsv(csv);
        return csv.ToString().TrimEnd('\n').Split('\n');
    }

    private static Format? FormatNamed(string? name) => Array.Find(_formats, known => known.Name == name);

    /// <summary>Formats for programs also include the tables that are too long to read.</summary>
    private sealed record Format(string Name, bool IsForPrograms, bool IsSpaced, Func<ReportTable, Streams, IEnumerable<string>> Lines)
    {
        /// <summary>Whether each of several tables is preceded by its name.</summary>
        public bool IsNamed { get; init; }

        /// <summary>Writes a paragraph of the answer. Null in the formats for programs.</summary>
        public Func<string, Streams, IEnumerable<string>>? Paragraph { get; init; }

        public IEnumerable<string> LinesOf(IEnumerable<ReportTable> tables, Streams streams) => tables
            .Where(table => IsForPrograms || !table.IsFileOnly)
            .SelectMany((table, index) => (string[])
            [
                .. index > 0 && IsSpaced ? [""] : Array.Empty<string>(),
                .. IsNamed ? [$"# {table.Name}"] : Array.Empty<string>(),
                .. Lines(table, streams),
            ]);
    }
}
