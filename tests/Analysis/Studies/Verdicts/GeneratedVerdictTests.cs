using System.Text.Json.Nodes;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>The verdict on any plausible config agrees with its rows. WALSWEEP_VERDICTS=1000@5000 tries 1,000 from seed 5000.</summary>
[Sampled]
public sealed class GeneratedVerdictTests(ITestOutputHelper output)
{
    [Fact]
    [Heavy]
    public void Verdicts_on_generated_configs_agree_with_a_recount()
    {
        var usual = $"{TestSample.Size(small: 2, full: 30)}@{TestSample.Seed}";
        var asked = (Environment.GetEnvironmentVariable("WALSWEEP_VERDICTS") ?? usual).Split('@').Select(int.Parse).ToList();
        var (faults, judged) = (new List<string>(), 0);
        foreach (var seed in Enumerable.Range(asked.ElementAtOrDefault(1), asked[0]))
        {
            var drawn = new PlausibleConfigs(seed).NextForReview(count: 2_000);
            var config = drawn.ToJsonString();
            using var sweep = new JudgedSweep(config);
            output.WriteLine($"{seed}: {sweep.Answer} | {sweep.Remarks}");
            if (sweep.Json["verdict"] is not null)
            {
                judged++;
                faults.AddRange(sweep.Faults().Take(1).Select(fault => $"seed {seed}: {fault}\n  {sweep.Answer}\n  {config}"));
            }
        }

        Assert.True(faults.Count == 0, string.Join('\n', faults));
        var leastShareJudged = TestSample.HasFixedSeeds ? 0.9 : 0.5;
        Assert.InRange(judged, leastShareJudged * asked[0], asked[0]);
    }

    [Theory]
    [InlineData("the rows give")]
    [NightlyData("a large price of v2_2 is missing")]
    [NightlyData("clearly better than v1")]
    [Heavy]
    public void The_checker_finds_a_planted_fault(string fault)
    {
        using var sweep = new JudgedSweep(MisleadingConfigs.Of(fault.StartsWith('c') ? "blips" : "rare_burst"));
        var verdict = sweep.Json["verdict"]!;
        switch (fault)
        {
            case "the rows give":
                verdict["prices"]![0]!["value"] = 1.05 * (double)verdict["prices"]![0]!["value"]!;
                break;
            case "clearly better than v1":
                verdict["choice"] = "v1";
                break;
            default:
                verdict["prices"] = new JsonArray();
                break;
        }

        Assert.Contains(sweep.Faults(), found => found.Contains(fault, StringComparison.Ordinal));
    }
}
