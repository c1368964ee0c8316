using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>The slide on how much WAL to retain.</summary>
internal static class RetentionSection
{
    internal const string Id = "boundary-retention";

    /// <summary>More retention "buys little" if the largest adds less than this share with no rebuild.</summary>
    private const double _littleGain = 0.05;

    /// <summary>The curve ends at the WAL device. It says what more retention buys only if it goes this many times further.</summary>
    private const double _leastReach = 2;

    /// <summary>Rounding down leaves this share of the largest retention that fits. A smaller advice has another reason.</summary>
    private const double _leastAfterRounding = 0.85;

    /// <summary>An axis goes this many times beyond its first and last value.</summary>
    private const double _roomBeside = 1.4;

    private static readonly ParameterDefinition _setting = VolumeParameters.RetentionBytes;

    /// <summary>Null if the curve is level.</summary>
    internal static ReportSection? Of(SweepFindings findings)
    {
        if (NumbersOf(findings) is not { } numbers)
        {
            return null;
        }

        var (limits, points) = (findings.Limits!, PointsOf(findings));
        var curve = findings.RetentionCurve!;
        var chosen = points.Find(point => point.At == curve.Value)!;
        var best = points.Find(point => NoRebuild(point) >= points.Max(NoRebuild) - Margins.InPicture.LeastChange / 4)!;
        var isCutOff = points[^1].At < _leastReach * chosen.At && NoRebuild(chosen) < 1 - Margins.InPicture.LeastChange;
        var isAdvised = limits.ChangesOf(V2Limit.Retention).Count > 0;
        var compared = isAdvised ? points.FindAll(point => point.At >= curve.Own.Min && point.At <= curve.Own.Max) : points[..1];
        List<ExperimentResult> marked =
            [chosen, compared[(compared.Count - 1) / 2], .. best.At < _leastReach * chosen.At ? points[..0] : [best]];

        // The slide of outcomes has today's share, which may differ through the other limits.
        string ShareAt(ExperimentResult point) =>
            isAdvised && curve.Own == new OwnRange(point.At, point.At) ? "today" : NumberText.Percent(NoRebuild(point));
        CurveDot DotOf(ExperimentResult point) =>
            new(point.At, NoRebuild(point), $"{SizeOf(point.At)}: {ShareAt(point)}", IsGood: isAdvised && point == chosen);

        var share = new Axis("share", Measure.NoRebuild.Heading, AxisUnit.None, AxisScale.Linear, 0, 1.04, 1);
        var up = new ChartAxis(share) { LabelOf = null, OwnTicks = Array.ConvertAll([0, 0.5, 1], at => (at, NumberText.ExactPercent(at))) };
        var line = points.Select(point => new ChartPoint(point.At, NoRebuild(point)));
        var dots = marked.DistinctBy(point => point.At).Select(DotOf);
        var picture = CurvePicture.InDeck(AxisOver(points[0].At, points[^1].At), up, line) with { Dots = [.. dots] };
        var slide = new DeckSlide(Id, TitleOf(findings, chosen, best, isCutOff), picture, LineOf(limits, chosen, best));
        var values = string.Join(',', marked.Select(point => point.At).Distinct().Order().Select(at => Units.Format(at, UnitKind.Size)));
        ReportCommand Compare() => findings.Commands.Compare("Compare these retentions", $"{_setting.Key}={values}", limits.Scenarios);
        return ReportSection.Of(Id, slide) with
        {
            Remarks = [$"Each point has {findings.First.Name}, as in the table."],
            Tables = [numbers.OnPage()],
            Commands = findings.CanRunAgain ? [Compare()] : [],
        };
    }

