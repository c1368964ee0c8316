using WalSweep.Readers.Files;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Config;

/// <summary>Reads the variants in a list of protocols, and checks their settings against the file's own parameters.</summary>
/// <param name="errors">Collects errors.</param>
/// <param name="parameters">The reader of the file's own parameters, after it has read them.</param>
/// <param name="specs">These parameters.</param>
internal sealed class VariantReader(ErrorList errors, ParameterReader parameters, SpaceSpecs specs)
{
    /// <summary>Each adds to the memory of every thread, and to every receipt.</summary>
    public const int MostVariants = 20;

    private const string _sameFaults = "All versions must meet the same faults, so compare this in two sweeps";

    private static readonly string[] _keys = [ConfigKeys.Name, ConfigKeys.Label, SpecReader.Of, ConfigKeys.Rules, ConfigKeys.Parameters];

    /// <summary>The parameters that the faults depend on, apart from the weather.</summary>
    private static readonly Dictionary<ParameterDefinition, string> _fixedByFaults = new()
    {
        [VolumeParameters.Replicas] = "it decides which nodes fail",
        [VolumeParameters.WriteRate] = "it sets the writes that an outage misses, and the size of a burst",
        [VolumeParameters.EntryBytes] = "it sets how many bytes an outage misses",
    };

    /// <summary>What a variant can set.</summary>
    public static IEnumerable<ParameterDefinition> Settable => ParameterSpace.All.Where(definition => WhyFixed(definition) is null);

    /// <summary>Adds errors and returns null if the variant has no valid name or base.</summary>
    /// <param name="item">The variant.</param>
    /// <param name="readBase">Reads its <c>of</c>. It adds an error and returns null if that is no version.</param>
    public Variant? Read(LocatedValue item, Func<LocatedValue, ProtocolVersion?> readBase)
    {
        var givenBase = item.Find(SpecReader.Of);
        string[] keysOfLock = ProtocolList.IsRecord(givenBase) ? [ConfigKeys.Outcomes, ConfigKeys.Losses] : [];
        string[] required = [ConfigKeys.Name, SpecReader.Of, .. keysOfLock.Except([ConfigKeys.Losses])];
        errors.CheckKeys(item, [.. _keys, .. keysOfLock], required, WhereItBelongs);
        if (item.Members.All(member => member.Key is ConfigKeys.Name or ConfigKeys.Label or SpecReader.Of))
        {
            errors.Add(item, $"a variant needs {QuotedText.Of(ConfigKeys.Rules)} or {QuotedText.Of(ConfigKeys.Parameters)}");
        }

        var name = ReadName(
            item, ConfigKeys.Name, ProtocolVersion.IsName, "1 to 64 lower-case letters, digits and \"_\", beginning with a letter");
        var label = item.Find(ConfigKeys.Label) is null ? name
            : ReadName(item, ConfigKeys.Label, ProtocolVersion.IsLabel, "1 to 40 characters on one line, without spaces around them");
        var of = givenBase is null ? null : readBase(givenBase);
        var settings = parameters.ReadChanges(item, WhyNotSettable);
        RuleSet? rules = null;
        if (of is { IsBuiltIn: false })
        {
            CheckAgainstOwnProtocol(item, of);
        }
        else
        {
            rules = ReadRules(item.Find(ConfigKeys.Rules), of?.Rules ?? default);
        }

        if (name is null || label is null || of is null)
        {
            return null;
        }

        var variant = new Variant(name, label, of.Origin, rules, settings)
        {
            RecordedOutcomes = of.Record is null ? null : errors.ReadText(item, ConfigKeys.Outcomes),
            RecordedLosses = item.Find(ConfigKeys.Losses)?.Text,
        };
        if (errors.IsEmpty)
        {
            RequireSameFaults(variant, item);
        }

        WarnOfUnreadSettings(variant, item);
        parameters.CheckChanges(item, specs, specs.For(variant));
        return variant;
    }

    private static string? WhyFixed(ParameterDefinition definition) =>
        definition.Section == ParameterSection.Weather ? "it is part of the weather" : _fixedByFaults.GetValueOrDefault(definition);

    private static string? WhyNotSettable(ParameterDefinition definition) =>
        WhyFixed(definition) is { } reason ? $"a variant cannot set {definition.Key}, because {reason}. {_sameFaults}" : null;

