using System.Diagnostics;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Checking;

/// <summary>
/// Tries random sequences on random clusters, for the promises that the exhaustive search did not break. It works in rounds, and adds up
/// each in a fixed order, so the answer does not depend on the threads.
/// </summary>
internal sealed class RandomSearch(CheckPlan plan, ParallelOptions options, IProgressSink? progress)
{
    /// <summary>Drawing a cluster then takes a small part of the time.</summary>
    private const int _sequencesPerCluster = 256;

    /// <summary>Setbacks are much alike on one cluster, so they get more clusters.</summary>
    private const int _setbacksPerCluster = 64;

    /// <summary>Rounds grow, so that a common flaw ends a search early, and a long search keeps many threads busy.</summary>
    private const int _clustersOfFirstRound = 16, _mostClustersOfRound = 1024;

    /// <summary>One random sequence for so many exhaustive ones adds about a fifth to the time.</summary>
    private const int _exhaustivePerRandom = 100;

    /// <summary>No other search loses payloads, so a config that can lose them gets more clusters by default.</summary>
    private const int _fewestClusters = 8, _fewestClustersWithPayloads = 128;

    private readonly int _fewestByDefault = FewestByDefault(plan);
    private readonly int _perCluster = plan.Shape == SequenceShape.Setbacks ? _setbacksPerCluster : _sequencesPerCluster;
    private readonly long _firstDraw = plan.Shape == SequenceShape.Setbacks ? ClusterSpace.FirstDrawForSetbacks : 0;

    /// <summary>The fewest sequences that a version gets if the plan gives no number.</summary>
    public static int FewestByDefault(CheckPlan plan)
    {
        var clusters = plan.TriedKinds.HasFlag(StepKinds.Payload) ? _fewestClustersWithPayloads : _fewestClusters;
        return clusters * _sequencesPerCluster;
    }

    /// <exception cref="OperationCanceledException">Cancellation was requested. The subjects keep the finished rounds.</exception>
    public void Run(IReadOnlyList<VersionSearch> subjects)
    {
        var clock = Stopwatch.StartNew();
        var nextReportS = progress?.Interval.TotalSeconds ?? 0;
        var firstCluster = 0L;
        var clustersOfRound = _clustersOfFirstRound;
        while (true)
        {
            var tried = firstCluster * _perCluster;
            var unfinished = subjects.Where(subject => subject.Wanted != 0 && SequencesFor(subject) > tried).ToList();
            if (unfinished.Count == 0)
            {
                return;
            }

            var clustersNeeded = ((unfinished.Max(SequencesFor) - 1) / _perCluster) + 1;
            RunRound(unfinished, firstCluster, (int)Math.Min(clustersOfRound, clustersNeeded - firstCluster));
            if (progress is not null && plan.Random is { } total && clock.Elapsed.TotalSeconds >= nextReportS)
            {
                progress.Report(new(total, 0, unfinished[0].Result.RandomCounts.Sequences, clock.Elapsed.TotalSeconds));
                nextReportS = clock.Elapsed.TotalSeconds + progress.Interval.TotalSeconds;
            }

            firstCluster += clustersOfRound;
            clustersOfRound = Math.Min(2 * clustersOfRound, _mostClustersOfRound);
        }
    }

    /// <summary>How many random sequences a version gets in all.</summary>
    private long SequencesFor(VersionSearch subject) =>
        plan.Random ?? Math.Max(_fewestByDefault, subject.Result.Counts.Sequences / _exhaustivePerRandom);

    private void RunRound(List<VersionSearch> subjects, long firstCluster, int clusters)
    {
        var piecesByCluster = new List<Piece>[clusters];
        InParallel.For(clusters, options, () => new RandomSequences(plan.ClusterSpace.Seed, plan.Shape), (sequences, index) =>
        {
            var cluster = plan.ClusterSpace.Random(_firstDraw + firstCluster + index);
            piecesByCluster[index] = subjects.ConvertAll(subject => Try(sequences, subject, cluster));
        });
        for (var index = 0; index < subjects.Count; index++)
        {
            AddUp(subjects[index], Array.ConvertAll(piecesByCluster, pieces => pieces[index]));
        }
    }

    /// <summary>Gives a version the counts of a round, and the round's shortest example for each promise.</summary>
    private void AddUp(VersionSearch subject, Piece[] pieces)
    {
        // The counts leave out the further searches, for lost disks and setbacks.
        if (plan.Shape == SequenceShape.Any)
        {
            foreach (var piece in pieces)
            {
                subject.AddRandom(piece.Counts);
            }
        }

        for (var bit = 0; bit < 2 * Promises.Count; bit++)
        {
            var examples = pieces.Select(piece => piece.Examples.GetValueOrDefault(bit)).OfType<Counterexample>();
            if (examples.MinBy(example => example.Steps.Length) is { } shortest)
            {
                subject.Add(bit, shortest.Shrunk());
            }
        }
    }

    /// <summary>Tries a cluster's sequences under one version. The loop allocates only for an example that it keeps.</summary>
    private Piece Try(RandomSequences sequences, VersionSearch subject, CheckCluster cluster)
    {
        var version = subject.Result.Version;
        var space = plan.SpaceOf(version, subject.Result.Mode, cluster);
        var first = (cluster.Draw!.Value - _firstDraw) * _perCluster;
        var end = Math.Min(first + _perCluster, SequencesFor(subject));
        var counts = default(SequenceCounts);
        var examples = new Dictionary<int, Counterexample>();
        var wanted = subject.Wanted;
        for (var number = first; number < end; number++)
        {
            options.CancellationToken.ThrowIfCancellationRequested();
            var judged = sequences.Try(space, number);
            counts.Add(judged);

            var broken = judged & Promises.All;
            if (!sequences.LosesDisk)
            {
                broken |= SequenceJob.WithoutLostDisk(broken);
            }

            while ((wanted & broken) != 0)
            {
                var bit = int.TrailingZeroCount(wanted & broken);
                examples[bit] = new(version, (Promise)(bit % Promises.Count), cluster, space, [.. sequences.Steps]);
                wanted &= ~(1 << bit);
            }
        }

        return new(counts, examples);
    }

    /// <summary>One version on one cluster. The keys of the examples are as in <see cref="SequenceJob.Examples"/>.</summary>
    private sealed record Piece(SequenceCounts Counts, Dictionary<int, Counterexample> Examples);
}
