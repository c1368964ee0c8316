using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>What the progress check gains and what harm it does, against the same design without it.</summary>
/// <param name="Curve">In the config's scenarios.</param>
/// <param name="WithDeadDisk">In the <see cref="DeadDiskTest"/>; null if the config does not allow it.</param>
internal sealed record CheckEffect(LimitCurve Curve, LimitCurve? WithDeadDisk)
{
    /// <summary>The config's check. If the config has none, the default one.</summary>
    internal SettingChange Judged => Curve.Own == Curve.Lifted ? new(V2Limit.Progress.Setting!, Default) : Curve.Own.Value;

    internal CurvePoint With => Curve.At(Judged);

    internal CurvePoint Without => Curve.Lifted;

    internal bool SavesTime => Without.IsLaterThan(With) || Without.Result.Against(With.Result, Measure.CompletedRecovery).MayBeWorse;

    /// <summary>Whether the late share or the mean recovery shows it in its rounded number.</summary>
    internal bool SavesAnyTime => Array.Exists(
        [LimitCurve.Late, Measure.CompletedRecovery],
        time => With.Result[time] < Without.Result[time] && With.Result.TextOf(time) != Without.Result.TextOf(time));

    internal bool CostsTime => With.IsLaterThan(Without);

    /// <summary>The worst harm that it prevents in the config's scenarios; null if there is none.</summary>
    internal Measure? Prevents => Array.Find(LimitCurve.Harms, harm => Without.HasMore(harm, With));

    /// <summary>The worst harm that it causes there.</summary>
    internal Measure? Causes => Array.Find(LimitCurve.Harms, harm => With.HasMore(harm, Without));

    /// <summary>The worst harm that it causes in the test.</summary>
    internal Measure? CausesWithDeadDisk =>
        WithDeadDisk is { } test ? Array.Find(LimitCurve.Harms, harm => test.At(Judged).HasMore(harm, test.Lifted)) : null;

    internal bool HasGain => SavesTime || Prevents is not null;

    internal bool HasCost => CostsTime || Causes is not null || CausesWithDeadDisk is not null;

    internal bool OnlyCosts => HasCost && !HasGain;

    private static double Default => V2Limit.Progress.Setting!.Field!.Value.Default;
}
