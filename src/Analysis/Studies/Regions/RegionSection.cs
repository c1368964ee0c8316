using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>The report's map with its words. The page has all its rows, and the slide the one that the title is about.</summary>
internal static class RegionSection
{
    internal const string Id = "regions";

    /// <summary>As wide as a README shows it, so that its text keeps its size there.</summary>
    private const double _widthPx = 880;

    /// <summary>A smaller share is not worth a sentence.</summary>
    private const double _notableShare = 0.005;

    /// <summary>A row with this share of the sweep's scenarios stands for all of it, because the axes leave out tails.</summary>
    private const double _wholeShare = 0.99;

    /// <summary>Null if the sweep has no map.</summary>
    internal static ReportSection? Of(SweepFindings findings)
    {
        if (findings.RegionMap is not { } map)
        {
            return null;
        }

        var isCluster = map.Source == MapSource.Cluster;
        var picture = new OutcomeMap([map.OnSlide]) { OwnLines = map.OwnLines };
        var slide = new DeckSlide(Id, isCluster ? TitleOfCluster(findings, map) : TitleOf(findings, map), picture, LineOf(findings, map));
        RetentionRange? RetentionOf(RetentionRow row) => map.Rows.Count > 1 ? row.Retention : null;
        var allRows = picture with
        {
            Rows = map.Rows,
            TextsOf = (row, panel) => isCluster ? null : MapHoverTexts.Of(panel, RetentionOf(row), findings.Commands.Replay),
        };
        var click = map.Panels.Any(MapHoverTexts.HasExamples) ? " Click it to get the command that replays a scenario from there." : "";
        return ReportSection.Of(Id, slide, slide.Figure with { Picture = allRows, WidthPx = _widthPx }) with
        {
            Display = SectionDisplay.AsLead,
            Hint = isCluster ? "" : $"Point at the map for its numbers.{click}",
            Remarks = [.. isCluster ? [findings.ClusterView.Map!.Description] : Remarks(findings, map), .. Caveats(findings, map)],
            Commands = isCluster ? [] : [findings.Commands.Of("Map the stored rows over other axes", "plot", findings.Commands.Folder)],
        };
    }

    /// <summary>Whether a rebuild often follows the first recovery, which is the one that the map shows.</summary>
    internal static bool OmitsLaterRebuilds(SweepFindings findings) => findings.Deciding is { } table
        && table.ShareOf(findings.MainVersion, Measure.NoRebuild) - table.ShareOf(findings.MainVersion, Measure.CaughtUp) >= _notableShare;

    private static RegionPanel MainIn(SweepFindings findings, RetentionRow row) =>
        row.Panels.Find(panel => panel.Version == findings.MainVersion) ?? row.Panels[^1];

    /// <summary>Whether the slide shows all the scenarios that the answer's table stands for.</summary>
    private static bool IsWhole(SweepFindings findings, RegionMap map) =>
        map.OnSlide.Scenarios >= _wholeShare * (map.Source == MapSource.Sample ? map.Sample!.Scenarios : findings.Scenarios);

    private static string TitleOfCluster(SweepFindings findings, RegionMap map)
    {
        var view = findings.ClusterView;
        return ClusterRow.Of(view.Map!, view.Panels.FindAll(one => map.Panels.Any(panel => panel.Version == one.Version)), Id).Title;
    }

