using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Charts;

/// <summary>Where the boundary belongs: the recovery time with the break-even gap scaled, and with fixed retentions.</summary>
internal sealed class BreakEvenRow(BreakEvenStudy study)
{
    internal const string Name = "break_even";

    private const string _slowest = "slowest replica, mean", _peak = "peak WAL, mean";

    /// <summary>Two mean times within this share of each other are a tie.</summary>
    private const double _tie = 0.03;

    /// <summary>A title names the WAL that a retention keeps from this multiple on.</summary>
    private const double _muchMoreWal = 1.5;

    /// <summary>The axes go this many times beyond the curves, to leave room for labels.</summary>
    private const double _roomAbove = 1.25, _roomBeside = 1.5;

    private const int _leastScenarios = 30;

    private static readonly Series _scaled = BoundaryChart.LookOf(ProtocolVersion.V2Recommended, []) with
    { Version = null, Emphasis = Series.Main };

    private static readonly Series _fixed = new("a fixed retention", VersionTheme.IndexOf(ProtocolVersion.V2, []), []);

    private readonly TriedBoundary _own = study.AtBreakEven;

    internal bool FillsDeviceFirst { get; init; }

    /// <summary>The advised limits that all designs have.</summary>
    internal List<SettingChange> Limits { get; init; } = [];

    private IEnumerable<TriedBoundary> All => study.Factors.Concat(study.Retentions);

    /// <summary>Whether copying at the gap does anything. If not, V2 recommended gains only by the WAL that it keeps.</summary>
    private bool GapMatters => !IsTie(study.Factors[^1]);

    /// <summary>Null if too few scenarios recover.</summary>
    internal BoundaryRow? Build()
    {
        if (study.Compared < _leastScenarios || _own.SlowestS.Value == 0)
        {
            return null;
        }

        var longestS = All.Max(point => point.SlowestS.Value);
        var time = new ChartAxis(new Axis("time", _slowest, AxisUnit.Seconds, AxisScale.Linear, 0, _roomAbove * longestS, 1));
        List<BoundaryChart> plotted =
        [
            Numbers("worst_recovery_s_mean", _slowest, AxisUnit.Seconds, point => point.SlowestS),
            Numbers("wal_peak_bytes_mean", _peak, AxisUnit.Bytes, point => point.PeakBytes),
        ];
        return new(Name, Title(), Caption(), plotted, [OverFactors(time), OverWal(time)])
        { Origin = Origin(), Setup = string.Join(' ', Limits), IsTie = !study.Retentions.Exists(Matters) };
    }

    private static string FactorText(double factor) => factor < 1 ? $"1/{NumberText.Plain(1 / factor)}" : NumberText.Plain(factor);

    /// <summary>How much longer recovery takes than at the break-even gap, as a share.</summary>
    private double Excess(TriedBoundary point) => point.ExcessS.Value / _own.SlowestS.Value;

    private bool IsSlower(TriedBoundary point) => Excess(point) > _tie && point.ExcessS.Interval.Low > 0;

    private bool IsFaster(TriedBoundary point) => Excess(point) < -_tie && point.ExcessS.Interval.High < 0;

    private bool IsTie(TriedBoundary point) => !IsSlower(point) && !IsFaster(point);

    private bool Matters(TriedBoundary point) => !IsTie(point) && Math.Abs(point.ExcessS.Value) >= Margins.InAdvice.LeastS;

    /// <summary>The smallest retention that is about as fast as the fastest.</summary>
    private TriedBoundary BestRetention()
    {
        var fastest = study.Retentions.MinBy(Excess)!;
        return IsTie(fastest) ? study.Retentions.Find(point => Excess(point) <= _tie) ?? fastest : fastest;
    }

    private string Title()
    {
        var best = BestRetention();
        var retention = $"A retention of {NumberText.Bytes(best.At)}";
        var rival = GapMatters ? "the break-even gap" : _scaled.Label;
        var strandedShare = (double)(_own.Stranded - best.Stranded) / study.Scenarios;
        if (strandedShare > Margins.InAdvice.LeastShare)
        {
            return $"{retention} leaves {best.Stranded} scenarios unrecovered here, and {rival} {_own.Stranded}";
        }

        if (IsSlower(best))
        {
            var finding = $"the fastest fixed retention takes {NumberText.Percent(Excess(best))} longer";
            return IsSlower(study.Factors[^1])
                ? $"Rebuild only if a copy is faster than the replay: {finding}"
                : $"Even {finding} than {_scaled.Label}";
        }

        if (IsFaster(best))
        {
            return $"{retention} recovers {NumberText.Percent(-Excess(best))} sooner than {rival} here";
        }

        var walFactor = best.PeakBytes.Value / _own.PeakBytes.Value;
        var price = walFactor < _muchMoreWal ? "" : $", but keeps {NumberText.Plain(NumberText.TwoDigits(walFactor))} times the WAL";
        return $"{retention} ties with {rival}{price}";
    }

