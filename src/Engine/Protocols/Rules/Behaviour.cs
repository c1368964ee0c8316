namespace WalSweep.Engine;

/// <summary>The config names of the choices that code refers to. A new choice needs no entry here (see <see cref="Rule"/>).</summary>
internal static class Behaviour
{
    public const string V1 = "v1", V15 = "v1_5", V2 = "v2", V21 = "v2_1", V22 = "v2_2", V23 = "v2_3";

    public const string LagLimit = "lag_limit", LagAndEpoch = "lag_and_epoch", EvenEmpty = "even_empty";

    /// <summary>
    /// As in Viewstamped Replication, where a view change takes the log with the latest normal view. Likewise, a Raft leader commits an
    /// entry of its own term before it answers reads, and Ceph accepts writes only after the peers have stored last_epoch_started.
    /// </summary>
    public const string Established = "established";

    public const string BreakEven = "break_even", LiveCopy = "live_copy";

    public const string AlwaysKept = "always_kept", Streamed = "streamed";

    /// <summary>The versions that every rule accepts, oldest first.</summary>
    public static IReadOnlyList<string> Versions { get; } = [V1, V15, V2, V21, V22, V23];
}
