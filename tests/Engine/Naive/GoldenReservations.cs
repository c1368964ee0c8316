using static WalSweep.Tests.Engine.Naive.GoldenTrial;

namespace WalSweep.Tests.Engine.Naive;

/// <summary>Trials with a calculated outcome: what V2.2 reserves for a replica that is away, and how it finds a restarted one.</summary>
internal static class GoldenReservations
{
    private static readonly Fault _down = new(100, FaultKind.LinkDown, 1);

    public static IEnumerable<GoldenTrial> All =>
        [.. Sizes, .. StartsLagging, CatchUp, CutOff, PayloadsLost, Promotion, RestartInPlace, SameAddress, NewAddress];

    /// <summary>Only the checkpoint window of 100 is always kept. Break-even is 100 + 30·(6 + 30) = 1,180.</summary>
    private static ScenarioParameters Lean => Base with { RetentionBytes = 100, MinWriteShare = 0.25, HorizonS = 400 };

    private static Outcome Unfinished =>
        Quiet with { Ended = Ending.Stalled, Path = RecoveryPath.None, Reason = Cause.Horizon, Explicit = false, EndS = 400 };

    private static IEnumerable<GoldenTrial> Sizes =>
    [
        Trial("reserves to break-even", Lean, [_down], Dropped(1180)),
        Trial("reserves for the whole volume", Lean with { ChangedFraction = 0.25 }, [_down], Dropped(1180)),
        Trial("reserves 7/8 of wal_slow_bytes", Lean with { WalSlowBytes = 800 }, [_down], Dropped(700)),
        Trial("reserves the device", Lean with { WalCapacityBytes = 600 }, [_down], Dropped(600)),
        Trial("reserves for a streamed copy", Lean with { RebuildTail = RebuildTail.Streamed }, [_down], Dropped((30 - 10) * 36)),

        // Pacing would hold back 5 of the 10 writes a second, unless all must be admitted.
        Trial("reserves for a paced replay", Lean with { CatchupRatePerS = 10 }, [_down], Dropped(100 + ((10 + 5) * 36))),
        Trial("reserves without pacing", Lean with { CatchupRatePerS = 10, MinWriteShare = 1 }, [_down], Dropped(100 + (10 * 36))),

        // The burst counts for nothing, even though the link breaks during it. Nor does the later change of catchup_rate.
        Trial("reserves once, for the usual rate", Lean with { RebuildTail = RebuildTail.Streamed },
            [new(100, FaultKind.WriteRate, 0, 12), _down, new(100, FaultKind.WriteRate, 0, 10), new(150, FaultKind.CatchupRate, 0, 60)],
            Dropped(720) with { Events = 6 }),

        // With 10 entries less always kept, there is a reservation, and it adds up to 10 entries for 1 s.
        Trial("break-even at what is always kept", Lean with { RetentionBytes = 1180 }, [_down],
            Unfinished with { Events = 2, WalPeakBytes = 1180, WalPinnedByteS = 1080 * 400 }),
        Trial("break-even above what is always kept", Lean with { RetentionBytes = 1170 }, [_down],
            Unfinished with { Events = 3, WalPeakBytes = 1180, WalPinnedByteS = (1070 * 400) + 5 }),
    ];

    /// <summary>The tail moves back to a replica that is 1,170 behind, and the pin is dropped 1 s later.</summary>
    private static IEnumerable<GoldenTrial> StartsLagging =>
    [
        Trial("starts within break-even", Lean with { HorizonS = 5 }, [new(0, FaultKind.StartsLagging, 1, 1170)],
            Unfinished with { BacklogEntries = 1170, Events = 2, WalPeakBytes = 1180, WalPinnedByteS = 1075, EndS = 5 }),
        Trial("starts at break-even", Lean with { HorizonS = 5 }, [new(0, FaultKind.StartsLagging, 1, 1180)],
            Unfinished with { BacklogEntries = 1180, Events = 1, WalPeakBytes = 100, EndS = 5 }),
    ];

    /// <summary>
    /// Handshake 129 with a gap of 300, which reservation_bytes would not allow. 260 ÷ 20 = 13 s, barrier 146, InSync 151. Best counts on
    /// the reservation: 140 ÷ 20 + 4. Pinned beyond 100: up to 200 in 20 s, and down in 10 s.
    /// </summary>
    private static GoldenTrial CatchUp => Trial("replays what is reserved", Lean with { ReservationBytes = 0 }, LinkOutage(117), Quiet with
    {
        Path = RecoveryPath.Catchup,
        BacklogEntries = 180,
        RecoveryS = 151 - 117,
        HoldS = 5,
        WorstRecoveryS = 34,
        BestRecoveryS = 11,
        Catchups = 1,
        Reconnects = 1,
        Events = 8,
        CatchupTimeS = 146 - 129,
        WalPeakBytes = 300,
        WalPinnedByteS = 2000 + 1000,
        TransferredBytes = 30 * 13,
        EndS = 151,
    });

