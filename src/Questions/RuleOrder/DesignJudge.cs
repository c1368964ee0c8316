using System.Collections.Concurrent;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Studies;

namespace WalSweep.Questions.RuleOrder;

/// <summary>Compares designs as a report compares versions: on the same scenarios, and with a failing primary.</summary>
internal sealed class DesignJudge(ScenarioSet scenarios, Lab lab)
{
    private static readonly Measure[] _measures =
        [.. Measure.OfTrials, Measure.LostEntriesOrPayloads, Measure.LeftWithoutPrimary, Measure.FirstRebuilt, Measure.ByAccident];

    /// <summary>If two designs agree in these, every scenario went the same way. The WAL that was kept may differ.</summary>
    private static readonly Measure[] _course =
    [
        .. Measure.OfBrokenData, Measure.CaughtUp, Measure.NotRecovered, Measure.ByAccident, Measure.FirstTime, Measure.Blocked,
        Measure.WithoutWrites,
    ];

    private readonly ScenarioSet _own = scenarios with { SkipsBestEffort = scenarios.Config.Durability.Modes.Count > 1 };
    private readonly ConcurrentDictionary<(Design Design, bool InFailovers), ExperimentResult> _results = [];

    private ScenarioSet Failovers => field ??= _own.WithFailingPrimary();

    public BothResults this[Design design] => new(Run(design, inFailovers: false), Run(design, inFailovers: true));

    /// <summary>Simulates several designs at once. The slower set comes first, so that the threads end together.</summary>
    public void Prepare(IEnumerable<Design> designs)
    {
        bool[] sets = Failovers.IsSafetyTest ? [true, false] : [false];
        var runs = from inFailovers in sets from design in designs.Distinct() select (Design: design, InFailovers: inFailovers);
        lab.Map([.. runs], run => Run(run.Design, run.InFailovers));
    }

    /// <summary>The share of scenarios that break a promise: with a failing primary, if it is a promise of safety.</summary>
    public double ShareThatBreaks(Design design, Promise promise) => ResultFor(design, ShareOf(promise))[ShareOf(promise)];

    public long? FirstThatBreaks(Design design, Promise promise) =>
        _own.Start + ResultFor(design, ShareOf(promise)).Trials!.FirstWith(ShareOf(promise));

    /// <summary>How much more often a design breaks a promise than a rival does; null unless that is clear.</summary>
    public Contrast? HarmOf(Design design, Design rival, Promise promise)
    {
        var contrast = Measure.For(promise, Failovers.IsSafetyTest) is { } measure ? ContrastIn(measure, design, rival) : null;
        return contrast is { IsGain: false, Weight: > Weight.None } ? contrast : null;
    }

    /// <summary>What a design gains and pays against the one before it.</summary>
    public Effect EffectOf(Design design, Design before)
    {
        var verdict = VerdictOn([design, before]);
        var (one, rival) = (verdict.Alternatives[0], verdict.Alternatives[1]);
        return new(verdict.GainsOf(one, rival), verdict.PricesOf(one, rival), verdict.Beats(one, rival))
        {
            ChangesNothing = this[design].AsSwept.IsSameIn(_course, this[before].AsSwept)
                && this[design].InFailovers.IsSameIn(_measures.Where(measure => measure.IsOfFailovers), this[before].InFailovers),
        };
    }

    /// <summary>The index of the best design. Among equals it is the first.</summary>
    public int BestOf(IReadOnlyList<Design> designs)
    {
        var verdict = VerdictOn(designs);
        return verdict.Alternatives.ToList().IndexOf(verdict.Choice);
    }

    private static Measure ShareOf(Promise promise) =>
        promise == Promise.Lost ? Measure.LostEntriesOrPayloads : Measure.For(promise) ?? Measure.LeftWithoutPrimary;

    private ExperimentResult Run(Design design, bool inFailovers) => _results.GetOrAdd(
        (design, inFailovers), _ => lab.Get(new Experiment(design.AsVariant(), inFailovers ? Failovers : _own, _measures).Paired()));

    /// <summary>Simulates only the set that has the measure. The safety test has a twin of its own for the time without writes.</summary>
    private ExperimentResult ResultFor(Design design, Measure measure) =>
        Run(design, inFailovers: measure.IsOfFailovers && measure != Measure.WithoutWrites);

    private Contrast ContrastIn(Measure measure, Design design, Design rival)
    {
        // A plan must see every way to break the promise, so lost payloads count as lost writes here.
        var counted = measure.IsLostWrites ? Measure.LostEntriesOrPayloads : measure;
        return ResultFor(design, measure).Against(ResultFor(rival, measure), counted) with { Measure = measure };
    }

    /// <summary>The measures of a report's verdict.</summary>
    private IEnumerable<Contrast> Compare(Design design, Design rival)
    {
        Measure[] twins = Failovers.IsSafetyTest
            ? [Measure.Lost, Measure.Leaked]
            : [Measure.LostInTest, Measure.LeakedInTest, Measure.StuckInTest, Measure.WithoutWritesInTest];
        var otherStall = _own.Config.CanStopServing ? Measure.Blocked : Measure.WithoutWrites;
        var measures = Measure.OfVerdict.Except([.. twins, otherStall, Measure.TwoPrimariesPossible]);
        return measures.Select(measure => ContrastIn(measure, design, rival));
    }

    private Verdict VerdictOn(IReadOnlyList<Design> designs)
    {
        Prepare(designs);
        List<Alternative> alternatives = [.. designs.Select((_, index) => new Alternative($"design {index}", ""))];
        var designOf = alternatives.Zip(designs).ToDictionary();
        return new(alternatives, (one, rival) => Compare(designOf[one], designOf[rival]));
    }
}

/// <summary>The clear differences that a change makes, heaviest first, and whether its gains outweigh its prices.</summary>
internal sealed record Effect(List<Contrast> Gains, List<Contrast> Prices, bool IsWorthIt)
{
    /// <summary>Whether no scenario differs at all.</summary>
    public bool ChangesNothing { get; init; }
}
