using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.ClusterMaps;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Deciding;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Regions;
using WalSweep.Analysis.Steps;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>
/// Everything that a report simulates. Each study takes what it needs, and returns its result. The page and the slides only read the
/// results. Each is simulated once, and most are saved for the next report.
/// </summary>
/// <param name="counted">The findings without any study.</param>
/// <param name="saved">Keeps the results.</param>
/// <param name="stop">Cancels the trials.</param>
internal sealed class ReportStudies(SweepFindings counted, SavedTrials saved, CancellationToken stop)
{
    private readonly ExperimentRunner _runner = new(stop, saved);
    private readonly SweepConfig _config = counted.Config, _done = counted.Config.EndingAt(counted.Scenarios);

    /// <summary>Studies that do not need each other get a thread each, because one may have to wait for its head start.</summary>
    internal (SweepFindings Findings, SweepAnswer Answer) RunAll()
    {
        if (counted.Scenarios == 0)
        {
            return (counted, SweepAnswer.For(counted));
        }

        var limits = InParallel.Begin(Limits);
        var map = InParallel.Begin(Map);
        var cluster = InParallel.Begin(MapOfCluster);
        var answered = InParallel.Begin(() => Answer(limits));
        var effects = InParallel.Begin(() => EffectsOf(ResultOf(limits)));
        var charts = InParallel.Begin(() => ChartsOf(ResultOf(limits)));
        var choices = InParallel.Begin(() => MapOfChoices(ResultOf(limits)));
        Task.WhenAll(limits, map, cluster, answered, effects, charts, choices).GetAwaiter().GetResult();

        var (judged, answer) = answered.Result;
        var findings = judged with
        {
            RegionSample = map.Result,
            ClusterView = cluster.Result,
            LimitEffects = effects.Result,
            LimitEvidence = charts.Result,
            RightChoice = choices.Result?.WithSweepOf(charts.Result),
        };
        return (findings, answer);
    }

    /// <summary>The findings with the safety test, the sets of scenarios, and what the counts do not say about each version.</summary>
    internal SweepFindings Sample()
    {
        var test = counted.Summary.HasFailover ? null : SafetyTest.Of(_config, stop, saved, swept: counted.Scenarios);
        var first = ScenarioSet.FirstOf(_config, counted.Scenarios, stop);
        var failovers = first.WithFailingPrimary(test);
        var countsInTable = test is null && AnswerStudy.CanRun(_done);
        CutOffTrials CutOff(ProtocolVersion version) => CutOffTrials.OfFailures(_config, version, counted.TotalsOf(version), stop, saved);
        BothResults Run(ProtocolVersion version) => new(_runner.Run(version, first), _runner.Run(version, failovers));

        return counted with
        {
            SafetyTest = test,
            First = first,
            ForLosses = countsInTable ? new DecidingStudy(_done, saved, stop).Scenarios : failovers,
            StoppedWrites = WriteStops.Find(_config, stop)?.Fact,
            CutOff = counted.Versions.ToDictionary(version => version, CutOff),
            Sampled = counted.Versions.ToDictionary(version => version, Run),
            Totals = [],
        };
    }

    /// <summary>The answer's table. A sweep whose numbers cannot be trusted gets its rows, but no advice.</summary>
    internal DecidingFindings? Rows(SweepFindings sampled)
    {
        var rows = AnswerStudy.Run(_done, saved, stop);
        return rows is null || Headline.IfUntrustworthy(sampled) is null ? rows : rows with { Advice = null, Where = null };
    }

    internal SafetyCase Safety(SweepFindings sampled) => new SafetyStudy(sampled, _runner).Run();

    /// <inheritdoc cref="SweepFindings.WithLagLimit"/>
    internal ExperimentResult? WithLagLimit(ScenarioSet forLosses)
    {
        var losesWrites = counted.Versions.Contains(ProtocolVersion.V15) && _runner.Run(ProtocolVersion.V15, forLosses)[Measure.Lost] > 0;
        return losesWrites ? _runner.Run(Variant.V15WithLagLimit, forLosses) : null;
    }

    internal RegionSample? Map() => RegionSample.Simulate(_done, counted.MainVersion, saved, stop);

    internal ClusterView MapOfCluster() => ClusterView.Simulate(_config, saved, stop);

    internal LimitStudy? Limits() => LimitStudy.For(_done, saved, stop);

    internal List<LimitEffect> EffectsOf(LimitStudy? limits) =>
        limits is null ? [] : LimitEffects.For(limits, counted.Scenarios, saved, stop);

    internal LimitEvidence? ChartsOf(LimitStudy? limits) => limits is null ? null : LimitEvidence.Simulate(limits, saved, stop);

    /// <inheritdoc cref="SweepFindings.Choices"/>
    internal OpenChoices? Choices(SweepFindings sampled, SafetyCase safety, LimitStudy? limits) =>
        limits is { HasLimits: true } && safety.Check?.ResultOf(limits.Version) is { } ofV2
            ? new ChoiceStudy(sampled, safety, limits, ofV2, _runner).Run()
            : null;

    /// <summary>The steps between the two versions that the answer compares.</summary>
    internal StepChart? Steps(SweepFindings sampled, HeadlinePair? pair, OpenChoices? choices)
    {
        if (pair?.Plan is not { } plan)
        {
            return null;
        }

        var startsWithV1 = plan.From == ProtocolVersion.V15 && counted.Versions.Contains(ProtocolVersion.V1);
        StepRow[] before = startsWithV1 ? [StepRow.StartingAt(ProtocolVersion.V1)] : [];
        var after = choices?.Version == plan.To ? choices.Steps() : [];
        return new(StepTable.Simulate(plan, sampled.First, sampled.Failovers, _runner, before, after), pair.Harm?.Measure);
    }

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

    /// <summary>Unlike <see cref="Task{TResult}.Result"/>, this does not wrap a failure.</summary>
    private static TResult ResultOf<TResult>(Task<TResult> study) => study.GetAwaiter().GetResult();

    /// <summary>The answer, and the findings that it rests on or that follow from it.</summary>
    private (SweepFindings Findings, SweepAnswer Answer) Answer(Task<LimitStudy?> limits)
    {
        var sampled = Sample();
        var safety = Safety(sampled);
        var judged = sampled with
        {
            Safety = safety,
            WithLagLimit = WithLagLimit(sampled.ForLosses),
            Deciding = Rows(sampled),
            LimitStudy = ResultOf(limits),
            Choices = Choices(sampled, safety, ResultOf(limits)),
        };
        var answer = SweepAnswer.For(judged);
        return (judged with { ToBuild = answer.ToBuild?.Design, Steps = Steps(sampled, answer.Pair, judged.Choices) }, answer);
    }

    private RightChoice? MapOfChoices(LimitStudy? limits) =>
        limits is null ? null : RightChoice.Of(_config, limits.Version, limits.SettingChanges, saved, stop);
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
