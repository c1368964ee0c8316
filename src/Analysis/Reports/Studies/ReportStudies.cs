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

    /// <summary>The answer, and the findings that it rests on.</summary>
    internal (SweepFindings Findings, SweepAnswer Answer) Answer()
    {
        if (counted.Scenarios == 0)
        {
            return (counted, SweepAnswer.For(counted));
        }

        var table = InParallel.Begin(() => AnswerStudy.Run(_done, saved, stop));
        var map = InParallel.Begin(Map);
        var sampled = Sample();
        var safety = Safety(sampled);
        var judged = sampled with
        {
            Safety = safety,
            Choices = Choices(sampled, safety),
            Deciding = Rows(sampled, ResultOf(table)),
            RegionMap = ResultOf(map),
        };
        var answer = SweepAnswer.For(judged);
        return (judged with { ToBuild = answer.ToBuild?.Design }, answer);
    }

    /// <summary>Adds what only the page and the slides need. Each study gets a thread, because one may wait for its head start.</summary>
    internal SweepFindings ForPictures(SweepFindings judged, HeadlinePair? pair)
    {
        if (counted.Scenarios == 0)
        {
            return judged;
        }

        var limits = InParallel.Begin(Limits);
        var cluster = InParallel.Begin(MapOfCluster);
        var steps = InParallel.Begin(() => Steps(judged, pair, judged.Choices));
        var lagLimit = InParallel.Begin(() => WithLagLimit(judged.Failovers));
        var effects = InParallel.Begin(() => EffectsOf(ResultOf(limits)));
        var charts = InParallel.Begin(() => ChartsOf(ResultOf(limits)));
        var choices = InParallel.Begin(() => MapOfChoices(ResultOf(limits)));
        var scores = InParallel.Begin(new ScoreStudy(judged, _runner).Run);
        Task.WhenAll(limits, cluster, steps, lagLimit, effects, charts, choices, scores).GetAwaiter().GetResult();

        return judged with
        {
            LimitStudy = limits.Result,
            ClusterView = cluster.Result,
            Steps = steps.Result,
            Scores = scores.Result,
            WithLagLimit = lagLimit.Result,
            LimitEffects = effects.Result,
            LimitEvidence = charts.Result,
            RightChoice = choices.Result?.WithSweepOf(charts.Result),
        };
    }

    /// <summary>The findings with the safety test, the sets of scenarios, and what the counts do not say about each version.</summary>
    internal SweepFindings Sample()
    {
        var test = counted.Summary.HasFailover ? null : SafetyTest.Of(_done, stop, saved);
        var first = ScenarioSet.FirstOf(_done, stop);
        var failovers = first.WithFailingPrimary(test);
        CutOffTrials CutOff(ProtocolVersion version) => CutOffTrials.OfFailures(_config, version, counted.TotalsOf(version), stop, saved);
        BothResults Run(ProtocolVersion version) => new(_runner.Run(version, first), _runner.Run(version, failovers));

        return counted with
        {
            SafetyTest = test,
            First = first,
            StoppedWrites = WriteStops.Find(_config, stop)?.Fact,
            CutOff = counted.Versions.ToDictionary(version => version, CutOff),
            Sampled = counted.Versions.ToDictionary(version => version, Run),
            Totals = [],
        };
    }

    /// <summary>The answer's table. A sweep whose numbers cannot be trusted gets its rows, but no advice.</summary>
    internal static DecidingFindings? Rows(SweepFindings sampled, DecidingFindings? table)
    {
        if (table is null)
        {
            return null;
        }

        var unseen = from version in sampled.Versions
                     from harm in RowRules.Harms
                     let swept = VersionMeasure.Of(sampled, harm, version).Value
                     where swept > 0 && table.ResultOf(version)![harm] == 0
                     select KeyValuePair.Create((version, harm), swept);
        table = table with { BeyondSample = unseen.ToDictionary() };
        return Headline.IfUntrustworthy(sampled) is null ? table : table with { Advice = null, Where = null };
    }

    internal SafetyCase Safety(SweepFindings sampled) => new SafetyStudy(sampled, _runner).Run();

    /// <inheritdoc cref="SweepFindings.WithLagLimit"/>
    internal ExperimentResult? WithLagLimit(ScenarioSet forLosses)
    {
        var losesWrites = counted.Versions.Contains(ProtocolVersion.V15) && _runner.Run(ProtocolVersion.V15, forLosses)[Measure.Lost] > 0;
        return losesWrites ? _runner.Run(Variant.V15WithLagLimit, forLosses) : null;
    }

    internal RegionMap? Map() => FirstMap.Of(counted, RegionSample.Simulate(_done, PanelMaps.ShownIn(_config), saved, stop), MapOfCluster);

    internal ClusterView MapOfCluster() => ClusterView.Simulate(_config, saved, stop);

    internal LimitStudy? Limits() => LimitStudy.For(_done, saved, stop);

    internal List<LimitEffect> EffectsOf(LimitStudy? limits) => limits is null ? [] : LimitEffects.For(limits, saved, stop);

    internal LimitEvidence? ChartsOf(LimitStudy? limits) => limits is null ? null : LimitEvidence.Simulate(limits, saved, stop);

    /// <inheritdoc cref="SweepFindings.Choices"/>
    internal OpenChoices? Choices(SweepFindings sampled, SafetyCase safety)
    {
        var advised = DecidingStudy.AdvisedIn(_config);
        var ofV2 = advised.Base == ProtocolVersion.V2 ? safety.Check?.ResultOf(advised) : null;
        return ofV2 is null ? null : new ChoiceStudy(sampled, safety, ofV2, _runner).Run();
    }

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
        const double DrawingS = 3, TrialsOfSearches = 900_000, LeastTrialsPerS = 50_000;

        // About how many designs run on the sample as it is, and with a failing primary, which takes three times as long.
        const int AsSwept = 80, InFailovers = 12, FailoverCost = 3;
        var tested = SweepTally.CanLosePrimary(sweep) ? 0 : InFailovers + sweep.Protocols.Count;
        var onSample = (double)ReportSample.WantedFor(sweep.Count) * (AsSwept + (FailoverCost * tested));
        return DrawingS + ((TrialsOfSearches + (onSample / threads)) / Math.Max(trialsPerS, LeastTrialsPerS));
    }

    /// <summary>Unlike <see cref="Task{TResult}.Result"/>, this does not wrap a failure.</summary>
    private static TResult ResultOf<TResult>(Task<TResult> study) => study.GetAwaiter().GetResult();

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
        void Safety()
        {
            SafetyStudy.Prepare(config, Saved, stop);
            SafetyTest.Of(config, stop, Saved);
        }

        void Table()
        {
            AnswerStudy.Run(config, Saved, stop);
            LimitStudy.For(config, Saved, stop);
            ClusterView.Simulate(config, Saved, stop);
        }

        return Task.WhenAll(InParallel.Begin(Safety), InParallel.Begin(Table));
    }
}
