using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>What a replica had when a rebuild began beside it (spec/model.md §8).</summary>
internal struct OldData
{
    public double Position;
    public double BaseLsn;
    public Stretch Hollow;
    public LogContent Content;

    /// <summary>The last entry before the first hollow one; +∞ if none is hollow.</summary>
    public readonly double WholeUpToLsn => Hollow.Entries > 0 ? Hollow.AfterLsn : double.PositiveInfinity;
}

[InlineArray(ScenarioParameters.MaxReplicas + 1)]
internal struct OldDataByNode
{
    private OldData _first;
}
