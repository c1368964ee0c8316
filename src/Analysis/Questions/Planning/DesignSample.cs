using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Planning;

/// <summary>
/// One design on consecutive scenarios of a config, measured as a report measures a version. If no primary fails in them, the same
/// scenarios run again as a <see cref="SafetyTest"/>.
/// </summary>
internal sealed class DesignSample
{
    /// <summary>It decides whether a design is safe. In a verdict, it counts as time without writes.</summary>
    private static readonly Measure _noPrimary =
        new("no_primary", "no primary", Topic.Safety, "", "") { InTrial = trial => trial.Breaks(Promise.NoPrimary) };

    private readonly TrialSample _withFailover;
    private readonly long _first;

    public DesignSample(SweepConfig config, Design design, long first, int count, CancellationToken stop)
    {
        var own = config.With([design.AsVariant()]);
        (_first, Own) = (first, Run(own, first, count, stop));
        _withFailover = SweepTally.CanLosePrimary(own) ? Own : Run(SafetyTest.ConfigOf(own), first, count, stop);
    }

    /// <summary>The trials of the config's own scenarios.</summary>
    public TrialSample Own { get; }

    public double WalBytes => this[Measure.WalKept];

    private bool IsTested => _withFailover != Own;

    public double this[Measure measure] => SampleOf(measure)[measure].Value;

    /// <summary>The scenarios that break a promise: with a failing primary, if it is a promise of safety.</summary>
    public long CountOf(Promise promise) => SampleOf(ShareOf(promise)).CountOf(ShareOf(promise)).Count;

    public long? FirstThatBreaks(Promise promise) => _first + SampleOf(ShareOf(promise)).FirstWith(ShareOf(promise));

    public Measure? MeasureOf(Promise promise) => Measure.For(promise, IsTested);

    /// <summary>Whether every scenario went the same way.</summary>
    public bool IsSameAs(DesignSample other) => Own.IsSameAs(other.Own) && _withFailover.HasSameFailoversAs(other._withFailover);

    /// <summary>The measures of a report's verdict, against a rival. <see cref="RouteSearch"/> weighs the WAL separately.</summary>
    public IEnumerable<Contrast> Against(DesignSample rival)
    {
        Measure[] twins = IsTested
            ? [Measure.Lost, Measure.Leaked, Measure.WithoutWrites]
            : [Measure.LostInTest, Measure.LeakedInTest, Measure.StuckInTest, Measure.WithoutWritesInTest, Measure.Blocked];
        return Measure.All.Except([.. twins, Measure.TwoPrimariesPossible, Measure.Mean, Measure.WalKept])
            .Select(measure => SampleOf(measure).Against(rival.SampleOf(measure), measure));
    }

    private static Measure ShareOf(Promise promise) => Measure.For(promise) ?? _noPrimary;

    private static TrialSample Run(SweepConfig config, long first, int count, CancellationToken stop)
    {
        var trials = new VersionTrials(config, config.Protocols[0], stop);
        return new TrialSample(count, config.Durability.Modes.Count > 1, _noPrimary).Fill(trials.FinishRange(first, count));
    }

    private TrialSample SampleOf(Measure measure) => measure.IsOfFailovers ? _withFailover : Own;
}
