using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Alternatives;

/// <summary>What V1.5 as SeaweedFS built it loses, which precedes a table with the losses of ours. See <see cref="LossesOfV15"/>.</summary>
internal static class ComparedAsBuilt
{
    private static readonly Measure[] _measures = [TrialMeasures.Lost, TrialMeasures.NeverResumes];

    /// <summary>Takes the scenarios of each row in which our V1.5 loses writes. Empty if there are none.</summary>
    public static DefaultNotice[] Notices(IEnumerable<ScenarioSet> losing, CancellationToken stop)
    {
        var results = new ExperimentRunner(stop).SimulateAll([.. losing.Select(set => new Experiment(Variant.V15AsBuilt, set, _measures))]);
        string Range(Measure measure)
        {
            var shares = results.Select(result => (double)result.CountOf(measure).Count / result.Scenarios).ToList();
            var (least, most) = (LossesOfV15.ShareText(shares.Min()), LossesOfV15.ShareText(shares.Max()));
            return least == most ? most : shares.Min() == 0 ? $"up to {most}" : $"{least} to {most}";
        }

        string Text() => $"As SeaweedFS built it, V1.5 loses writes in {Range(TrialMeasures.Lost)}, and writes never resume in "
            + $"{Range(TrialMeasures.NeverResumes)}. Here it is without {LossesOfV15.Gates}.";
        return results.Length == 0 ? [] : [new(Text())];
    }
}
