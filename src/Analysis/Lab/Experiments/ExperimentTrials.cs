using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Experiments;

/// <summary>Simulates one experiment for the lab, and adds up its trials.</summary>
/// <param name="experiment">What to simulate.</param>
/// <param name="lab">Its threads and its progress.</param>
/// <param name="sharesTrials">Whether other studies may need the same trials.</param>
internal sealed class ExperimentTrials(Experiment experiment, Lab lab, bool sharesTrials)
{
    /// <summary>A large set runs in parallel parts.</summary>
    private const int _mostParts = 64, _leastPartSize = 4_096;

    private static readonly int _causeCount = (int)Enum.GetValues<Cause>().Max() + 1;

    public ExperimentResult Simulate()
    {
        var (scenarios, measures) = (experiment.Scenarios.Count, experiment.Tallied());
        var keptKeys = experiment.KeptPerTrial?.Select(measure => measure.Key).ToList();
        var kept = keptKeys is null ? null : new KeptTrials(measures.Where(measure => keptKeys.Contains(measure.Key)), scenarios);
        var partSize = Math.Max(_leastPartSize, scenarios / _mostParts);
        var trialsOf = TrialsOfParts();
        (Tally Tally, int[] Reasons) SimulatePart(int start)
        {
            var (tally, reasons) = (new Tally(measures, trials: scenarios), new int[_causeCount]);
            var next = start;
            foreach (var block in SimulatedBlock.Of(trialsOf(start, Math.Min(partSize, scenarios - start))))
            {
                tally.Add(block);
                kept?.Set(next, block);
                next += block.Count;
                CountReasons(block, reasons);
                lab.Progress.AddDone(block.Count);
            }

            return (tally, reasons);
        }

        var parts = scenarios <= partSize
            ? [SimulatePart(start: 0)]
            : lab.Map([.. Enumerable.Sequence(0, scenarios - 1, partSize)], SimulatePart);
        lab.Progress.OnExperiment?.Invoke();

        var sum = parts.Select(part => part.Tally).Aggregate((total, more) => total.Merge(more));
        var (commonest, most) = Enumerable.Range(0, _causeCount).Select(cause => parts.Sum(part => part.Reasons[cause])).Index()
            .MaxBy(cause => cause.Item);
        return new(scenarios, [.. measures.Select(measure => measure.Key)], [.. measures.Select(measure => sum[measure].TotalOf())])
        {
            CommonestReason = most == 0 ? null : (Cause)commonest,
            Trials = kept,
            Spread = experiment.SpreadOf is { } median ? ((QuantileSums)sum[median]).Spread() : null,
        };
    }

    private static void CountReasons(SimulatedBlock block, int[] reasons)
    {
        var needsRebuild = block[Measure.NoRebuild.Value!];
        for (var index = 0; index < block.Count; index++)
        {
            reasons[(int)block.TrialAt(index).Outcome.Reason] += (int)needsRebuild[index];
        }
    }

    /// <summary>Gives the trials of a part, from its start within the set and its length.</summary>
    private Func<int, int, IEnumerable<FinishedTrial>> TrialsOfParts()
    {
        var (version, set, _) = experiment;
        var config = set.Config;
        if (set.IsSafetyTest)
        {
            // SharedTrials keeps only the versions that a config lists. Listing the sweep's keeps other designs from taking up room.
            var test = SafetyTestConfig.Of(config.With([version]));
            version = test.Protocols[0];
            config = test.With([.. config.Protocols.Where(listed => listed.IsBuiltIn)]);
        }

        var source = config.With([version]).CreateSource(version);
        var kept = set.Start == 0 && sharesTrials ? lab.Shared.KeepFirst(set.Count, config, version, lab.Stop) : [];
        return (start, count) => new VersionTrials(source, version, lab.Stop) { Kept = kept }.FinishRange(set.Start + start, count);
    }
}
