using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>
/// The numbers of one scenario, in seconds, bytes, entries and events per second. They are not checked here;
/// <see cref="Scenario.Validate"/> checks them. Create them with <see cref="For"/>.
/// </summary>
/// <remarks>"No limit" is <see cref="double.PositiveInfinity"/> for times, bytes and entries.</remarks>
public struct ScenarioParameters
{
    /// <summary>Most replicas a volume can have.</summary>
    public const int MaxReplicas = 4;

    /// <summary>
    /// Creates the parameters with fixed defaults, which suit 1,000 writes per second and 10 GiB. <see cref="For"/> adapts them to
    /// what you set: with more writes, a catch-up needs a higher rate too, and with a larger volume it may take longer.
    /// </summary>
    public ScenarioParameters()
    {
    }

    /// <summary>Creates the parameters of a scenario as a config does: you set what you know, and the rest follows from it.</summary>
    /// <remarks>
    /// Unless you set them, these follow from the others and from the faults, by the rules of docs/parameters.md:
    /// <see cref="CatchupRatePerS"/>, <see cref="SnapshotLagBytes"/>, <see cref="InflightEntries"/>, <see cref="ReservationTtlS"/>,
    /// <see cref="RebuildReservationBytes"/> and <see cref="HorizonS"/>. In <paramref name="set"/> they are still NaN.
    /// They do not follow later changes, so call this again to change anything.
    /// </remarks>
    /// <param name="timeline">The faults of the scenario.</param>
    /// <param name="set">Sets what you know: <c>p => p with { WriteRatePerS = 5_000 }</c>.</param>
    public static ScenarioParameters For(ReadOnlySpan<Fault> timeline, Func<ScenarioParameters, ScenarioParameters>? set = null)
    {
        var p = new ScenarioParameters
        {
            CatchupRatePerS = double.NaN,
            SnapshotLagBytes = double.NaN,
            InflightEntries = double.NaN,
            ReservationTtlS = double.NaN,
            RebuildReservationBytes = double.NaN,
            HorizonS = double.NaN,
        };
        p = set is null ? p : set(p);
        p.CatchupRatePerS = double.IsNaN(p.CatchupRatePerS) ? AutoRule.CatchupPerS(p.WriteRatePerS) : p.CatchupRatePerS;
        p.SnapshotLagBytes =
            double.IsNaN(p.SnapshotLagBytes) ? p.CheckpointWindowBytes * AutoRule.SnapshotOfCheckpoint : p.SnapshotLagBytes;
        var extent = WeatherExtent.Of(timeline, p.WriteRatePerS);
        Derive(AutoRule.InflightEntries, p.InflightEntries);
        Derive(AutoRule.ReservationTtl, p.ReservationTtlS);
        Derive(AutoRule.RebuildReservationBytes, p.RebuildReservationBytes);
        Derive(AutoRule.Horizon, p.HorizonS);
        return p;

        void Derive(AutoRule rule, double given)
        {
            if (double.IsNaN(given))
            {
                rule.Compute(ref p, in extent);
            }
        }
    }

    /// <summary>Replicas besides the primary, 1..4.</summary>
    public int Replicas = 2;

    /// <summary>Which nodes must store a write before it is acknowledged.</summary>
    public Durability Durability = Durability.SyncQuorum;

    /// <summary>Bytes of one WAL entry.</summary>
    public double EntryBytes = 4096;

    /// <summary>Offered writes per second at the start, in entries.</summary>
    public double WriteRatePerS = 1000;

    /// <summary>Entries per second at which a gap is replayed, shared by the replicas that replay at once.</summary>
    public double CatchupRatePerS = 5000;

    /// <summary>One-way link latency, in seconds.</summary>
    public double LatencyS = 0.001;

    /// <summary>Time to make a received entry durable, in seconds.</summary>
    public double FsyncS = 0.0001;

    /// <summary>How often an idle primary sends a barrier, in seconds.</summary>
    public double BarrierIntervalS = 1;

    /// <summary>An acknowledgement that takes longer than this is overdue, in seconds.</summary>
    public double BarrierTimeoutS = 0.5;

    /// <summary>The backlog that the live stream can always take over from a catch-up, in entries.</summary>
    public double BarrierEntries = 64;

    /// <summary>How far the head may run past the committed LSN while the durability mode cannot be met, in entries.</summary>
    public double InflightEntries = 1024;

