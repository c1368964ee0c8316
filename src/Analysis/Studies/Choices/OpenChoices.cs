using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>The choices that V2's design leaves open, and what the report found out about them.</summary>
/// <param name="Version">V2, or the sweep's variant of it.</param>
/// <param name="Recommended">The same with all its changes.</param>
/// <param name="Needed">The choices that each remove a harm that the report found.</param>
/// <param name="Search">What the report's search finds with all its changes.</param>
/// <param name="Results">How V2 does with them.</param>
internal sealed record OpenChoices(
    ProtocolVersion Version, ProtocolVersion Recommended, List<Change> Needed, VersionResult Search, BothResults Results)
{
    /// <summary>Whether V2 then keeps all five promises, in the search, the first scenarios and V2's rare cases.</summary>
    internal bool IsSound { get; init; }

    /// <summary>Whether V2 recommended keeps acknowledged writes, in the search and in the scenarios.</summary>
    internal Kept KeepsWrites =>
        Search.Keeps(Promise.Lost) == Kept.Yes && Results[Measure.Lost] > 0 ? Kept.No : Search.Keeps(Promise.Lost);

    /// <summary>Null unless rebuilding beside the old data prevents a loss.</summary>
    internal InPlaceLoss? Losses { get; init; }

    /// <summary>V2's rare failures, simulated again under V2 recommended.</summary>
    internal RareRetries RareRetries { get; init; }

    /// <summary>V2 with only the choice to stream. Null if it streams already.</summary>
    internal Variant? WithStreaming { get; init; }

    /// <summary>V2 with only the choices that it needs, as released files have it.</summary>
    internal Variant WithNeeded => Design.Of(Version).With(Needed).AsVariant("v2_with_choices", "V2 with these choices", Version);

    /// <summary>V2 recommended with its break-even out of reach. It keeps the missed WAL, and replays whenever that can end.</summary>
    internal static Variant KeepingWal(ProtocolVersion recommended) => Design.Of(recommended)
        .With(SettingChange.Lifting(RecoveryParameters.BreakEvenFactor))
        .AsVariant("step_keep_wal", "WAL step", ProtocolVersion.V2Recommended);
}

/// <summary>How many rare cases ran again, and how many of them failed in the same way or broke a promise.</summary>
internal readonly record struct RareRetries(int Tried, int Failed, bool BreaksPromise);
