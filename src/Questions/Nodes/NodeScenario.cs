namespace WalSweep.Questions.Nodes;

/// <summary>One outage of a node, and the volumes that have a copy on it.</summary>
/// <param name="DownS">When the outage begins.</param>
/// <param name="BackS">When it ends.</param>
/// <param name="Volumes">In the order of their arrival.</param>
internal sealed record NodeScenario(double DownS, double BackS, VolumeScenario[] Volumes)
{
    /// <summary>What clients write to all its volumes, outside bursts.</summary>
    public double WritesBytesPerS => Volumes.Sum(volume => volume.WritesBytesPerS);
}
