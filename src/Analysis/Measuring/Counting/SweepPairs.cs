using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Rows;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Counting;

/// <summary>The rows of two sweeps, compared scenario by scenario under each version that both have.</summary>
internal sealed class SweepPairs : CountGroup
{
    private readonly ProtocolTotals[] _totals;
    private readonly PairCounts[] _pairs;

    /// <summary>By version and <see cref="Timing"/>.</summary>
    private readonly long[][] _timings;

    private SweepPairs(int versionCount)
    {
        _totals = [.. Enumerable.Range(0, 2 * versionCount).Select(_ => new ProtocolTotals())];
        _pairs = [.. Enumerable.Range(0, versionCount).Select(_ => new PairCounts())];
        _timings = [.. Enumerable.Range(0, versionCount).Select(_ => new long[Enum.GetValues<Timing>().Length])];
    }

    /// <inheritdoc/>
    protected override IReadOnlyList<ICounts> Parts => [.. _totals, .. _pairs, .. _timings.Select(Counters)];

    /// <inheritdoc/>
    internal override IEnumerable<ICounts> LaterParts => _totals.SelectMany(totals => totals.LaterParts);

    public static IReadOnlyList<ProtocolVersion> VersionsOf(SweepConfig first, SweepConfig second) =>
        [.. first.Protocols.Intersect(second.Protocols)];

    /// <summary>Whether both sweeps have the same faults and the same row files, so that all differences come from the settings.</summary>
    public static bool ArePaired(SweepConfig first, SweepConfig second) => first.Seed == second.Seed && first.RowsEvery == second.RowsEvery
        && ParameterSpace.All.Where(definition => definition.Section == ParameterSection.Weather)
            .All(definition =>
                ConfigLock.Write(first.Specs[definition], definition.Unit) == ConfigLock.Write(second.Specs[definition], definition.Unit));

    /// <summary>A version's totals over the compared scenarios. Versions are indexed as in <see cref="VersionsOf"/>.</summary>
    public ProtocolTotals TotalsOf(int version, bool isSecond) => _totals[(2 * version) + (isSecond ? 1 : 0)];

    /// <summary>The second sweep compared with the first, under one version.</summary>
    public PairCounts CountsOf(int version) => _pairs[version];

    /// <summary>How often the second sweep recovers clearly sooner and clearly later than the first, under one version.</summary>
    public (long Sooner, long Later) ClearlyOf(int version) =>
        (_timings[version][(int)Timing.ClearlySooner], _timings[version][(int)Timing.ClearlyLater]);

    /// <summary>Compares two paired sweeps, on the scenarios that both have.</summary>
    public static SweepPairs Count(
        SweepConfig first, SweepConfig second, IReadOnlyList<(string First, string Second)> files, CancellationToken stop)
    {
        var versions = VersionsOf(first, second);
        var sum = new SweepPairs(versions.Count);
        InParallel.For(
            files.Count,
            new ParallelOptions { MaxDegreeOfParallelism = InParallel.Threads, CancellationToken = stop },
            () => new SweepPairs(versions.Count),
            (counts, part) =>
            {
                var joined = new JoinedTrials(versions);
                joined.Read(first, files[part].First, isSecond: false, stop);
                joined.Read(second, files[part].Second, isSecond: true, stop);
                counts.Add(joined.Batches());
            },
            counts =>
            {
                lock (sum)
                {
                    sum.AddSaved(counts.Save());
                }
            });
        return sum;
    }

    private void Add(IEnumerable<TrialBatch> batches)
    {
        foreach (var batch in batches)
        {
            for (var version = 0; version < _pairs.Length; version++)
            {
                var pair = new ProtocolPair(2 * version, (2 * version) + 1);
                _pairs[version].Add(batch, pair);
                _totals[pair.First].Add(batch, pair.First);
                _totals[pair.Second].Add(batch, pair.Second);
                for (var row = 0; row < batch.TrialCount; row += batch.ProtocolCount)
                {
                    _timings[version][(int)Timings.Of(batch, row + pair.First, row + pair.Second)]++;
                }
            }
        }
    }

    /// <summary>The trials of a part in both sweeps, as if each version were two versions of one sweep.</summary>
    private sealed class JoinedTrials(IReadOnlyList<ProtocolVersion> versions)
    {
        private readonly List<TrialBatch> _batches = [];
        private readonly int[] _scenarios = new int[2];

        public void Read(SweepConfig config, string file, bool isSecond, CancellationToken stop) => StorageException.Guard(file, () =>
        {
            var scan = RowScan.Open([file]);
            int[] places = [.. versions.Select(version => config.Protocols.ToList().IndexOf(version))];
            var trials = new RowTrials(config, scan.Schema, null, batch => Add(batch, places, isSecond ? 1 : 0));
            scan.Run(trials.Columns, () => trials, threads: 1, stop);
        });

        /// <summary>The scenarios that both sweeps have.</summary>
        public IEnumerable<TrialBatch> Batches()
        {
            var left = _scenarios.Min();
            foreach (var batch in _batches.TakeWhile(_ => left > 0))
            {
                batch.ScenarioCount = Math.Min(left, TrialBatch.Capacity);
                left -= batch.ScenarioCount;
                yield return batch;
            }
        }

        private void Add(TrialBatch batch, int[] places, int side)
        {
            for (var scenario = 0; scenario < batch.ScenarioCount; scenario++)
            {
                var (index, at) = Math.DivRem(_scenarios[side], TrialBatch.Capacity);
                _scenarios[side]++;
                if (index == _batches.Count)
                {
                    _batches.Add(new TrialBatch(2 * versions.Count, variedCount: 0));
                }

                for (var version = 0; version < places.Length; version++)
                {
                    _batches[index].CopyTrial(
                        (at * 2 * places.Length) + (2 * version) + side, batch, (scenario * batch.ProtocolCount) + places[version]);
                }
            }
        }
    }
}