    /// <summary>WAL that is always kept since the last checkpoint, in bytes.</summary>
    public double CheckpointWindowBytes = 4.0 * 1024 * 1024;

    /// <summary>How far the checkpoint that a rebuild starts from lies behind the head, in bytes.</summary>
    public double SnapshotLagBytes = 4.0 * 1024 * 1024;

    /// <summary>How far back from the head WAL may be kept for recovery, in bytes.</summary>
    public double RetentionBytes = 64.0 * 1024 * 1024;

    /// <summary>How long WAL is kept for a silent replica (V1.5), in seconds.</summary>
    public double RetentionTimeS = 300;

    /// <summary>Size of the WAL device, in bytes.</summary>
    public double WalCapacityBytes = 16.0 * 1024 * 1024 * 1024;

    /// <summary>How long a catch-up reservation lasts, from its grant to PromotionHold (V2), in seconds.</summary>
    public double ReservationTtlS = AutoRule.LeastReservationS;

    /// <summary>What one catch-up reservation may pin beyond the retained window (V2), in bytes.</summary>
    public double ReservationBytes = 1024.0 * 1024 * 1024;

    /// <summary>How long a rebuild may take (V2), in seconds, whether its WAL is held or streamed.</summary>
    public double RebuildReservationTtlS = double.PositiveInfinity;

    /// <summary>What one rebuild reservation may pin (V2), in bytes.</summary>
    public double RebuildReservationBytes = (16.0 * 1024 * 1024 * 1024) - (4.0 * 1024 * 1024);

    /// <summary>Rounds of a catch-up or replay after which V2 aborts it.</summary>
    public double MaxRounds = 256;

    /// <summary>Rounds in a row without a smaller remainder after which V2 aborts.</summary>
    public double NoProgressRounds = 2;

    /// <summary>Most catch-up sessions that V2 begins in one episode.</summary>
    public double MaxSessions = 10;

    /// <summary>Entries that one session may replay (V2).</summary>
    public double MaxCatchupEntries = double.PositiveInfinity;

    /// <summary>Time that one session may take (V2), in seconds.</summary>
    public double MaxCatchupTimeS = double.PositiveInfinity;

    /// <summary>How long a recovered replica stays in PromotionHold before it counts again (V2), in seconds.</summary>
    public double PromotionHoldS = 1;

    /// <summary>Time between two probes of a lagging replica (V1.5, V2), in seconds.</summary>
    public double ReconnectIntervalS = 1;

    /// <summary>Period of the control plane, in seconds.</summary>
    public double ControlCycleS = 10;

    /// <summary>Time of one control-plane cycle; the others are whole periods away. In seconds.</summary>
    public double ControlPhaseS;

    /// <summary>From a node's return to its first heartbeat at the control plane, in seconds.</summary>
    public double HeartbeatDelayS = 1;

    /// <summary>From a process's return to its registration (V2), in seconds.</summary>
    public double RegistrationDelayS = 0.05;

    /// <summary>From a verdict that a rebuild is needed to the order for it (V2), in seconds.</summary>
    public double PlanDelayS = 1;

    /// <summary>What a rebuild copies, in bytes.</summary>
    public double VolumeBytes = 10.0 * 1024 * 1024 * 1024;

    /// <summary>Bytes per second at which a rebuild copies, shared by the replicas copied at once.</summary>
    public double RebuildRateBytesPerS = 200.0 * 1024 * 1024;

    /// <summary>Rebuilds that may be aborted in one episode before the replica is Failed.</summary>
    public double RebuildAttempts = 10;

    /// <summary>Pause after a rebuild that was refused or cut off, in seconds.</summary>
    public double RebuildBackoffS = 5;

    /// <summary>How long a primary's lease lasts without contact to the control plane, in seconds.</summary>
    public double LeaseTimeoutS = 10;

    /// <summary>Share of the clients that keep writing to a stale primary while it accepts writes; 0..1.</summary>
    public double StaleClientShare = 0.5;

    /// <summary>Share of the entries whose payload is an extent outside the WAL; 0..1.</summary>
    public double ExtentFraction;

    /// <summary>When the trial ends at the latest, in seconds.</summary>
    public double HorizonS = 8 * 3600;

    /// <summary>What happens to the WAL written during a copy.</summary>
    public RebuildTail RebuildTail = RebuildTail.Auto;

