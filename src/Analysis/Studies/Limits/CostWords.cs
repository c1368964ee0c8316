using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>How the file and the slide write one cost of a limit.</summary>
/// <param name="Measure">The cost.</param>
/// <param name="Name">Its name in the file.</param>
/// <param name="Label">Its row on the slide.</param>
internal sealed record CostWords(Measure Measure, string Name, string Label)
{
    /// <summary>From this share on, a cost simply has "no end".</summary>
    private const double _mostlyEndless = 0.5;

    /// <summary>In the order of the slide.</summary>
    public static CostWords[] All { get; } =
    [
        new(Measure.NotRecovered, "not_recovered_share", "never recovers"),
        new(Measure.CompletedRecovery, Measure.CompletedRecovery.Name, "mean recovery"),
        new(Measure.MeanStall, "without_writes_s_mean", "time without writes"),
        new(Measure.MeanPeakWal, "wal_peak_bytes_mean", "peak WAL"),
        new(Measure.MeanSent, "transferred_bytes_mean", "data sent"),
    ];

    public static CostWords Of(Measure measure) => All.Single(words => words.Measure == measure);

    /// <summary>One side of the cost, with two digits.</summary>
    public string TextOf(MeanCost side) => side switch
    {
        { EndlessShare: >= _mostlyEndless } => "no end",
        { IsEndless: true } => $"no end in {NumberText.Percent(side.EndlessShare)}",
        { Mean: double.NaN } => "–",
        _ when Measure.Unit == AxisUnit.Seconds => NumberText.RoughDuration(Math.Round(side.Mean, digits: 6)),
        _ when Measure.Unit == AxisUnit.Bytes => NumberText.RoughBytes(side.Mean),
        _ => Measure.Format(side.Mean),
    };
}
