using System.Runtime.CompilerServices;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Sampling;

namespace WalSweep.Analysis.Boundaries;

/// <summary>Something that a limit can buy or cost. Each is a mean over scenarios, and less is better.</summary>
/// <param name="Index">Its place in <see cref="All"/>.</param>
/// <param name="Name">Its name in files.</param>
/// <param name="Label">Its name for people.</param>
/// <param name="Unit">None for a share.</param>
/// <param name="LeastGap">A smaller difference does not matter.</param>
/// <param name="Saves">What a limit does that lowers it.</param>
/// <param name="Costs">What one does that raises it.</param>
internal sealed record LimitMeasure(int Index, string Name, string Label, AxisUnit Unit, double LeastGap, string Saves, string Costs)
{
    public const int Count = 6;

    private static readonly string[] _shortLabels = ["lost writes", "unrecovered", "write stalls", "typical time", "traffic", "WAL"];

    public static LimitMeasure Lost { get; } =
        new(0, "loss_share", "share losing writes", AxisUnit.None, 0.001, "loses writes less often", "loses writes more often");

    public static LimitMeasure NotRecovered { get; } =
        new(1, "not_recovered_share", "share not recovered", AxisUnit.None, 0.02, "lets more replicas recover", "strands some replicas");

    public static LimitMeasure WithoutWrites { get; } =
        new(2, "without_writes_s_mean", "time without writes", AxisUnit.Seconds, 1, "avoids write stalls", "blocks writes");

    /// <summary>The geometric mean, where both sides recover. A few very long copies would decide a plain mean.</summary>
    public static LimitMeasure Recovery { get; } =
        new(3, "recovery_s_geomean", "typical recovery time", AxisUnit.Seconds, 1, "speeds up recovery", "slows recovery");

    public static LimitMeasure Sent { get; } =
        new(4, "transferred_bytes_mean", "data sent", AxisUnit.Bytes, 1 << 30, "saves traffic", "wastes traffic");

    public static LimitMeasure Wal { get; } =
        new(5, "wal_peak_bytes_mean", "peak WAL", AxisUnit.Bytes, 1 << 30, "saves WAL", "keeps more WAL");

    /// <summary>The most important first.</summary>
    public static IReadOnlyList<LimitMeasure> All { get; } = [Lost, NotRecovered, WithoutWrites, Recovery, Sent, Wal];

    /// <summary>Its name where a line must hold two of them.</summary>
    public string ShortLabel => _shortLabels[Index];

    public bool IsShare => Unit == AxisUnit.None;

    /// <summary>What a trial adds to each mean; NaN if it has no such value.</summary>
    public static MeasureValues Of(in Outcome outcome)
    {
        var (values, isRecovered) = (default(MeasureValues), Fates.Of(outcome.Ended, outcome.Path, outcome.Explicit) != Fate.NotRecovered);
        values[Lost.Index] = outcome.LostEntries > 0 ? 1 : 0;
        values[NotRecovered.Index] = isRecovered ? 0 : 1;
        values[WithoutWrites.Index] = outcome.BlockedS + outcome.UnavailableS;
        values[Recovery.Index] = isRecovered && outcome.WorstRecoveryS > 0 ? DeterministicMath.Log(outcome.WorstRecoveryS) : double.NaN;
        values[Sent.Index] = outcome.TransferredBytes;
        values[Wal.Index] = outcome.WalPeakBytes;
        return values;
    }

    /// <summary>A mean of those values, in the measure's unit.</summary>
    public double FromMean(double mean) =>
        this == Recovery ? DeterministicMath.Exp(mean) : Math.Clamp(mean, 0, IsShare ? 1 : double.MaxValue);

    public string Text(double value) => IsShare ? NumberText.RarePercent(value) : NumberText.Value(value, Unit);
}

/// <summary>A number for each <see cref="LimitMeasure"/>.</summary>
[InlineArray(LimitMeasure.Count)]
internal struct MeasureValues
{
    private double _first;
}
