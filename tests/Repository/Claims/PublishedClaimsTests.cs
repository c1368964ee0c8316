using UglyToad.PdfPig;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Steps;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Tests.Repository.Claims;

/// <summary>Whether the findings in the README depend on the numbers that the sweep "boundaries" assumes.</summary>
public sealed class PublishedClaimsTests
{
    private const string _page = "results/claims.md";
    private const int _mixes = 200;

    /// <summary>This depends on the guesses, so only the results of the one sweep say it.</summary>
    private const string _notInReadme = "Keeping the missed WAL saves most of that time";

    /// <summary>The published sweep, with two more forms of V1.5.</summary>
    internal static SweepConfig Sweep { get; } = ConfigReader.LoadChanged(
        Golden.PathOf("configs/boundaries.json"),
        [new("--set", "protocols", Golden.Read(_page).Split("--set 'protocols=")[1].Split('\'')[0])]);

    /// <summary>Null means that a mix cannot show the claim.</summary>
    private static readonly (string Text, Func<Mix, bool?> Holds)[] _claims =
    [
        ("V2's rules for a failover stop most of V1.5's lost writes", mix => MakesMostOfGap(mix, StepPlan.Lineage, TrialMeasures.Lost)),
        ("V2 catches up more often than V1.5", mix => mix.Steps.Rows[^1][Measure.CaughtUp] < mix.Steps.Rows[0][Measure.CaughtUp]),
        ("Most of that difference comes from V1.5's timer", mix => MakesMostOfGap(mix, StepPlan.NoTimeLimit, Measure.CaughtUp)),
        ("A replay would beat at least a quarter of V2's rebuilds", mix => NeedlessShare(mix.Held) >= 0.25),
        ("More retention turns rebuilds into catch-ups",
            mix => mix.Run(V2With(Change.KeepMoreWal))[Measure.CaughtUp] < mix.Steps.Rows[^1][Measure.CaughtUp]),
        ("If the primary holds a copy's WAL, V2 leaves more replicas unrecovered than V1.5",
            mix => mix.Held.Run(ProtocolVersion.V2)[Measure.NotRecovered] > mix.Held.Run(ProtocolVersion.V15)[Measure.NotRecovered]),
        ("Streaming alone recovers at least nine in ten of the replicas that V2 strands", mix => StreamingCures(mix.Held)),
        ("If both stream, V2 recommended recovers sooner than V2",
            mix => mix.Held.Run(ProtocolVersion.V2Recommended)[Measure.Mean] < mix.Held.Run(V2With(FourChoices.Stream))[Measure.Mean]),
        (_notInReadme, mix => KeepingSavesMost(mix.Held)),
        ("Copying beyond the break-even gap needs less WAL than always replaying",
            mix => mix.Held.Run(ProtocolVersion.V2Recommended)[Measure.WalKept] < mix.Held.Run(KeepingWal)[Measure.WalKept]),
        ("V2 recommended keeps all five promises, if its stream does not slow the copy",
            mix => mix.Held.Search(ProtocolVersion.V2Recommended).KeepsAll),
    ];

    private static Variant KeepingWal => OpenChoices.KeepingWal(ProtocolVersion.V2Recommended);

    [Fact]
    public void The_published_deck_has_twelve_slides_and_opens_with_lost_writes()
    {
        using var deck = PdfDocument.Open(Golden.PathOf("results/published/review.pdf"));
        Assert.Equal(12, deck.NumberOfPages);
        var opening = deck.GetPage(1).Text.Replace(" ", "");
        Assert.StartsWith("Iftheprimaryfailsduringanoutage,V1.5loseswrites", opening, StringComparison.Ordinal);
    }

    [Fact]
    [BeforePublishing]
    public void Each_finding_holds_in_nineteen_mixes_of_twenty()
    {
        var byMix = Enumerable.Range(0, _mixes).AsParallel().Select(seed => Mix.Draw(Sweep, seed))
            .Select(mix => Array.ConvertAll(_claims, claim => claim.Holds(mix))).ToList();
        var results = _claims.Select((claim, at) => (
            claim.Text, Holding: byMix.Count(holds => holds[at] == true), Reaching: byMix.Count(holds => holds[at] is not null))).ToList();
        var lines = results.Select(one => $"| {one.Text} | {one.Holding} of {one.Reaching} |");
        DerivedTable.Check(_page, "## The findings", ["| finding | holds in |", "|---|--:|", .. lines]);
        results.RemoveAll(one => one.Text == _notInReadme);
        Assert.All(results, one => Assert.True(one.Reaching >= 50 && 20 * one.Holding >= 19 * one.Reaching, one.Text));
    }

    private static Variant V2With(params IEnumerable<Change> changes) => Design.Of(ProtocolVersion.V2).With(changes).AsVariant();

    private static bool? StreamingCures(Mix mix)
    {
        var stranded = mix.Run(ProtocolVersion.V2)[Measure.NotRecovered];
        return stranded > 0 ? mix.Run(V2With(FourChoices.Stream))[Measure.NotRecovered] <= stranded / 10 : null;
    }

    private static bool KeepingSavesMost(Mix mix)
    {
        var beforeS = mix.Run(V2With(FourChoices.Stream))[Measure.Mean];
        double SavedS(ProtocolVersion version) => beforeS - mix.Run(version)[Measure.Mean];
        return SavedS(KeepingWal) > SavedS(ProtocolVersion.V2Recommended) / 2;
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

    private static double NeedlessShare(Mix mix)
    {
        var v2 = ReplayOrCopy.Of(mix.Config, Design.Of(ProtocolVersion.V2), [ProtocolVersion.V2], new(), default)!.Versions[0];
        return (double)v2.Needless.Sum() / v2.Rebuilds.Sum();
    }
}
