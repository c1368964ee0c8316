using static WalSweep.Tests.Readers.SizeFiles;

namespace WalSweep.Tests.Readers;

/// <summary>Common forms of files that need no question, or a refusal that leads somewhere.</summary>
public sealed class OrdinaryFileTests : IDisposable
{
    private readonly SizeFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("node,begin,downtime\n,UTC,min", "")]
    [InlineData("node,begin,downtime\ntext,date,[minutes]", "--column downtime")]
    [InlineData("node,begin,downtime_min\n,,min", "")]
    public void A_line_of_units_gives_the_unit_of_the_durations(string top, string options)
    {
        using var log = new SizedLog(Table(top, 3, row => $"pg{row},{At(9000 * row * row)},{3 + row}"));
        Assert.Equal("180 240 300", log.Outages(options));
    }

    [Fact]
    public void A_line_of_units_gives_the_unit_of_the_writes() =>
        AssertGives(549e6, _files.Writes(Table("time,write\nUTC,MB/s", 20, row => $"{At(10 * row)},9.0{row % 3}"), "--outage 60s"));

    [Fact]
    public void A_line_of_units_that_contradicts_the_names_is_refused()
    {
        using var log = new SizedLog("node,downtime_s\n,min\na,3\nb,5\n");
        MessageAssert.Names(log.Refusal(), ":2:", "\"min\"");
    }

    [Fact]
    public void Large_values_that_keep_rising_are_a_counter()
    {
        static string History(int rows) => Table("time,log_bytes", rows, row => $"{At(20 * row)},{5_000_000_000 + (40_000_000L * row)}");
        AssertGives(122e6, _files.Writes(History(14), "--outage 60s"));
        AssertGives(122e6, Confirmed(_files.Writes(History(6), "--outage 60s"), "cannot tell what the values"));
    }

    [Fact]
    public void A_heavy_load_that_ramps_up_is_not_taken_for_a_counter()
    {
        var ramp = Table("time,bytes", 13, row => $"{At(3600 * row)},{200_000_000_000 + (25_000_000_000 * row)}");
        MessageAssert.Names(_files.Writes(ramp, "--outage 1h").Errors, "cannot tell what the values");
    }

    [Fact]
    public void A_config_whose_replay_is_slower_than_its_writes_gets_no_size()
    {
        var config = ConfigReader.Load(_files.Save("""
            { "name": "a", "count": 9, "durability": "best_effort", "weather": { "outage": "9s" },
              "parameters": { "replicas": 1, "write_rate": "4/s", "catchup_rate": "3/s" } }
            """, "a.json"));
        var answer = new ConfigAnswer(config, target: 0.99, isDecimal: false, scenarios: 50);
        MessageAssert.Fits("No size helps: …", Assert.Single(answer.Lines(perMonth: null)));
        Assert.Equal("no_size_helps", (string?)answer.Json(todayBytes: null)["finding"]);
    }

    [Theory]
    [InlineData("\n")]
    [InlineData("\r\n")]
    [InlineData("\r\r\n")]
    public void Line_numbers_are_those_of_an_editor(string lineEnd)
    {
        var text = Table("time,state", 6, row => $"{At(30 * row)},{(row is 2 or 3 ? "down" : "up")}").ReplaceLineEndings(lineEnd);
        MessageAssert.Names(_files.Outages(text).Errors, "in lines 4 to 6");
    }

    [Theory]
    [InlineData("")]
    [InlineData("time  half  disk  a  b  c  d  e  f\n")]
    public void Rows_of_sar_without_their_header_point_to_sadf(string names)
    {
        var rows = Enumerable.Range(10, 8).Select(second => $"09:15:{second} AM  nvme0n1  40.00  0.00  900.50  22.51  0.03  1.20\n");
        MessageAssert.Names(_files.Writes(names + string.Concat(rows)).Errors, "sadf -d");
    }

    [Fact]
    public void A_number_in_a_config_may_be_in_quotes()
    {
        string DigestWith(string share) => ConfigLock.Digest(ConfigReader.Load(
            _files.Save($$"""{ "name": "a", "count": 9, "weather": { "restart_probability": {{share}} } }""", "a.json")));
        Assert.Equal(DigestWith("0.35"), DigestWith("\"0.35\""));
    }
}
