using static WalSweep.Tests.Slides.ReviewTests;

namespace WalSweep.Tests.Analysis.Studies;

[Heavy]
public sealed class NextStepTests
{
    private const int _scenarios = 1500;

    [Fact]
    public void Every_row_starts_from_V2_as_advised()
    {
        var findings = ReportOf("regions", _scenarios).Findings;
        var advised = Design.Of(ProtocolVersion.V2).With(findings.Deciding!.Advice!.Changes);
        double WithoutPrimaryS(Design design)
        {
            var test = SafetyTestConfig.Of(findings.Config.With([design.AsVariant()])).EndingAt(_scenarios);
            return Rivalry.Simulate(test, test.Protocols[0]).Average(outcome => outcome.UnavailableS);
        }

        var step = findings.NextStep!;

        var outcomes = Rivalry.Simulate(findings.Config.With([advised.AsVariant()]), advised.AsVariant());
        Assert.Equal(outcomes.Max(outcome => outcome.WalPeakBytes), step.OfAll.Before[Measure.PeakWal]);
        Assert.Equal(WithoutPrimaryS(advised), step.OfDeadDisks.Before[Measure.WithoutPrimary], tolerance: 1e-3);
        var changed = advised.With(RecommendedChanges.Beside, RecommendedChanges.Establish);
        Assert.Equal(WithoutPrimaryS(changed), step.OfDeadDisks.After[Measure.WithoutPrimary], tolerance: 1e-3);

        var slide = ChangeSection.Of(findings)!.Slide!;
        Assert.Equal("gain over tuned V2", ((WordTable)slide.Picture).Headings[1]);
        Assert.Equal("The last two are for such moments, and saved nothing in 1,500 failovers.", slide.Line);
        MessageAssert.Fits("The step after V2 as advised: V2 recommended, which is …", findings.Recommendation!.Text);
    }

    [Fact]
    public void A_change_that_the_advice_has_already_gains_nothing()
    {
        var findings = ReportOf("disks", 4096, ConfigChange.OfVersions("v2")).Findings;
        Assert.Contains(findings.Deciding!.Advice!.Changes, change => change.Sets(RecoveryParameters.RebuildTarget));
        var rows = ((WordTable)ChangeSection.Of(findings)!.Slide!.Picture).Rows;
        Assert.Equal(["Keep old data during rebuilds", "already advised", "no more"], rows[^2]);
    }

    /// <summary>The advice prevents these losses too, so the baseline here is V2 without it.</summary>
    [Fact]
    public void The_line_gives_the_losses_that_the_changes_for_dead_disks_prevent()
    {
        var findings = ReportOf("disks", _scenarios).Findings;
        var untuned = findings.Deciding! with { Rows = findings.Deciding!.Rows.FindAll(row => row.Changes.Count == 0), Advice = null };
        var lost = Rivalry.Simulate(findings.Config, ProtocolVersion.V2).Average(outcome => outcome.LostEntries > 0 ? 1.0 : 0);
        var step = new NextStepStudy(findings.Given<DecidingStudy>(untuned)).Run(Studied.Lab);

        var line = ChangeSection.Of(findings.Given<NextStepStudy>(step))!.Slide!.Line;

        Assert.Equal($"In 1,500 scenarios, the last two cut lost writes from {NumberText.RarePercent(lost)} to none.", line);
    }
}
