namespace WalSweep.Tests.Engine.Naive;

/// <summary>The primary's view of another node. It exists for as long as that node is not the primary.</summary>
internal sealed class Replica(Node node)
{
    public Node Node { get; } = node;

    public ReplicaState State { get; set; } = ReplicaState.InSync;

    public long StateSince { get; set; }

    /// <summary>Whether the address the recovering side uses is right.</summary>
    public bool Known { get; set; } = true;

    /// <summary>Whether every restart since its address was last known was too quick for the control plane to notice.</summary>
    public bool RestartUnnoticed { get; set; }

    /// <summary>Whether it has restarted at a new address since it was last known.</summary>
    public bool Moved { get; set; }

    /// <summary>When link and process were last both up again.</summary>
    public long UpSince { get; set; } = -Grid.Never;

    public long ReachableSince { get; set; } = -Grid.Never;

    /// <summary>Whether it will leave InSync as soon as the trial begins.</summary>
    public bool StartsOutOfSync { get; set; }

    // The live session and its end.

    /// <summary>Whether the primary streams to it.</summary>
    public bool Live { get; set; } = true;

    public long StreamEnded { get; set; } = -Grid.Never;

    /// <summary>Where it is when it is not live: durable position, base of a rebuild, or replayed position.</summary>
    public double Position { get; set; }

    /// <summary>It misses what the primary has written from here on; minus infinity: nobody knows what it misses.</summary>
    public double MissesFrom { get; set; } = double.NegativeInfinity;

    public double AcknowledgedFrozen { get; set; }

    /// <summary>The head of the primary that streamed to it last.</summary>
    public Volume? StreamedFrom { get; set; }

    /// <summary>
    /// The last entry on its disk when that session began; what came before it, or from a stale primary since, is durable for sure.
    /// </summary>
    public double HeldWhenSessionBegan { get; set; } = double.NegativeInfinity;

    public long LinkBrokeAt { get; set; } = -Grid.Never;

    /// <summary>The next moment to look at for the first thing sent that is not acknowledged; never: nothing is overdue.</summary>
    public long OverdueLookFrom { get; set; } = Grid.Never;

    /// <summary>The end of the spike at or before this tick withdraws what its start made overdue.</summary>
    public long WithdrawUntil { get; set; } = -Grid.Never;

    // The episode.
    public bool InEpisode { get; set; }

    public long Anchor { get; set; }

    public double Sessions { get; set; }

    public double Attempts { get; set; }

    public double StaleRetries { get; set; }

    public long LastSessionEnd { get; set; } = -Grid.Never;

    // The session: a handshake, a replay, a copy or a final barrier.
    public long HandshakeEnds { get; set; } = Grid.Never;

    public bool Replaying { get; set; }

    public long BarrierEnds { get; set; } = Grid.Never;

    public long BarrierSentAt { get; set; }

    public bool BarrierFails { get; set; }

    public double Target { get; set; }

    public double Rounds { get; set; }

    public double RoundEntries { get; set; }

    public double RoundsWithoutProgress { get; set; }

    /// <summary>What held when it was last asked whether to go on.</summary>
    public (double Unpaced, double Replay, bool CopyCanStart, bool Needed, bool KnowsReplayRate, bool KnowsCopyRate) AskedAt { get; set; }

    public bool WasCommittingWhenAsked { get; set; }

    /// <summary>The tick at which its replay is given up, unless it is asked again.</summary>
    public double Deadline { get; set; } = double.PositiveInfinity;

    /// <summary>The write limit of its copy or replay, in entries per tick.</summary>
    public double WriteLimit { get; set; } = double.PositiveInfinity;

    /// <summary>How long writes have been at least as fast as this replay.</summary>
    public long FruitlessTicks { get; set; }

    public long SessionStart { get; set; }

    public double SessionStartPosition { get; set; }

    /// <summary>In a session or a rebuild, until it has ended; what is replayed may turn out hollow.</summary>
    public bool Replenishing { get; set; }

    /// <summary>Where the hollow stretch of the session begins, or null.</summary>
    public double? HollowBegins { get; set; }

    public bool Copying { get; set; }

    /// <summary>Whether the base that is being copied was newer than it claimed.</summary>
    public bool BaseIsNewer { get; set; }

    public double HeadAtCopyStart { get; set; }

    public double CopiedBytes { get; set; }

    /// <summary>On a shared link, the progress of a copy can fall back from this.</summary>
    public double MostCopiedBytes { get; set; }

    public double BytesToCopy { get; set; }

    public long HoldStart { get; set; }

    public long HoldEnds { get; set; } = Grid.Never;

    // Pins, reservations, rebuild orders.
    public bool HasPin { get; set; }

    /// <summary>Where its pin lies while it is live: what it had made durable when it last synced.</summary>
    public double SyncedUpTo { get; set; }

    /// <summary>The size of its reservation while it has no session.</summary>
    public double Reserved { get; set; }

    /// <summary>What decided that size, for the test of what is covered.</summary>
    public string ReservedUpTo { get; set; } = "";

    /// <summary>The limit of that reservation while a copy could be ordered.</summary>
    public double SecondLimit { get; set; } = double.PositiveInfinity;

    public long PinExpires { get; set; } = Grid.Never;

    public bool DiskValid { get; set; } = true;

    public long NotBefore { get; set; }

    public long RegisteredAt { get; set; } = -Grid.Never;

    public bool LastOrderRefused { get; set; }

    public long RefusedAt { get; set; }

    /// <summary>When a refused order is asked for again: not before the offered rate, or the base at hand, has changed.</summary>
    public long AskAgainAt { get; set; } = -Grid.Never;

    /// <summary>What is measured of the episode under way.</summary>
    public Recovery? Recovery { get; set; }

    /// <summary>The measurements for the episode that begins if an earlier fault makes the replica leave InSync.</summary>
    public Recovery? NextRecovery { get; set; }

    /// <summary>Where its content leaves the primary's, as found after the last event.</summary>
    public double AgreesUpTo { get; set; } = double.PositiveInfinity;

    public bool Rebuilds => State is ReplicaState.Rebuilding or ReplicaState.CatchUpAfterRebuild;

    public void EndSession()
    {
        HandshakeEnds = Grid.Never;
        BarrierEnds = Grid.Never;
        Replaying = false;
        Copying = false;
    }
}
