using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using WalSweep.Readers.Files;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Config;

/// <summary>
/// Reads a config's protocols. Most are names, and some are variants. A <see cref="ConfigLock"/> also describes other programs'
/// protocols, so that any program can report on the folder.
/// </summary>
/// <param name="errors">Collects errors.</param>
/// <param name="own">The calling program's protocols.</param>
/// <param name="isRecord">Accepts other programs' protocols, for reading results only.</param>
internal sealed class ProtocolList(ErrorList errors, IReadOnlyList<ProtocolVersion> own, bool isRecord)
{
    // Interned, because versions are compared by reference.
    private static readonly ConcurrentDictionary<RecordedProtocol, ProtocolVersion> _recorded = new();

    private static readonly string[] _keys =
        [ConfigKeys.Label, ConfigKeys.Name, ConfigKeys.Outcomes, ConfigKeys.Retention, ConfigKeys.Rounds];

    /// <summary>Written only where true, so that the digest of any other protocol stays the same.</summary>
    private static readonly string[] _flags =
        [ConfigKeys.CopiesLive, ConfigKeys.ReplaysToBreakEven, ConfigKeys.ReservesToBreakEven, ConfigKeys.StreamsByDefault];

    private IEnumerable<ProtocolVersion> Known => [.. own, .. Variant.Named];

    /// <summary>Reads the list, in its own order.</summary>
    public IReadOnlyList<ProtocolVersion> Read(LocatedValue? given, VariantReader variants)
    {
        if (given is null)
        {
            return ProtocolVersion.Generations;
        }

        if (given.Items.Count == 0)
        {
            errors.AddExpected(given, "a list of versions such as [\"v1_5\", \"v2\"]");
        }

        var count = given.Items.Count(IsVariant);
        if (count > VariantReader.MostVariants)
        {
            errors.Add(given, FormattableString.Invariant($"expected at most {VariantReader.MostVariants} variants, found {count}"));
            return ProtocolVersion.Generations;
        }

        var chosen = new List<ProtocolVersion>();
        foreach (var item in given.Items)
        {
            var version = IsVariant(item) ? variants.Read(item, ReadBase)
                : item.Kind == JsonKind.Object ? ReadRecord(item)
                : ReadName(item, given);
            if (version is null)
            {
                continue;
            }

            if (chosen.Exists(other => other.Name == version.Name))
            {
                errors.Add(item.Place, given.Path,
                    $"{(item.Kind == JsonKind.Text ? item.Describe() : QuotedText.Of(version.Name))} is listed twice");
            }
            else if (chosen.Find(other => (other.IsVariant || version.IsVariant) && AreAlike(other, version)) is { } alike)
            {
                errors.Add(item.Place, given.Path, $"{version} could be mistaken for {alike}; give each a name and a label of its own");
            }
            else
            {
                chosen.Add(version);
            }
        }

        return chosen;
    }

    /// <summary>Refuses protocols that a config or a reader could not tell apart.</summary>
    /// <exception cref="ArgumentException">Two have the same name or label.</exception>
    public static void RequireDistinct(IEnumerable<ProtocolVersion> own)
    {
        ProtocolVersion[] versions = [.. own.Distinct()];
        string[] twice =
        [
            .. versions.CountBy(version => version.Name)
                .Concat(versions.CountBy(version => version.Label, StringComparer.OrdinalIgnoreCase)).Where(text => text.Value > 1)
                .Select(text => text.Key),
        ];
        if (twice.Length > 0)
        {
            throw new ArgumentException($"two protocols are called {QuotedText.Of(twice[0])}; give each a name and a label of its own");
        }
    }

    /// <summary>Row order: built-in versions first, then others by name. So adding a variant moves no built-in version.</summary>
    public static IReadOnlyList<ProtocolVersion> InOrder(IReadOnlyCollection<ProtocolVersion> versions) =>
        [
            .. ProtocolVersion.All.Where(versions.Contains),
            .. versions.Except(ProtocolVersion.All).OrderBy(version => version.Name, StringComparer.Ordinal),
        ];

    /// <summary>A key for a stable sort from row order into the order for readers, where each variant follows its base.</summary>
    public static int ReadingPlaceOf(ProtocolVersion version) => version is Variant { IsBuiltIn: false }
        ? ProtocolVersion.All.Count + 1
        : ProtocolVersion.All.TakeWhile(earlier => earlier != version.Origin).Count();

    /// <summary>A version's entry in the config lock.</summary>
    public static JsonNode Write(SweepConfig config, ProtocolVersion version) =>
        version is Variant variant ? ConfigLock.ToJson(variant, withLabel: true, Write(config, variant.Origin), config.RecordOf(variant))
        : config.RecordOf(version) is { } record ? ToJson(record)
        : version.Name;

