using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Questions.Sizing;

/// <summary>What happens where no size helps, and what would help. Each outcome and each change is simulated.</summary>
internal sealed class ObstacleAdvice(ClusterAdvice advice)
{
    /// <summary>Catch-up rates are tried up to this multiple of the write rate.</summary>
    private const double _maxReplayFactor = 1000;

    /// <summary>A replay barely faster than the writes takes impractically long: more than this multiple of the outage.</summary>
    private const double _longestCatchUp = 100;

    private readonly OutageTrials _trials = advice.Trials;

    /// <summary>The outage after which a version that reserves WAL by itself prefers a copy; null if there is none.</summary>
    public (double OutageS, bool NeedsReplicaInSync)? CopiesAfter =>
        PrefersCopyAfterS() is { } aloneS ? (aloneS, false)
        : WithSecondReplica.PrefersCopyAfterS() is { } withSecondS ? (withSecondS, true)
        : null;

    private double BusiestBytesPerS => _trials.Cluster.History?.Peak.BytesPerS ?? _trials.WriteBytesPerS;

    private string Replay => _trials.Cluster.History is null ? "Replay" : "To outrun the busiest period, replay";

    private ObstacleAdvice WithSecondReplica => advice.For(_trials.With(parameters => parameters with { Replicas = 2 })).Obstacles;

    /// <summary>When such a version copies however large the device is.</summary>
    public IEnumerable<string> CopiesInstead()
    {
        var copies = $"{advice.Name} may rebuild instead, because it expects that to be faster.";
        if (CopiesAfter is var (outageS, needsReplicaInSync))
        {
            yield return needsReplicaInSync
                ? $"If another replica is in sync and the outage exceeds {SizeText.Duration(outageS)}, {copies}"
                : $"After an outage of more than {SizeText.Duration(outageS)}, {copies}";
        }
    }

    /// <summary>Why no retention helps in an outage, and which changes would.</summary>
    public IEnumerable<string> WhyNot(SizedOutage outage)
    {
        if (_trials.Cluster.Version.Retention == RetentionRule.CheckpointOnly)
        {
            return [$"{advice.Name} rebuilds after every outage, however much WAL you keep. All later versions can catch up."];
        }

        var isByChoice = IsCopiedByChoice(outage);
        var result = $"More WAL does not help {advice.Name}. {Result(outage, isByChoice)}";
        if (isByChoice)
        {
            return [result];
        }

        var neededPerS = LeastReplayRate(outage);
        var withRounds = MoreRounds(outage);
        var replay = withRounds is null ? Replay : $"With max_rounds at {(long)_trials.Parameters.MaxRounds}, replay";
        var withRate = neededPerS is { } perS ? Cure($"{replay} has to reach {advice.LogRate(perS)}.", ReplayingAt(perS), outage) : null;
        return new[] { result, withRounds, withRate }.OfType<string>();
    }

    private static string Reason(Cause obstacle) => obstacle switch
    {
        Cause.BudgetRounds => "the catch-up needs more rounds than max_rounds allows",
        Cause.NotRetained or Cause.HistoryLostMidway => "it needs more WAL than can be kept",
        _ => CauseWords.Of(obstacle),
    };

    private string Result(SizedOutage outage, bool isByChoice)
    {
        // A version that paces writes can catch up with a replay that is slower than them.
        var isFaster = _trials.ReplayBytesPerS > _trials.WriteBytesPerS || (_trials.SizesDevice && isByChoice);
        var when = !isFaster ? null
            : _trials.Cluster.History is { } history ? $"of {SizeText.Duration(outage.LengthS)} from {history.TimeAt(outage.StartS)}"
            : advice.LongestWith(LeastRetention.MostBytes) is > 0 and var longestS
                ? longestS < advice.LongestS ? $"of more than {SizeText.Duration(longestS)}" : $"of {SizeText.Duration(outage.LengthS)}"
            : null;
        var outcome = _trials.Run(outage);
        var recovers = outcome.Ended == Ending.Completed;
        var failure = outcome.Rebuilds > 0 ? "A rebuild fails too, so the replica never recovers." : "The replica never recovers.";
        if (when is not null)
        {
            var reason = isByChoice ? "it expects that to be faster" : Reason(outage.Obstacle);
            return recovers
                ? $"After an outage {when} it rebuilds, because {reason}."
                : $"After an outage {when} it cannot catch up, because {Reason(outage.Obstacle)}. {failure}";
        }

        var ending = _trials.LeastReplayShare < 1 ? "Slowing writes to min_write_share is not enough to catch up."
            : _trials.Cluster.ChasesHead || (recovers && outcome.Rebuilds == 0) ? "It never catches up."
            : recovers ? "The catch-up is aborted, and a rebuild follows."
            : failure;
        var (replayed, written) = (advice.LogRate(_trials.ReplayBytesPerS), advice.LogRate(_trials.WriteBytesPerS));
        return $"The replica replays {replayed} while {written} is written. {ending}";
    }

