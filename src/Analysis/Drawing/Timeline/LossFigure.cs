using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Timeline;

/// <summary>
/// A <see cref="LossStory"/> as lanes: a row for each node, and a column for each phase. Columns are equally wide, because the phases last
/// from no time at all to minutes.
/// </summary>
internal sealed class LossFigure : Figure
{
    public const string FileName = "lost-writes";

    private const double _nodePx = 54, _lanePx = 22, _stripPx = 17, _gapPx = 3, _linePx = 15, _wordPx = 46;

    /// <summary>In a narrower column, a heading is only the number of its step, which the note explains.</summary>
    private const double _leastColumnPx = 70;

    /// <summary>In a narrower column, a role may lose its word, so a legend explains the colours.</summary>
    private const double _wordyColumnPx = 105;

    private static readonly (string Word, string Colour, int Percent)[] _roles =
    [
        ("primary", Palette.SkyBlue, 60), ("waits", Palette.SkyBlue, 20), ("stale primary", Palette.ReddishPurple, 50),
        ("in sync", Palette.BluishGreen, 25), ("behind", Palette.Yellow, 45), ("rebuilt", Palette.Orange, 55), ("down", Palette.Grey, 50),
    ];

    private readonly List<Phase> _phases;
    private readonly double _columnPx;

    public LossFigure(LossStory story, FigureShape shape)
        : this(
            story, shape == FigureShape.Wide ? (FileName, 740) : ($"{FileName}-narrow", 420), story.Title,
            $"{story.Caption} {story.Remedy}", story.Setting)
    {
    }

    public LossFigure(LossStory story, (string Name, double WidthPx) file, string title, string subtitle, string note)
        : base(file.Name, title, subtitle, file.WidthPx, mostTitleLines: 6, mostSubtitleLines: 9)
    {
        _phases = story.Phases();
        _columnPx = (InnerPx - _nodePx) / _phases.Count;
        var isBrief = _columnPx < _leastColumnPx;
        var headings = _phases.ConvertAll(phase => HeadingOf(phase, isBrief));
        var y = TopPx + (_linePx * headings.Max(lines => lines.Count));
        var headingBottomPx = y;
        List<Action<ICanvas>> parts = [canvas => DrawHeadings(canvas, headings, headingBottomPx)];
        var isShown = new bool[_roles.Length];
        foreach (var one in story.Stories)
        {
            y = AddPanel(parts, one, y + 8, isShown);
        }

        var results = story.Stories.Select(one => $"{one.Version.Label} {one.Result()}. {one.Reason()}");
        Description = string.Join(' ', results.Prepend(story.Sequence.Text()));
        var steps = string.Join(' ', _phases.Where(phase => phase.Step > 0).Select(phase => $"{phase.Step}: {phase.Heading}."));
        var roles = Enumerable.Range(0, _roles.Length).Where(role => isShown[role]);
        LegendItem[] legend = [.. roles.Select(role => LegendItem.OfArea(_roles[role].Word, StyleOf((NodeRole)role)))];
        Show(parts, y + 6, _columnPx < _wordyColumnPx ? [legend] : [], isBrief ? $"{steps} {note}".TrimEnd() : note);
    }

    public override string Description { get; }

    public override string StyleRules(bool isDark) =>
        string.Concat(Enumerable.Range(0, _roles.Length).Select(role => RuleOf((NodeRole)role, isDark)))
        + $$"""
        .ws .loss-strip{fill:{{Palette.VermillionText(isDark)}}}
        .ws .on-loss-strip{fill:{{Palette.Ground(isDark)}}}
        .ws .loss-none{fill:{{Palette.GreenLine(isDark)}}}

        """;

    private static string StyleOf(NodeRole role) => FormattableString.Invariant($"loss-role{(int)role}");

    private static string RuleOf(NodeRole role, bool isDark)
    {
        var (_, colour, percent) = _roles[(int)role];
        return $".ws .{StyleOf(role)}{{fill:{Theme.OnGround(colour, percent * (isDark ? 3 : 4) / 4, isDark)}}}\n";
    }

    private double LeftOf(int phase) => MarginPx + _nodePx + (phase * _columnPx);

    private List<(string Text, string Style)> HeadingOf(Phase phase, bool isBrief)
    {
        if (isBrief)
        {
            // A word may be wider than its column, so every other one stands higher.
            var heading = phase.Step > 0 ? ($"{phase.Step}", "strong") : (phase.Heading, "note");
            return _columnPx < _wordPx && _phases.IndexOf(phase) % 2 == 1 ? [heading, ("", "note")] : [heading];
        }

        var (words, style) = phase.Step > 0 ? ($"{phase.Step}. {phase.Heading}", "strong") : (phase.Heading, "detail");
        var lines = DisplayText.Wrap(words, _columnPx - 4, Theme.DetailSizePx * DisplayText.BoldFactor, 5)
            .ConvertAll(line => (line, style));
        var isAtOnce = _phases.TakeWhile(other => other != phase).Any(other => other.FromS == phase.FromS);
        var when = isAtOnce ? "at once" : $"at {NumberText.Duration(phase.FromS)}";
        lines.AddRange(phase.FromS is 0 or double.PositiveInfinity ? [] : [(when, "note")]);
        return lines;
    }

