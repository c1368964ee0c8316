using System.Runtime.CompilerServices;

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

    /// <summary>Begins one for a <see cref="SequenceSearch"/>. It takes only a search's faults, and may skip the measures.</summary>
    internal void StartSearched(in ScenarioParameters parameters, ref TrialState state)
    {
        Start(in parameters, ref state);
        state.HasSearchScope = Scopes.Of(new Scenario(in parameters, [])) != Scope.Full;
    }

    /// <summary>Runs a <see cref="PausingTrial"/> until its next pause.</summary>
    internal abstract void Continue(ReadOnlySpan<Fault> faults, ref TrialState state);

    /// <summary>A version that follows a mix of rules. Making one compiles nothing.</summary>
    internal static ProtocolVersion Mix(string name, string label, RuleSet rules, ProtocolVersion? comparedWith = null) =>
        new Simulated<MixedRules>(name, label, comparedWith, new(rules), rules);

    /// <summary>A mix of any choices, even ones that no rule lists. It has no <see cref="Rules"/>.</summary>
    internal static ProtocolVersion MixOf(string name, string label, Func<Rule, Choice> choiceOf) =>
        new Simulated<MixedRules>(name, label, comparedWith: null, new(choiceOf), ruleSet: null);

    /// <summary>The fastest version with these rules: a compiled one if there is one, and otherwise a mix.</summary>
    internal static ProtocolVersion WithRules(string name, string label, RuleSet rules, ProtocolVersion? comparedWith = null) =>
        rules == AmendedRules.List
            ? new Simulated<AmendedRules>(name, label, comparedWith, default, rules)
            : All.FirstOrDefault(version => version.Rules == rules) ?? Mix(name, label, rules, comparedWith);

    private static Simulated<Compiled<TProtocol>> Of<TProtocol>(
        string name, string label, string? rules, ProtocolVersion? comparedWith = null)
        where TProtocol : struct, IProtocol => new(name, label, comparedWith, default, rules is { } version ? RuleSet.Of(version) : null);

    /// <summary>Asks the policy itself, about a catch-up that has just begun.</summary>
    private static bool BeginsWithRound(IRules rules)
    {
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
        return rules.CatchupConvergencePolicy(in view).Step == ReplayStep.Round;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void RunIn<TRules>(Scope scope, in Scenario scenario, ref TrialState state)
        where TRules : struct, IRules
    {
        switch (scope)
        {
            case Scope.OneFaultyReplica:
                Simulator<TRules, OneFaultyReplicaScope, NoObserver>.Run(in scenario, ref state);
                break;
            case Scope.TwoReplicas:
                Simulator<TRules, TwoReplicasScope, NoObserver>.Run(in scenario, ref state);
                break;
            case Scope.Failover:
                Simulator<TRules, FailoverScope, NoObserver>.Run(in scenario, ref state);
                break;
            case Scope.Judged:
                Simulator<TRules, JudgedScope, NoObserver>.Run(in scenario, ref state);
                return;
        }

        // Only the full scope measures the WAL in flight. That seldom makes the peak, so it is cheapest to run those trials again.
        if (scope == Scope.Full
            || state.InFlight.MostEntries(in scenario.Parameters) * scenario.Parameters.EntryBytes > state.Outcome.WalPeakBytes)
        {
            Simulator<TRules, FullScope, NoObserver>.Run(in scenario, ref state);
        }
    }

    private static void Continue<TRules>(ReadOnlySpan<Fault> faults, ref TrialState state)
        where TRules : struct, IRules
    {
        if (state.HasSearchScope)
        {
            Simulator<TRules, SearchScope, NoObserver>.Continue(faults, ref state);
        }
        else
        {
            Simulator<TRules, PausingScope, NoObserver>.Continue(faults, ref state);
        }
    }

    /// <summary>The simulator is compiled once for each type of rules: once for each version, and once for all mixes.</summary>
    private sealed class Simulated<TRules>(string name, string label, ProtocolVersion? comparedWith, TRules rules, RuleSet? ruleSet)
        : ProtocolVersion(name, label, comparedWith)
        where TRules : struct, IRules
    {
        private readonly MixedRules _mix = rules is MixedRules mix ? mix : default;

        public override RetentionRule Retention => rules.Retention;

        internal override RuleSet? Rules => ruleSet;

        public override bool CatchesUpInRounds => BeginsWithRound(rules);

        internal override bool ReservesToBreakEven => rules.ReservesToBreakEven;
        internal override bool ReplaysToBreakEven => rules.ReplaysToBreakEven;

        internal override bool StreamsByDefault => rules.StreamsByDefault;

        internal override bool PacesWrites => rules.PacesWrites;

        internal override bool CopiesLive => rules.CopiesLive;

        internal override bool LimitsRebuilds => Retention >= RetentionRule.WindowAndReservations && rules.LimitsRebuildReservations;

        internal override bool? HasFastControlPlane => rules.OrdersRebuilds == RebuildOrders.Orchestrator
            || rules.RestartRejoinPolicy(new(NewAddress: true)) is RejoinRoute.Registration or RejoinRoute.RegistrationOrProbe;

        internal override double CopiesInS(in ReplayView view) => rules.CopiesInS(in view);

        internal override void Run(in Scenario scenario, Scope scope, ref TrialState state)
        {
            Prepare(ref state);
            RunIn<TRules>(scope, in scenario, ref state);
        }

        internal override void Start(in ScenarioParameters parameters, ref TrialState state)
        {
            Prepare(ref state);
            Simulator<TRules, PausingScope, NoObserver>.Start(in parameters, ref state);
        }

        internal override void Continue(ReadOnlySpan<Fault> faults, ref TrialState state) => Continue<TRules>(faults, ref state);

        internal override void Run<TObserver>(in Scenario scenario, ref TrialState state, scoped ref TObserver observer)
        {
            Prepare(ref state);
            Simulator<TRules, FullScope, TObserver>.Run(in scenario, ref state, ref observer);
        }

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        private void Prepare(ref TrialState state)
        {
            if (typeof(TRules) == typeof(MixedRules))
            {
                state.Mix = _mix;
            }
        }
    }
}
