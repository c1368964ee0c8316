using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>
/// Draws an <see cref="EstimateTable"/>: its keys, a panel of bars for each estimate, and its remarks. Bars start at 0, and have their
/// number at the end. Columns that do not fit the width continue below, under the same keys.
/// </summary>
internal sealed class EstimateChart
{
    private const double _linePx = 14, _gapPx = 12, _labelGapPx = 4, _toBaselinePx = 4.2, _widestNamePx = 190, _shortestBarPx = 34;
    private const double _shortestPairPx = 22;

    /// <summary>A heading keeps this far from the next, because some fonts are wider than our estimate.</summary>
    private const double _headingGapPx = 10;

    private const double _boldPx = Theme.DetailSizePx * DisplayText.BoldFactor;

    /// <summary>The space between two groups, and the thickness of a bar, in rows.</summary>
    private const double _groupGap = 0.4, _thickness = 0.72;

    /// <summary>A row's height on a page, and how many times the height of its text it may take on a slide.</summary>
    private const double _usualRowPx = 18, _mostStretch = 3;

    private const int _mostHeadingLines = 3, _mostNameLines = 2;

    private readonly EstimateTable _table;
    private readonly List<int> _keys;
    private readonly List<ProtocolVersion> _versions;
    private readonly double[] _widthsPx;
    private readonly List<List<int>> _blocks = [[]];

    /// <summary>How many rows lie above the middle of each row.</summary>
    private readonly List<double> _middles = [];

    private readonly double _rowPx, _headingPx;

    /// <summary>Rows with two bars would run into each other, so a line separates them.</summary>
    private readonly bool _hasPairs;

    /// <summary>With a height, the rows stretch to fill it. The chart is taller if they need more.</summary>
    public EstimateChart(EstimateTable table, double widthPx, double? heightPx = null)
    {
        _table = table;
        _keys = table.Shown(ColumnRole.Key);
        _versions = [.. table.Rows.Select(row => row.Version).OfType<ProtocolVersion>().Distinct()];
        _hasPairs = table.Rows.Any(row => row.Cells.Any(cell => cell.Baseline is not null));
        _widthsPx = [.. table.Columns.Select((column, index) => column.Heading is null ? 0 : LeastWidthOf(index))];
        PlaceColumns(widthPx + _gapPx);
        var firstMiddle = _hasPairs ? (1 + _groupGap) / 2 : 0.5;
        for (var row = 0; row < table.Rows.Count; row++)
        {
            _middles.Add(row == 0 ? firstMiddle : _middles[^1] + 1 + (Repeats(row, _keys[0]) ? 0 : _groupGap));
        }

        _headingPx = _labelGapPx + (_linePx * Enumerable.Range(0, _widthsPx.Length).Max(column => HeadingOf(column).Count));
        List<int> names = [.. _keys, .. table.Shown(ColumnRole.Remark)];
        int LineCount(EstimateRow row, int column) => LinesOf(row, column).Count + (row.Cells[column].Note is null ? 0 : 1);
        var leastRowPx = _linePx * table.Rows.Max(row => names.Max(column => LineCount(row, column)));
        var fillingPx = ((heightPx / _blocks.Count) - _headingPx - _gapPx) / HeightInRows;
        _rowPx = Math.Max(leastRowPx, Math.Min(fillingPx ?? _usualRowPx, _mostStretch * leastRowPx));
    }

    public double HeightPx => _blocks.Count * BlockPx;

    public bool FitsWidth => _blocks.Count == 1;

    private double HeightInRows => _middles[^1] + 0.5;

    private double BlockPx => _headingPx + (HeightInRows * _rowPx) + _gapPx;

    public static string StyleRules(bool isDark) => VersionTheme.Rules(isDark) + $$"""
        .ws .neutral{fill:{{Palette.Hatch(isDark)}}}
        .ws .better{fill:{{Palette.GreenLine(isDark)}}}
        .ws .worse{fill:{{Palette.VermillionText(isDark)}}}

        """;

