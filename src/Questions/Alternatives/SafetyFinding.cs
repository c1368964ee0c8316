using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Measures;
using WalSweep.Sweep.Running;

namespace WalSweep.Questions.Alternatives;

/// <summary>Whether a version keeps acknowledged writes. A sample without a loss does not show that, so the report's search runs.</summary>
/// <param name="Version">The version or variant.</param>
/// <param name="Values">The compared values for which it holds. For any other key, it is the worst answer among the values.</param>
/// <param name="Kept">The answer.</param>
internal sealed record SafetyFinding(ProtocolVersion Version, Change[] Values, Kept Kept)
{
    public static List<SafetyFinding> SearchAll(SweepConfig sweep, ComparisonQuestion question, CancellationToken stop)
    {
        // One search covers a range of numbers. A mode, an option or another quorum changes the protocol, and gets a search of its own.
        List<ComparedKey> apart = [];
        foreach (var key in question.Keys)
        {
            if (key.Parameter != VolumeParameters.Replicas && key.AsChoice() is { } choice)
            {
                sweep = sweep.With(sweep.Specs.With(key.Parameter!, choice), sweep.Durability);
            }
            else
            {
                apart.Add(key);
            }
        }

        List<SafetyFinding> findings = [];
        foreach (var values in (question with { Keys = apart }).Combinations())
        {
            var config = Change.SetAll(sweep, values);
            var searched = Search(config, stop);
            foreach (var version in sweep.Protocols)
            {
                var hasKnownLoss = LossTimeline.LossesOf(version, config.Specs).Count > 0;
                var found = searched.Versions.Where(result => result.Version == version);
                var answers = found.Select(result => (result with { HasKnownLoss = hasKnownLoss }).Keeps(Promise.Lost));
                findings.Add(new(version, values, WorstOf([.. answers])));
            }
        }

        return findings;
    }

    /// <summary>Scenarios are longer than the sequences of the search, so they can lose writes where it found no way.</summary>
    public SafetyFinding WithLossesIn(IReadOnlyList<ComparedRow> rows)
    {
        var sampled = rows.Where(row => row.Version == Version && Values.All(row.Values.Contains)).Select(KeptInSample);
        return this with { Kept = WorstOf([Kept, .. sampled]) };
    }

    private static CheckResult Search(SweepConfig config, CancellationToken stop)
    {
        var modes = config.Durability.Modes;
        var plan = CheckPlan.OfReport(config, config.Protocols, modes[0]) with { Modes = modes, EndsAtLossWithIntactDisks = true };
        var result = new SafetyJudge(plan, new() { MaxDegreeOfParallelism = InParallel.Threads, CancellationToken = stop }).Run();
        stop.ThrowIfCancellationRequested();
        return result;
    }

    private static Kept KeptInSample(ComparedRow row)
    {
        if (row.WithFailingPrimary?[Measure.LostWithoutDiskLoss] > 0)
        {
            return Kept.No;
        }

        return row.WithFailingPrimary?[Measure.Lost] > 0 ? Kept.UnlessDiskDies : Kept.Yes;
    }

    /// <summary>A loss outranks "undecided", which is the lowest value but outranks "yes".</summary>
    private static Kept WorstOf(List<Kept> answers) => answers.Max() > Kept.Yes ? answers.Max() : answers.Min();
}
