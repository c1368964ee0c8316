using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>The slide on the progress check: the time that it saves, and the harm that it does with a dead disk.</summary>
internal static class ProgressSection
{
    internal const string Id = "boundary-progress";

    private const string _deadDiskChart = "no_progress_rounds_dead_disk";

    /// <summary>"None" stands this many times beyond the most rounds.</summary>
    private const double _stepToNone = 4;

    private const string _aboutCheck =
        "The proposal asks for an explicit abort, and the time limit gives one too. Counting rounds is our own guess.";

    internal static ReportSection? Of(SweepFindings findings)
    {
        if (findings.Progress is not { Curve.IsCalm: false } check)
        {
            return null;
        }

        var (curve, words) = (check.Curve, new CurveWords(findings, check.Curve));
        var advised = curve.In(findings.Limits!.SettingChanges);
        var noneAt = _stepToNone * curve.Numbers[^1].Number!.Value;
        double PlaceOf(CurvePoint point) => Math.Min(point.Number!.Value, noneAt);
        var heading = check.SavesTime || check.CostsTime ? "its effect on time" : $"it {ProgressWords.SayNoGain(check)}";
        var panel = new CurvePanel(heading, [.. curve.Numbers, curve.Lifted], PlaceOf)
        {
            LabelOf = point => point == curve.Lifted ? "never" : CurveWords.ValueOf(point),
        };

        // Green must not mark the later of the two, even if it is advised for other reasons.
        panel.Mark(check.With, "with", isAdvised: advised == check.With && check.With.Late <= check.Without.Late);
        panel.Mark(check.Without, "without", isAdvised: advised == check.Without && check.Without.Late <= check.With.Late);

        var ofRounds = CurveSection.PictureOf("abort after round", panel);
        IPicture picture = ofRounds;
        var line = $"This “progress check” counts rounds of replay that gain nothing; {words.Sample}.";
        if (check.WithDeadDisk is { } test)
        {
            picture = new PictureRow([HarmBarsOf(test, check), ofRounds with { Neighbours = 1 }], new());
        }

        var section = CurveSection.Of(findings, curve, new(Id, TitleOf(check, words, advised), picture, line), _aboutCheck);
        return check.WithDeadDisk is null ? section : WithDeadDiskTest(section, findings, check);
    }

    internal static ChartNumbers? NumbersWithDeadDisk(CheckEffect? check) => check is { Curve.IsCalm: false, WithDeadDisk: { } test }
        ? CurveSection.NumbersOf(test) with { Chart = _deadDiskChart, Corner = "rounds, with a dead disk" }
        : null;

    private static ReportSection WithDeadDiskTest(ReportSection section, SweepFindings findings, CheckEffect check)
    {
        var version = findings.Limits!.Version;
        var design = Design.Of(version).With(check.Curve.Others);
        ProtocolVersion[] sides =
        [
            design.With(check.Judged).AsVariant("with_check", $"{version.Label} with the check", version),
            design.With(check.Without.Value).AsVariant("without_check", $"{version.Label} without the check", version),
        ];
        var test = DeadDiskTest.Of(findings.First, version)!;
        var sweep = test.Config.Sibling("-dead-disk", "Does the progress check do harm?", test.Count, sides);
        var file = new ReportConfig("dead-disk-test.json", sweep);
        return section with
        {
            Tables = [.. section.Tables, NumbersWithDeadDisk(check)!.OnPage()],
            Remarks = [.. section.Remarks, $"In the test with a dead disk, {DeadDiskTest.Fault}. It has this config's clusters."],
            Configs = [file],
            Commands = [.. section.Commands, findings.Commands.RunSaved("Sweep the test with a dead disk; rare.csv counts the harm", file)],
        };
    }

    private static HarmBars HarmBarsOf(LimitCurve test, CheckEffect check)
    {
        var harm = check.CausesWithDeadDisk ?? Measure.Lost;
        HarmBar BarOf(string label, CurvePoint point)
        {
            var (trials, count, share) = point.Result.TotalOf(harm);
            return new(label, share.Value, count == 0 ? $"none in {NumberText.Count(trials)}" : CurveWords.Share(share.Value));
        }

        return new($"if a disk dies: {harm.Heading}", [BarOf("with that abort", test.At(check.Judged)), BarOf("without it", test.Lifted)]);
    }

    private static string TitleOf(CheckEffect check, CurveWords words, CurvePoint advised)
    {
        var (gain, cost) = (ProgressWords.SayGain(check), ProgressWords.SayCost(check));
        return (gain, cost) switch
        {
            (null, null) => $"Aborting replays for slow progress has no clear effect in {words.Sample}",
            (null, _) when advised == check.Without =>
                $"Do not abort replays for slow progress: that {ProgressWords.SayNoGain(check)}, and {cost}",
            (null, _) => $"The progress check only costs: it {ProgressWords.SayNoGain(check)}, and {cost}",
            (_, null) when advised == check.With => $"Keep the progress check: it {gain}",
            (_, null) => $"The progress check {gain}",
            _ => $"The progress check is a trade-off: it {gain}, but {cost}",
        };
    }
}