    /// <summary>The least max_rounds with which some size helps, as advice; null if there is none.</summary>
    private string? MoreRounds(SizedOutage outage)
    {
        OutageTrials With(double rounds) => _trials.With(parameters => parameters with { MaxRounds = Math.Floor(rounds) });
        bool Helps(double rounds) => double.IsFinite(Worst(With(rounds), outage).Bytes) && HasRoundsToSpare(With(rounds), outage);
        var (today, most) = (_trials.Parameters.MaxRounds, RecoveryParameters.MaxRounds.Max);
        var least = Helps(most) ? Bisection.Least(today, most, Helps) : today;
        return least > today ? Cure($"Raise max_rounds from {(long)today} to {(long)least}.", With(least), outage) : null;
    }

    /// <summary>A change, and the size that is enough with it. Null if the catch-up would be slower than today's rebuild.</summary>
    private string? Cure(string change, OutageTrials changed, SizedOutage outage)
    {
        var (worst, today) = (Worst(changed, outage), _trials.Run(outage));
        var isSlower = _trials.Cluster.VolumeSize is not null && today.Ended == Ending.Completed && worst.CatchUpS > today.WorstRecoveryS;
        var enough = $"Then {advice.EnoughClause(worst.Bytes)} for an outage of {SizeText.Duration(outage.LengthS)}.";
        return isSlower ? null : $"{change} {enough} {advice.For(changed).CatchUp(worst, isOneOfMany: false)}";
    }

    private SizedOutage Worst(OutageTrials changed, SizedOutage outage) =>
        new[] { advice.For(changed).Worst(outage.LengthS), changed.Size(outage) }.MaxBy(one => one.Bytes);

    private bool HasRoundsToSpare(OutageTrials changed, SizedOutage outage) =>
        changed.Size(outage with { LengthS = advice.WithMargin(outage.LengthS) }).Obstacle != Cause.BudgetRounds;

    private OutageTrials ReplayingAt(double bytesPerS) =>
        _trials.With(parameters => parameters with { CatchupRatePerS = bytesPerS / parameters.EntryBytes });

    private double? PrefersCopyAfterS() =>
        _trials.SizesDevice && advice.LongestWith(LeastRetention.MostBytes) is > 0 and var longestS && longestS < advice.LongestS
            && IsCopiedByChoice(advice.Worst(Math.Min(1.001 * longestS, advice.LongestS)))
            ? longestS
            : null;

    /// <summary>Missing WAL was let go by choice if the replica catches up once copies are slow.</summary>
    private bool IsCopiedByChoice(SizedOutage outage)
    {
        var slowCopies = _trials.With(parameters => parameters with { VolumeBytes = RecoveryParameters.VolumeBytes.Max });
        return outage.Obstacle == Cause.CopyingFaster
            || (_trials.SizesDevice && outage.Obstacle == Cause.NotRetained && double.IsFinite(slowCopies.Size(outage).Bytes));
    }

    /// <summary>The least catch-up rate with which some size helps; null if none does. Only pacing allows one below the writes.</summary>
    private double? LeastReplayRate(SizedOutage outage)
    {
        var written = BusiestBytesPerS;
        var longestS = _longestCatchUp * (outage.LengthS + _trials.ReconnectS);

        // Even a tiny backlog takes that long if the replay is barely fast enough.
        var leastPerS = _trials.LeastReplayShare * _trials.WriteBytesPerS * (1 + (1 / _longestCatchUp));
        bool Helps(double times)
        {
            var faster = ReplayingAt(times * written);
            var worst = Worst(faster, outage);
            return times * written >= leastPerS && double.IsFinite(worst.Bytes) && worst.CatchUpS < longestS
                && HasRoundsToSpare(faster, outage);
        }

        var leastFactor = _trials.LeastReplayShare;
        return Helps(_maxReplayFactor) ? advice.RoundRateUp(written * Bisection.Least(leastFactor, _maxReplayFactor, Helps)) : null;
    }
}
