using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Checking;

/// <summary>What a node does, in the few words that a picture has room for.</summary>
internal enum NodeRole
{
    Primary,
    WaitingPrimary,
    StalePrimary,
    InSync,
    Behind,
    Rebuilt,
    Down,
}

/// <summary>A node in one phase. <c>HoldsLost</c> says whether it ends the phase with acknowledged writes that are lost later.</summary>
internal readonly record struct NodeInPhase(NodeRole Role, bool IsCutOff, bool HoldsLost);

/// <summary>The time from a step, a failover or the repairs to the next of these. <c>Faults</c> counts the faults so far.</summary>
internal sealed record Phase(int Faults, double FromS, string Heading)
{
    /// <summary>The step with which it begins, from 1; 0 if it begins with something else.</summary>
    public int Step { get; init; }
}

/// <summary>A timeline of faults under one version, event by event, and which node held the writes that it loses.</summary>
internal sealed class SequenceStory
{
    private readonly List<Moment> _moments = [];
    private readonly Stretch[] _survivingByTerm;
    private readonly TrialState _end;

    public SequenceStory(ProtocolVersion version, SequenceSpace space, Fault[] timeline)
    {
        Version = version;
        space.Version.Start(in space.Parameters, ref _end);
        PausingTrial.Continue(space.Version, [], 0, ref _end);
        for (var faults = 0; ; faults++)
        {
            var open = OpenFaults.After(timeline.AsSpan(0, faults));
            var untilS = faults < timeline.Length ? timeline[faults].TimeS : space.Parameters.HorizonS;
            _moments.Add(Moment.Of(in _end, faults, faults == 0 ? 0 : timeline[faults - 1].TimeS, open));
            while (_end is { IsPaused: true, AwaitsFault: false } && _end.NextEventS is var nextS && nextS < untilS)
            {
                PausingTrial.Continue(space.Version, [], Math.BitIncrement(nextS), ref _end);
                _moments.Add(Moment.Of(in _end, faults, nextS, open));
            }

            if (faults == timeline.Length)
            {
                break;
            }

            PausingTrial.Continue(space.Version, timeline.AsSpan(faults, 1), untilS, ref _end);
        }

        PausingTrial.Continue(space.Version, [], double.PositiveInfinity, ref _end);
        var last = _moments[^1];
        LogContent[] logs = last.Roles[last.Primary] == NodeRole.Primary ? [last.Logs[last.Primary]] : last.Logs;
        _survivingByTerm =
        [
            .. Enumerable.Range(0, _end.TermCount)
                .Select(term => logs.Aggregate(default(Stretch), (all, log) => all.HullWith(log.EntriesOf(term)))),
        ];
    }

    public ProtocolVersion Version { get; }

    public long LostWrites => (long)_end.Result.LostEntries;

    public int Nodes => _moments[0].Roles.Length;

    /// <summary>A phase for each promotion.</summary>
    public IEnumerable<Phase> Failovers => Changes.Where(change => change.Before.Primary != change.After.Primary)
        .Select(change => new Phase(change.After.Faults, change.After.TimeS, "failover"));

    private IEnumerable<(Moment Before, Moment After)> Changes => _moments.Zip(_moments.Skip(1));

    /// <summary>A node from one phase until the next. Its role is the one that lasts longest, but a rebuild always shows.</summary>
    public NodeInPhase In(Phase phase, Phase next, int node)
    {
        var from = _moments.FindLastIndex(moment => (moment.Faults, moment.TimeS).CompareTo((phase.Faults, phase.FromS)) <= 0);
        var to = _moments.FindLastIndex(moment => (moment.Faults, moment.TimeS).CompareTo((next.Faults, next.FromS)) < 0);
        double LengthS(int at) => at + 1 == _moments.Count ? 0
            : Math.Min(_moments[at + 1].TimeS, next.FromS) - Math.Max(_moments[at].TimeS, phase.FromS);
        var role = Enumerable.Range(from, Math.Max(from, to) - from + 1).GroupBy(at => _moments[at].Roles[node])
            .MaxBy(same => (same.Key == NodeRole.Rebuilt, same.Sum(LengthS)))!.Key;
        return At(_moments[Math.Max(from, to)], node) with { Role = role };
    }

    public NodeInPhase AtEnd(int node) => At(_moments[^1], node);

