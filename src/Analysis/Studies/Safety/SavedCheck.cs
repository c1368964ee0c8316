using WalSweep.Analysis.Checking;

namespace WalSweep.Analysis.Studies;

/// <summary>A <see cref="CheckResult"/> without its plan, which must have one mode.</summary>
internal sealed record SavedCheck(int Faults, List<SavedCheck.SavedVersion> Versions)
{
    public static SavedCheck From(CheckResult result) => new(result.Faults, [.. result.Versions.Select(Save)]);

    public CheckResult ToResult(CheckPlan plan) =>
        new(plan, Faults, [.. Versions.Select((saved, index) => Restore(saved, plan.Versions[index], plan))]);

    private static SavedVersion Save(VersionResult result)
    {
        List<Counterexample?> examples = [.. result.Shortest, .. result.ShortestWithoutLostDisk];
        var sequences = examples.ConvertAll(example => Save(example?.Cluster, example?.Steps));
        var undecided = Save(result.Undecided?.Cluster, result.Undecided?.Steps);
        return new([result.Counts, result.RandomCounts], sequences, undecided);
    }

    private static SavedSequence? Save(CheckCluster? cluster, Fault[]? steps) =>
        cluster is null || steps is null or [] ? null : new(cluster.Number, cluster.Draw ?? -1, steps);

    private static VersionResult Restore(SavedVersion saved, ProtocolVersion version, CheckPlan plan)
    {
        var mode = plan.Modes[0];

        Counterexample? RestoreExample(SavedSequence? sequence, int bit)
        {
            if (sequence is null)
            {
                return null;
            }

            var cluster = sequence.ClusterIn(plan);
            var space = plan.SpaceOf(version, mode, cluster, sequence.Steps.Length);
            return new(version, (Promise)(bit % Promises.Count), cluster, space, sequence.Steps);
        }

        var examples = saved.Examples.Select(RestoreExample).ToList();
        return new(version, mode, saved.Counts[0], examples[..Promises.Count])
        {
            ShortestWithoutLostDisk = examples[Promises.Count..],
            Undecided = saved.Undecided is { } undecided ? (undecided.ClusterIn(plan), undecided.Steps) : null,
            RandomCounts = saved.Counts[1],
        };
    }

    /// <summary>The counts are the exhaustive search's and then the random one's. Examples without a lost disk come last.</summary>
    internal sealed record SavedVersion(SequenceCounts[] Counts, List<SavedSequence?> Examples, SavedSequence? Undecided);

    /// <summary>A cluster of the plan has a negative draw.</summary>
    internal sealed record SavedSequence(int Cluster, long Draw, Fault[] Steps)
    {
        public CheckCluster ClusterIn(CheckPlan plan) =>
            Draw < 0 ? plan.Clusters[Cluster - 1] : plan.ClusterSpace.Random(Draw) with { Number = Cluster };
    }
}
