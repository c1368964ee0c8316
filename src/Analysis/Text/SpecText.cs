using System.Text.RegularExpressions;

namespace WalSweep.Analysis.Text;

internal static partial class SpecText
{
    /// <summary>A setting's value in a few words: a number, a multiple, or the ends of a range.</summary>
    public static string Text(this ParameterSpec spec, UnitKind unit) => spec switch
    {
        ConstantSpec constant => Units.Format(constant.Value, unit),
        RelativeSpec multiple => $"{multiple.Ratio.Text(UnitKind.Ratio)} × {multiple.BaseParameter.Key}{multiple.LeastText(unit)}",
        DrawnSpec { Distribution: var drawn } => $"{Units.Format(drawn.Min, unit)} to {Units.Format(drawn.Max, unit)}",
        _ => ((AutoSpec)spec).Text,
    };

    /// <summary>The retention, such as "64 MiB to 16 GiB" or "auto". A rule gets its size too, if all scenarios have the same.</summary>
    public static string RetentionText(this SpaceSpecs specs)
    {
        var (leastBytes, mostBytes) = specs.Support(VolumeParameters.RetentionBytes);
        var least = Brief(leastBytes, UnitKind.Size);
        if (specs[VolumeParameters.RetentionBytes] is AutoSpec auto)
        {
            return leastBytes == mostBytes ? $"{auto.Text} ({NumberText.Bytes(leastBytes)})" : auto.Text;
        }

        return leastBytes == mostBytes ? least : $"{least} to {Brief(mostBytes, UnitKind.Size)}";
    }

    /// <summary>A change for people to read, such as "retention_bytes=1 × checkpoint_window".</summary>
    public static string Spelled(Change change) =>
        change is SettingChange value ? $"{value.Key}={value.Spec.Text(value.Setting.Unit)}" : change.ToString();

    /// <summary>What follows the words for a multiple if it has a least value; otherwise empty.</summary>
    public static string LeastText(this RelativeSpec multiple, UnitKind unit) =>
        multiple.Least > 0 ? $" (at least {Units.Format(multiple.Least, unit)})" : "";

    /// <summary>A size or a byte rate as a config would write it if that is short, such as 40 MB/s. Otherwise it is rounded.</summary>
    public static string Brief(double value, UnitKind unit)
    {
        const int MostDigits = 3;
        var written = AsWritten(value, unit);
        var isShort = written.Count(char.IsAsciiDigit) <= MostDigits && !written.StartsWith("0.", StringComparison.Ordinal);
        return isShort ? written : NumberText.Bytes(value) + (unit == UnitKind.ByteRate ? "/s" : "");
    }

    /// <summary>A value as written in a config: 1 GB, not 954 MiB.</summary>
    public static string AsWritten(double value, UnitKind unit) => Spaced(Units.Format(value, unit));

    /// <summary>The same for a value that has its text.</summary>
    public static string Spaced(Change value) => Spaced(value.Text);

    /// <summary>Times and bytes get a space before their unit. Counts, such as 10k and 5k/s, do not.</summary>
    private static string Spaced(string written) => Unit().Replace(written, UnitText.Space);

    [GeneratedRegex(@"(?<=\d)(?=(us|ms|s|min|h|d|[kKMGT]?i?(B|bit)(/s)?)$)")]
    private static partial Regex Unit();
}
