using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Steps;

/// <summary>Simulates versions on a sweep's first scenarios. Versions with the same design share their trials.</summary>
/// <param name="whole">The sweep.</param>
/// <param name="versions">The samples are as large as these versions can afford together.</param>
/// <param name="saved">Keeps the results.</param>
/// <param name="stop">Cancels the trials.</param>
internal sealed class DesignTrials(SweepConfig whole, IReadOnlyList<ProtocolVersion> versions, SavedTrials saved, CancellationToken stop)
{
    private int _failovers;

    /// <summary>It ends with the last scenario that is simulated.</summary>
    public SweepConfig Sweep { get; } = whole.EndingAt(WorkBudget.ScenariosOf(whole.With(versions), WorkBudget.Scenarios, stop: stop));

    /// <summary>The scenarios as the sweep has them. The result is empty if this program cannot simulate the version.</summary>
    public DesignResult AsSwept(ProtocolVersion version) =>
        CanSimulate(version) ? Run("the versions, step by step", version, Sweep.With([version])) : DesignResult.Empty;

    /// <summary>The same as a <see cref="SafetyTest"/>, unless primaries fail in the sweep itself. Empty if that test cannot run.</summary>
    public DesignResult WithFailingPrimary(ProtocolVersion version)
    {
        if (SweepTally.CanLosePrimary(Sweep))
        {
            return AsSwept(version);
        }

        var (own, all) = (Sweep.With([version]), Sweep.With(versions));
        if (SafetyTest.ObstacleOf(own) is not null || SafetyTest.ObstacleOf(all) is not null)
        {
            return DesignResult.Empty;
        }

        if (_failovers == 0)
        {
            // These trials can be far longer, because the test lifts the sweep's limits.
            _failovers = WorkBudget.ScenariosOf(SafetyTest.ConfigOf(all), WorkBudget.Scenarios, stop: stop);
        }

        return Run("the versions with a failing primary", version, SafetyTest.ConfigOf(own).EndingAt(_failovers));
    }

    private bool CanSimulate(ProtocolVersion version) => version.Record is null && Sweep.ModelVersion == Simulation.ModelVersion;

    /// <summary><paramref name="config"/> has only this version.</summary>
    private DesignResult Run(string what, ProtocolVersion version, SweepConfig config)
    {
        var design = version.Rules is null ? version.Name : $"{version.Rules} {Design.Of(version).SettingsKey}";
        return saved.Of(
            what, Sweep, $"{design} {config.Count}",
            writer => writer.WriteAll<MeanSums>(Simulate(config)), reader => new DesignResult(reader.ReadAll<MeanSums>()));
    }

    private MeanSums[] Simulate(SweepConfig config)
    {
        var trials = new VersionTrials(config, config.Protocols[0], stop);
        var inTrial = StepMeasures.All.ConvertAll(measure => measure.InTrial!);
        var isOfFailovers = StepMeasures.All.ConvertAll(StepMeasures.OfFailovers.Contains);
        var hasOtherModes = config.Durability.Modes.Any(mode => mode != Durability.BestEffort);
        var sums = new MeanSums[inTrial.Count];
        for (var scenario = 0; scenario < config.Count; scenario++)
        {
            var trial = new FinishedTrial(in trials.Run(scenario));
            var skipsFailovers = hasOtherModes && trials.Parameters.Durability == Durability.BestEffort;
            for (var measure = 0; measure < sums.Length; measure++)
            {
                if (!(skipsFailovers && isOfFailovers[measure]))
                {
                    sums[measure].Add(inTrial[measure](trial));
                }
            }
        }

        return sums;
    }
}

/// <summary>The <see cref="StepMeasures"/> of one design. Without trials, each is NaN.</summary>
internal sealed class DesignResult(MeanSums[] sums)
{
    public static DesignResult Empty { get; } = new(new MeanSums[StepMeasures.All.Count]);

    public int Scenarios => (int)SumsOf(Measure.NotRecovered).Count;

    public double this[Measure measure] => SumsOf(measure).Mean.Value;

    /// <summary>For a share: the trials that have its event, and all that count for it.</summary>
    public (long Count, long Trials) CountOf(Measure measure) => ((long)SumsOf(measure).Sum, (long)SumsOf(measure).Count);

    public Contrast Against(DesignResult rival, Measure measure)
    {
        if (measure.Statistic is not null)
        {
            return Contrast.OfEstimates(measure, SumsOf(measure).Mean, rival.SumsOf(measure).Mean);
        }

        var (count, trials) = CountOf(measure);
        return Contrast.OfCounts(measure, count, rival.CountOf(measure).Count, trials);
    }

    private MeanSums SumsOf(Measure measure) => sums[StepMeasures.All.IndexOf(measure)];
}
