using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;

namespace WalSweep.Questions.Goals;

/// <summary>A chart for each goal: its measure against the key, with a curve for each row, the goal's line and the crossings.</summary>
internal sealed class GoalChart
{
    /// <summary>How many times an axis reaches beyond the values that it must show.</summary>
    private const double _keyMargin = 10, _timeMargin = 10, _shareMargin = 4;

    /// <summary>The part of its axis that a share gets beyond each end, so that the frame hides no curve.</summary>
    private const double _sharePadding = 0.03;

    private const int _goalStyle = 6;

    private readonly GoalAnswer _answer;
    private readonly List<GoalRow> _rows;
    private readonly Axis _key;

    /// <summary>The curves take a few more trials.</summary>
    public GoalChart(GoalAnswer answer)
    {
        (_answer, _rows) = (answer, answer.Rows.FindAll(row => row.HasCurve));
        var setting = answer.Question.Setting;
        static bool IsDrawn(double value) => value is > 0 and < double.PositiveInfinity;
        var valid = _rows[0].Search.Values.Select(value => value.Number).Where(IsDrawn).ToList();
        var marked = _rows.SelectMany(row => row.Search.Edges);
        var (least, most) = answer.Sweep.Specs.Support(setting);
        var around = marked.Select(value => value.Number).Where(IsDrawn).DefaultIfEmpty(Math.Sqrt(least * most)).Where(IsDrawn).ToList();
        var low = Math.Max(valid.DefaultIfEmpty(1).Min(), around.DefaultIfEmpty(0).Min() / _keyMargin);
        var high = Math.Min(valid.DefaultIfEmpty(1).Max(), around.DefaultIfEmpty(double.PositiveInfinity).Max() * _keyMargin);
        var unit = setting.Unit == UnitKind.ByteRate ? AxisUnit.BytesPerSecond : MapPlan.UnitOf(setting.Unit);
        var isInBytes = Quantity.TryParse(_rows[0].Search.Values[0].Text, UnitKind.ByteRate, out _);
        _key = new Axis(setting.Column, setting.Key, unit, AxisScale.Logarithmic, low, Math.Max(high, 2 * low), 1)
            .InEntriesOf(isInBytes ? MapPlan.EntryBytesOf(setting, answer.Sweep.Specs, []) : null);
        Charts = answer.Question.Goals.ConvertAll(ChartOf);
    }

    /// <summary>It is about V2 if that has an edge, or else about the newest version that has one.</summary>
    public string Title
    {
        get
        {
            var key = _answer.Question.Setting.Key;
            var row = _rows.Where(row => row.IsMet && row.Kind != GoalRowKind.SharedLink)
                .OrderBy(row => row.Search.Edges.Count > 0).ThenBy(row => row.Version == ProtocolVersion.V2)
                .ThenBy(row => row.Kind == GoalRowKind.Version).LastOrDefault();
            return row switch
            {
                null when _rows.Exists(one => one.AvoidsHarm) => $"{_answer.Title} Every value of {key} that is enough does harm.",
                null => $"{_answer.Title} No value of {key} is enough.",
                { Search.Edges: [] } => $"{_answer.Title} Any {key} will do for {row.Name}{row.Proviso}.",
                _ => $"{_answer.Title} {row.Name} needs {key} {row.Answer}.",
            };
        }
    }

    public string Origin => $"Each curve uses {NumberText.Counted(_rows[0].Search.Trials.ScanSize, "scenario")}, and a crossing "
        + $"{NumberText.Count(_answer.Scenarios)}."
        + (_answer.Question.Goals.TrueForAll(goal => goal.Measure.IsShare) ? "" : " A curve along the top is off the scale.");

    public List<CurvePicture> Charts { get; }

    public IPicture Picture => new PictureRow(Charts, new(Charts[0].Curves.Select(curve => curve.InLegend(curve.Label))));

