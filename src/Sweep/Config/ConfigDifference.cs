using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Config;

/// <summary>Differences between two configs that change the rows. Name, title and note do not.</summary>
/// <param name="Changes">One sentence for each change; empty if there is none.</param>
/// <param name="CountBefore">Scenarios of the first.</param>
/// <param name="CountAfter">Scenarios of the second: a larger number extends a sweep.</param>
internal sealed record ConfigDifference(IReadOnlyList<string> Changes, long CountBefore, long CountAfter)
{
    private const int _longestShown = 120;

    public static ConfigDifference Between(SweepConfig before, SweepConfig after)
    {
        var changes = new List<string>();
        void Compare(string what, string old, string now)
        {
            if (old != now)
            {
                changes.Add($"{what} was {Cut(old)} and is now {Cut(now)}");
            }
        }

        Compare(ConfigKeys.Seed, before.Seed.ToString(CultureInfo.InvariantCulture), after.Seed.ToString(CultureInfo.InvariantCulture));
        Compare(ConfigKeys.Sampling, Spelling.Of(before.Sampler), Spelling.Of(after.Sampler));
        Compare(ConfigKeys.Protocols, string.Join(", ", before.Protocols), string.Join(", ", after.Protocols));
        changes.AddRange(ChangedProtocols(before, after).Distinct().Select(ChangedProtocol));
        foreach (var (old, now) in before.Protocols.OfType<Variant>().Join(
            after.Protocols.OfType<Variant>(), old => old.Name, now => now.Name, (old, now) => (old, now)))
        {
            Compare($"the base of {now}", old.Origin.Name, now.Origin.Name);
            foreach (var rule in old.IsBuiltIn && old.Origin == now.Origin ? Rule.All : [])
            {
                Compare($"the rule {rule} of {now}", old.Rules!.Value.WordOf(rule), now.Rules!.Value.WordOf(rule));
            }

            foreach (var definition in ParameterSpace.All)
            {
                Compare($"{definition.Key} of {now}", SettingOf(old, definition), SettingOf(now, definition));
            }
        }

        Compare(ConfigKeys.Durability, Durability(before), Durability(after));
        Compare(ConfigKeys.Rows, Rows(before), Rows(after));
        foreach (var definition in ParameterSpace.All.Where(definition =>
            !AreSameObservations(before.Specs[definition], after.Specs[definition])))
        {
            Compare(definition.Path, Text(before.Specs[definition], definition.Unit), Text(after.Specs[definition], definition.Unit));
        }

        return new(changes, before.Count, after.Count);
    }

    /// <summary>Whether only the protocols' rules changed.</summary>
    internal bool IsOfProtocolsOnly(SweepConfig after) =>
        Changes.Count > 0 && Changes.All(change => after.Protocols.Any(version => change == ChangedProtocol(version.Origin.Name)));

    /// <summary>The names of other programs' protocols whose checksum changed, as they are or under a variant's settings.</summary>
    private static IEnumerable<string> ChangedProtocols(SweepConfig before, SweepConfig after)
    {
        static IEnumerable<ProtocolVersion> Recorded(SweepConfig config) =>
            config.Protocols.Union(config.Protocols.Select(version => version.Origin)).Where(version => !version.IsBuiltIn);

        // Other settings give other outcomes, although the protocol is the same.
        static string Spelled(ProtocolVersion version) =>
            version is Variant variant ? ConfigLock.ToJson(variant, withLabel: false).ToJsonString() : version.Name;

        return from now in Recorded(after)
               join old in Recorded(before) on Spelled(now) equals Spelled(old)
               where before.RecordOf(old)!.Outcomes != after.RecordOf(now)!.Outcomes
               select now.Origin.Name;
    }

    private static string ChangedProtocol(string name) => $"the protocol {name} was changed: the same scenarios have other outcomes";

    /// <summary>Avoids serializing long lists of measured values.</summary>
    private static bool AreSameObservations(ParameterSpec before, ParameterSpec after) =>
        before is EmpiricalSpec old && after is EmpiricalSpec now && old.SourceSha256 == now.SourceSha256
        && old.Values.SequenceEqual(now.Values);

    private static string SettingOf(Variant variant, ParameterDefinition definition) =>
        variant.Settings.TryGetValue(definition, out var spec) ? Text(spec, definition.Unit) : "not set";

    private static string Rows(SweepConfig config) =>
        config.RowsEvery == 1 ? ConfigKeys.AllRows : string.Create(CultureInfo.InvariantCulture, $"every {config.RowsEvery}");

    private static string Durability(SweepConfig config) =>
        config.Durability.IsDrawn ? ConfigLock.Write(config.Durability) : Spelling.Of(config.Durability.Modes[0]);

    private static string Text(ParameterSpec spec, UnitKind unit) =>
        spec is ConstantSpec { Value: var value } ? Units.Format(value, unit) : ConfigLock.Write(spec, unit);

    private static string Cut(string text) => text.Length <= _longestShown ? text : text[.._longestShown] + "…";
}
