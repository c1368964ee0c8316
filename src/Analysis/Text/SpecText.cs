using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Text;

internal static class SpecText
{
    /// <summary>A setting's value in a few words: a number, a multiple, or the ends of a range.</summary>
    public static string Text(this ParameterSpec spec, UnitKind unit) => spec switch
    {
        ConstantSpec constant => Units.Format(constant.Value, unit),
        RelativeSpec multiple => $"{multiple.Ratio.Text(UnitKind.Ratio)} × {multiple.BaseParameter.Key}{multiple.LeastText(unit)}",
        DrawnSpec { Distribution: var drawn } => $"{Units.Format(drawn.Min, unit)} to {Units.Format(drawn.Max, unit)}",
        _ => SpecReader.Auto,
    };

    /// <summary>What follows the words for a multiple if it has a least value; otherwise empty.</summary>
    public static string LeastText(this RelativeSpec multiple, UnitKind unit) =>
        multiple.Least > 0 ? $" (at least {Units.Format(multiple.Least, unit)})" : "";

    /// <summary>A value as written in a config: 1 GB, not 954 MiB.</summary>
    public static string AsWritten(double value, UnitKind unit)
    {
        var written = Units.Format(value, unit);
        var digits = written.TakeWhile(letter => !char.IsAsciiLetter(letter)).Count();
        return digits == 0 || unit == UnitKind.EntryRate ? written : $"{written[..digits]}\u00a0{written[digits..]}".TrimEnd();
    }
}
