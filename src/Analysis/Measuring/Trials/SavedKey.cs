using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Trials;

/// <summary>The kinds of result that a report saves. People who wait for one see its name, such as "the safety test".</summary>
internal enum Study
{
    Designs,
    SafetyTest,
    UnrecoveredReplicas,
    SequencesOfFaults,
    CommonestLoss,
    LossesWithAllDisks,
    RebuildsBesideOldData,
    EffectsOfLimits,
    ForcedReplaysAndCopies,
    BreakEvenGap,
    Chase,
    MapOfRegions,
    MapOfOneCluster,
    HoverTexts,
    MapOfChoices,
    DecidingSettings,
    SharedLink,
    BoundaryOfTheHarm,
}

/// <summary>Everything that a saved result depends on. Of the sweep, only what decides its rows counts.</summary>
internal sealed record SavedKey(Study Study, SweepConfig Sweep, long Scenarios, params IReadOnlyList<ProtocolVersion> Designs)
{
    /// <summary>Any other inputs of the study.</summary>
    public IReadOnlyList<IConvertible> Options { get; init; } = [];

    /// <summary>The key in the file. Two names for one design give the same key.</summary>
    public override string ToString()
    {
        IConvertible[] parts = [Study, ConfigLock.Digest(Sweep), Scenarios, .. Designs.Select(KeyOf), .. Options];
        return string.Join(';', parts.Select(part => part.ToString(CultureInfo.InvariantCulture)));
    }

    private static string KeyOf(ProtocolVersion version) => version switch
    {
        { Rules: { } rules } => $"{rules} {Design.Of(version).SettingsKey}",
        Variant variant => $"{variant.Origin.Name} {Design.KeyOf(variant.Settings)}",
        _ => version.Name,
    };
}
