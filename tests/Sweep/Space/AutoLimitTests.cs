using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Sweep.Space;

/// <summary>Configs and rows with an "auto" retention, or a multiple of the break-even gap or of a copy's time.</summary>
public sealed class AutoLimitTests
{
    private const string _auto = """ "retention_bytes": "auto" """;

    private const string _multiples = """
        "retention_bytes": { "of": "break_even_gap", "times": 0.5 }, "reservation_ttl": { "of": "copy_time", "times": 0.25 }
        """;

    private const string _clusters = """
        "write_rate": { "log_uniform": ["500/s", "30k/s"] }, "catchup_rate": "20k/s",
        "volume_bytes": { "log_uniform": ["1GiB", "100GiB"] }, "checkpoint_window": { "choice": ["4MiB", "1GiB"] }
        """;

    private static readonly ParameterDefinition _retention = VolumeParameters.RetentionBytes;

    [Theory]
    [InlineData(_auto)]
    [InlineData(_multiples)]
    public void A_lock_gives_the_same_scenarios(string limits)
    {
        var config = Sweep(limits);
        using var folder = new TemporaryFolder();
        SmallSweep.Run(folder["out"], config, threads: 1);

        var locked = ConfigReader.LoadChanged(Path.Combine(folder["out"], ConfigLock.FileName), []);

        Assert.Equal(ConfigLock.Digest(config), ConfigLock.Digest(locked));
        Assert.Equal(ParametersOf(config, 7), ParametersOf(locked, 7));
    }

    [Fact]
    public void One_gap_is_another_spelling_of_auto() => Assert.Equal(
        ConfigLock.Digest(Sweep(_auto)), ConfigLock.Digest(Sweep(""" "retention_bytes": { "of": "break_even_gap", "times": 1 } """)));

    [Theory]
    [InlineData(_auto)]
    [InlineData(_multiples)]
    public void Each_row_has_the_retention_of_its_scenario(string limits)
    {
        var config = Sweep(limits);
        double[] drawn = [.. Enumerable.Range(0, (int)config.Count).Select(scenario => ParametersOf(config, scenario).RetentionBytes)];
        var (leastBytes, mostBytes) = config.Specs.Support(_retention);

        Assert.Equal(drawn, RowsOf(config).Select(row => row.Number(_retention.Column)));
        Assert.InRange(drawn.Distinct().Count(), 10, drawn.Length);
        Assert.All(drawn, bytes => Assert.InRange(bytes, leastBytes, mostBytes));
        Assert.Empty(config.Warnings);
    }

    /// <summary>In the last case, the variant changes the retention without naming it.</summary>
    [Theory]
    [InlineData(""" "retention_bytes": "1GiB" """, _auto, _auto)]
    [InlineData(_auto, _multiples, _multiples)]
    [InlineData(_auto, """ "rebuild_rate": "1GiB/s" """, _auto + """, "rebuild_rate": "1GiB/s" """)]
    public void A_variant_has_the_rows_of_a_plain_sweep(string ofSweep, string ofVariant, string together)
    {
        string VariantOf(string name) => $$"""{ "name": "own_{{name}}", "of": "{{name}}", "parameters": { {{ofVariant}} } }""";
        var withVariants = RowsOf(Sweep(ofSweep, $"""["v1_5", "v2", {VariantOf("v1_5")}, {VariantOf("v2")}]"""));
        var plain = RowsOf(Sweep(together, """["v1_5", "v2"]"""));

        string[] columns = [_retention.Column, "recovery_s", "rebuilds", "wal_peak_bytes"];
        IEnumerable<string> CellsOf(List<Dictionary<string, string>> rows, string version) =>
            rows.Where(row => row["protocol"] == version).SelectMany(row => columns.Select(column => row[column]));
        Assert.All(["v1_5", "v2"], name => Assert.Equal(CellsOf(plain, name), CellsOf(withVariants, $"own_{name}")));
    }

