using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Checking;

namespace WalSweep.Analysis.Studies;

/// <summary>
/// A <see cref="LossStory"/> as lanes: a row for each node, and a column for each phase. Columns are equally wide, because the phases last
/// from no time at all to minutes.
/// </summary>
internal sealed class LossPicture(LossStory story) : IPicture
{
    public const string FileName = "lost-writes";

    private const double _nodePx = 54, _lanePx = 22, _stripPx = 17, _gapPx = 3, _wordPx = 46;

    /// <summary>In a narrower column, a heading is only the number of its step, which a note explains.</summary>
    private const double _leastColumnPx = 70;

    /// <summary>In a narrower column, a role may lose its word, so a legend explains the colours.</summary>
    private const double _wordyColumnPx = 105;

    /// <summary>By <see cref="NodeRole"/>.</summary>
    private static readonly string[] _roles = ["primary", "waits", "stale primary", "in sync", "behind", "rebuilt", "down"];

    private readonly List<Phase> _phases = story.Phases();

    public string Description =>
        string.Join(' ', story.Stories.Select(one => $"{one.Version.Label} {one.Result()}. {one.Reason()}").Prepend(story.Sequence.Text()));

    internal static Figure FigureOf(LossStory story) => new(FileName, story.Title, new LossPicture(story))
    {
        Subtitle = $"{story.Caption} {story.Remedy}",
        Note = story.Setting,
        WidthPx = 740,
    };

    public double Draw(ICanvas canvas, Room room)
    {
        // The first column. The others follow it.
        var column = new BoxPx(room.X + _nodePx, room.Y, (room.Width - _nodePx) / _phases.Count, _lanePx);
        var y = DrawHeadings(canvas, column);
        SortedSet<NodeRole> roles = [];
        foreach (var one in story.Stories)
        {
            var heading = TextStyle.Headline.In(one.LostWrites > 0 ? Theme.Worse : Theme.Better);
            y = heading.Wrap($"{one.Version.Label} {one.Result()}", room.Width).Draw(canvas, room.X, y + 8) + 4;
            List<List<NodeInPhase>> lanes = [.. Enumerable.Range(0, one.Nodes).Select(node => LaneOf(one, node))];
            var holders = lanes.FindAll(lane => lane.Exists(phase => phase.HoldsLost));
            foreach (var (node, lane) in lanes.Index())
            {
                roles.UnionWith(lane.Select(phase => phase.Role));
                TextStyle.Detail.Draw(canvas, new(room.X, y + (_lanePx / 2)), FormattableString.Invariant($"node {node}"));
                DrawLane(canvas, lane, column with { Y = y });
                DrawStrip(canvas, lane, column with { Y = y + _lanePx, Height = _stripPx }, isOnlyCopy: holders.Count == 1);
                y += _lanePx + _gapPx + (holders.Contains(lane) ? _stripPx : 0);
            }

            y = TextStyle.Detail.Wrap(one.Reason(), room.Width - _nodePx).Draw(canvas, column.X, y) + _gapPx;
        }

        var swatches = roles.Select(role => LegendItem.OfArea(_roles[(int)role], TimelineTheme.StyleOf(role)));
        y = new Legend(column.Width < _wordyColumnPx ? swatches : []).Draw(canvas, room.Below(y));
        var steps = string.Join(' ', _phases.Where(phase => phase.Step > 0).Select(phase => $"{phase.Step}: {phase.Heading}."));
        return TextStyle.Note.Wrap(column.Width < _leastColumnPx ? steps : "", room.Width).Draw(canvas, room.X, y);
    }

    /// <summary>The box of the phases from one up to another, given that of the first phase.</summary>
    private static BoxPx Span(BoxPx column, int from, int to) =>
        column with { X = column.X + (from * column.Width), Width = ((to - from) * column.Width) - 1 };

    private List<NodeInPhase> LaneOf(SequenceStory one, int node) =>
        [.. _phases.Zip(_phases.Skip(1), (phase, next) => one.In(phase, next, node)), one.AtEnd(node)];

