using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Trials;

internal enum ExampleKind
{
    Brief,
    NewAddress,
    Outrun,
}

/// <summary>What a replica does while it is out of sync.</summary>
internal enum Phase
{
    Waiting,
    Replaying,
    Copying,
    Held,
}

/// <summary>Times count from the replica's return.</summary>
internal sealed record Segment(Phase Phase, double FromS, double ToS);

internal sealed record Course(ProtocolVersion Version, Outcome Outcome, List<Segment> Segments)
{
    public double EndS => Segments is [.., var last] ? last.ToS : 0;
}

/// <summary>One of a sweep's scenarios that matches one of the three examples in V2's design, under each version.</summary>
internal sealed record ProposalExample(ExampleKind Kind, long Scenario, double OutageS, List<Course> Courses)
{
    private const int _mostCandidates = 31;

    /// <summary>
    /// For each kind that the config's scenarios have: of the first that match, those with the commonest outcomes, and of these the one
    /// whose times are nearest to the medians.
    /// </summary>
    public static List<ProposalExample> Find(SweepConfig config, List<ProtocolVersion> versions, CancellationToken stop)
    {
        var trials = versions.ConvertAll(version => new VersionTrials(config, version, stop));
        var found = Enum.GetValues<ExampleKind>().Select(_ => new List<ProposalExample>()).ToList();
        for (var scenario = 0; scenario < config.Count; scenario++)
        {
            if (KindOf(trials[^1].Drawn.Draw(scenario)) is { } kind && found[(int)kind].Count < _mostCandidates)
            {
                stop.ThrowIfCancellationRequested();
                found[(int)kind].Add(new(kind, scenario, trials[^1].Drawn.Weather.FirstOutageS,
                    [.. versions.Zip(trials, (one, its) => Follow(one, its.Drawn.Draw(scenario)))]));
            }
        }

        return
        [
            .. from candidates in found
               where candidates.Count > 0
               let usual = candidates.GroupBy(one => string.Concat(one.Courses.Select(its => $"{its.Outcome.Ended}{its.Outcome.Path}")))
                   .MaxBy(same => same.Count())!
               select usual.MinBy(
                   one => one.Courses.Select((its, at) => Math.Abs(usual.Sum(other => other.Courses[at].EndS.CompareTo(its.EndS)))).Sum()),
        ];
    }

    /// <summary>The only fault is one short outage of one replica, which the primary notices. The retention covers it.</summary>
    private static ExampleKind? KindOf(ScenarioBuffer drawn)
    {
        ref readonly var p = ref drawn.Parameters;
        var (weather, load) = (drawn.Weather, p.WriteRatePerS / p.CatchupRatePerS);
        var isPlain = drawn.Faults.Count == 2 && weather is { Outages: 1, FirstOutageS: <= 60 }
            && weather.FirstOutageS > p.BarrierIntervalS + p.BarrierTimeoutS
            && weather.FirstOutageS * p.WriteRatePerS * p.EntryBytes < p.RetentionBytes;
        return !isPlain ? null
            : load > 1 ? ExampleKind.Outrun
            : weather.AddressChanged ? ExampleKind.NewAddress
            : !weather.Restarted && weather.FirstOutageS <= 15 ? ExampleKind.Brief
            : null;
    }

    /// <summary>It steps from event to event. An observer would make the runtime compile the simulator again for each version.</summary>
    private static Course Follow(ProtocolVersion version, ScenarioBuffer drawn)
    {
        var (trial, segments, back) = (new PausingTrial(), new List<Segment>(), drawn.Faults[1]);
        trial.Start(version.Base, in drawn.Parameters);
        trial.Continue(drawn.Faults, back.TimeS);
        for (var fromS = 0.0; !trial.IsOver;)
        {
            var phase = PhaseOf(trial.State.ReplicaOf(back.Node).State);
            trial.Continue([], trial.NextEventS);
            var toS = trial.State.NowS - back.TimeS;
            if (segments is [.., var last] && (last.Phase, last.ToS) == (phase, fromS))
            {
                segments[^1] = last with { ToS = toS };
            }
            else if (phase is not null && toS > fromS)
            {
                segments.Add(new(phase.Value, fromS, toS));
            }

            fromS = toS;
        }

        return new(version, trial.State.Result, segments);
    }

    private static Phase? PhaseOf(ReplicaState state) => state switch
    {
        ReplicaState.InSync or ReplicaState.Failed => null,
        ReplicaState.CatchingUp or ReplicaState.CatchUpAfterRebuild => Phase.Replaying,
        ReplicaState.Rebuilding => Phase.Copying,
        ReplicaState.PromotionHold => Phase.Held,
        _ => Phase.Waiting,
    };
}
