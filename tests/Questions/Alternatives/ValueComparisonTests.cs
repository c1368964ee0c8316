using System.Xml.Linq;
using WalSweep.Questions.Alternatives;

namespace WalSweep.Tests.Questions.Alternatives;

[Heavy]
public sealed class ValueComparisonTests
{
    /// <summary>A copy takes 51 s, in which 200 MiB of WAL are written.</summary>
    internal const string Cluster = """
        { "name": "site", "title": "Mine?", "count": 300, "protocols": ["v1_5", "v2"],
          "weather": { "outage": { "log_uniform": ["100ms", "10min"] }, "restart_probability": 0.5, "correlated_probability": 0.2 } }
        """;

    internal const string Held = "parameters.rebuild_tail=held";

    [Fact]
    public void V1_5_has_one_share_of_lost_writes_for_each_value()
    {
        var comparison = Compare("durability=sync_quorum,best_effort", "weather.correlated_probability=1", "parameters.latency=9ms");

        Assert.All(comparison.Rows.Where(row => row.Version == ProtocolVersion.V15), row => Assert.True(row[Measure.Lost] > 0));
        Assert.DoesNotMatch("built|lag limit", ComparisonPage.Write(comparison, slideSvg: null).Replace("rebuilt", ""));
    }

    [Fact]
    [Heavy]
    public void A_version_that_can_lose_the_volume_is_never_called_safe() =>
        MessageAssert.Names(NotesOf(Compare("write_rate=1k/s,2k/s", """protocols=["v2_2"]""")), "safe? V2.2: yes, unless a disk dies.");

    [Fact]
    public void Equal_measures_fold_into_one_line_and_a_tied_default_is_named()
    {
        var comparison = Compare("write_rate=1k/s,2k/s", "weather.correlated_probability=0");

        Assert.DoesNotContain("recovered", string.Concat(comparison.Table.Lines(100)), StringComparison.Ordinal);
        MessageAssert.InOrder(
            NotesOf(comparison), "In every row, ", "all replicas recover", "writes never stall", "the primary fails too",
            "safe? V1.5: no.", "catchup_rate moves with write_rate, because its default is 5 × write_rate (at least 5k/s).");
    }

    [Fact]
    public void The_terminal_leaves_to_the_page_what_the_question_is_not_about()
    {
        var comparison = Compare("catchup_rate=5k/s,9k/s", "protocols=['v2']", "weather.correlated_probability=0");

        Assert.StartsWith("In every row, ", Assert.Single(comparison.Notes), StringComparison.Ordinal);
        MessageAssert.InOrder(ComparisonPage.Write(comparison, slideSvg: null), "Defaults: ", "writes safe? V2: yes", "extra bandwidth");
    }

    [Theory]
    [InlineData("durability={'choice':['best_effort','sync_all']}", "durability best_effort and sync_all")]
    [InlineData("parameters.replicas={'choice':[1,3]}", "replicas 1 and 3")]
    public void The_terminal_says_if_a_row_mixes_modes_or_quorums(string setting, string mix)
    {
        Assert.StartsWith(
            $"Each row averages over {mix}.", Compare("catchup_rate=5k/s,9k/s", "protocols=['v2']", setting).Notes[0],
            StringComparison.Ordinal);
        var compared = Compare(mix.Split(' ')[0], "protocols=['v2']", setting);
        Assert.DoesNotContain("averages over", string.Concat(compared.Notes), StringComparison.Ordinal);
    }

    [Fact]
    public void No_loss_in_the_sample_does_not_read_as_safe()
    {
        var comparison = Compare("durability", "protocols=['v2_recommended']", "weather.primary_losses=1", "weather.outages=0");
        MessageAssert.InOrder(
            string.Concat(comparison.Notes),
            "No scenario loses a write", "best_effort? V2 recommended: no.",
            "sync_quorum or sync_all? V2 recommended: yes, if at most one disk is lost.", "latency of a commit");
    }