    /// <summary>That catch-up is cut off at 134, 200 behind. The new reservation grows to 1,180 in 98 s.</summary>
    private static GoldenTrial CutOff => Trial(
        "reserves after a cut",
        Lean,
        [.. LinkOutage(117), new(134, FaultKind.LinkDown, 1)],
        Unfinished with
        {
            Path = RecoveryPath.Catchup,
            BacklogEntries = 180,
            BestRecoveryS = 11,
            Catchups = 1,
            Reconnects = 1,
            Events = 7,
            CatchupTimeS = 5,
            WalPeakBytes = 1180,
            WalPinnedByteS = 2000 + (5 * (200 + 100) / 2) + (98 * (100 + 1080) / 2),
            TransferredBytes = 30 * 5,
        });

    /// <summary>The mark is 1,060, beyond the position of 990. So the handshake at 129 ends in NeedsRebuild, and the pin with it.</summary>
    private static GoldenTrial PayloadsLost => Trial(
        "reserves no payloads",
        Lean with { ExtentFraction = 0.5, HorizonS = 132 },
        [_down, new(116, FaultKind.PayloadLoss), new(117, FaultKind.LinkUp, 1)],
        Unfinished with
        {
            Reason = Cause.WaitingControlPlane,
            BacklogEntries = 180,
            BestRecoveryS = 11,
            Reconnects = 1,
            Events = 6,
            WalPeakBytes = 300,
            WalPinnedByteS = 2000,
            EndS = 132,
        });

    /// <summary>Pinned beyond 100: up to 210 in 21 s until the primary crashes, then 210 until the failover at 150.</summary>
    private static GoldenTrial Promotion => Trial(
        "promotion ends a reservation",
        Lean with { Replicas = 2, LeaseTimeoutS = 20, HorizonS = 152 },
        [_down, new(130, FaultKind.Crash, 0)],
        Unfinished with { Promotions = 1, UnavailableS = 20, Events = 4, WalPeakBytes = 310, WalPinnedByteS = 2205 + 4200, EndS = 152 });

    /// <summary>The primary resumes at 142 from 1,280. The pin at 990 stays: 190 beyond 100 then, and 290 at the horizon.</summary>
    private static GoldenTrial RestartInPlace => Trial(
        "reservation outlasts a restart",
        Lean with { LeaseTimeoutS = 20, HorizonS = 152 },
        [_down, new(130, FaultKind.Crash, 0), new(140, FaultKind.RestartSameAddress, 0)],
        Unfinished with { UnavailableS = 12, Events = 5, WalPeakBytes = 390, WalPinnedByteS = 2205 + (210 * 12) + 2400, EndS = 152 });

    /// <summary>Probe 125, handshake 129 with a gap of 320. 280 ÷ 20 = 14 s, barrier 147, InSync 152. Best: 160 ÷ 20 + 4.</summary>
    private static GoldenTrial SameAddress => Trial("found at the same address", Base, Restart(FaultKind.RestartSameAddress), Quiet with
    {
        Path = RecoveryPath.Catchup,
        BacklogEntries = 200,
        RecoveryS = 152 - 117,
        HoldS = 5,
        WorstRecoveryS = 35,
        BestRecoveryS = 12,
        Catchups = 1,
        Reconnects = 1,
        Events = 9,
        CatchupTimeS = 147 - 129,
        WalPeakBytes = 1000,
        WalPinnedByteS = 900 * 152,
        TransferredBytes = 30 * 14,
        EndS = 152,
    });

    private static GoldenTrial NewAddress => Trial(
        "not found at a new address",
        Base with { HorizonS = 190 },
        Restart(FaultKind.RestartNewAddress),
        Unfinished with
        {
            Reason = Cause.WaitingControlPlane,
            BacklogEntries = 200,
            BestRecoveryS = 12,
            Events = 4,
            WalPeakBytes = 1000,
            WalPinnedByteS = 900 * 190,
            EndS = 190,
        });

    private static GoldenTrial Trial(string name, ScenarioParameters p, Fault[] timeline, Outcome expected) =>
        new($"{name} V22", ProtocolVersion.V22, p, timeline, expected);

    private static Fault[] Restart(FaultKind kind) =>
        [new(90, FaultKind.ControlPlaneDown), new(100, FaultKind.Crash, 1), new(117, kind, 1)];

    /// <summary>The replica never returns. What is kept beyond 100 grows by 10/s until the reservation is used up: a triangle.</summary>
    private static Outcome Dropped(double size) =>
        Unfinished with { Events = 3, WalPeakBytes = size, WalPinnedByteS = (size - 100) * (size - 100) / 10 / 2 };
}