    private string Caption()
    {
        var gap = $"The break-even gap is {RecommendedChanges.Formula}";
        if (!double.IsFinite(study.GapBytes))
        {
            return $"{gap}. On this shared link, most copies never end.";
        }

        var median = study.IsOneGap ? "" : "a median of ";
        var remark = FillsDeviceFirst
            ? "A full WAL device forces a copy sooner."
            : $"The p99 of the peak WAL is {NumberText.Bytes(study.HighPeakBytes)}.";
        return $"{gap}: {median}{NumberText.Bytes(study.GapBytes)}. {remark}";
    }

    private string Origin()
    {
        var leftOut = study.Scenarios - study.Compared;
        var without = leftOut == 0 ? "" : $", without {NumberText.Count(leftOut)} in which a design fails";
        return $"The first {NumberText.Counted(study.Scenarios, "scenario")}{without}. "
            + "Both designs stream writes during a copy, and have the other limits as advised";
    }

    private BoundaryChart Numbers(string measure, string heading, AxisUnit unit, Func<TriedBoundary, Measured> valueOf)
    {
        ChartPoint PointOf(TriedBoundary point) =>
            new(point.At, valueOf(point).Value, valueOf(point).Interval) { Scenarios = study.Compared };
        var scaled = _scaled with { Label = "break_even_factor", Points = study.Factors.ConvertAll(PointOf) };
        var retained = _fixed with { Label = "retention_bytes", Points = study.Retentions.ConvertAll(PointOf) };
        return new(measure, heading, unit, [scaled, retained]);
    }

    private Chart OverFactors(ChartAxis time)
    {
        var (first, last) = (study.Factors[0], study.Factors[^1]);
        var axis = new Axis(
            "factor", "rebuild threshold ÷ break-even gap", AxisUnit.None, AxisScale.Logarithmic,
            first.At / _roomBeside, last.At * _roomBeside, 1);
        var ticks = study.Factors.Where(point => point.At is not (0.5 or 2)).Select(point => (point.At, FactorText(point.At)));
        var points = study.Factors.ConvertAll(
            point => new ChartPoint(point.At, point.SlowestS.Value, Tooltip: point == _own ? _scaled.Label : null));

        List<ChartLabel> labels = [];
        if (IsSlower(first))
        {
            labels.Add(new(first.At, first.SlowestS.Value, "rebuilds too soon", Anchor.Start));
        }

        if (IsSlower(last))
        {
            labels.Add(new(last.At, last.SlowestS.Value, "replays too long", Anchor.End));
        }

        return new(new(axis) { Title = axis.Label, LabelOf = null, OwnTicks = [.. ticks] }, time, [_scaled with { Points = points }])
        { Heading = FactorHeading(), Labels = labels, NamesCurves = false };
    }

    private string FactorHeading()
    {
        var fastest = study.Factors.MinBy(Excess)!;
        if (IsFaster(fastest))
        {
            return $"A factor of {FactorText(fastest.At)} is {NumberText.Percent(-Excess(fastest))} faster";
        }

        if (!GapMatters)
        {
            return "A higher threshold changes nothing";
        }

        var cost = Math.Max(Excess(study.At(factor: 0.5)), Excess(study.At(factor: 2)));
        return $"A twofold error costs {(cost > 0 ? NumberText.Percent(cost) : "nothing")}";
    }

    private Chart OverWal(ChartAxis time)
    {
        static double WalOf(TriedBoundary point) => Math.Max(1, point.PeakBytes.Value);
        static ChartPoint Dot(TriedBoundary point, string name) => new(WalOf(point), point.SlowestS.Value, Tooltip: name);
        List<double> peaks = [.. study.Retentions.Append(_own).Select(WalOf)];
        var axis = new Axis("wal", _peak, AxisUnit.Bytes, AxisScale.Logarithmic, peaks.Min() / _roomBeside, peaks.Max() * _roomBeside, 1);
        var retained = study.Retentions.OrderBy(WalOf)
            .Select(point => Dot(point, $"a retention of {NumberText.Bytes(point.At)}: {NumberText.Duration(point.SlowestS.Value)}"));
        var side = axis.DrawnAt(WalOf(_own)) > 0.4 ? Anchor.End : Anchor.Start;
        return new(new(axis), time, [_fixed with { Points = [.. retained] }, _scaled with { Points = [Dot(_own, _scaled.Label)] }])
        {
            Heading = $"Fastest fixed retention: {NumberText.Bytes(BestRetention().At)}",
            Labels = [LabelAtBreakEven(time, WalOf(_own), _scaled.Label, side)],
            NamesCurves = false,
        };
    }

    /// <summary>The curves lie above this point, so the label goes below it if there is room.</summary>
    private ChartLabel LabelAtBreakEven(ChartAxis time, double x, string text, Anchor side)
    {
        const double LeastRoomShare = 0.12, ClearOfDotShare = 0.015;
        var isBelow = time.Axis.DrawnAt(_own.SlowestS.Value) > LeastRoomShare;
        var shiftS = (isBelow ? -ClearOfDotShare : ClearOfDotShare) * time.Axis.Max;
        return new(x, _own.SlowestS.Value + shiftS, text, side) { IsBelow = isBelow };
    }
}
