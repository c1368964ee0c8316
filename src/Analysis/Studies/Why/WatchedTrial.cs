namespace WalSweep.Analysis.Why;

/// <summary>A trial's outcome, with observations made while it ran.</summary>
/// <param name="Record">What the measures read.</param>
/// <param name="LagS">
/// How long any replica was reachable but behind; +∞ if one never recovered. Unlike <see cref="Outcome.RecoveryS"/>, it excludes
/// PromotionHold and a second outage that begins during it.
/// </param>
/// <param name="GaveUp">Why the first replica was marked for a rebuild; null if none was.</param>
internal readonly record struct WatchedTrial(TrialRecord Record, double LagS, Cause? GaveUp)
{
    public Outcome Outcome => Record.Outcome;

    /// <summary>Why a copy was last refused; null if none was.</summary>
    private Cause? Refusal { get; init; }

    /// <summary>Whether the protocol itself held writes back.</summary>
    public bool IsPaced { get; private init; }

    public bool IsRecovered => Record.OutcomeKind != OutcomeKind.NotRecovered;

    /// <summary>Identifies the cause: why the catch-up was given up, and why the trial did not complete.</summary>
    public (Cause? GaveUp, Cause? Stuck) Causes => (GaveUp, IsRecovered ? null : StuckBy);

    /// <summary>The outcome's reason is that of the first recovery, but a later one may be stuck.</summary>
    private Cause? StuckBy =>
        Outcome.Ended == Ending.Failed ? Cause.RebuildAttempts : double.IsNaN(Outcome.RecoveryS) ? Outcome.Reason : Refusal;

    public static WatchedTrial Run(ProtocolVersion version, in Scenario scenario, ref TrialState state)
    {
        var watch = default(Watch);
        Simulation.Run(version, in scenario, ref state, ref watch);

        // A shrunk example has no weather, so its faults must tell whether the primary fails.
        var weather = new WeatherSummary { PrimaryLosses = watch.LosesPrimary ? 1 : 0 };
        var trial = new WatchedTrial(new(in state, in weather, scenario.Timeline), watch.LagS, watch.GaveUp)
        {
            Refusal = watch.Refusal,
            IsPaced = watch.IsPaced,
        };
        return trial.IsRecovered ? trial : trial with { LagS = double.PositiveInfinity };
    }

    private struct Watch : ITrialObserver
    {
        /// <summary>A bit for each node.</summary>
        private int _behind, _withoutLink, _crashed, _slow;
        private double _sinceS;

        public double LagS { get; private set; }

        public Cause? GaveUp { get; private set; }

        public Cause? Refusal { get; private set; }

        public bool IsPaced { get; private set; }

        public bool LosesPrimary { get; private set; }

        public void OnRebuild(in TrialState state, int node, in RebuildView view, RebuildVerdict verdict) =>
            Refusal = verdict.Granted ? Refusal : verdict.Cause;

        public void OnTransition(in TrialState state, int node, ReplicaState from, ReplicaState to, Cause cause)
        {
            Advance(state.NowS);
            Set(ref _behind, node, to is not (ReplicaState.InSync or ReplicaState.PromotionHold or ReplicaState.Primary));
            GaveUp ??= to is ReplicaState.NeedsRebuild or ReplicaState.Degraded ? cause : null;
        }

        public void OnEvent(in TrialState state, in ScenarioParameters parameters, EventKind kind, int node, Fault fault)
        {
            IsPaced |= state.IsPaced;
            if (kind != EventKind.Fault)
            {
                return;
            }

            Advance(state.NowS);
            LosesPrimary |= fault.NamesNode && fault.Node == 0;
            switch (fault.Kind)
            {
                case FaultKind.LinkDown or FaultKind.LinkUp:
                    Set(ref _withoutLink, fault.Node, fault.Kind == FaultKind.LinkDown);
                    break;
                case FaultKind.Crash or FaultKind.DiskLoss or FaultKind.RestartSameAddress or FaultKind.RestartNewAddress:
                    Set(ref _crashed, fault.Node, fault.Kind is FaultKind.Crash or FaultKind.DiskLoss);
                    break;
                case FaultKind.SpikeStart or FaultKind.SpikeEnd:
                    Set(ref _slow, fault.Node, fault.Kind == FaultKind.SpikeStart && 2 * fault.Value > parameters.BarrierTimeoutS);
                    break;
                default:
                    break;
            }
        }

        private static void Set(ref int nodes, int node, bool isSet) => nodes = isSet ? nodes | (1 << node) : nodes & ~(1 << node);

        private void Advance(double nowS)
        {
            LagS += (_behind & ~(_withoutLink | _crashed | _slow)) == 0 ? 0 : nowS - _sinceS;
            _sinceS = nowS;
        }
    }
}
