using WalSweep.Analysis.Checking;

namespace WalSweep.Analysis.Studies;

/// <summary>The answer of the <see cref="SafetyJudge"/> for a report, together with the harms in the sweep itself.</summary>
internal sealed record SafetyCase
{
    /// <summary>Null if there is an <see cref="Obstacle"/>.</summary>
    internal CheckResult? Check { get; init; }

    /// <summary>Why nothing was checked, as the end of a sentence.</summary>
    internal string? Obstacle { get; init; }

    /// <summary>Null if no version lost a write.</summary>
    internal LossStory? Loss { get; init; }

    /// <summary>The versions that lose writes because they rebuild in place.</summary>
    internal IReadOnlyList<InPlaceLoss> InPlaceLosses { get; init; } = [];

    private Dictionary<ProtocolVersion, List<KnownLoss>> Known { get; init; } = [];

    internal List<KnownLoss> KnownLossesOf(ProtocolVersion version) => Known.GetValueOrDefault(version, []);

    /// <summary>Runs each <see cref="LossTimeline"/> under every version, so that it is no advantage if the search misses a loss.</summary>
    internal SafetyCase WithKnownLosses(SweepConfig config)
    {
        var known = config.Protocols.ToDictionary(version => version, version => LossTimeline.LossesOf(version, config.Specs));
        VersionResult Marked(VersionResult found) => found with { HasKnownLoss = known[found.Version].Count > 0 };
        return this with { Known = known, Check = Check is null ? null : Check with { Versions = [.. Check.Versions.Select(Marked)] } };
    }
}

/// <summary>A version's losses, simulated again with rebuilds that keep the replica's old data.</summary>
/// <param name="Version">The version.</param>
/// <param name="Tried">The losses: the search's example, and the first ones among the scenarios that lose a disk.</param>
/// <param name="Removed">How many of them then lose no write.</param>
internal sealed record InPlaceLoss(ProtocolVersion Version, int Tried, int Removed)
{
    internal static IEnumerable<string> Remarks(IReadOnlyList<InPlaceLoss> losses)
    {
        if (losses.Count > 0)
        {
            yield return $"With {SettingFix.RebuildBeside.Setting}, a rebuild keeps the old data, and needs space for a second copy. "
                + "We simulated losses that involve a dead disk again with this setting. "
                + $"It prevented {DisplayText.Listed(losses.Select(one => one.Text()))}.";
        }
    }

    private string Text() => $"{NumberText.Count(Removed)} of {NumberText.Count(Tried)} under {Version.Label}";
}
