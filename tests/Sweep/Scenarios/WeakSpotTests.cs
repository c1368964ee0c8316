using Json.Schema;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Sweep.Scenarios;

/// <summary>The weak spots of V2 and its successors end as their arithmetic says.</summary>
public sealed class WeakSpotTests
{
    private const string Folder = "configs/weak-spots";
    private const string Avoided = "_avoided";

    private static readonly Lazy<Dictionary<string, ScenarioComparison>> _spots = new(() =>
        ScenarioFolder.Load([Golden.PathOf(Folder)]).Select(ScenarioComparison.Run).ToDictionary(comparison => comparison.Scenario.Name));

    [Fact]
    public void Every_expectation_of_a_weak_spot_holds()
    {
        Assert.Equal(22, _spots.Value.Keys.Count(name => !name.EndsWith(Avoided, StringComparison.Ordinal)));
        Assert.All(_spots.Value.Values, comparison =>
        {
            Assert.Empty(ComparisonSummary.Failures(comparison));
            Assert.InRange(comparison.Results.Sum(result => result.Expected.Count), 3, 100);
            Assert.InRange(comparison.Scenario.Note.Length, 200, 10_000);
        });
    }

    [Theory]
    [InlineData("short_burst_strands_replica")]
    [InlineData("control_plane_loss_stops_writes")]
    [InlineData("copy_too_large_to_pace")]
    [InlineData("two_copies_in_vain")]
    public void The_avoided_variant_has_the_same_faults_and_different_settings(string name)
    {
        var (spot, twin) = (_spots.Value[name].Scenario, _spots.Value[name + Avoided].Scenario);
        Assert.Equal(spot.Timeline, twin.Timeline);
        Assert.NotEqual(spot.Parameters, twin.Parameters);
    }

    [Fact]
    public void The_timelines_that_a_report_runs_are_the_weak_spots_of_the_same_name() => Assert.All(LossTimeline.All, timeline =>
    {
        var spot = _spots.Value[timeline.Name].Scenario;
        Assert.Equal(spot.Timeline, timeline.Faults);
        Assert.Equal(spot.Parameters, timeline.ParametersWith(RebuildTarget.InPlace, RebuildTail.Auto));
    });

    [Fact]
    public void Weak_spot_files_are_valid_against_the_schema()
    {
        var judge = JsonSchema.FromText(ScenarioSchema.Write());
        Assert.All(_spots.Value.Keys, name => Assert.True(judge.Accepts(Golden.Read($"{Folder}/{name}.json")), name));
    }

    [Fact]
    public void The_README_links_every_weak_spot_file()
    {
        string page = Golden.Read($"{Folder}/README.md");
        Assert.All(_spots.Value.Keys, name => Assert.Contains($"]({name}.json)", page, StringComparison.Ordinal));
    }
}
