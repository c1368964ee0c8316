using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>The slide on the retention: multiples of the break-even gap beside fixed sizes, or only sizes for one cluster.</summary>
internal sealed class RetentionSection
{
    internal const string Id = "boundary-retention";

    /// <summary>The axis reaches out to a gap that is at most this many times beyond the sizes.</summary>
    private const double _farthestGap = 16;

    private readonly LimitCurve _curve;
    private readonly CurveWords _words;
    private readonly CurvePoint _advised, _bestSize;

    /// <summary>Null unless all scenarios have the same gap.</summary>
    private readonly double? _gapBytes;

    /// <summary>Whether the device keeps the rule below that one gap.</summary>
    private readonly bool _isGapBeyondDevice;

    private RetentionSection(SweepFindings findings, LimitCurve curve)
    {
        var limits = findings.Limits!;
        (_curve, _words) = (curve, new(findings, curve));
        _advised = curve.In(limits.SettingChanges);
        _bestSize = curve.Numbers.MinBy(point => point.Late)!;
        var cluster = AutoBounds.OneCluster(limits.Config.Specs.With(Design.Of(limits.Version).With(curve.Others).Settings));
        _gapBytes = cluster is { } one ? BreakEvenGap.BytesOf(in one, one.RateEstimate) : null;
        _isGapBeyondDevice = _gapBytes > AutoRule.MostOfDevice * cluster?.WalCapacityBytes;
    }

    internal static ReportSection? Of(SweepFindings findings)
    {
        if (findings.CurveOf(V2Limit.Retention) is not { } curve)
        {
            return null;
        }

        var section = new RetentionSection(findings, curve);
        var slide = new DeckSlide(Id, section.Title(), section.Picture(), section._words.Line("retention"));
        return CurveSection.Of(findings, curve, slide, section.SayGap(), section.SayIfOverruled());
    }

    private string Title()
    {
        var (auto, late) = (_curve.Auto, _words.Late(_advised));
        string Against(CurvePoint other, string where) =>
            $"{late} recover late, {(_words.Late(other) == late ? "the same as" : $"against {_words.Late(other)}")} {where}";

        if (_curve.Points.TrueForAll(point => point.Late == 0))
        {
            return $"Every retention that fits the device is about as fast, in {_words.Sample}";
        }

        if (_advised == auto)
        {
            var ofSize = Against(_bestSize, "with the best fixed size");
            var opening = _bestSize.IsLaterThan(auto) ? "Keep WAL until a rebuild would be faster:" : "At the break-even gap,";
            return $"{opening} {ofSize}";
        }

        var value = CurveWords.ValueOf(_advised);
        var ofRule = Against(auto, _isGapBeyondDevice ? "with 7/8 of the device" : "at the break-even gap");
        return (_advised.IsLaterThan(auto), auto.IsLaterThan(_advised)) switch
        {
            (true, _) => $"With a retention of {value}, {ofRule}",
            (_, true) => $"Keep {value} of WAL: {ofRule}",
            _ when _advised == _curve.Own => $"This config's retention is enough: {ofRule}",
            _ => $"A retention of {value} is enough: {ofRule}",
        };
    }

    private LatePicture Picture()
    {
        var sizes = new CurvePanel(_gapBytes is null ? "one fixed size for all" : "", _curve.Numbers, point => point.Number!.Value);
        var byRule = new CurvePanel("each cluster's break-even", _curve.Multiples, point => point.Multiple!.Value)
        {
            LabelOf = point => point.Multiple == 1 ? "break-even" : $"{CurveWords.FactorOf(point)}\u00a0×",
        };

        // An advised range of sizes becomes a level line, for which the rule's panel has more room.
        CurvePanel PanelOf(CurvePoint point) => _gapBytes is null && point.Number is null ? byRule : sizes;
        void Mark(CurvePoint point, string name) => PanelOf(point).Mark(point, name, isAdvised: point == _advised);

        Mark(_advised, _advised == _curve.Auto ? "the rule" : CurveWords.ValueOf(_advised));
        if (_curve.Own != _advised && (_gapBytes is not null || _curve.Own.Number is not null))
        {
            Mark(_curve.Own, "this config");
        }

        if (_gapBytes is not { } gapBytes)
        {
            Mark(_curve.Auto, "break-even");
            if (_advised.Number is null)
            {
                Mark(_bestSize, "best");
            }

            return CurveSection.PictureOf("retention", byRule, sizes);
        }

        if (gapBytes >= sizes.Points[0].Number / _farthestGap && gapBytes <= sizes.Points[^1].Number * _farthestGap)
        {
            var label = $"break-even gap: {NumberText.Bytes(gapBytes)}";
            var guide = new Guide(gapBytes, DeckStyles.Guide, label, IsUpright: true);
            sizes.Guides.Add(guide with { LabelStyle = DeckStyles.Plain, IsLabelledAtEnd = true });
        }

        return CurveSection.PictureOf("retention", sizes);
    }

    private string SayGap()
    {
        var here = _gapBytes switch
        {
            null => "",
            double.PositiveInfinity => " Here writes fill the link that a copy needs, so there is no such gap.",
            var bytes => $" Here it is {NumberText.Bytes(bytes.Value)}.",
        };
        return $"Beyond the break-even gap, a copy is faster than a replay.{here} The rule, retention_bytes=auto, takes the rates as "
            + "rate_estimate sees them, and at most 7/8 of the WAL device. A fixed size may fill the whole device. "
            + "A progress check can make up for a size that is too large, so judge it on its own slide.";
    }

    private string? SayIfOverruled() => _advised.IsLaterThan(_curve.Auto)
        ? "The advice must also pass the rules of the answer's table, so it is not the best point of this curve."
        : null;
}
