using WalSweep.Analysis.Experiments;

namespace WalSweep.Analysis.Studies;

internal enum ExampleKind
{
    Brief,
    NewAddress,
    Outrun,
}

/// <summary>What a replica does while it is out of sync.</summary>
internal enum Stage
{
    Waiting,
    Replaying,
    Copying,
    Held,
}

/// <summary>Times count from the replica's return.</summary>
internal sealed record Segment(Stage Stage, double FromS, double ToS);

internal sealed record Course(ProtocolVersion Version, Outcome Outcome, List<Segment> Segments)
{
    /// <summary>Whether it shows, for contrast, what happens if the control plane does notice the restart.</summary>
    public bool IsNoticed { get; init; }

    public bool Recovers => Outcome.Ended == Ending.Completed;

    public double EndS => Segments is [.., var last] ? last.ToS : 0;
}

/// <summary>
/// One of a sweep's scenarios that matches one of the three examples in V2's design, under each version. As in that design, the control
/// plane does not notice the restart at a new address, whatever the sweep assumes.
/// </summary>
internal sealed record ProposalExample(ExampleKind Kind, long Scenario, double OutageS, List<Course> Courses)
{
    private const int _mostCandidates = 31;

    /// <summary>
    /// For each kind that the config's scenarios have: of the first that match, those with the commonest outcomes, and of these the one
    /// whose times are nearest to the medians. Only the tail chase also runs under <paramref name="recommended"/>.
    /// </summary>
    public static List<ProposalExample> Find(SweepConfig config, List<ProtocolVersion> versions, ProtocolVersion recommended, Lab lab)
    {
        var buffers = versions.Union([recommended]).ToDictionary(one => one, one => lab.TrialsOf(config, one).Drawn);
        IEnumerable<Course> CoursesOf(ExampleKind kind, long scenario)
        {
            foreach (var version in kind == ExampleKind.Outrun ? versions.Union([recommended]) : versions)
            {
                var drawn = buffers[version].Draw(scenario);
                var noticeS = kind == ExampleKind.NewAddress ? RecoveryParameters.RestartNotice.Max : drawn.Parameters.RestartNoticeS;
                yield return Follow(version, drawn, noticeS);
                if (kind == ExampleKind.NewAddress && version == ProtocolVersion.V15)
                {
                    yield return Follow(version, drawn, restartNoticeS: 0) with { IsNoticed = true };
                }
            }
        }

        var found = Enum.GetValues<ExampleKind>().Select(_ => new List<ProposalExample>()).ToList();
        var newest = buffers[versions[^1]];
        for (var scenario = 0; scenario < config.Count; scenario++)
        {
            if (KindOf(newest.Draw(scenario)) is { } kind && found[(int)kind].Count < _mostCandidates)
            {
                lab.Stop.ThrowIfCancellationRequested();
                found[(int)kind].Add(new(kind, scenario, newest.Weather.FirstOutageS, [.. CoursesOf(kind, scenario)]));
            }
        }

        return [.. found.Where(candidates => candidates.Count > 0).Select(MostTypical)];
    }

    public Course Under(ProtocolVersion version) => Courses.First(course => course.Version == version);

    private static ProposalExample MostTypical(List<ProposalExample> candidates)
    {
        var byOutcomes = candidates.GroupBy(one => string.Concat(one.Courses.Select(its => $"{its.Outcome.Ended}{its.Outcome.Path}")));
        var usual = byOutcomes.MaxBy(same => same.Count())!;

        // A stalled trial ends at the horizon, which says nothing about it.
        int RanksFromMedian(Course course, int at) =>
            course.Outcome.Ended == Ending.Stalled ? 0 : Math.Abs(usual.Sum(other => other.Courses[at].EndS.CompareTo(course.EndS)));
        return usual.MinBy(one => one.Courses.Select(RanksFromMedian).Sum())!;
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
    private static Course Follow(ProtocolVersion version, ScenarioBuffer drawn, double restartNoticeS)
    {
        var (trial, segments, back) = (new PausingTrial(), new List<Segment>(), drawn.Faults[1]);
        var parameters = drawn.Parameters with { RestartNoticeS = restartNoticeS };
        trial.Start(version.Base, in parameters);
        trial.Continue(drawn.Faults, back.TimeS);
        for (var fromS = 0.0; !trial.IsOver;)
        {
            var phase = PhaseOf(trial.State.ReplicaOf(back.Node).State);
            trial.Continue([], trial.NextEventS);
            var toS = trial.State.NowS - back.TimeS;
            if (segments is [.., var last] && (last.Stage, last.ToS) == (phase, fromS))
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

    private static Stage? PhaseOf(ReplicaState state) => state switch
    {
        ReplicaState.InSync or ReplicaState.Failed => null,
        ReplicaState.CatchingUp or ReplicaState.CatchUpAfterRebuild => Stage.Replaying,
        ReplicaState.Rebuilding => Stage.Copying,
        ReplicaState.PromotionHold => Stage.Held,
        _ => Stage.Waiting,
    };
}