    private static string? WhereItBelongs(string key) =>
        key == ConfigKeys.Weather || ParameterSpace.Find(key) is { Section: ParameterSection.Weather }
            ? $"; a variant has no weather of its own. {_sameFaults}"
        : key == ConfigKeys.Durability ? "; all versions have the same durability, so compare modes in two sweeps"
        : ParameterSpace.Find(key) is not null ? $"; it belongs under {QuotedText.Of(ConfigKeys.Parameters)}"
        : Rule.Find(key) is not null ? $"; it belongs under {QuotedText.Of(ConfigKeys.Rules)}"
        : null;

    private RuleSet ReadRules(LocatedValue? given, RuleSet rules)
    {
        if (given is null)
        {
            return rules;
        }

        errors.CheckKeys(given, [.. Rule.All.Select(rule => rule.Name)], elsewhere: key =>
            ParameterSpace.Find(key) is null ? null : $"; it is a setting, and belongs under {QuotedText.Of(ConfigKeys.Parameters)}");
        foreach (var (key, _, value) in given.Members)
        {
            if (Rule.Find(key) is not { } rule)
            {
                continue;
            }

            if (value.Kind == JsonKind.Text && rule.Parse(value.Text) is { } behaviour)
            {
                rules = rules.With(rule, behaviour);
                continue;
            }

            string[] words = [.. rule.Accepted];
            var hint = NearestKey.Find(value.Text, words) is { } word ? $"; did you mean {QuotedText.Of(word)}?"
                : ParameterSpace.Find(key) is null ? ""
                : $"; the setting of this name belongs under {QuotedText.Of(ConfigKeys.Parameters)}";
            errors.AddExpected(value, $"one of {string.Join(", ", words)}", hint);
        }

        return rules;
    }

    private string? ReadName(LocatedValue item, string key, Func<string, bool> isValid, string rule)
    {
        if (item.Find(key) is not { } given)
        {
            return null;
        }

        var problem = given.Kind != JsonKind.Text || !isValid(given.Text) ? $"expected {rule}, found {given.Describe()}"
            : ProtocolVersion.IsReserved(given.Text) ? $"{given.Describe()} is a built-in version; give the variant another {key}"
            : null;
        if (problem is not null)
        {
            errors.Add(given, problem);
        }

        return problem is null ? given.Text : null;
    }

    /// <summary>A variant of a program's own protocol has no rules, and must not pass for that protocol.</summary>
    private void CheckAgainstOwnProtocol(LocatedValue item, ProtocolVersion of)
    {
        if (item.Find(ConfigKeys.Rules) is { } rules)
        {
            errors.Add(rules, $"a variant of {of} can set only {QuotedText.Of(ConfigKeys.Parameters)}, because a program defines {of}. "
                + "Change its rules in that program");
        }

        foreach (var key in new[] { ConfigKeys.Name, ConfigKeys.Label })
        {
            if (item.Find(key) is { Kind: JsonKind.Text } given && of.IsCalled(given.Text))
            {
                errors.Add(given, $"{given.Describe()} is the version that it starts from; give the variant another {key}");
            }
        }
    }

    private void WarnOfUnreadSettings(Variant variant, LocatedValue item)
    {
        // Only its own program knows which settings a protocol reads.
        if (variant.Rules is not { } rules)
        {
            return;
        }

        void Warn(string reason, params ParameterDefinition[] unread) => errors.Warnings.AddRange(
            from setting in variant.Settings.Keys.Intersect(unread)
            let given = item.Find(ConfigKeys.Parameters)!.Find(setting.Key)!
            select new ConfigError(given.Place, given.Path, $"has no effect {reason}"));
        if (!rules.LimitsLag)
        {
            Warn("without the rule \"promotion\": \"lag_limit\"", RecoveryParameters.LagLimitEntries, RecoveryParameters.HeartbeatInterval);
        }

        if (rules.ReservesToBreakEven)
        {
            Warn("with the rule \"retention\": \"break_even\"; set break_even_factor instead", VolumeParameters.RetentionBytes);
        }
        else if (!rules.ReplaysToBreakEven)
        {
            Warn("without the rules of v2_recommended", RecoveryParameters.BreakEvenFactor);
        }

        if (rules.CopiesLive)
        {
            Warn("with the rule \"rebuild_grant\": \"live_copy\"", RecoveryParameters.RebuildTarget);
        }
    }

    /// <summary>A setting also changes the faults if one of them is a multiple of it.</summary>
    private void RequireSameFaults(Variant variant, LocatedValue item)
    {
        foreach (var changed in ParameterSpace.All.Where(variant.ChangesIn(specs).Contains).Except(Settable))
        {
            var multiple = ((RelativeSpec)specs[changed]).BaseParameter;
            errors.Add(item, $"a variant cannot change {multiple.Key} here, because {changed.Path} is a multiple of it. {_sameFaults}");
        }
    }
}
