using System.Reflection;
using Xunit.Abstractions;

namespace WalSweep.Tests.Engine.Naive;

/// <summary>
/// The engine, which jumps from event to event, against the naive simulator, which was written from docs/model.md without it and
/// steps on a time grid: every field of the outcome of every scenario that fits the grid must be equal to the last bit.
/// </summary>
[Collection(nameof(GridComparison))]
public sealed class NaiveAgreementTests(ITestOutputHelper output)
{
    private static readonly FieldInfo[] _fields = typeof(Outcome).GetFields();

    public static TheoryData<string> Versions => [.. ProtocolVersion.All.Select(version => version.Name)];

    [Theory]
    [MemberData(nameof(Versions))]
    public void TheyAgreeInTheFirstScenarios(string name) => RequireAgreement(name, new GridComparison(ProtocolVersion.Find(name)!, 300));

    [Theory]
    [MemberData(nameof(Versions))]
    [Heavy]
    public void EngineAndNaiveSimulatorAgreeToTheLastBit(string name) =>
        RequireAgreement(name, GridComparison.Of(ProtocolVersion.Find(name)!));

    private void RequireAgreement(string name, GridComparison found)
    {
        output.WriteLine($"{found.Compared} scenarios compared");
        Assert.True(found.Differences == 0,
            $"{found.Differences} of {found.Compared} scenarios differ under {name}; the first:\n{found.FirstDifferences}");
    }

    /// <summary>Scenarios beyond the first ten thousand that have told the two apart, each by another rule.</summary>
    [Theory]
    [InlineData(10508UL)]
    [InlineData(17894UL)]
    [InlineData(18143UL)]
    [InlineData(18275UL)]
    [InlineData(24426UL)]
    [InlineData(24981UL)]
    [InlineData(41616UL)]
    [InlineData(49956UL)]
    [InlineData(60596UL)]
    [InlineData(73771UL)]
    [InlineData(91271UL)]
    public void TheyAgreeWhereTheyOnceDiffered(ulong seed)
    {
        var scenario = GridScenarios.Draw(seed);
        var compared = 0;
        foreach (var version in ProtocolVersion.All)
        {
            if (scenario.RunNaively(version).Outcome is { } naive)
            {
                compared++;
                var engine = RunEngine(scenario, version);
                Assert.True(AreEqual(naive, engine), Explain(scenario, version, ("naive", naive), ("engine", engine)));
            }
        }

        Assert.True(compared > 0, "no version's trial fits the grid");
    }

    /// <summary>
    /// The same scenario on a grid twice as fine is the same trial: the naive simulator's answer does not depend on its step.
    /// </summary>
    [Fact]
    [Heavy]
    public void TheGridDoesNotMatter()
    {
        for (var seed = 0UL; seed < 500; seed++)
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

    /// <summary>
    /// The naive simulator by itself: V2 loses nothing that it acknowledged on more than one node, and what it gave up never comes back.
    /// </summary>
    [Fact]
    [Heavy]
    public void V2LosesAndLeaksNothingUnderTheSynchronousModes()
    {
        var failovers = 0;
        for (var seed = 0UL; seed < 4000; seed++)
        {
            var scenario = GridScenarios.Draw(seed);
            if (scenario.Parameters.Durability != Durability.BestEffort && scenario.RunNaively(ProtocolVersion.V2).Outcome is { } outcome)
            {
                failovers += outcome.Promotions;
                Assert.True(outcome is { LostEntries: 0, LeakedEntries: 0 }, scenario.Describe());
            }
        }

        Assert.True(failovers > 300, $"only {failovers} promotions");
    }

    [Fact]
    public void DrawnScenariosKeepTheRules()
    {
        for (var seed = 0UL; seed < 2000; seed++)
        {
            foreach (var scenario in new[] { GridScenarios.Draw(seed), GridScenarios.Draw(seed, ProtocolVersion.V22) })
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
        foreach (var field in _fields)
        {
            if (!AreEqual(field.GetValue(one), field.GetValue(other)))
            {
                return false;
            }
        }

        return true;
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

    /// <summary>Doubles to the last bit (so that −0 is not 0), but every NaN is the same.</summary>
    private static bool AreEqual(object? one, object? other) => (one, other) switch
    {
        (double a, double b) =>
            (double.IsNaN(a) && double.IsNaN(b)) || BitConverter.DoubleToInt64Bits(a) == BitConverter.DoubleToInt64Bits(b),
        _ => Equals(one, other),
    };
}
