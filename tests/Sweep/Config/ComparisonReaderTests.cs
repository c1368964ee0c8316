namespace WalSweep.Tests.Sweep.Config;

public sealed class ComparisonReaderTests
{
    private const string _leases = """ "lease_timeout": { "choice": ["60s", "3s"] } """;

    [Theory]
    [InlineData("retention_bytes", """{ "log_uniform": ["64MiB", "64GiB"] }""", "64MiB 256MiB 2GiB 8GiB 64GiB")]
    [InlineData("retention_bytes", """{ "uniform": ["10GB", "14GB"] }""", "10GB 11GB 12GB 13GB 14GB")]
    [InlineData("lease_timeout", """{ "log_uniform": ["1s", "1h"] }""", "1s 8s 1min 8min 1h")]
    [InlineData("write_rate", """{ "uniform": ["10MB/s", "50MB/s"] }""", "10MB/s 20MB/s 30MB/s 40MB/s 50MB/s")]
    [InlineData("write_rate", """{ "log_uniform": ["100/s", "10k/s"] }""", "100/s 300/s 1k/s 3k/s 10k/s")]
    [InlineData("replicas", """{ "uniform": [1, 3] }""", "1 2 3")]
    [InlineData("extent_fraction", """{ "uniform": [0, 0.8] }""", "0 0.2 0.4 0.6 0.8")]
    [InlineData("reservation_ttl", """{ "choice": ["120s", "none"] }""", "120s none")]
    [InlineData("rebuild_target", "\"beside\"", "in_place beside")]
    [InlineData("catchup_rate", """{ "of": "write_rate", "times": { "choice": [2, 8] } }""", "2 × write_rate 8 × write_rate")]
    public void A_key_alone_takes_its_values_from_the_config(string key, string spec, string expected) =>
        Assert.Equal(expected, ValuesOf(With($"\"{key}\": {spec}"), key));

    [Fact]
    public void A_lock_file_gives_short_values_instead_of_its_base_units()
    {
        var locked = ConfigLock.Write(With(""" "catchup_rate": { "choice": ["50MB/s", "100MB/s"] } """));
        Assert.Equal("50MB/s 100MB/s", ValuesOf(ConfigReader.Parse(locked, ConfigLock.FileName, "."), "catchup_rate"));
    }

    [Theory]
    [InlineData("lease_timeout", "Mine?")]
    [InlineData("parameters.lease_timeout=3s,1min", "Mine?")]
    [InlineData("lease_timeout=3s,5s", "What changes with lease_timeout?")]
    [InlineData("lease_timeout,durability", "What changes with lease_timeout and durability?")]
    [InlineData("protocol", "How do the versions compare?")]
    public void The_title_stays_unless_the_flag_asks_something_else(string word, string title) =>
        Assert.Equal(title, ComparisonReader.Read(With(_leases), [word])!.Title);

    [Fact]
    public void The_compare_of_a_config_is_stored_but_keeps_its_identity()
    {
        var asking = With(_leases, """ "compare": ["replicas=1,2"], """);
        var stored = ConfigReader.Parse(ConfigLock.Write(asking), ConfigLock.FileName, ".");

        Assert.Equal(ConfigLock.Digest(With(_leases)), ConfigLock.Digest(asking));
        Assert.Equal("1 2", ValuesOf(stored));
        Assert.Null(ComparisonReader.Read(stored, ["none"]));
    }

    [Theory]
    [InlineData("5", "expected a key")]
    [InlineData("[\"replica\"]", "did you mean \"replicas\"")]
    public void A_wrong_compare_is_an_error_of_the_config(string json, string message) =>
        MessageAssert.Names(Assert.Throws<ConfigException>(() => With("", $"\"compare\": {json},")).Message, "compare", message);

    private static string ValuesOf(SweepConfig sweep, params string[] words) =>
        string.Join(' ', ComparisonReader.Read(sweep, words)!.Keys[0].Values.Select(value => value.Text));

    private static SweepConfig With(string parameters, string more = "") =>
        Configs.Parse($$"""{ "name": "x", "title": "Mine?", "count": 1, {{more}} "parameters": { {{parameters}} } }""");
}