    public void Draw(ICanvas canvas, double topPx)
    {
        foreach (var block in _blocks)
        {
            var box = new BoxPx(Figure.MarginPx, topPx + _headingPx, 0, HeightInRows * _rowPx);
            foreach (var column in _keys.Concat(block))
            {
                DrawColumn(canvas, column, box with { Width = _widthsPx[column] - _gapPx });
                box = box with { X = box.X + _widthsPx[column] };
            }

            if (_hasPairs)
            {
                DrawLinesAboveRows(canvas, box.Y, rightPx: box.X - _gapPx);
            }

            if (block.Count == 0)
            {
                canvas.Text(new(box.X, box.Middle.Y + _toBaselinePx), EstimateTable.NothingMoves, "detail");
            }

            topPx += BlockPx;
        }
    }

    private static double WidthOf(string text) => DisplayText.WidthPx(text, Theme.DetailSizePx);

    private static double LabelPx(EstimateCell cell) =>
        cell.Baseline is null ? WidthOf(cell.Text) : Math.Max(DisplayText.WidthPx(cell.Text, _boldPx), WidthOf(cell.Baseline.Text));

    private bool HasBars(int column) => _table.Columns[column].Role == ColumnRole.Estimate;

    private double SizeOf(int column) => column == _keys[0] ? _boldPx : Theme.DetailSizePx;

    private List<string> HeadingOf(int column) =>
        DisplayText.Wrap(_table.Columns[column].Heading ?? "", _widthsPx[column] - _headingGapPx, _boldPx, _mostHeadingLines);

    private List<string> LinesOf(EstimateRow row, int column) =>
        DisplayText.Wrap(DisplayText.Clean(row.Cells[column].Text), _widthsPx[column] - _labelGapPx, SizeOf(column), _mostNameLines);

    /// <summary>Whether a key and those before it are as in the row above.</summary>
    private bool Repeats(int row, int key) => row > 0 && _keys.Contains(key)
        && _keys.TrueForAll(other => other > key || _table.Rows[row].Cells[other] == _table.Rows[row - 1].Cells[other]);

    private double LeastWidthOf(int column)
    {
        double OfName(EstimateCell cell) =>
            Math.Max(WidthOf(cell.Note ?? ""), Math.Min(_widestNamePx, DisplayText.WidthPx(cell.Text, SizeOf(column))));
        double OfBar(EstimateCell cell) => _labelGapPx + cell switch
        {
            { Baseline: not null } => _shortestPairPx + LabelPx(cell),
            { EndlessText: { } endless } => WidthOf(endless),
            _ when _hasPairs => LabelPx(cell),
            _ => _shortestBarPx + LabelPx(cell),
        };
        var cellsPx = _table.Rows.Max(row => HasBars(column) ? OfBar(row.Cells[column]) : OfName(row.Cells[column]));
        var wordPx = _table.Columns[column].Heading!.Split(' ').Max(word => DisplayText.WidthPx(word, _boldPx));
        return Math.Max(cellsPx, wordPx) + _gapPx;
    }

    /// <summary>Fills each block with as many columns as fit, and shares what is left among its panels.</summary>
    private void PlaceColumns(double widthPx)
    {
        const double MostForKeys = 0.7;
        double Sum(List<int> columns) => columns.Sum(column => _widthsPx[column]);
        var squeeze = Math.Min(1, MostForKeys * widthPx / Sum(_keys));
        _keys.ForEach(key => _widthsPx[key] *= squeeze);
        var roomPx = widthPx - Sum(_keys);
        foreach (var column in _table.Shown(ColumnRole.Estimate).Concat(_table.Shown(ColumnRole.Remark)))
        {
            _widthsPx[column] = Math.Min(_widthsPx[column], roomPx);
            if (Sum(_blocks[^1]) + _widthsPx[column] > roomPx)
            {
                _blocks.Add([]);
            }

            _blocks[^1].Add(column);
        }

        foreach (var block in _blocks)
        {
            var panels = block.FindAll(HasBars);
            var sparePx = roomPx - Sum(block);
            panels.ForEach(column => _widthsPx[column] += sparePx / panels.Count);
        }
    }

    private void DrawLinesAboveRows(ICanvas canvas, double topPx, double rightPx)
    {
        foreach (var middle in _middles)
        {
            var y = topPx + ((middle - _middles[0]) * _rowPx);
            canvas.Line([new(Figure.MarginPx, y), new(rightPx, y)], Theme.GridStyle);
        }
    }

