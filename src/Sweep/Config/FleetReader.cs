using WalSweep.Readers.Files;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Config;

/// <summary>
/// Reads a config with a "fleet" block. Each pair of a class and an incident is laid over the config's top level, and read as a sweep. So
/// it gets every check and warning of a sweep.
/// </summary>
internal sealed class FleetReader(string path, IReadOnlyList<ConfigChange> changes)
{
    private static readonly Kind _classes = new(FleetSpec.ClassesKey, ConfigKeys.Parameters, [FleetSpec.VolumesKey, ConfigKeys.Durability]);
    private static readonly Kind _incidents =
        new(FleetSpec.IncidentsKey, ConfigKeys.Weather, [FleetSpec.PerYearKey, FleetSpec.RollingKey]);

    private readonly LocatedValue _root = LocatedJson.Read(LocatedJson.ReadFile(path), path);
    private readonly string _folder = Path.GetDirectoryName(Path.GetFullPath(path))!;
    private readonly ErrorList _errors = new();
    private List<FleetScaling> _scalings = [];
    private Dictionary<ParameterDefinition, double> _node = [];

    /// <summary>The keys of the block that describe its nodes.</summary>
    public static IReadOnlyList<string> NodeKeys { get; } = [NodeParameters.Nodes.Key, .. NodeReader.Keys];

    public static IReadOnlyList<Kind> Kinds { get; } = [_classes, _incidents];

    /// <summary>What no class or incident can be called, because <c>--set</c> or <c>--only</c> would be ambiguous.</summary>
    private static IEnumerable<string> Reserved => ConfigKeys.All.Concat(FleetSpec.RoleNames).Concat(NodeKeys);

    /// <exception cref="ConfigException">The file is unreadable or invalid.</exception>
    public static FleetSpec Load(string path, IReadOnlyList<ConfigChange> changes)
    {
        var reader = new FleetReader(path, changes);
        reader._scalings = FleetChanges.Apply(changes, reader._root, reader._errors);
        return reader.Read();
    }

    /// <summary>Whether a readable config has a "fleet" block.</summary>
    /// <exception cref="ConfigException">The file is unreadable.</exception>
    public static bool IsFleet(string path) => LocatedJson.Read(LocatedJson.ReadFile(path), path).Find(FleetSpec.Key) is not null;

    private FleetSpec Read()
    {
        var (classes, incidents) = ReadBlock();
        var volumes = classes.ConvertAll(ReadVolumes);
        var perYear = incidents.ConvertAll(ReadPerYear);
        var areRolling = incidents.ConvertAll(one => ReadRolling(one.Value.Find(FleetSpec.RollingKey)));
        var count = _errors.ReadWhole(_root.Find(ConfigKeys.Count), 1, FleetSpec.MostScenarios, 1);
        var order = NodeReader.ReadOrder(_errors, _root.Find(FleetSpec.Key)?.Find(NodeReader.OrderKey));
        _node = NodeParameters.All.ToDictionary(setting => setting, ReadNodeSetting);
        RequireOwnKeys(classes, incidents);
        _errors.ThrowIfAny();

        var pairs = classes.SelectMany(one => incidents.Select(incident => ReadPair(one, incident))).ToList();
        foreach (var error in OnceEach(pairs, pair => pair.Errors))
        {
            _errors.Add(error);
        }

        _errors.ThrowIfAny();
        var scenarios = Math.Max(count, FleetSpec.LeastScenarios);
        SweepConfig ConfigOf(int volumeClass, int incident) => pairs[(volumeClass * incidents.Count) + incident].Config!;
        Incident IncidentAt(LocatedMember given, int index)
        {
            var weather = WeatherParameters.All.ToDictionary(key => key, key => ConfigOf(0, index).Specs[key]);
            return new(given.Key, perYear[index], weather) { IsRolling = areRolling[index] };
        }

        return new(
            [.. classes.Select((one, index) => new VolumeClass(one.Key, volumes[index], ConfigOf(index, 0).EndingAt(scenarios)))],
            [.. incidents.Select(IncidentAt)])
        {
            Order = order,
            GivenCount = _root.Find(ConfigKeys.Count) is null ? null : count,
            Warnings = [.. _errors.Warnings, .. OnceEach(pairs, pair => pair.Config!.Warnings)],
        };
    }