    internal static ChartNumbers? NumbersOf(SweepFindings findings)
    {
        var points = PointsOf(findings);
        if (points.Count == 0 || points.Max(NoRebuild) - points.Min(NoRebuild) < Margins.InPicture.LeastChange)
        {
            return null;
        }

        var limits = findings.Limits!;
        ChartRow RowOf(ExperimentResult point) => new(
            limits.Version.Name, point.At, SizeOf(point.At), point.Scenarios,
            [.. ValueCurve.Measures.Select(measure => new ChartValue(measure, point.Shown(measure)))]);
        var corner = DisplayText.Owned(limits.Version, "retention");
        return new(_setting.Key, corner, string.Join(' ', OtherChanges(limits)), points.ConvertAll(RowOf));
    }

    /// <summary>A logarithmic axis of retentions.</summary>
    internal static ChartAxis AxisOver(double leastBytes, double mostBytes) =>
        new(new Axis("retention", "retention", AxisUnit.Bytes, AxisScale.Logarithmic, leastBytes / _roomBeside, mostBytes * _roomBeside, 1))
        {
            Title = "retention",
        };

    private static double NoRebuild(ExperimentResult point) => point.Shown(Measure.NoRebuild).Value;

    private static string SizeOf(double bytes) => LimitText.ValueOf(new(_setting, bytes));

    private static List<SettingChange> OtherChanges(AdvisedLimits limits) =>
        limits.SettingChanges.FindAll(change => change.Setting != _setting);

    private static List<ExperimentResult> PointsOf(SweepFindings findings) =>
        findings.RetentionCurve?.Points.FindAll(point => point.At > 0) ?? [];

    private static string TitleOf(SweepFindings findings, ExperimentResult chosen, ExperimentResult best, bool isCutOff)
    {
        var limits = findings.Limits!;
        var noun = findings.Noun;
        var most = findings.RetentionCurve!.Points.Where(point => point.At >= chosen.At).Max(NoRebuild);
        var more = (most - NoRebuild(chosen)) switch
        {
            _ when isCutOff => "much more needs a larger WAL device",
            <= 0 => "more buys nothing",
            < _littleGain => "more buys little",
            _ => $"with {SizeOf(best.At)}, in {NumberText.Percent(NoRebuild(best))}",
        };
        var share = NumberText.Percent(NoRebuild(chosen));
        var others = OtherChanges(limits).Count > 0 ? " and raised limits" : "";
        return $"With {SizeOf(chosen.At)} of retention{others}, {limits.Version.Label} needs no rebuild in {share} of {noun}s; {more}";
    }

    private static string LineOf(AdvisedLimits limits, ExperimentResult chosen, ExperimentResult best)
    {
        var (leastDeviceBytes, mostDeviceBytes) = limits.Config.Specs.For(limits.Version).Support(VolumeParameters.WalCapacityBytes);
        var device = $"the {(leastDeviceBytes < mostDeviceBytes ? "smallest " : "")}WAL device ({NumberText.Bytes(leastDeviceBytes)})";
        var isAdvised = limits.ChangesOf(V2Limit.Retention).Count > 0;
        var isNearDevice = chosen.At > _leastAfterRounding * ChangeSet.MostOfDevice * leastDeviceBytes;
        var isBoundByDevice = isAdvised && isNearDevice && chosen.At < leastDeviceBytes;
        var isSlowerWithMore = Margins.IsLonger(best[Measure.CompletedRecovery], chosen[Measure.CompletedRecovery]);
        var fitting = isBoundByDevice ? ", as far as it fits" : $", as far as it fits {device}";
        var others = OtherChanges(limits);
        string?[] sentences =
        [
            isBoundByDevice ? $"We advise {SizeOf(chosen.At)}, because much more would fill {device}." : null,
            $"{limits.Version.Label} keeps its retention on disk at all times{(best.At > leastDeviceBytes ? fitting : "")}.",
            isSlowerWithMore ? $"With {SizeOf(best.At)}, it recovers more slowly." : null,
            others is [var only] ? $"All points have {LimitText.SettingOf(only)}." : null,
            others.Count > 1 ? "The other limits are as advised." : null,
        ];
        return string.Join(' ', sentences.OfType<string>());
    }
}
