namespace WalSweep.Tests.Questions.Timeline;

/// <summary>Timelines refer to policy facts and verdicts by name. A renamed one would silently vanish from the picture.</summary>
public sealed class TimelineWordsTests
{
    /// <summary>Every verdict of every policy, with all the facts it is given on.</summary>
    private static IReadOnlyList<PolicyDecision> Decisions =>
    [
        .. Enum.GetValues<LaggingTreatment>().Select(treatment => PolicyFacts.Of(1, new ContactView(true), treatment)),
        .. Enum.GetValues<ReplayStep>().Select(Convergence),
        Absence(),
        .. ((bool[])[true, false]).Select(yes => PolicyFacts.Of(1, new GapView(), new GapVerdict(yes, Cause.NotRetained))),
        .. ((bool[])[true, false]).Select(yes => PolicyFacts.Of(1, new RebuildView(), new RebuildVerdict(yes, Cause.ReservationRefused))),
        .. Enum.GetValues<RejoinRoute>().Select(route => PolicyFacts.Of(1, new RestartView(), route)),
        .. ((int[])[-1, 0]).Select(chosen => PolicyFacts.Of(0, [default(CandidateReport) with { Node = 1 }], new PromotionView(), chosen)),
    ];

    private static PolicyDecision Absence()
    {
        var limits = new ScenarioParameters();
        return PolicyFacts.Of(1, new AbsenceView(in limits) { ReplayRatePerS = 1000, UsualRatePerS = 500 }, 2000, 1000);
    }

    private static PolicyDecision Convergence(ReplayStep step)
    {
        var limits = new ScenarioParameters();
        var view = new ReplayView(in limits)
        {
            AfterRebuild = false,
            EarlierSessions = 0,
            Rounds = 0,
            FruitlessRounds = 0,
            RemainderEntries = 0,
            BarrierEntries = 64,
            NextRoundEntries = 0,
            ReplayedEntries = 0,
            ElapsedS = 0,
            AdmittedRatePerS = 500,
            ReplayRatePerS = 1000,
        };
        return PolicyFacts.WithPacing(1, in view, new ConvergenceVerdict(step, Cause.NoProgress));
    }

    [Fact]
    public void Every_fact_that_a_timeline_names_exists_in_a_policy()
    {
        var seen = Decisions.SelectMany(decision => decision.Facts).Select(fact => fact.Name).ToHashSet();
        Assert.All(TimelineWords.FactWords.Keys, name => Assert.Contains(name, seen));
        var reported =
            Decisions.SelectMany(decision => decision.Reports).SelectMany(report => report).Select(fact => fact.Name).ToHashSet();
        Assert.All(TimelineWords.ReportFacts, name => Assert.Contains(name, reported));
    }

    /// <summary>A promotion is left out: its text names the promoted node, so it has no fixed wording.</summary>
    [Fact]
    public void Every_verdict_has_a_wording_and_no_wording_is_unused()
    {
        var given = Decisions.Select(decision => (decision.Hook, decision.Verdict)).Where(one => one.Verdict != "node_1").ToHashSet();
        Assert.Equal(given.Order(), TimelineWords.VerdictWords.Keys.Order());
    }
}
