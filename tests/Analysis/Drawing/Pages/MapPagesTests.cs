using WalSweep.Tests.Cli;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Pages;

/// <summary>On every kind of map, a cell's card must match the standalone SVG file, which needs no script.</summary>
[Nightly]
public sealed class MapPagesTests(Browser browser, MapPagesTests.Sweep sweep) : IClassFixture<Browser>, IClassFixture<MapPagesTests.Sweep>
{
    [BrowserFact]
    public async Task Every_kind_of_map_shows_the_numbers_of_a_cell_by_mouse_and_by_keyboard()
    {
        await using var opened = await browser.OpenAsync(sweep.Path(EveryMapPage.FileName));
        foreach (var (figure, panel, name) in ((string, int, string)[])
            [("plane-detail", 0, "V1.5"), ("regions-load", 1, "V2"), ("differences", 0, "V2 against V1.5"),
            ("differences-load", 0, "V2 against V1.5"), ("differences-plane", 0, "V2 against V1.5")])
        {
            var cells = sweep.CellsOf(figure, panel);
            Assert.True(cells.Count > 40, $"{figure}: {cells.Count} cells");
            var map = opened.Page.Locator($"#{figure}-figure .grid >> nth={panel}");
            foreach (var cell in new[] { cells[cells.Count / 2], cells[^1] })
            {
                // Centre the map, so that nothing at the edge of the window gets under the pointer.
                await map.EvaluateAsync("map => map.scrollIntoView({ block: 'center' })");
                var box = (await map.BoundingBoxAsync())!;
                await opened.Page.Mouse.MoveAsync((float)(box.X + (cell.X * box.Width)), (float)(box.Y + (cell.Y * box.Height)));
                var card = await opened.CardAsync();
                AssertCard(figure, name, cell.Text, card);
                await opened.Page.Mouse.MoveAsync(2, 2);
                Assert.Null(await opened.CardAsync());
                await map.FocusAsync();
                foreach (var key in (string[])
                [
                    "Home", "PageDown", .. Enumerable.Repeat("ArrowRight", cell.Column), .. Enumerable.Repeat("ArrowUp", cell.Row),
                ])
                {
                    await opened.Page.Keyboard.PressAsync(key);
                }

                Assert.Equal(card, await opened.CardAsync());
                Assert.StartsWith($"{name}, ", await opened.Page.Locator("#said").TextContentAsync(), StringComparison.Ordinal);

                // The card stays open while the map has focus.
                await opened.Page.Keyboard.PressAsync("Escape");
                await map.BlurAsync();
            }
        }
    }

    /// <summary>Compares a card with the cell's text in the SVG file.</summary>
    private static void AssertCard(string figure, string name, string expected, string? card)
    {
        var (ranges, values) = PicturedMap.Parts(expected);
        string[] lines = [.. card!.Split('\n').Select(line => line.Trim()).Where(line => line.Length > 0)];
        Assert.Equal([name, .. ranges, "scenarios", values["scenarios"]], lines[..5]);
        string ValueOf(string field) => lines[Array.IndexOf(lines, field) + 1];
        var isOfDifferences = figure.StartsWith("differences", StringComparison.Ordinal);
        string[] kinds = [.. isOfDifferences
            ? ["clearly sooner", "recovers instead", "clearly later", "does not recover", "about the same"]
            : OutcomeKinds.All.Select(OutcomeKinds.Label)];
        Assert.Contains(kinds, values.ContainsKey);
        double CountOf(string field) => double.Parse(values.GetValueOrDefault(field, "0"), CultureInfo.InvariantCulture);
        Assert.All(kinds, kind => Assert.Equal(NumberText.Percent(CountOf(kind) / CountOf("scenarios")), ValueOf(kind)));
        if (!isOfDifferences)
        {
            var version = name == "V2" ? "v2" : "v1_5";
            Assert.Matches($@"^walsweep replay \S+ --sweep-id \S+ --scenario \d+ --protocol {version}$", lines[^1]);
        }
    }

    /// <summary>A small sweep that has maps over the load, the plane, and differences on all of them.</summary>
    public sealed class Sweep : IDisposable
    {
        private readonly TemporaryFolder _folder = new();

        public Sweep()
        {
            string config = ConfigFiles.Write(_folder, """
                {
                  "name": "maps", "count": 3000, "protocols": ["v1_5", "v2"],
                  "parameters": { "write_rate": { "log_uniform": ["100/s", "50k/s"] },
                    "catchup_rate": { "of": "write_rate", "times": { "log_uniform": [1.5, 5] } }, "control_cycle": "30s" },
                  "weather": { "outage": { "log_uniform": ["100ms", "1h"] }, "restart_probability": 0.7, "address_change_probability": 0.7 }
                }
                """);
            EveryMapPage.Run(config, _folder["out"]);
        }

        public string Path(string file) => System.IO.Path.Combine(_folder["out"], "report", file);

        /// <summary>The cells of a map that have scenarios, as the file of its picture has them.</summary>
        internal List<(string Text, double X, double Y, int Column, int Row)> CellsOf(string figure, int panelIndex) =>
            PicturedMap.AllOf(Path($"{figure}.svg"))[panelIndex].Cells();

        public void Dispose() => _folder.Dispose();
    }
}
