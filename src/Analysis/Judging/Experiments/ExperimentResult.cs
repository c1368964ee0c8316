using System.Collections.Concurrent;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Experiments;

/// <summary>What an experiment measured.</summary>
internal sealed class ExperimentResult(Experiment experiment)
{
    private static readonly int _causeCount = (int)Enum.GetValues<Cause>().Max() + 1;

    private readonly Measure[] _measures = [.. experiment.Measures];
    private readonly MeanSums[] _sums = new MeanSums[experiment.Measures.Count];
    private readonly int[] _reasons = new int[_causeCount];
    private readonly ExactP99 _slowestS = new(experiment.Scenarios.Count);

    /// <summary>An exact interval takes a search, and a table asks for each share many times.</summary>
    private readonly ConcurrentDictionary<string, Measured> _shares = [];

    public int Count { get; private set; }

    /// <summary>Null unless the experiment <see cref="Experiment.IsPaired"/>.</summary>
    public TrialSample? Pairs { get; } =
        experiment.IsPaired ? new(experiment.Scenarios.Count, skipsBestEffort: false, Measure.WithoutPrimary) : null;

    public double MostWalBytes { get; private set; }

    /// <summary>The p99 of <see cref="FinishedTrial.SlowestRecoveryS"/>.</summary>
    public Measured SlowestP99S => _slowestS.Result;

    /// <summary>The commonest reason among the trials that rebuild or do not recover; null if there is no such trial.</summary>
    public Cause? CommonestReason => _reasons.Max() == 0 ? null : (Cause)Array.IndexOf(_reasons, _reasons.Max());

    public double this[Measure measure] => SumsOf(measure).Mean.Value;

    public MeanSums SumsOf(Measure measure) => _sums[Array.IndexOf(_measures, measure)];

    /// <summary>A share's interval is binomial, so it has a width even if nothing happened.</summary>
    public Measured ShareOf(Measure share) => _shares.GetOrAdd(share.Name, _ =>
    {
        var sums = SumsOf(share);
        return sums.Mean with { Interval = Proportion.Of((long)sums.Sum, (long)sums.Count) };
    });

    public void Add(FinishedTrial trial)
    {
        for (var index = 0; index < _sums.Length; index++)
        {
            _sums[index].Add(_measures[index].InTrial!(trial));
        }

        ref readonly var outcome = ref trial.Outcome;
        if (outcome.Rebuilds > 0 || trial.Fate == Fate.NotRecovered)
        {
            _reasons[(int)outcome.Reason]++;
        }

        MostWalBytes = Math.Max(MostWalBytes, outcome.WalPeakBytes);
        _slowestS.Add(trial.SlowestRecoveryS);
        Pairs?.Add(trial);
        Count++;
    }
}
