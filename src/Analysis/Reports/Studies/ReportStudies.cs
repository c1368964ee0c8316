using WalSweep.Analysis.Advice;
using WalSweep.Analysis.ClusterMaps;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Deciding;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Regions;
using WalSweep.Analysis.Steps;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>
/// Everything that a report simulates. Each study fills in its part of the <see cref="SweepFindings"/>, and the page and the slides only
/// read those. A result is simulated once, and most are saved for the next report.
/// </summary>
internal sealed class ReportStudies(SweepFindings findings, HeadStart start, CancellationToken stop)
{
    private readonly ExperimentRunner _runner = new(stop, start.Saved);
    private readonly SavedTrials _saved = start.Saved;
    private readonly SweepConfig _config = findings.Config, _done = findings.Config.EndingAt(findings.Scenarios);

    /// <summary>Three rounds. A study may read the findings of an earlier round, and of the studies before it in its own list.</summary>
    internal SweepAnswer RunAll()
    {
        SweepAnswer? answer = null;
        if (findings.Scenarios > 0)
        {
            AtOnce([Limits], [Versions, Promises, Rows], [Maps], [MapOfCluster]);
            AtOnce([Choices], [EffectsOfLimits]);
            AtOnce([() => answer = Answer(), () => Steps(answer!)], [LimitCharts], [MapOfChoices]);
            findings.RightChoice = findings.RightChoice?.WithSweepOf(findings.LimitEvidence);
            findings.ToBuild = answer!.ToBuild?.Design;
        }

        return answer ?? Answer();
    }

    /// <summary>The safety test, the sets of scenarios, and what the counts do not say about each version.</summary>
    internal void Versions()
    {
        findings.SafetyTest = findings.Summary.HasFailover ? null : SafetyTest.Of(_config, stop, _saved, swept: findings.Scenarios);
        findings.First = ScenarioSet.FirstOf(_config, findings.Scenarios, stop);
        var countsInTable = findings.SafetyTest is null && AnswerStudy.CanRun(_done);
        findings.ForLosses = countsInTable ? new DecidingStudy(_done, _saved, stop).Scenarios : findings.Failovers;
        findings.StoppedWrites = WriteStops.Find(_config, stop)?.Fact;

        foreach (var version in findings.Versions)
        {
            findings.CutOff[version] = CutOffTrials.OfFailures(_config, version, findings.TotalsOf(version), stop, _saved);
            findings.Sampled[version] = new(_runner.Run(version, findings.First), _runner.Run(version, findings.Failovers));
        }
    }

    /// <summary>The answer's table. A sweep whose numbers cannot be trusted gets its rows, but no advice.</summary>
    internal void Rows()
    {
        var rows = AnswerStudy.Run(_done, _saved, stop);
        findings.Deciding = rows is null || Headline.IfUntrustworthy(findings) is null ? rows : rows with { Advice = null, Where = null };
    }

    internal void Promises()
    {
        findings.Safety = new SafetyStudy(findings, _runner).Run();
        var hasV15 = findings.Versions.Contains(ProtocolVersion.V15);
        if (hasV15 && _runner.Run(ProtocolVersion.V15, findings.ForLosses)[Measure.Lost] > 0)
        {
            findings.WithLagLimit = _runner.Run(Variant.V15WithLagLimit, findings.ForLosses);
        }
    }

    internal void Maps() => findings.RegionSample = RegionSample.Simulate(_done, findings.MainVersion, _saved, stop);

    internal void MapOfCluster() => findings.ClusterView = ClusterView.Simulate(_config, _saved, stop);

    internal void Limits() => findings.LimitStudy = LimitStudy.For(_done, _saved, stop);

    internal void EffectsOfLimits() =>
        findings.LimitEffects = findings.LimitStudy is { } study ? LimitEffects.For(study, findings.Scenarios, _saved, stop) : [];

    internal void Choices() => findings.Choices = ChoiceStudy.Run(findings, _runner);

    internal SweepAnswer Answer() => SweepAnswer.For(findings);

