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

    private ScenarioSet Failovers => _own.WithFailingPrimary();

    public BothResults this[Design design]
    {
        get
        {
            Prepare([design]);
            return new(Run(design, _own), Run(design, Failovers));
        }
    }

    /// <summary>Simulates several designs at once. The slower set comes first, so that the threads end together.</summary>
    public void Prepare(IEnumerable<Design> designs)
    {
        var runs = from set in new[] { Failovers, _own }.Distinct() from design in designs.Distinct() select (Design: design, Set: set);
        lab.Map([.. runs], run => Run(run.Design, run.Set));
    }

    /// <summary>The share of scenarios that break a promise: with a failing primary, if it is a promise of safety.</summary>
    public double ShareThatBreaks(Design design, Promise promise) => this[design][ShareOf(promise)];

    public long? FirstThatBreaks(Design design, Promise promise) =>
        _own.Start + this[design].For(ShareOf(promise)).Trials!.FirstWith(ShareOf(promise));

    public Measure? MeasureOf(Promise promise) => Measure.For(promise, Failovers.IsSafetyTest);

    /// <summary>The measures of a report's verdict.</summary>
    public IEnumerable<Contrast> Compare(BothResults own, BothResults rival)
    {
        Measure[] twins = Failovers.IsSafetyTest
            ? [Measure.Lost, Measure.Leaked]
            : [Measure.LostInTest, Measure.LeakedInTest, Measure.StuckInTest, Measure.WithoutWritesInTest];
        var otherStall = _own.Config.CanStopServing ? Measure.Blocked : Measure.WithoutWrites;

        // The safety test has a twin of its own for the time without writes.
        ExperimentResult For(BothResults results, Measure measure) =>
            measure == Measure.WithoutWrites ? results.AsSwept : results.For(measure);

        // A plan must see every way to break the promise, so lost payloads count as lost writes here.
        Contrast ContrastIn(Measure measure)
        {
            var counted = measure.IsLostWrites ? Measure.LostEntriesOrPayloads : measure;
            return For(own, measure).Against(For(rival, measure), counted) with { Measure = measure };
        }

        return Measure.OfVerdict.Except([.. twins, otherStall, Measure.TwoPrimariesPossible]).Select(ContrastIn);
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

    private ExperimentResult Run(Design design, ScenarioSet set) => lab.Get(new Experiment(design.AsVariant(), set, _measures).Paired());

    private Verdict VerdictOn(IReadOnlyList<Design> designs)
    {
        Prepare(designs);
        List<Alternative> alternatives = [.. designs.Select((_, index) => new Alternative($"design {index}", ""))];
        var results = alternatives.Zip(designs).ToDictionary(pair => pair.First, pair => this[pair.Second]);
        return new(alternatives, (one, rival) => Compare(results[one], results[rival]));
    }
}

/// <summary>The clear differences that a change makes, heaviest first, and whether its gains outweigh its prices.</summary>
internal sealed record Effect(List<Contrast> Gains, List<Contrast> Prices, bool IsWorthIt)
{
    /// <summary>Whether no scenario differs at all.</summary>
    public bool ChangesNothing { get; init; }
}
