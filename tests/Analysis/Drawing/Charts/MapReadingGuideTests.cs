using WalSweep.Tests.Analysis.Counting;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Charts;

public sealed class MapReadingGuideTests
{
    /// <summary>The retention of the synthetic sweep, and a larger one that predicts catch-ups where V2 has none.</summary>
    private const string _retention = "64MiB", _tooMuchRetention = "4GiB";

    [Fact]
    public void Every_limit_on_the_map_is_explained_under_its_label()
    {
        var catchupLimit = CatchupLimitOf(SyntheticSweep.Accumulate(20_000));
        var guide = MapReadingGuide.Of(catchupLimit.Map, catchupLimit);
        AnalyticLimit[] drawn = [.. catchupLimit.Limits.Where(limit => limit.IsOn(catchupLimit.Map.Map))];
        Assert.InRange(drawn.Length, 3, 9);
        Assert.All(drawn, limit =>
            Assert.Contains(guide, sentence => sentence.StartsWith($"{limit.Label}: ", StringComparison.OrdinalIgnoreCase)));
        MessageAssert.InOrder(guide.Single(line => line.StartsWith("Backlog = retention: ", StringComparison.Ordinal)), "64 MiB");
    }

    [Fact]
    public void Only_what_the_map_shows_is_explained()
    {
        string[] Topics(SweepAccumulator accumulator, string? retention = null) =>
            [.. from topic in (string[])["fewer than 10", "Mixed:", "outside", "Bar:", "Dashed lines", "Hollow squares"]
                where MapReadingGuide.Of(accumulator.Maps[0], retention is null ? null : CatchupLimitOf(accumulator, retention))
                    .Any(sentence => sentence.Contains(topic, StringComparison.Ordinal))
                select topic];

        // Three trials in one cell; three more beyond the map; a whole sweep.
        var accumulator = SyntheticSweep.Accumulate(0);
        var row = new RegionRow(10, 1000, Ending.Completed, RecoveryPath.Catchup, true, false, 0);
        accumulator.Add(row, row, row);
        Assert.Equal(["fewer than 10"], Topics(accumulator));
        var outside = row with { X = 1e6 };
        accumulator.Add(outside, outside, outside);
        Assert.Equal(["fewer than 10", "outside"], Topics(accumulator));
        Assert.Equal(["Mixed:", "Bar:", "Dashed lines"], Topics(SyntheticSweep.Accumulate(20_000), _retention));
        Assert.Equal(["Mixed:", "Bar:", "Dashed lines", "Hollow squares"], Topics(SyntheticSweep.Accumulate(20_000), _tooMuchRetention));
    }

    private static MapBoundary CatchupLimitOf(SweepAccumulator accumulator, string retention = _retention) =>
        MapBoundary.Of(accumulator.Maps[0], SyntheticSweep.Protocols, new LimitsOfSweep(Configs.Parse($$"""
            { "name": "guide", "count": 10,
              "parameters": { "write_rate": { "log_uniform": ["100/s", "50k/s"] }, "retention_bytes": "{{retention}}" },
              "weather": { "outage": { "log_uniform": ["100ms", "1h"] } } }
            """)))!;
}
