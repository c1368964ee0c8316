using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Experiments;

public sealed class SettingSearchTests
{
    [Theory]
    [InlineData("retention_bytes", "", 10.2 * (1 << 20), "11MiB")]
    [InlineData("retention_bytes", "", 104.0 * (1 << 30), "110GiB")]
    [InlineData("retention_bytes", "'retention_bytes': '2GB'", 1.23e9, "1.3GB")]
    [InlineData("catchup_rate", "'write_rate': '30MiB/s'", 14_400, "57MiB/s")]
    [InlineData("catchup_rate", "", 14_400, "15k/s")]
    [InlineData("reservation_ttl", "", 137, "140s")]
    [InlineData("reservation_ttl", "", 171, "3min")]
    [InlineData("reservation_ttl", "", 1e12, "none")]
    [InlineData("restart_probability", "", 0.0123, "0.013")]
    [InlineData("restart_probability", "", 0, "0")]
    [InlineData("replicas", "", 2.5, "3")]
    public void An_edge_has_two_digits_on_the_safe_side_in_the_units_of_the_config(string key, string set, double least, string expected)
    {
        var search = Of(key, set);

        var range = Assert.Single(search.Find(value => value.Number >= least, default));
        Assert.Equal((expected, search.Values.Count - 1), (search.Values[range.First].Text, range.Last));
        Assert.Equal(expected, search.Smallest(value => value.Number >= least)!.Text);
    }

    [Fact]
    public void Each_window_gets_both_ends()
    {
        var search = Of("outage");

        var ranges = search.Find(value => value.Number is (> 1.05 and < 25.5) or (> 3600 and < 20_000), default);

        var ends = ranges.Select(range => $"{search.Values[range.First].Text} {search.Values[range.Last].Text}");
        Assert.Equal(["1.1s 25s", "1.1h 5.5h"], ends);
        Assert.Null(search.Smallest(_ => false));
    }

    [Theory]
    [InlineData(10, 50)]
    [InlineData(2, 150)]
    [InlineData(31, 33)]
    public void A_second_test_moves_the_edges_either_way(double leastS, double mostS)
    {
        var search = Of("outage");
        var rough = Assert.Single(search.Find(value => value.Number is >= 30 and <= 90, default));

        var exact = search.Confirm(rough, value => value.Number >= leastS && value.Number <= mostS)!.Value;

        Assert.Equal((leastS, mostS), (search.Values[exact.First].Number, search.Values[exact.Last].Number));
        Assert.Null(search.Confirm(rough, _ => false));
    }

    [Fact]
    public void Values_that_the_config_would_refuse_are_left_out()
    {
        Assert.Equal("4MiB", Of("wal_capacity_bytes").Values[0].Text);
        Assert.Equal("2.2ms", Of("barrier_timeout").Values[0].Text);
    }

    [Fact]
    public void The_values_of_every_key_ascend_and_read_back_as_they_are_spelled()
    {
        var sweep = Configs.With("\"seed\": 1");
        foreach (var setting in ParameterSpace.All.Where(one => Units.Words(one.Unit).Length == 0))
        {
            var values = ValueLadder.Of(setting, sweep.Specs);
            Assert.All(values.Zip(values.Skip(1)), pair => Assert.True(pair.First.Number < pair.Second.Number, pair.Second.Text));
        }

        var ladder = ValueLadder.Of(VolumeParameters.RetentionBytes, sweep.Specs).Where((_, index) => index % 20 == 1).ToList();
        var typed = ComparisonReader.Read(sweep, [$"retention_bytes={string.Join(',', ladder.Select(value => value.Text))}"])!;
        Assert.Equal(ladder.Select(value => value.Number), typed.Keys[0].Values.Select(value => value.Number));
    }

    private static SettingSearch Of(string key, string parameters = "") =>
        new(Configs.With($"\"parameters\": {{ {parameters.Replace('\'', '"')} }}"), ProtocolVersion.V2, ParameterSpace.Find(key)!);
}
