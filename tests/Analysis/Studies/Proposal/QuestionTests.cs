using WalSweep.Tests.Slides;

namespace WalSweep.Tests.Analysis.Studies;

[Heavy]
public sealed class QuestionTests
{
    private const int _scenarios = 1500;

    private static readonly Lazy<SweepReport> _boundaries = new(() => ReviewTests.ReportOf("boundaries", _scenarios));

    [Fact]
    public void The_answers_are_the_shares_of_plain_trials()
    {
        var findings = _boundaries.Value.Findings;
        var rows = new ProposalQuestions(findings).Rows.ToDictionary(row => row.Name);
        foreach (var version in new[] { ProtocolVersion.V1, ProtocolVersion.V15, Variant.V15Patched, ProtocolVersion.V2 })
        {
            var config = findings.Config.With([version]);
            var test = SafetyTestConfig.Of(config);
            var outcomes = Rivalry.Simulate(config, version);
            var failovers = Rivalry.Simulate(test.EndingAt(_scenarios), test.Protocols[0]);
            void AssertShare(string name, int count) => Assert.Equal((double)count / _scenarios, rows[name].Of(version).Value, 12);

            AssertShare("lost_writes", failovers.Count(one => one.LostEntries > 0));
            AssertShare("leaks", failovers.Count(one => one.LeakedEntries > 0));
            AssertShare("not_recovered", outcomes.Count(one => one.Ended != Ending.Completed));
            AssertShare("caught_up", outcomes.Count(one => one.Ended != Ending.Completed || CopiesFirst(one)));
            AssertShare("rebuilt_by_accident", outcomes.Count(IsAccidentalRebuild));
        }
    }

    [Fact]
    public void The_title_has_the_central_claim_and_the_table_marks_the_costs_of_V2()
    {
        var findings = _boundaries.Value.Findings;
        var accidents = Rivalry.Simulate(findings.Config, ProtocolVersion.V15).Count(IsAccidentalRebuild);
        var slide = QuestionSection.Of(findings)!.Slide!;
        var table = (ScoreTable)slide.Picture;

        var share = NumberText.Percent((double)accidents / _scenarios);
        MessageAssert.Fits(
            $"V2 beats V1.5 on all five questions: V1.5 rebuilds by accident in {share} of 1,500 scenarios, and V2 in none", slide.Title);
        Assert.Equal(["V1", "V1.5", "V1.5 patched", "V2"], table.Columns);
        Assert.Equal("none*", table.Lines[1].Cells[^1].Text);
        MessageAssert.Has("* a dead disk can still lose writes.", slide.Line);
        Assert.All(table.Lines[^2..], cost => Assert.Equal(Rank.Worst, cost.Cells[^1].Rank));
    }

    [Fact]
    public void The_deck_has_the_words_of_the_proposal_and_one_sentence_below_each_picture_but_no_scorecard()
    {
        var deck = ReportSlides.DeckOf(_boundaries.Value).ToDictionary(slide => slide.Name);
        Assert.DoesNotContain(OutcomeSection.Id, deck.Keys);
        Assert.Contains(_boundaries.Value.Sections(), section => section.Id == OutcomeSection.Id);
        MessageAssert.Names(deck[QuestionSection.Id].Picture.Description, "explicit or accidental", "committed lineage");
        MessageAssert.Names(deck[SetupSection.Id].Picture.Description, "explicit reservation", "lineage-first");
        string[] names = [RegionSection.Id, QuestionSection.Id, "lost-writes", ChangeSection.Id, SetupSection.Id];
        Assert.All(names, name => Assert.DoesNotContain(". ", deck[name].Line, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("v1_5,v2", "Neither V1.5 nor V2 rebuilds by accident in 300 outages")]
    [InlineData("v2", "V2 rebuilds by accident in none of 300 outages")]
    [InlineData("v1,v2_recommended", "V1 rebuilds by accident in 100 % of 300 outages, and V2 recommended in none")]
    public void The_title_follows_the_sweep(string versions, string title) => MessageAssert.Fits(
        title, QuestionSection.Of(ReviewTests.ReportOf("my-cluster", 300, ConfigChange.OfVersions(versions)).Findings)!.Heading);

    [Theory]
    [InlineData("""{ "name": "roomy", "of": "v2", "parameters": { "retention_bytes": "8GiB" } }""", "Variants have their own settings…")]
    [InlineData("\"v2\"", "Equal settings…")]
    public void The_line_claims_equal_settings_only_if_no_variant_has_its_own(string version, string line)
    {
        var findings = ReviewTests.ReportOf("my-cluster", 300, new ConfigChange("--set", "protocols", $"[\"v1_5\", {version}]")).Findings;
        MessageAssert.Fits(line, QuestionSection.Of(findings)!.Slide!.Line);
    }

    private static bool CopiesFirst(Outcome outcome) => outcome.Path > RecoveryPath.Catchup;

    private static bool IsAccidentalRebuild(Outcome outcome) =>
        outcome.Ended == Ending.Completed && CopiesFirst(outcome) && !outcome.Explicit;
}
