using System.Diagnostics;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Rows;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Plotting;

/// <summary>Scans the rows of a folder's finished parts on several threads, and reports its progress.</summary>
internal sealed class PlotScan(ResultsLayout layout, FolderAudit audit, IProgressSink? progress, CancellationToken stop)
{
    /// <summary>Each thread has its own buffers, but all add to the same cells. More threads would only take memory.</summary>
    private const int _mostThreads = 8;

    private readonly RowScan _scan =
        StorageException.Guard(layout.Root, () => RowScan.Open([.. audit.Finished.Select(receipt => layout.RowsPath(receipt.Part))]));

    internal ResultsLayout Layout => layout;

    internal RowSchema Schema => _scan.Schema;

    /// <summary>The scenarios that have rows.</summary>
    internal long Scenarios => audit.FinishedRows / Schema.Protocols.Count;

    /// <summary>Passes every batch to <paramref name="take"/>, which several threads call at once.</summary>
    internal void Run(IReadOnlyList<RowField> fields, IEnumerable<RowColumn> further, Action<PlotBatch> take)
    {
        RowColumn[] columns = [.. fields.SelectMany(field => field.Sources).Union(further)];
        RowField[] derived = [.. fields.Where(field => field.Derived is not null)];
        PlotBatch NewBatch() => new(columns, derived, Schema.Protocols.Count, TakeAndReport);
        var (clock, gate, done) = (Stopwatch.StartNew(), new Lock(), 0L);
        var reportAt = progress?.Interval;
        void TakeAndReport(PlotBatch batch)
        {
            take(batch);
            lock (gate)
            {
                done += batch.Cells.Length / Schema.Protocols.Count;
                if (clock.Elapsed >= reportAt)
                {
                    progress!.Report(new RunProgress(Scenarios, 0, done, clock.Elapsed.TotalSeconds));
                    reportAt = clock.Elapsed + progress.Interval;
                }
            }
        }

        var threads = Math.Min(InParallel.Threads, _mostThreads);
        StorageException.Guard(layout.Root, () => _scan.Run(columns, NewBatch, threads, stop));
    }
}