    [Fact]
    public void Endless_trials_have_no_means_so_no_cell_depends_on_the_horizon()
    {
        const string Keys = "wal_capacity_bytes=128MiB,1GiB durability=sync_quorum,best_effort";
        string[] failovers = ["weather.primary_losses=1", "weather.primary_loss_delay=1min", "weather.disk_loss_probability=0.2"];
        var soon = Compare(Keys, [.. failovers, Held, "parameters.horizon=2d"]);
        var late = Compare(Keys, [.. failovers, Held, "parameters.horizon=60d"]);

        var stranding = soon.Rows.First(row => row.Version == ProtocolVersion.V2);
        MessageAssert.Names(string.Join('|', ComparedColumn.All.Select(measure => measure.TextOf(stranding))), "|–|never|–|");
        Assert.Equal(CsvOf(soon), CsvOf(late));
        Assert.All(soon.Table.Lines(200), line => Assert.InRange(line.Length, 0, 100));
    }

    [Fact]
    public void Stuck_writes_show_their_share_instead_of_a_mean()
    {
        var comparison = Compare("replicas=1,2", "weather.address_change_probability=1", "parameters.restart_notice=1h");
        Assert.Equal(double.NaN, comparison.Rows[0][Measure.MeanStall]);
        Assert.Matches(@"^\d\d\s%\sstuck$", ComparedColumn.All.Single(one => one.Shown == Measure.MeanStall)
            .TextOf(comparison.Rows[0]));
    }

    [Fact]
    public void A_key_that_the_scenarios_never_use_is_named()
    {
        var notes = NotesOf(Compare("lease_timeout=3s,30s latency=1ms,20ms", "protocols=['v2_recommended']"));
        MessageAssert.InOrder(notes, "lease_timeout (3s, 30s) change nothing", "weather.primary_losses", "latency of a commit");
        Assert.DoesNotContain("latency change nothing", notes, StringComparison.Ordinal);
    }

    [Fact]
    public void An_override_replaces_the_values_that_the_config_lists()
    {
        var sweep = Changed("parameters.replicas=3", "compare=replicas=1,2");
        Assert.Equal("3", Assert.Single(ComparisonReader.Read(sweep, [])!.Keys[0].Values).Text);
    }

    [Fact]
    public void Trials_that_the_horizon_cuts_off_get_a_warning() =>
        MessageAssert.InOrder(NotesOf(Compare("volume_bytes=1GiB,500GiB", "parameters.horizon=20min")), "cut off", "raise horizon");

    [Fact]
    public void A_variant_that_ignores_the_key_is_named_and_its_label_stays_text()
    {
        var comparison = Compare(
            "retention_bytes=8MiB,1GiB",
            "protocols=['v2', {'name': 'own', 'label': '<b>own', 'of': 'v2', 'parameters': {'retention_bytes': '2GiB'}}]");
        var svg = EstimateSlide.Of(comparison).ToSvg();
        var texts = XElement.Load(new MemoryStream(svg)).Descendants().Select(element => element.Value).ToHashSet();

        MessageAssert.Names(ComparisonPage.Write(comparison, svg), "&lt;b&gt;own has its own retention_bytes");
        Assert.Superset(new HashSet<string> { "<b>own", "8MiB", "1GiB", "rebuilt" }, texts);
        Assert.DoesNotContain("failover", texts);
    }

    [Theory]
    [InlineData(2_000, 2_000)]
    [InlineData(50_000_000, 100_000)]
    [InlineData(250_000_000, 250_000)]
    public void The_sample_grows_with_a_long_sweep(long count, int compared) =>
        Assert.Equal(compared, ValueComparison.SizeFor(Changed().EndingAt(count), count));

    internal static SweepConfig Changed(params string[] settings) => ConfigReader.ParseChanged(
        Cluster, "site.json", [.. settings.Select(one => one.Split('=', 2)).Select(pair => new ConfigChange("--set", pair[0], pair[1]))]);