    /// <summary>The steps between the two versions that the answer compares.</summary>
    internal void Steps(SweepAnswer answer)
    {
        if (answer.Pair?.Plan is { } plan)
        {
            var startsWithV1 = plan.From == ProtocolVersion.V15 && findings.Versions.Contains(ProtocolVersion.V1);
            StepRow[] before = startsWithV1 ? [StepRow.StartingAt(ProtocolVersion.V1)] : [];
            var after = findings.Choices?.Version == plan.To ? findings.Choices.Steps() : [];
            var table = StepTable.Simulate(plan, findings.First, findings.Failovers, _runner, before, after);
            findings.Steps = new(table, answer.Pair.Harm?.Measure);
        }
    }

    internal void LimitCharts()
    {
        if (findings.LimitStudy is { } study)
        {
            findings.LimitEvidence = LimitEvidence.Simulate(study, _saved, stop);
        }
    }

    internal void MapOfChoices() => findings.RightChoice =
        findings.LimitStudy is { } study ? RightChoice.Of(_config, study.Version, study.SettingChanges, _saved, stop) : null;

    /// <summary>
    /// Roughly how long a report takes, given the speed of one thread. Long trials get smaller samples, so a very low speed does not count.
    /// </summary>
    internal static double EstimateS(SweepConfig sweep, double trialsPerS, int threads)
    {
        // A trial with a failing primary takes about three times as long as one without.
        const double DrawingS = 3, OtherTrials = 900_000, LeastTrialsPerS = 50_000, FailoverCost = 3;

        // OtherTrials includes the steps' usual sample. A single version has no steps.
        const int DesignsOfSteps = 12;
        var designs = sweep.Protocols.Count > 1 ? DesignsOfSteps : 0;
        var sampled = SafetyTest.SizeFor(sweep, sweep.Count);
        var testCost = SweepTally.CanLosePrimary(sweep) ? 0 : FailoverCost;
        var ofSteps = (1 + testCost) * designs * Math.Max(0, sampled - WorkBudget.Scenarios);
        var ofSafetyTest = testCost * sampled * sweep.Protocols.Count;
        var inParallel = ofSteps + ofSafetyTest + LimitEffects.TrialsFor(sweep.Count) + DecidingStudy.TrialsFor(sweep.Count);
        var trials = OtherTrials + LimitStudy.TrialsFor(sweep) + (inParallel / threads);
        return DrawingS + (trials / Math.Max(trialsPerS, LeastTrialsPerS));
    }

    /// <summary>Each list gets a thread of its own, because a study may have to wait for its <see cref="HeadStart"/>.</summary>
    private static void AtOnce(params Action[][] lists)
    {
        var tasks = Array.ConvertAll(lists, studies => InParallel.Begin(() => Array.ForEach(studies, study => study())));
        Task.WhenAll(tasks).GetAwaiter().GetResult();
    }
}

/// <summary>Results from the previous report, and those simulated while the sweep ran.</summary>
internal sealed class HeadStart
{
    internal SavedTrials Saved { get; private init; } = new();

    internal static HeadStart In(ResultsLayout layout) => new() { Saved = SavedTrials.Load(layout, SavedTypes.Default) };

    /// <summary>
    /// Begins the simulations that need no counts. The report then finds their results, or their failures, in <see cref="Saved"/>. So
    /// the caller only has to wait for the task, and can ignore how it ended.
    /// </summary>
    internal Task Begin(SweepConfig config, CancellationToken stop)
    {
        void Others()
        {
            AnswerStudy.Run(config, Saved, stop);
            SafetyStudy.Prepare(config, Saved, stop);
            ClusterView.Simulate(config, Saved, stop);
            var test = SafetyTest.Of(config, stop, Saved, swept: config.Count);
            var first = ScenarioSet.FirstOf(config, config.Count, stop);
            var hasV15AndV2 = config.Protocols.Contains(ProtocolVersion.V15) && config.Protocols.Contains(ProtocolVersion.V2);
            if (hasV15AndV2 && StepPlan.Between(config, ProtocolVersion.V15, ProtocolVersion.V2) is { } plan)
            {
                StepTable.Simulate(plan, first, first.WithFailingPrimary(test), new(stop, Saved), before: [], after: []);
            }
        }

        // The study of limits mostly uses one thread, and much of the report waits for it.
        return Task.WhenAll(InParallel.Begin(() => LimitStudy.For(config, Saved, stop)), InParallel.Begin(Others));
    }
}
