using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Config;

/// <summary>The order in which a server's volumes recover.</summary>
internal enum VolumeOrder
{
    /// <summary>As they were drawn or listed.</summary>
    Arrival,

    /// <summary>Volumes that can catch up, busiest first; then rebuilds, smallest first.</summary>
    CatchupsFirst,
}

/// <summary>The "server" block of a config.</summary>
/// <param name="Volumes">How each volume gets its parameters.</param>
/// <param name="BandwidthsBytesPerS">The rates of the link to compare.</param>
/// <param name="Orders">The orders to compare.</param>
/// <param name="AtOnce">The limits on simultaneous recoveries to compare; +∞ for none.</param>
internal sealed record ServerSpec(
    IReadOnlyList<SpaceSpecs> Volumes, IReadOnlyList<double> BandwidthsBytesPerS, IReadOnlyList<VolumeOrder> Orders,
    IReadOnlyList<double> AtOnce)
{
    public const string Key = "server", VolumesKey = "volumes", BandwidthKey = "bandwidth", AtOnceKey = "at_once", OrderKey = "order";
    public const string FileKey = "file";
    public const int MostVolumes = 2000;

    /// <summary>The file that lists the volumes, and how it was read; null if they are drawn.</summary>
    public (string Path, string Note)? List { get; init; }
}

/// <summary>Reads the "server" block of a config. <paramref name="commandWith"/> spells the command with one more --set.</summary>
internal sealed class ServerReader(LocatedValue root, ErrorList errors, SpaceSpecs specs, string folder, Func<string, string> commandWith)
{
    public static readonly string[] Orders = Array.ConvertAll(Enum.GetValues<VolumeOrder>(), order => Spelling.Of(order));

    private const int _mostValues = 12;

    private static readonly string[] _keys = [ServerSpec.VolumesKey, ServerSpec.BandwidthKey, ServerSpec.AtOnceKey, ServerSpec.OrderKey];

    private static readonly string[] _weather =
    [
        WeatherParameters.Outage.Key, WeatherParameters.OutageStart.Key,
        WeatherParameters.RestartProbability.Key, WeatherParameters.AddressChangeProbability.Key, WeatherParameters.DiskLossProbability.Key,
    ];

    private (string Path, string Note)? _list;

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

        if (!errors.CheckKeys(block, _keys, required: [ServerSpec.VolumesKey, ServerSpec.BandwidthKey]))
        {
            return null;
        }

        return new(
            ReadVolumes(block.Find(ServerSpec.VolumesKey)!),
            Choices(block, ServerSpec.BandwidthKey, [], ReadBandwidth),
            Choices(block, ServerSpec.OrderKey, [VolumeOrder.Arrival], ReadOrder),
            Choices(block, ServerSpec.AtOnceKey, [double.PositiveInfinity], ReadAtOnce))
        {
            List = _list,
        };
    }

    private double ReadBandwidth(LocatedValue value) => new NumberReader(errors).ReadInRange(RecoveryParameters.RebuildRate, value) ?? 1;

    private double ReadAtOnce(LocatedValue value) =>
        value.Text is Units.None or "all" ? double.PositiveInfinity : errors.ReadWhole(value, 1, ServerSpec.MostVolumes, 1);

    private T[] Choices<T>(LocatedValue block, string key, T[] ifAbsent, Func<LocatedValue, T> read)
    {
        var given = block.Find(key);
        if (given is not { Kind: JsonKind.Object or JsonKind.Array })
        {
            return given is null ? ifAbsent : [read(given)];
        }

        if (given.Members is [{ Key: SpecReader.Choice, Value.Items: { Count: > 0 and <= _mostValues } items }])
        {
            return [.. items.Select(read).Distinct().Order()];
        }

        errors.Add(given, $"expected a value, or {{ \"choice\": […] }} with 1 to {_mostValues} values to compare");
        return [];
    }

    private VolumeOrder ReadOrder(LocatedValue value) => (VolumeOrder)Array.IndexOf(Orders, errors.ReadWord(value, Orders));

    private SpaceSpecs[] ReadVolumes(LocatedValue value)
    {
        var isFile = value.Kind == JsonKind.Object || (value.Kind == JsonKind.Text && !Units.TryParse(value.Text, UnitKind.Count, out _));
        if (!isFile)
        {
            return [.. Enumerable.Repeat(specs, (int)errors.ReadWhole(value, 1, ServerSpec.MostVolumes, 0))];
        }

        var reader = new VolumeFileReader(value, errors, specs, commandWith);
        var volumes = reader.Read(folder, hasWriteRate: root.Find(ConfigKeys.Parameters)?.Find(VolumeParameters.WriteRate.Key) is not null);
        _list = reader.Source;
        return volumes;
    }
}
