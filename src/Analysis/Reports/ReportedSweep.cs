using WalSweep.Analysis.CellTables;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Pages;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Reports;

/// <summary>
/// Runs a sweep and writes its report in one call, as <c>walsweep run</c> does. Programs that define protocols of their
/// own (<see cref="ProtocolVersion.Create"/>) sweep them with it. <c>walsweep</c> can open the results folder too.
/// </summary>
public sealed class ReportedSweep
{
    private ReportedSweep(ReportPage page, string reportPath, string? earlierResults)
    {
        var advice = page.Recommendations.Select(recommendation => recommendation.Purpose);
        var findings = page.Cautions.Union(page.SafetyInWords).Concat(advice).Union(page.Opening).Prepend(page.Finding!);

        // Only the page needs no-break spaces.
        Findings = [.. findings.Select(finding => finding.Replace('\u00a0', ' '))];
        ReportPath = reportPath;
        EarlierResults = earlierResults;
    }

    /// <summary>What the report finds, a sentence or two each. The first is its heading.</summary>
    public IReadOnlyList<string> Findings { get; }

    /// <summary>The page of the report, to open in a browser.</summary>
    public string ReportPath { get; }

    /// <summary>
    /// The folder to which earlier results were moved, because a protocol was changed; null if none were.
    /// <c>walsweep diff</c> compares it with the new one.
    /// </summary>
    public string? EarlierResults { get; }

    /// <summary>
    /// Runs a sweep on all processors and writes its report. If it was interrupted before, only what is missing is
    /// simulated.
    /// </summary>
    /// <param name="config">The sweep, from <see cref="ConfigReader"/>.</param>
    /// <param name="root">
    /// Its results folder. If that has results of protocols that were changed since, it is renamed first.
    /// </param>
    /// <param name="progress">Gets the progress; null if nobody needs it.</param>
    /// <param name="stop">Stops the sweep. Finished parts are kept.</param>
    /// <exception cref="OtherSweepException">The folder has another sweep. It was not changed.</exception>
    /// <exception cref="ResultsFolderException">The folder cannot be used.</exception>
    /// <exception cref="StorageException">
    /// Something could not be written, for example because the disk is full. Finished parts are kept.
    /// </exception>
    /// <exception cref="TrialFailedException">
    /// A protocol threw an exception, or broke a rule of the simulator. The message names the scenario.
    /// </exception>
    /// <exception cref="OperationCanceledException"><paramref name="stop"/> was cancelled.</exception>
    public static ReportedSweep Run(SweepConfig config, string root, IProgressSink? progress = null, CancellationToken stop = default)
    {
        var (folder, earlierResults) = Open(config, root);
        using (folder)
        {
            var runner = new SweepRunner(folder,
                new RunOptions { Origin = root, Threads = InParallel.Threads, CreateTally = () => new SweepTally(folder.Config) });
            var audit = runner.Audit();
            if (audit.IsComplete)
            {
                runner.MendManifest(audit);
            }
            else if (runner.Run(audit, progress ?? new NoProgress(), stop).Ended == RunEnding.Interrupted)
            {
                throw new OperationCanceledException(stop);
            }

            using var reportLock = ReportLock.Take(folder.Layout, () => { }, stop);
            var counted = new ReceiptCounts(folder.Config, folder.Layout);
            counted.AuditAndAdd(runner.Audit);
            CellFiles.Write(folder.Layout.CellsFolder, folder.Config, counted.Counts, counted.Scenarios, stop);
            var page = new SweepReport(folder.Config, counted.Scenarios, counted.Counts, Lab.OfReport(folder: null, stop)).Page();
            return new ReportedSweep(page, ReportFiles.Write(folder.Layout.ReportFolder, page, stop).Paths[^1], earlierResults);
        }
    }

    private static (SweepFolder Folder, string? EarlierResults) Open(SweepConfig config, string root)
    {
        try
        {
            return (SweepFolder.OpenUnchanged(root, config), null);
        }
        catch (OtherSweepException refusal) when (refusal.IsOtherVersion)
        {
            string earlierResults = SweepFolder.SetAside(root);
            return (SweepFolder.OpenUnchanged(root, config), earlierResults);
        }
    }

    private sealed class NoProgress : IProgressSink
    {
        public TimeSpan Interval => TimeSpan.FromSeconds(1);

        public void Report(in RunProgress progress)
        {
        }
    }
}
