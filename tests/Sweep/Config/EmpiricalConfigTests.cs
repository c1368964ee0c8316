using System.Security.Cryptography;

namespace WalSweep.Tests.Sweep.Config;

/// <summary>A user's own outage log as a distribution.</summary>
public sealed class EmpiricalConfigTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("walsweep");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void A_column_of_a_file_becomes_the_distribution()
    {
        const string csv = "\uFEFFstart,\"length, ms\",who\r\n2024-01-01,1500,\"a \"\"b\"\"\"\r\n\r\n2024-01-02, 250 ,x\n2024-01-03,1500,";
        var spec =
            Assert.IsType<EmpiricalSpec>(Outage(csv, "\"column\": \"length, ms\", \"unit\": \"ms\"").Specs[ParameterSpace.Find("outage")!]);
        Assert.Equal([1.5, 0.25, 1.5], spec.Values);
        Assert.Equal(
            Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(Path.Combine(_folder.FullName, "log.csv")))), spec.SourceSha256);
    }

    [Fact]
    public void A_form_feed_or_a_line_separator_in_a_note_does_not_end_a_line()
    {
        const string csv = "d,note\n1,a\fb\r\n2,a\u2028b\r4,a\u0085b\v\n";
        Assert.Equal(
            [1, 2, 4], ((EmpiricalSpec)Outage(csv, "\"column\": \"d\", \"unit\": \"s\"").Specs[ParameterSpace.Find("outage")!]).Values);
    }

    [Fact]
    public void Observations_outside_given_bounds_are_left_out()
    {
        var config = Outage("d\n0\n1\n2\n86400000\n", "\"column\": \"d\", \"unit\": \"s\", \"min\": \"1s\", \"max\": \"1d\"");
        Assert.Equal([1, 2], ((EmpiricalSpec)config.Specs[ParameterSpace.Find("outage")!]).Values);
    }

    [Theory]
    [InlineData("d\n1\n", "\"column\": \"e\", \"unit\": \"s\"",
        "c.json:1:93: weather.outage.empirical.column: log.csv:1: …no column \"e\"; did you mean \"d\"?")]
    [InlineData("d\n1\n", "\"column\": \"d\", \"unit\": \"KiB\"",
        "c.json:1:106: weather.outage.empirical.unit: …d, h, min, s, ms, us…found \"KiB\"")]
    [InlineData("d\n1\n", "\"column\": true, \"unit\": \"s\"",
        "c.json:1:93: weather.outage.empirical.column: …column…number…found true")]
    [InlineData("d\n1\n", "\"column\": true, \"unit\": \"s\", \"where\": {\"d\": \"1\"}",
        "c.json:1:93: weather.outage.empirical.column: …column…number…found true")]
    [InlineData("d\n1\n", "\"colunm\": \"d\", \"unit\": \"s\"",
        "c.json:1:83: weather.outage.empirical: unknown key \"colunm\"; did you mean \"column\"?")]
    [InlineData(
        "d\n1\n", "\"start\": \"d\"", "c.json:1:92: weather.outage.empirical.start: log.csv: give both start and end, or give column")]
    [InlineData(
        "d\n1\n", "\"column\": \"d\", \"unit\": \"s\", \"where\": \"d\"",
        "c.json:1:120: weather.outage.empirical.where: …columns…{ \"Event\": \"Down\" }…found \"d\"")]
    [InlineData("", "\"column\": \"d\", \"unit\": \"s\"",
        "c.json:1:72: weather.outage.empirical.file: \"log.csv\"…empty…")]
    [InlineData("\n", "\"column\": \"d\", \"unit\": \"s\"", "log.csv: …names of the columns…found an empty file")]
    [InlineData(
        "d\n", "\"column\": \"d\", \"unit\": \"s\"", "c.json:1:63: weather.outage.empirical: column \"d\" of \"log.csv\" has no values")]
    [InlineData("d\n1\n5\n", "\"column\": \"d\", \"unit\": \"s\", \"min\": \"2s\", \"max\": \"4s\"",
        "c.json:1:63: weather.outage.empirical: no value in column \"d\" of \"log.csv\" lies between min and max")]
    [InlineData("d\n1\nx\n-2\n", "\"column\": \"d\", \"unit\": \"s\"",
        "log.csv:3: d: …duration…found \"x\" (also in line 4)")]
    [InlineData("d\n0\n", "\"column\": \"d\", \"unit\": \"s\"", "c.json:1:49: weather.outage:… 1us and 30d…found 0s")]
    [InlineData("d\n1\n", "\"column\": \"d\", \"unit\": \"s\", \"min\": 1",
        "c.json:1:118: weather.outage.empirical.min: …duration…found 1 without a unit")]
    [InlineData(
        "d,a,d\n1,2,3\n", "\"column\": \"d\", \"unit\": \"s\"",
        "c.json:1:93: weather.outage.empirical.column: log.csv:1: …more than one column \"d\"…number…")]
    [InlineData("d\n1\n", "\"column\": \"d\", \"unit\": \"s\", \"min\": \"2h\", \"max\": \"10ms\"",
        "c.json:1:63: weather.outage.empirical: …lower bound 2h…exceed… 10ms")]
    public void An_invalid_log_or_argument_is_reported_with_its_position(string csv, string arguments, string expected)
    {
        var refusal = Assert.Throws<ConfigException>(() => Outage(csv, arguments));
        MessageAssert.Fits(expected, refusal.Message);
    }

    [Fact]
    public void An_ambiguous_unit_gets_suggestions_with_the_key_to_set()
    {
        var lines = Assert.Throws<ConfigException>(() => Outage("d\n1\n", "\"column\": \"d\"")).Message.Split('\n');
        Assert.Equal("c.json:1:63: weather.outage.empirical: log.csv:2: \"1\" in column \"d\" has no unit.", lines[0]);
        Assert.StartsWith("  Read in minutes (column \"d\"): ", lines[2], StringComparison.Ordinal);
        Assert.EndsWith("set \"unit\": \"min\"", lines[2], StringComparison.Ordinal);
    }

    [Fact]
    public void Skipped_rows_get_a_warning()
    {
        var config = Outage("id,d\n1,41500\n2,12.5\n3,9000000\nTotal,9041512.5\n", "\"column\": \"d\", \"unit\": \"s\", \"max\": \"2h\"");
        Assert.Equal([12.5], ((EmpiricalSpec)config.Specs[ParameterSpace.Find("outage")!]).Values);
        Assert.Equal(
            [
                "log.csv: weather.outage.empirical: Used 3 of 4 rows.",
                "log.csv: weather.outage.empirical: Line 5 is left out: a total of other rows.",
                "c.json:1:63: weather.outage.empirical: 2 of 3 observations lie outside min and max, and are left out",
            ],
            config.Warnings.Select(warning => warning.ToString()));
    }

    [Theory]
    [InlineData("Duration (in mins.)\n5\n12\n", "Duration (in mins.)", "its name says min")]
    [InlineData("d,unit\n5,minutes\n12,minutes\n", "d", "column \"unit\" says min")]
    public void The_unit_key_overrides_the_unit_in_the_file_with_a_warning(string csv, string column, string contradiction)
    {
        var config = Outage(csv, $"\"column\": \"{column}\", \"unit\": \"s\"");
        Assert.Equal([5, 12], ((EmpiricalSpec)config.Specs[ParameterSpace.Find("outage")!]).Values);
        MessageAssert.Names(Assert.Single(config.Warnings).Message, "read as s", contradiction);
    }

    [Fact]
    public void The_keys_where_start_and_end_select_rows_and_time_columns()
    {
        const string csv = "host,event,from,to\na,Up,2026-01-01 10:00,2026-01-01 11:00\na,Down,2026-01-01 11:00,2026-01-01 11:05\n"
            + "b,Down,2026-01-01 12:00,2026-01-01 12:01\n";
        var config = Outage(csv, "\"start\": \"from\", \"end\": 4, \"where\": {\"event\": \"Down\", \"host\": [\"a\", \"c\"]}");
        Assert.Equal([300], ((EmpiricalSpec)config.Specs[ParameterSpace.Find("outage")!]).Values);
        Assert.Equal("Used 1 of 3 rows.", config.Warnings[0].Message);
    }

    /// <summary>Up and down matter only for outages. A latency is valid in any state.</summary>
    [Fact]
    public void A_state_column_needs_a_filter_for_outages_but_not_for_latencies()
    {
        File.WriteAllText(Path.Combine(_folder.FullName, "log.csv"), "state,ms\nUp,1\nDown,2\n");
        const string spec = "{\"empirical\": {\"file\": \"log.csv\", \"column\": \"ms\", \"unit\": \"ms\"}}";
        Assert.Equal(
            "", Configs.ErrorsOf("{\"name\": \"x\", \"count\": 1, \"parameters\": {\"latency\": " + spec + "}}", _folder.FullName));
        Assert.Contains("\"where\": {\"state\":\"Down\"}", Configs.ErrorsOf(
            "{\"name\": \"x\", \"count\": 1, \"weather\": {\"outage\": " + spec + "}}", _folder.FullName), StringComparison.Ordinal);
    }

    [Fact]
    public void A_measured_size_must_be_whole_bytes()
    {
        File.WriteAllText(Path.Combine(_folder.FullName, "log.csv"), "s\n1.5\n1.0001\n");
        var text = "{\"name\": \"x\", \"count\": 1, \"parameters\": {\"retention_bytes\": {\"empirical\": {\"file\": "
            + "\"log.csv\", \"column\": \"s\", \"unit\": \"MiB\"}}}}";
        MessageAssert.Fits("log.csv:3: s: …whole bytes…MiB…\"1.0001\"", Configs.ErrorsOf(text, _folder.FullName));
    }

    [Fact]
    public void A_unit_is_refused_for_a_dimensionless_parameter()
    {
        File.WriteAllText(Path.Combine(_folder.FullName, "log.csv"), "f\n2\n3\n");
        var text = "{\"name\": \"x\", \"count\": 1, \"weather\": {\"burst_factor\": {\"empirical\": {\"file\": \"log.csv\", \"column\": "
            + "\"f\", \"unit\": \"s\"}}}}";
        MessageAssert.Fits("c.json:1:112: weather.burst_factor.empirical.unit: …no unit…\"s\"", Configs.ErrorsOf(text, _folder.FullName));
    }

    [Fact]
    public void Errors_give_the_log_path_with_the_folder_of_the_config()
    {
        File.WriteAllText(Path.Combine(_folder.FullName, "log.csv"), "d\nx\n");
        var text = """
            {"name": "x", "count": 1, "weather": {"outage": {"empirical": {"file": "log.csv", "column": "d", "unit": "s"}}}}
            """u8.ToArray();
        var refusal = Assert.Throws<ConfigException>(() => ConfigReader.Parse(text, "configs/c.json", _folder.FullName));
        Assert.StartsWith(Path.Combine("configs", "log.csv") + ":2: d: ", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_file_without_a_name_is_refused() => MessageAssert.Names(
        Configs.ErrorsOf("{\"name\": \"x\", \"count\": 1, \"weather\": {\"outage\": {\"empirical\": {\"file\": \"\", \"column\": "
            + "\"d\", \"unit\": \"s\"}}}}"),
        "weather.outage.empirical.file: ", "found \"\"");

    [Fact]
    public void A_missing_file_is_named()
    {
        var text = "{\"name\": \"x\", \"count\": 1, \"weather\": {\"outage\": {\"empirical\": {\"file\": \"no.csv\", \"column\": "
            + "\"s\", \"unit\": \"s\"}}}}";
        MessageAssert.Fits("c.json:1:72: weather.outage.empirical.file: \"no.csv\"…no such file", Configs.ErrorsOf(text, _folder.FullName));
    }

    [Fact]
    public void A_sweep_can_be_resumed_without_the_file()
    {
        var config = Outage("d\n0.1\n2.7\n30\n", "\"column\": \"d\", \"unit\": \"min\"");
        var text = ConfigLock.Write(config);
        File.Delete(Path.Combine(_folder.FullName, "log.csv"));
        var again = ConfigReader.Parse(text, "config.lock.json", "/nowhere");
        Assert.Equal(text, ConfigLock.Write(again));
        Assert.Contains("\"sha256\":", System.Text.Encoding.UTF8.GetString(text), StringComparison.Ordinal);
    }

    /// <summary>A fleet has hundreds of thousands of outages a year.</summary>
    [Fact]
    [Heavy]
    public void A_lock_holds_more_values_than_a_config_may_have()
    {
        const int count = 300_000;
        var config =
            Outage("d\n" + string.Concat(Enumerable.Range(1, count).Select(second => $"{second}\n")), "\"column\": \"d\", \"unit\": \"s\"");
        var again = ConfigReader.Parse(ConfigLock.Write(config), "config.lock.json", "/nowhere");
        Assert.Equal(count, ((EmpiricalSpec)again.Specs[ParameterSpace.Find("outage")!]).Values.Count);
        Assert.Equal(ConfigLock.Digest(config), ConfigLock.Digest(again));
    }

    [Theory]
    [InlineData("{\"values\": [1, 2]}", "the key \"unit\" is missing")]
    [InlineData("{\"values\": [], \"unit\": \"s\"}", "…a list of numbers…found an empty list")]
    [InlineData("{\"values\": [1, -2], \"unit\": \"s\"}", "…not negative…found -2")]
    [InlineData("{\"values\": [\"1s\"], \"unit\": \"s\"}", "…not negative…found \"1s\"")]
    [InlineData("{\"values\": [1], \"unit\": \"s\", \"sha256\": \"ABC\"}", "… 64 hexadecimal digits in lower case…found \"ABC\"")]
    public void Invalid_inline_observations_are_refused(string empirical, string expected)
    {
        var text = "{\"name\": \"x\", \"count\": 1, \"weather\": {\"outage\": {\"empirical\": " + empirical + "}}}";
        MessageAssert.Fits($"…{expected}", Configs.ErrorsOf(text));
    }

    private SweepConfig Outage(string csv, string arguments)
    {
        File.WriteAllText(Path.Combine(_folder.FullName, "log.csv"), csv);
        var text =
            "{\"name\": \"x\", \"count\": 1, \"weather\": {\"outage\": {\"empirical\": {\"file\": \"log.csv\", " + arguments + "}}}}";
        return Configs.Parse(text, _folder.FullName);
    }
}
