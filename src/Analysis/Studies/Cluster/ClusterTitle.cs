using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Studies;

/// <summary>The claim above the map of one cluster, and the versions that it names.</summary>
internal sealed record ClusterTitle(string Text, IReadOnlyList<ProtocolVersion> Versions)
{
    /// <summary>The claim is only about the part of the map that the config contains.</summary>
    internal static ClusterTitle Of(IReadOnlyList<ClusterPanel> panels, OwnPart part, string partName)
    {
        // A version that keeps no WAL for a replica, such as V1, differs on nearly every map.
        var keepingWal = panels.Where(panel => panel.Version.Retention != RetentionRule.CheckpointOnly).ToList();
        var title = OfSameOutcome(keepingWal, part) ?? OfEdges(panels, part);
        return title with { Text = At(partName, title.Text) };
    }

    private static string At(string partName, string claim) => partName.Length == 0 ? claim : $"At {partName}, {claim}";

    private static string NameOf(OwnPart part) => part.IsWhole ? "this map" : "the white line";

    private static ClusterTitle? OfSameOutcome(List<ClusterPanel> panels, OwnPart part)
    {
        List<ProtocolVersion> versions = [.. panels.Select(panel => panel.Version).Distinct()];
        if (versions.Count < 2 || panels.SelectMany(part.OutcomesOf).Distinct().ToList() is not [var kind])
        {
            return null;
        }

        var who = versions.Count > 4 ? NumberText.Counted(versions.Count, "version")
            : DisplayText.Listed(versions.Select(one => one.Label));
        var outcome = kind switch
        {
            OutcomeKind.CaughtUp => "always catches up",
            OutcomeKind.NotRecovered => "never recovers",
            _ => $"is always {OutcomeKinds.Label(kind)}",
        };
        return new($"{who} agree: the replica {outcome}", versions.Count > 4 ? [versions[^1]] : versions);
    }

    /// <summary>Names the threshold that draws most of the catch-up limit, for V2 or else the last version.</summary>
    private static ClusterTitle OfEdges(IReadOnlyList<ClusterPanel> panels, OwnPart part)
    {
        List<ClusterPanel> drawn = [.. panels.Where(panel => !panel.IsFlat).DefaultIfEmpty(panels[^1])];
        var named = drawn.Find(panel => panel.Version == ProtocolVersion.V2) ?? drawn[^1];
        var share = $"it catches up on {ShareOf(named, part)} of {NameOf(part)}";
        return ClauseOf(named, part) is { } clause
            ? new($"{named.Version.Label} stops catching up when {clause}; {share}", [named.Version])
            : OfShare(named, part);
    }

    private static string? ClauseOf(ClusterPanel panel, OwnPart part)
    {
        var limit = part.IsWhole ? panel.Outlines.Edges.Where(PointKind.EndsCatchup).Sum(edge => Polyline.Length(edge.Points)) : 0;
        var hasEdge = part.OutcomesOf(panel).Count > 1;
        static double LengthOf(IEnumerable<NamedEdge> edges) => edges.Sum(edge => Polyline.Length(edge.Points));
        var limiting = panel.NamedEdges.Where(edge => hasEdge && edge.EndsCatchup && part.Meets(edge.Points));
        var longest = limiting.GroupBy(edge => edge.Words.Clause).MaxBy(LengthOf);
        return longest is not null && LengthOf(longest) > 0.4 * limit ? longest.Key : null;
    }

    /// <summary>The share that catches up. It is never rounded to all or none.</summary>
    private static string ShareOf(ClusterPanel panel, OwnPart part)
    {
        var (kinds, share) = (part.OutcomesOf(panel), part.SampleOf(panel).Average(kind => kind == OutcomeKind.CaughtUp ? 1.0 : 0));
        var isMixed = kinds.Count > 1 && kinds.Contains(OutcomeKind.CaughtUp);
        return NumberText.ExactPercent(Math.Round(isMixed ? Math.Clamp(share, 0.01, 0.99) : share, 2));
    }

    private static ClusterTitle OfShare(ClusterPanel panel, OwnPart part)
    {
        var kinds = part.OutcomesOf(panel);
        var claim = kinds switch
        {
            [OutcomeKind.CaughtUp] => part.IsWhole ? "catches up everywhere on this map" : "always catches up",
            _ when kinds.Contains(OutcomeKind.CaughtUp) => $"catches up on about {ShareOf(panel, part)} of {NameOf(part)}",
            _ => part.IsWhole ? "catches up nowhere on this map" : "never catches up",
        };
        return new($"{panel.Version.Label} {claim}", [panel.Version]);
    }
}
