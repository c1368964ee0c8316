using WalSweep.Tests.Engine.Rules;

namespace WalSweep.Tests.Engine.Naive;

/// <summary>A random mix of rules, with a grid scenario of any family.</summary>
internal static class GridMixes
{
    public static (ProtocolVersion Version, GridScenario Scenario) Draw(ulong seed)
    {
        var random = new GridRandom(seed ^ 0x510E527FADE682D1);

        // The seeds that tests name for their rare cases have other remainders.
        var rules = RandomMixes.Draw(new Random(random.Below(int.MaxValue)), hasAllChoices: seed % 4 == 2);

        // The scenarios of V2.2 and V2.3 provoke pacing.
        var madeFor = random.Of(ProtocolVersion.V2, ProtocolVersion.V2, ProtocolVersion.V22, ProtocolVersion.V23);
        var scenario = random.Below(6) switch
        {
            0 => GridEstimates.Draw(seed, madeFor),
            1 => RebuildRateAgreementTests.Draw(seed, madeFor),
            2 or 3 => DiskLossAgreementTests.Draw(seed, madeFor),
            _ => null,
        } ?? GridScenarios.Draw(seed, madeFor);
        var p = scenario.Parameters;
        p.HeartbeatIntervalS = random.Of(1, 4, 16, 16, 40, 128) * scenario.DtS;
        p.LagLimitEntries = random.Percent(10) ? double.PositiveInfinity
            : Math.Ceiling(p.WriteRatePerS * scenario.DtS * random.Of(0, 1, 4, 16, 64));
        return (RandomMixes.Version(rules), scenario with { Name = $"mix {seed} ({rules}), {scenario.Name}", Parameters = p });
    }
}
