using System.Collections;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Experiments;

/// <summary>Spells out a saved study, so that another process finds its result.</summary>
internal static class StudyKey
{
    /// <summary>The study's type and the values that it was created with. Two names for one design give the same key.</summary>
    public static string Of<TResult>(ISavedStudy<TResult> study)
    {
        var inputs = study.GetType().GetProperties().Where(input => input.CanWrite).OrderBy(input => input.Name, StringComparer.Ordinal);
        return string.Join(';', inputs.Select(input => PartOf(input.GetValue(study))).Prepend(study.GetType().FullName));
    }

    /// <summary>Of a config, only what decides its rows counts. So a longer sweep finds the results of its first scenarios.</summary>
    private static string PartOf(object? input) => input switch
    {
        null => "",
        ScenarioSet set => string.Join(' ', ConfigLock.Digest(set.Config), set.Start, set.Count, set.IsSafetyTest, set.SkipsBestEffort),
        ProtocolVersion { Rules: not null } version => PartOf(Design.Of(version)),
        Variant variant => $"{variant.Origin.Name} {Design.KeyOf(variant.Settings)}",
        ProtocolVersion version => version.Name,
        Design design => $"{design.Rules} {design.SettingsKey} {design.Durability}",
        Measure measure => measure.Key,
        IConvertible value => value.ToString(CultureInfo.InvariantCulture),
        IEnumerable items => $"[{string.Join(',', items.Cast<object?>().Select(PartOf))}]",
        _ => throw new ArgumentException($"a saved study cannot depend on a {input.GetType().Name}", nameof(input)),
    };
}
