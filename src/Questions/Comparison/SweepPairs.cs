using WalSweep.Sweep.Rows;
using WalSweep.Sweep.Running;

namespace WalSweep.Questions.Comparison;

/// <summary>Stored scenarios that lie in one part of each sweep. The parts are given by their places among the finished ones.</summary>
internal sealed record SharedRange(int PartBefore, int PartAfter, long FirstScenario, long Step, int Count)
{
    public long ScenarioAt(int index) => FirstScenario + (index * Step);
}

/// <summary>Joins the stored rows of two sweeps, or of two versions in one sweep, scenario by scenario.</summary>
internal static class SweepPairs
{
    /// <summary>Each thread holds a part of both sweeps. These limits keep the memory small on a large machine.</summary>
    private const int _mostThreads = 8, _mostHeldBytes = 80 << 20;

    /// <summary>The versions that both sweeps have. If each has just one that the other lacks, those two come first.</summary>
    public static List<VersionPair> VersionsOf(SweepConfig before, SweepConfig after)
    {
        static string NameOf(ProtocolVersion version) => version.Name;
        List<VersionPair> pairs = [.. before.Protocols.Join(after.Protocols, NameOf, NameOf, (old, now) => new VersionPair(old, now))];
        List<ProtocolVersion> dropped = [.. before.Protocols.Except(pairs.Select(pair => pair.Before))];
        List<ProtocolVersion> added = [.. after.Protocols.Except(pairs.Select(pair => pair.After))];
        return dropped.Count == 1 && added.Count == 1 ? [new(dropped[0], added[0]), .. pairs] : pairs;
    }

    /// <summary>A key that gives the two sweeps other faults, or rows for other scenarios. Null if they are paired.</summary>
    public static string? FindUnpairingKey(SweepConfig first, SweepConfig second)
    {
        if (first.Seed != second.Seed)
        {
            return ConfigKeys.Seed;
        }

        if (first.Sampler != second.Sampler)
        {
            return ConfigKeys.Sampling;
        }

        // A fault can be a multiple of a setting, and then changes with it.
        var ofFaults = ParameterSpace.All.Where(definition => definition.Section == ParameterSection.Weather).ToList();
        for (var index = 0; index < ofFaults.Count; index++)
        {
            var definition = ofFaults[index];
            if (ConfigLock.Write(first.Specs[definition], definition.Unit) != ConfigLock.Write(second.Specs[definition], definition.Unit))
            {
                return definition.Path;
            }

            if (first.Specs[definition] is RelativeSpec multiple && !ofFaults.Contains(multiple.BaseParameter))
            {
                ofFaults.Add(multiple.BaseParameter);
            }
        }

        return first.RowsEvery == second.RowsEvery ? null : ConfigKeys.Rows;
    }

    public static bool ShareRows(StoredParts before, StoredParts after) => SharedRanges(before, after).Count > 0;

    /// <summary>The sweeps must <see cref="ShareRows"/>. Pass one sweep as both, and its rows are read only once.</summary>
    public static List<PairedTrials> Count(
        StoredParts before, StoredParts after, List<VersionPair> versions, ChangedScenarioList? list, CancellationToken stop)
    {
        var sums = versions.ConvertAll(pair => new PairedTrials(pair));
        var ranges = SharedRanges(before, after);
        var (scanBefore, scanAfter) = (StoredTrials.Open(before), StoredTrials.Open(after));
        RowColumn[] outcomes = [.. RowColumns.Outcome.Intersect(scanBefore.Schema.Columns).Intersect(scanAfter.Schema.Columns)];
        var bytesPerThread = new[] { before, after }.Distinct().Sum(StoredTrials.BytesFor);
        var threads = Math.Clamp(_mostHeldBytes / bytesPerThread, 1, Math.Min(InParallel.Threads, _mostThreads));
        List<ProtocolVersion> old = [.. versions.Select(pair => pair.Before)], now = [.. versions.Select(pair => pair.After)];
        List<Worker> workers = [];
        while (workers.Count < threads)
        {
            var trialsBefore = new StoredTrials(before, scanBefore, outcomes, before == after ? [.. old.Union(now)] : old);
            var trialsAfter = before == after ? trialsBefore : new(after, scanAfter, outcomes, now);
            workers.Add(new(trialsBefore, trialsAfter, versions.ConvertAll(pair => new PairedTrials(pair))));
        }

        // The workers take one range each and then wait, so that the list gets its scenarios in order.
        foreach (var round in ranges.Chunk(workers.Count))
        {
            InParallel.For(round.Length, new() { CancellationToken = stop }, index => workers[index].Count(round[index], stop));
            foreach (var (range, worker) in round.Zip(workers))
            {
                list?.Add(worker.Before, worker.After, versions, range);
            }
        }

        foreach (var (sum, counts) in workers.SelectMany(worker => sums.Zip(worker.Counts)))
        {
            sum.Merge(counts);
        }

        return sums;
    }

    /// <summary>The two sweeps may have other counts and part sizes, and an unfinished one may have gaps.</summary>
    private static List<SharedRange> SharedRanges(StoredParts before, StoredParts after)
    {
        var step = before.Config.RowsEvery;
        long StoredBelow(long scenario) => (scenario + step - 1) / step;

        List<SharedRange> ranges = [];
        var (left, right) = (0, 0);
        while (left < before.Parts.Count && right < after.Parts.Count)
        {
            var (one, other) = (before.Parts[left], after.Parts[right]);
            var first = StoredBelow(Math.Max(one.FirstScenario, other.FirstScenario));
            var end = StoredBelow(Math.Min(one.EndScenario, other.EndScenario));
            if (first < end)
            {
                ranges.Add(new(left, right, first * step, step, (int)(end - first)));
            }

            left += one.EndScenario <= other.EndScenario ? 1 : 0;
            right += other.EndScenario <= one.EndScenario ? 1 : 0;
        }

        return ranges;
    }

    private sealed record Worker(StoredTrials Before, StoredTrials After, List<PairedTrials> Counts)
    {
        public void Count(SharedRange range, CancellationToken stop)
        {
            // Hashing decodes every outcome column, so it stops once each pair has shown a difference.
            var needsHashes = Counts.Exists(counts => counts.IsIdentical);
            Before.Load(range.PartBefore, needsHashes, stop);
            After.Load(range.PartAfter, needsHashes, stop);
            foreach (var counts in Counts)
            {
                counts.Add(Before.In(range, counts.Versions.Before), After.In(range, counts.Versions.After), range);
            }
        }
    }
}
