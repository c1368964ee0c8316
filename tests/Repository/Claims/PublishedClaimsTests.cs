using System.Text.RegularExpressions;

namespace WalSweep.Tests.Repository.Claims;

/// <summary>Whether the published claims depend on the numbers that overnight assumes.</summary>
public sealed partial class PublishedClaimsTests
{
    private const string _page = "results/claims.md", _tuned = "v1_5_tuned", _built = "v1_5_built", _hardened = "v1_5_hardened";
    private const int _mixes = 200, _explainedMixes = 6;

    private static readonly (string Text, bool IsMade, Func<Mix, bool> Holds)[] _claims =
    [
        ("V1.5 loses acknowledged writes, tuned or as built", true, mix => mix.Losses(_tuned) > 0 && mix.Losses(_built) > 0),
        ("Most of V1.5's losses need an outage of both replicas", true,
            mix => 2 * mix.With(WeatherParameters.CorrelatedProbability, 0).Losses("v1_5") < mix.Losses("v1_5")),
        ("V2, V2.3 and V1.5 hardened lose none, and bring no discarded write back", true,
            mix => new[] { "v2", "v2_3", _hardened }.Sum(version => mix.Losses(version) + mix.Leaks(version)) == 0),
        ("V2 recovers faster than V1", true, mix => mix.MedianS("v2") < mix.MedianS("v1")),
        ("V2 catches up more often than V1.5, with fewer accidents", true,
            mix => IsRarer(mix, Fate.CaughtUp, "v1_5", "v2") && IsRarer(mix, Fate.RebuiltByAccident, "v2", "v1_5")),
        ("With `rebuild_tail: held`, V2 leaves more replicas unrecovered than V1.5", true,
            mix => IsRarer(mix.Without(RecoveryParameters.RebuildTail), Fate.NotRecovered, "v1_5", "v2")),
        ("V2 tuned keeps several times the WAL of V2.3", true, mix => mix.WalBytes("v2_tuned") > 3 * mix.WalBytes("v2_3")),
        ("V1.5 hardened catches up more often than V2.3", true, mix => IsRarer(mix, Fate.CaughtUp, "v2_3", _hardened)),
        ("V2.3 catches up more often than V2, and recovers no fewer replicas", true,
            mix => IsRarer(mix, Fate.CaughtUp, "v2", "v2_3") && !IsRarer(mix, Fate.NotRecovered, "v2", "v2_3")),
        ("V2.3 keeps more WAL than V2", true, mix => mix.WalBytes("v2_3") > mix.WalBytes("v2")),
        ("V2 recovers faster than V1.5", false, mix => mix.MedianS("v2") < mix.MedianS("v1_5")),
        ("V2.3 has a shorter median than V1.5 hardened", false, mix => mix.MedianS("v2_3") < mix.MedianS(_hardened)),
        ("V2.3 is clearly sooner than V1.5 hardened more often than the reverse", false,
            mix => mix.Sooner("v2_3", _hardened) > mix.Sooner(_hardened, "v2_3")),
        ("V2.3 holds writes up for longer than V2", false, mix => mix.BlockedS("v2_3") > mix.BlockedS("v2")),
    ];

    [Fact]
    [Heavy]
    public void Each_claim_holds_in_nineteen_mixes_of_twenty_or_is_dropped()
    {
        var seeds = Enumerable.Range(0, _mixes).ToList();
        var holds = seeds.AsParallel().AsOrdered().Select(Mix.Draw)
            .Select(mix => Array.ConvertAll(_claims, one => one.Holds(mix))).ToList();
        var results = _claims.Select((claim, at) => (Claim: claim, Failed: seeds.FindAll(seed => !holds[seed][at]))).ToList();
        var lines = results.Select(one => $"| {(one.Claim.IsMade ? "" : "*Dropped:* ")}{one.Claim.Text} | {_mixes - one.Failed.Count} "
            + $"| {WhatBreaks(one.Claim.Holds, one.Failed)} |\n");
        var table = $"| claim | holds in | what breaks it |\n|---|--:|---|\n{string.Concat(lines)}";
        Golden.Check(_page, Table().Replace(Golden.Read(_page), table));
        Assert.Contains(table, Golden.Read(_page), StringComparison.Ordinal);
        Assert.All(results, one => Assert.True(one.Claim.IsMade == one.Failed.Count <= _mixes / 20, one.Claim.Text));
    }

    private static bool IsRarer(Mix mix, Fate fate, string under, string than) => mix.Share(under, fate) < mix.Share(than, fate);

    /// <summary>The change that most often lets a failed claim hold again when it alone is taken back.</summary>
    private static string WhatBreaks(Func<Mix, bool> holds, List<int> failed) => failed.Take(_explainedMixes).Select(Mix.Draw)
        .SelectMany(mix => mix.Changed.AsParallel().AsOrdered()
            .Where(change => mix.Without(change) is { IsValid: true } undone && holds(undone)).Select(mix.Describe))
        .CountBy(change => change).OrderByDescending(count => count.Value).Select(count => count.Key)
        .FirstOrDefault(failed.Count == 0 ? "" : "no single number");

    [GeneratedRegex(@"^\| claim .*\n(\|.*\n)*", RegexOptions.Multiline)]
    private static partial Regex Table();
}
