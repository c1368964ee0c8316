using WalSweep.Tests.Readers.Generated;
using WalSweep.Tests.Sweep.Results;

namespace WalSweep.Tests.Analysis.Reports;

/// <summary>A committed list of each release's outputs. tests/Sweep/Results/Released/README.md describes its format.</summary>
internal sealed class OutputRecord(string file)
{
    private const string _heading = "Release ", _indent = "  ", _colon = ": ", _comma = ", ";
    private const int _widestLine = 140;

    public static OutputRecord Reports { get; } = new("reports.txt");

    public static OutputRecord Answers { get; } = new("answers.txt");

    public static OutputRecord ReportIdentifiers { get; } = new("report-identifiers.txt");

    public static OutputRecord AnswerIdentifiers { get; } = new("answer-identifiers.txt");

    /// <summary>Compares the outputs of today's program with those of every release.</summary>
    public void AssertKept(string command, HashSet<ScriptOutput> today)
    {
        var releases = Read().Where(entry => entry.Command == command).ToLookup(entry => entry.Release, entry => entry.Output);
        Assert.NotEmpty(releases);
        var breaks =
            from release in releases
            from change in ScriptOutput.Breaks(CorrectedResults.StillPromised(release, release.Key, command), today)
            group release.Key by change into same
            select $"{same.Key} (Release {string.Join(_comma, same.Order())})";
        string message = string.Join('\n', breaks);
        Assert.True(message.Length == 0, message);
    }

    public IEnumerable<string> Commands() => Read().Select(entry => entry.Command).Distinct();

    /// <summary>Checks or rewrites the entries of the release that <c>.ci/earlier</c> is running.</summary>
    public void CheckRelease(Dictionary<string, HashSet<ScriptOutput>> outputsByCommand) => EarlierRelease.CheckRecord(file, release =>
    {
        var entries = Read().FindAll(entry => entry.Release != release);
        foreach (var (command, outputs) in outputsByCommand)
        {
            entries.AddRange(outputs.Where(output => output.IsPromise).Select(output => new Entry(release, command, output)));
        }

        string text = Format(entries);
        Assert.True(Parse(text).ToHashSet().SetEquals(entries), $"A name contains one of the separators of {file}.");
        return text;
    });

    private static string Format(List<Entry> entries)
    {
        var blocks = entries.GroupBy(entry => entry.Output).GroupBy(HeadingOf, same => same.Key);
        return string.Join('\n', blocks.Select(block => block.Key + BodyOf(block)).Order(StringComparer.Ordinal));
    }

    private static string HeadingOf(IEnumerable<Entry> entries)
    {
        var releasesByCommand = entries.GroupBy(entry => entry.Command, entry => entry.Release);
        var commandsByReleases = releasesByCommand.GroupBy(releases => string.Join(_comma, releases.Order()), releases => releases.Key);
        return string.Concat(commandsByReleases.Select(commands => Lines(_heading + commands.Key, commands)).Order(StringComparer.Ordinal));
    }

    private static string BodyOf(IEnumerable<ScriptOutput> outputs)
    {
        var places = outputs.GroupBy(output => output.Place, output => $"{output.Name}={output.Type}".TrimEnd('='));
        return string.Concat(places.Select(names => Lines(_indent + names.Key, names)).Order(StringComparer.Ordinal));
    }

    /// <summary>Lists the items after a label, which is repeated on each line.</summary>
    private static string Lines(string label, IEnumerable<string> items)
    {
        List<string> lines = [];
        foreach (string item in items.Order(StringComparer.Ordinal))
        {
            if (lines.Count > 0 && lines[^1].Length + _comma.Length + item.Length <= _widestLine)
            {
                lines[^1] += _comma + item;
            }
            else
            {
                lines.Add(label + _colon + item);
            }
        }

        return string.Join('\n', lines) + '\n';
    }

    private static IEnumerable<Entry> Parse(string text) => text.Split("\n\n").SelectMany(ParseBlock);

    private static IEnumerable<Entry> ParseBlock(string block)
    {
        var outputs = Items(block, _indent).Select(one => ParseOutput(one.Label, one.Item)).ToList();
        return
            from heading in Items(block, _heading)
            from release in heading.Label.Split(_comma)
            from output in outputs
            select new Entry(int.Parse(release, CultureInfo.InvariantCulture), heading.Item, output);
    }

    private static ScriptOutput ParseOutput(string place, string item)
    {
        string[] parts = item.Split('=');
        return new(place, parts[0], parts.ElementAtOrDefault(1) ?? "");
    }

    private static IEnumerable<(string Label, string Item)> Items(string block, string prefix) =>
        from line in block.Split('\n')
        where line.StartsWith(prefix, StringComparison.Ordinal)
        let parts = line[prefix.Length..].Split(_colon, 2)
        from item in parts[1].Split(_comma)
        select (parts[0], item);

    private List<Entry> Read() => [.. Parse(Golden.Read(StoredFolder.PathOf(file)))];

    private sealed record Entry(int Release, string Command, ScriptOutput Output);
}
