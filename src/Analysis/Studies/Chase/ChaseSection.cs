using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Studies;

/// <summary>The slide on the replicas that never recover when writes outrun the replay.</summary>
internal static class ChaseSection
{
    internal const string Id = "boundary-chase";

    /// <summary>From this share on, the title says "never recovers" without a number.</summary>
    private const double _nearlyAll = 0.99;

    /// <summary>Null if every replica recovers.</summary>
    internal static ReportSection? Of(SweepFindings findings)
    {
        if (NumbersOf(findings) is null)
        {
            return null;
        }

        var chase = findings.Chase!;
        var bars = DrawnOf(chase).ConvertAll(one => BarOf(chase, one));
        var title = $"When writes outrun catch-up, {SayOutcomes(chase)}";
        var slide = new DeckSlide(Id, title, new HarmBars(Measure.NotRecovered.Heading, bars), LineOf(findings, chase));
        var commands = findings.Commands;
        return ReportSection.Of(Id, slide) with
        {
            Remarks =
            [
                $"The first {NumberText.Counted(chase.Scenarios, "scenario")} whose write rate exceeds the catch-up rate.",
                "Any version can stream new writes during a rebuild. The catch-up rate throttles only the replay.",
                SayLink(findings, chase),
                .. SayStuck(findings, chase),
            ],
            Commands = [commands.Of("Find where V1.5 never recovers", "why", commands.Lock, chase.Old.Version.Name, "not_recovered")],
        };
    }

    internal static ChartNumbers? NumbersOf(SweepFindings findings)
    {
        if (findings.Chase is not { } chase)
        {
            return null;
        }

        ChartRow RowOf(ChasedVersion one)
        {
            var share = new Measured(ShareOf(chase, one), Proportion.Wilson(one.Stranded, chase.Scenarios));
            var value = new ChartValue(Measure.NotRecovered, share);
            return new(one.Version.Name, double.NaN, one.Version.Label, chase.Scenarios, [value]);
        }

        var drawn = DrawnOf(chase);
        return drawn.Exists(one => one.Stranded > 0) ? new("chase", "version", Changes: "", drawn.ConvertAll(RowOf)) : null;
    }

    private static List<ChasedVersion> DrawnOf(Chase chase) =>
        [.. new[] { chase.Old, chase.Patched, chase.Own, chase.OnSharedLink }.OfType<ChasedVersion>()];

    /// <summary>If one bar has a shared link, the other versions that stream name theirs too.</summary>
    private static HarmBar BarOf(Chase chase, ChasedVersion one)
    {
        var label = one switch
        {
            _ when one == chase.OnSharedLink => $"{chase.Own.Version.Label}, shared link",
            _ when one == chase.Old || chase.OnSharedLink is null => one.Version.Label,
            _ => $"{one.Version.Label}, own link",
        };
        var share = ShareOf(chase, one);
        return new(label, share, share == 0 ? $"none in {NumberText.Count(chase.Scenarios)}" : NumberText.Percent(share));
    }

    private static string SayOutcomes(Chase chase)
    {
        string Say(ChasedVersion one, string ifAllRecover) => $"{one.Version.Label} " + ShareOf(chase, one) switch
        {
            0 => ifAllRecover,
            >= _nearlyAll => "never recovers",
            var share => $"never recovers in {NumberText.Percent(share)}",
        };

        return chase switch
        {
            { Old.Stranded: 0, Own.Stranded: 0, OnSharedLink: { Stranded: > 0 } shared } => $"only {Say(shared, "recovers")}",
            { Own.Stranded: 0, OnSharedLink: { Stranded: > 0 } shared } =>
                $"{Say(chase.Old, "recovers")}; {chase.Own.Version.Label} recovers given a separate link, "
                + $"but fails in {NumberText.Percent(ShareOf(chase, shared))} on a shared one",
            _ => $"{Say(chase.Old, "recovers")}; {Say(chase.Own, "rebuilds instead")}",
        };
    }

    private static double ShareOf(Chase chase, ChasedVersion one) => (double)one.Stranded / chase.Scenarios;

    /// <summary>Streaming is a setting that any version can have, so the line says if only V1.5 lacks it.</summary>
    private static string LineOf(SweepFindings findings, Chase chase)
    {
        var specs = findings.Config.Specs;
        var isUnequal = specs.Streams(chase.Own.Version) && !specs.Streams(chase.Old.Version);
        var streaming = isUnequal ? $"; all but {chase.Old.Version.Label} stream new writes during a rebuild" : "";
        return $"Writes outrun catch-up in {NumberText.RarePercent(chase.Share)} of {findings.Noun}s{streaming}.";
    }

    /// <summary>A replica that never recovers can fill the WAL device, and so hold writes back for good.</summary>
    private static string[] SayStuck(SweepFindings findings, Chase chase)
    {
        var (older, own) = (chase.Old.Version, chase.Own.Version);
        var (ofOlder, ofOwn) = (findings.Deciding?.ShareOf(older, Measure.Stuck), findings.Deciding?.ShareOf(own, Measure.Stuck));
        return ofOlder > 0 && ofOwn == 0
            ? [$"{older.Label} leaves writes stuck in {NumberText.RarePercent(ofOlder.Value)} of all {findings.Noun}s."]
            : [];
    }

    private static string SayLink(SweepFindings findings, Chase chase)
    {
        var own = chase.Own.Version;
        if (!findings.Config.Specs.Streams(own))
        {
            return $"In this config, {own.Label} holds new writes during a rebuild, and must replay them afterwards.";
        }

        var row = new Scorecard(findings).Rows.Find(one => one.Name == Scorecard.SharedLinkRow);
        var hasScores = findings.Compared.Contains(own) && findings.Compared.Contains(chase.Old.Version);
        if (chase.OnSharedLink is not null && row is not null && hasScores && row.Of(own).Value > 0)
        {
            return $"A shared link can strand other replicas too: {row.TextOf(own)} of all under {own.Label}, "
                + $"against {row.TextOf(chase.Old.Version)} under {chase.Old.Version.Label}.";
        }

        var isShared = chase.OnSharedLink is null || chase.OnSharedLink.Stranded > chase.Own.Stranded;
        return $"{own.Label} streams new writes during a rebuild.{(isShared ? " On a shared link they slow the copy down." : "")}";
    }
}
