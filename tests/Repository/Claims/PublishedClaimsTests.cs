using UglyToad.PdfPig;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Tests.Repository.Claims;

/// <summary>Whether the published claims depend on the numbers that the sweep "boundaries" assumes.</summary>
public sealed class PublishedClaimsTests
{
    private const string _page = "results/claims.md", _amended = "v2_amended", _built = "v1_5_built", _rival = "rival", _chosen = "chosen";
    private const int _mixes = 200;

    /// <summary>The published sweep, with two more forms of V1.5, and V2 with its three choices.</summary>
    internal static SweepConfig Sweep { get; } = ConfigReader.LoadChanged(
        Golden.PathOf("configs/boundaries.json"),
        [new("--set", "protocols", Golden.Read(_page).Split("--set 'protocols=")[1].Split('\'')[0])]);

    /// <summary>In the order of the deck. Null means that a mix does not reach the limit.</summary>
    private static readonly (string Text, Func<Mix, bool?> Holds)[] _titles =
    [
        ("V2 amended recovers >99.9 % of replicas, and V2 only 95 %: V2 refuses copies that cannot fit",
            mix => Finding(mix, V2Limit.Grant) is null ? null : IsRarer(mix.Held, Fate.NotRecovered, _amended, "v2")),
        ("The longer the outage, the less often V2 catches up",
            mix => Enumerable.Range(0, 3).All(at => mix.ShareInQuarter(at, Fate.CaughtUp) > mix.ShareInQuarter(at + 1, Fate.CaughtUp))),
        Titled(ExampleRow.Name, "V2 stops a hopeless replay, and V1.5 does not", charts: 3),
        Titled(ChoiceRow.Name, "V2 often rebuilds where a replay would be faster"),
        ("More retention buys catch-ups, and costs disk space",
            mix => Finding(mix, V2Limit.Retention)?.Curve!.Points is [var least, .., var most]
                && least.IsWorseThan(most, Measure.CaughtUp) && most.IsWorseThan(least, Measure.WalKept)),
        Titled(RuleRows.Chase, "When writes outrun the replay, V1.5 blocks them and V2 gives up"),
        ("Limits that are too tight do harm", mix => Finding(mix, V2Limit.Rounds) is { Curve: { } curve } ? curve.TooLow != null : null),
        ("Refusing a copy that cannot fit saves traffic", mix => Finding(mix, V2Limit.Grant)?.Buys.Contains(Measure.Sent)),
        ("V1.5 loses acknowledged writes that V2 keeps",
            mix => mix.Keeps("v1_5", Promise.Lost) == Kept.No && mix.Keeps("v2", Promise.Lost) is Kept.Yes or Kept.UnlessDiskDies),
        ("V2 is sound with three more choices", mix => Promises.InOrder.All(promise => mix.Keeps(_chosen, promise) == Kept.Yes)),
    ];

    private static readonly (string Text, Func<Mix, bool?> Holds)[] _others =
    [
        ("Giving up on a replica when the WAL device is full protects writes",
            mix => Finding(mix, V2Limit.FullDevice)?.Buys.Contains(Measure.Blocked)),
        ("V2 amended keeps the four safety promises", mix => IsSafe(mix, _amended)),
        ("V2 amended catches up more often than V2", mix => IsRarer(mix, Fate.CaughtUp, "v2", _amended)),
        ("V2 can break a safety promise if a disk dies",
            mix => Promises.In(Promises.OfSafety).Any(promise => mix.Keeps("v2", promise) == Kept.UnlessDiskDies)),
        ("V2 catches up more often than V1.5, with fewer accidents",
            mix => IsRarer(mix, Fate.CaughtUp, "v1_5", "v2") && IsRarer(mix, Fate.RebuiltByAccident, "v2", "v1_5")),
        ("If the primary holds a copy's WAL, V2 leaves more replicas unrecovered than V1.5 and V2 amended",
            mix => IsRarer(mix.Held, Fate.NotRecovered, "v1_5", "v2") && IsRarer(mix.Held, Fate.NotRecovered, _amended, "v2")),
        ("V2 amended keeps more WAL than V2", mix => mix.WalBytes(_amended) > mix.WalBytes("v2")),
        ("Most of V1.5's losses need an outage of both replicas",
            mix => 2 * mix.With(WeatherParameters.CorrelatedProbability, 0).Losses("v1_5") < mix.Losses("v1_5")),
        ("The real V1.5 loses writes less often than ours", mix => mix.Losses(_built) < mix.Losses("v1_5")),
        ("With more WAL and the safety rules, V1.5 loses no write in the sample", mix => mix.Losses(_rival) + mix.Leaks(_rival) == 0),
        ("It then catches up more often than V2 amended", mix => IsRarer(mix, Fate.CaughtUp, _amended, _rival)),
    ];