    private (List<LocatedMember> Classes, List<LocatedMember> Incidents) ReadBlock()
    {
        string[] keys = [.. Kinds.Select(kind => kind.Key)];
        if (_root.Find(FleetSpec.Key) is not { } block)
        {
            _errors.Add(_root, "the key \"fleet\" is missing; \"walsweep configs my-fleet\" shows an example");
            return ([], []);
        }

        if (!_errors.CheckKeys(block, [.. keys, .. NodeKeys], required: keys))
        {
            return ([], []);
        }

        if (_root.Find(ServerSpec.Key) is { } server)
        {
            _errors.Add(server, "the config has a \"fleet\" block too; keep one of them. walsweep server takes either");
        }

        RequireNodes(block);
        var (classes, incidents) = (ReadMembers(block, _classes), ReadMembers(block, _incidents));
        foreach (var twice in incidents.IntersectBy(classes.Select(one => one.Key), incident => incident.Key))
        {
            _errors.Add(twice.Place, twice.Value.Path, "a class has this name too; give one of them another");
        }

        var pairs = (long)classes.Count * incidents.Count;
        if (pairs > FleetSpec.MostPairs)
        {
            _errors.Add(block, FormattableString.Invariant(
                $"{classes.Count} classes × {incidents.Count} incidents are {pairs:#,0} pairs; the limit is {FleetSpec.MostPairs:#,0}"));
        }

        return (classes, incidents);
    }

    /// <summary>No default would do: without the link, a node's volumes seem to recover many times as fast as they can.</summary>
    private void RequireNodes(LocatedValue block)
    {
        (string Key, string Example)[] lines = [(NodeParameters.Nodes.Key, "100"), (NodeParameters.Bandwidth.Key, "\"25Gbit/s\"")];
        var missing = lines.Where(line => block.Find(line.Key) is null).Select(line => $"\n    \"{line.Key}\": {line.Example},").ToList();
        if (missing.Count > 0)
        {
            _errors.Add(block, "the volumes of a node recover over one link, so the times depend on your nodes. "
                + $"Add this to the block, with your own values:{string.Concat(missing)}\n"
                + $"The bandwidth is all that one node can receive. \"{Units.None}\" leaves the link out.");
        }
    }

    /// <summary>A class has no weather to multiply, and an incident has no volumes.</summary>
    private void RequireOwnKeys(List<LocatedMember> classes, List<LocatedMember> incidents)
    {
        foreach (var scaling in _scalings.Where(scaling => scaling.Owner.Length > 0))
        {
            var isClass = classes.Exists(one => one.Key == scaling.Owner);
            var kind = isClass ? _classes : _incidents;
            var isOwn = kind.Keys.Contains(scaling.Key) || ParameterSpace.Find(scaling.Key)?.SectionKey == kind.Section;
            if (!isOwn && (isClass || incidents.Exists(one => one.Key == scaling.Owner)))
            {
                _errors.Add(scaling.Refusal($"{(isClass ? "a class" : "an incident")} has no {scaling.Key}"));
            }
        }
    }

    /// <summary>A number of the block, times the factors of all overrides that multiply it.</summary>
    private double Scaled(double value, string owner, string key, double least, double most, bool isWhole)
    {
        foreach (var scaling in _scalings.Where(scaling => scaling.Key == key && scaling.Concerns(owner) && double.IsFinite(value)))
        {
            value = isWhole ? Math.Round(value * scaling.Factor, MidpointRounding.AwayFromZero) : value * scaling.Factor;
            if (value < least || value > most)
            {
                var range = FormattableString.Invariant($"{least:#,0.######} to {most:#,0}");
                _errors.Add(scaling.Refusal($"with {scaling.Change.Value}, it is outside its range of {range}"));
            }
        }

        return value;
    }

