namespace WalSweep.Analysis.Studies;

/// <summary>Says what each variant is, because its label can be anything.</summary>
internal static class VariantText
{
    internal static IReadOnlyList<string> Definitions(SweepConfig config) =>
    [
        .. config.Protocols.Contains(ProtocolVersion.V2Recommended) ? [RecommendedChanges.Definition] : Array.Empty<string>(),
        .. config.Protocols.OfType<Variant>().Select(Definition),
    ];

    /// <summary>With today's five rules, or with the four that a folder of Release 7 keeps.</summary>
    internal static bool IsAmended(ProtocolVersion version) => version.Equals(Variant.V2Amended)
        && (HasAllAmendments(version) || Design.Of(version) == Design.Of(Variant.V2AmendedWithFourRules));

    internal static string Definition(Variant variant)
    {
        if (IsAmended(variant))
        {
            return HasAllAmendments(variant)
                ? $"{variant.Label} changes five rules of V2: above all, it reserves WAL at once, and slows writes rather than give up."
                : $"{variant.Label} is V2 with four rules changed. This sweep lacks the fifth, rebuild_retries.";
        }

        if (variant.Equals(Variant.V15WithLagLimit) && Design.Of(variant) == Design.Of(Variant.V15WithLagLimit))
        {
            return $"{variant.Label} also stops a primary whose lease has run out, and promotes no replica that lags far.";
        }

        if (PatchedV15.Is(variant))
        {
            return PatchedV15.Definition;
        }

        var rules = variant.OwnRules.Select(own => $"the {own.Rule} rule {(own.Word[0] == 'v' ? "of " : "")}{own.Word}");
        var moreWal = ChangeSet.KeepMoreWal;
        var ownRetention = variant.Settings.Where(setting => moreWal.Settings.ContainsKey(setting.Key)).ToDictionary();
        var keepsMoreWal = Design.KeyOf(ownRetention) == Design.KeyOf(moreWal.Settings);
        var settings = ParameterSpace.All.Where(variant.Settings.ContainsKey).Except(keepsMoreWal ? moreWal.Settings.Keys : [])
            .Select(one => $"{one.Key} = {variant.Settings[one].Text(one.Unit)}");
        var changes = rules.Concat(keepsMoreWal ? ["a retention of 7/8 of the WAL device (no time limit)"] : []).Concat(settings)
            .DefaultIfEmpty("the same settings");
        return $"{variant.Label} is {variant.Origin.Label} with {DisplayText.Listed(changes)}.";
    }

    private static bool HasAllAmendments(ProtocolVersion version) => Design.Of(version) == Design.Of(Variant.V2Amended);
}