    private CurvePicture ChartOf(Goal goal)
    {
        var axis = AxisOf(goal);
        var line = new Guide(Math.Clamp(goal.Limit, axis.Min, axis.Max), $"{VersionTheme.StyleOf(_goalStyle)} solid thin")
        {
            Label = $"goal: {goal.LimitText}",
            LabelStyle = TextStyle.Label.In(VersionTheme.FillOf(_goalStyle)),
            IsLabelledAtEnd = true,
        };
        var curves = _rows.ConvertAll(row => CurveOf(row, goal, axis));
        IEnumerable<CurveDot> CrossingsOf(GoalRow row, Series curve) =>
            from point in curve.Points
            where row.IsMet && row.Search.Edges.Any(edge => edge.Number == point.X)
            select new CurveDot(point.X, point.Y, Label: "") { Style = VersionTheme.FillOf(curve.Style) };
        List<CurveDot> crossings = [.. _rows.Zip(curves, CrossingsOf).SelectMany(dots => dots)];
        var panel = new Panel(new(_key), goal.Measure.IsShare ? ChartAxis.InPercent(axis) : new(axis)) { HasGrid = true };
        var uprights = crossings.Select(dot => new Guide(dot.X, "edge", IsUpright: true));
        return new(panel, curves) { Dots = crossings, Guides = [.. uprights, line] };
    }

    private bool IsOnAxis(double value) => value >= _key.Min && value <= _key.Max;

    /// <summary>It has the goal, and the number of each row.</summary>
    private Axis AxisOf(Goal goal)
    {
        var (key, heading, _, unit, _) = goal.Measure;
        var values = _rows.Select(row => row.WorstIn(goal.Measure)).Append(goal.Limit).Where(double.IsFinite).ToList();
        if (goal.Measure.IsShare)
        {
            var reach = goal.Measure.IsMoreBetter || values.Max() == 0 ? 1 : Math.Min(1, _shareMargin * values.Max());
            return new(key, heading, unit, AxisScale.Linear, -_sharePadding * reach, (1 + _sharePadding) * reach, 1);
        }

        var positive = values.Where(value => value > 0).DefaultIfEmpty(1).ToList();
        var low = Math.Min(positive.Min() / 2, positive[^1] / _timeMargin);
        var high = Math.Max(positive.Max() * 2, positive[^1] * _timeMargin);
        return new(key, heading, unit, AxisScale.Logarithmic, low, high, 1);
    }

    private Series CurveOf(GoalRow row, Goal goal, Axis axis)
    {
        var (search, trials) = (row.Search, row.Search.Trials);

        // The failing neighbour of an edge shows whether the curve jumps there.
        var ends = search.Ranges.SelectMany(range => new[] { range.First - 1, range.Last + 1 });
        List<SettingChange> nearEdges = [.. search.Edges, .. ends.Select(search.Values.ElementAtOrDefault).OfType<SettingChange>()];
        ChartPoint PointOf(SettingChange value)
        {
            var measured = trials.RowOf(value, nearEdges.Contains(value) ? trials.Full : GoalTrials.Scan)[goal.Measure];
            var y = double.IsNaN(measured) ? axis.Max : Math.Clamp(measured, axis.Min, axis.Max);
            return new(value.Number, y);
        }

        var drawn = search.Values.FindAll(value => IsOnAxis(value.Number));
        var values = drawn.Intersect([.. search.Grid, .. nearEdges, .. drawn.Take(1), .. drawn.TakeLast(1)]);
        var style = VersionTheme.IndexOf(row.Version, _answer.Sweep.Protocols);

        // A version keeps its colour in all its rows. Older versions are wider, so that they show beneath an equal curve.
        var newer = _answer.Sweep.Protocols.SkipWhile(version => version != row.Version).Skip(1).Except([ProtocolVersion.V2Recommended]);
        var dashes = row.Kind == GoalRowKind.Version ? "solid" : "dashed";
        var line = $"{VersionTheme.StyleOf(style)} width{Math.Min(2, newer.Count())} {dashes}";
        var why = row is { AvoidsHarm: true, IsMet: true } ? ", to avoid harm" : "";
        return new($"{row.Name}: {row.Answer}{why}", style, [.. values.Select(PointOf)]) { LineStyle = line };
    }
}
