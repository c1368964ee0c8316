using System.Collections.Concurrent;
using System.Runtime.CompilerServices;

namespace WalSweep.Analysis.Trials;

/// <summary>
/// Gives a report's studies the trials of a design on a config's first scenarios. Most studies need the config's own versions, so those
/// trials are simulated once and kept. Several threads may use it. A study that changes single scenarios shares nothing, so it creates
/// its own <see cref="VersionTrials"/>.
/// </summary>
internal sealed class SharedTrials
{
    /// <summary>Kept trials usually take at most this many bytes, and never more than one part in this many of the memory.</summary>
    private const int _usualBytes = 32 << 20, _partsOfMemory = 32;

    /// <summary>By the digest of a config that has only that design.</summary>
    private readonly ConcurrentDictionary<string, KeptRecords> _kept = [];

    private long _keptCount;

    /// <summary>Beyond this many trials, each study simulates its own, with the same results.</summary>
    public long MostKept { get; init; } =
        Math.Min(_usualBytes, GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / _partsOfMemory) / Unsafe.SizeOf<TrialRecord>();

    /// <summary>The trials in the order of their scenarios.</summary>
    public IEnumerable<FinishedTrial> First(long count, SweepConfig config, ProtocolVersion version, CancellationToken stop) =>
        new VersionTrials(config, version, stop) { Kept = KeepFirst(count, config, version, stop) }.FinishRange(first: 0, count);

    /// <summary>For a study that picks single scenarios. It finds the trials that are kept by now, and keeps no others.</summary>
    public VersionTrials ForSingleScenarios(SweepConfig config, ProtocolVersion version, CancellationToken stop)
    {
        var keptByNow = KeepFirst(count: 0, config, version, stop);
        return new(config, version, stop) { Kept = keptByNow };
    }

    /// <summary>
    /// Simulates the missing trials if there is room, and returns all that are kept. The array can be longer or shorter than
    /// <paramref name="count"/>. It is empty for a design that the config does not list.
    /// </summary>
    public TrialRecord[] KeepFirst(long count, SweepConfig config, ProtocolVersion version, CancellationToken stop)
    {
        if (MostKept == 0 || !IsListed(version, config))
        {
            return [];
        }

        // Few studies read more than the usual sample, so no more is kept.
        var wanted = (int)Math.Min(count, ReportSample.Usual);
        var key = ConfigLock.Digest(config.With([Design.Of(version).AsVariant()]));
        var kept = _kept.GetOrAdd(key, _ => new());
        lock (kept)
        {
            var known = kept.Records.Length;
            var hasRoom = TryReserve(Math.Max(0, wanted - known));
            if (hasRoom && wanted > known)
            {
                var records = new TrialRecord[wanted];
                kept.Records.CopyTo(records, 0);
                var scenario = known;
                foreach (var trial in new VersionTrials(config, version, stop).FinishRange(known, wanted - known))
                {
                    records[scenario] = trial.Record;
                    scenario++;
                }

                kept.Records = records;
            }

            return kept.Records;
        }
    }

    /// <summary>Whether the config has a version of the same design, under whatever name.</summary>
    private static bool IsListed(ProtocolVersion version, SweepConfig config)
    {
        // Another program's protocol has no rules to compare.
        if (version.Rules is null)
        {
            return false;
        }

        var design = Design.Of(version);
        return config.Protocols.Any(listed => listed.Rules == version.Rules && Design.Of(listed) == design);
    }

    private bool TryReserve(int count)
    {
        var total = Interlocked.Add(ref _keptCount, count);
        if (total > MostKept)
        {
            Interlocked.Add(ref _keptCount, -count);
        }

        return total <= MostKept;
    }

    /// <summary>A longer array replaces the old one, so a reader needs no lock.</summary>
    private sealed class KeptRecords
    {
        public TrialRecord[] Records { get; set; } = [];
    }
}
