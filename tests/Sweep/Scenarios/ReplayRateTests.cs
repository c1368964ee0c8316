using System.Text.Json;
using WalSweep.Tests.Questions.Timeline;

namespace WalSweep.Tests.Sweep.Scenarios;

/// <summary>Faults that make replicas slower: a throttle of the catch-up, and a replica that is connected but slow.</summary>
public sealed class ReplayRateTests
{
    private const string Parameters = "\"parameters\": {\"entry_bytes\": \"4kB\", \"write_rate\": \"1k/s\", \"catchup_rate\": \"5k/s\"}";

    /// <summary>The link is down for 10 s.</summary>
    private const string Throttled = """
        [{"time": "1s", "fault": "link_down", "node": 1}, {"time": "2s", "fault": "catchup_rate", "value": "8MB/s"},
          {"time": "11s", "fault": "link_up", "node": 1}]
        """;

    private const string Slow = """
        [{"time": "1s", "fault": "slow_start", "node": 1, "value": "400kB/s"}, {"time": "11s", "fault": "slow_end", "node": 1}]
        """;

    [Fact]
    public void Fault_rates_can_be_given_in_bytes_per_second()
    {
        Assert.Equal(new Fault(2, FaultKind.CatchupRate, Value: 2000), Script(Throttled).Timeline[1]);
        Assert.Equal([new(1, FaultKind.SlowStart, 1, 100), new Fault(11, FaultKind.SlowEnd, 1)], Script(Slow).Timeline);
    }

    /// <summary>A backlog of about 10,500 entries is caught up at 2,000 − 1,000 instead of 5,000 − 1,000 entries per second.</summary>
    [Fact]
    public void A_throttle_prolongs_a_catch_up()
    {
        var (free, throttled) = (RecoveryS(Throttled.Replace("8MB/s", "5k/s", StringComparison.Ordinal)), RecoveryS(Throttled));
        Assert.Equal(10_500 / 4000.0, free, 0.6);
        Assert.Equal(10_500.0 / 1000, throttled, 0.6);
    }

    [Fact]
    public void A_slow_replica_falls_behind_until_it_is_fast_again()
    {
        var row = ScenarioComparison.Run(Script(Slow), [ProtocolVersion.V15]).Results[0].Row;
        Assert.Equal("completed", row.Text(RowColumns.Ended));
        Assert.Equal("catchup", row.Text(RowColumns.Path));
    }

    [Fact]
    public void Traces_show_the_rates_of_throttles_and_slow_replicas()
    {
        Assert.Equal(["link_down node 1", "catchup_rate 2000/s", "link_up node 1"], Faults(Throttled).Select(TextTrace.NameOf));
        Assert.Equal(["slow_start node 1, 100/s", "slow_end node 1"], Faults(Slow).Select(TextTrace.NameOf));
        double?[] rates = [.. Faults(Throttled).Concat(Faults(Slow))
            .Select(one => JsonDocument.Parse(JsonTrace.Lines(one).First()).RootElement.GetProperty("rate_per_s"))
            .Select(rate => rate.ValueKind == JsonValueKind.Null ? (double?)null : rate.GetDouble())];
        Assert.Equal([null, 2000, null, 100, null], rates);
    }

    [Fact]
    public void Timelines_show_the_rates_of_throttles_and_slow_replicas()
    {
        Assert.Contains(Timelines.Content(ScriptReplay.Of(Script(Throttled)), ProtocolVersion.V15).Notes,
            note => note.Text == "replicas replay at 2k/s");
        var content = Timelines.Content(ScriptReplay.Of(Script(Slow)), ProtocolVersion.V15);
        Assert.Equal(["slow: applies at most 100/s", "applies entries at full speed again"],
            content.Notes.Where(note => note.IsFault).Select(note => note.Text));
        var outage = Assert.Single(content.Lanes[1].Outages);
        Assert.Equal((1, 11, "slow replica"), (outage.FromS, outage.ToS, outage.Label));
        Assert.DoesNotContain(content.Notes, note => note.Text.Contains("too_slow", StringComparison.Ordinal));
    }

    [Fact]
    public void The_rebuild_rate_is_read_and_shown_in_bytes()
    {
        const string timeline = """
            [{"time": "1s", "fault": "link_down", "node": 1}, {"time": "2s", "fault": "rebuild_rate", "value": "8MiB/s"},
             {"time": "11s", "fault": "link_up", "node": 1}]
            """;
        Assert.Equal(new Fault(2, FaultKind.RebuildRate, Value: 8 << 20), Script(timeline).Timeline[1]);
        var change = Faults(timeline).ElementAt(1);
        Assert.Equal("rebuild_rate 8388608 B/s", TextTrace.NameOf(change));
        Assert.Equal(8 << 20, JsonDocument.Parse(JsonTrace.Lines(change).First()).RootElement.GetProperty("rate_per_s").GetDouble());
        var notes = Timelines.Content(ScriptReplay.Of(Script(timeline)), ProtocolVersion.V15).Notes;
        Assert.Contains(notes, note => System.Text.RegularExpressions.Regex.IsMatch(note.Text, @"^rebuilds copy at 8\s?MiB/s$"));
    }

    private static NamedScenario Script(string timeline) => Scripts.Parse(Scripts.With(Parameters, timeline));

    private static double RecoveryS(string timeline) =>
        ScenarioComparison.Run(Script(timeline), [ProtocolVersion.V15]).Results[0].Row[RowColumns.RecoveryS];

    private static IEnumerable<TraceEvent> Faults(string timeline) =>
        ScriptReplay.Of(Script(timeline)).Record(ProtocolVersion.V15).Events.Where(one => one.Kind == EventKind.Fault);
}
