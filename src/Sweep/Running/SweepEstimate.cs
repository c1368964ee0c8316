using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Rows;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Running;

/// <summary>Estimates the rows, bytes and time of a sweep's missing parts from a sample.</summary>
internal sealed record SweepEstimate
{
    // The sample takes milliseconds once the code is compiled. With long trials, the event limit keeps it under a second.
    private const int _sampleScenarios = 2048;
    private const long _sampleEvents = 10_000_000;
    private const int _sampleGrowth = 16;

    /// <summary>A sample's rows may be slightly smaller than average.</summary>
    private const double _bytesMargin = 1.05;

    /// <summary>Bytes of a receipt without its tally, and of the folder entries of a part.</summary>
    private const int _bytesPerPart = 8192;

    /// <summary>A part's tally reaches several megabytes with many maps and versions.</summary>
    private const double _ampleBytesPerPart = 64 * Units.MiB;

    /// <summary>Scenarios to simulate.</summary>
    public required long Scenarios { get; init; }

    /// <summary>Rows to store.</summary>
    public required long Rows { get; init; }

    /// <summary>Parts to write.</summary>
    public required int Parts { get; init; }

    /// <summary>Bytes to write.</summary>
    public required double Bytes { get; init; }

    /// <summary>Busy threads. A sweep of a few thousand scenarios cannot use many.</summary>
    public required int Threads { get; init; }

    /// <summary>Scenarios per second on these threads, without the disk; NaN if it was not measured.</summary>
    public required double ScenariosPerS { get; init; }

    /// <summary>The time of the sweep at that rate, in seconds.</summary>
    public double ElapsedS => Scenarios / ScenariosPerS;

    /// <summary>Estimates only the size. Takes milliseconds; with long trials, up to a second or one scenario's time.</summary>
    /// <exception cref="TrialFailedException">The simulator failed.</exception>
    public static SweepEstimate OfSize(SweepConfig config, FolderAudit audit, RunOptions options)
    {
        // Invariant checks change no rows but take several times as long.
        var job = new SweepJob(config, options with { Check = false }, rowsEvery: 1);
        var simulator = new PartSimulator(job);
        var sample = Simulate(simulator, scenarios: 1);

        // One scenario can have tens of millions of events, so grow the sample only while it stays fast.
        long most = Math.Min(config.Count, _sampleScenarios);
        for (long scenarios = 1; scenarios < most && simulator.Events * _sampleGrowth <= _sampleEvents;)
        {
            scenarios = Math.Min(scenarios * _sampleGrowth, most);
            sample = Simulate(simulator, scenarios);
        }

        long rows = MissingRows(config, audit);
        double bytesPerPart = _bytesPerPart + (2 * sample.Tally.Length);
        return new SweepEstimate
        {
            Scenarios = config.Count - audit.Whole.Sum(receipt => receipt.Scenarios),
            Rows = rows,
            Parts = audit.MissingPartCount,
            Bytes = _bytesMargin * ((rows * ((double)sample.Bytes / sample.Rows)) + (audit.MissingPartCount * bytesPerPart)),
            Threads = Math.Max(1, Workers.ThreadsFor(options.Threads, audit.Missing)),
            ScenariosPerS = double.NaN,
        };
    }

    /// <summary>
    /// Estimates size and rate by starting the sweep. Measures at intervals of <paramref name="time"/>, because the speed rises while
    /// code is being compiled.
    /// </summary>
    /// <exception cref="TrialFailedException">The simulator failed.</exception>
    public static SweepEstimate OfSizeAndRate(SweepConfig config, FolderAudit audit, RunOptions options, TimeSpan time)
    {
        var size = OfSize(config, audit, options);
        double elapsedS = Rehearsal.EstimateS(new SweepJob(config, options, config.RowsEvery), audit, time);
        return size with { ScenariosPerS = size.Scenarios / elapsedS };
    }

    /// <summary>Checks that the folder's disk has enough space.</summary>
    /// <exception cref="ResultsFolderException">The disk is too small.</exception>
    public void RequireRoom(string folder)
    {
        long free = FreeBytes(folder);
        if (Bytes > free)
        {
            var (needed, there) = InWords(Bytes, free);
            throw new ResultsFolderException(
                FolderProblem.NoRoom, $"{folder}: the missing rows take about {needed}, but the disk has only {there} free");
        }
    }

    /// <summary>A generous upper bound. With this much free space, a sweep starts without an estimate.</summary>
    internal static double AmpleBytes(SweepConfig config, FolderAudit audit) =>
        (2.0 * sizeof(double) * SweepColumns.SchemaOf(config).Table.Columns.Count * MissingRows(config, audit))
        + (_ampleBytesPerPart * audit.MissingPartCount);

    /// <summary>Free bytes on the disk of a folder, which need not exist; <see cref="long.MaxValue"/> if it reports no size.</summary>
    /// <exception cref="StorageException">Its drive or share cannot be reached.</exception>
    public static long FreeBytes(string folder) => DiskSpace.FreeBytes(folder, Directory.Exists);

    /// <summary>Formats needed and available bytes with enough digits to tell them apart.</summary>
    public static (string Needed, string There) InWords(double needed, double there)
    {
        // Enough to show any difference above one byte, in any unit.
        const int MostDigits = 12;
        for (int digits = 0; ; digits++)
        {
            var words = (UnitText.Bytes(needed, digits), UnitText.Bytes(there, digits));
            if (words.Item1 != words.Item2 || digits == MostDigits)
            {
                return words;
            }
        }
    }

    /// <summary>A scenario has rows if its number is a multiple of <see cref="SweepConfig.RowsEvery"/>.</summary>
    private static long MissingRows(SweepConfig config, FolderAudit audit) =>
        ((config.Count + config.RowsEvery - 1) / config.RowsEvery * config.Protocols.Count) - audit.Whole.Sum(receipt => receipt.Rows);

    /// <summary>Simulates the sweep's first scenarios and discards their rows.</summary>
    private static PartContent Simulate(PartSimulator simulator, long scenarios)
    {
        simulator.TryWrite(new Part(0, 0, scenarios), Stream.Null, CancellationToken.None, out var content);
        return content;
    }
}