    private void DrawHeadings(ICanvas canvas, List<List<(string Text, string Style)>> headings, double bottomPx)
    {
        foreach (var (phase, lines) in headings.Index())
        {
            canvas.Line([new(LeftOf(phase), bottomPx - (_linePx * lines.Count)), new(LeftOf(phase), bottomPx + 4)], "frame");
            for (var line = 0; line < lines.Count; line++)
            {
                var (text, style) = lines[line];
                if (text.Length > 0)
                {
                    canvas.Text(new(LeftOf(phase) + 3, bottomPx - 3 - (_linePx * (lines.Count - 1 - line))), text, style);
                }
            }
        }
    }

    /// <returns>Where the panel ends.</returns>
    private double AddPanel(List<Action<ICanvas>> parts, SequenceStory story, double topPx, bool[] isShown)
    {
        var heading = DisplayText.Wrap(
            DisplayText.Clean($"{story.Version.Label} {story.Result()}"), InnerPx, Theme.HeadlineSizePx * DisplayText.BoldFactor, 2);
        var y = topPx + 4 + (18 * heading.Count);
        parts.Add(canvas =>
        {
            var baseline = topPx + 14;
            DrawLines(canvas, heading, story.LostWrites > 0 ? "headline loss-strip" : "headline loss-none", MarginPx, 18, ref baseline);
        });
        List<NodeInPhase> LaneOf(int node)
        {
            List<NodeInPhase> lane = [];
            for (var next = 1; next < _phases.Count; next++)
            {
                lane.Add(story.In(_phases[next - 1], _phases[next], node));
            }

            lane.Add(story.AtEnd(node));
            return lane;
        }

        List<List<NodeInPhase>> lanes = [.. Enumerable.Range(0, story.Nodes).Select(LaneOf)];
        var holders = lanes.FindAll(lane => lane.Exists(one => one.HoldsLost));
        foreach (var (node, lane) in lanes.Index())
        {
            var laneTopPx = y;
            lane.ForEach(phase => isShown[(int)phase.Role] = true);
            parts.Add(canvas => DrawLane(canvas, node, lane, laneTopPx));
            parts.Add(canvas => DrawStrip(canvas, lane, laneTopPx + _lanePx, isOnlyCopy: holders.Count == 1));
            y += _lanePx + _gapPx + (holders.Contains(lane) ? _stripPx : 0);
        }

        var (reason, reasonTopPx) = (DisplayText.Wrap(story.Reason(), InnerPx - _nodePx, Theme.DetailSizePx, 5), y);
        parts.Add(canvas =>
        {
            var baseline = reasonTopPx + 12;
            DrawLines(canvas, reason, "detail", LeftOf(0), _linePx, ref baseline);
        });
        return y + (_linePx * reason.Count) + 2;
    }

    private void DrawLane(ICanvas canvas, int node, List<NodeInPhase> lane, double topPx)
    {
        canvas.Text(new(MarginPx, topPx + 15), FormattableString.Invariant($"node {node}"), "detail");
        for (int from = 0, to; from < lane.Count; from = to)
        {
            var (role, isCutOff, _) = lane[from];
            var nextChange = lane.FindIndex(from, phase => (phase.Role, phase.IsCutOff) != (role, isCutOff));
            to = nextChange >= 0 ? nextChange : lane.Count;
            var box = new BoxPx(LeftOf(from), topPx, LeftOf(to) - LeftOf(from) - 1, _lanePx);
            var word = _roles[(int)role].Word;
            canvas.Rectangle(box, StyleOf(role));
            var brief = role == NodeRole.StalePrimary ? "stale" : word;
            DrawFitting(canvas, box, "detail", isCutOff ? [$"{word}, cut off", $"{brief}, cut off", "cut off"] : [word, brief]);
        }
    }

    /// <summary>Marks the phases in which a node has the writes that get lost, and the phase in which it loses them.</summary>
    private void DrawStrip(ICanvas canvas, List<NodeInPhase> lane, double topPx, bool isOnlyCopy)
    {
        var (from, to) = (lane.FindIndex(one => one.HoldsLost), lane.FindLastIndex(one => one.HoldsLost) + 1);
        if (from < 0)
        {
            return;
        }

        var box = new BoxPx(LeftOf(from), topPx, LeftOf(to) - LeftOf(from) - 1, _stripPx);
        canvas.Rectangle(box, "loss-strip");
        string[] words = isOnlyCopy ? ["only copy of these writes", "the only copy", "only copy"] : ["has these writes", "a copy"];
        DrawFitting(canvas, box, "strong on-loss-strip", words);
        if (to < lane.Count)
        {
            var rest = box with { X = LeftOf(to), Width = LeftOf(lane.Count) - LeftOf(to) };
            DrawFitting(canvas, rest, "strong loss-strip", "× lost");
        }
    }

    /// <summary>Draws the first of some texts that fits a box, if any does.</summary>
    private static void DrawFitting(ICanvas canvas, BoxPx box, string style, params string[] texts)
    {
        var sizePx = Theme.DetailSizePx * (style.StartsWith("strong", StringComparison.Ordinal) ? DisplayText.BoldFactor : 1);
        if (texts.FirstOrDefault(text => DisplayText.WidthPx(text, sizePx) <= box.Width - 4) is { } fitting)
        {
            canvas.Text(new(box.X + 3, box.Middle.Y + 4), fitting, style);
        }
    }
}
