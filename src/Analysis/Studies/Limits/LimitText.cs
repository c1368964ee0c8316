using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Studies;

/// <summary>The <see cref="AdvisedLimits"/> in words, for the terminal, the page and the slides.</summary>
internal static class LimitText
{
    /// <summary>A size is shown exactly if that takes fewer characters than this, and otherwise rounded.</summary>
    private const int _tooLongForExactSize = 8;

    /// <summary>Such as "round limit 128", or "no round limit".</summary>
    public static string SettingOf(SettingChange change) => change.Spec is ConstantSpec { Value: double.PositiveInfinity }
        ? $"no {NameOf(change)}"
        : $"{SettingNames.Of(change.Setting)} {ValueOf(change)}";

    public static string ValueOf(SettingChange change)
    {
        if (change.Spec is not ConstantSpec || Units.Words(change.Setting.Unit).Length > 0)
        {
            return SpecText.Spaced(change);
        }

        if (double.IsInfinity(change.Number))
        {
            return "none";
        }

        var unit = change.Setting.Unit;
        if (unit == UnitKind.Count)
        {
            return NumberText.Count((long)change.Number);
        }

        if (unit == UnitKind.Size)
        {
            var exact = SpecText.AsWritten(change.Number, UnitKind.Size);
            if (exact.Length < _tooLongForExactSize)
            {
                return exact;
            }
        }

        return NumberText.Value(change.Number, MapPlan.UnitOf(unit));
    }

    private static string NameOf(SettingChange change) =>
        change.Setting == V2Limit.Progress.Setting ? "progress check" : SettingNames.Of(change.Setting);
}
