using static WalSweep.Tests.Engine.Naive.GoldenTrial;

namespace WalSweep.Tests.Engine.Naive;

/// <summary>
/// Trials with a calculated outcome: when V2.2 paces a replay or a copy, and when it gives up a replay. Most end at a horizon of 24 s,
/// so that the time for which writes were held back shows the limit.
/// </summary>
internal static class GoldenPacing
{
    public static IEnumerable<GoldenTrial> All => [.. Limits, .. Bursts, .. CopyOrReplay, .. Copies, CopyPacedToItsEnd, Retries];

    private static ScenarioParameters Busy =>
        Base with { WriteRatePerS = 32, InflightEntries = 1000, RetentionBytes = 2000, MinWriteShare = 0.25, HorizonS = 24 };

    private static Outcome Unfinished => Quiet with
    {
        Ended = Ending.Stalled,
        Reason = Cause.Horizon,
        Explicit = false,
        WalPeakBytes = 2000,
        WalPinnedByteS = 1900 * 24,
        EndS = 24,
    };

    /// <summary>Handshake at 14, then 10 s of replay. Of each second, 1 − limit ÷ offered counts as blocked.</summary>
    private static IEnumerable<GoldenTrial> Limits =>
    [
        // 36 is 0.9 × 40. 32 is just above 0.9 × 35.5, so half of 35.5 is admitted.
        Trial("writes at 0.9 of the replay", Busy with { WriteRatePerS = 36, CatchupRatePerS = 40 }, [Lags(600)], Replaying(600, 40)),
        Trial("writes above 0.9 of the replay", Busy with { CatchupRatePerS = 35.5 }, [Lags(600)],
            Replaying(600, 35.5) with { BlockedS = 10 * (1 - (17.75 / 32)) }),

        // Three quarters of 32 are more than half of 32.
        Trial("least above half the replay", Busy with { CatchupRatePerS = 32, MinWriteShare = 0.75 }, [Lags(600)],
            Replaying(600, 32) with { BlockedS = 10 * (1 - (24.0 / 32)) }),

        // A least of 36 does not outrun 40, but 36.25 does. Then the replay gains nothing, and its reservation still does not expire.
        Trial("least at 0.9 of the replay", Busy with { WriteRatePerS = 64, CatchupRatePerS = 40, MinWriteShare = 36.0 / 64 }, [Lags(600)],
            Replaying(600, 40) with { BlockedS = 10 * (1 - (36.0 / 64)) }),
        Trial("least above 0.9 of the replay",
            Busy with { WriteRatePerS = 64, CatchupRatePerS = 40, MinWriteShare = 36.25 / 64, ReservationTtlS = 2 }, [Lags(600)],
            Replaying(600, 40)),

        // At 19 the clients write 128/s, and 32/s of them would outrun the replay: the limit of 16 is lifted.
        Trial("limit lifted at the next question", Busy with { CatchupRatePerS = 32, InflightEntries = 1024 },
            [Lags(600), new(19, FaultKind.WriteRate, 0, 128)], Replaying(600, 32) with { BlockedS = 5 * 0.5, Events = 5 }),

        // A replica that applies all 32/s gets the limit 16. One that applies 31/s gets none.
        Trial("replica applies what is offered", Busy with { CatchupRatePerS = 40 }, [Lags(600), new(1, FaultKind.SlowStart, 1, 32)],
            Replaying(600, 32) with { BlockedS = 10 * 0.5, Events = 4 }),
        Trial("replica applies less than is offered", Busy with { CatchupRatePerS = 40 }, [Lags(600), new(1, FaultKind.SlowStart, 1, 31)],
            Replaying(600, 31) with { Events = 4 }),

        // Node 2 has that limit of 16, but it is the turn of node 1, which needs none.
        Trial("no limit out of turn", Busy with { Replicas = 2, CatchupRatePerS = 40 },
            [Lags(600), new(0, FaultKind.StartsLagging, 2, 600), new(1, FaultKind.SlowStart, 2, 32)],
            Replaying(600, 40) with { Catchups = 2, Reconnects = 2, Events = 7, CatchupTimeS = 20 }),
    ];

