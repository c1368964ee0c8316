using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Text;

internal static class SpecText
{
    /// <summary>A setting's value in a few words: a number, a multiple, or the ends of a range.</summary>
    public static string Text(this ParameterSpec spec, UnitKind unit) => spec switch
    {
        ConstantSpec constant => Units.Format(constant.Value, unit),
        RelativeSpec multiple => $"{multiple.Ratio.Text(UnitKind.Ratio)} × {multiple.BaseParameter.Key}",
        DrawnSpec { Distribution: var drawn } => $"{Units.Format(drawn.Min, unit)} to {Units.Format(drawn.Max, unit)}",
        _ => SpecReader.Auto,
    };
}
