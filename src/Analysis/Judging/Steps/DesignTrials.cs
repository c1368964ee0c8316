using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Steps;

/// <summary>Simulates versions on a sweep's first scenarios. Versions with the same design share their trials.</summary>
/// <param name="sweep">It ends with the last scenario to simulate.</param>
/// <param name="saved">Keeps the results.</param>
/// <param name="stop">Cancels the trials.</param>
internal sealed class DesignTrials(SweepConfig sweep, SavedTrials saved, CancellationToken stop)
{
    public SweepConfig Sweep => sweep;

    /// <summary>Takes as many of the first scenarios as some versions can afford together.</summary>
    public static DesignTrials For(SweepConfig sweep, IReadOnlyList<ProtocolVersion> versions, SavedTrials saved, CancellationToken stop)
    {
        var scenarios = WorkBudget.ScenariosOf(sweep.With(versions), WorkBudget.Scenarios, stop: stop);
        return new(sweep.EndingAt(scenarios), saved, stop);
    }

    /// <summary>The scenarios as the sweep has them. The result is empty if this program cannot simulate the version.</summary>
    public DesignResult AsSwept(ProtocolVersion version) =>
        CanSimulate(version) ? Run("the versions, step by step", version, () => sweep.With([version])) : DesignResult.Empty;

    /// <summary>The same as a <see cref="SafetyTest"/>, unless primaries fail in the sweep itself. Empty if that test cannot run.</summary>
    public DesignResult WithFailingPrimary(ProtocolVersion version)
    {
        if (SweepTally.CanLosePrimary(sweep))
        {
            return AsSwept(version);
        }

        var own = sweep.With([version]);
        return SafetyTest.ObstacleOf(own) is null
            ? Run("the versions with a failing primary", version, () => SafetyTest.ConfigOf(own))
            : DesignResult.Empty;
    }

    private bool CanSimulate(ProtocolVersion version) => version.Record is null && sweep.ModelVersion == Simulation.ModelVersion;

    /// <summary><paramref name="createConfig"/> gives a sweep of only this version.</summary>
    private DesignResult Run(string what, ProtocolVersion version, Func<SweepConfig> createConfig)
    {
        var design = version.Rules is null ? version.Name : $"{version.Rules} {Design.Of(version).SettingsKey}";
        return saved.Of(
            what, sweep, $"{design} {sweep.Count}",
            writer => writer.WriteAll<MeanSums>(Simulate(createConfig())), reader => new DesignResult(reader.ReadAll<MeanSums>()));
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
