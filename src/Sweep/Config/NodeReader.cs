using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Config;

/// <summary>The order in which a node's volumes recover.</summary>
internal enum VolumeOrder
{
    /// <summary>As they were drawn or listed.</summary>
    Arrival,

    /// <summary>Volumes that can catch up, busiest first; then rebuilds, smallest first.</summary>
    CatchupsFirst,
}

/// <summary>Reads what the blocks "server" and "fleet" have in common.</summary>
internal static class NodeReader
{
    public const string OrderKey = "order";

    public static readonly string[] Orders = Array.ConvertAll(Enum.GetValues<VolumeOrder>(), order => Spelling.Of(order));

    /// <summary>The keys of both blocks that say how a node recovers.</summary>
    public static readonly string[] Keys =
        [NodeParameters.Bandwidth.Key, NodeParameters.AtOnce.Key, NodeParameters.CopiesAtOnce.Key, OrderKey];

    private static readonly string _deadDisk = WeatherParameters.OutageDiskLossProbability.Key;

    /// <summary>In a sweep, this is about the primary. A node has only one outage, so there it means the same.</summary>
    private static readonly string _shortDeadDisk = WeatherParameters.DiskLossProbability.Key;

    /// <summary>The value of one of the <see cref="NodeParameters"/>, or its default if it is absent.</summary>
    public static double ReadSetting(ErrorList errors, ParameterDefinition setting, LocatedValue? given)
    {
        var isUnlimited = setting.AllowsNone && given?.Text is Units.None or "all";
        if (given is null || isUnlimited)
        {
            return ((ConstantSpec)setting.Default).Value;
        }

        return setting.IsWhole
            ? errors.ReadWhole(given, (long)setting.Min, (long)setting.Max, missing: (long)setting.Max)
            : new NumberReader(errors).ReadInRange(setting, given) ?? setting.Max;
    }

    public static VolumeOrder ReadOrder(ErrorList errors, LocatedValue? given) =>
        (VolumeOrder)Math.Max(0, Array.IndexOf(Orders, errors.ReadWord(given, Orders)));

    /// <summary>Gives a dead disk its one spelling in an override.</summary>
    public static ConfigChange WithOneDeadDisk(ConfigChange change) =>
        change with { Path = string.Join('.', change.Path.Split('.').Select(key => key == _shortDeadDisk ? _deadDisk : key)) };

    /// <summary>Gives a dead disk its one spelling in the weather of a config or of an incident.</summary>
    public static void UseOneDeadDisk(LocatedValue owner, ErrorList errors)
    {
        var weather = owner.Find(ConfigKeys.Weather);
        if (weather?.Members.FirstOrDefault(member => member.Key == _shortDeadDisk) is not { } given)
        {
            return;
        }

        if (weather.Find(_deadDisk) is not null)
        {
            errors.Add(given.Value, $"on a node, this means the same as {_deadDisk}; give only one of them");
        }

        weather.Rename(given, _deadDisk);
    }

    /// <summary>Gives specs the settings of a node. A search of the bandwidth then uses the unit in which it was typed.</summary>
    public static SpaceSpecs PutOnNode(
        SpaceSpecs specs, IReadOnlyDictionary<ParameterDefinition, string>? typedRates, LocatedValue? block,
        Func<ParameterDefinition, double> valueOf)
    {
        var bandwidth = block?.Find(NodeParameters.Bandwidth.Key);
        var typed = bandwidth?.Find(SpecReader.Choice)?.Items is [var first, ..] ? first : bandwidth;
        var rates = typedRates?.ToDictionary() ?? [];
        rates[NodeParameters.Bandwidth] = typed?.Text ?? "";
        return specs.OnNode(valueOf, rates);
    }
}
