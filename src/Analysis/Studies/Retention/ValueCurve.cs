using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>A config's lowest and highest value of a setting.</summary>
internal sealed record OwnRange(double Min, double Max);

/// <summary>The same scenarios with several retentions, while the other limits are as advised.</summary>
/// <param name="Own">The config's lowest and highest retention.</param>
/// <param name="Value">The advised retention, or the config's highest if that stays.</param>
/// <param name="Points">By ascending retention.</param>
internal sealed record ValueCurve(OwnRange Own, double Value, List<ExperimentResult> Points)
{
    internal static Measure[] Measures { get; } = [Measure.NoRebuild, Measure.NotRecovered, Measure.CompletedRecovery, Measure.MeanPeakWal];
}