    /// <summary>Why writes are lost or kept, from what happened in the trial.</summary>
    public string Reason()
    {
        List<string> sentences = [];
        foreach (var (before, after) in Changes)
        {
            var (node, isInPlace) = (after.Primary, before.Primary == after.Primary);
            if (isInPlace && after.Term > before.Term && after.Epoch == before.Epoch && _end.Result.LeakedEntries > 0)
            {
                sentences.Add($"Node {node} restarts in its old epoch (its term as primary), and reuses LSNs (positions in the WAL). "
                    + "The replicas acknowledge the new writes, but keep their older entries.");
            }
            else if (isInPlace && (before.Roles[node], after.Roles[node]) == (NodeRole.Down, NodeRole.WaitingPrimary)
                && Version.Rules?[Rule.EpochOnRestart] == Behaviour.V2)
            {
                sentences.Add($"Node {node} takes no write until it gets a new epoch, so no old entry can pass for a new one.");
            }
        }

        var last = _moments[^1];
        sentences.Add((last.Roles[last.Primary] == NodeRole.Primary, Failovers.Any(), LostWrites > 0) switch
        {
            (true, true, true) => $"Node {last.Primary} is then promoted without the writes.",
            (true, true, false) => $"Node {last.Primary} is promoted with every acknowledged write.",
            (false, _, true) => "No node is left with a valid copy.",
            (false, _, false) => "No node is promoted, so writes stop.",
            (true, false, false) when _moments.Exists(moment => moment.Roles[moment.Primary] != NodeRole.Primary) =>
                $"No replica is promoted, so writes wait for node {last.Primary}.",
            _ => "",
        });
        var isCopyLeft = Enumerable.Range(0, Nodes).Any(node => AtEnd(node).HoldsLost);
        sentences.Add(isCopyLeft ? "A replica's copy does not help, because clients read from the primary." : "");
        return string.Join(' ', sentences.Distinct().Where(sentence => sentence.Length > 0));
    }

    /// <summary>For example "loses 86 acknowledged writes".</summary>
    public string Result() =>
        LostWrites > 0 ? $"loses {NumberText.Counted(LostWrites, "acknowledged write")}" : "loses no acknowledged write";

    private NodeInPhase At(Moment moment, int node) => new(
        moment.Roles[node], ((moment.Open.LinksDown | moment.Open.Isolated) >> node & 1) != 0,
        LostWrites > 0 && Enumerable.Range(0, _end.TermCount).Any(term => HoldsLost(term, moment.Logs[node].EntriesOf(term))));

    private bool HoldsLost(int term, Stretch held)
    {
        var (acknowledged, kept) = (_end.Terms[term].Acknowledged, _survivingByTerm[term]);
        return acknowledged.EntriesOutside(Math.Max(held.AfterLsn, kept.AfterLsn), Math.Min(held.LastLsn, kept.LastLsn))
            > acknowledged.EntriesOutside(held.AfterLsn, held.LastLsn);
    }

    /// <summary>The trial after an event. <c>Faults</c> counts the faults so far.</summary>
    private sealed record Moment(
        int Faults, double TimeS, OpenFaults Open, int Primary, int Term, int Epoch, NodeRole[] Roles, LogContent[] Logs)
    {
        public static Moment Of(in TrialState trial, int faults, double timeS, OpenFaults open)
        {
            var (roles, logs) = (new NodeRole[trial.ReplicaCount + 1], new LogContent[trial.ReplicaCount + 1]);
            for (var node = 0; node < roles.Length; node++)
            {
                logs[node] = trial.ContentOf(node);
                roles[node] = trial.ReplicaOf(node) switch
                {
                    _ when (open.Crashed >> node & 1) != 0 => NodeRole.Down,
                    _ when node == trial.PrimaryNode => trial.IsServing ? NodeRole.Primary : NodeRole.WaitingPrimary,
                    _ when trial.IsStalePrimary(node) => NodeRole.StalePrimary,
                    { State: ReplicaState.InSync or ReplicaState.PromotionHold } => NodeRole.InSync,
                    { State: ReplicaState.Rebuilding or ReplicaState.CatchUpAfterRebuild } => NodeRole.Rebuilt,
                    _ => NodeRole.Behind,
                };
            }

            return new(faults, timeS, open, trial.PrimaryNode, trial.PrimaryTerm, trial.PrimaryEpoch, roles, logs);
        }
    }
}
