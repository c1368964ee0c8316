using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Space;
using static WalSweep.Sweep.Space.Units;

namespace WalSweep.Analysis.Advice;

/// <summary>A new value for a setting. If a list has two for one setting, the later counts.</summary>
internal sealed record SettingChange(ParameterDefinition Setting, double Value)
{
    internal Change Change => Change.Tuning("", (Setting, new ConstantSpec(Value)));

    /// <summary>Removes a limit, or raises it to its maximum if it cannot be removed.</summary>
    public static SettingChange Lifting(ParameterDefinition setting) =>
        new(setting, setting.AllowsNone ? double.PositiveInfinity : setting.Max);

    /// <summary>As <c>--set</c> takes it, without the section.</summary>
    public override string ToString() => $"{Setting.Key}={Format(Value, Setting.Unit)}";
}
