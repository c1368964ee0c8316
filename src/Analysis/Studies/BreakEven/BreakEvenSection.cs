using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>The slide that compares every fixed retention with rebuilding at the break-even gap.</summary>
internal sealed class BreakEvenSection(BreakEvenResult found)
{
    internal const string Id = "boundary-break-even";

    private const string _rule = "“rebuild\u00a0only\u00a0if\u00a0that\u00a0is\u00a0faster”";

    /// <summary>The axis goes this many times beyond the longest time, to leave room for a label.</summary>
    private const double _roomAbove = 1.2;

    private const int _leastScenarios = 30;

    private readonly TriedBoundary _own = found.AtBreakEven;

    internal bool ShowsSomething =>
        found is { Compared: >= _leastScenarios, AtBreakEven.SlowestS.Value: > 0, Retentions.Count: > 1 }
        && found.Retentions.Exists(Matters);

    /// <summary>The smallest retention that is about as fast as the fastest.</summary>
    private TriedBoundary Best
    {
        get
        {
            var fastest = found.Retentions.MinBy(Excess)!;
            return IsTie(fastest) ? found.Retentions.Find(point => Excess(point) <= Margins.InPicture.Tie) ?? fastest : fastest;
        }
    }

    /// <summary>Null if too few scenarios recover, or if every retention does as well as the rule.</summary>
    internal static ReportSection? Of(SweepFindings findings)
    {
        if (NumbersOf(findings) is not { } numbers)
        {
            return null;
        }

        var found = findings.BreakEven!;
        var leftOut = found.Scenarios - found.Compared;
        var without = leftOut == 0 ? "" : $", without {NumberText.Count(leftOut)} in which a design fails";
        var factors = $"{RecoveryParameters.BreakEvenFactor.Key}=0.5,1,2";
        var compare = findings.Commands.Compare(
            "Misjudge the gap by a factor of two", factors, found.Scenarios, ProtocolVersion.V2Recommended);
        return ReportSection.Of(Id, new BreakEvenSection(found).Slide()) with
        {
            Remarks =
            [
                $"The rule is V2 recommended's. It rebuilds once the missed WAL exceeds {RecommendedChanges.Formula}. {SayGap(findings)}",
                $"The first {NumberText.Counted(found.Scenarios, "scenario")}{without}. "
                    + "Both designs stream writes during a copy, and have the other limits as advised.",
            ],
            Tables = [numbers.OnPage()],
            Commands = [compare],
        };
    }

    internal static ChartNumbers? NumbersOf(SweepFindings findings)
    {
        var found = findings.BreakEven;
        if (found is null || !new BreakEvenSection(found).ShowsSomething)
        {
            return null;
        }

        ChartRow RowOf(ParameterDefinition setting, TriedBoundary point, string label) => new(
            setting.Key, point.At, label, found.Compared,
            [
                new(Measure.CommonRecovery, point.SlowestS),
                new(Measure.MeanPeakWal, point.PeakBytes),
            ]);
        static string Factor(double factor) => factor < 1 ? $"1/{NumberText.Plain(1 / factor)}" : NumberText.Plain(factor);
        List<ChartRow> rows =
        [
            .. found.Factors.Select(point =>
                RowOf(RecoveryParameters.BreakEvenFactor, point, $"at {Factor(point.At)} × the break-even gap")),
            .. found.Retentions.Select(point =>
                RowOf(VolumeParameters.RetentionBytes, point, $"beyond a retention of {NumberText.Bytes(point.At)}")),
        ];
        return new("break_even", "V2 recommended rebuilds", string.Join(' ', BreakEvenStudy.LimitsOf(findings.Limits!)), rows);
    }

    private static string SayGap(SweepFindings findings)
    {
        var found = findings.BreakEven!;
        if (!double.IsFinite(found.GapBytes))
        {
            return "On this shared link, most copies never end.";
        }

        var device = BreakEvenStudy.FillsDeviceFirst(findings.Limits!) ? " A full WAL device forces a copy sooner." : "";
        return $"That break-even gap is {(found.IsOneGap ? "" : "a median of ")}{NumberText.Bytes(found.GapBytes)}.{device}";
    }

    private static string TimeOf(TriedBoundary point) => NumberText.Duration(point.SlowestS.Value);

    internal DeckSlide Slide()
    {
        var longestS = found.Retentions.Append(_own).Max(point => point.SlowestS.Value);
        var heading = Measure.CommonRecovery.Heading;
        var time = new ChartAxis(new Axis("time", heading, AxisUnit.Seconds, AxisScale.Linear, 0, _roomAbove * longestS, 1));
        var label = $"best, at {NumberText.Bytes(Best.At)}: {TimeOf(Best)}";
        var best = new CurveDot(Best.At, Best.SlowestS.Value, label) { LabelStyle = DeckStyles.BlueText };
        var across = RetentionSection.AxisOver(found.Retentions[0].At, found.Retentions[^1].At);
        var level = new Guide(_own.SlowestS.Value, DeckStyles.GoodCurve, $"rebuild only if faster: {TimeOf(_own)}");
        var curve = found.Retentions.Select(point => new ChartPoint(point.At, point.SlowestS.Value));
        var picture = CurvePicture.InDeck(across, time, curve) with
        {
            Dots = [best],
            Guides = [level with { LabelStyle = DeckStyles.GoodText }],
        };
        var cost = Math.Max(Excess(found.At(factor: 0.5)), Excess(found.At(factor: 2)));
        var effect = cost > 0 ? $"slows recovery by {NumberText.Percent(cost)}" : "costs nothing";
        var line = $"The curve is the same design with a fixed retention. A twofold error in the rule's estimate {effect}.";
        return new(Id, Title(), picture, line);
    }

    private string Title()
    {
        var retention = $"A retention of {NumberText.Bytes(Best.At)}";
        if ((double)(_own.Stranded - Best.Stranded) / found.Scenarios > Margins.InAdvice.LeastShare)
        {
            return $"{retention} strands {Best.Stranded} replicas here, and {_rule} strands {_own.Stranded}";
        }

        if (IsSlower(Best))
        {
            // The times are only in the picture: a longer horizon lets more scenarios recover, which moves both means.
            return $"On average, {_rule} recovers sooner than the best fixed retention, {NumberText.Bytes(Best.At)}";
        }

        return IsFaster(Best)
            ? $"{retention} recovers {NumberText.Percent(-Excess(Best))} sooner than {_rule}"
            : $"Without tuning, {_rule} recovers as fast as the best fixed retention, {NumberText.Bytes(Best.At)}";
    }

    /// <summary>How much longer recovery takes than at the break-even gap, as a share.</summary>
    private double Excess(TriedBoundary point) => point.ExcessS.Value / _own.SlowestS.Value;

    private bool IsSlower(TriedBoundary point) => Excess(point) > Margins.InPicture.Tie && point.ExcessS.Interval.Low > 0;

    private bool IsFaster(TriedBoundary point) => Excess(point) < -Margins.InPicture.Tie && point.ExcessS.Interval.High < 0;

    private bool IsTie(TriedBoundary point) => !IsSlower(point) && !IsFaster(point);

    private bool Matters(TriedBoundary point) => !IsTie(point) && Math.Abs(point.ExcessS.Value) >= Margins.InAdvice.LeastS;
}
