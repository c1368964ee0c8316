using System.Collections.Concurrent;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Trials;

/// <summary>
/// Gives a report's studies the trials of a design on a config's first scenarios. Most start from the config's own versions, so those
/// trials are simulated once and kept. Several threads may use it. A study that picks or changes single scenarios uses
/// <see cref="VersionTrials"/> instead.
/// </summary>
internal sealed class SharedTrials
{
    /// <summary>About the size of a <see cref="FinishedTrial"/>.</summary>
    private const int _bytesPerTrial = 220;

    /// <summary>Kept trials take at most this many bytes, and at most one part in this many of the memory.</summary>
    private const int _mostBytes = 32 << 20, _partsOfMemory = 32;

    /// <summary>By the digest of a config that has only that design.</summary>
    private readonly ConcurrentDictionary<string, List<FinishedTrial>> _kept = [];

    private long _keptCount;

    /// <summary>Beyond this many trials, each study simulates its own, with the same results.</summary>
    public long MostKept { get; init; } =
        Math.Min(_mostBytes, GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / _partsOfMemory) / _bytesPerTrial;

    /// <summary>The trials in the order of their scenarios. Do not change them. An object may be reused for a later trial.</summary>
    public IEnumerable<FinishedTrial> First(long count, SweepConfig config, ProtocolVersion version, CancellationToken stop)
    {
        var kept = KeepFirst(count, config, version, stop);
        if (kept.Count == count)
        {
            return kept;
        }

        var others = new VersionTrials(config, version, stop).FinishRange(kept.Count, count - kept.Count);
        return kept.Concat(others);
    }

    /// <summary>As many of the first trials as can be kept, which may be none.</summary>
    public List<FinishedTrial> KeepFirst(long count, SweepConfig config, ProtocolVersion version, CancellationToken stop)
    {
        if (!IsListed(version, config))
        {
            return [];
        }

        // Few studies read more than the usual sample, so no more is kept.
        var wanted = (int)Math.Min(count, WorkBudget.Scenarios);
        var key = ConfigLock.Digest(config.With([Design.Of(version).AsVariant()]));
        var kept = _kept.GetOrAdd(key, _ => []);
        lock (kept)
        {
            var missing = Math.Max(0, wanted - kept.Count);
            var hasRoom = TryReserve(missing);
            if (hasRoom && missing > 0)
            {
                var trials = new VersionTrials(config, version, stop).FinishRange(kept.Count, missing);
                kept.AddRange(trials.Select(trial => trial.Copy()));
            }

            return kept[..Math.Min(wanted, kept.Count)];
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
}
