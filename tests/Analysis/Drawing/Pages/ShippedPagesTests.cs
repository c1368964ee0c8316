using System.Text.RegularExpressions;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Pages;

/// <summary>
/// The page of the shipped knobs sweep, with fewer scenarios, in a browser. Every map must show cards for its cells.
/// </summary>
[Nightly]
public sealed class ShippedPagesTests(Browser browser) : IClassFixture<Browser>
{
    private const string _marks =
        "() => [...document.querySelectorAll('#knobs-pairs-figure .knob-dot')].map(dot => dot.getBoundingClientRect()).map(box => [box.x + "
        + "box.width / 2, box.y + box.height / 2])";

    private const string _countPattern = @"^\d{1,3}(,\d{3})*$";

    [BrowserFact]
    public async Task Every_map_of_knobs_shows_a_card_for_its_settings()
    {
        using var folder = new TemporaryFolder();
        await using var opened = await OpenAsync(folder, "knobs", 400_000, 16_000);
        await AssertGrids(opened, "frontier", 1);

        // Five knobs make ten pairs.
        await AssertGrids(opened, "knobs-pairs", 10);
        var axes = new HashSet<(string X, string Y)>();
        foreach (var (figure, panel) in Enumerable.Range(0, 10).Select(panel => ("knobs-pairs", panel)).Prepend(("frontier", 0)))
        {
            // An efficient setting has a mark in the middle of its cell. Hovering over the mark must show the card too.
            bool hasMarks = figure == "knobs-pairs";
            string[] lines = await CardAsync(opened, figure, panel, "V2", hasMarks ? _marks : null);
            Assert.Matches(hasMarks ? "^efficient$" : "^(efficient|beaten by another)$", ValueOf(lines, "setting"));
            Assert.Matches(@"^walsweep replay \S+ --sweep-id \S+ --scenario \d+ --protocol v2$", lines[^1]);
            axes.Add((LabelOf(lines[1]), LabelOf(lines[2])));
        }

        // The frontier repeats one of the pairs.
        Assert.Equal(10, axes.Count);
        string LabelOf(string line) => Regex.Match(line, "^[a-z ]+(?= )").Value;
    }

    /// <summary>Runs a sweep that is shipped with fewer scenarios and opens its page.</summary>
    private async Task<OpenPage> OpenAsync(TemporaryFolder folder, string name, int shipped, int count)
    {
        string config = Golden.Read($"configs/{name}.json"), counted = $"\"count\": {shipped}";
        Assert.Contains(counted, config, StringComparison.Ordinal);
        File.WriteAllText(folder["few.json"], config.Replace(counted, $"\"count\": {count}", StringComparison.Ordinal));
        Assert.Equal(
            ExitCode.Done,
            CommandLine.Run(["run", "--no-slides", folder["few.json"], "--out", folder["out"]],
                new Streams(TextWriter.Null, TextWriter.Null, false, false, 80, true)));
        var opened = await browser.OpenAsync(Path.Combine(folder["out"], "report", "index.html"));
        await opened.UnfoldAsync();
        return opened;
    }

    private static async Task AssertGrids(OpenPage opened, string figure, int count) =>
        Assert.Equal(count, await opened.Page.Locator($"#{figure}-figure .grid").CountAsync());

    /// <summary>
    /// The card of a cell: the map's name, both ranges, the number of scenarios and more. Also checks that it closes when the pointer
    /// leaves.
    /// </summary>
    /// <param name="opened">The page.</param>
    /// <param name="figure">The figure.</param>
    /// <param name="panel">Which of its maps.</param>
    /// <param name="name">What the map must be called.</param>
    /// <param name="marks">
    /// A script that returns the positions of marks, to hover over the first one on the map; null to hover near the middle.
    /// </param>
    private static async Task<string[]> CardAsync(OpenPage opened, string figure, int panel, string name, string? marks = null)
    {
        var map = opened.Page.Locator($"#{figure}-figure .grid >> nth={panel}");
        await map.EvaluateAsync("map => map.scrollIntoView({ block: 'center' })");
        var box = (await map.BoundingBoxAsync())!;
        Assert.Null(await opened.CardAsync());
        float[][] places = marks is null
            ? [[box.X + (0.45f * box.Width), box.Y + (0.55f * box.Height)]]
            : await opened.Page.EvaluateAsync<float[][]>(marks);
        float[] place =
            places.First(place => place[0] > box.X && place[0] < box.X + box.Width && place[1] > box.Y && place[1] < box.Y + box.Height);
        await opened.Page.Mouse.MoveAsync(place[0], place[1]);
        var card = await opened.CardAsync();
        Assert.True(card is not null, $"{figure}, map {panel}: no card is shown");
        string[] lines = [.. card.Split('\n').Select(line => line.Trim()).Where(line => line.Length > 0)];
        Assert.Equal(name, lines[0]);
        Assert.All(lines[1..3], range => Assert.Matches("^[a-z ]+ [0-9].* – [0-9]", range));
        Assert.Matches(_countPattern, ValueOf(lines, "scenarios"));
        await opened.Page.Mouse.MoveAsync(2, 2);
        Assert.Null(await opened.CardAsync());
        return lines;
    }

    private static string ValueOf(string[] lines, string field)
    {
        Assert.Contains(field, lines);
        return lines[Array.IndexOf(lines, field) + 1];
    }
}
