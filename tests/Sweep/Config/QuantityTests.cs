using System.Text.RegularExpressions;

namespace WalSweep.Tests.Sweep.Config;

/// <summary>Options, configs and their schema take the same sizes and rates.</summary>
public sealed class QuantityTests
{
    [Theory]
    [InlineData("96MB/15min", "rebuild_rate", 96e6 / 900)]
    [InlineData("30MBps", "rebuild_rate", 30e6)]
    [InlineData("30Mbps", "rebuild_rate", 30e6 / 8)]
    [InlineData("10Gbit/s", "rebuild_rate", 10e9 / 8)]
    [InlineData("100GB/day", "rebuild_rate", 100e9 / 86400)]
    [InlineData("6k/min", "write_rate", 100)]
    [InlineData("40Gi", "volume_bytes", 40.0 * (1 << 30))]
    [InlineData("40Gbit", "volume_bytes", 5e9)]
    public void Options_configs_and_the_schema_accept_the_same_quantities(string text, string key, double expected)
    {
        var definition = ParameterSpace.Find(key)!;
        var config = ConfigReader.LoadChanged(Golden.PathOf("configs/regions.json"), [new("--set", definition.Path, text)]);

        Assert.Equal(expected, Assert.IsType<ConstantSpec>(config.Specs[definition]).Value);
        Assert.Equal(expected, SizeValues.Parse(text, definition.Unit)?.Value);
        Assert.Matches(new Regex((string)SchemaWriter.Number(definition.Unit)["pattern"]!), text);
    }

    [Theory]
    [InlineData("40Gi", UnitKind.ByteRate)]
    [InlineData("30MBps", UnitKind.Size)]
    [InlineData("30MBps", UnitKind.EntryRate)]
    [InlineData("30Mb/s", UnitKind.ByteRate)]
    [InlineData("96MB/0min", UnitKind.ByteRate)]
    [InlineData("96MB/15", UnitKind.ByteRate)]
    [InlineData("1 512B", UnitKind.Size)]
    [InlineData("1.5.2GB", UnitKind.Size)]
    [InlineData("1e308Gi", UnitKind.Size)]
    [InlineData("Gi", UnitKind.Size)]
    public void A_value_of_another_kind_or_with_an_unclear_unit_is_refused(string text, UnitKind kind) =>
        Assert.False(Quantity.TryParse(text, kind, out _));

    [Fact]
    public void PostgreSQL_keeps_its_own_units_and_takes_others_too()
    {
        Assert.Equal(40.0 * (1 << 30), SystemProfiles.Postgres.BytesOf("40Gi"));
        Assert.Equal(96 << 20, SystemProfiles.Postgres.BytesOf("96MB"));
    }

    [Theory]
    [InlineData("--write-rate", "write_rate", "160Mb/s")]
    [InlineData("--write-rate", "write_rate", "2MB")]
    [InlineData("--volume", "volume_bytes", "256M")]
    [InlineData("--volume", "volume_bytes", "20gb")]
    public void An_option_refuses_what_a_config_refuses(string option, string key, string text)
    {
        var change = new ConfigChange("--set", ParameterSpace.Find(key)!.Path, text);

        Assert.Throws<ConfigException>(() => ConfigReader.LoadChanged(Golden.PathOf("configs/regions.json"), [change]));
        MessageAssert.Names(TestCli.Expect(ExitCode.Usage, "size", option, text, "--outage", "1s").Errors, $"{option}: ", text);
    }

    [Fact]
    public void A_retention_of_96MB_lasts_15_minutes_at_96MB_per_15min() => Assert.Matches(
        "\"lasts_s\": (89|90)[0-9]", TestCli.Run("size", "--write-rate", "96MB/15min", "--retention", "96MB", "--json").Output);
}
