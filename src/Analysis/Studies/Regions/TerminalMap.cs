using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Studies;

/// <summary>The map of the report's slide, in characters.</summary>
internal static class TerminalMap
{
    private const int _rows = 8, _mostColumns = 22, _leastColumns = 10;

    /// <summary>A character shows the commonest region among so many places along each of its sides.</summary>
    private const int _placesOnSide = 9;

    private const string _gap = "   ", _plainColour = "\e[0m";

    /// <summary>By <see cref="OutcomeRegion"/>. The colours are the page's blue, sand and red in the palette of 256.</summary>
    private static readonly (char Letter, string Colour)[] _looks = [('█', "\e[38;5;32m"), ('░', "\e[38;5;179m"), ('x', "\e[38;5;161m")];

    /// <summary>
    /// Empty if the sweep has no map. Panels that do not fit side by side go below each other. The lines have no control characters
    /// except those of <paramref name="hasColour"/>, so they need no escaping.
    /// </summary>
    internal static List<string> Lines(SweepFindings findings, int width, bool hasColour)
    {
        if (findings.RegionMap is not { } map)
        {
            return [];
        }

        var (x, y, panels) = (map.X, map.Y, map.OnSlide.Panels);
        var (from, to) = (x.Text(x.Min), x.Text(x.Max));
        var (bottom, top) = (y.Text(y.Min), y.Text(y.Max));
        var endsLength = Math.Max(bottom.Length, top.Length);

        // A long name of the vertical axis would take the room of the panels.
        var nameOfY = y.Column == VolumeParameters.WriteRate.Column ? "writes" : OutcomeMap.NameOf(y);
        var hasNameOfY = nameOfY.Length <= Math.Max(_leastColumns, endsLength);
        var corner = hasNameOfY ? nameOfY : "";
        var margin = Math.Max(corner.Length, endsLength);
        var (beside, columns) = Fit(panels.Count, width - margin, leastColumns: Math.Max(_leastColumns, from.Length + 1 + to.Length));
        var hasNameOfX = from.Length + OutcomeMap.NameOf(x).Length + to.Length + 2 <= columns;
        var below = from + Centred(hasNameOfX ? OutcomeMap.NameOf(x) : "", columns - from.Length - to.Length) + to;
        var drawn = panels.ConvertAll(panel => (Heading: Heading(panel.Version.Label, columns), Rows: RowsOf(panel, columns)));
        List<string> lines = [];
        foreach (var band in drawn.Chunk(beside))
        {
            void Add(string left, IEnumerable<string> parts) => lines.Add(string.Join(_gap, parts.Prepend(left)).TrimEnd());
            Add(corner.PadRight(margin), band.Select(panel => panel.Heading));
            for (var row = 0; row < _rows; row++)
            {
                var end = row switch { 0 => top, _rows - 1 => bottom, _ => "" };
                Add(end.PadLeft(margin), band.Select(panel => Painted(panel.Rows[row], hasColour)));
            }

            Add(new(' ', margin), band.Select(_ => below));
        }

        string?[] axes = [hasNameOfX ? null : $"across: {OutcomeMap.NameOf(x)}", hasNameOfY ? null : $"up: {OutcomeMap.NameOf(y)}"];
        var regions = drawn.SelectMany(panel => panel.Rows).SelectMany(row => row).ToHashSet();
        var meaningOfX = map.IsRedMixed && regions.Contains(OutcomeRegion.NeverRecovers) ? "x: over one in five" : null;
        List<string> conditions = [.. Conditions(findings, map).Concat(axes).Append(meaningOfX).OfType<string>()];
        lines.AddRange(Legend(regions.OrderBy(region => (region is null, region)), map.WhyBlank, conditions, width, hasColour));
        return lines.ConvertAll(line => line.Replace('\u00a0', ' '));
    }