    /// <summary>A copy takes 51 s, in which 1 GiB could be replayed. The outage misses 4.6 GiB.</summary>
    [Fact]
    public void WAL_that_is_dropped_for_a_faster_copy_is_not_called_gone()
    {
        var comparison = Compare("wal_capacity_bytes=512MiB,64GiB", "protocols=['v2_recommended']", "weather.outage=20min");

        Assert.Equal(["the WAL was gone", "a copy was faster"], comparison.Rows.Select(row => row.Reason));
        MessageAssert.InOrder(string.Concat(comparison.Table.Lines(200)), "the WAL was gone", "a copy was faster");
        Assert.Equal(2, CsvOf(comparison).Split('\n').Count(line => line.Contains(",not_retained", StringComparison.Ordinal)));
    }

    [Fact]
    public void An_old_address_is_not_blamed_for_WAL_that_expired_before_the_restart()
    {
        var comparison = Compare(
            "outage=6min,10min", "protocols=['v1_5']", "parameters.retention_bytes=4GiB", "weather.restart_probability=1",
            "weather.address_change_probability=1", "weather.correlated_probability=0");

        Assert.Equal(["the WAL was gone", "the WAL was gone"], comparison.Rows.Select(row => row.Reason));
        Assert.Contains(",stale_address", CsvOf(comparison), StringComparison.Ordinal);
    }

    [Fact]
    public void A_refused_copy_blames_the_device_only_if_that_is_too_small()
    {
        var comparison = Compare(
            "wal_capacity_bytes=128MiB,8GiB", "protocols=['v2']", "weather.outage=10min", "parameters.rebuild_reservation_bytes=100MiB",
            Held);

        Assert.Equal(["the copy's WAL does not fit the device", "too much WAL to reserve"], comparison.Rows.Select(row => row.Reason));
        Assert.Equal(2, CsvOf(comparison).Split('\n').Count(line => line.Contains(",reservation_refused", StringComparison.Ordinal)));
    }

    /// <summary>A copy takes 8.5 min.</summary>
    [Theory]
    [InlineData("rebuild_tail", "retention_time=2min", "rebuild_tail rolling: ")]
    [InlineData("rebuild_tail", "retention_time=5min", "rebuild_tail rolling: ")]
    [InlineData("rebuild_tail retention_time=5min,1h", "replicas=2", "rebuild_tail rolling and retention_time 5min: ")]
    [InlineData("rebuild_tail", "replicas=2", null)]
    public void A_compared_value_gets_the_warning_about_a_time_limit(string words, string setting, string? condition)
    {
        const string Warning = "retention_time does not apply during a copy";
        string[] settings = [setting, "volume_bytes=100GiB", "retention_bytes=32GiB", "wal_capacity_bytes=64GiB"];
        var sweep = Changed([.. settings.Select(one => $"parameters.{one}"), "weather.correlated_probability=0"]);
        var warnings = ComparisonNotes.Warnings(sweep, ComparisonReader.Read(sweep, words.Split(' '))!);

        var found = warnings.SingleOrDefault(text => text.Contains(Warning, StringComparison.Ordinal));
        Assert.Equal(condition, found?.Split(Warning)[0]);
    }

    [Fact]
    public void A_compared_value_is_checked_with_the_settings_of_each_variant()
    {
        var sweep = Changed(["protocols=['v2',{'name':'lean','of':'v2','parameters':{'retention_bytes':'8MiB'}}]"]);
        var warnings = ComparisonNotes.Warnings(sweep, ComparisonReader.Read(sweep, ["checkpoint_window=4MiB,16MiB"])!);

        MessageAssert.InOrder(Assert.Single(warnings), "checkpoint_window 16MiB: under lean, retention_bytes has no effect");
    }

    internal static ValueComparison Compare(string words, params string[] settings)
    {
        var sweep = Changed(settings);
        return ValueComparison.Run(sweep, ComparisonReader.Read(sweep, words.Split(' '))!, sweep.Count, new(default));
    }

    internal static string CsvOf(ValueComparison comparison) =>
        Encoding.UTF8.GetString(OutputFile.BytesOf(comparison.ForFile.WriteCsv));

    internal static string NotesOf(ValueComparison comparison) => string.Join('\n', ComparisonNotes.Of(comparison));
}
