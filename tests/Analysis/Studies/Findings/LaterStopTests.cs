using WalSweep.Tests.Slides;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>Writes barely outrun the replay, so V1.5 chases for hours before its device is full.</summary>
[Heavy]
public sealed class LaterStopTests
{
    [Fact]
    public void The_page_names_the_write_stalls_that_begin_after_the_horizon()
    {
        var (early, late) = (ReportWith(horizon: "10min"), ReportWith(horizon: "300d"));
        var share = late.Findings.Deciding!.ResultOf(ProtocolVersion.V15)![Measure.WriteStall];
        Assert.InRange(share, 0.5, 1);
        MessageAssert.Names(string.Join(' ', early.Answer().Notes), $"begin after the horizon: {NumberText.Percent(share)} under V1.5");
        Assert.DoesNotContain(late.Answer().Notes, note => note.Contains("horizon", StringComparison.Ordinal));
    }

    private static SweepReport ReportWith(string horizon)
    {
        (string Key, string Value)[] settings =
        [
            ("protocols", """["v1_5", "v2"]"""), ("parameters.write_rate", "5k/s"), ("parameters.catchup_rate", "4.9k/s"),
            ("parameters.horizon", horizon), ("weather.outage", "10s"),
        ];
        return ReviewTests.ReportOf("my-cluster", 200, [.. settings.Select(one => new ConfigChange("--set", one.Key, one.Value))]);
    }
}
