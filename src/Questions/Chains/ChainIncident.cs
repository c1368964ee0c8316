using WalSweep.Questions.Nodes;

namespace WalSweep.Questions.Chains;

/// <summary>One incident of a chain, as it hits the volume.</summary>
/// <param name="Kind">Which it is.</param>
/// <param name="Faults">At the chain's times and on its nodes. An outage lasts until the volume's turn.</param>
/// <param name="StartS">When the outage begins.</param>
/// <param name="BackS">When the outage would end without a wait for the turn.</param>
/// <param name="Sample">The simulated volume from which it takes its waits and its share of the link.</param>
internal sealed record ChainIncident(IncidentKind Kind, Fault[] Faults, double StartS, double BackS, RecoverySample Sample);

/// <summary>An incident on one of a volume's nodes.</summary>
/// <param name="Part">The index of its experiment among those of the year.</param>
/// <param name="Experiment">Its class, incident and role.</param>
/// <param name="Crowding">Its weather, and its simulated nodes.</param>
/// <param name="Replica">Which of the nodes that are replicas at that moment it hits, from 0. It is 0 for the primary.</param>
/// <param name="PerYear">How often one volume has it.</param>
internal sealed record IncidentKind(int Part, FleetExperiment Experiment, Crowding Crowding, int Replica, double PerYear)
{
    public bool IsRolling => Experiment.Incident.IsRolling;
}