    /// <summary>Compares the main version with V1.5, or else with the version that differs most from it.</summary>
    private static string TitleOf(SweepFindings findings, RegionMap map)
    {
        var (row, main) = (map.OnSlide, MainIn(findings, map.OnSlide));

        // A share of all scenarios has only one number, that of the answer's table.
        var table = IsWhole(findings, map) ? findings.Deciding : null;
        double CaughtUp(RegionPanel panel) =>
            (1 - table?.ShareOf(panel.Version, Measure.CaughtUp)) ?? panel.Cells.Inside.ShareOf(OutcomeKind.CaughtUp);
        double Stranded(RegionPanel panel) =>
            table?.ShareOf(panel.Version, Measure.NotRecovered) ?? panel.Cells.Inside.ShareOf(OutcomeKind.NotRecovered);

        var others = row.Panels.FindAll(panel => panel != main);
        var rival = others.Find(panel => panel.Version == ProtocolVersion.V15)
            ?? others.MaxBy(panel => Math.Abs(CaughtUp(panel) - CaughtUp(main)) + Math.Abs(Stranded(panel) - Stranded(main)));
        List<RegionPanel> named = rival is null ? [main] : [main, rival];
        var retention = row.Retention is null ? "" : $"With {row.Retention.Words}, ";
        var these = findings.Config.Specs.Support(WeatherParameters.Outages).Min == 0 ? "these " : "";
        var catchingUp = SayShares(named, CaughtUp, "catches up", "catch up", $" of {these}{findings.Noun}s");
        var red = named.FindAll(panel => panel.Regions.Contains(OutcomeRegion.NeverRecovers));
        return retention + catchingUp + (red.Count == 0 ? "" : $"; {SayShares(red, Stranded, "never recovers", "never recover", "")}");
    }

    /// <summary>For one panel or two, as in "V2 catches up in 60 % of outages, and V1.5 in 40 %".</summary>
    private static string SayShares(List<RegionPanel> panels, Func<RegionPanel, double> shareOf, string verb, string plural, string ofWhat)
    {
        var (labels, shares) = (panels.ConvertAll(one => one.Version.Label), panels.ConvertAll(one => NumberText.Percent(shareOf(one))));
        return shares switch
        {
            [var only] => $"{labels[0]} {verb} in {only}{ofWhat}",
            _ when shares[0] == shares[1] => $"{labels[0]} and {labels[1]} {plural} in {shares[0]}{ofWhat}",
            _ => $"{labels[0]} {verb} in {shares[0]}{ofWhat}, and {labels[1]} in {shares[1]}",
        };
    }

    /// <summary>It says how to read the picture. Of several caveats, it has the one that would mislead most.</summary>
    private static string LineOf(SweepFindings findings, RegionMap map)
    {
        var outcome = OmitsLaterRebuilds(findings) ? "how the first recovery usually ends" : "the commonest outcome";
        var reading = (map.Source, map.OwnLines.Count) switch
        {
            (not MapSource.Cluster, _) when PatchedOnSlide(findings, map) is { } share =>
                $"a patched V1.5 catches up in about {share} {(OmitsLaterRebuilds(findings) ? "of these first recoveries" : "here")}",
            (not MapSource.Cluster, _) => $"colours show {outcome}",
            (_, 0) => $"colours show {outcome} for one typical cluster",
            (_, 1) => "only the white line is this config, and the rest is \"what if\"",
            _ => "only the crossing of the white lines is this config, and the rest is \"what if\"",
        };
        var caveat = map switch
        {
            { IsRedMixed: true } => "; in red, over one in five never recover",
            { IsCoarse: true } => "; with so few scenarios, the cells are coarse",
            _ when HasBlanks(map) => $"; blank: {map.WhyBlank}",
            _ => "",
        };
        return DisplayText.Capital($"{SayMode(findings, map)}{reading}{caveat}.");
    }

    private static bool HasBlanks(RegionMap map) => map.Panels.SelectMany(panel => panel.Cells.Each).Any(cell => cell.Total == 0);

    private static string SayMode(SweepFindings findings, RegionMap map) => map.Mode switch
    {
        { } mode => $"under {Spelling.Of(mode)}, ",
        _ => findings.Config.Durability.Modes.Count > 1 ? "over all durability modes, " : "",
    };

    private static IEnumerable<string> Caveats(SweepFindings findings, RegionMap map)
    {
        string?[] sentences =
        [
            SayPatched(findings, map),
            OmitsLaterRebuilds(findings) ? "The map shows only the first recovery. A rebuild can still follow it." : null,
            map.IsCoarse ? "Few scenarios: the cells are coarse." : null,
            HasBlanks(map) ? $"Blank: {map.WhyBlank}." : null,
        ];
        return sentences.OfType<string>();
    }

