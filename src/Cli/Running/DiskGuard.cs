using WalSweep.Analysis.Text;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;

namespace WalSweep.Cli;

/// <summary>Ends a run with <c>--for</c> while its report still fits the disk. Any other run is refused if its rows do not fit.</summary>
internal sealed class DiskGuard(SweepEstimate missing, long rowsEvery, Func<long> freeBytes)
{
    private const int _thinning = 100;
    private const double _smallShare = 0.1;

    /// <summary>Several times what the report and the cells of a long sweep take.</summary>
    private const double _reportBytes = 64 * Units.MiB;

    /// <summary>A thread can be writing one part while it begins the next.</summary>
    private const int _partsPerThread = 2;

    public bool HasStopped { get; private set; }

    public string Remedy => $"To store fewer rows, start a new sweep with --set rows.every={_thinning * rowsEvery}";

    /// <summary>Stopping a sweep this small would hardly leave more room for its report.</summary>
    private bool IsSmall => missing.Bytes < _smallShare * freeBytes();

    private double RoomBytes => freeBytes() - _reportBytes - (_partsPerThread * missing.Threads * missing.Bytes / missing.Parts);

    /// <summary>Nothing if all rows fit.</summary>
    public string[] Warnings()
    {
        var fittingShare = Math.Max(0, RoomBytes) / missing.Bytes;
        var scenarios = NumberText.Plain(NumberText.TwoDigits(Math.Floor(fittingShare * missing.Scenarios)));
        var warning = $"warning: the rows would take about {NumberText.Bytes(missing.Bytes)}, but the disk has "
            + $"{NumberText.Bytes(freeBytes())} free. To leave room for a report, the run stops after about {scenarios} scenarios.";
        return fittingShare >= 1 || IsSmall ? [] : [warning, Remedy];
    }

    public bool MustStop()
    {
        HasStopped |= RoomBytes < 0 && !IsSmall;
        return HasStopped;
    }
}
