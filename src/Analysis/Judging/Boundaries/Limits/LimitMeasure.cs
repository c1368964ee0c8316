using System.Runtime.CompilerServices;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Sampling;

namespace WalSweep.Analysis.Boundaries;

/// <summary>
/// A <see cref="Measure"/> as the advice on V2's limits names and weighs it. That advice looks only at the scenarios that a limit decides,
/// so it asks for larger differences than a verdict does.
/// </summary>
/// <param name="Name">Its name in files.</param>
/// <param name="Label">Its name for people.</param>
/// <param name="ShortLabel">Its name where a line must hold two of them.</param>
/// <param name="Saves">What a limit does that lowers it.</param>
/// <param name="Costs">What one does that raises it.</param>
internal sealed record LimitMeasure(string Name, string Label, string ShortLabel, string Saves, string Costs)
{
    public static LimitMeasure Lost { get; } = OfSafety(Measure.Lost) with
    { Name = "loss_share", Label = "share losing writes", ShortLabel = "lost writes" };

    public static LimitMeasure NotRecovered { get; } =
        new("not_recovered_share", "share not recovered", "unrecovered", "lets more replicas recover", "strands some replicas")
        { InTrial = Measure.NotRecovered.InTrial! };

    public static LimitMeasure WithoutWrites { get; } =
        new(Measure.WithoutWrites.Name, "time without writes", "write stalls", "avoids write stalls", "blocks writes")
        { InTrial = Measure.WithoutWrites.InTrial!, Unit = AxisUnit.Seconds };

    /// <summary>The geometric mean, where both sides recover. A few very long copies would decide a plain mean.</summary>
    public static LimitMeasure Recovery { get; } =
        new("recovery_s_geomean", "typical recovery time", "typical time", "speeds up recovery", "slows recovery")
        { InTrial = LogOfRecoveryS, Unit = AxisUnit.Seconds };

    public static LimitMeasure Sent { get; } = new("transferred_bytes_mean", "data sent", "traffic", "saves traffic", "wastes traffic")
    { InTrial = trial => trial.Outcome.TransferredBytes, Unit = AxisUnit.Bytes };

    public static LimitMeasure Wal { get; } = new(Measure.WalKept.Name, "peak WAL", "WAL", "saves WAL", Measure.WalKept.More)
    { InTrial = Measure.WalKept.InTrial!, Unit = AxisUnit.Bytes };

    /// <summary>The most important first. Every safety measure is among them.</summary>
    public static LimitMeasure[] All { get; } =
    [
        Lost, .. Measure.OfTrials.Where(one => one.Topic == Topic.Safety && one != Measure.Lost).Select(OfSafety),
        NotRecovered, WithoutWrites, Recovery, Sent, Wal,
    ];

    /// <summary>What a trial adds to its mean; NaN if it has no such value.</summary>
    public required Func<FinishedTrial, double> InTrial { get; init; }

    public AxisUnit Unit { get; private init; } = AxisUnit.None;

    public bool IsOfSafety { get; private init; }

    public bool IsShare => Unit == AxisUnit.None;

    public int Index => Array.IndexOf(All, this);

    /// <summary>A smaller difference does not matter.</summary>
    public double LeastGap => Unit switch
    {
        AxisUnit.Seconds => 1,
        AxisUnit.Bytes => 1 << 30,
        _ => IsOfSafety ? 0.001 : 0.02,
    };

    public static MeasureValues Of(in TrialState state)
    {
        var trial = new FinishedTrial(in state);
        var values = default(MeasureValues);
        for (var index = 0; index < All.Length; index++)
        {
            values[index] = All[index].InTrial(trial);
        }

        return values;
    }

    /// <summary>A mean of those values, in the measure's unit.</summary>
    public double FromMean(double mean) =>
        this == Recovery ? DeterministicMath.Exp(mean) : Math.Clamp(mean, 0, IsShare ? 1 : double.MaxValue);

    public string Text(double value) => IsShare ? NumberText.RarePercent(value) : NumberText.Value(value, Unit);

    private static LimitMeasure OfSafety(Measure measure) =>
        new(measure.Name, $"share with \"{measure.Heading}\"", measure.Heading, measure.Less, measure.More)
        { InTrial = measure.InTrial!, IsOfSafety = true };

    private static double LogOfRecoveryS(FinishedTrial trial) =>
        trial is { Fate: not Fate.NotRecovered, Outcome.WorstRecoveryS: > 0 and var timeS } ? DeterministicMath.Log(timeS) : double.NaN;
}

/// <summary>A number for each <see cref="LimitMeasure"/>. Raise its length if there are ever more of those.</summary>
[InlineArray(12)]
internal struct MeasureValues
{
    private double _first;
}
