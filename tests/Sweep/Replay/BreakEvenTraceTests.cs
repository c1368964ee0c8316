using System.Text.Json.Nodes;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Sweep.Replay;

/// <summary>
/// Traces explain the decisions of V2 recommended. A copy is ordered after 1 s and takes 100 s, so the usual break-even is
/// (5,000 − 1,000) × 101 entries. The replay begins at 301.5 s, and its gap is 296,500 when the writes change.
/// </summary>
public sealed class BreakEvenTraceTests
{
    [Fact]
    public void A_reservation_shows_its_second_limit() =>
        Assert.Equal(505_000, Fact(Decisions(PolicyHooks.Absence, 1_000).Single(), "worth_keeping_entries"));

    [Fact]
    public void A_replay_shows_the_break_even_and_nothing_about_pacing()
    {
        var decision = Decisions(PolicyHooks.Convergence, 1_000).Single();

        Assert.Equal((404_000, 25), (Fact(decision, "break_even_entries"), Fact(decision, "patience_s")));
        Assert.Null(decision["facts"]!["deadline_s"]);
        Assert.DoesNotMatch("min_write_share|is_needed", decision.ToJsonString());
    }

    [Theory]
    [InlineData(15_000, 313.25, 404_000, 13.25)]
    [InlineData(5_000, 326.5, 296_500, 0)]
    public void An_abort_at_the_deadline_is_announced_and_is_a_decision(int writesPerS, double atS, double gapEntries, double patienceS)
    {
        var decisions = Decisions(PolicyHooks.Convergence, writesPerS);
        var (announced, abort) = (decisions[^2], decisions[^1]);

        Assert.Equal(("abort", "copying_faster"), ((string)abort["verdict"]!, (string)abort["cause"]!));
        Assert.Equal(atS, Fact(announced, "deadline_s"), 0.01);
        Assert.Equal(Fact(announced, "deadline_s"), (double)abort["time_s"]!);
        Assert.Equal(Fact(announced, "deadline_s"), Fact(abort, "deadline_s"));
        Assert.Equal(gapEntries, Fact(abort, "remainder_entries"), 10.0);
        Assert.Equal(patienceS, Fact(abort, "patience_s"), 0.01);
        Assert.Equal(404_000, Fact(abort, "usual_break_even_entries"));
        Assert.Equal((5_000 - writesPerS) * 101, Fact(abort, "break_even_entries"));
    }

    private static double Fact(JsonNode decision, string name) => (double)decision["facts"]![name]!;

    private static List<JsonNode> Decisions(string hook, int writesPerS)
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["burst.json"], $$"""
            {
              "title": "Writes change during a replay", "expect": {},
              "parameters": { "write_rate": "1k/s", "catchup_rate": "5k/s", "volume_bytes": "20000MiB" },
              "timeline": [
                { "time": "1s", "fault": "link_down", "node": 1 }, { "time": "301s", "fault": "link_up", "node": 1 },
                { "time": "302.5s", "fault": "write_rate", "value": "{{writesPerS}}/s" }
              ]
            }
            """);
        var trace = ScriptReplay.Of(ScenarioReader.Load(folder["burst.json"])).Record(ProtocolVersion.V2Recommended);
        var lines = trace.Events.SelectMany(JsonTrace.Lines).Select(line => JsonNode.Parse(line)!);
        return [.. lines.Where(line => (string?)line["hook"] == hook)];
    }
}
