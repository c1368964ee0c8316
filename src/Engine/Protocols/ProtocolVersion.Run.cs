namespace WalSweep.Engine;

// Compiles the simulator for each version.
public abstract partial class ProtocolVersion
{
    /// <summary>
    /// Runs a trial without an observer. This is the only virtual call of a trial; inside, every decision is compiled
    /// for the version and the scope, which must cover the scenario. The scenario is not checked here: a sweep validates
    /// its space once.
    /// </summary>
    internal abstract void Run(in Scenario scenario, Scope scope, ref TrialState state);

    /// <summary>Runs a trial with an observer.</summary>
    internal abstract void Run<TObserver>(in Scenario scenario, ref TrialState state, scoped ref TObserver observer)
        where TObserver : struct, ITrialObserver;

    /// <summary>Begins a <see cref="PausingTrial"/>.</summary>
    internal abstract void Start(in ScenarioParameters parameters, ref TrialState state);

    /// <summary>Runs a <see cref="PausingTrial"/> until its next pause.</summary>
    internal abstract void Continue(ReadOnlySpan<Fault> faults, ref TrialState state);

    private sealed class Of<TProtocol>(string name, string label, ProtocolVersion? comparedWith = null)
        : ProtocolVersion(name, label, comparedWith)
        where TProtocol : struct, IProtocol
    {
        public override RetentionRule Retention => TProtocol.Retention;

        public override bool CatchesUpInRounds
        {
            get
            {
                // The policy itself is asked, about a catch-up that has just begun.
                var limits = new ScenarioParameters
                {
                    MaxRounds = 1,
                    NoProgressRounds = 1,
                    MaxSessions = 1,
                    MaxCatchupEntries = double.PositiveInfinity,
                    MaxCatchupTimeS = double.PositiveInfinity,
                };
                var view = new ReplayView(ref limits)
                {
                    AfterRebuild = false,
                    EarlierSessions = 0,
                    Rounds = 0,
                    FruitlessRounds = 0,
                    RemainderEntries = 2,
                    BarrierEntries = 1,
                    NextRoundEntries = 2,
                    ReplayedEntries = 0,
                    ElapsedS = 0,
                    AdmittedRatePerS = 1,
                    ReplayRatePerS = 2,
                };
                return TProtocol.CatchupConvergencePolicy(in view).Step == ReplayStep.Round;
            }
        }

        internal override void Run(in Scenario scenario, Scope scope, ref TrialState state)
        {
            switch (scope)
            {
                case Scope.OneFaultyReplica:
                    Simulator<TProtocol, OneFaultyReplicaScope, NoObserver>.Run(in scenario, ref state);
                    break;
                case Scope.TwoReplicas:
                    Simulator<TProtocol, TwoReplicasScope, NoObserver>.Run(in scenario, ref state);
                    break;
                default:
                    Simulator<TProtocol, FullScope, NoObserver>.Run(in scenario, ref state);
                    break;
            }
        }

        internal override void Start(in ScenarioParameters parameters, ref TrialState state) =>
            Simulator<TProtocol, PausingScope, NoObserver>.Start(in parameters, ref state);

        internal override void Continue(ReadOnlySpan<Fault> faults, ref TrialState state) =>
            Simulator<TProtocol, PausingScope, NoObserver>.Continue(faults, ref state);

        internal override void Run<TObserver>(in Scenario scenario, ref TrialState state, scoped ref TObserver observer) =>
            Simulator<TProtocol, FullScope, TObserver>.Run(in scenario, ref state, ref observer);
    }
}
