using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using WalSweep.Tests.Analysis.Reports;
using WalSweep.Tests.Sweep.Config;
using Xunit.Abstractions;

namespace WalSweep.Tests.Analysis.Steps;

/// <summary>Undoes the cause that a headline names, with a variant in the config. It uses no code of the steps.</summary>
[Sampled]
public sealed class GeneratedCauseTests(ITestOutputHelper output)
{
    private const int _scenarios = 2_000;

    private static readonly (string Words, string[] Rules)[] _axes =
    [
        ("V2's reservations", ["recoverability", "retention", "rebuild_grant"]),
        ("V2's faster restarts", ["rejoin", "rebuild_orders"]),
        ("V2's limits on a tail chase", ["convergence", "promotion_hold"]),
        ("V2's strict failover rules", ["promotion", "fencing", "epoch_on_restart", "truncation"]),
    ];

    [Fact]
    [Heavy]
    public void Undoing_the_named_cause_removes_at_least_half_of_the_gap()
    {
        var results = InParallel.Map([.. Enumerable.Range(TestSample.Seed, TestSample.Size(small: 6, full: 100))], Undo);
        Array.ForEach(results, result => output.WriteLine($"{result.Removed:0.00} {result.Headline}"));
        Assert.All(results, result => Assert.True(result.Removed is null or >= 0.5, $"{result.Removed}: {result.Headline}"));
        if (TestSample.HasFixedSeeds)
        {
            Assert.InRange(results.Count(result => result.Removed is not null), results.Length / 3, results.Length);
        }
    }

    /// <summary>The share of the gap that goes away; null if the headline names no cause.</summary>
    private static (string Headline, double? Removed) Undo(int seed)
    {
        var config = new PlausibleConfigs(seed).NextForReview(_scenarios);
        config["protocols"] = new JsonArray("v1_5", "v2");
        var findings = new SimulatedFindings(Configs.Parse(config.ToJsonString()), _scenarios).Findings.WithSafety();
        var headline = $"{seed}: {Lead.Find(findings, VersionVerdict.For(findings)!, new(default)).Text}";
        var cause = Regex.Match(headline, "The difference comes from (.*)").Groups[1];
        if (!cause.Success)
        {
            return (headline, null);
        }

        config["protocols"]!.AsArray().Add(VariantWithout(cause.Value));
        var trials = new SimulatedFindings(Configs.Parse(config.ToJsonString()), _scenarios).Trials;
        var skipsBestEffort = headline.Contains("loses writes", StringComparison.Ordinal)
            && trials.Exists(one => one.Mode != Durability.BestEffort);
        var verb = Regex.Match(headline, "loses|recovers|blocks|catches|avoids").Value;
        double Harmed(string version) => trials.Count(
            one => one.Version.Name == version && !(skipsBestEffort && one.Mode == Durability.BestEffort) && HasHarm(verb, one.Outcome));
        var (changed, other) = IsTimer(cause.Value) ? ("v1_5", "v2") : ("v2", "v1_5");
        return (headline, (Harmed(changed) - Harmed("undone")) / (Harmed(changed) - Harmed(other)));
    }

    private static bool IsTimer(string cause) => cause.Contains("limit on keeping WAL", StringComparison.Ordinal);

    /// <summary>V1.5 without its timer, or V2 with V1.5's rules on one axis. That gives V2 no timer either.</summary>
    private static JsonObject VariantWithout(string cause)
    {
        var variant = new JsonObject { ["name"] = "undone", ["of"] = IsTimer(cause) ? "v1_5" : "v2" };
        if (IsTimer(cause) || cause.StartsWith(_axes[0].Words, StringComparison.Ordinal))
        {
            variant["parameters"] = new JsonObject { ["retention_time"] = "none" };
        }

        if (!IsTimer(cause))
        {
            var rules = _axes.Single(axis => cause.StartsWith(axis.Words, StringComparison.Ordinal)).Rules;
            variant["rules"] = new JsonObject(rules.Select(rule => KeyValuePair.Create(rule, (JsonNode?)"v1_5")));
        }

        return variant;
    }

    private static bool HasHarm(string verb, Outcome outcome) => verb switch
    {
        "loses" => outcome.LostEntries > 0,
        "recovers" => outcome.Ended != Ending.Completed,
        "blocks" => outcome.BlockedS + outcome.UnavailableS >= 60.5,
        "catches" => outcome.Ended != Ending.Completed || outcome.Path is not (RecoveryPath.Catchup or RecoveryPath.NoGap),
        _ => outcome.Ended != Ending.Completed || outcome.Rebuilds > 0,
    };
}
