using WalSweep.Readers.Files;

namespace WalSweep.Sweep.Config;

/// <summary>
/// Applies <c>--set</c> to a fleet's config. <c>db.write_rate</c> changes one class or incident, and <c>write_rate</c> changes all.
/// </summary>
internal static class FleetChanges
{
    /// <returns>The overrides that multiply a value. They can only be applied once that is read.</returns>
    public static List<FleetScaling> Apply(IReadOnlyList<ConfigChange> changes, LocatedValue root, ErrorList errors)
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

        foreach (var owner in owners.Values.Select(owner => owner.Block).Prepend(root))
        {
            NodeReader.UseOneDeadDisk(owner, errors);
        }

        var all = changes.Select(change => Shortened(NodeReader.WithOneDeadDisk(change), owners)).ToList();
        all.ForEach(change => RequireKnownOwner(change, owners, errors));
        var shortened = all.FindAll(change => FleetScaling.Of(change) is null);
        var scalings = all.Select(FleetScaling.Of).OfType<FleetScaling>().Select(scaling => scaling.Beside(shortened)).ToList();
        foreach (var change in shortened)
        {
            foreach (var owner in owners.Values)
            {
                RemoveOwnValue(owner, change.Path.Split('.'));
            }
        }

        // The short paths give the results folder a short name. Their values land at the top level, and move from there.
        ConfigChange.Apply(shortened, root, errors, scalings.Select(scaling => scaling.Change));
        foreach (var member in root.Members.Where(member => FleetReader.NodeKeys.Contains(member.Key)).ToList())
        {
            MoveToBlock(member, root);
        }

        foreach (var name in shortened.Select(change => change.Path.Split('.')[0]).Distinct().Where(owners.ContainsKey))
        {
            if (root.Find(name) is { Kind: JsonKind.Object } given)
            {
                given.Path = name;
                root.Remove(name);
                MoveTo(owners[name], given);
            }
        }

        return scalings;
    }

    private static void RequireKnownOwner(ConfigChange change, Dictionary<string, Owner> owners, ErrorList errors)
    {
        var keys = change.Path.Split('.');
        if (keys.Length > 1 && owners.Count > 0 && !owners.ContainsKey(keys[0]) && !ConfigKeys.All.Contains(keys[0]))
        {
            var hint = NearestKey.Hint(keys[0], owners.Keys);
            errors.Add(new TextPlace(change.Origin), "", $"no class or incident is called {QuotedText.Of(keys[0])}{hint}");
        }
    }

    private static void MoveToBlock(LocatedMember member, LocatedValue root)
    {
        member.Value.Path = member.Key;
        root.Remove(member.Key);
        root.Find(FleetSpec.Key)?.Borrow(member);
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
