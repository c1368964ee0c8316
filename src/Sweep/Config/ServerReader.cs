using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Config;

/// <summary>The "server" block of a config.</summary>
/// <param name="Volumes">How each volume gets its parameters.</param>
/// <param name="BandwidthsBytesPerS">The rates of the link to compare.</param>
/// <param name="Orders">The orders to compare.</param>
/// <param name="AtOnce">The limits on simultaneous recoveries to compare; +∞ for none.</param>
/// <param name="CopiesAtOnce">The same for copies alone.</param>
internal sealed record ServerSpec(
    IReadOnlyList<SpaceSpecs> Volumes, IReadOnlyList<double> BandwidthsBytesPerS, IReadOnlyList<VolumeOrder> Orders,
    IReadOnlyList<double> AtOnce, IReadOnlyList<double> CopiesAtOnce)
{
    public const string Key = "server", VolumesKey = "volumes", FileKey = "file";

    /// <summary>The file that lists the volumes, and how it was read; null if they are drawn.</summary>
    public (string Path, string Note)? List { get; init; }
}

/// <summary>Reads the "server" block of a config. <paramref name="commandWith"/> spells the command with one more --set.</summary>
internal sealed class ServerReader(LocatedValue root, ErrorList errors, SpaceSpecs specs, string folder, Func<string, string> commandWith)
{
    private const int _mostValues = 12;

    private static readonly string[] _keys = [ServerSpec.VolumesKey, .. NodeReader.Keys];

    private static readonly string[] _weather =
    [
        WeatherParameters.Outage.Key, WeatherParameters.OutageStart.Key, WeatherParameters.RestartProbability.Key,
        WeatherParameters.AddressChangeProbability.Key, WeatherParameters.OutageDiskLossProbability.Key,
    ];

    private (string Path, string Note)? _list;

    /// <summary>Applies <c>--set</c>. A key of the block needs no "server." before it.</summary>
    public static void Apply(IReadOnlyList<ConfigChange> changes, LocatedValue root, ErrorList errors)
    {
        static ConfigChange IntoBlock(ConfigChange change) =>
            _keys.Contains(change.Path.Split('.')[0]) ? change with { Path = $"{ServerSpec.Key}.{change.Path}" } : change;

        if (changes.Select(FleetScaling.Of).FirstOrDefault(scaling => scaling is not null) is { } factor)
        {
            throw new ConfigException([factor.Refusal("a factor works only with a fleet's config. Give the value itself")]);
        }

        NodeReader.UseOneDeadDisk(root, errors);
        ConfigChange.Apply(changes.Select(NodeReader.WithOneDeadDisk).Select(IntoBlock), root, errors);
        NodeReader.UseOneDeadDisk(root, errors);
    }

    /// <summary>Whether a parameter can be compared or searched: of the weather, only what a server has.</summary>
    public static bool Takes(ParameterDefinition key) =>
        key.Section == ParameterSection.Parameters || _weather.Contains(key.Key) || _keys.Contains(key.Key);

    /// <summary>Adds errors and returns null if the block is invalid.</summary>
    public ServerSpec? Read()
    {
        if (root.Find(ServerSpec.Key) is not { } block)
        {
            errors.Add(root, """the key "server" is missing; add, for example, "server": { "volumes": 80, "bandwidth": "500MiB/s" }""");
            return null;
        }

        foreach (var member in root.Find(ConfigKeys.Weather)?.Members.Where(member => !_weather.Contains(member.Key)) ?? [])
        {
            errors.Add(member.Value, $"a server has one outage and no other faults, so its weather has only {string.Join(", ", _weather)}");
        }

        if (!errors.CheckKeys(block, _keys, required: [ServerSpec.VolumesKey, NodeParameters.Bandwidth.Key]))
        {
            return null;
        }

        double[] ValuesOf(ParameterDefinition setting) =>
            Choices(block, setting.Key, value => NodeReader.ReadSetting(errors, setting, value));
        return new(
            ReadVolumes(block.Find(ServerSpec.VolumesKey)!),
            ValuesOf(NodeParameters.Bandwidth),
            Choices(block, NodeReader.OrderKey, value => NodeReader.ReadOrder(errors, value)),
            ValuesOf(NodeParameters.AtOnce),
            ValuesOf(NodeParameters.CopiesAtOnce))
        {
            List = _list,
        };
    }

    private T[] Choices<T>(LocatedValue block, string key, Func<LocatedValue?, T> read)
    {
        var given = block.Find(key);
        if (given is not { Kind: JsonKind.Object or JsonKind.Array })
        {
            return [read(given)];
        }

        if (given.Members is [{ Key: SpecReader.Choice, Value.Items: { Count: > 0 and <= _mostValues } items }])
        {
            return [.. items.Select(read).Distinct().Order()];
        }

        errors.Add(given, $"expected a value, or {{ \"choice\": […] }} with 1 to {_mostValues} values to compare");
        return [];
    }

    private SpaceSpecs[] ReadVolumes(LocatedValue value)
    {
        var isFile = value.Kind == JsonKind.Object || (value.Kind == JsonKind.Text && !Units.TryParse(value.Text, UnitKind.Count, out _));
        if (!isFile)
        {
            return [.. Enumerable.Repeat(specs, (int)errors.ReadWhole(value, 1, NodeParameters.MostVolumes, 0))];
        }

        var reader = new VolumeFileReader(value, errors, specs, commandWith);
        var volumes = reader.Read(folder, hasWriteRate: root.Find(ConfigKeys.Parameters)?.Find(VolumeParameters.WriteRate.Key) is not null);
        _list = reader.Source;
        return volumes;
    }
}
