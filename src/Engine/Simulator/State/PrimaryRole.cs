using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>
/// Whether the primary serves, and its lease with the control plane (spec/model.md §12 and §23). Every pause in serving is timed. A
/// fence ends with a crash, or when the control plane renews the lease.
/// </summary>
internal struct PrimaryRole
{
    private double _unservedSinceS;

    public bool Serves { get; private set; }

    /// <summary>Whether it has stopped itself, because its lease ran out.</summary>
    public bool IsFenced { get; private set; }

    /// <summary>Whether too few replicas have joined the epoch for it to serve.</summary>
    public bool EpochIsNew { get; private set; }

    /// <summary>Whether the primary runs, and waits for those replicas.</summary>
    public bool IsEstablishing { get; private set; }

    /// <summary>Whether any failover has found nobody to promote.</summary>
    public bool FoundNobody { get; private set; }

    /// <summary>When the control plane stopped hearing the primary; +∞ while it hears it.</summary>
    public double LostSinceS { get; private set; }

    public double HeardSinceS { get; private set; }

    /// <summary>When the lease ceased to be renewed; +∞ while it is. It is never after <see cref="LostSinceS"/>.</summary>
    public double UnrenewedSinceS { get; private set; }

    /// <summary>While the primary is lost: the earliest time for a failover; +∞ if another try would find nobody again.</summary>
    public double AskFromS { get; private set; }

    public readonly bool IsLost => LostSinceS < double.PositiveInfinity;

    public readonly bool IsRenewed => UnrenewedSinceS == double.PositiveInfinity;

    /// <summary>Whether the primary has begun its term and has not crashed since. It may still be fenced, or wait for replicas.</summary>
    public readonly bool Runs => Serves || IsFenced || IsEstablishing;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Begin()
    {
        Serves = true;
        IsFenced = EpochIsNew = IsEstablishing = FoundNobody = false;
        (LostSinceS, HeardSinceS) = (double.PositiveInfinity, double.NegativeInfinity);
        UnrenewedSinceS = double.PositiveInfinity;
    }

    /// <summary>The length of the present pause in serving; 0 if there is none.</summary>
    public readonly double UnservedForS(double nowS) => Serves ? 0 : nowS - _unservedSinceS;

    /// <returns>The length of the pause that ends.</returns>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public double Serve(double nowS)
    {
        var pauseS = UnservedForS(nowS);
        Serves = true;
        return pauseS;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Pause(double nowS) => (_unservedSinceS, Serves) = (Serves ? nowS : _unservedSinceS, false);

    /// <summary>The lease has run out. The caller must also <see cref="Pause"/> it, as for a crash.</summary>
    public void Fence() => IsFenced = true;

    /// <summary>The process has ended. An epoch that was not established stays so.</summary>
    public void Crash() => IsFenced = IsEstablishing = false;

    public void LoseContact(double nowS)
    {
        (LostSinceS, AskFromS) = (nowS, double.NegativeInfinity);
        StopRenewing(nowS);
    }

    /// <summary>The control plane hears the primary again, or has promoted another node.</summary>
    public void RegainContact(double nowS) => (LostSinceS, HeardSinceS) = (double.PositiveInfinity, nowS);

    public void StopRenewing(double nowS) => UnrenewedSinceS = Branchless.Min(UnrenewedSinceS, nowS);

    public void RenewLease() => (UnrenewedSinceS, IsFenced) = (double.PositiveInfinity, false);

    public void NoteNoCandidate() => (FoundNobody, AskFromS) = (true, double.PositiveInfinity);

    /// <summary>After a node's fault, a failover that found nobody is worth another try.</summary>
    /// <returns>Whether one was waiting for that.</returns>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool TryAskAgain(double nowS)
    {
        var waits = IsLost && AskFromS == double.PositiveInfinity;
        AskFromS = waits ? nowS : AskFromS;
        return waits;
    }

    /// <summary>A term begins. It waits for replicas if its epoch needs them, or if an earlier term of that epoch still did.</summary>
    /// <returns>Whether it waits.</returns>
    public bool TryWaitForReplicas(bool epochNeedsThem, double nowS)
    {
        EpochIsNew |= epochNeedsThem;
        if (EpochIsNew)
        {
            Pause(nowS);
            IsEstablishing = true;
        }

        return EpochIsNew;
    }

    public void Establish() => EpochIsNew = IsEstablishing = false;
}
