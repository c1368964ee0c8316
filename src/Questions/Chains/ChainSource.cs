using WalSweep.Questions.Nodes;

namespace WalSweep.Questions.Chains;

/// <summary>Draws the volumes of one class, and the incidents that hit them. Several threads may use it.</summary>
internal sealed class ChainSource
{
    /// <summary>The weather is that of one of so many scenarios of a sweep, picked at random.</summary>
    private const double _scenarios = 1L << 40;

    /// <summary>Only entries of the trial can count as lost, so a quiet volume writes a few before its first incident.</summary>
    private const double _entriesBefore = 2;

    private readonly bool _hasAutoInflight;
    private readonly double _peakFactor;

    /// <param name="parts">The class's experiments, each with its index among those of the year.</param>
    public ChainSource(List<(int Index, FleetExperiment Experiment, Crowding Crowding)> parts)
    {
        var specs = parts[0].Experiment.Config.Specs;
        Volumes = parts[0].Experiment.Class.Volumes;
        Replicas = (int)specs.Support(VolumeParameters.Replicas).Max;
        Kinds =
        [
            .. from part in parts
               let nodes = part.Experiment.Role == FleetRole.Primary ? 1 : Replicas
               from replica in Enumerable.Range(0, nodes)
               select new IncidentKind(part.Index, part.Experiment, part.Crowding, replica, part.Experiment.PerYear / Volumes / nodes),
        ];
        Unplanned = Array.FindAll(Kinds, kind => !kind.IsRolling);
        AllPerYear = Kinds.Sum(kind => kind.PerYear);
        UnplannedPerYear = Unplanned.Sum(kind => kind.PerYear);
        UnplannedShares = Array.ConvertAll(Unplanned, kind => kind.PerYear / UnplannedPerYear);
        _hasAutoInflight = parts[0].Crowding.Source.HasAuto(AutoRule.InflightEntries);
        _peakFactor = parts.Select(part => PeakFactorOf(part.Experiment.Config.Specs)).Append(1).Max();
    }

    public long Volumes { get; }

    public int Replicas { get; }

    /// <summary>What can begin a chain.</summary>
    public IncidentKind[] Kinds { get; }

    /// <summary>What can continue one. A rolling incident waits until the volume is whole.</summary>
    public IncidentKind[] Unplanned { get; }

    /// <summary>How often one volume has any of <see cref="Kinds"/>.</summary>
    public double AllPerYear { get; }

    /// <summary>How often one volume has any of <see cref="Unplanned"/>.</summary>
    public double UnplannedPerYear { get; }

    /// <summary>The share of that which each of <see cref="Unplanned"/> has.</summary>
    public double[] UnplannedShares { get; }

    /// <summary>Draws a volume and its first incident. The parameters are those on the incident's node.</summary>
    public ChainIncident First(IncidentKind kind, ChainDraws draws, out ScenarioParameters parameters)
    {
        var (source, group) = (kind.Crowding.Source, kind.Crowding.Group);
        var weather = source.WeatherOf(ScenarioFrom(draws));
        var volume = source.VolumeOf(ScenarioFrom(draws), place: 0, group, weather);
        var startS = Math.Max(weather.DownS, Math.Min(Units.Day, _entriesBefore / volume.Parameters.WriteRatePerS));
        var incident = Place(kind, weather, in volume.Parameters, startS, primary: 0, draws);
        parameters = incident.Sample.Limits.ParametersOf(volume);
        parameters.HorizonS += startS - weather.DownS;
        if (_hasAutoInflight)
        {
            // It must also have room for the burst of a later incident.
            AutoRule.InflightEntries.Compute(ref parameters, new(_peakFactor, OutageTotalS: 0, LastFaultS: 0));
        }

        return incident;
    }

    /// <summary>Draws an incident that begins at a time at which node <paramref name="primary"/> is the primary.</summary>
    public ChainIncident Later(IncidentKind kind, ChainDraws draws, in ScenarioParameters parameters, double startS, int primary) =>
        Place(kind, kind.Crowding.Source.WeatherOf(ScenarioFrom(draws)), in parameters, startS, primary, draws);

    /// <summary>The node that an incident hits first.</summary>
    public int NodeOf(IncidentKind kind, int primary) => NodeOf(kind.Experiment.Role == FleetRole.Primary ? 0 : 1, kind.Replica, primary);

    private static long ScenarioFrom(ChainDraws draws) => (long)(draws.Next() * _scenarios);

    private static double PeakFactorOf(SpaceSpecs specs) =>
        specs.Support(WeatherParameters.BurstProbability).Max > 0 ? specs.Support(WeatherParameters.BurstFactor).Max : 1;

    private ChainIncident Place(
        IncidentKind kind, NodeWeather weather, in ScenarioParameters parameters, double startS, int primary, ChainDraws draws)
    {
        var role = kind.Experiment.Role;
        var writesBytesPerS = parameters.WriteRatePerS * parameters.EntryBytes;
        var sample = kind.Crowding.Nearest(weather.SummaryOf(role).FirstOutageS, writesBytesPerS, draws.Next());
        var waitS = double.IsFinite(sample.WaitS) ? sample.WaitS : ChainTrial.RepairS;
        var drawn = VolumeScenario.TimelineWith(weather.FaultsOf(role, parameters.WriteRatePerS), weather.BackS, weather.BackS + waitS);
        var faults = new Fault[drawn.Length];
        var downS = weather.DownS;
        for (var index = 0; index < drawn.Length; index++)
        {
            var fault = drawn[index];
            var node = fault.NamesNode ? NodeOf(fault.Node, kind.Replica, primary) : 0;
            faults[index] = fault with { TimeS = startS + (fault.TimeS - downS), Node = node };
        }

        return new(kind, faults, startS, startS + (weather.BackS - downS), sample);
    }

    /// <summary>The weather takes node 0 for the primary, and hits replica 1 first.</summary>
    private int NodeOf(int drawnNode, int firstReplica, int primary)
    {
        if (drawnNode == 0)
        {
            return primary;
        }

        var replica = (firstReplica + drawnNode - 1) % Replicas;
        return replica < primary ? replica : replica + 1;
    }
}