    private double ReadNodeSetting(ParameterDefinition setting)
    {
        var value = NodeReader.ReadSetting(_errors, setting, _root.Find(FleetSpec.Key)?.Find(setting.Key));
        return Scaled(value, owner: "", setting.Key, setting.Min, setting.Max, setting.IsWhole);
    }

    private long ReadVolumes(LocatedMember volumes)
    {
        var count = _errors.ReadWhole(volumes.Value.Find(FleetSpec.VolumesKey), 1, FleetSpec.MostVolumes, 1);
        return (long)Scaled(count, volumes.Key, FleetSpec.VolumesKey, least: 1, FleetSpec.MostVolumes, isWhole: true);
    }

    /// <summary><c>--set</c> gives a word, and a file gives true or false.</summary>
    private bool ReadRolling(LocatedValue? given) => given?.Kind switch
    {
        null or JsonKind.False => false,
        JsonKind.True => true,
        _ => _errors.ReadWord(given, ["true", "false"]) == "true",
    };

    private List<LocatedMember> ReadMembers(LocatedValue block, Kind kind)
    {
        var given = block.Find(kind.Key)!;
        if (given.Members.Count == 0)
        {
            _errors.AddExpected(given, $"an object with at least one name, such as {{ \"one\": {{ \"{kind.Keys[0]}\": 10 }} }}");
        }

        foreach (var (name, place, value) in given.Members.TakeWhile(_ => !_errors.IsFull))
        {
            if (!FieldRules.IsName(name))
            {
                var fitting = FieldRules.NearestName(name) is { } nearest ? $"; write {QuotedText.Of(nearest)}" : "";
                _errors.Add(place, given.Path, $"expected a name of {FieldRules.NameRule}, found {QuotedText.Of(name)}{fitting}");
                continue;
            }

            if (Reserved.Contains(name))
            {
                _errors.Add(place, given.Path, $"the name {QuotedText.Of(name)} has a meaning of its own; choose another");
            }

            _errors.CheckKeys(value, [.. kind.Keys, kind.Section], required: [kind.Keys[0]], WhereItBelongs);
            if (value.Find(kind.Section) is { Kind: not JsonKind.Object } section)
            {
                _errors.AddExpected(section, "an object in { }");
            }
        }

        return [.. given.Members];
    }

    private static string? WhereItBelongs(string key) => ParameterSpace.Find(key)?.SectionKey switch
    {
        _ when key == ConfigKeys.Count => $"; a class has {FleetSpec.VolumesKey}, and an incident has {FleetSpec.PerYearKey}",
        ConfigKeys.Parameters => "; it belongs under a class's \"parameters\"",
        ConfigKeys.Weather => "; it belongs under an incident's \"weather\"",
        _ => null,
    };

    private double ReadPerYear(LocatedMember incident)
    {
        var perYear = 0.0;
        var given = incident.Value.Find(FleetSpec.PerYearKey);
        if (given is not null && !(given.TryCount(out perYear) && perYear is >= FleetSpec.LeastPerYear and <= FleetSpec.MostPerYear))
        {
            var range = FormattableString.Invariant($"{FleetSpec.LeastPerYear:0.######} to {FleetSpec.MostPerYear:#,0}");
            _errors.AddExpected(given, $"a number from {range}", $"; to leave an incident out, use {FleetSpec.OnlyOption}");
        }

        return Scaled(perYear, incident.Key, FleetSpec.PerYearKey, FleetSpec.LeastPerYear, FleetSpec.MostPerYear, isWhole: false);
    }

