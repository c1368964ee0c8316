using System.Text.Json;
using System.Text.RegularExpressions;
using WalSweep.Tests.Analysis.Charts;
using WalSweep.Tests.Cli;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Pages;

/// <summary>The figures of a sweep with several maps. Each must make sense alone, and its cells must suggest working commands.</summary>
public sealed partial class PageFigureTests(PageFigureTests.Report report) : IClassFixture<PageFigureTests.Report>
{
    private const string Svg = "{http://www.w3.org/2000/svg}";

    [Fact]
    [Heavy]
    public void Every_figure_has_a_unique_title_for_screen_readers()
    {
        string[] files =
            [.. Directory.GetFiles(report.Files, "*.svg").Where(path => !path.EndsWith("-narrow.svg", StringComparison.Ordinal))];
        Dictionary<string, string> titles = files.ToDictionary(path => Path.GetFileNameWithoutExtension(path), path =>
            RegionFigureTests.Parse(File.ReadAllText(path)).Element(Svg + "title")!.Value);
        string[] maps = ["regions-detail", "regions-load", "plane-detail", "differences", "differences-load", "differences-plane"];
        Assert.Subset(titles.Keys.ToHashSet(), maps.ToHashSet());
        Assert.Equal(titles.Count, titles.Values.Distinct().Count());
        Assert.All(maps, map => Assert.Contains(", by ", titles[map], StringComparison.Ordinal));
    }

    [Fact]
    [Heavy]
    public void The_example_scenario_of_a_cell_lies_in_it_and_has_its_most_frequent_outcome()
    {
        var config = SweepFolder.ReadLocked(new ResultsLayout(report.Root))!;
        var source = config.CreateSource();
        var timeline = new Fault[ScenarioSource.TimelineCapacity];
        var varied = new double[source.VariedCount];
        var state = new TrialState();
        var named = 0;
        foreach (var grid in Grids()
            .Where(grid => grid.GetProperty("x").GetProperty("label").GetString() == "outage"
                && grid.GetProperty("y").GetProperty("label").GetString() == "write rate"))
        {
            var protocolIndex = config.Protocols.ToList().FindIndex(protocol => protocol.Label == grid.GetProperty("name").GetString());
            if (protocolIndex < 0)
            {
                continue; // a difference of two
            }

            var map = new MapPlan(config).Maps.Single(map => map.Name == MapPlan.OutageByWriteRate);
            foreach (var (place, cell) in grid.GetProperty("cells").EnumerateArray().Index()
                .Where(cell => cell.Item.ValueKind == JsonValueKind.Array))
            {
                var faults = source.Draw(long.Parse(cell[cell.GetArrayLength() - 1].GetString()!, CultureInfo.InvariantCulture),
                    out var parameters, timeline, varied, out var weather);
                Assert.Equal(
                    place, (map.Y.Axis.CellOf(parameters.WriteRatePerS) * map.X.Axis.CellCount) + map.X.Axis.CellOf(weather.FirstOutageS));
                var outcome =
                    Simulation.Run(config.Protocols[protocolIndex], new Scenario(in parameters, timeline.AsSpan(0, faults)), ref state);
                var shares = OutcomeKinds.All.Select((_, index) =>
                    double.Parse(cell[1 + index].GetString()!.Trim('<', '>', '%', '\u00a0'), CultureInfo.InvariantCulture)).ToList();
                Assert.Equal(shares.Max(),
                    shares[OutcomeKinds.All.ToList().IndexOf(OutcomeKinds.Of(outcome.Ended, outcome.Path, outcome.Explicit))]);
                named++;
            }
        }

        Assert.True(named > 500, $"only {named} cells name one");
    }

    private List<JsonElement> Grids() =>
        [.. Cells().Matches(File.ReadAllText(Path.Combine(report.Files, EveryMapPage.FileName)))
            .SelectMany(block => PageNotes.GridsOf(block.Groups[1].Value))];

    [GeneratedRegex("""<script type="application/json" class="cells">(.*?)</script>""", RegexOptions.Singleline)]
    private static partial Regex Cells();

    /// <summary>The tests only read it.</summary>
    public sealed class Report : IDisposable
    {
        private readonly TemporaryFolder _folder = new();

        public Report()
        {
            string config = ConfigFiles.Write(_folder, """
                {
                  "name": "figures", "title": "One replica drops out", "count": 2000,
                  "parameters": { "write_rate": { "log_uniform": ["100/s", "50k/s"] },
                    "catchup_rate": { "of": "write_rate", "times": { "log_uniform": [1.5, 5] } } },
                  "weather": { "outage": { "log_uniform": ["100ms", "1h"] }, "address_change_probability": 0.5 }
                }
                """);
            EveryMapPage.Run(config, Root);
        }

        internal string Root => _folder["out"];

        internal string Files => Path.Combine(Root, "report");

        public void Dispose() => _folder.Dispose();
    }
}