    private static readonly (string Text, Func<Mix, bool?> Holds)[] _dropped =
    [
        ("A replay and a copy break even where the missed WAL equals the volume",
            mix => mix.Chart(ChoiceRow.Name) is { } row ? (row.Title + row.Text).Contains("as large as", StringComparison.Ordinal) : null),
        ("V2 typically catches up after short outages, and rebuilds after long ones",
            mix => IsCommonest(mix, quarter: 0, Fate.CaughtUp) && IsCommonest(mix, quarter: 3, Fate.RebuiltByDecision)),
        ("V2 recovers faster than V1.5", mix => mix.MedianS("v2") < mix.MedianS("v1_5")),
        ("V2 amended blocks writes longer than V2", mix => mix.BlockedS(_amended) > mix.BlockedS("v2")),
    ];

    [Fact]
    public void The_titles_are_those_of_the_published_slides()
    {
        static string Packed(string text) => string.Concat(text.Where(letter => !char.IsWhiteSpace(letter)));
        using var deck = PdfDocument.Open(Golden.PathOf("results/published/review.pdf"));
        Assert.Equal(_titles.Length, deck.NumberOfPages);
        Assert.All(
            _titles.Zip(deck.GetPages()),
            slide => Assert.StartsWith(Packed(slide.First.Text), Packed(slide.Second.Text), StringComparison.Ordinal));
    }

    [Fact]
    [BeforePublishing]
    public void Each_claim_holds_in_nineteen_mixes_of_twenty_or_is_dropped()
    {
        (string Text, Func<Mix, bool?> Holds)[] claims = [.. _titles, .. _others, .. _dropped];
        var byMix = Enumerable.Range(0, _mixes).AsParallel().Select(seed => Mix.Draw(Sweep, seed))
            .Select(mix => Array.ConvertAll(claims, claim => claim.Holds(mix))).ToList();
        var results = claims.Select((claim, at) => (
            Text: at < _titles.Length ? $"Slide {at + 1}: {claim.Text}" : claim.Text, IsMade: !_dropped.Contains(claim),
            Holding: byMix.Count(holds => holds[at] == true), Reaching: byMix.Count(holds => holds[at] is not null))).ToList();
        var lines = results.Select(one => $"| {(one.IsMade ? "" : "*Not claimed:* ")}{one.Text} | {one.Holding} of {one.Reaching} |");
        DerivedTable.Check(_page, "## The claims", ["| claim | holds in |", "|---|--:|", .. lines]);
        Assert.All(results, one => Assert.True(one.Reaching >= 50 && one.IsMade == (20 * one.Holding >= 19 * one.Reaching), one.Text));
    }

    private static bool IsSafe(Mix mix, string version) =>
        Promises.In(Promises.OfSafety).All(promise => mix.Keeps(version, promise) == Kept.Yes);

    private static bool IsRarer(Mix mix, Fate fate, string under, string than) => mix.Share(under, fate) < mix.Share(than, fate);

    private static bool IsCommonest(Mix mix, int quarter, Fate fate) => Fates.All.MaxBy(one => mix.ShareInQuarter(quarter, one)) == fate;

    /// <summary>Null if the limit decides too few scenarios for a report to judge it.</summary>
    private static LimitFinding? Finding(Mix mix, V2Limit limit) =>
        mix.Study.Limits.Find(found => found.Limit == limit && found.Advice != LimitAdvice.NotReached);

    /// <summary>Such a claim holds if the mix's own report would give the slide the same title.</summary>
    private static (string, Func<Mix, bool?>) Titled(string name, string title, int charts = 1) =>
        (title, mix => mix.Chart(name) is { } row && row.Charts.Count >= charts ? row.Title == title : null);
}