    [Fact]
    public void Without_a_column_the_metadata_has_the_retention_and_the_factor_of_a_copy()
    {
        var config = Configs.With($"\"parameters\": {{ {_multiples} }}");
        var metadata = SweepColumns.MetadataOf(config).ToDictionary();

        Assert.Empty(config.Specs.Varied);
        var retentionBytes = ParametersOf(config, 0).RetentionBytes;
        Assert.Equal(Units.FormatExact(retentionBytes, UnitKind.Size), metadata["walsweep.constant.retention_bytes"]);
        Assert.StartsWith("0.25 × volume_bytes", metadata["walsweep.auto.reservation_ttl"], StringComparison.Ordinal);
        Assert.DoesNotContain(SweepColumns.MetadataOf(Sweep(_auto)), one => one.Key == "walsweep.constant.retention_bytes");
    }

    [Theory]
    [InlineData(""" "wal_capacity_bytes": { "of": "retention_bytes", "times": 2 } """)]
    [InlineData(""" "checkpoint_window": { "of": "retention_bytes", "times": 1 } """)]
    [InlineData("""
        "wal_capacity_bytes": { "of": "retention_bytes", "times": 2 }, "volume_bytes": { "of": "wal_capacity_bytes", "times": 9 }
        """)]
    public void A_multiple_of_an_auto_retention_is_refused_once(string sizes)
    {
        var error = Assert.Single(ErrorsOf($"{_auto}, {sizes}").Split('\n'));

        MessageAssert.Has("cannot be a multiple of retention_bytes, which is \"auto\"", error);
    }

    [Theory]
    [InlineData("retention_bytes", "break_even_gaps", "2", "did you mean \"break_even_gap\"?")]
    [InlineData("retention_bytes", "gap", "2", "expected break_even_gap or")]
    [InlineData("reservation_ttl", "copytime", "2", "did you mean \"copy_time\"?")]
    [InlineData("retention_time", "copy_time", "2", "only reservation_ttl can be")]
    [InlineData("reservation_ttl", "copy_time", "0", "between 0.001 and 1000")]
    [InlineData("reservation_ttl", "copy_time", """{ "uniform": [1, 2] }""", "expected a number")]
    public void A_wrong_multiple_is_explained(string key, string of, string times, string message) =>
        MessageAssert.Has(message, ErrorsOf($$""" "{{key}}": { "of": "{{of}}", "times": {{times}} } """));

    [Theory]
    [InlineData("\"AUTO\"")]
    [InlineData("""{ "choice": ["auto", "1GiB"] }""")]
    public void A_misplaced_auto_is_explained(string value) =>
        MessageAssert.Has("\"auto\" can only be the whole value, in lower case", ErrorsOf($""" "retention_bytes": {value} """));

    [Fact]
    public void A_factor_multiplies_the_gaps_or_the_copies()
    {
        static string? Times(string limits, ParameterDefinition limit, double factor) =>
            (FleetScaling.Multiply(Sweep(limits).Specs, limit, factor).Spec as AutoSpec)?.Text;

        Assert.Equal("2 × break_even_gap", Times(_auto, _retention, 2));
        Assert.Equal("auto", Times(_multiples, _retention, 2));
        Assert.Equal("0.5 × copy_time", Times(_multiples, RecoveryParameters.ReservationTtl, 2));
        Assert.Null(Times(_auto, RecoveryParameters.ReservationTtl, 2));
        var tooMany = Sweep(_auto).Specs.With(_retention, ClusterUnit.BreakEvenGap.Times(2 * ClusterUnit.MostTimes));
        MessageAssert.Has("found 2000 × break_even_gap", Assert.Single(SpaceRules.Check(tooMany)).Message);
    }

    private static SweepConfig Sweep(string limits, string protocols = "[\"v2\"]") => Configs.Parse($$"""
        { "name": "x", "count": 50, "protocols": {{protocols}}, "parameters": { {{_clusters}}, {{limits}} },
          "weather": { "outage": { "log_uniform": ["1s", "1h"] } } }
        """);

    private static string ErrorsOf(string parameters) =>
        Configs.ErrorsOf($$"""{ "name": "x", "count": 1, "parameters": { {{parameters}} } }""");

    private static ScenarioParameters ParametersOf(SweepConfig config, long scenario) =>
        new ScenarioBuffer(config.CreateSource()).Draw(scenario).Parameters;

    private static List<Dictionary<string, string>> RowsOf(SweepConfig config)
    {
        using var folder = new TemporaryFolder();
        SmallSweep.Run(folder["out"], config, threads: 1);
        return [.. StoredRows.Of(folder["out"])];
    }
}
