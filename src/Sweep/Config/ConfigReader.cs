using WalSweep.Readers.Files;
using WalSweep.Sweep.Sampling;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Config;

/// <summary>
/// Reads and validates a config or a <see cref="ConfigLock"/>: JSON with comments and trailing commas. Reports all errors at once, with
/// their positions.
/// </summary>
public sealed class ConfigReader
{
    private const long _defaultSeed = 1;

    private readonly LocatedValue _root;
    private readonly ErrorList _errors = new();
    private readonly ParameterReader _parameters;
    private readonly ProtocolList _protocols;

    private ConfigReader(LocatedValue root, string folder, IReadOnlyList<ProtocolVersion> own, bool isRecord)
    {
        _root = root;
        _protocols = new ProtocolList(_errors, own, isRecord);
        _parameters = new ParameterReader(root, _errors, new(_errors), folder);
        var isOfReport = Path.GetFileName(folder) == "report" && File.Exists(Path.Combine(folder, "..", ConfigLock.FileName));
        IsLock = Path.GetFileName(root.Place.File) == ConfigLock.FileName || isOfReport;
        if (IsLock)
        {
            root.Remove(ConfigKeys.Superseded);
        }
    }

    /// <summary>What a fleet or a server does to the specs, before anything else uses them.</summary>
    private Func<SpaceSpecs, ErrorList, SpaceSpecs>? Adjust { get; init; }

    /// <summary>Whether a sweep wrote the file. Then a key that it lacks has the default of the releases that lacked it.</summary>
    private bool IsLock { get; }

    /// <summary>Reads a file. It can name protocols of the calling program.</summary>
    /// <param name="path">The file, quoted as given in messages.</param>
    /// <param name="own">Those protocols, from <see cref="ProtocolVersion.Create"/>.</param>
    /// <exception cref="ConfigException">The file is unreadable or invalid.</exception>
    /// <exception cref="ArgumentException">Two of the protocols have the same name or label.</exception>
    public static SweepConfig Load(string path, params ProtocolVersion[] own)
    {
        ProtocolList.RequireDistinct(own);
        return Load(path, [], own, isRecord: false);
    }

    /// <summary>Reads a file and applies overrides.</summary>
    /// <exception cref="ConfigException">The file is unreadable or invalid.</exception>
    internal static SweepConfig LoadChanged(string path, IReadOnlyList<ConfigChange> changes) => Load(path, changes, [], isRecord: false);

    /// <summary>Reads a config with a "server" block, which the other methods reject.</summary>
    /// <exception cref="ConfigException">The file is unreadable or invalid.</exception>
    internal static SweepConfig LoadServer(string path, IReadOnlyList<ConfigChange> changes, Func<string, string>? commandWith = null)
    {
        var root = LocatedJson.Read(LocatedJson.ReadFile(path), path);
        var folder = Path.GetDirectoryName(Path.GetFullPath(path))!;

        // The block can list several values for each setting, so each of its results sets its own.
        SpaceSpecs OnNode(SpaceSpecs specs, ErrorList errors) => NodeReader.PutOnNode(
            specs, specs.TypedRates, root.Find(ServerSpec.Key), setting => NodeReader.ReadSetting(errors, setting, given: null));
        var reader = new ConfigReader(root, folder, own: [], isRecord: false) { Adjust = OnNode };
        ServerReader.Apply(changes, root, reader._errors);
        return reader.ReadChanged(changes, folder, commandWith ?? (setting => $"--set {setting}"));
    }

    /// <summary>Reads the config of stored results, which may include other programs' protocols.</summary>
    /// <exception cref="ConfigException">The file is unreadable or invalid.</exception>
    internal static SweepConfig LoadRecord(string path, params IReadOnlyList<ConfigChange> changes) =>
        Load(path, changes, [], isRecord: true);

