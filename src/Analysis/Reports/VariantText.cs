using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>Says what each variant is, because its label can be anything.</summary>
internal static class VariantText
{
    /// <summary>Also says which versions are hidden.</summary>
    internal static IReadOnlyList<string> Definitions(SweepConfig config) =>
    [
        .. config.Protocols.OfType<Variant>().Select(Definition),
        .. config.Protocols.Except(config.Shown).Select(version => version.Label).ToList() is [_, ..] hidden
            ? [$"Only the tables of later sections show {DisplayText.Listed(hidden)}. To see all versions, run with --set superseded=show."]
            : Array.Empty<string>(),
    ];

    internal static string Definition(Variant variant)
    {
        if (ChangeSection.IsAmended(variant))
        {
            return ChangeSection.HasAllAmendments(variant)
                ? $"{variant.Label} is V2 with five rules changed."
                : $"{variant.Label} is V2 with four rules changed. This sweep lacks the fifth, rebuild_retries.";
        }

        if (variant.Equals(Variant.V15AsBuilt) && Design.Of(variant) == Design.Of(Variant.V15AsBuilt))
        {
            return $"{variant.Label} also stops a primary whose lease has run out, and promotes no replica that lags far.";
        }

        var rules = variant.OwnRules.Select(own => $"the {own.Rule} rule {(own.Word[0] == 'v' ? "of " : "")}{own.Word}");
        var (design, moreWal) = (Design.Of(variant), Change.KeepMoreWal);
        var keepsMoreWal = design.With(moreWal) == design;
        var settings = ParameterSpace.All.Where(variant.Settings.ContainsKey).Except(keepsMoreWal ? moreWal.Settings.Keys : [])
            .Select(one => $"{one.Key} = {variant.Settings[one].Text(one.Unit)}");
        var changes = rules.Concat(keepsMoreWal ? ["a retention of 7/8 of the WAL device (no time limit)"] : []).Concat(settings)
            .DefaultIfEmpty("the same settings");
        return $"{variant.Label} is {variant.Origin.Label} with {DisplayText.Listed(changes)}.";
    }
}
