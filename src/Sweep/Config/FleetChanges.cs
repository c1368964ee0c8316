using WalSweep.Readers.Files;

namespace WalSweep.Sweep.Config;

/// <summary>
/// Applies <c>--set</c> to a fleet's config. <c>db.write_rate</c> changes one class or incident, and <c>write_rate</c> changes all.
/// </summary>
internal static class FleetChanges
{
    public static void Apply(IReadOnlyList<ConfigChange> changes, LocatedValue root, ErrorList errors)
    {
        Dictionary<string, Owner> owners = [];
        foreach (var kind in FleetReader.Kinds)
        {
            var members = root.Find(FleetSpec.Key)?.Find(kind.Key)?.Members ?? [];
            foreach (var member in members.Where(member => !ConfigKeys.All.Contains(member.Key)))
            {
                owners[member.Key] = new(member.Value, kind);
            }
        }

        var shortened = changes.Select(change => Shortened(change, owners)).ToList();
        foreach (var change in shortened)
        {
            var keys = change.Path.Split('.');
            if (keys.Length > 1 && owners.Count > 0 && !owners.ContainsKey(keys[0]) && !ConfigKeys.All.Contains(keys[0]))
            {
                var hint = NearestKey.Hint(keys[0], owners.Keys);
                errors.Add(new TextPlace(change.Origin), "", $"no class or incident is called {QuotedText.Of(keys[0])}{hint}");
            }

            foreach (var owner in owners.Values)
            {
                RemoveOwnValue(owner, keys);
            }
        }

        // The short paths give the results folder a short name. Their values land at the top level, and move from there.
        ConfigChange.Apply(shortened, root, errors);
        foreach (var name in shortened.Select(change => change.Path.Split('.')[0]).Distinct().Where(owners.ContainsKey))
        {
            if (root.Find(name) is { Kind: JsonKind.Object } given)
            {
                given.Path = name;
                root.Remove(name);
                MoveTo(owners[name], given);
            }
        }
    }

    /// <summary>Gives a path to a class or incident the form NAME.KEY. The command line may have taken that name for a parameter.</summary>
    private static ConfigChange Shortened(ConfigChange change, Dictionary<string, Owner> owners) =>
        ConfigChange.WithoutSection(change.Path).Split('.', 2) is [var name, var rest] && owners.ContainsKey(name)
            ? change with { Path = $"{name}.{ConfigChange.WithoutSection(rest)}" }
            : change;

    private static void RemoveOwnValue(Owner owner, string[] keys)
    {
        if (keys is [ConfigKeys.Durability, ..])
        {
            owner.Block.Remove(ConfigKeys.Durability);
        }
        else if (keys is [var section, var key, ..] && section == owner.Kind.Section)
        {
            owner.Block.Find(section)?.Remove(key);
        }
    }

    private static void MoveTo(Owner owner, LocatedValue given)
    {
        var (block, kind) = owner;
        if (block.Find(kind.Section) is null)
        {
            block.Add(kind.Section, given.Place, new(JsonKind.Object, given.Place));
        }

        foreach (var member in given.Members)
        {
            var parent = kind.Keys.Contains(member.Key) ? block : block.Find(kind.Section)!;
            parent.Borrow(member);
        }
    }

    private sealed record Owner(LocatedValue Block, FleetReader.Kind Kind);
}