    /// <summary>3 s of replay are 90 entries. With fewer left, 15/s of the burst are admitted for the last 2 s.</summary>
    private static IEnumerable<GoldenTrial> Bursts =>
        [Burst("burst with 3 s left", 90, 0), Burst("burst with less than 3 s left", 89, 2 * (1 - (15.0 / 32)))];

    private static IEnumerable<GoldenTrial> CopyOrReplay
    {
        get
        {
            // The limit is 4, so the replay counts as 8 + 28 a second: break-even is 100 + 36·36 = 1,396 = 948 + 14·32.
            var slow = Busy with { CatchupRatePerS = 8, MinWriteShare = 0 };
            yield return Trial("paced replay at break-even", slow, [Lags(948)],
                Replaying(948, 8) with { BlockedS = 10 * (1 - (4.0 / 32)) });
            yield return Trial("paced replay beyond break-even", slow, [Lags(949)],
                Copying(4) with { BacklogEntries = 949, Reconnects = 1, Events = 4 });

            // At the handshake 1,340 are missing, more than 100 + 30·36. But no copy would follow.
            var calm = Busy with { WriteRatePerS = 10 };
            var goesOn = Replaying(1200, 30) with { Events = 4 };
            yield return Trial("no copy without the control plane", calm, [Lags(1200), new(1, FaultKind.ControlPlaneDown)], goesOn);
            yield return Trial("no copy from a newer base", calm, [Lags(1200), new(1, FaultKind.BaseNewerStart)], goesOn);
            yield return Trial("no copy that would be refused", calm with { RebuildReservationBytes = 100 }, [Lags(1200)],
                goesOn with { Events = 3 });
            yield return Trial("no copy beside another", calm with { Replicas = 2 },
                [Lags(1200), new(0, FaultKind.StartsNeedingRebuild, 2)],
                goesOn with { Rebuilds = 1, RebuildTimeS = 14, Events = 5, TransferredBytes = 300 + (14 * 20) });

            // At 17 it asks again, with 1,280 missing, and gives up. The order comes at 23.
            yield return Trial("copy once the control plane is back", calm,
                [Lags(1200), new(1, FaultKind.ControlPlaneDown), new(17, FaultKind.ControlPlaneUp)],
                goesOn with
                {
                    Path = RecoveryPath.CatchupThenRebuild,
                    Rebuilds = 1,
                    Aborts = 1,
                    Events = 7,
                    CatchupTimeS = 3,
                    RebuildTimeS = 1,
                    TransferredBytes = (3 * 30) + 20,
                });
        }
    }

    /// <summary>Ordered at 10. The copy takes 32 s, so fitting is (reservation − 100) ÷ 32. Offered is 32, and least 16.</summary>
    private static IEnumerable<GoldenTrial> Copies =>
    [
        Copy("offered at fitting", 100 + 1024, Copying(14)),
        Copy("offered above fitting", 100 + 1023, Copying(14) with { BlockedS = 14 * (1 - (7.0 / 8 * 1023 / 32 / 32)) }),
        Copy("fitting above least", 100 + 513, Copying(14) with { BlockedS = 14 * (1 - (16.0 / 32)) }),
        Copy("fitting at least", 100 + 512,
            Unfinished with { Path = RecoveryPath.None, Reason = Cause.ReservationRefused, BacklogEntries = 100, Events = 2 }),
        Copy("paced copy as long as its reservation", 100 + 513, Copying(14) with { BlockedS = 7 }, ttlS: 32),
        Copy("paced copy longer than its reservation", 100 + 513,
            Unfinished with { Path = RecoveryPath.None, Reason = Cause.ReservationRefused, BacklogEntries = 100, Events = 2 }, ttlS: 31),
        Copy("everything fits a streamed copy", 100, Copying(14), RebuildTail.Streamed),
    ];

