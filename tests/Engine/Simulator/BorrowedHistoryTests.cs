namespace WalSweep.Tests.Engine;

/// <summary>
/// A replica catches up from WAL that is kept only for another replica's rebuild. There are 1,000 writes a second and a window of 4,096
/// entries. Replica 1 is away from 1 s to 11 s and needs a rebuild. Its base is one window behind the head at about 12 s, and the 10 s
/// copy pins all WAL from there on. Replica 2 is away from 13 s to 20 s, so its gap of over 7,000 entries is beyond the window but
/// after the base.
/// </summary>
public class BorrowedHistoryTests
{
    private const double _window = 4096;

    private static readonly ScenarioParameters _parameters = new()
    {
        Durability = Durability.BestEffort,
        CheckpointWindowBytes = _window * 4096,
        SnapshotLagBytes = _window * 4096,
        RetentionBytes = _window * 4096,
        ControlPhaseS = 2,
        VolumeBytes = 1e10,
        RebuildRateBytesPerS = 1e9,
        RebuildTail = RebuildTail.Held,
    };

    private static readonly Fault[] _outages =
        [new(1, FaultKind.LinkDown, 1), new(11, FaultKind.LinkUp, 1), new(13, FaultKind.LinkDown, 2), new(20, FaultKind.LinkUp, 2)];

    /// <summary>
    /// Replica 2 starts to catch up at the probe at 20.5 s, about 7,500 entries behind, and gains 4,000 a second. It is within the
    /// window after 0.86 s and within one barrier after 1.9 s. When replica 1 fails, the WAL pinned by its rebuild is released.
    /// </summary>
    [Theory]
    [InlineData(21.0, Cause.HistoryLostMidway)]
    [InlineData(21.3, Cause.HistoryLostMidway)]
    [InlineData(21.45, Cause.Recovered)]
    [InlineData(21.9, Cause.Recovered)]
    public void A_catch_up_fails_if_WAL_pinned_by_another_replica_is_released_too_early(double goneAtS, Cause expected)
    {
        Fault[] timeline = [.. _outages, new(goneAtS, FaultKind.LinkDown, 1), new(goneAtS + 60, FaultKind.LinkUp, 1)];
        Assert.Equal(expected, CausesOf(2, ProtocolVersion.V15, _parameters, timeline)[2]);
    }

    /// <summary>The reservation must cover the WAL beyond the window, about 3,400 entries.</summary>
    [Theory]
    [InlineData(3000, Cause.ReservationRefused)]
    [InlineData(4000, Cause.GapRecoverable)]
    public void A_reservation_must_be_large_enough_for_WAL_that_another_replica_has_pinned(double entries, Cause expected)
    {
        var p = _parameters with { ReservationBytes = entries * 4096 };
        Assert.Equal(expected, CausesOf(2, ProtocolVersion.V2, p, _outages)[1]);
    }

    private static Cause[] CausesOf(int node, ProtocolVersion version, ScenarioParameters p, Fault[] timeline)
    {
        var log = new TransitionLog();
        var state = new TrialState();
        log.Run(version, new Scenario(in p, timeline), ref state);
        return [.. log.Entries.Where(entry => entry.Node == node).Select(entry => entry.Cause)];
    }
}
