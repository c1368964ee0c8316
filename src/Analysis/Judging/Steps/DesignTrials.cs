using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Steps;

/// <summary>
/// Simulates designs on a sweep's first scenarios, for every part of a report that needs only their means and shares. Parts that ask
/// for the same design and scenarios share one run.
/// </summary>
/// <param name="whole">The sweep, as far as it is done. The samples grow with it, as its safety test does.</param>
/// <param name="versions">The samples are as large as these versions can afford together.</param>
/// <param name="saved">Keeps the results.</param>
/// <param name="stop">Cancels the trials.</param>
internal sealed class DesignTrials(SweepConfig whole, IReadOnlyList<ProtocolVersion> versions, SavedTrials saved, CancellationToken stop)
{
    /// <summary>A large sample runs in parallel blocks. They depend only on its size, so all machines get the same sums.</summary>
    private const int _mostBlocks = 1_000;

    private int _failovers;

    /// <summary>The sweep, up to the last scenario that is simulated.</summary>
    public SweepConfig Sweep { get; } =
        whole.EndingAt(WorkBudget.ScenariosOfGrowing(whole.With(versions), SafetyTest.SizeFor(whole, whole.Count), stop));

    /// <summary>Best effort promises nothing, so the measures of failovers leave it out unless it is the only mode.</summary>
    private bool SkipsBestEffort => Sweep.Durability.Modes.Count > 1 && Sweep.Durability.Modes.Contains(Durability.BestEffort);

    /// <summary>The scenarios as the sweep has them. The result is empty if this program cannot simulate the version.</summary>
    public DesignResult AsSwept(ProtocolVersion version)
    {
        if (version.Record is not null || Sweep.ModelVersion != Simulation.ModelVersion)
        {
            return DesignResult.Empty;
        }

        return Run(Sweep, version, (int)Sweep.Count, SkipsBestEffort);
    }

    /// <summary>Like <see cref="AsSwept"/>, but on up to <paramref name="most"/> scenarios if the usual sample has fewer.</summary>
    public DesignResult OnLargerSample(ProtocolVersion version, int most)
    {
        var affordable = WorkBudget.ScenariosOf(whole.With([version]), most, stop: stop);
        return affordable > Sweep.Count ? Run(whole, version, affordable, SkipsBestEffort) : AsSwept(version);
    }

    /// <summary>The results in the sweep if its primaries fail, and otherwise in its safety test. Empty if that test cannot run.</summary>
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
            var affordable = WorkBudget.ScenariosOfGrowing(SafetyTest.ConfigOf(all), SafetyTest.SizeFor(whole, whole.Count), stop);
            _failovers = (int)Math.Min(affordable, Sweep.Count);
        }

        // SharedTrials keeps only the versions that a config lists. Listing the sweep's keeps other designs from taking up room.
        var test = SafetyTest.ConfigOf(own);
        var listing = test.With([.. whole.Protocols.Where(listed => listed.IsBuiltIn)]);
        return Run(listing, test.Protocols[0], _failovers, SkipsBestEffort);
    }

    /// <summary>A design on so many scenarios of the sweep or of its safety test, under every durability mode.</summary>
    public DesignResult OnFirst(int scenarios, SweepConfig config, Design design) =>
        Run(config, design.AsVariant(), scenarios, skipsBestEffort: false);

    private DesignResult Run(SweepConfig config, ProtocolVersion version, int scenarios, bool skipsBestEffort)
    {
        var blockSize = Math.Max(WorkBudget.Scenarios, scenarios / _mostBlocks);
        MeanSums[] SimulateBlock(int first, PauseTimes pauses)
        {
            var count = Math.Min(blockSize, scenarios - first);
            var trials = first == 0
                ? saved.Shared.First(count, config, version, stop)
                : new VersionTrials(config, version, stop).FinishRange(first, count);
            return DesignResult.Summarise(trials, skipsBestEffort, pauses);
        }

        DesignResult Simulate()
        {
            var pauses = new PauseTimes();
            var blocks = scenarios <= blockSize
                ? [SimulateBlock(first: 0, pauses)]
                : InParallel.Map([.. Enumerable.Sequence(0, scenarios - 1, blockSize)], first => SimulateBlock(first, pauses), stop);
            return new(blocks.Aggregate(DesignResult.Merge), pauses.Medians);
        }

        var design = version.Rules is null ? version.Name : $"{version.Rules} {Design.Of(version).SettingsKey}";
        return saved.GetOrSimulate("the versions, and changes to them", config, $"{design} {scenarios} {skipsBestEffort}", Simulate);
    }
}