    /// <summary>Whether a rebuild overwrites the replica's data.</summary>
    public RebuildTarget RebuildTarget = RebuildTarget.InPlace;

    /// <summary>Whether a lease ends while the control plane is down.</summary>
    public LeaseRenewal LeaseRenewal = LeaseRenewal.Required;

    /// <summary>
    /// Share of the missed writes that went to different blocks. A rebuild then copies only these blocks. +∞ copies the
    /// whole volume.
    /// </summary>
    public double ChangedFraction = double.PositiveInfinity;

    /// <summary>How often a replica in sync makes WAL durable, in seconds; 0 if it does so all the time (V1.5).</summary>
    public double SyncIntervalS;

    /// <summary>Writes are slowed once this much WAL is kept, in bytes; +∞ for never.</summary>
    public double WalSlowBytes = double.PositiveInfinity;

    /// <summary>Writes per second admitted while slowed.</summary>
    public double WalSlowRatePerS = 1_000;

    /// <summary>The shortest downtime after which the control plane notices a restart (V1.5), in seconds.</summary>
    public double RestartNoticeS;

    /// <summary>Lagging replicas are probed only while clients offer at least this many writes per second.</summary>
    public double ProbeFromRatePerS;

    /// <summary>The least share of the offered writes that pacing may admit (V2.2, V2.3); 0..1.</summary>
    public double MinWriteShare = 0.25;

    /// <summary>What hooks take the rates of a replay and a copy to be, as a multiple of the truth, until they have watched one.</summary>
    public double RateEstimate = 1;

    /// <summary>V2 recommended copies beyond this multiple of the break-even gap.</summary>
    public double BreakEvenFactor = 1;

    /// <summary>How far a node may be behind the primary's last heartbeat, and still be promoted by <c>lag_limit</c>, in entries.</summary>
    public double LagLimitEntries = 100;

    /// <summary>How often the primary tells the control plane its head, for <c>lag_limit</c>, in seconds.</summary>
    public double HeartbeatIntervalS = 25;

    /// <summary>Events after which the trial ends, faults included.</summary>
    public int EventBudget = 10_000;

    /// <summary>Leaves out the corrections of spec/model.md §24, to tell rows that were stored without them from damaged ones.</summary>
    internal bool IsUncorrected;

    /// <summary>Leaves out only the correction of the shared link.</summary>
    internal bool HasUncorrectedLink;

    /// <summary>Leaves out the correction that the first primary keeps its base when it is replaced.</summary>
    internal bool HasUncorrectedBase;

    /// <summary>Leaves out the correction that a streamed rebuild has a deadline too.</summary>
    internal bool HasUncorrectedDeadline;

    /// <summary>Leaves out the correction that the peak counts the WAL in flight.</summary>
    internal bool HasUncorrectedPeak;

    /// <summary>Leaves out the correction that all time without commits counts as blocked, even while the head moves.</summary>
    internal bool HasUncorrectedStall;

    // Used only inside a trial with a shared link (spec/model.md §26), where RebuildRateBytesPerS is what the usual writes leave of it.
    // CopyEstimate is the believed rate of a copy, as a multiple of the true one.
    internal bool SharesLink;
    internal double LinkBytesPerS;
    internal double CopyEstimate;

    /// <summary>Inside a trial: rebuild_rate as the scenario or its last fault set it.</summary>
    internal readonly double WholeRebuildBytesPerS => SharesLink ? LinkBytesPerS : RebuildRateBytesPerS;

    /// <summary>False for <see cref="RebuildTail.Auto"/>, so ask the parameters <see cref="Under"/> a version.</summary>
    internal readonly bool StreamsBesideCopy => RebuildTail is RebuildTail.Streamed or RebuildTail.Shared;

    /// <summary>The parameters with the kind of copy that a version makes.</summary>
    internal readonly ScenarioParameters Under(ProtocolVersion version)
    {
        var own = this with { RebuildTail = version.Resolve(RebuildTail) };
        if (version.CopiesLive)
        {
            own.CopyLive();
        }

        return own;
    }

    /// <summary>Makes copies streamed, and written beside the old data. A shared link stays shared.</summary>
    internal void CopyLive()
    {
        RebuildTail = RebuildTail == RebuildTail.Shared ? RebuildTail.Shared : RebuildTail.Streamed;
        RebuildTarget = RebuildTarget.Beside;
    }

