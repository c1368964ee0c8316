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
    private static readonly Kind _incidents = new(FleetSpec.IncidentsKey, ConfigKeys.Weather, [FleetSpec.PerYearKey]);

    private readonly LocatedValue _root = LocatedJson.Read(LocatedJson.ReadFile(path), path);
    private readonly string _folder = Path.GetDirectoryName(Path.GetFullPath(path))!;
    private readonly ErrorList _errors = new();

    public static IReadOnlyList<Kind> Kinds { get; } = [_classes, _incidents];

    /// <summary>What no class or incident can be called, because <c>--set</c> or <c>--only</c> would be ambiguous.</summary>
    private static IEnumerable<string> Reserved => ConfigKeys.All.Concat(FleetSpec.RoleNames);

    /// <exception cref="ConfigException">The file is unreadable or invalid.</exception>
    public static FleetSpec Load(string path, IReadOnlyList<ConfigChange> changes)
    {
        var reader = new FleetReader(path, changes);
        FleetChanges.Apply(changes, reader._root, reader._errors);
        return reader.Read();
    }

    private FleetSpec Read()
    {
        var (classes, incidents) = ReadBlock();
        var volumes = classes.ConvertAll(one => _errors.ReadWhole(one.Value.Find(FleetSpec.VolumesKey), 1, FleetSpec.MostVolumes, 1));
        var perYear = incidents.ConvertAll(one => ReadPerYear(one.Value));
        var count = _errors.ReadWhole(_root.Find(ConfigKeys.Count), 1, FleetSpec.MostScenarios, 1);
        _errors.ThrowIfAny();

        var pairs = classes.SelectMany(one => incidents.Select(incident => ReadPair(one, incident))).ToList();
        foreach (var error in OnceEach(pairs, pair => pair.Errors))
        {
            _errors.Add(error);
        }

        _errors.ThrowIfAny();
        var scenarios = Math.Max(count, FleetSpec.LeastScenarios);
        SweepConfig ConfigOf(int volumeClass, int incident) => pairs[(volumeClass * incidents.Count) + incident].Config!;
        Dictionary<ParameterDefinition, ParameterSpec> WeatherOf(int incident) =>
            WeatherParameters.All.ToDictionary(key => key, key => ConfigOf(0, incident).Specs[key]);
        return new(
            [.. classes.Select((one, index) => new VolumeClass(one.Key, volumes[index], ConfigOf(index, 0).EndingAt(scenarios)))],
            [.. incidents.Select((one, index) => new Incident(one.Key, perYear[index], WeatherOf(index)))])
        {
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

        if (!_errors.CheckKeys(block, keys, required: keys))
        {
            return ([], []);
        }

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

    private double ReadPerYear(LocatedValue incident)
    {
        var perYear = 0.0;
        var given = incident.Find(FleetSpec.PerYearKey);
        if (given is not null && !(given.TryNumber(out perYear) && perYear is >= FleetSpec.LeastPerYear and <= FleetSpec.MostPerYear))
        {
            var range = FormattableString.Invariant($"{FleetSpec.LeastPerYear:0.######} to {FleetSpec.MostPerYear:#,0}");
            _errors.AddExpected(given, $"a number from {range}", $"; to leave an incident out, use {FleetSpec.OnlyOption}");
        }

        return perYear;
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

        try
        {
            var config = ConfigReader.Read(sweep, _folder, changes);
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
