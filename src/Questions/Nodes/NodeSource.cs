using System.Numerics;
using WalSweep.Sweep.Sampling;

namespace WalSweep.Questions.Nodes;

/// <summary>
/// Draws the scenarios of a node by number, under one version. The weather is that of the sweep's scenario with the same number, so it is
/// spread evenly. Each volume draws its own parameters at random. Several threads may use it.
/// </summary>
internal sealed class NodeSource
{
    /// <summary>The usual sample has about this many volumes, within the bounds below. More would only delay the answer.</summary>
    private const double _usualVolumes = 1 << 15;

    private const int _leastScenarios = 64, _mostScenarios = 2_048;

    /// <summary>The mean writes of a node come from at least this many volumes.</summary>
    private const double _volumesForMean = 10_000;

    /// <summary>Beyond the purposes of a sweep's draws.</summary>
    private const uint _remainderPurpose = 1_000, _arrivalPurpose = 1_001;

    /// <summary>The multiples of their square roots spread evenly between 0 and 1, and independently of each other.</summary>
    private static readonly int[] _primes = [2, 3, 5, 7, 11, 13];

    private readonly IReadOnlyList<NodeClass> _classes;
    private readonly ClassSource[] _sources;

    /// <param name="classes">At least one. All have the same settings for the node.</param>
    /// <param name="version">A class that has its own form of this variant uses that.</param>
    public NodeSource(IReadOnlyList<NodeClass> classes, ProtocolVersion version)
    {
        _classes = classes;
        _sources = [.. classes.Select(one => new ClassSource(one, one.Config.Protocols.FirstOrDefault(version.Equals) ?? version))];
        Version = version.Base;
    }

    /// <summary>The version under which its scenarios run.</summary>
    public ProtocolVersion Version { get; }

    public double MeanVolumes => _classes.Sum(one => one.Copies);

    /// <summary>A power of two, because that many scenarios are spread most evenly.</summary>
    public int UsualScenarios => 1 << BitOperations.Log2((uint)Math.Clamp(_usualVolumes / MeanVolumes, _leastScenarios, _mostScenarios));

    private ulong Seed => _classes[0].Config.Seed;

    public ClassSource SourceOf(VolumeGroup group) => _sources[group.Class];

    public double ValueOf(ParameterDefinition setting) => NodeParameters.ValueIn(_classes[0].Config.Specs, setting);

    /// <summary>Why no node could ever be whole; null if the link has room for the writes of an average node.</summary>
    public string? WhyOverloaded()
    {
        var bandwidthBytesPerS = ValueOf(NodeParameters.Bandwidth);
        if (double.IsInfinity(bandwidthBytesPerS))
        {
            return null;
        }

        var scenarios = (int)Math.Min(_volumesForMean, Math.Ceiling(_volumesForMean / MeanVolumes));
        var writesBytesPerS = Enumerable.Range(0, scenarios).Average(scenario => Draw(scenario).WritesBytesPerS);
        return writesBytesPerS < bandwidthBytesPerS ? null
            : $"Clients write {NumberText.Bytes(writesBytesPerS)}/s to an average node, which is "
                + $"{NumberText.Plain(writesBytesPerS / bandwidthBytesPerS)} times its link of "
                + $"{Units.Format(bandwidthBytesPerS, UnitKind.ByteRate)}. The {NodeParameters.Bandwidth.Key} must carry the live writes, "
                + "and have room left for recoveries.";
    }

    /// <summary>With <paramref name="needed"/>, the node has at least one volume of that group.</summary>
    public NodeScenario Draw(long scenario, VolumeGroup? needed = null)
    {
        List<VolumeScenario> volumes = [with(capacity: (int)MeanVolumes + _classes.Count)];
        var (downS, backS) = (double.PositiveInfinity, 0.0);
        foreach (var (index, source) in _sources.Index())
        {
            var weather = source.WeatherOf(scenario);
            downS = Math.Min(downS, weather.DownS);
            backS = Math.Max(backS, weather.BackS);
            foreach (var (group, count) in CountsOf(index, scenario))
            {
                var wanted = group == needed ? Math.Max(1, count) : count;
                for (var place = 0; place < wanted; place++)
                {
                    // A volume's draws depend on its place among the node's, so adding volumes leaves the earlier ones as they are.
                    volumes.Add(source.VolumeOf((scenario * NodeParameters.MostVolumes) + volumes.Count, place, group, weather));
                }
            }
        }

        var areMixed = volumes.Exists(volume => volume.Group != volumes[0].Group);
        return new(downS, backS, areMixed ? Shuffled(volumes, scenario) : [.. volumes]);
    }

    /// <summary>One number rounds both counts at random, so that no node has more copies than the class has volumes.</summary>
    private (VolumeGroup Group, int Count)[] CountsOf(int index, long scenario)
    {
        var start = CounterRandom.Uniform(Seed, index, _remainderPurpose, ordinal: 0);
        var rounding = (start + (scenario * Math.Sqrt(_primes[index % _primes.Length]))) % 1;
        var primaries = (int)(_classes[index].Primaries + rounding);
        var copies = (int)(_classes[index].Copies + rounding);
        return [(new(index, FleetRole.Replica), copies - primaries), (new(index, FleetRole.Primary), primaries)];
    }

    private VolumeScenario[] Shuffled(List<VolumeScenario> volumes, long scenario)
    {
        VolumeScenario[] shuffled = [.. volumes];
        for (var last = shuffled.Length - 1; last > 0; last--)
        {
            var other = (int)((last + 1) * CounterRandom.Uniform(Seed, scenario, _arrivalPurpose, (uint)last));
            (shuffled[last], shuffled[other]) = (shuffled[other], shuffled[last]);
        }

        return shuffled;
    }
}
