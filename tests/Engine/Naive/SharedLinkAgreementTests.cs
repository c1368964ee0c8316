namespace WalSweep.Tests.Engine.Naive;

/// <summary>The engine against the naive simulator, where copies share their link with the live writes (spec/model.md §26).</summary>
[Sampled]
public sealed class SharedLinkAgreementTests(ITestOutputHelper output)
{
    private static readonly string[] _mustOccur =
    [
        "writes exceed the link", "writes fill the link", "delayed writes are sent", "copy gains from writes that wait",
        "copies share the link", "copy sped up", "copy slowed", "only changed blocks", "streamed copy",
        "beyond break-even at the handshake", "beyond break-even, but no copy can start", "reservation dropped at its second limit",
    ];

    [Fact]
    [Heavy]
    public void Both_simulators_agree_on_every_rule_of_a_shared_link() => Assert.Empty(_mustOccur.Except(RequireAgreement(0, 6_000)));

    [Fact]
    public void Both_simulators_agree_on_further_seeds() =>
        RequireAgreement(6_000 + TestSample.Seed, TestSample.Size(small: 200, full: 30_000, longest: 200_000));

    [Fact]
    public void Two_changes_of_the_link_at_one_moment_do_not_end_a_replay() => RequireAgreement(795_529_376, count: 1);

    /// <summary>It resumes empty, is replaced, and is promoted again.</summary>
    [Fact]
    public void A_first_primary_reserves_no_WAL_from_its_lost_disk() => RequireAgreement(328_696_771, count: 1);

    /// <summary>Returns what happened in the compared scenarios.</summary>
    private List<string> RequireAgreement(int first, int count)
    {
        var results = InParallel.Map(Enumerable.Range(first, count).ToArray(), seed => MixAgreementTests.Compare(Draw((ulong)seed)));
        var compared = results.Where(result => result.Outcome is not null).ToList();
        var words = compared.SelectMany(result => result.Words.Intersect(_mustOccur)).ToList();

        output.WriteLine($"{compared.Count} trials compared: {string.Join(", ", words.CountBy(word => word))}");
        Assert.True(compared.Count > count / 3, $"only {compared.Count} trials fit the grid");
        return words;
    }

    /// <summary>Any version or mix, on a link that carries a small multiple of the usual writes.</summary>
    private static (ProtocolVersion, GridScenario) Draw(ulong seed)
    {
        var random = new GridRandom(seed ^ 0x152FECD8F70E5939);
        var builtIn = ProtocolVersion.All[random.Below(ProtocolVersion.All.Count)];
        var (version, scenario) = random.Below(4) switch
        {
            0 => (builtIn, GridScenarios.Draw(seed, builtIn)),
            1 => GridMixes.Draw(seed),
            2 => GridMixes.DrawWithBreakEven(seed),
            _ => GridMixes.DrawRecommended(seed),
        };
        var before = scenario.Parameters;
        var p = before with { RebuildTail = RebuildTail.Shared };
        if (p.WriteRatePerS > 0)
        {
            // A multiple of 12 ticks keeps most copies on the grid, whatever part of the link is left for them.
            var writeBytesPerS = p.WriteRatePerS * p.EntryBytes;
            p.RebuildRateBytesPerS = random.Of(0.5, 1, 1.5, 2, 2, 2, 3, 3, 4) * writeBytesPerS;
            p.VolumeBytes = 12 * random.Of(1, 2, 4, 8, 16) * scenario.DtS * writeBytesPerS;
        }

        Fault Scaled(Fault fault) => fault.Kind == FaultKind.RebuildRate
            ? new(fault.TimeS, fault.Kind, 0, fault.Value / before.RebuildRateBytesPerS * p.RebuildRateBytesPerS)
            : fault;
        var name = $"shared link {seed}, {scenario.Name}";
        return (version, scenario with { Name = name, Parameters = p, Timeline = [.. scenario.Timeline.Select(Scaled)] });
    }
}
