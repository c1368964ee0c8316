using WalSweep.Analysis.Counting;

namespace WalSweep.Questions.Alternatives;

/// <summary>
/// Puts a row's commonest reason into words. Three stored reasons each cover two causes, which different settings cure. Rows do not
/// say which it was, so the first scenarios run again.
/// </summary>
internal static class StatedReason
{
    /// <summary>Enough trials with the reason to know which of its causes is the usual one.</summary>
    private const int _mostCases = 400;

    public static string Of(SweepConfig config, ProtocolVersion version, Cause? reason, int scenarios, CancellationToken stop)
    {
        bool IsUsually(Func<Watch, bool> hasCause) =>
            config.CanRepeat(version) && HoldsInMost(config.CreateSource(version), version, reason, scenarios, hasCause, stop);
        return reason switch
        {
            null => "",

            // The reason is that of the first recovery. If that one caught up, a later one went wrong.
            Cause.Recovered => "a later recovery went wrong",
            Cause.NotRetained when version.ReservesToBreakEven && IsUsually(watch => watch.ChoseCopy == true) =>
                CauseWords.Briefly(Cause.CopyingFaster),
            Cause.ReservationRefused when IsUsually(watch => watch.CopyExceedsDevice) => "the copy's WAL does not fit the device",
            Cause.StaleAddress when IsUsually(watch => watch.DecidingCause == Cause.NotRetained) => CauseWords.Briefly(Cause.NotRetained),
            _ => CauseWords.Briefly(reason.Value),
        };
    }

    private static bool HoldsInMost(
        ScenarioSource source, ProtocolVersion version, Cause? reason, int scenarios, Func<Watch, bool> hasCause, CancellationToken stop)
    {
        var (drawn, state) = (new ScenarioBuffer(source), default(TrialState));
        var (cases, withCause, events) = (0, 0, 0L);
        var most = Math.Min(scenarios, WorkBudget.Scenarios);
        for (var index = 0; index < most && cases < _mostCases && events < WorkBudget.Events; index++)
        {
            stop.ThrowIfCancellationRequested();
            drawn.Draw(index);
            var scenario = drawn.Scenario;
            var watch = default(Watch);
            var outcome = Simulation.Run(version.Base, in scenario, ref state, ref watch);
            events += outcome.Events;
            if (outcome.Reason == reason)
            {
                cases++;
                watch.DecidingCause = DecidingCause.Of(version, in scenario, outcome.Reason).Cause;
                withCause += hasCause(watch) ? 1 : 0;
            }
        }

        return withCause > cases - withCause;
    }

    private struct Watch : ITrialObserver
    {
        /// <summary>A bit for each node whose reservation ends at the break-even, before the device limits it.</summary>
        private int _endsAtBreakEven;

        /// <summary>A bit for each node whose reservation has ended there.</summary>
        private int _dropped;

        /// <summary>Whether the WAL for the first gap that was not retained had been dropped on purpose; null without such a gap.</summary>
        public bool? ChoseCopy { get; private set; }

        /// <summary>Whether the latest copy was refused, and would have needed more WAL than the device holds.</summary>
        public bool CopyExceedsDevice { get; private set; }

        /// <summary>It is set after the trial.</summary>
        public Cause DecidingCause { get; set; }

        public void OnAbsence(in TrialState state, int node, in AbsenceView view, double reservedEntries)
        {
            var roomEntries = Math.Min(reservedEntries, state.CapacityEntries);
            var isBreakEvenFirst = ProtocolV2Recommended.WorthKeepingEntries(in view) < roomEntries;
            _endsAtBreakEven = isBreakEvenFirst ? _endsAtBreakEven | (1 << node) : _endsAtBreakEven & ~(1 << node);
        }

        public void OnEvent(in TrialState state, in ScenarioParameters parameters, EventKind kind, int node, Fault fault) =>
            _dropped |= kind == EventKind.PinLimit ? _endsAtBreakEven & (1 << node) : 0;

        public void OnGap(in TrialState state, int node, in GapView view, GapVerdict verdict)
        {
            if (verdict is { Recoverable: false, Cause: Cause.NotRetained })
            {
                ChoseCopy ??= (_dropped & (1 << node)) != 0;
            }
        }

        public void OnRebuild(in TrialState state, int node, in RebuildView view, RebuildVerdict verdict) =>
            CopyExceedsDevice = !verdict.Granted && !view.IsStreamed && view.TailEntries > state.CapacityEntries;
    }
}