    /// <summary>The part of the rebuild rate that the usual writes take from one copy.</summary>
    internal readonly double SharedBytesPerS => RebuildTail == RebuildTail.Shared ? WriteRatePerS * EntryBytes : 0;

    /// <summary>The rate of one copy under the usual writes.</summary>
    internal readonly double CopyBytesPerS => LeftForCopies(RebuildRateBytesPerS, SharedBytesPerS);

    /// <summary>If the stream takes the whole link, copies get too little to finish, but their times stay finite.</summary>
    internal static double LeftForCopies(double linkBytesPerS, double sharedBytesPerS) =>
        Branchless.Max(linkBytesPerS - sharedBytesPerS, 1e-9 * linkBytesPerS);

    /// <summary>What live writes leave of a shared link. It is negative if they exceed the link.</summary>
    internal readonly double LeftOf(double linkBytesPerS, double writesPerS) => linkBytesPerS - (writesPerS * EntryBytes);

    /// <summary>Inside a trial: how long a single copy takes at a write rate; +∞ if it cannot advance.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal readonly double CopyS(double copyBytes, double writesPerS) =>
        SharesLink ? SharedCopyS(copyBytes, LinkBytesPerS, writesPerS) : copyBytes / RebuildRateBytesPerS;

    /// <inheritdoc cref="CopyS"/>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal readonly double SharedCopyS(double copyBytes, double linkBytesPerS, double writesPerS)
    {
        var bytesPerS = LeftOf(linkBytesPerS, writesPerS) * CopyEstimate;
        return bytesPerS > 0 ? copyBytes / bytesPerS : double.PositiveInfinity;
    }

    /// <summary>The bytes that a rebuild copies, given the entries that the replica missed.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal readonly double CopyBytesAfter(double missedEntries) =>
        ChangedFraction < double.PositiveInfinity ? Branchless.Min(VolumeBytes, ChangedFraction * missedEntries * EntryBytes) : VolumeBytes;

    /// <summary>
    /// A barrier's round trip, including the fsync. Computed only here, so that limits checked beforehand apply to the last bit.
    /// </summary>
    /// <param name="oneWayS">One way, a spike's extra included, in seconds.</param>
    /// <param name="fsyncS">Time to make what arrived durable, in seconds.</param>
    public static double RoundTripS(double oneWayS, double fsyncS) => oneWayS + fsyncS + oneWayS;
}

/// <summary>Which nodes must store a write durably before it is acknowledged (spec/model.md §5).</summary>
public enum Durability : byte
{
    /// <summary>The primary alone.</summary>
    BestEffort,

    /// <summary>A majority of all nodes, the primary among them.</summary>
    SyncQuorum,

    /// <summary>The primary and every required replica.</summary>
    SyncAll,
}

/// <summary>What happens to the WAL written during a copy (spec/model.md §6 and §8).</summary>
public enum RebuildTail
{
    /// <summary>It is kept until the rebuild is over. V2 reserves it; V1 and V1.5 keep up to the size of the WAL device.</summary>
    Held,

    /// <summary>V1 and V1.5 keep it only as far back as the retention. A copy that takes longer is useless, and another follows.</summary>
    Rolling,

    /// <summary>It is streamed to the replica during the copy, under every version, so none is kept or replayed.</summary>
    Streamed,

    /// <summary>It is streamed over the copy's link, so each copy gets its share of the rebuild rate less the admitted writes.</summary>
    Shared,

    /// <summary>
    /// The version decides (<see cref="IProtocol.StreamsByDefault"/>): V2 streams it, and V1 and V1.5 hold it. Hooks and observers
    /// see <see cref="Streamed"/> or <see cref="Held"/> instead.
    /// </summary>
    Auto,
}

/// <summary>Where a rebuild writes its copy (spec/model.md §8).</summary>
public enum RebuildTarget
{
    /// <summary>Over the replica's data, which is gone as soon as the copy begins.</summary>
    InPlace,

    /// <summary>Beside the replica's data. The replica keeps that data, and can be promoted on it, until the rebuild has ended.</summary>
    Beside,
}

/// <summary>What an outage of the control plane does to the primary's lease (spec/model.md §12).</summary>
public enum LeaseRenewal
{
    /// <summary>Nobody renews the lease, so a primary that fences itself stops serving until the control plane is back.</summary>
    Required,

    /// <summary>The lease counts as renewed, so the primary goes on serving.</summary>
    Assumed,
}
