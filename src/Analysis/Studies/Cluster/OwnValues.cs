using static WalSweep.Sweep.Space.VolumeParameters;
using static WalSweep.Sweep.Space.WeatherParameters;

namespace WalSweep.Analysis.Studies;

/// <summary>Which faults and values of a map the config contains. Any other is a "what if".</summary>
internal sealed class OwnValues(SweepConfig config)
{
    private readonly SpaceSpecs _specs = config.Specs.With(config.Map.At);

    /// <summary>False if no replica drops out in the sweep, and its map does not set the outages either.</summary>
    internal bool HasOutage => config.Specs.Support(Outages).Max > 0 || config.Map.At.ContainsKey(Outages);

    /// <summary>Says where the <see cref="RetainedWal"/> is not the retention, in some scenarios or all; otherwise null.</summary>
    internal static string? CapOf(SpaceSpecs specs)
    {
        var (kept, device) = (specs.Support(RetentionBytes), specs.Support(WalCapacityBytes));
        var isCapped = (specs[RetentionBytes], specs[WalCapacityBytes]) switch
        {
            (AutoSpec, _) => false,
            (RelativeSpec one, _) when one.BaseParameter == WalCapacityBytes => SpaceSpecs.RatioSupport(one).Max > 1,
            (_, RelativeSpec other) when other.BaseParameter == RetentionBytes => SpaceSpecs.RatioSupport(other).Min < 1,
            (RelativeSpec one, RelativeSpec other) when one.BaseParameter == other.BaseParameter =>
                SpaceSpecs.RatioSupport(one).Max > SpaceSpecs.RatioSupport(other).Min,
            _ => kept.Max > device.Min,
        };
        var where = device.Min == device.Max ? $"at {NumberText.Bytes(device.Min)}" : "wherever the device is smaller";
        var cap = isCapped ? $"The WAL device caps the retention {where}." : null;
        var leastBytes = RetainedWal.Bytes(kept.Min, specs.Support(CheckpointWindow).Min, device.Min);
        return leastBytes > kept.Min ? $"The checkpoint window keeps at least {NumberText.Bytes(leastBytes)}. {cap}".TrimEnd() : cap;
    }

    /// <summary>The sweep's most frequent fault, unless the config's map asks for another.</summary>
    internal MapFault Fault() => GivenFault() ?? MapFault.All.Append(MapFault.SameAddress).MaxBy(ShareOf)!;

    internal bool HasFault(MapFault fault) => HasOutage && (ShareOf(fault) > 0 || GivenFault() is not null);

    /// <summary>The config's only value on an axis; null if it has several, or asks for this axis.</summary>
    internal double? OnlyValueOf(ParameterDefinition axis)
    {
        if (axis == config.Map.Across || axis == config.Map.Up)
        {
            return null;
        }

        var (least, most) = _specs.Support(axis);
        return least == most ? least : null;
    }

    /// <summary>The keys of the faults that most scenarios have, but the map lacks.</summary>
    internal List<string> LeftOut()
    {
        ParameterDefinition[] faults =
        [
            Outages, CorrelatedProbability, BurstProbability, SpikeProbability, ControlOutageProbability, PrimaryLosses,
            PayloadLossProbability, BaseNewerProbability,
        ];
        var missing = faults.Except(config.Map.At.Keys).Except(Fault().Certain)
            .Where(one => one != config.Map.Across && one != config.Map.Up);
        return [.. missing.Where(one => Mean(one, value => Math.Min(1, one == Outages ? value - 1 : value)) > 0.5).Select(one => one.Key)];
    }

    private MapFault? GivenFault()
    {
        if (MapFault.All.SelectMany(fault => fault.Certain).Any(config.Map.At.ContainsKey))
        {
            return new("given", "fault as given");
        }

        ParameterDefinition?[] ofBurst = [BurstFactor, BurstDuration, BurstDelay];
        return ofBurst.Contains(config.Map.Across) || ofBurst.Contains(config.Map.Up) ? MapFault.All[^1] : null;
    }

    /// <summary>The map's burst has a timing of its own, so it counts as none of the sweep's.</summary>
    private double ShareOf(MapFault fault)
    {
        var (restarts, moves) = (Mean(RestartProbability, value => value), Mean(AddressChangeProbability, value => value));
        return fault.Certain.Contains(BurstProbability) ? 0
            : fault.Certain.Contains(RestartProbability) ? restarts * (fault == MapFault.SameAddress ? 1 - moves : moves)
            : 1 - restarts;
    }

    private double Mean(ParameterDefinition parameter, Func<double, double> measure) => _specs[parameter] is DrawnSpec drawn
        ? Enumerable.Range(0, 100).Average(percent => measure(drawn.Distribution.Sample((percent + 0.5) / 100)))
        : measure((_specs.Support(parameter).Min + _specs.Support(parameter).Max) / 2);
}
