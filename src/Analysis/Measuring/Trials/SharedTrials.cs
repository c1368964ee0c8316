using System.Collections.Concurrent;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Trials;

/// <summary>
/// Gives every study of a report the trials of a design on a config's first scenarios. Most studies start from the config's own
/// versions, so their trials are simulated once and kept. Several threads may use it.
/// </summary>
internal sealed class SharedTrials
{
    /// <summary>About 25 MB. Beyond that, each study simulates its own trials, with the same results.</summary>
    private const int _mostKept = 6 * WorkBudget.Scenarios;

    /// <summary>By the digest of a config that has only that design.</summary>
    private readonly ConcurrentDictionary<string, List<FinishedTrial>> _kept = [];

    private long _requested;

    /// <summary>The trials in the order of their scenarios. Each is valid until the next.</summary>
    public IEnumerable<FinishedTrial> First(long count, SweepConfig config, ProtocolVersion version, CancellationToken stop)
    {
        var trials = new VersionTrials(config, version, stop);
        if (!IsListed(version, config))
        {
            return trials.FinishRange(0, count);
        }

        var key = ConfigLock.Digest(config.With([Design.Of(version).AsVariant()]));
        var kept = _kept.GetOrAdd(key, _ => []);
        var shared = Extend(kept, (int)Math.Min(count, WorkBudget.Scenarios), trials);
        return shared.Count == count ? shared : shared.Concat(trials.FinishRange(shared.Count, count - shared.Count));
    }

    /// <summary>Whether the config has a version of the same design, under whatever name.</summary>
    private static bool IsListed(ProtocolVersion version, SweepConfig config)
    {
        if (version.Rules is null)
        {
            return false;
        }

        var design = Design.Of(version);
        return config.Protocols.Any(listed => listed.Rules == version.Rules && Design.Of(listed) == design);
    }

    /// <summary>Simulates the trials that a list lacks, if there is room. Returns as many of those wanted as it then has.</summary>
    private List<FinishedTrial> Extend(List<FinishedTrial> kept, int wanted, VersionTrials trials)
    {
        lock (kept)
        {
            var missing = Math.Max(0, wanted - kept.Count);
            var requested = Interlocked.Add(ref _requested, missing);
            if (missing > 0 && requested <= _mostKept)
            {
                kept.AddRange(trials.FinishRange(kept.Count, missing).Select(trial => trial.Copy()));
            }

            return kept[..Math.Min(wanted, kept.Count)];
        }
    }
}
