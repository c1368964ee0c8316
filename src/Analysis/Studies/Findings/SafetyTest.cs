using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>
/// What each version loses if the primary fails too, for a sweep in which it never does. The sweep's first scenarios run again, each with
/// one such failure. These trials stay out of the sweep's totals, because a promotion would count as a recovery.
/// </summary>
/// <param name="Config">The test as a sweep of its own. It lacks the versions that only another program can simulate.</param>
internal sealed record SafetyTest(SweepConfig Config)
{
    /// <summary>Why the test could not run, as the end of a sentence; null if it ran.</summary>
    internal string? Obstacle { get; init; }

    /// <summary>Null if there is an <see cref="Obstacle"/>.</summary>
    internal SafetyTally? Tally { private get; init; }

    internal bool Covers(ProtocolVersion version) => Obstacle is null && Config.Protocols.Contains(version);

    /// <summary>A version's results under some durability modes. They are empty unless the test <see cref="Covers"/> it.</summary>
    internal SafetyCounts CountsOf(ProtocolVersion version, params IEnumerable<Durability> modes) =>
        Covers(version) ? new(Tally!, IndexOf(version), modes) : SafetyCounts.None;

    /// <summary>The scenarios in which two versions both lose writes, or both bring discarded ones back.</summary>
    internal long BothHarm(Measure harm, ProtocolVersion one, ProtocolVersion rival, IEnumerable<Durability> modes) =>
        Covers(one) && Covers(rival) ? Tally!.Pairs.BothHarm(harm, IndexOf(one), IndexOf(rival), modes) : 0;

    private int IndexOf(ProtocolVersion version) => Config.Protocols.ToList().IndexOf(version);
}
