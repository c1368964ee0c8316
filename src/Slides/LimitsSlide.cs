using SkiaSharp;
using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Reports;
using WalSweep.Analysis.Text;

namespace WalSweep.Slides;

/// <summary>V2's limits, a row each: one saving, one cost and the verdict.</summary>
internal sealed class LimitsSlide
{
    /// <summary>Where the columns begin, from the left margin, and where the last one ends.</summary>
    private const float _affectsPx = 420, _savesPx = 570, _costsPx = 1045, _verdictPx = 1520, _endPx = Slide.WidthPx - (2 * Slide.MarginPx);

    private const float _gapPx = 24, _longestBarPx = 400, _shortestBarPx = 4, _headingPx = 56, _tallestRowPx = 130;

    /// <summary>Parts of a row's height: its text, each of its bars, and where the first bar begins.</summary>
    private const float _textPart = 0.33f, _barPart = 0.14f, _barsAt = 0.55f;

    private const float _barGapPx = 4, _thinRulePx = 1, _thickRulePx = 2;

    private static readonly SKColor _better = SKColor.Parse(Palette.GreenLine(isDark: false));
    private static readonly SKColor _worse = SKColor.Parse(Palette.VermillionText(isDark: false));
    private static readonly SKColor _baseline = SKColor.Parse(Palette.Hatch(isDark: false));

    private readonly SKCanvas _canvas;
    private readonly float _rowPx;
    private readonly SlideText _text, _muted;

    private LimitsSlide(SKCanvas canvas, float rowPx)
    {
        _canvas = canvas;
        _rowPx = rowPx;
        _text = SlideTheme.Text with { SizePx = Math.Min(SlideTheme.TextSizePx, MathF.Floor(_textPart * rowPx)) };
        _muted = _text with { Colour = SlideTheme.Origin.Colour };
    }

    internal static Slide Of(LimitSummary summary)
    {
        void Draw(SKCanvas canvas, SKRect box)
        {
            var rowPx = Math.Min(_tallestRowPx, (box.Height - _headingPx - _gapPx) / Math.Max(1, summary.Rows.Count));
            new LimitsSlide(canvas, rowPx).DrawTable(summary, box.Top);
        }

        return new(summary.Title, summary.Origin, Draw) { Caption = string.Join(' ', summary.Notes) };
    }

    private void DrawTable(LimitSummary summary, float top)
    {
        var heading = _text with { IsBold = true };
        var baseline = top + _headingPx - (heading.SizePx / 2);
        Write(heading, $"{summary.Owner}'s limit", 0, _affectsPx, baseline);
        Write(heading, "affects", _affectsPx, _savesPx, baseline);
        Write(heading, "what it saves there", _savesPx, _costsPx, baseline);
        Write(heading, "what it costs there", _costsPx, _verdictPx, baseline);
        Write(heading, "verdict", _verdictPx, _endPx, baseline);
        top += _headingPx;
        Fill(0, top, _endPx, _thickRulePx, SlideTheme.Ink);
        foreach (var row in summary.Rows)
        {
            DrawRow(row, top);
            top += _rowPx;
            Fill(0, top, _endPx, _thinRulePx, SlideTheme.GridLine);
        }
    }

    private void DrawRow(LimitLine row, float top)
    {
        var middle = BaselineInMiddle(top);
        Write(_text, row.Label(withRange: false), 0, _affectsPx, middle);
        Write(_text, row.Affects, _affectsPx, _savesPx, middle);
        if (row.Effect is null)
        {
            Write(_muted, "matters only once the other limits are as advised", _savesPx, _verdictPx, middle);
        }
        else
        {
            DrawCost(row.Effect, Impact.Better, _savesPx, top);
            DrawCost(row.Effect, Impact.Worse, _costsPx, top);
        }

        var liftPx = row.Reason is null ? 0 : _text.LinePx / 2;
        Write(_text with { IsBold = row.IsFaulty }, row.Verdict, _verdictPx, _endPx, middle - liftPx);
        if (row.Reason is not null)
        {
            Write(_muted, row.Reason, _verdictPx, _endPx, middle + liftPx);
        }
    }

    private void DrawCost(LimitEffect effect, Impact impact, float left, float top)
    {
        var right = left + _costsPx - _savesPx;
        if (effect.Largest(impact) is not { } cost)
        {
            Write(_muted, effect.IsInDoubt ? "nothing clear" : "nothing", left, right, BaselineInMiddle(top));
            return;
        }

        var words = CostWords.Of(cost);
        var colour = impact == Impact.Better ? _better : _worse;
        var strong = _text with { IsBold = true, Colour = colour };
        if (cost.IsUnsteady)
        {
            Write(strong, impact == Impact.Better ? words.Less : words.More, left, right, BaselineInMiddle(top));
            return;
        }

        var without = words.CellOf(cost.Without, isRough: true);
        var with = words.CellOf(cost.With, isRough: true);
        var barTop = top + (_barsAt * _rowPx);
        var before = CostWords.WithoutSharedUnit(without.Text, with.Text);
        WriteInLine([(_muted, $"{words.Noun} "), (_text, $"{before} → "), (strong, with.Text)], left, barTop - (_text.SizePx / 3));

        var longest = cost.FullScale ?? Math.Max(without.Value, with.Value);
        float LengthPx(double value) => (float)Math.Max(_shortestBarPx, _longestBarPx * (value == longest ? 1 : value / longest));
        var barPx = _barPart * _rowPx;
        Fill(left, barTop, LengthPx(without.Value), barPx, _baseline);
        Fill(left, barTop + barPx + _barGapPx, LengthPx(with.Value), barPx, colour);
    }

    private float BaselineInMiddle(float top) => top + (_rowPx / 2) + (_text.SizePx / 3);

    private void Write(SlideText font, string text, float left, float right, float baseline)
    {
        var roomPx = right == _endPx ? right - left : right - left - _gapPx;
        var (fitting, fittingFont) = font.Within(DisplayText.Clean(text), roomPx);
        fittingFont.Draw(_canvas, fitting, Slide.MarginPx + left, baseline);
    }

    /// <summary>Writes parts of different styles in a row. They shrink together if the column is too narrow.</summary>
    private void WriteInLine(List<(SlideText Font, string Text)> parts, float left, float baseline)
    {
        var scale = Math.Min(1, (_costsPx - _savesPx - _gapPx) / parts.Sum(part => part.Font.WidthPx(part.Text)));
        foreach (var (font, text) in parts)
        {
            var scaled = font with { SizePx = scale * font.SizePx };
            scaled.Draw(_canvas, text, Slide.MarginPx + left, baseline);
            left += scaled.WidthPx(text);
        }
    }

    private void Fill(float left, float top, float widthPx, float heightPx, SKColor colour)
    {
        using var paint = new SKPaint { Color = colour };
        _canvas.DrawRect(Slide.MarginPx + left, top, widthPx, heightPx, paint);
    }
}
