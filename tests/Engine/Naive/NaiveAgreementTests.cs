using System.Reflection;

namespace WalSweep.Tests.Engine.Naive;

/// <summary>
/// Compares the event-driven engine with the naive simulator, which follows spec/model.md on a time grid and shares no code with it.
/// For every scenario that fits the grid, the two outcomes must be equal, bit for bit.
/// </summary>
[Collection(nameof(GridComparison))]
[Sampled]
public sealed class NaiveAgreementTests(ITestOutputHelper output)
{
    private static readonly FieldInfo[] _fields = typeof(Outcome).GetFields();

    public static TheoryData<string> Versions => [.. ProtocolVersion.All.Select(version => version.Name)];

    [Theory]
    [MemberData(nameof(Versions))]
    public void Both_simulators_agree_exactly_on_a_small_sample(string name) =>
        RequireAgreement(name, new GridComparison(ProtocolVersion.Find(name)!, 60));

    [Theory]
    [MemberData(nameof(Versions))]
    [Nightly]
    public void Both_simulators_agree_exactly_on_all_grid_scenarios(string name) =>
        RequireAgreement(name, GridComparison.Of(ProtocolVersion.Find(name)!));

    private void RequireAgreement(string name, GridComparison found)
    {
        output.WriteLine($"{found.Compared} scenarios compared");
        Assert.True(found.Differences == 0,
            $"{found.Differences} of {found.Compared} scenarios differ under {name}; the first:\n{found.FirstDifferences}");
    }

    /// <summary>Regression cases beyond the first 10,000 scenarios. Each one depends on a different rule.</summary>
    [Theory]
    [InlineData(10508UL)]
    [InlineData(17894UL)]
    [InlineData(18143UL)]
    [InlineData(18275UL)]
    [InlineData(24426UL)]
    [InlineData(24981UL)]
    [InlineData(27405UL)]
    [InlineData(41616UL)]
    [InlineData(49956UL)]
    [InlineData(60596UL)]
    [InlineData(73771UL)]
    [InlineData(91271UL)]
    public void Both_simulators_agree_on_scenarios_where_they_once_differed(ulong seed)
    {
        var scenario = GridScenarios.Draw(seed);
        var compared = 0;
        foreach (var version in ProtocolVersion.All)
        {
            if (scenario.RunNaively(version).Outcome is { } naive)
            {
                compared++;
                var engine = RunEngine(scenario, version);
                if (!AreEqual(naive, engine))
                {
                    Assert.Fail(Explain(scenario, version, ("naive", naive), ("engine", engine)));
                }
            }
        }

        Assert.True(compared > 0, "no version's trial fits the grid");
    }

    [Fact]
    [Heavy]
    public void Halving_the_time_step_does_not_change_the_naive_outcome()
    {
        foreach (ulong seed in Enumerable.Range(TestSample.Seed, TestSample.Size(small: 50, full: 500)).Select(seed => (ulong)seed))
        {
            foreach (var version in ProtocolVersion.All)
            {
                var scenario = GridScenarios.Draw(seed, version);
                var finer = scenario with { DtS = scenario.DtS / 2 };
                if (scenario.RunNaively(version).Outcome is { } coarse)
                {
                    Assert.True(finer.RunNaively(version).Outcome is { } fine && AreEqual(coarse, fine),
                        $"{version} on a finer grid\n{scenario.Describe()}");
                }
            }
        }
    }

    [Fact]
    [Heavy]
    public void In_the_naive_simulator_V2_never_loses_or_leaks_synchronous_writes()
    {
        var (failovers, count) = (0, (ulong)TestSample.Size(small: 800, full: 4_000));
        for (var seed = 0UL; seed < count; seed++)
        {
            var scenario = GridScenarios.Draw(seed);
            if (scenario.Parameters.Durability != Durability.BestEffort && scenario.RunNaively(ProtocolVersion.V2).Outcome is { } outcome)
            {
                failovers += outcome.Promotions;
                Assert.True(outcome is { LostEntries: 0, LeakedEntries: 0 }, scenario.Describe());
            }
        }

        Assert.True(failovers > TestSample.Size(small: 30, full: 300), $"only {failovers} promotions");
    }

    [Fact]
    public void Generated_grid_scenarios_are_valid()
    {
        for (var seed = 0UL; seed < 2000; seed++)
        {
            GridScenario[] scenarios =
            [
                GridScenarios.Draw(seed), GridScenarios.Draw(seed, ProtocolVersion.V22), GridEstimates.Draw(seed, ProtocolVersion.V23),
                GridScenarios.Draw(seed, ProtocolVersion.V2Recommended),
            ];
            foreach (var scenario in scenarios)
            {
                var p = scenario.Parameters;
                Assert.Empty(new Scenario(in p, scenario.Timeline.ToArray()).Validate());
            }
        }
    }

    internal static Outcome RunEngine(GridScenario scenario, ProtocolVersion version)
    {
        var p = scenario.Parameters;
        return Simulation.Run(version, new Scenario(in p, scenario.Timeline.ToArray()));
    }

    internal static bool AreEqual(in Outcome one, in Outcome other)
    {
        object boxedOne = one, boxedOther = other;
        return Array.TrueForAll(_fields, field => AreEqual(field.GetValue(boxedOne), field.GetValue(boxedOther)));
    }

    internal static string Explain(
        GridScenario scenario, ProtocolVersion version, (string Name, Outcome Outcome) one, (string Name, Outcome Outcome) other)
    {
        var text = new StringBuilder().AppendLine(CultureInfo.InvariantCulture, $"{version}, {scenario.Describe()}");
        foreach (var field in _fields)
        {
            var (a, b) = (field.GetValue(one.Outcome), field.GetValue(other.Outcome));
            text.AppendLine(
                CultureInfo.InvariantCulture, $"{(AreEqual(a, b) ? "   " : "!! ")}{field.Name,-20} {one.Name} {a,-20} {other.Name} {b}");
        }

        text.AppendLine("the naive simulator's events:");
        using var trace = new StringWriter(text, CultureInfo.InvariantCulture);
        scenario.RunNaively(version, trace);
        return text.ToString();
    }

    /// <summary>Compares doubles by their bits, so −0 differs from 0. All NaNs are equal.</summary>
    private static bool AreEqual(object? one, object? other) => (one, other) switch
    {
        (double a, double b) =>
            (double.IsNaN(a) && double.IsNaN(b)) || BitConverter.DoubleToInt64Bits(a) == BitConverter.DoubleToInt64Bits(b),
        _ => Equals(one, other),
    };
}
