using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Running;

namespace WalSweep.Cli;

/// <summary>
/// Opens a sweep's results folder, and runs all checks before changing anything in it. Calls <paramref name="announce"/> once the
/// folder is known to match the config.
/// </summary>
internal sealed class SweepStart(SweepConfig config, string root, RunOptions options, Action<SweepFolder> announce)
{
    private bool _isAnnounced;

    /// <summary>The caller must dispose of the runner's folder.</summary>
    public (SweepRunner Runner, FolderAudit Audit) Open()
    {
        var folder = SweepFolder.OpenToRun(root, config, options.Duration);
        try
        {
            if (!_isAnnounced)
            {
                announce(folder);
                _isAnnounced = true;
            }

            var runner = new SweepRunner(folder, options);
            var audit = runner.Audit();
            if (!audit.IsComplete)
            {
                RequireRoom(audit);
            }

            return (runner, audit);
        }
        catch
        {
            folder.Dispose();
            throw;
        }
    }

    /// <summary>Opens the folder, first renaming it if an earlier walsweep left another sweep there.</summary>
    /// <inheritdoc cref="Open()"/>
    public (SweepRunner Runner, FolderAudit Audit) OpenOrSetAside(Streams streams)
    {
        try
        {
            return Open();
        }
        catch (OtherSweepException refusal) when (refusal.IsOtherVersion || IsLeftByEarlierVersion(refusal))
        {
            RequireRoom(FolderAudit.OfNothing(new PartPlan(config.Count, config.RowsEvery)));
            var aside = new ResultsLayout(SweepFolder.SetAside(root));
            streams.Say(refusal.IsOtherVersion || StoredModel.Find(aside) is not { Version: Simulation.ModelVersion }
                ? $"{root} is from an earlier version of walsweep and cannot be extended. It is now {aside.Root}."
                : $"{root} has another sweep, from an earlier version of walsweep. It is now {aside.Root}.\n"
                    + $"To use that sweep again: {CommandText.ToResume(aside)}");
            return Open();
        }
    }

    /// <summary>A resumable unfinished sweep stays in place, since the user probably wants to finish it.</summary>
    private bool IsLeftByEarlierVersion(OtherSweepException refusal)
    {
        var layout = new ResultsLayout(root);

        // The program that wrote the folder would refuse these too, so its version is not the cause.
        if ((refusal.IsOfCount || refusal.IsOfReceipt) && StoredModel.Find(layout) is { Version: Simulation.ModelVersion })
        {
            return false;
        }

        bool IsResumable()
        {
            try
            {
                return StoredSweep.Find(layout) is { Config.ModelVersion: Simulation.ModelVersion, Audit.IsComplete: false };
            }
            catch (ResultsFolderException)
            {
                return false;
            }
        }

        return RunRecord.LastProgramVersion(layout) is { } version && version != HostFacts.ProgramVersion && !IsResumable();
    }

    private void RequireRoom(FolderAudit audit)
    {
        // A run with a duration rarely comes near its count, so DiskGuard watches it instead.
        if (options.Duration is null && SweepEstimate.FreeBytes(root) < SweepEstimate.AmpleBytes(config, audit))
        {
            SweepEstimate.OfSize(config, audit, options).RequireRoom(root);
        }
    }
}
