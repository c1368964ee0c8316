using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;

namespace WalSweep.Cli;

/// <summary>Warns of stored results that lack one of the three corrections that can move totals (spec/model.md §24).</summary>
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

        if (HasUncorrectedStalls(sweep, stop))
        {
            subjects.Add("write stalls");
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
        return CanSimulateFirstPart(sweep) && IsOfNone(sweep, withCorrectedLink, stop);
    }

    /// <summary>A first part that differs from today's and from Release 15's is of a release that did not have the deadline.</summary>
    private static bool HasUncorrectedDeadline(StoredSweep sweep, CancellationToken stop)
    {
        SweepConfig[] withDeadline = [sweep.Config, sweep.Config.WithOnly(Corrections.AllButStall)];
        return sweep.Config.HasDeadlineOfStreams && CanSimulateFirstPart(sweep) && IsOfNone(sweep, withDeadline, stop);
    }

    /// <summary>Whether the first part is of an earlier release, and the correction changes its rows.</summary>
    private static bool HasUncorrectedStalls(StoredSweep sweep, CancellationToken stop)
    {
        // Nearly every sweep can stall, so a report must not simulate a part again that this very build wrote.
        if (RunRecord.FirstProgramVersion(sweep.Layout) == HostFacts.ProgramVersion || !CanSimulateFirstPart(sweep))
        {
            return false;
        }

        var corrected = FirstDigest(sweep, sweep.Config, stop);
        return corrected != sweep.Audit.Finished[0].Sha256
            && corrected != FirstDigest(sweep, sweep.Config.WithOnly(Corrections.AllButStall), stop);
    }

    private static bool IsOfNone(StoredSweep sweep, SweepConfig[] configs, CancellationToken stop) =>
        configs.All(config => FirstDigest(sweep, config, stop) != sweep.Audit.Finished[0].Sha256);

    private static bool CanSimulateFirstPart(StoredSweep sweep) => sweep.Config.ModelVersion == Simulation.ModelVersion
        && sweep.Config.Protocols.All(version => version.IsBuiltIn) && sweep.Audit.Finished.Count > 0;

    private static string FirstDigest(StoredSweep sweep, SweepConfig config, CancellationToken stop) =>
        PartSimulator.DigestOf(config, sweep.Audit.Finished[0].Range, sweep.Layout.Root, stop);
}