    private (TextBlock Words, TextBlock When) HeadingOf(Phase phase, double columnPx)
    {
        if (columnPx < _leastColumnPx)
        {
            // A word may be wider than its column, so every other one stands higher.
            TextBlock brief = phase.Step > 0 ? new([$"{phase.Step}"], TextStyle.Strong) : new([phase.Heading], TextStyle.Note);
            return (brief, new(columnPx < _wordPx && _phases.IndexOf(phase) % 2 == 1 ? [""] : [], TextStyle.Note));
        }

        var (words, style) = phase.Step > 0 ? ($"{phase.Step}. {phase.Heading}", TextStyle.Strong) : (phase.Heading, TextStyle.Detail);
        var isAtOnce = _phases.TakeWhile(other => other != phase).Any(other => other.FromS == phase.FromS);
        var when = isAtOnce ? "at once" : $"at {NumberText.Duration(phase.FromS)}";
        return (style.Wrap(words, columnPx - 5), new(phase.FromS is 0 or double.PositiveInfinity ? [] : [when], TextStyle.Note));
    }

    /// <summary>Returns where the headings end.</summary>
    private double DrawHeadings(ICanvas canvas, BoxPx column)
    {
        var headings = _phases.ConvertAll(phase => HeadingOf(phase, column.Width));
        var bottomPx = column.Y + headings.Max(heading => heading.Words.HeightPx + heading.When.HeightPx);
        foreach (var (phase, (words, when)) in headings.Index())
        {
            var (x, topPx) = (column.X + (phase * column.Width), bottomPx - words.HeightPx - when.HeightPx);
            canvas.UprightLine(x, topPx, bottomPx + 4, "frame");
            words.Draw(canvas, x + _gapPx, topPx);
            when.Draw(canvas, x + _gapPx, topPx + words.HeightPx);
        }

        return bottomPx;
    }

    private static void DrawLane(ICanvas canvas, List<NodeInPhase> lane, BoxPx column)
    {
        for (int from = 0, to; from < lane.Count; from = to)
        {
            var (role, isCutOff, _) = lane[from];
            var nextChange = lane.FindIndex(from, phase => (phase.Role, phase.IsCutOff) != (role, isCutOff));
            to = nextChange >= 0 ? nextChange : lane.Count;
            var word = _roles[(int)role];
            var brief = role == NodeRole.StalePrimary ? "stale" : word;
            string[] words = isCutOff ? [$"{word}, cut off", $"{brief}, cut off", "cut off"] : [word, brief];
            canvas.Rectangle(Span(column, from, to), TimelineTheme.StyleOf(role));
            DrawFitting(canvas, Span(column, from, to), TextStyle.Detail, words);
        }
    }

    /// <summary>Marks the phases in which a node has the writes that get lost, and the phase in which it loses them.</summary>
    private static void DrawStrip(ICanvas canvas, List<NodeInPhase> lane, BoxPx column, bool isOnlyCopy)
    {
        var (from, to) = (lane.FindIndex(one => one.HoldsLost), lane.FindLastIndex(one => one.HoldsLost) + 1);
        if (from < 0)
        {
            return;
        }

        string[] words = isOnlyCopy ? ["only copy of these writes", "the only copy", "only copy"] : ["has these writes", "a copy"];
        canvas.Rectangle(Span(column, from, to), Theme.Worse);
        DrawFitting(canvas, Span(column, from, to), TextStyle.Strong.In($"on-{Theme.Worse}"), words);
        DrawFitting(canvas, Span(column, to, lane.Count), TextStyle.Strong.In(Theme.Worse), "× lost");
    }

    /// <summary>Draws the first of some texts that fits a box, if any does.</summary>
    private static void DrawFitting(ICanvas canvas, BoxPx box, TextStyle style, params string[] texts) =>
        style.Draw(canvas, new(box.X + _gapPx, box.Middle.Y), Array.Find(texts, text => style.WidthPx(text) <= box.Width - 4) ?? "");
}
