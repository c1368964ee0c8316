using static WalSweep.Tests.Slides.ReviewTests;

namespace WalSweep.Tests.Analysis.Studies;

[Heavy]
public sealed class LossSlideTests
{
    /// <summary>The recount looks at the faults: in the safety test, only an outage of both replicas touches the second one.</summary>
    [Fact]
    public void Losses_are_split_by_whether_the_second_replica_dropped_out()
    {
        const int Scenarios = 1500;
        var findings = ReportOf("boundaries", Scenarios).Findings;
        var test = SafetyTestConfig.Of(findings.Config);
        var drawn = new ScenarioBuffer(test.CreateSource());
        bool HitsBoth(int scenario) =>
            drawn.Draw(scenario).Faults.ToArray().Any(fault => fault is { Node: 2, Kind: FaultKind.LinkDown or FaultKind.Crash });
        var lost = Rivalry.Simulate(test.EndingAt(Scenarios), ProtocolVersion.V15).Index().Where(one => one.Item.LostEntries > 0)
            .ToLookup(one => HitsBoth(one.Index));
        var (withOne, withBoth) = ((double)lost[false].Count() / Scenarios, (double)lost[true].Count() / Scenarios);
        Assert.InRange(withOne, 0.001, withBoth);

        var section = LossSection.Of(findings);

        var losses = VersionLosses.In(findings).Single(one => one.Version == ProtocolVersion.V15);
        Assert.Equal((withOne, withBoth), (losses.WithOneOut, losses.WithAllOut));
        Assert.Equal((double)Enumerable.Range(0, Scenarios).Count(HitsBoth) / Scenarios, losses.AllOutShare);
        var bars = ((HarmBars)section.Slide!.Picture).Bars.ToDictionary(bar => bar.Label);
        Assert.Equal(withBoth, bars["V1.5"].LightShare);
        MessageAssert.Fits($"… ({NumberText.RarePercent(withOne)} with one)", bars["V1.5"].Text);
        Assert.Equal("none in 1,500", bars["V2"].Text);
        Assert.Equal(
            ["protocol", "lost_writes", "lost_with_one_out", "lost_with_all_out", "all_out", "scenarios"],
            section.Tables.Single().Columns.Select(column => column.Name));
    }

    [Fact]
    public void A_version_that_loses_writes_has_a_bar_however_many_come_before_it()
    {
        var slide = LossSection.Of(ReportOf("ablations", 500).Findings).Slide!;
        Assert.Contains(((HarmBars)slide.Picture).Bars, bar => bar is { Label: "V2 no lineage", Share: > 0 });
        MessageAssert.Fits("V2 no lineage loses writes in … of 500 failovers …", slide.Title);
    }

    [Theory]
    [InlineData("sync_quorum", "most need both replicas to drop out, and here they never do")]
    [InlineData("sync_all", "every replica must confirm each write")]
    public void A_config_that_shows_no_loss_keeps_the_slide_and_says_why(string durability, string reason)
    {
        var report = ReportOf("my-cluster", 300, new("--set", "durability", durability), ConfigChange.OfVersions("v1_5,v2"));
        var slide = LossSection.Of(report.Findings).Slide!;
        MessageAssert.Fits("No version loses writes in 300 failovers …", slide.Title);
        MessageAssert.Has(reason, slide.Line);
    }
}