    /// <summary>Reads a configuration from memory.</summary>
    /// <param name="text">JSON as UTF-8.</param>
    /// <param name="file">Its name in messages.</param>
    /// <param name="folder">The base for relative paths.</param>
    /// <exception cref="ConfigException">The config is invalid.</exception>
    public static SweepConfig Parse(ReadOnlySpan<byte> text, string file, string folder) =>
        Parse(text, file, folder, [], [], isRecord: false);

    /// <summary>Reads a config from memory and applies overrides.</summary>
    /// <exception cref="ConfigException">The config is invalid.</exception>
    internal static SweepConfig ParseChanged(string text, string file, IReadOnlyList<ConfigChange> changes) =>
        Parse(Encoding.UTF8.GetBytes(text), file, Environment.CurrentDirectory, changes, [], isRecord: false);

    /// <summary>Reads a config that was put together from the parts of a file, and already has its overrides.</summary>
    /// <exception cref="ConfigException">The config is invalid.</exception>
    internal static SweepConfig Read(
        LocatedValue root, string folder, IReadOnlyList<ConfigChange> applied, Func<SpaceSpecs, ErrorList, SpaceSpecs> adjust) =>
        new ConfigReader(root, folder, own: [], isRecord: false) { Adjust = adjust }.ReadChanged(applied, folder, serverCommandWith: null);

    private static SweepConfig Load(string path, IReadOnlyList<ConfigChange> changes, IReadOnlyList<ProtocolVersion> own, bool isRecord) =>
        Parse(LocatedJson.ReadFile(path), path, Path.GetDirectoryName(Path.GetFullPath(path))!, changes, own, isRecord);

    private static SweepConfig Parse(
        ReadOnlySpan<byte> text, string file, string folder, IReadOnlyList<ConfigChange> changes, IReadOnlyList<ProtocolVersion> own,
        bool isRecord)
    {
        var reader = new ConfigReader(LocatedJson.Read(text, file), folder, own, isRecord);
        ConfigChange.Apply(changes, reader._root, reader._errors);
        return reader.ReadChanged(changes, folder, serverCommandWith: null);
    }

    private SweepConfig ReadChanged(IReadOnlyList<ConfigChange> changes, string folder, Func<string, string>? serverCommandWith)
    {
        // The top level of a fleet's config need not be a valid sweep, so its other errors would only confuse.
        if (_root.Find(FleetSpec.Key) is { } fleet)
        {
            _errors.Add(fleet, "a config with this block is for \"walsweep fleet\", whose page has a sweep for each class and incident");
            _errors.ThrowIfAny();
        }

        var config = Read();

        // An override also replaces the values that "compare" lists for its key.
        config.Compare = [.. config.Compare.Select(term => changes.Any(one => one.Sets(term.Key)) ? term with { Values = [] } : term)];
        if (serverCommandWith is not null)
        {
            config.Server = new ServerReader(_root, _errors, config.Specs, folder, serverCommandWith).Read();
            CheckVariantsOnVolumes(config);
        }
        else if (_root.Find(ServerSpec.Key) is { } server)
        {
            _errors.Add(server, "a config with this block is for \"walsweep server\"; other commands simulate one volume");
        }

        _errors.ThrowIfAny();
        return config;
    }