    private Pair ReadPair(LocatedMember volumes, LocatedMember incident)
    {
        var sweep = Overlaid(_root, volumes.Value.Members.Where(member => member.Key == ConfigKeys.Durability));
        sweep.Remove(FleetSpec.Key);
        sweep.Borrow(new(ConfigKeys.Count, _root.Place, new(JsonKind.Number, _root.Place, "1")));
        foreach (var (owner, section) in new[] { (volumes, _classes.Section), (incident, _incidents.Section) })
        {
            var under = _root.Find(section) ?? new(JsonKind.Object, owner.Place);
            sweep.Remove(section);
            sweep.Add(section, under.Place, Overlaid(under, owner.Value.Find(section)?.Members ?? []));
        }

        SpaceSpecs Adjust(SpaceSpecs specs, ErrorList errors)
        {
            SpaceSpecs OnNode(SpaceSpecs some) =>
                NodeReader.PutOnNode(some, specs.TypedRates, _root.Find(FleetSpec.Key), setting => _node[setting]);
            var scalings = _scalings.Where(scaling => errors.IsEmpty && scaling.Concerns(volumes.Key, incident.Key));
            return OnNode(scalings.Aggregate(OnNode(specs), (before, scaling) => scaling.ApplyTo(before, errors)));
        }

        try
        {
            var config = ConfigReader.Read(sweep, _folder, changes, Adjust);
            return new(volumes.Key, incident.Key, config, [.. WhatFleetsRefuse(sweep, config, incident)]);
        }
        catch (ConfigException refusal)
        {
            return new(volumes.Key, incident.Key, Config: null, refusal.Errors);
        }
    }

    /// <summary>A copy of an object, in which these members replace any of the same key.</summary>
    private static LocatedValue Overlaid(LocatedValue under, IEnumerable<LocatedMember> over)
    {
        var copy = new LocatedValue(under.Kind, under.Place, under.Text);
        foreach (var member in under.Members.Concat(over))
        {
            copy.Borrow(member);
        }

        return copy;
    }

    private static IEnumerable<ConfigError> WhatFleetsRefuse(LocatedValue sweep, SweepConfig config, LocatedMember incident)
    {
        foreach (var key in ParameterSpace.All)
        {
            if (sweep.Find(key.SectionKey)!.Find(key.Key) is { } given && FleetSpec.WhyNot(key, config.Specs[key]) is { } reason)
            {
                yield return new(given.Place, given.Path, reason);
            }
        }

        // A sweep's default of two seconds would hide the mistake.
        if (sweep.Find(ConfigKeys.Weather)!.Find(WeatherParameters.Outage.Key) is null)
        {
            yield return new(incident.Place, incident.Value.Path, "its length is missing, as in \"weather\": { \"outage\": \"10min\" }");
        }
    }

    /// <summary>A message that only some classes or incidents get names the first of them, unless its path does.</summary>
    private static IEnumerable<ConfigError> OnceEach(List<Pair> pairs, Func<Pair, IEnumerable<ConfigError>> messagesOf)
    {
        foreach (var same in pairs.SelectMany(messagesOf, (pair, message) => (pair, message)).GroupBy(one => one.message, one => one.pair))
        {
            string? IfOnlySome(Func<Pair, string> nameOf) =>
                same.DistinctBy(nameOf).Count() < pairs.DistinctBy(nameOf).Count() ? nameOf(same.First()) : null;
            string?[] names = [IfOnlySome(pair => pair.Class), IfOnlySome(pair => pair.Incident)];
            var unnamed = string.Join(" and ", names.OfType<string>().Except(same.Key.Path.Split('.')));
            yield return unnamed.Length == 0 ? same.Key : same.Key with { Message = $"{same.Key.Message} (for {unnamed})" };
        }
    }

    /// <summary>The classes or the incidents.</summary>
    /// <param name="Key">Their key in the block.</param>
    /// <param name="Section">The section of the config that each overrules.</param>
    /// <param name="Keys">Their other keys. The first is required.</param>
    internal sealed record Kind(string Key, string Section, string[] Keys);

    private sealed record Pair(string Class, string Incident, SweepConfig? Config, IReadOnlyList<ConfigError> Errors);
}
