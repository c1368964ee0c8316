using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Rows;

namespace WalSweep.Tests.Analysis.Counting;

/// <summary>Columns read and memory used when counting rows.</summary>
/// <remarks>They run alone, because other tests take buffers from the same pools, and the reader then allocates new ones.</remarks>
[Collection(nameof(CountingCostTests))]
[CollectionDefinition(nameof(CountingCostTests), DisableParallelization = true)]
public sealed class CountingCostTests(ITestOutputHelper output)
{
    /// <summary>Its three varying parameters match the sample's columns, in the same order.</summary>
    private static readonly SweepConfig _config = Configs.Parse("""
        {
          "name": "wide", "count": 100000, "protocols": ["v1", "v1_5", "v2"],
          "parameters": { "write_rate": { "log_uniform": ["100/s", "50k/s"] }, "retention_bytes": { "log_uniform": ["1MiB", "1GiB"] },
            "catchup_rate": { "of": "write_rate", "times": { "uniform": [0.5, 4] } } },
          "weather": { "outage": { "log_uniform": ["100ms", "1h"] } }
        }
        """);

    private static readonly string[] _always = ["recovery_s", "ended", "path", "explicit"];

    /// <summary>Each case gives a map and the columns that its axes need, besides outcomes and recovery times.</summary>
    [Theory]
    [InlineData(MapPlan.OutageByWriteRate, "outage_s", "write_rate_per_s")]
    [InlineData(MapPlan.OutageByRetention, "outage_s", "retention_bytes")]
    [InlineData(MapPlan.OutageByLoad, "outage_s", "write_rate_per_s", "catchup_rate_per_s")]
    [InlineData(MapPlan.Plane, "backlog_entries", "retention_bytes", "write_rate_per_s", "catchup_rate_per_s")]
    public void A_map_reads_only_the_columns_it_needs(string name, params string[] ofAxes)
    {
        var map = new MapPlan(_config).Maps.Single(map => map.Name == name);
        var columns = new RowTrials(_config, SweepColumns.SchemaOf(_config), map, _ => { }).Columns;
        Assert.Equal(
            _always.Concat(ofAxes).Order(StringComparer.Ordinal), columns.Select(column => column.Name).Order(StringComparer.Ordinal));
    }

    /// <summary>
    /// One thread counts files with a small and a large row group in turn, and its allocations per file are recorded. Parquet.Net
    /// allocates a little for each page, but a single byte per row would show.
    /// </summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    [Heavy]
    public void Allocations_do_not_grow_with_the_rows_of_a_row_group(bool isOfOneMap)
    {
        const int Unit = 400;
        int[] sizes = [.. Enumerable.Repeat((int[])[2, 20], 8).SelectMany(kinds => kinds), 2];
        var sample = SampleOf(seed: 21, sizes.Sum() * Unit);
        byte[][] files = [.. sizes.Select((count, index) => sample.Write(sizes[..index].Sum() * Unit, count * Unit, count * Unit))];
        var (opening, opened) = (new long[files.Length], new long[files.Length]);
        var scan = RowScan.Open([.. files.Select((_, index) => $"file {index}")], index =>
        {
            opening[index] = GC.GetAllocatedBytesForCurrentThread();
            var reader = RowReader.Open(files[index], $"file {index}");
            opened[index] = GC.GetAllocatedBytesForCurrentThread();
            return reader;
        });
        var rows = isOfOneMap
            ? MapRows.Count(_config, scan, new MapPlan(_config).Maps.Single(map => map.Name == MapPlan.Plane), threads: 1).Kinds
            : SweepRows.Count(_config, scan, threads: 1).Maps[0].Kinds;
        var counted = rows.OutsideCount(0)
            + Enumerable.Range(0, rows.X.CellCount * rows.Y.CellCount)
                .Sum(cell => rows.CellAt(0, cell % rows.X.CellCount, cell / rows.X.CellCount).Total);
        Assert.Equal(sizes.Sum() * Unit, counted);
        long[] costs = [.. Enumerable.Range(1, files.Length - 2).Select(index => opening[index + 1] - opened[index])];
        output.WriteLine($"seed 21: bytes for large and small files in turn: {string.Join(", ", costs)}");

        // The pools of buffers fill and shrink, so a single file can cost more or less than usual.
        long MedianOf(int parity) => costs.Where((_, index) => index % 2 == parity).Order().ElementAt(costs.Length / 4);
        var (large, small) = (MedianOf(parity: 0), MedianOf(parity: 1));
        Assert.InRange(small, 0, 512 << 10);
        Assert.InRange(large, 0, small + (3 * 18 * Unit));
    }

    /// <summary>Covers maps of scenarios and of trials, limits, pairs, and every kind of outcome.</summary>
    [Fact]
    public void Adding_to_all_the_counts_of_a_sweep_allocates_nothing()
    {
        var config = Configs.With("""
            "protocols": ["v2"], "weather": { "outage": { "log_uniform": ["100ms", "1h"] } },
            "parameters": {
              "write_rate": { "log_uniform": ["100/s", "50k/s"] }, "retention_bytes": { "log_uniform": ["4MiB", "4GiB"] },
              "catchup_rate": { "of": "write_rate", "times": { "log_uniform": [1.5, 5] } }, "max_rounds": { "log_uniform": [2, 64] }
            }
            """);
        var counts = SweepTally.CountsOf(config);
        var batch = new TrialBatch(config.Protocols.Count, config.Specs.VariedCount(config.Durability));
        var sample = SampleOf(seed: 22, TrialBatch.Capacity);
        var (random, varied) = (new Random(22), new double[batch.Varied.Length]);
        foreach (var outcomes in sample.Outcomes)
        {
            for (var protocol = 0; protocol < batch.ProtocolCount; protocol++)
            {
                batch.SetTrial(protocol, in outcomes[protocol]);
            }

            for (var index = 0; index < varied.Length; index++)
            {
                varied[index] = Math.Exp(random.NextDouble() * 20);
            }

            batch.AddScenario(varied, random.NextDouble() * 1000, Durability.SyncQuorum);
        }

        var passes = 0;
        Assert.Equal(0, Allocations.EachTime(() =>
        {
            for (var pass = 0; pass < 50; pass++, passes++)
            {
                counts.Add(batch);
            }
        }));
        Assert.Equal(passes * TrialBatch.Capacity, counts.TotalsOf(0).TrialCount);
    }

    /// <summary>Trials with consistent times: a trial without a recovery has no hold.</summary>
    private static RowSample SampleOf(int seed, int scenarios)
    {
        var sample = new RowSample(seed, scenarios);
        foreach (var outcomes in sample.Outcomes)
        {
            for (var protocol = 0; protocol < outcomes.Length; protocol++)
            {
                outcomes[protocol] = outcomes[protocol] with { HoldS = outcomes[protocol].RecoveryS / 2 };
            }
        }

        return sample;
    }
}
