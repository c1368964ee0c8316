using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Charts;

/// <summary>One map of a <see cref="MapRow"/>. A page hides it together with <c>Version</c>.</summary>
internal sealed record MapPanel(ProtocolVersion Version, string Heading, Outlines Outlines, IReadOnlyList<EdgeName> EdgeNames)
{
    /// <summary>A few words after the heading.</summary>
    internal string Detail { get; init; } = "";

    /// <summary>Whether the title names it, so that it must be drawn.</summary>
    internal bool IsInTitle { get; init; }

    /// <summary>Other maps that look the same, and that this one is drawn for.</summary>
    internal IReadOnlyList<MapPanel> Twins { get; init; } = [];

    internal IEnumerable<MapPanel> WithTwins => Twins.Prepend(this);

    /// <summary>Its names and details, in the parts between which a line may break.</summary>
    internal IEnumerable<string> HeadingParts
    {
        get
        {
            var groups = WithTwins.GroupBy(map => map.Detail, map => map.Heading).OrderBy(names => names.Key.Length > 0).ToList();
            foreach (var names in groups)
            {
                var end = names == groups[^1] ? "" : ";";
                string[] last = names.Key.Length == 0 ? [names.Last() + end] : [$"{names.Last()}:", names.Key + end];
                foreach (var part in names.SkipLast(1).Select(name => $"{name},").Concat(last))
                {
                    yield return part;
                }
            }
        }
    }

    internal bool LooksLike(MapPanel other) =>
        EdgeNames.Select(name => name.Text).ToHashSet().SetEquals(other.EdgeNames.Select(name => name.Text))
        && Outlines.LooksLike(other.Outlines);
}

/// <summary>Maps over the same axes. <c>Looks</c> has an entry for each kind of region.</summary>
internal sealed record MapRow(
    string Name, string Title, string Subtitle, Axis X, Axis Y, IReadOnlyList<RegionLook> Looks, IReadOnlyList<MapPanel> Panels)
{
    /// <summary>Straight white lines on every map, in fractions of the axes.</summary>
    internal IReadOnlyList<PointPx[]> Marks { get; init; } = [];

    /// <summary>Sentences after the legend, such as those about maps that are not drawn.</summary>
    internal IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>The looks that occur.</summary>
    internal IEnumerable<RegionLook> Legend => Panels.SelectMany(panel => panel.Outlines.Regions).Select(region => region.Kind)
        .Distinct().Order().Select(kind => Looks[kind]);

    /// <summary>Whether no map has more than one colour.</summary>
    internal bool IsFlat => Panels.All(map => FlatLookOf(map) is not null);

    /// <summary>What each map of a single colour shows.</summary>
    internal IEnumerable<string> FlatSentences => Sentences(Panels);

    /// <summary>Replaces each map of a single colour with a sentence, unless the title names it or no map would be left.</summary>
    internal MapRow WithoutFlatMaps()
    {
        List<MapPanel> flat = [.. Panels.Where(map => !map.IsInTitle && FlatLookOf(map) is not null)];
        return IsFlat ? this : this with { Panels = [.. Panels.Except(flat)], Notes = [.. Notes, .. Sentences(flat)] };
    }

    /// <summary>Maps that look the same become one, with all their names.</summary>
    internal MapRow Merged()
    {
        List<MapPanel> merged = [];
        foreach (var map in Panels)
        {
            var index = merged.FindIndex(map.LooksLike);
            if (index >= 0)
            {
                var first = merged[index];
                merged[index] = first with { Twins = [.. first.Twins, .. map.WithTwins], IsInTitle = first.IsInTitle || map.IsInTitle };
            }
            else
            {
                merged.Add(map);
            }
        }

        return this with { Panels = merged };
    }

    private RegionLook? FlatLookOf(MapPanel map) =>
        map.Outlines.Regions.Select(region => Looks[region.Kind]).Distinct().ToList() is [var only] ? only : null;

    private IEnumerable<string> Sentences(IEnumerable<MapPanel> maps) =>
        from map in maps
        let look = FlatLookOf(map)
        where look is not null
        group map by look into same
        let names = DisplayText.Listed(same.SelectMany(map => map.WithTwins).Select(map => map.Heading))
        select $"{names}: always {same.Key.Label}.";
}
