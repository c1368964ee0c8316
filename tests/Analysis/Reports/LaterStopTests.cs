using WalSweep.Tests.Slides;

namespace WalSweep.Tests.Analysis.Reports;

/// <summary>Writes barely outrun the replay, so V1.5 chases for hours before its device is full.</summary>
[Heavy]
public sealed class LaterStopTests
{
    [Fact]
    public void The_answer_counts_write_stops_after_the_horizon_and_says_so()
    {
        var (early, late) = (ReportWith(horizon: "10min"), ReportWith(horizon: "300d"));
        static double Share(SweepReport report) => Harm.LongStops(report.Findings()).ShareOf(ProtocolVersion.V15);
        Assert.InRange(Share(late), 0.5, 1);
        Assert.Equal(Share(late), Share(early), tolerance: 1e-9);
        MessageAssert.Names(string.Join(' ', early.Answer().TableNotes), "begin after the horizon", "under V1.5");
        Assert.DoesNotContain(late.Answer().TableNotes, note => note.Contains("horizon", StringComparison.Ordinal));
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
