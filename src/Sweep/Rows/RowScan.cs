using System.Runtime.ExceptionServices;
using WalSweep.Sweep.Parquet;

namespace WalSweep.Sweep.Rows;

/// <summary>
/// Scans selected columns of a sweep's files in parallel. Each thread takes the next file and feeds its own sink, so every row is
/// delivered once, in no fixed order. A thread needs about a megabyte per column, regardless of the row count.
/// </summary>
/// <remarks>
/// All files must belong to one sweep, and each scenario must appear once, with one row per version in order. If several files are
/// bad, the error always names the first; sinks may already have received some of its rows.
/// </remarks>
internal sealed class RowScan
{
    private readonly Func<int, RowReader> _open;

    private RowScan(IReadOnlyList<string> files, Func<int, RowReader> open, RowReader first)
    {
        (Files, _open, Schema, First) = (files, open, first.Schema, first.File);
    }

    /// <summary>The files, in scan order.</summary>
    public IReadOnlyList<string> Files { get; }

    /// <summary>The columns of the first file.</summary>
    public RowSchema Schema { get; }

    /// <summary>The first file's metadata. All files must match it, except in explanations of columns and rules.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> Metadata => First.Metadata;

    /// <summary>The footer of the first file.</summary>
    internal FileMetadata First { get; }

    /// <summary>Opens the first of one or more files; the others must match it.</summary>
    /// <exception cref="ParquetFormatException">The first file has no rows of this schema version.</exception>
    /// <exception cref="IOException">It cannot be opened.</exception>
    public static RowScan Open(IReadOnlyList<string> files)
    {
        string[] paths = [.. files];
        return Open(paths, file => RowReader.Open(paths[file]));
    }

    internal static RowScan Open(IReadOnlyList<string> names, Func<int, RowReader> open)
    {
        ArgumentOutOfRangeException.ThrowIfZero(names.Count);
        using RowReader first = open(0);
        return new RowScan(names, open, first);
    }

    internal RowReader OpenFile(int file) => _open(file);

    /// <summary>Reads all rows. May be called again.</summary>
    /// <param name="columns">Distinct columns of <see cref="Schema"/>. Scenario and version are always read and checked.</param>
    /// <param name="createSink">Creates each thread's sink, on the calling thread.</param>
    /// <param name="threads">At least 1; capped at the file count.</param>
    /// <param name="cancel">Checked before each batch.</param>
    /// <returns>The sinks.</returns>
    /// <exception cref="ParquetFormatException">A file is damaged or from another sweep, or a scenario is partial or repeated.</exception>
    /// <exception cref="IOException">A file cannot be read.</exception>
    /// <exception cref="OperationCanceledException">A stop was requested.</exception>
    public IReadOnlyList<TSink> Run<TSink>(
        ReadOnlySpan<RowColumn> columns, Func<TSink> createSink, int threads, CancellationToken cancel = default)
        where TSink : class, IRowSink
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(threads, 1);
        RowColumn[] asked = [.. columns];
        foreach (RowColumn column in asked)
        {
            Schema.IndexOf(column);
        }

        TSink[] sinks = new TSink[Math.Min(threads, Files.Count)];
        for (int i = 0; i < sinks.Length; i++)
        {
            sinks[i] = createSink();
        }

        Read(asked, sinks, cancel);
        return sinks;
    }

    private void Read(RowColumn[] columns, IRowSink[] sinks, CancellationToken cancel)
    {
        var ranges = new ScenarioRange[Files.Count];
        var gate = new Lock();
        int nextFile = -1, failedFile = int.MaxValue;
        Exception? failure = null;
        Thread[] threads =
            [.. sinks.Select((sink, index) => new Thread(() => ReadFiles(sink)) { Name = $"reader {index + 1}", IsBackground = true })];
        Array.ForEach(threads, thread => thread.Start());
        Array.ForEach(threads, thread => thread.Join());
        if (failure is not null)
        {
            ExceptionDispatchInfo.Throw(failure);
        }

        cancel.ThrowIfCancellationRequested();
        ScenarioRange.CheckDisjoint(ranges, Files);

        void ReadFiles(IRowSink sink)
        {
            int file = -1;
            try
            {
                var reader = new ScanFile(this, columns);
                file = Interlocked.Increment(ref nextFile);
                while (IsWanted(file) && file < Files.Count)
                {
                    int claimed = file;
                    ranges[file] = reader.Read(file, sink, () => IsWanted(claimed));
                    file = Interlocked.Increment(ref nextFile);
                }
            }
#pragma warning disable CA1031 // Nothing is hidden: the scan ends with this failure.
            catch (Exception error)
#pragma warning restore CA1031
            {
                lock (gate)
                {
                    if (file < failedFile)
                    {
                        failure = error;
                        Volatile.Write(ref failedFile, file);
                    }
                }
            }
        }

        // After a failure, earlier files are still read to the end, because they may fail too.
        bool IsWanted(int file) => !cancel.IsCancellationRequested && file < Volatile.Read(ref failedFile);
    }
}

/// <summary>Takes the rows that one thread of a scan reads.</summary>
internal interface IRowSink
{
    /// <summary>
    /// Receives whole scenarios, with columns in the requested order. Row r belongs to version r modulo the version count. Scenarios
    /// ascend within a file; files go to sinks in no fixed order. The next batch overwrites this one.
    /// </summary>
    void Take(RowCursor batch);
}
