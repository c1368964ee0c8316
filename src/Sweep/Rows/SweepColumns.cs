using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Rows;

/// <summary>The columns of a sweep's rows, and the metadata of its files.</summary>
internal static class SweepColumns
{
    /// <summary>
    /// A column for each parameter that varies, for the durability mode if it is drawn, and then for each other parameter that a variant
    /// changes.
    /// </summary>
    public static RowSchema SchemaOf(SweepConfig config) => new(
        [.. config.Protocols.Select(version => version.Name)],
        [
            .. config.Specs.Varied.Select(definition => Column(config, definition)),
            .. Durability(config),
            .. config.OwnParameters.Except(config.Specs.Varied).Select(definition => Column(config, definition)),
        ]);

    /// <summary>What the rows depend on, including the fixed parameters, which have no column.</summary>
    public static IReadOnlyList<KeyValuePair<string, string>> MetadataOf(SweepConfig config) =>
    [
        .. SweepMetadata.Identity(config),
        new(SweepMetadata.KeyPrefix + "rows_every", config.RowsEvery.ToString(CultureInfo.InvariantCulture)),
        .. SweepMetadata.Settled(config),
        .. SchemaOf(config).Metadata,
    ];

    private static VariedColumn[] Durability(SweepConfig config) => config.Durability.IsDrawn
        ? [new(DurabilitySpec.Column, "", DurabilitySpec.Meaning, Names: [.. ConfigKeys.DurabilityModes.Select(mode => mode.Word)])]
        : [];

    private static VariedColumn Column(SweepConfig config, ParameterDefinition definition)
    {
        (double Min, double Max) RangeUnder(ProtocolVersion version)
        {
            var tail = (double)config.Specs.RebuildTailOf(version);
            return definition == RecoveryParameters.RebuildTail ? (tail, tail) : config.Specs.For(version).Support(definition);
        }

        bool isOwn = config.OwnParameters.Contains(definition);
        var ranges = isOwn ? [.. config.Protocols.Select(RangeUnder)]
            : new[] { config.Specs.Support(definition) };
        var (min, max) = (ranges.Min(range => range.Min), ranges.Max(range => range.Max));
        string[]? names = Units.ResolvedWords(definition.Unit) is [_, ..] words ? words : null;

        // An integer column cannot represent "none".
        return new VariedColumn(
            definition.Column, UnitOf(definition.Unit), definition.Meaning, definition.IsWhole && double.IsFinite(max), min, max, names)
        {
            IsOwn = isOwn,
        };
    }

    private static string UnitOf(UnitKind kind) => kind switch
    {
        UnitKind.Duration => "s",
        UnitKind.Size => "bytes",
        UnitKind.EntryRate => "entries/s",
        UnitKind.ByteRate => "bytes/s",
        _ => "",
    };
}

/// <summary>
/// Metadata common to a sweep's Parquet files (docs/results.md). It must not depend on the count, because extending a sweep keeps
/// finished files.
/// </summary>
internal static class SweepMetadata
{
    /// <summary>The start of all keys.</summary>
    public const string KeyPrefix = RowColumn.KeyPrefix;

    internal const string ModelVersionKey = KeyPrefix + "model_version";

    /// <summary>What the outcomes depend on, and the durability mode if it does not vary.</summary>
    public static IEnumerable<KeyValuePair<string, string>> Identity(SweepConfig config) =>
    [
        new(KeyPrefix + "config_sha256", ConfigLock.Digest(config)),
        new(KeyPrefix + "seed", config.Seed.ToString(CultureInfo.InvariantCulture)),
        new(ModelVersionKey, config.ModelVersion.ToString(CultureInfo.InvariantCulture)),
        .. config.Durability.Modes.Where(_ => !config.Durability.IsDrawn)
            .Select(mode => new KeyValuePair<string, string>(KeyPrefix + DurabilitySpec.Column, Spelling.Of(mode))),
    ];

    /// <summary>
    /// The parameters that have no column: constants, fixed multiples and rules. Then the base and own rules of each variant. New
    /// parameters at their stored default are omitted, so that older and newer parts match.
    /// </summary>
    public static IEnumerable<KeyValuePair<string, string>> Settled(SweepConfig config) =>
        ParameterSpace.All.Except(config.OwnParameters).Except(config.Specs.Varied)
        .Where(definition => config.Specs[definition] is not (DrawnSpec or RelativeSpec { Ratio: DrawnSpec }))
            .Where(definition => !definition.IsNew || !ConfigLock.IsStoredDefault(config.Specs, definition))
            .Select(definition => Of(config, definition))
        .Concat(config.Protocols.OfType<Variant>().SelectMany(Of));

    private static IEnumerable<KeyValuePair<string, string>> Of(Variant variant) => variant.OwnRules
        .Select(own => KeyValuePair.Create($"{KeyPrefix}rule.{variant}.{own.Rule}", own.Word))
        .Prepend(KeyValuePair.Create($"{KeyPrefix}variant.{variant}", variant.Origin.Name));

    private static KeyValuePair<string, string> Of(SweepConfig config, ParameterDefinition definition)
    {
        var spec = config.Specs[definition];
        if (spec is AutoSpec auto && definition != VolumeParameters.RetentionBytes)
        {
            return new(RowColumn.RuleKeyPrefix + definition.Key, CorrectedMeanings.Stored(auto.RuleOf(definition).Meaning));
        }

        // A multiple of a constant is a constant too, and easier to read as one. So is an "auto" retention that has no column.
        var (min, max) = config.Specs.Support(definition);
        return min == max
            ? new($"{KeyPrefix}constant.{definition.Key}", Units.FormatExact(min, definition.Unit))
            : new($"{KeyPrefix}multiple.{definition.Key}", ConfigLock.Write(spec, definition.Unit));
    }
}