    /// <summary>How often V1.5 patched catches up in the slide's scenarios. Null unless those are only a part of the sweep.</summary>
    private static string? PatchedOnSlide(SweepFindings findings, RegionMap map)
    {
        var isWhole = map.Source != MapSource.Cluster && IsWhole(findings, map);
        var hasOneMode = map.Mode is not null || findings.Config.Durability.Modes.Count == 1;
        if (isWhole || !hasOneMode || findings.Patched is not { } patched || patched.Equals(findings.MainVersion)
            || map.Sample?.ScenariosWith(map.OnSlide.Retention) is not [_, ..] onSlide)
        {
            return null;
        }

        var ends = findings.Get(new VersionRegions.Endings(new(map.Sample.Config, map.Sample.Scenarios), patched));
        return NumberText.Percent(onSlide.Average(scenario => ends[scenario].OutcomeKind == OutcomeKind.CaughtUp ? 1.0 : 0));
    }

    /// <summary>For a part of the sweep, its share there. Otherwise the numbers of its row in the answer's table.</summary>
    private static string? SayPatched(SweepFindings findings, RegionMap map)
    {
        if (findings.Patched is not { } patched || patched.Equals(findings.MainVersion))
        {
            return null;
        }

        var harms = Harm.In(findings);
        var (stranding, catchingUp) = (harms.Single(harm => harm.Measure == Measure.NotRecovered), harms[^1]);
        if (PatchedOnSlide(findings, map) is { } share)
        {
            var streaming = findings.Config.Specs.Streams(patched) ? "streaming, " : "";
            return $"A patched V1.5 ({streaming}no WAL timer) catches up in about {share} here. Overall, it {stranding.SayOf(patched)}.";
        }

        var isWhole = map.Source != MapSource.Cluster && IsWhole(findings, map);
        var who = isWhole ? "A" : $"Over all {findings.Noun}s, a";
        var beside = $"{findings.MainVersion.Label}: {catchingUp.TextOf(findings.MainVersion)}";
        return $"{who} patched V1.5 {catchingUp.SayOf(patched)} ({beside}), and {stranding.SayOf(patched)}.";
    }

    private static IEnumerable<string> Remarks(SweepFindings findings, RegionMap map)
    {
        var source = map.Source == MapSource.Sample ? "a sample" : "the whole sweep";
        yield return $"The map has {NumberText.Counted(map.Rows.Sum(row => row.Scenarios), "scenario")} of {source}, each under every "
            + "version. Whatever else varies is mixed in each cell. Scenarios without an outage are not drawn.";
        yield return "A cell has the colour of its commonest outcome, but is red if over one in five never recover.";
        var lacking = PanelMaps.ShownIn(findings.Config).Except(map.Panels.Select(panel => panel.Version)).ToList();
        if (lacking.Count > 0 && map.Source == MapSource.Counts)
        {
            yield return $"An earlier release counted this sweep, and did not count {DisplayText.Listed(lacking.Select(one => one.Label))} "
                + "by retention. To get every panel, run the sweep again with another --out.";
        }

        var main = MainIn(findings, map.OnSlide);
        var trials = main.Sampled.ConvertAll(placed => placed.Trial);
        var byFit = trials.ToLookup(trial => trial.Terms.WalFits, trial => trial.OutcomeKind == OutcomeKind.CaughtUp ? 1.0 : 0);
        var hasLine = main.Edges.Exists(edge => edge.Label is EdgeNames.Retention or EdgeNames.Device or EdgeNames.Checkpoint);
        if (byFit.Count == 2 && hasLine)
        {
            var retention = map.OnSlide.Retention is { } range ? $" with {range.Words}" : "";
            string CaughtUp(bool fits) => NumberText.Percent(byFit[fits].Average());
            yield return $"In a sample of {NumberText.Count(trials.Count)}{retention}, {main.Version.Label} catches up in "
                + $"{CaughtUp(fits: true)} if the missed WAL fits, and in {CaughtUp(fits: false)} if not. "
                + "The missed WAL is the first outage × the write rate outside bursts.";
        }

        var stalled = trials.Select(trial => trial.WritesStopped ? 1.0 : 0).DefaultIfEmpty().Average();
        if (stalled >= _notableShare)
        {
            yield return $"Writes stall during {NumberText.Percent(stalled)} of outages, so the replica misses little WAL in those.";
        }
    }
}
