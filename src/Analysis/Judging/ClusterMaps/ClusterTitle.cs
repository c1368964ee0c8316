using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.ClusterMaps;

/// <summary>The claim above the map of one cluster, and the versions that it names.</summary>
internal sealed record ClusterTitle(string Text, IReadOnlyList<ProtocolVersion> Versions)
{
    /// <summary>A version stops first only if the others catch up on at least this much more of the map.</summary>
    private const double _leastLead = 0.03;

    /// <summary>The claim is only about the part of the map that the config contains.</summary>
    internal static ClusterTitle Of(IReadOnlyList<ClusterPanel> panels, OwnPart part, string partName)
    {
        // V1 keeps no WAL for a replica, so it differs on nearly every map.
        var title = OfSameOutcome([.. panels.Where(panel => panel.Version != ProtocolVersion.V1)], part) ?? OfRules(panels, part);
        return title with { Text = At(partName, title.Text) };
    }

    /// <summary>What more retention does for two versions. <paramref name="kept"/> has each view's retention, ascending.</summary>
    internal static string OfRetentions(List<List<ClusterPanel>> views, List<string> kept, OwnPart part, string partName)
    {
        var (older, newer, where) = (views[0][0].Version.Label, views[0][1].Version.Label, part.IsWhole ? "the map" : "the line");
        string Share(Index view, int version) => ShareOf(views[view][version], part);
        var shares = $"on {Share(0, 1)} of {where} with {kept[0]} of retention, and on {Share(^1, 1)} with {kept[^1]}";
        var text = views.TrueForAll(pair => pair[0].Outlines.LooksLike(pair[1].Outlines))
            ? $"{older} and {newer} do not differ: both catch up {shares}"
            : $"{newer} catches up {shares} ({older}: {Share(0, 0)} and {Share(^1, 0)})";
        return At(partName, OfSameOutcome([.. views.SelectMany(pair => pair)], part)?.Text ?? text);
    }

    private static string At(string partName, string claim) => partName.Length == 0 ? claim : $"At {partName}, {claim}";

    private static ClusterTitle? OfSameOutcome(List<ClusterPanel> panels, OwnPart part)
    {
        List<ProtocolVersion> versions = [.. panels.Select(panel => panel.Version).Distinct()];
        if (versions.Count < 2 || panels.SelectMany(part.FatesOf).Distinct().ToList() is not [var fate])
        {
            return null;
        }

        var who = versions.Count > 4 ? NumberText.Counted(versions.Count, "version")
            : DisplayText.Listed(versions.Select(one => one.Label));
        var outcome = fate switch
        {
            Fate.CaughtUp => "always catches up",
            Fate.NotRecovered => "never recovers",
            _ => $"is always {Fates.Label(fate)}",
        };
        return new($"{who} do not differ in outcome: the replica {outcome}", versions.Count > 4 ? [versions[^1]] : versions);
    }

    /// <summary>Names the rule that draws most of the catch-up limit, for V2 and for the last version.</summary>
    private static ClusterTitle OfRules(IReadOnlyList<ClusterPanel> panels, OwnPart part)
    {
        List<ClusterPanel> drawn = [.. panels.Where(panel => !panel.IsFlat).DefaultIfEmpty(panels[^1])];
        var named = drawn.Where(panel => panel.Version == ProtocolVersion.V2 || panel == drawn[^1])
            .Select(panel => (panel.Version, Clause: ClauseOf(panel, part))).Where(one => one.Clause is not null).ToList();
        if (named.Count == 0)
        {
            return OfShare(drawn[^1], part);
        }

        const string Missed = "the missed WAL";
        var ((one, clause), (other, otherClause)) = (named[0], named[^1]);
        var isSame = clause == otherClause;
        var (who, verb) = one == other || !isSame ? (one.Label, "stops") : ($"{one.Label} and {other.Label}", "stop");
        var second = clause!.StartsWith(Missed, StringComparison.Ordinal)
            ? otherClause!.Replace(Missed, "it", StringComparison.Ordinal)
            : otherClause;
        var end = isSame ? "" : $", and {other.Label} when {second}";
        return drawn.Find(panel => panel.Version == ProtocolVersion.V15) is { } older && other != older.Version
            && StopsFirst(older, drawn, part)
            ? new($"{older.Version.Label} stops catching up first,{(isSame ? " and" : "")} {who} when {clause}{end}",
                [older.Version, one, other])
            : new($"{who} {verb} catching up when {clause}{end}", [one, other]);
    }

    private static string? ClauseOf(ClusterPanel panel, OwnPart part)
    {
        var limit = part.IsWhole ? panel.Outlines.Edges.Where(PointKind.EndsCatchup).Sum(edge => Polyline.Length(edge.Points)) : 0;
        var hasEdge = part.FatesOf(panel).Count > 1;
        return panel.Rules.Where(edge => hasEdge && edge.EndsCatchup && part.Meets(edge.Points)).GroupBy(edge => edge.Rule.Clause)
            .Select(same => (same.Key, Length: same.Sum(edge => Polyline.Length(edge.Points))))
            .OrderByDescending(rule => rule.Length).FirstOrDefault(rule => rule.Length > 0.4 * limit).Key;
    }

    /// <summary>Whether every map that differs from this one has all its catch-ups, and clearly more.</summary>
    private static bool StopsFirst(ClusterPanel panel, List<ClusterPanel> all, OwnPart part)
    {
        double OnlyIn(ClusterPanel one, ClusterPanel other) =>
            part.SampleOf(one).Zip(part.SampleOf(other), (own, its) => own == Fate.CaughtUp && its != Fate.CaughtUp ? 1.0 : 0).Average();
        var others = all.FindAll(other => !other.Outlines.LooksLike(panel.Outlines));
        return all.TrueForAll(other => other.Version.Origin == panel.Version || others.Contains(other))
            && others.TrueForAll(other => OnlyIn(panel, other) == 0 && OnlyIn(other, panel) >= _leastLead);
    }

    /// <summary>The share that catches up. It is never rounded to all or none.</summary>
    private static string ShareOf(ClusterPanel panel, OwnPart part)
    {
        var (fates, share) = (part.FatesOf(panel), part.SampleOf(panel).Average(fate => fate == Fate.CaughtUp ? 1.0 : 0));
        var isMixed = fates.Count > 1 && fates.Contains(Fate.CaughtUp);
        return NumberText.ExactPercent(Math.Round(isMixed ? Math.Clamp(share, 0.01, 0.99) : share, 2));
    }

    private static ClusterTitle OfShare(ClusterPanel panel, OwnPart part)
    {
        var claim = part.FatesOf(panel) switch
        {
            [Fate.CaughtUp] => part.IsWhole ? "catches up everywhere on this map" : "always catches up",
            var fates when fates.Contains(Fate.CaughtUp) =>
                $"catches up on about {ShareOf(panel, part)} of {(part.IsWhole ? "this map" : "the white line")}",
            _ => part.IsWhole ? "catches up nowhere on this map" : "never catches up",
        };
        return new($"{panel.Version.Label} {claim}", [panel.Version]);
    }
}
