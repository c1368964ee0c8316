using System.Diagnostics;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Rows;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Plotting;

/// <summary>Scans the rows of a folder's finished parts on several threads, and reports its progress.</summary>
internal sealed class PlotScan
{
    /// <summary>Each thread has its own buffers, but all add to the same cells. More threads would only take memory.</summary>
    private const int _mostThreads = 8;

    private readonly RowScan _scan;

    internal PlotScan(ResultsLayout layout, FolderAudit audit)
    {
        Layout = layout;
        var parts = audit.Finished.Select(receipt => layout.RowsPath(receipt.Part));
        _scan = StorageException.Guard(layout.Root, () => RowScan.Open([.. parts]));
        Scenarios = audit.FinishedRows / Schema.Protocols.Count;
    }

    internal ResultsLayout Layout { get; }

    internal RowSchema Schema => _scan.Schema;

    /// <summary>The scenarios that have rows.</summary>
    internal long Scenarios { get; }

    internal IProgressSink? Progress { get; init; }

    internal CancellationToken Stop { get; init; }

    /// <summary>Passes every batch to <paramref name="take"/>, which several threads call at once.</summary>
    internal void Run(IReadOnlyList<RowField> fields, IEnumerable<RowColumn> further, Action<PlotBatch> take)
    {
        RowColumn[] columns = [.. fields.SelectMany(field => field.Sources).Union(further)];
        RowField[] derived = [.. fields.Where(field => field.Derived is not null)];
        PlotBatch NewBatch() => new(columns, derived, Schema.Protocols.Count, TakeAndReport);
        var (clock, gate, done) = (Stopwatch.StartNew(), new Lock(), 0L);
        var reportAt = Progress?.Interval;
        void TakeAndReport(PlotBatch batch)
        {
            take(batch);
            lock (gate)
            {
                done += batch.Cells.Length / Schema.Protocols.Count;
                if (clock.Elapsed >= reportAt)
                {
                    Progress!.Report(new RunProgress(Scenarios, 0, done, clock.Elapsed.TotalSeconds));
                    reportAt = clock.Elapsed + Progress.Interval;
                }
            }
        }

        var threads = Math.Min(InParallel.Threads, _mostThreads);
        StorageException.Guard(Layout.Root, () => _scan.Run(columns, NewBatch, threads, Stop));
    }
}
