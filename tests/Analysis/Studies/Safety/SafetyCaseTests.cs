using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Studies;

public sealed class SafetyCaseTests
{
    [Fact]
    public void A_failure_of_a_users_protocol_becomes_a_sentence()
    {
        var config = Configs.With("\"protocols\": [\"v2\"]").With([ProtocolVersion.Create<WithoutFailover>("own", "Own")]);
        Assert.Equal("a trial failed: not written yet", new SimulatedFindings(config, 10).Findings.WithSafety().Safety.Obstacle);
    }

    /// <summary>The planted bug is a summary that was never made.</summary>
    [Fact]
    public void A_failure_of_ours_is_not_hidden()
    {
        var counted = new SimulatedFindings(Configs.With("\"protocols\": [\"v1\"]"), 10).Findings;
        var findings = new SweepFindings(counted.Config, counted.Scenarios, summary: null!, counted.Counts, new(default));
        Assert.Throws<NullReferenceException>(() => findings.Safety);
    }

    private readonly struct WithoutFailover : IVariantOfV2
    {
        static int IProtocol.PromotionPolicy(ReadOnlySpan<CandidateReport> reports, in PromotionView view) =>
            throw new NotSupportedException("not written yet");
    }
}
