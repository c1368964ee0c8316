using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Running;

namespace WalSweep.Cli;

/// <summary>Warns of stored results that lack one of the two corrections that can move totals (docs/model.md §24).</summary>
internal static class MixedResults
{
    public static List<string> WarningsOn(StoredSweep sweep, CancellationToken stop)
    {
        List<string> subjects = [];
        if (HasUncorrectedLink(sweep, stop))
        {
            subjects.Add("the shared link");
        }

        if (HasUncorrectedDeadline(sweep, stop))
        {
            subjects.Add("rebuild_reservation_ttl");
        }

        return subjects.ConvertAll(subject => $"an earlier release stored results here, and simulated {subject} differently. "
            + "The report may mix both, so run the sweep again into a new folder.");
    }

    /// <summary>A killed run leaves no record, so the first part is checked too.</summary>
    private static bool HasUncorrectedLink(StoredSweep sweep, CancellationToken stop)
    {
        var config = sweep.Config;
        if (!config.SharesLink)
        {
            return false;
        }

        if (RunRecord.WithUncorrectedLink(sweep.Layout).Length > 0)
        {
            return true;
        }

        SweepConfig[] withCorrectedLink = [config, .. config.EarlierReleasesWithCorrectedLink()];
        return CanSimulateFirstPart(sweep) && withCorrectedLink.All(one => FirstDigest(sweep, one, stop) != sweep.Audit.Finished[0].Sha256);
    }

    /// <summary>A first part that differs from today's is of an earlier release, and none of those had the deadline.</summary>
    private static bool HasUncorrectedDeadline(StoredSweep sweep, CancellationToken stop) => sweep.Config.HasDeadlineOfStreams
        && CanSimulateFirstPart(sweep) && FirstDigest(sweep, sweep.Config, stop) != sweep.Audit.Finished[0].Sha256;

    private static bool CanSimulateFirstPart(StoredSweep sweep) => sweep.Config.ModelVersion == Simulation.ModelVersion
        && sweep.Config.Protocols.All(version => version.IsBuiltIn) && sweep.Audit.Finished.Count > 0;

    private static string FirstDigest(StoredSweep sweep, SweepConfig config, CancellationToken stop) =>
        PartSimulator.DigestOf(config, sweep.Audit.Finished[0].Range, sweep.Layout.Root, stop);
}