    private void DrawColumn(ICanvas canvas, int column, BoxPx box)
    {
        var heading = HeadingOf(column);
        var y = box.Y - _labelGapPx - (_linePx * (heading.Count - 1));
        Figure.DrawLines(canvas, heading, "strong", box.X, _linePx, ref y);
        if (HasBars(column))
        {
            DrawPanel(canvas, column, box);
            return;
        }

        for (var row = 0; row < _table.Rows.Count; row++)
        {
            var lines = Repeats(row, column) ? [] : LinesOf(_table.Rows[row], column);
            string[] note = _table.Rows[row].Cells[column].Note is { } text ? [text] : [];
            y = box.Y + (_middles[row] * _rowPx) + _toBaselinePx - (_linePx * (lines.Count + note.Length - 1) / 2);
            Figure.DrawLines(canvas, lines, column == _keys[0] ? "strong" : "detail", box.X, _linePx, ref y);
            Figure.DrawLines(canvas, note, "note", box.X, _linePx, ref y);
        }
    }

    private void DrawPanel(ICanvas canvas, int column, BoxPx box)
    {
        var finite = _table.Rows.Select(row => row.Cells[column]).Where(cell => double.IsFinite(cell.Value)).ToList();
        var largest = finite.Select(cell => cell.Value).Append(double.Epsilon).Max();

        // Among pairs, a single cell is only words.
        var withBars = _table.Rows.Select(row => row.Cells[column]).Where(cell => !_hasPairs || cell.Baseline is not null);
        var longestPx = box.Width - _labelGapPx - withBars.Select(LabelPx).Append(0).Max();
        if (!_hasPairs)
        {
            canvas.Line([new(box.X, box.Y), new(box.X, box.Bottom)], "frame");
        }

        foreach (var (index, row) in _table.Rows.Index())
        {
            var cell = row.Cells[column];
            var room = box with { Y = box.Y + ((_middles[index] - (_thickness / 2)) * _rowPx), Height = _thickness * _rowPx };
            var fill = VersionTheme.FillOf(row.Version is null ? 0 : VersionTheme.IndexOf(row.Version, _versions));
            canvas.BeginGroup("estimate", row.Version?.Name);
            if (cell.Baseline is null)
            {
                DrawBar(canvas, cell, room, longestPx * (cell.Value / largest), fill);
            }
            else
            {
                DrawPair(canvas, cell, room with { Width = longestPx });
            }

            canvas.EndGroup();
        }
    }

    /// <summary>The value lies above its baseline, as a name does above its note.</summary>
    private void DrawPair(ICanvas canvas, EstimateCell cell, BoxPx room)
    {
        const double StubPx = 1.5, SeamPx = 1, ThickestPx = 18;
        var largest = cell.FullScale ?? Math.Max(cell.Value, cell.Baseline!.Value);
        var heightPx = Math.Min(ThickestPx, (_rowPx / 2) - SeamPx);
        void Draw(EstimateCell side, double topPx, Impact impact)
        {
            var lengthPx = side.Value == largest ? room.Width : Math.Max(StubPx, room.Width * side.Value / largest);
            var bar = new BoxPx(room.X, topPx, lengthPx, heightPx);
            var (fill, font) = impact switch
            {
                Impact.Better => ("better", "strong better"),
                Impact.Worse => ("worse", "strong worse"),
                _ => ("neutral", "detail"),
            };
            canvas.Rectangle(bar, fill);
            canvas.Text(new(bar.Right + _labelGapPx, bar.Middle.Y + _toBaselinePx), side.Text, font);
        }

        Draw(cell, room.Middle.Y - SeamPx - heightPx, cell.Impact);
        Draw(cell.Baseline!, room.Middle.Y + SeamPx, Impact.Unclear);
    }

    private static void DrawBar(ICanvas canvas, EstimateCell cell, BoxPx room, double lengthPx, string fill)
    {
        var label = new PointPx(room.X + _labelGapPx, room.Middle.Y + _toBaselinePx);
        if (cell.EndlessText is not null)
        {
            canvas.Rectangle(room, "neutral");
        }
        else if (lengthPx > 0)
        {
            canvas.Rectangle(room with { Width = lengthPx }, fill, cell.Detail);
            label = label with { X = label.X + lengthPx };
        }

        canvas.Text(label, cell.EndlessText ?? cell.Text, "detail");
    }
}
