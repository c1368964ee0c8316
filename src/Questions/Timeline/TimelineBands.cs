using WalSweep.Sweep.Replay;

namespace WalSweep.Questions.Timeline;

/// <summary>Builds a timeline's lanes: each node's state over time, and its outages.</summary>
internal static class TimelineBands
{
    internal static IReadOnlyList<TimelineLane> Lanes(ReplaySource source, TrialTrace trace, TimelineNotes notes)
    {
        List<TimelineLane> lanes = [.. trace.End.Nodes.Select(node => NodeLane(source, trace, node.Node, notes))];
        if (trace.Events.Any(IsOfControlPlane))
        {
            lanes.Add(ControlPlaneLane(trace, notes));
        }

        return lanes;
    }

    private static TimelineLane NodeLane(ReplaySource source, TrialTrace trace, int node, TimelineNotes notes)
    {
        // Epochs are shown only if there is more than one term.
        var namesEpochs = trace.End.Primary.Term > 0;
        var ratePerS = source.Parameters.WriteRatePerS;
        var bands = new BandList(node == 0 ? Writing(WhoOf(0, namesEpochs), ratePerS) : In(ReplicaState.InSync));
        foreach (var after in trace.Events.Select(one => one.After).Append(trace.End))
        {
            bands.Change(after.TimeS, TextOf(after, node, namesEpochs));
        }

        return new(TimelineWords.NameOf(node), bands.To(trace.End.TimeS), Outages(trace, node), notes.MarksOf(node));
    }

    private static BandText TextOf(TraceState state, int node, bool namesEpochs)
    {
        var (one, primary) = (state.Nodes[node], state.Primary);
        if (one.Stale is { } stale)
        {
            var label = string.Create(CultureInfo.InvariantCulture, $"stale primary, epoch {stale.Epoch}: {Rate(stale.RatePerS)}");
            return new(TimelineBandKind.StalePrimary, label, "stale primary");
        }

        return primary.Node != node ? In(one.State)
            : primary.IsFenced ? new(TimelineBandKind.Unserved, "primary, fenced", "fenced")
            : primary.WaitsForReplicas ? new(TimelineBandKind.Unserved, "primary, waiting for replicas", "waiting")
            : !primary.IsServing ? new(TimelineBandKind.Unserved, "primary, stopped", "stopped")
            : state.IsBlocked ? HeldBack(WhoOf(primary.Epoch, namesEpochs), "writes blocked", "blocked")
            : !state.IsCommitting && state.OfferedPerS > 0 ? HeldBack(WhoOf(primary.Epoch, namesEpochs), "cannot commit", "no commits")
            : state.IsFull
                ? HeldBack(WhoOf(primary.Epoch, namesEpochs), $"device full, writes {NumberText.Rate(state.AdmittedPerS)}", "device full")
            : state.IsPaced == true ? Paced(WhoOf(primary.Epoch, namesEpochs), state)
            : Writing(WhoOf(primary.Epoch, namesEpochs), state.OfferedPerS > 0 ? state.AdmittedPerS : 0);
    }

    private static BandText In(ReplicaState state) => new(TimelineBandKind.Of(state), $"{state}", "");

    private static string WhoOf(int epoch, bool namesEpochs) =>
        namesEpochs ? string.Create(CultureInfo.InvariantCulture, $"primary, epoch {epoch}") : "primary";

    private static BandText Writing(string who, double ratePerS) => new(TimelineBandKind.Writes, $"{who}: {Rate(ratePerS)}", who);

    private static BandText HeldBack(string who, string how, string shorter) => new(TimelineBandKind.HeldBack, $"{who}: {how}", shorter);

    private static BandText Paced(string who, TraceState state) => new(
        TimelineBandKind.Paced, $"{who}: paced to {NumberText.Rate(state.AdmittedPerS)} of {NumberText.Rate(state.OfferedPerS)}", "paced");

    private static string Rate(double perS) => perS > 0 ? $"writes {NumberText.Rate(perS)}" : "no writes";

    internal static bool IsOfControlPlane(TraceEvent one) =>
        one.Kind == EventKind.Fault && one.Fault.Kind is FaultKind.ControlPlaneDown or FaultKind.ControlPlaneUp;

    private static TimelineLane ControlPlaneLane(TrialTrace trace, TimelineNotes notes)
    {
        var bands = new BandList(new(TimelineBandKind.Works, "works", ""));
        foreach (var one in trace.Events.Where(IsOfControlPlane))
        {
            bands.Change(one.After.TimeS, one.Fault.Kind == FaultKind.ControlPlaneDown
                ? new(TimelineBandKind.Down, "control plane down", "down")
                : new(TimelineBandKind.Works, "works", ""));
        }

        return new("control plane", bands.To(trace.End.TimeS), [], notes.MarksOf(TimelineNotes.ControlPlane));
    }

    /// <summary>The periods in which a node is down, isolated or slow, taken from the faults.</summary>
    private static IReadOnlyList<TimelineBand> Outages(TrialTrace trace, int node)
    {
        var bands = new BandList(null);
        var (linkUp, processUp, isolated, late, slow) = (true, true, false, false, false);
        foreach (var one in trace.Events.Where(one => one.Kind == EventKind.Fault && one.Node == node))
        {
            linkUp = one.Fault.Kind switch { FaultKind.LinkDown => false, FaultKind.LinkUp => true, _ => linkUp };
            processUp = one.Fault.Kind switch
            {
                FaultKind.Crash or FaultKind.DiskLoss => false,
                FaultKind.RestartSameAddress or FaultKind.RestartNewAddress => true,
                _ => processUp,
            };
            isolated = one.Fault.Kind switch { FaultKind.IsolationStart => true, FaultKind.IsolationEnd => false, _ => isolated };
            late = one.Fault.Kind switch { FaultKind.SpikeStart => true, FaultKind.SpikeEnd => false, _ => late };
            slow = one.Fault.Kind switch { FaultKind.SlowStart => true, FaultKind.SlowEnd => false, _ => slow };
            bands.Change(
                one.After.TimeS,
                !processUp ? new(TimelineBandKind.Down, "process down", "down")
                : !linkUp ? new(TimelineBandKind.Down, "link down", "down")
                : isolated ? new(TimelineBandKind.Isolated, "cut off from the control plane", "")
                : late ? new(TimelineBandKind.Slow, "latency spike", "")
                : slow ? new(TimelineBandKind.Slow, "slow replica", "slow") : null);
        }

        return bands.To(trace.End.TimeS);
    }

    private sealed record BandText(TimelineBandKind Kind, string Label, string Shorter);

    /// <summary>Consecutive bands, with gaps where there is nothing to show.</summary>
    private sealed class BandList(BandText? text)
    {
        private readonly List<(double FromS, double ToS, BandText? BandText)> _done = [];
        private (double FromS, BandText? BandText) _open = (0, text);

        public void Change(double timeS, BandText? text)
        {
            if (text != _open.BandText)
            {
                Close(timeS);
                _open = (timeS, text);
            }
        }

        public IReadOnlyList<TimelineBand> To(double endS)
        {
            Close(endS);
            return [.. from done in _done
                       where done.BandText is not null
                       select new TimelineBand(done.FromS, done.ToS, done.BandText.Kind, done.BandText.Label, done.BandText.Shorter)];
        }

        private void Close(double timeS)
        {
            if (timeS > _open.FromS || (timeS == 0 && _done.Count == 0))
            {
                _done.Add((_open.FromS, timeS, _open.BandText));
            }
        }
    }
}