    /// <summary>How many panels stand side by side, and the columns of each.</summary>
    private static (int Beside, int Columns) Fit(int panels, int room, int leastColumns)
    {
        int ColumnsOf(int beside) => Math.Min(_mostColumns, (room / beside) - _gap.Length);

        var beside = panels;
        while (beside > 1 && ColumnsOf(beside) < leastColumns)
        {
            beside = (beside + 1) / 2;
        }

        return (beside, Math.Max(leastColumns, ColumnsOf(beside)));
    }

    private static string Centred(string text, int length) => text.PadLeft((length + text.Length) / 2).PadRight(length);

    private static string Heading(string label, int columns)
    {
        var clean = DisplayText.Clean(label);
        var kept = string.Concat(clean.EnumerateRunes().Take(columns - 1));
        return (clean.EnumerateRunes().Count() > columns ? $"{kept}…" : clean).PadRight(columns);
    }

    /// <summary>From the top down. Of regions that cover as much of a character, the worse one wins.</summary>
    private static List<OutcomeRegion?[]> RowsOf(RegionPanel panel, int columns)
    {
        double[] within = [.. Enumerable.Range(0, _placesOnSide).Select(place => (place + 0.5) / _placesOnSide)];
        OutcomeRegion? RegionOf(int column, int row) => within
            .SelectMany(_ => within, (across, up) => panel.RegionAt((column + across) / columns, (row + up) / _rows))
            .GroupBy(region => region).MaxBy(same => (same.Count(), same.Key))!.Key;
        OutcomeRegion?[] RowAt(int row) => [.. Enumerable.Range(0, columns).Select(column => RegionOf(column, row))];
        return [.. Enumerable.Range(0, _rows).Reverse().Select(RowAt)];
    }

    private static string Painted(OutcomeRegion?[] regions, bool hasColour)
    {
        var text = new StringBuilder();
        foreach (var (column, region) in regions.Index())
        {
            var (letter, colour) = region is { } known ? _looks[(int)known] : (' ', "");
            var startsRun = column == 0 || region != regions[column - 1];
            text.Append(hasColour && startsRun ? colour : "").Append(letter);
        }

        return text.Append(hasColour ? _plainColour : "").ToString();
    }

    /// <summary>Which part of the sweep the map shows.</summary>
    private static string?[] Conditions(SweepFindings findings, RegionMap map) =>
    [
        RegionSection.OmitsLaterRebuilds(findings) ? "first recovery only" : null,
        map.OnSlide.Retention is { } retention ? $"with {retention.Words}" : null,
        map.Mode is { } mode ? $"under {Spelling.Of(mode)}" : null,
        map.Mode is null && findings.Config.Durability.Modes.Count > 1 ? "all durability modes together" : null,
        map is { Source: MapSource.Cluster, OwnValues: "" } ? "one typical cluster" : null,
        map.OwnValues.Length > 0 ? $"what if: the config has {map.OwnValues}" : null,
        map.IsCoarse ? "coarse: raise --count" : null,
    ];

    private static List<string> Legend(
        IEnumerable<OutcomeRegion?> regions, string whyBlank, List<string> conditions, int width, bool hasColour)
    {
        string EntryOf(OutcomeRegion? region, bool isPainted) =>
            region is { } known ? $"{Painted([known], isPainted)} {OutcomeRegions.NameOf(known)}" : $"blank: {whyBlank}";
        var entries = regions.Select(region => (Text: EntryOf(region, hasColour), EntryOf(region, isPainted: false).Length)).ToList();
        var remark = conditions.Count == 0 ? [] : TerminalLayout.Wrap($"({string.Join(", ", conditions)})", width);
        List<string> lines = [];
        var used = 0;
        foreach (var (text, length) in entries.Concat(remark.Select(line => (line, line.Length))))
        {
            if (lines.Count > 0 && used + _gap.Length + length <= width)
            {
                (lines[^1], used) = (lines[^1] + _gap + text, used + _gap.Length + length);
            }
            else
            {
                lines.Add(text);
                used = length;
            }
        }

        return lines;
    }
}
