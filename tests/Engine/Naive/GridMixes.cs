using WalSweep.Tests.Engine.Rules;

namespace WalSweep.Tests.Engine.Naive;

/// <summary>A random mix of rules, with a grid scenario of any family.</summary>
internal static class GridMixes
{
    public static (ProtocolVersion Version, GridScenario Scenario) Draw(ulong seed)
    {
        var random = new GridRandom(seed ^ 0x510E527FADE682D1);

        // The seeds that tests name for their rare cases have other remainders.
        var ofRules = new Random(random.Below(int.MaxValue));
        var rules = seed % 4 == 2 ? RandomMixes.DrawWithoutBreakEven(ofRules) : RandomMixes.DrawOldChoices(ofRules);

        // The scenarios of V2.2 and V2.3 provoke pacing.
        var madeFor = random.Of(ProtocolVersion.V2, ProtocolVersion.V2, ProtocolVersion.V22, ProtocolVersion.V23);
        return (RandomMixes.Version(rules), DrawScenario(seed, random, rules, madeFor));
    }

    public static (ProtocolVersion Version, GridScenario Scenario) DrawPatched(ulong seed)
    {
        var random = new GridRandom(seed ^ 0x5BE0CD19137E2179);
        var rules = RandomMixes.DrawPatched(new Random(random.Below(int.MaxValue)));
        return (RandomMixes.Version(rules), DrawScenario(seed, random, rules, ProtocolVersion.V2));
    }

    public static (ProtocolVersion Version, GridScenario Scenario) DrawRecommended(ulong seed)
    {
        var version = ProtocolVersion.V2Recommended;
        return (version, DrawScenario(seed, new GridRandom(seed ^ 0x629A292A367CD507), version.Rules!.Value, version));
    }

    /// <summary>These mixes have seeds of their own, so that those of <see cref="Draw"/> keep their scenarios.</summary>
    public static (ProtocolVersion Version, GridScenario Scenario) DrawWithBreakEven(ulong seed)
    {
        var random = new GridRandom(seed ^ 0x9159015A3070DD17);
        var rules = RandomMixes.DrawWithBreakEven(new Random(random.Below(int.MaxValue)));
        return (RandomMixes.Version(rules), DrawScenario(seed, random, rules, ProtocolVersion.V2Recommended));
    }

    private static GridScenario DrawScenario(ulong seed, GridRandom random, RuleSet rules, ProtocolVersion madeFor)
    {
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
        return scenario with { Name = $"mix {seed} ({rules}), {scenario.Name}", Parameters = p };
    }
}