    private SweepConfig Read()
    {
        _errors.CheckKeys(_root, ConfigKeys.All, required: [ConfigKeys.Name, ConfigKeys.Count], WhereItBelongs);
        var name = ReadName();
        var title = _errors.ReadText(_root, ConfigKeys.Title);
        _errors.ReadText(_root, ConfigKeys.Schema);
        var given = ReadSpecs();
        var specs = Adjust?.Invoke(given, _errors) ?? given;
        var listed = _protocols.Read(_root.Find(ConfigKeys.Protocols), new VariantReader(_errors, _parameters, specs));
        var protocols = listed == ProtocolVersion.Generations ? listed : ProtocolList.InOrder(listed);
        if (_errors.IsEmpty)
        {
            _errors.Warnings.AddRange(TimeLimitWarning.Find(_root, specs, listed).Distinct());
            _errors.Warnings.AddRange(FaultSwitches.Warnings(specs).Select(_parameters.Locate));
        }

        return new SweepConfig
        {
            Name = name,
            Title = title.Length > 0 ? title : name,
            Note = _errors.ReadText(_root, ConfigKeys.Note),
            Seed = (ulong)_errors.ReadWhole(_root.Find(ConfigKeys.Seed), 0, SweepConfig.MaxSeed, _defaultSeed),
            Sampler = ReadSampler(),
            Count = _errors.ReadWhole(_root.Find(ConfigKeys.Count), 1, SweepConfig.MaxCount, 1),
            Protocols = protocols,
            VariantOrder = listed.OfType<Variant>().Select(variant => variant.Name).ToList() is { Count: > 4 } many ? many : [],
            Durability = ReadDurability(),
            RowsEvery = ReadRows(),
            Specs = specs,
            Map = ReadMap(specs, protocols),
            Compare = CompareTerm.ReadAll(_root.Find(ConfigKeys.Compare), _errors),
            TypedChoices = IsLock ? [] : ReadTypedChoices(),
            GivesTimeLimit = TimeLimitWarning.IsGivenIn(_root),
            Warnings = _errors.Warnings,
        };
    }

    private Dictionary<ParameterDefinition, string[]> ReadTypedChoices()
    {
        Dictionary<ParameterDefinition, string[]> typed = [];
        foreach (var parameter in ParameterSpace.All)
        {
            if (_root.Find(parameter.SectionKey)?.Find(parameter.Key)?.Find(SpecReader.Choice) is { } choice)
            {
                var values = choice.Find(SpecReader.Values) ?? choice;
                typed[parameter] = [.. values.Items.Select(value => value.Text)];
            }
        }

        return typed;
    }

    /// <summary>A variant's settings must also suit each volume of a server's list.</summary>
    private void CheckVariantsOnVolumes(SweepConfig config)
    {
        var breaches = from variant in config.Protocols.OfType<Variant>()
                       from volume in config.Server?.Volumes.Distinct() ?? []
                       from breach in SpaceRules.Check(volume.For(variant))
                       select $"{variant} does not suit a volume of the list. {breach.Concerned[0].Key}: {breach.Message}";
        if (_errors.IsEmpty && breaches.FirstOrDefault() is { } first)
        {
            _errors.Add(_root.Find(ConfigKeys.Protocols)!, first);
        }
    }

    private string ReadName()
    {
        var name = _errors.ReadText(_root, ConfigKeys.Name);
        if (_root.Find(ConfigKeys.Name) is { Kind: JsonKind.Text } given && !FieldRules.IsName(name))
        {
            var fitting = FieldRules.NearestName(name) is { } nearest ? $"; write {QuotedText.Of(nearest)}" : "";
            _errors.AddExpected(given, FieldRules.NameRule, fitting);
        }

        return name;
    }

    /// <summary>A mode, or a choice of modes.</summary>
    private DurabilitySpec ReadDurability()
    {
        var fallback = new DurabilitySpec(default(Durability));
        var given = _root.Find(ConfigKeys.Durability);
        if (given is not { Kind: JsonKind.Object })
        {
            static bool IsMode(string word) => ConfigKeys.DurabilityModes.Any(mode => mode.Word == word);
            var hint = given is { Kind: JsonKind.Text } ? ChoiceHint.For(given, IsMode) : null;
            return _errors.ReadDurability(given, hint ?? "") is { } mode ? new(mode) : fallback;
        }

        if (!_errors.CheckKeys(given, [SpecReader.Choice], required: [SpecReader.Choice])
            || !_parameters.Specs.TrySplitChoice(
                given.Find(SpecReader.Choice)!, FieldRules.DescribeDurability, out var items, out var weights))
        {
            return fallback;
        }

        Durability[] modes = [.. items.Select(item => _errors.ReadDurability(item)).OfType<Durability>()];
        try
        {
            return modes.Length == items.Count ? new(modes, weights) : fallback;
        }
        catch (DistributionException refusal)
        {
            _errors.Add(given.Find(SpecReader.Choice)!, refusal.Say(number => Spelling.Of((Durability)number)));
            return fallback;
        }
    }

