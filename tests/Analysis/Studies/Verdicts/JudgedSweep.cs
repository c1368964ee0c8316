using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using WalSweep.Analysis.Checking;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;
using Row = System.Collections.Generic.Dictionary<string, string>;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>A sweep with its stored rows and its opening. The rest of the report is not drawn.</summary>
internal sealed class JudgedSweep : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    /// <summary>Takes the text of a config, or a name or path.</summary>
    public JudgedSweep(string config, params string[] options)
    {
        if (config.StartsWith('{'))
        {
            File.WriteAllText(_folder["config.json"], config);
            config = _folder["config.json"];
        }

        TestCli.Expect(ExitCode.Done, ["run", config, "--out", _folder["out"], "--no-report", .. options]);
        var (sweep, counted) = StoredSweep.Count(
            new ResultsLayout(_folder["out"]), new(TextWriter.Null, TextWriter.Null, false, false, 80, true), default);
        Findings = TestReport.Of(sweep.Config, counted.Scenarios, counted.Counts).Findings.CountsOnly().WithRows().WithChoices();
        Opening = SweepAnswer.For(Findings);
        Json = JsonNode.Parse(Opening.Json().ToJsonString())!;
        Table = Opening.Measures!;
    }

    public SweepFindings Findings { get; }

    public ResultsLayout Layout => new(_folder["out"]);

    public SweepAnswer Opening { get; }

    public StepChart Steps => Findings.Get(new StepStudy(Findings))!;

    /// <summary>The content of verdict.json.</summary>
    public JsonNode Json { get; }

    /// <summary>The table of the proposal's five measures. A test can plant a fault in it.</summary>
    public ReportTable Table { get; set; }

    public string Answer => (string)Json["answer"]!;

    /// <inheritdoc cref="Studied.Decision"/>
    public string Decision => Findings.Decision();

    public string Remarks => string.Join(' ', Json["remarks"]!.AsArray().GetValues<string>());

    /// <summary>What a terminal shows, with single spaces.</summary>
    public string Text => string.Join(' ', string.Join('\n', new TerminalAnswer(Opening, 300, isTerminal: false).Lines())
        .Split([' ', '\u00a0'], StringSplitOptions.RemoveEmptyEntries));

    /// <summary>All sentences of the answer, as on the page.</summary>
    public string Words => string.Join(' ', Opening.InWords).Replace('\u00a0', ' ');

    /// <summary>Marks the rows whose writes are stuck or that never settle, because no column says that.</summary>
    public static void MarkEnds(List<Row> rows, SweepConfig config)
    {
        var trials = config.Protocols.ToDictionary(version => version.Name, version => new VersionTrials(config, version, default));
        foreach (var row in rows.Where(row => row["ended"] != "completed"))
        {
            var trial = trials[row["protocol"]].Finish((long)row.Number("scenario"));
            if (trial.HeldBackAtEnd > 0)
            {
                row[Recount.Stuck] = "";
            }

            if (!trial.IsSettled)
            {
                row[Recount.Unsettled] = "";
            }
        }
    }

    public List<Row> StoredRowsOf(string version) => [.. RowsOf("out", Findings.Config)[version]];

    public void Dispose() => _folder.Dispose();

    public string Cell(string version, string column) => Table.Rows.Single(row => row.Version == version)
        .Cells[Table.Columns.ToList().FindIndex(one => one.Name == column)].Text.Replace('\u00a0', ' ');

    /// <summary>Where <see cref="Json"/> and <see cref="Table"/> disagree with the rows.</summary>
    public List<string> Faults()
    {
        var test = Findings.SafetyTest is { Obstacle: null } found ? found.Config : null;
        var rows = RowsOf("out", Findings.Config);
        var versions = Recounts(rows, test is null ? null : Run(test, "test"));
        var ofVerdict = Json["verdict"] is { } verdict ? new VerdictChecker(verdict, versions).Faults() : [];
        return [.. ofVerdict, .. new OpeningChecker(Json, Table, versions).Faults(), .. ScreenFaults()];
    }

    private IEnumerable<string> ScreenFaults()
    {
        var (lines, listed) = (new TerminalAnswer(Opening, 100, isTerminal: true).Lines(), Findings.Config.Protocols);
        if (listed.Count <= 4 && lines.Exists(line => line.Length > 100))
        {
            yield return $"the answer does not fit the screen:\n{string.Join('\n', lines)}";
        }

        var recommended = Findings.Deciding?.Rows[^1].Version is { Origin: var last } added && last == ProtocolVersion.V2Recommended
            ? added.Label
            : "V2 recommended";
        var rest = listed.OrderBy(one => -one.Label.Length)
            .Aggregate(Text.Replace(recommended, "", StringComparison.Ordinal),
                (text, one) => Regex.Replace(text, $@"{Regex.Escape(one.Label)}(?!\.\d)", ""));
        if (rest.Contains("V1", StringComparison.Ordinal) || rest.Contains("V2", StringComparison.Ordinal))
        {
            yield return $"a version that is not listed is named: {Text}";
        }
    }

    private Dictionary<string, Recount> Recounts(ILookup<string, Row> rows, ILookup<string, Row>? testRows) => Findings.Config.Protocols
        .ToDictionary(version => version.Name, version => new Recount([.. rows[version.Name]], [.. testRows?[version.Name] ?? []])
        {
            LacksLease = version.Rules?[Rule.Fencing] is Behaviour.V1 or Behaviour.V15,
            CanLoseVolume = version.Rules?[Rule.Convergence] is Behaviour.V21 or Behaviour.V22 && version.Rules?.CopiesLive != true
                && Findings.Config.Specs.For(version).Support(RecoveryParameters.RebuildTarget).Min == (double)RebuildTarget.InPlace,
            Label = version.Label,
            CanLoseDisk = (Findings.SafetyTest?.Config ?? Findings.Config).CanLoseDisk,
            Flaws = [.. Promises.In(Promises.OfSafety).Select(promise => (promise, Kept: Findings.Keeps(version, promise)))
                .Where(one => one.Kept != Kept.Yes)],
        });

    private ILookup<string, Row> Run(SweepConfig config, string name)
    {
        File.WriteAllBytes(_folder[$"{name}.json"], ConfigLock.Write(config));
        TestCli.Expect(ExitCode.Done, "run", _folder[$"{name}.json"], "--out", _folder[name], "--no-report");
        return RowsOf(name, config);
    }

    /// <summary>By version. Rows have a column for the durability only if it varies, so it is added to the others.</summary>
    private ILookup<string, Row> RowsOf(string name, SweepConfig config)
    {
        var rows = StoredRows.Of(_folder[name], Recount.Columns);
        rows.ForEach(row => row.TryAdd("durability", Spelling.Of(Findings.Config.Durability.Modes[0])));
        MarkEnds(rows, config);
        return rows.ToLookup(row => row["protocol"]);
    }
}
