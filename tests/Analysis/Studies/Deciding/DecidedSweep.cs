using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>The answer's table for a config. The rest of the report is left out, unless a test asks for the whole answer.</summary>
internal sealed class DecidedSweep
{
    public DecidedSweep(string json)
        : this(Configs.Parse(json))
    {
    }

    public DecidedSweep(SweepConfig config)
    {
        var simulated = new SimulatedFindings(config, (int)config.Count);
        Config = config;
        Outcomes = simulated.Trials.ConvertAll(trial => trial.Outcome);
        Findings = simulated.Findings.Given<DecidingStudy>(new Lab(default).Get(new TableStudy(Config)));
    }

    public SweepConfig Config { get; }

    public List<Outcome> Outcomes { get; }

    public SweepFindings Findings { get; }

    public DecidingFindings Table => Findings.Deciding!;

    /// <summary>The lines of deciding.csv, each as its values by column name.</summary>
    public List<Dictionary<string, string>> Rows
    {
        get
        {
            var table = DecidingSection.Of(Findings).Tables[0];
            return [.. table.Rows.Select(row => table.Columns.Zip(row.Cells).ToDictionary(one => one.First.Name, one => one.Second.Value))];
        }
    }

    /// <summary>All rows of the page's table, with one space between columns. The advice is marked "> ".</summary>
    public string Text
    {
        get
        {
            var (headings, cells, _) = TableText.Shown(DecidingSection.Table(Table));
            string LabelOf(DecidingRow row) => row == Table.Advice ? $"> {RowText.Label(row)}" : RowText.Label(row);
            var rows = Table.Rows.Zip(cells, (row, numbers) => string.Join(' ', [LabelOf(row), .. numbers[1..]]));
            return Packed([string.Join(' ', headings), .. rows]);
        }
    }

    /// <summary>What a terminal shows, in the same form.</summary>
    public string Answer => Packed(new TerminalAnswer(Findings.Answer(), 300, isTerminal: false).Lines());

    /// <summary>All sentences of the answer, as on the page.</summary>
    public string Words => Packed(Findings.Answer().InWords);

    /// <summary>Null without advice.</summary>
    public string? Advice => Rows.SingleOrDefault(row => row["advised"] == "true")?["change"];

    public string? Where => Table.Where?.Replace('\u00a0', ' ');

    /// <summary>A sweep of 200 scenarios.</summary>
    public static DecidedSweep Of(string members, string versions = "\"v1_5\", \"v2\"") => new(ConfigOf(members, versions));

    public static string ConfigOf(string members, string versions) =>
        $$"""{ "name": "x", "count": 200, "protocols": [{{versions}}], {{members}} }""";

    /// <summary>Without the row of a shared link.</summary>
    public List<string> ChangesOf(string version) =>
    [
        .. Table.Rows.Zip(Rows).Where(row => row.First.Version.Name == version && row.First.Kind != RowRole.SharedLink)
            .Skip(1).Select(row => row.Second["change"]),
    ];

    private static string Packed(List<string> lines) =>
        string.Join('\n', lines.Select(line => string.Join(' ', line.Split([' ', '\u00a0'], StringSplitOptions.RemoveEmptyEntries))));
}