    /// <summary>
    /// The device leaves room for 512 ÷ 32 = 16/s, so 14/s are admitted from 10 to 42. The gap of 548 then shrinks by 20/s to 128 at 63.
    /// Barrier 67, InSync 72. Best is a copy begun at 0: 348 behind at 42, so 42 + 11 + 4.
    /// </summary>
    private static GoldenTrial CopyPacedToItsEnd => Trial(
        "copy paced to fit the device",
        Busy with { VolumeBytes = 640, WalCapacityBytes = 612, CatchupRatePerS = 52, HorizonS = 1000 },
        [new(0, FaultKind.StartsNeedingRebuild, 1)],
        Quiet with
        {
            Path = RecoveryPath.Rebuild,
            Reason = Cause.NotRetained,
            BacklogEntries = 100,
            RecoveryS = 72,
            HoldS = 5,
            WorstRecoveryS = 72,
            BestRecoveryS = 57,
            Rebuilds = 1,
            Events = 6,
            RebuildTimeS = 67 - 10,
            BlockedS = 32 - 14,
            WalPeakBytes = 612,
            WalPinnedByteS = 512 * 72,
            TransferredBytes = 640 + (52 * 21),
            EndS = 72,
        });

    /// <summary>Each copy expires after 4 s. Ordered at 10, at 14 + 6, and after the second abort at 24 + 15.</summary>
    private static GoldenTrial Retries => Trial(
        "backoff after the last attempt",
        Busy with { RebuildReservationTtlS = 4, RebuildAttempts = 2, HorizonS = 41 },
        [new(0, FaultKind.StartsNeedingRebuild, 1)],
        Copying(4 + 4 + 2) with { Rebuilds = 3, Aborts = 2, Events = 6, WalPinnedByteS = 1900 * 41, EndS = 41 });

    private static GoldenTrial Trial(string name, ScenarioParameters p, Fault[] timeline, Outcome expected) =>
        new($"{name} V22", ProtocolVersion.V22, p, timeline, expected);

    private static Fault Lags(double entries) => new(0, FaultKind.StartsLagging, 1, entries);

    private static Outcome Replaying(double backlog, double rate) => Unfinished with
    {
        Path = RecoveryPath.Catchup,
        BacklogEntries = backlog,
        Catchups = 1,
        Reconnects = 1,
        Events = 3,
        CatchupTimeS = 10,
        TransferredBytes = 10 * rate,
    };

    private static Outcome Copying(double seconds) => Unfinished with
    {
        Path = RecoveryPath.Rebuild,
        BacklogEntries = 100,
        Rebuilds = 1,
        Events = 2,
        RebuildTimeS = seconds,
        TransferredBytes = 20 * seconds,
    };

    private static GoldenTrial Copy(
        string name, double reservation, Outcome expected, RebuildTail tail = RebuildTail.Held, double ttlS = 1000) => Trial(
        name,
        Busy with
        {
            VolumeBytes = 640,
            MinWriteShare = 0.5,
            RebuildReservationBytes = reservation,
            RebuildTail = tail,
            RebuildReservationTtlS = ttlS,
        },
        [new(0, FaultKind.StartsNeedingRebuild, 1)],
        expected);

    /// <summary>
    /// With a round trip of 2 s, the handshake is at 12. The gap has grown by 120, and shrinks by 200 until the burst at 22. One barrier is
    /// 140 less than the backlog, so best is 140 ÷ 20 + 2.
    /// </summary>
    private static GoldenTrial Burst(string name, double left, double blockedS) => Trial(
        name,
        Busy with { WriteRatePerS = 10, FsyncS = 0, BarrierEntries = left + 80 - 140 },
        [Lags(left + 80), new(22, FaultKind.WriteRate, 0, 32)],
        Replaying(left + 80, 30) with { BestRecoveryS = 9, Events = 5, CatchupTimeS = 12, BlockedS = blockedS, TransferredBytes = 360 });
}