    private long ReadRows()
    {
        var given = _root.Find(ConfigKeys.Rows);
        if (given is null or { Kind: JsonKind.Text, Text: ConfigKeys.AllRows })
        {
            return 1;
        }

        if (given.Kind != JsonKind.Object)
        {
            _errors.AddExpected(given, "\"all\" or an object such as {\"every\": 100}");
            return 1;
        }

        _errors.CheckKeys(given, [ConfigKeys.Every], required: [ConfigKeys.Every]);
        return _errors.ReadWhole(given.Find(ConfigKeys.Every), 1, SweepConfig.MaxCount, 1);
    }

    /// <summary>A lock without the key is from a release that had only random sampling.</summary>
    private Sampler ReadSampler()
    {
        var (sobol, random) = (Spelling.Of(Sampler.Sobol), Spelling.Of(Sampler.Random));
        var word = _errors.ReadWord(_root.Find(ConfigKeys.Sampling), [sobol, random]) ?? (IsLock ? random : sobol);
        return word == random ? Sampler.Random : Sampler.Sobol;
    }

    private MapChoice ReadMap(SpaceSpecs specs, IReadOnlyList<ProtocolVersion> protocols)
    {
        if (_root.Find(ConfigKeys.Map) is not { } given || !_errors.CheckKeys(given, [ConfigKeys.Across, ConfigKeys.Up, ConfigKeys.At]))
        {
            return MapChoice.Default;
        }

        var at = _parameters.ReadChanges(given, _ => null, ConfigKeys.At);
        foreach (var (chance, _) in at.Where(one => one is { Key.Unit: UnitKind.Probability, Value: not ConstantSpec { Value: 0 or 1 } }))
        {
            _errors.Add(given.Find(ConfigKeys.At)!.Find(chance.Key)!, "expected 0 or 1, because a point of the map is a single scenario");
        }

        if (at.ContainsKey(WeatherParameters.OutageStart))
        {
            _errors.Add(given, "outage_start cannot be set, because the map times the outage by the control plane's cycle");
        }

        var choice = new MapChoice(ReadAxis(given.Find(ConfigKeys.Across)), ReadAxis(given.Find(ConfigKeys.Up)), at);
        if (_errors.IsEmpty && new OneCluster(specs, protocols, choice).Problem is { } problem)
        {
            _errors.Add(given, problem);
        }

        return choice;
    }

    private ParameterDefinition? ReadAxis(LocatedValue? given)
    {
        var parameter = given?.Kind == JsonKind.Text ? ParameterSpace.Find(given.Text) : null;
        if (given is not null && (parameter is null || !OneCluster.CanBeAxis(parameter)))
        {
            _errors.AddExpected(given, "the key of a time, size, rate or count, such as outage or volume_bytes");
        }

        return parameter;
    }

    private SpaceSpecs ReadSpecs()
    {
        foreach (var section in ParameterSpace.All.GroupBy(definition => definition.SectionKey))
        {
            ParameterDefinition[] here = [.. section];
            _parameters.Read(
                section.Key, here, _parameters.Specs.Read, key => WhereItBelongs(key) ?? ParameterHint.For(key, here, ParameterSpace.All));
        }

        if (IsLock)
        {
            _parameters.UseStoredDefaults();
        }

        return _parameters.Finish(isSweep: true);
    }

    private static string? WhereItBelongs(string key) =>
        ParameterSpace.Find(key) is { } definition ? $"; it belongs under {QuotedText.Of(definition.SectionKey)}"
        : key == ConfigKeys.Rules ? $"; it belongs in a variant, under {QuotedText.Of(ConfigKeys.Protocols)}"
        : ConfigKeys.All.Contains(key) ? "; it belongs at the top level, beside \"name\""
        : null;
}
