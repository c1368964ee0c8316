using UglyToad.PdfPig;

namespace WalSweep.Tests.Repository.Claims;

/// <summary>Whether the findings in the README depend on the numbers that the sweep "boundaries" assumes.</summary>
public sealed class PublishedClaimsTests
{
    private const string _page = "results/claims.md";
    private const int _mixes = 200;

    /// <summary>This depends on the guesses, so only the results of the one sweep say it.</summary>
    private const string _notInReadme = "Keeping the missed WAL saves most of that time";

    private static readonly SweepConfig _sweep = ResultTablesTests.Sweep;

    private static readonly ProtocolVersion _v15 = ProtocolVersion.V15, _v2 = ProtocolVersion.V2, _ours = ProtocolVersion.V2Recommended;

    private static readonly Claim[] _withDefaults =
    [
        new("V2 catches up more often than V1.5", mix => mix.Run(_v2)[Measure.CaughtUp] < mix.Run(_v15)[Measure.CaughtUp]),
        new("V2 strands at most a tenth as many replicas as V1.5", mix => StrandsShareOfV15(mix, _v2) is { } share ? share <= 0.1 : null),
        new("V1.5 patched strands at most half as many as V1.5",
            mix => StrandsShareOfV15(mix, PatchedV15.In(_sweep)!) is { } share ? share <= 0.5 : null),
        new("V2 recommended recovers sooner than V2", mix => mix.Run(_ours)[Measure.FirstMean] < mix.Run(_v2)[Measure.FirstMean]),
        new(_notInReadme, mix => KeepingSavesMost(mix)),
        new("Copying beyond the break-even gap needs less WAL than always replaying",
            mix => mix.Run(_ours)[Measure.MeanPeakWal] < mix.Run(KeepingWal)[Measure.MeanPeakWal]),
    ];

    private static readonly Claim[] _withAnyTail =
    [
        new("V2's rules for a failover stop most of V1.5's lost writes", mix => MakesMostOfGap(mix, StepPlan.Lineage, Measure.Lost)),
        new("V2 catches up more often than V1.5", mix => mix.Steps.Rows[^1][Measure.CaughtUp] < mix.Steps.Rows[0][Measure.CaughtUp]),
        new("Most of that difference comes from V1.5's timer", mix => MakesMostOfGap(mix, StepPlan.NoTimeLimit, Measure.CaughtUp)),
        new("More retention turns rebuilds into catch-ups",
            mix => mix.Run(V2With(ChangeSet.KeepMoreWal.Changes))[Measure.CaughtUp] < mix.Steps.Rows[^1][Measure.CaughtUp]),
        new("V2 recommended keeps all five promises, if its stream does not slow the copy",
            mix => mix.WithDefaultTail.Search(_ours).KeepsAll),
    ];

    private static Variant KeepingWal => OpenChoices.KeepingWal(ProtocolVersion.V2Recommended);

    [Fact]
    public void The_published_deck_has_ten_slides_and_begins_with_what_to_build()
    {
        using var deck = PdfDocument.Open(Golden.PathOf("results/published/review.pdf"));
        Assert.Equal(10, deck.NumberOfPages);
        MessageAssert.Names(deck.GetPage(1).Text, "Build V2, with two rules");
        MessageAssert.Names(deck.GetPage(7).Text, "leaves too few copies");
        MessageAssert.Names(deck.GetPage(10).Text, "250 million");
    }

    [Fact]
    [Nightly]
    public void With_default_settings_each_finding_holds_in_nineteen_mixes_of_twenty() =>
        Check("## With default settings", _withDefaults, seed => Mix.Draw(_sweep, seed).WithDefaultTail);

    [Fact]
    [BeforePublishing]
    public void With_any_tail_each_finding_holds_in_nineteen_mixes_of_twenty() =>
        Check("## With any rebuild_tail", _withAnyTail, seed => Mix.Draw(_sweep, seed));

    private static void Check(string heading, Claim[] claims, Func<int, Mix> mixOf)
    {
        var byMix = Enumerable.Range(0, _mixes).AsParallel().Select(mixOf)
            .Select(mix => Array.ConvertAll(claims, claim => claim.Holds(mix))).ToList();
        var results = claims.Select((claim, at) => (
            claim.Text, Holding: byMix.Count(holds => holds[at] == true), Reaching: byMix.Count(holds => holds[at] is not null))).ToList();
        var lines = results.Select(one => $"| {one.Text} | {one.Holding} of {one.Reaching} |");
        DerivedTable.Check(_page, heading, ["| finding | holds in |", "|---|--:|", .. lines]);
        results.RemoveAll(one => one.Text == _notInReadme);
        Assert.All(results, one => Assert.True(one.Reaching >= 50 && 20 * one.Holding >= 19 * one.Reaching, one.Text));
    }

    private static Variant V2With(params IEnumerable<Change> changes) => Design.Of(_v2).With(changes).AsVariant();

    /// <summary>Null if V1.5 strands no replica.</summary>
    private static double? StrandsShareOfV15(Mix mix, ProtocolVersion version)
    {
        var stranded = mix.Run(_v15)[Measure.NotRecovered];
        return stranded > 0 ? mix.Run(version)[Measure.NotRecovered] / stranded : null;
    }

    private static bool KeepingSavesMost(Mix mix)
    {
        var beforeS = mix.Run(_v2)[Measure.FirstMean];
        double SavedS(ProtocolVersion version) => beforeS - mix.Run(version)[Measure.FirstMean];
        return SavedS(KeepingWal) > SavedS(_ours) / 2;
    }

    /// <summary>What a step adds to a measure.</summary>
    private static double EffectOf(Mix mix, string step, Measure measure) =>
        mix.Steps.Rows.Zip(mix.Steps.Rows.Skip(1)).Where(pair => pair.Second.Name == step)
            .Sum(pair => pair.Second[measure] - pair.First[measure]);

    /// <summary>Null unless V2 is better than V1.5.</summary>
    private static bool? MakesMostOfGap(Mix mix, string step, Measure measure)
    {
        var gap = mix.Steps.Rows[^1][measure] - mix.Steps.Rows[0][measure];
        return gap < 0 ? EffectOf(mix, step, measure) / gap > 0.5 : null;
    }

    /// <summary><paramref name="Holds"/> gives null if a mix cannot show the claim.</summary>
    private sealed record Claim(string Text, Func<Mix, bool?> Holds);
}
