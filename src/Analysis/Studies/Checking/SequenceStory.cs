namespace WalSweep.Analysis.Checking;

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
    private const int _roleCount = (int)NodeRole.Down + 1;

    private readonly List<Moment> _moments = [];
    private readonly Stretch[] _survivingByTerm;
    private TrialState _end;

    public SequenceStory(ProtocolVersion version, SequenceSpace space, Fault[] timeline)
    {
        Version = version;
        Simulate(space, timeline);
        _survivingByTerm = new Stretch[_end.TermCount];
        for (var term = 0; term < _survivingByTerm.Length; term++)
        {
            _survivingByTerm[term] = SurvivingEntriesOf(term);
        }
    }

    public ProtocolVersion Version { get; }

    public long LostWrites => (long)_end.Result.LostEntries;

    public int Nodes => _moments[0].Roles.Length;

    /// <summary>A phase for each promotion.</summary>
    public IEnumerable<Phase> Failovers => Changes
        .Where(change => change.Before.Primary != change.After.Primary)
        .Select(change => new Phase(change.After.Faults, change.After.TimeS, "failover"));

    private IEnumerable<Transition> Changes => _moments.Zip(_moments.Skip(1), (before, after) => new Transition(before, after));

    /// <summary>A node from one phase until the next. Its role is the one that lasts longest, but a rebuild always shows.</summary>
    public NodeInPhase In(Phase phase, Phase next, int node)
    {
        double LengthInPhaseS(int index)
        {
            if (index + 1 == _moments.Count)
            {
                return 0;
            }

            return Math.Min(_moments[index + 1].TimeS, next.FromS) - Math.Max(_moments[index].TimeS, phase.FromS);
        }

        var first = _moments.FindLastIndex(moment => moment.CompareToStartOf(phase) <= 0);
        var lastBeforeNext = _moments.FindLastIndex(moment => moment.CompareToStartOf(next) < 0);
        var last = Math.Max(first, lastBeforeNext);
        var lengthByRoleS = new double[_roleCount];
        for (var index = first; index <= last; index++)
        {
            lengthByRoleS[(int)_moments[index].Roles[node]] += LengthInPhaseS(index);
        }

        var role = _moments[first].Roles[node];
        for (var index = first + 1; index <= last && role != NodeRole.Rebuilt; index++)
        {
            var later = _moments[index].Roles[node];
            if (later == NodeRole.Rebuilt || lengthByRoleS[(int)later] > lengthByRoleS[(int)role])
            {
                role = later;
            }
        }

        return At(_moments[last], node) with { Role = role };
    }

    public NodeInPhase AtEnd(int node) => At(_moments[^1], node);

    /// <summary>Why writes are lost or kept, from what happened in the trial.</summary>
    public string Reason()
    {
        List<string> sentences = [.. Changes.Select(change => RestartSentence(change.Before, change.After)), EndSentence()];
        var isCopyLeft = Enumerable.Range(0, Nodes).Any(node => AtEnd(node).HoldsLost);
        if (isCopyLeft)
        {
            sentences.Add("A replica's copy does not help, because clients read from the primary.");
        }

        return string.Join(' ', sentences.Distinct().Where(sentence => sentence.Length > 0));
    }

    /// <summary>For example "loses 86 acknowledged writes".</summary>
    public string Result() =>
        LostWrites > 0 ? $"loses {NumberText.Counted(LostWrites, "acknowledged write")}" : "loses no acknowledged write";

    /// <summary>Runs the trial to its end, and records a moment after each fault and each event.</summary>
    private void Simulate(SequenceSpace space, Fault[] timeline)
    {
        space.Version.Start(in space.Parameters, ref _end);
        PausingTrial.Continue(space.Version, [], 0, ref _end);
        for (var faults = 0; faults <= timeline.Length; faults++)
        {
            var hasNextFault = faults < timeline.Length;
            var fromS = faults == 0 ? 0 : timeline[faults - 1].TimeS;
            var untilS = hasNextFault ? timeline[faults].TimeS : space.Parameters.HorizonS;
            var open = OpenFaults.After(timeline.AsSpan(0, faults));
            _moments.Add(Moment.Capture(in _end, faults, fromS, open));
            while (_end is { IsPaused: true, AwaitsFault: false } && _end.NextEventS < untilS)
            {
                var eventS = _end.NextEventS;
                PausingTrial.Continue(space.Version, [], Math.BitIncrement(eventS), ref _end);
                _moments.Add(Moment.Capture(in _end, faults, eventS, open));
            }

            if (hasNextFault)
            {
                PausingTrial.Continue(space.Version, timeline.AsSpan(faults, 1), untilS, ref _end);
            }
        }

        PausingTrial.Continue(space.Version, [], double.PositiveInfinity, ref _end);
    }

    /// <summary>What the primary has of a term at the end. If no primary serves, it is what any node has.</summary>
    private Stretch SurvivingEntriesOf(int term)
    {
        var last = _moments[^1];
        LogContent[] logs = last.IsServing ? [last.Logs[last.Primary]] : last.Logs;
        var surviving = default(Stretch);
        foreach (var log in logs)
        {
            surviving = surviving.HullWith(log.EntriesOf(term));
        }

        return surviving;
    }

    /// <summary>Says how the primary's restart between two moments harms the writes. Empty if it does not.</summary>
    private string RestartSentence(Moment before, Moment after)
    {
        var node = after.Primary;
        if (before.Primary != node)
        {
            return "";
        }

        var restartsInOldEpoch = after.Term > before.Term && after.Epoch == before.Epoch;
        if (restartsInOldEpoch && _end.Result.LeakedEntries > 0)
        {
            return $"Node {node} restarts in its old epoch (its term as primary), and reuses LSNs (positions in the WAL). "
                + "The replicas acknowledge the new writes, but keep their older entries.";
        }

        return "";
    }

    /// <summary>Says who serves at the end, and with which writes. Empty if there is nothing to say.</summary>
    private string EndSentence()
    {
        var last = _moments[^1];
        var losesWrites = LostWrites > 0;
        if (!last.IsServing && Changes.Any(ErasesLostWrites))
        {
            return "A rebuild erases the replica's old data first, and no node is left with a valid copy.";
        }

        if (!last.IsServing)
        {
            return losesWrites ? "No node is left with a valid copy." : "No node is promoted, so writes stop.";
        }

        if (Failovers.Any())
        {
            return losesWrites
                ? $"Node {last.Primary} is then promoted without the writes."
                : $"Node {last.Primary} is promoted with every acknowledged write.";
        }

        var hasPaused = _moments.Exists(moment => !moment.IsServing);
        return hasPaused && !losesWrites ? $"No replica is promoted, so writes wait for node {last.Primary}." : "";
    }

    private bool ErasesLostWrites(Transition change) => Enumerable.Range(0, Nodes)
        .Any(node => At(change.Before, node).HoldsLost && At(change.After, node) is { Role: NodeRole.Rebuilt, HoldsLost: false });

    private NodeInPhase At(Moment moment, int node)
    {
        var isCutOff = Includes(moment.Open.LinksDown | moment.Open.Isolated, node);
        var terms = Enumerable.Range(0, _end.TermCount);
        var holdsLost = LostWrites > 0 && terms.Any(term => HoldsLost(term, moment.Logs[node].EntriesOf(term)));
        return new(moment.Roles[node], isCutOff, holdsLost);
    }

    /// <summary>Whether some acknowledged entries of a term are among those that a node holds, but do not survive.</summary>
    private bool HoldsLost(int term, Stretch held)
    {
        var acknowledged = _end.Terms[term].Acknowledged;
        var surviving = _survivingByTerm[term];
        var notHeld = acknowledged.EntriesOutside(held.AfterLsn, held.LastLsn);
        var notHeldOrLost =
            acknowledged.EntriesOutside(Math.Max(held.AfterLsn, surviving.AfterLsn), Math.Min(held.LastLsn, surviving.LastLsn));
        return notHeldOrLost > notHeld;
    }

    /// <summary>In a set of nodes, bit i is node i.</summary>
    private static bool Includes(int nodes, int node) => (nodes >> node & 1) != 0;

    /// <summary>The trial after an event. <c>Faults</c> counts the faults so far.</summary>
    private sealed record Moment(
        int Faults, double TimeS, OpenFaults Open, int Primary, int Term, int Epoch, NodeRole[] Roles, LogContent[] Logs)
    {
        public bool IsServing => Roles[Primary] == NodeRole.Primary;

        public static Moment Capture(in TrialState trial, int faults, double timeS, OpenFaults open)
        {
            var roles = new NodeRole[trial.ReplicaCount + 1];
            var logs = new LogContent[trial.ReplicaCount + 1];
            for (var node = 0; node < roles.Length; node++)
            {
                logs[node] = trial.ContentOf(node);
                roles[node] = RoleOf(node, in trial, open);
            }

            return new(faults, timeS, open, trial.PrimaryNode, trial.PrimaryTerm, trial.PrimaryEpoch, roles, logs);
        }

        /// <summary>Faults can come at the same time, so their count is compared first.</summary>
        public int CompareToStartOf(Phase phase) => Faults == phase.Faults ? TimeS.CompareTo(phase.FromS) : Faults.CompareTo(phase.Faults);

        private static NodeRole RoleOf(int node, in TrialState trial, OpenFaults open)
        {
            if (Includes(open.Crashed, node))
            {
                return NodeRole.Down;
            }

            if (node == trial.PrimaryNode)
            {
                return trial.IsServing ? NodeRole.Primary : NodeRole.WaitingPrimary;
            }

            if (trial.IsStalePrimary(node))
            {
                return NodeRole.StalePrimary;
            }

            return trial.ReplicaOf(node).State switch
            {
                ReplicaState.InSync or ReplicaState.PromotionHold => NodeRole.InSync,
                ReplicaState.Rebuilding or ReplicaState.CatchUpAfterRebuild => NodeRole.Rebuilt,
                _ => NodeRole.Behind,
            };
        }
    }

    private sealed record Transition(Moment Before, Moment After);
}
