namespace WalSweep.Tests.Engine.Naive;

/// <summary>The engine against the naive simulator, in scenarios whose control plane fails, with either lease_renewal.</summary>
[Sampled]
public sealed class LeaseAgreementTests
{
    [Theory]
    [InlineData("v1_5_built")]
    [InlineData("v2")]
    [InlineData("v2_recommended")]
    [Heavy]
    public void Both_simulators_agree_exactly_when_the_control_plane_fails(string name)
    {
        var version = Variant.Named.Single(named => named.Name == name).Base;
        var (wanted, fenced) = (TestSample.Size(small: 80, full: 2_000), 0);
        for (var (seed, compared) = ((ulong)TestSample.Seed, 0); compared < wanted; seed++)
        {
            var drawn = GridScenarios.Draw(seed, version);
            var renewal = compared % 4 == 0 ? LeaseRenewal.Assumed : LeaseRenewal.Required;
            var scenario = drawn with { Parameters = drawn.Parameters with { LeaseRenewal = renewal } };
            var hasOutage = scenario.Timeline.Any(fault => fault.Kind == FaultKind.ControlPlaneDown);
            if (!hasOutage || scenario.RunNaively(version) is not { Outcome: { } naive } result)
            {
                continue;
            }

            compared++;
            fenced += result.Words.Contains("fenced without a control plane") ? 1 : 0;
            var engine = NaiveAgreementTests.RunEngine(scenario, version);
            if (!NaiveAgreementTests.AreEqual(naive, engine))
            {
                Assert.Fail(NaiveAgreementTests.Explain(scenario, version, ("naive", naive), ("engine", engine)));
            }
        }

        Assert.InRange(fenced, wanted / 4, wanted * 3 / 4);
    }
}