    /// <summary>Whether a value describes another program's protocol, as a lock does.</summary>
    public static bool IsRecord(LocatedValue? value) =>
        value is { Kind: JsonKind.Object } && (value.Find(ConfigKeys.Outcomes) ?? value.Find(ConfigKeys.Rounds)) is not null;

    private static JsonObject ToJson(RecordedProtocol record) => ConfigLock.WithoutNulls(
        (ConfigKeys.CopiesLive, record.CopiesLive ? true : null),
        (ConfigKeys.Label, record.Label),
        (ConfigKeys.Losses, record.Losses),
        (ConfigKeys.Name, record.Name),
        (ConfigKeys.Outcomes, record.Outcomes),
        (ConfigKeys.ReplaysToBreakEven, record.ReplaysToBreakEven ? true : null),
        (ConfigKeys.ReservesToBreakEven, record.ReservesToBreakEven ? true : null),
        (ConfigKeys.Retention, Spelling.Of(record.Retention)),
        (ConfigKeys.Rounds, record.CatchesUpInRounds),
        (ConfigKeys.StreamsByDefault, record.StreamsByDefault ? true : null));

    private static bool IsVariant(LocatedValue item) =>
        item.Kind == JsonKind.Object && (!IsRecord(item) || IsRecord(item.Find(SpecReader.Of)));

    private static bool AreAlike(ProtocolVersion one, ProtocolVersion other) => one.IsCalled(other.Name) || one.IsCalled(other.Label);

    private ProtocolVersion? ReadName(LocatedValue item, LocatedValue list)
    {
        var version = item.Kind == JsonKind.Text ? ProtocolVersion.Find(item.Text, Known) : null;
        if (version is null)
        {
            var names = string.Join(", ", Variant.Named.Concat(own));
            errors.AddUnknown(item.Place, list.Path, $"unknown version {item.Describe()}; expected one of {names}");
        }

        return version;
    }

    /// <summary>Reads a variant's <c>of</c>.</summary>
    private ProtocolVersion? ReadBase(LocatedValue given)
    {
        if (IsRecord(given))
        {
            return ReadRecord(given);
        }

        ProtocolVersion[] registered = [.. own.Where(version => !version.IsVariant)];
        var of = given.Kind == JsonKind.Text ? ProtocolVersion.Find(given.Text, [.. registered, .. Variant.Named]) : null;
        if (of is null)
        {
            var orOwn = registered.Length == 0 ? "" : $" or one of this program ({string.Join(", ", registered.AsEnumerable())})";
            var expected = $"a built-in version ({string.Join(", ", Variant.Named)}){orOwn}";
            errors.AddUnknown(given.Place, given.Path, $"expected {expected}, found {given.Describe()}");
        }

        return of;
    }

    private ProtocolVersion? ReadRecord(LocatedValue item)
    {
        if (!errors.CheckKeys(item, [.. _keys, .. _flags, ConfigKeys.Losses], required: _keys))
        {
            return null;
        }

        string name = errors.ReadText(item, ConfigKeys.Name);
        if (own.FirstOrDefault(version => version.Name == name) is { } version)
        {
            return version;
        }

        string label = errors.ReadText(item, ConfigKeys.Label);
        string retention = errors.ReadText(item, ConfigKeys.Retention);
        var rules = Array.FindAll(Enum.GetValues<RetentionRule>(), rule => Spelling.Of(rule) == retention);
        var switches = _flags.Append(ConfigKeys.Rounds).Select(item.Find).OfType<LocatedValue>();
        if (!ProtocolVersion.IsName(name) || !ProtocolVersion.IsLabel(label) || ProtocolVersion.IsReserved(name) || rules.Length == 0
            || switches.Any(value => value.Kind is not (JsonKind.True or JsonKind.False)))
        {
            errors.Add(item, "expected a name, or a protocol as walsweep describes it in config.lock.json");
            return null;
        }

        if (!isRecord)
        {
            errors.Add(item, $"only the program that defines {QuotedText.Of(name)} can simulate it");
        }

        bool IsTrue(string key) => item.Find(key)?.Kind == JsonKind.True;
        var record = new RecordedProtocol(name, label, rules[0], IsTrue(ConfigKeys.Rounds), errors.ReadText(item, ConfigKeys.Outcomes))
        {
            ReservesToBreakEven = IsTrue(ConfigKeys.ReservesToBreakEven),
            ReplaysToBreakEven = IsTrue(ConfigKeys.ReplaysToBreakEven),
            StreamsByDefault = IsTrue(ConfigKeys.StreamsByDefault),
            CopiesLive = IsTrue(ConfigKeys.CopiesLive),
            Losses = item.Find(ConfigKeys.Losses)?.Text,
        };
        return _recorded.GetOrAdd(record, ProtocolVersion.FromRecord);
    }
}
