using WalSweep.Tests.Analysis.Charts;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>The overview maps of a sweep in which one link fails and nothing else happens, so that the retention alone decides.</summary>
public sealed class OverviewMapsTests
{
    private const string Choice = """{ "choice": ["64MiB", "256MiB", "1GiB"] }""";
    private const int Count = 12_000;

    private static readonly SweepFindings _findings = new SimulatedFindings(ConfigOf(Choice), Count).Findings.WithMaps();

    [Fact]
    public void The_fine_cells_match_the_outcomes_of_their_scenarios()
    {
        var (config, fine) = (_findings.Config, _findings.Counts.Find<FineMaps>()!);
        var (source, timeline, state) = (config.CreateSource(), new Fault[ScenarioSource.TimelineCapacity], new TrialState());
        var (varied, trials) =
            (new double[source.VariedCount], new List<(double OutageS, double Rate, double Bytes, OutcomeKind OutcomeKind)>());
        for (var index = 0; index < Count; index++)
        {
            var faults = source.Draw(index, out var drawn, timeline, varied, out var weather);
            var outcome = Simulation.Run(ProtocolVersion.V2, new Scenario(in drawn, timeline.AsSpan(0, faults)), ref state);
            trials.Add(
                (weather.FirstOutageS, drawn.WriteRatePerS, drawn.RetentionBytes,
                    OutcomeKinds.Of(outcome.Ended, outcome.Path, outcome.Explicit)));
        }

        Assert.Equal(
            (96, 72, 48, 36),
            (fine.First!.X.CellCount, fine.First.Y.CellCount, fine.ByRetention!.X.CellCount, fine.ByRetention.Y.CellCount));
        foreach (var counts in (OutcomeLayers[])[fine.First, fine.ByRetention])
        {
            var cells = trials.CountBy(trial => (
                Layer: counts == fine.First ? 0 : (int)Math.Log2(trial.Bytes / (64 << 20)) / 2, X: counts.X.CellOf(trial.OutageS),
                    Y: counts.Y.CellOf(trial.Rate), trial.OutcomeKind));
            Assert.All(
                cells, cell => Assert.Equal(cell.Value, counts.CellAt(cell.Key.Layer, 2, cell.Key.X, cell.Key.Y)[cell.Key.OutcomeKind]));
        }

        Assert.All(OutcomeKinds.All, kind => Assert.Equal(_findings.Counts.TotalsOf(1).CountOf(kind), fine.First.GridOf(0, 1)!.All[kind]));
    }

    [Theory]
    [InlineData(0, 3, 3)]
    [InlineData(1, 12, 9)]
    [InlineData(4, 24, 18)]
    [InlineData(30, 48, 36)]
    [InlineData(5_000_000_000, 48, 36)]
    public void Cells_are_merged_only_while_they_have_few_scenarios(long inEachCell, int columns, int rows)
    {
        var counts = _findings.Counts.Find<FineMaps>()!.ByRetention!;
        var cells = new OutcomeGrid(counts.X, counts.Y, (column, _) => new(column < 0 ? 7 : inEachCell, 0, 0, 0)).MergedIfSparse();
        Assert.Equal((columns, rows), (cells.X.CellCount, cells.Y.CellCount));
        Assert.Equal((48 * 36 * inEachCell) + 7, cells.All.CaughtUp);
    }

    [Fact]
    public void The_map_shows_the_stored_counts_even_beyond_two_billion()
    {
        const int Doublings = 31;
        var counts = SweepTally.CountsOf(_findings.Config);
        counts.AddSaved(_findings.Counts.Save());
        for (var step = 0; step < Doublings; step++)
        {
            counts.AddSaved(counts.Save());
        }

        var findings = SimulatedFindings.In(counts, _findings.Config, (long)Count << Doublings, hasFailover: false).WithMaps();
        Assert.Equal(_findings.RegionMap!.OnSlide.Scenarios << Doublings, findings.RegionMap!.OnSlide.Scenarios);
    }

    [Fact]
    public void Every_map_gives_the_write_rate_in_bytes()
    {
        var figures = new[] { RegionSection.Of(_findings), ClusterSection.Of(_findings) }
            .SelectMany(section => section!.AllFigures).Select(figure => figure.Wide)
            .Where(figure => figure.Picture.Description.Contains("and write rate (", StringComparison.Ordinal)).ToList();
        string[] expected = ["regions", "cluster-map"];
        Assert.Empty(expected.Except(figures.Select(figure => figure.Name)));
        Assert.All(figures, figure => Assert.Matches(@">\d+\u00a0MiB/s<", Drawn.Alone(figure)));
        Assert.All(figures, figure => Assert.DoesNotMatch(@"\dk?/s\b", Drawn.Alone(figure)));
    }

    [Fact]
    public void Catch_ups_end_where_the_missed_WAL_reaches_the_middle_retention()
    {
        var row = _findings.RegionMap!.Rows[1];
        var (cells, retention) = (row.Of(ProtocolVersion.V2).Cells, row.Retention);
        Assert.Equal(new(256 << 20, 256 << 20), retention);
        var (x, y) = (cells.X.CellOf(retention!.FromBytes / 4096 / 1000), cells.Y.CellOf(1000));
        Assert.Equal((1, 0), (cells[x - 2, y].ShareOf(OutcomeKind.CaughtUp), cells[x + 2, y].ShareOf(OutcomeKind.CaughtUp)));
    }

    [Fact]
    public void Of_a_range_of_retentions_each_row_shows_a_narrow_one()
    {
        var findings = new SimulatedFindings(ConfigOf("""{ "log_uniform": ["4MiB", "4GiB"] }"""), 24_000).Findings.WithMaps();
        MessageAssert.InOrder(
            RegionMaps.TextOf(RegionSection.Of(findings)!.Picture!.Wide), "With 2 GiB to 4 GiB of retention", "With 128 MiB to 256 MiB");
    }

    [Fact]
    public void Counts_that_mix_the_retentions_give_way_to_a_sample_and_the_map_says_so()
    {
        var config = ConfigOf(Choice);
        var withoutFineMaps = new SweepAccumulator(new MapPlan(config).Maps, config.Protocols.Count, ProtocolPair.Of(config.Protocols));
        withoutFineMaps.AddSaved(new SimulatedFindings(config, 600).Findings.Counts.Save());
        var findings = SimulatedFindings.In(withoutFineMaps, config, 600, hasFailover: false).WithMaps();
        var section = RegionSection.Of(findings)!;
        MessageAssert.Names(section.Remarks[0], "of a sample");
        MessageAssert.Names(section.Slide!.Title, "With 1 GiB of retention");
    }

    private static SweepConfig ConfigOf(string retention) => Configs.Parse($$"""
        {
          "name": "calm", "count": {{Count}}, "protocols": ["v1", "v1_5", "v2"],
          "parameters": { "write_rate": { "log_uniform": ["500/s", "20k/s"] }, "retention_bytes": {{retention}} },
          "weather": { "outage": { "log_uniform": ["1s", "1h"] } }
        }
        """);
}
