namespace WalSweep.Analysis.Studies;

/// <summary>The labels of the edges that both the map of one cluster and the report's map can have.</summary>
internal static class EdgeNames
{
    internal const string Retention = "missed WAL = retention", Replay = "writes = replay rate";
    internal const string Device = "missed WAL = device", Checkpoint = "missed WAL = checkpoint";
}
