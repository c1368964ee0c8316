using System.Reflection;
using System.Text.RegularExpressions;

namespace WalSweep.Tests.Engine.Sequences;

/// <summary>A field that decides how a trial goes on, but is not in its fingerprint, would make the search skip sequences.</summary>
public sealed class FingerprintTests
{
    private static readonly string[] _leftOut =
    [
        // Measures, and the causes that only they name.
        "_meter", "FoundNobody", "_unservedSinceS", "CausesSeen", "FirstReplica", "Best",
        "FirstStreamEndedS", "FirstIsOver", "FirstCaughtUp", "FirstRebuilt", "FirstHasRebuildCause", "FirstRebuildCause", "HoldSinceS",
        "WatchedCommitted", "HighestCatchupPerS", "HighestRebuildBytesPerS", "StaleSinceS", "StaleRetries", "StreamEndedS",
        "ReachableAgainS", "GapWhenReachable", "AdmittedWhenReachable", "CatchupWhenReachable", "PayloadMarkWhenReachable",
        "NeedlessIfRebuilt", "SharedCopies",

        // The same whenever a trial pauses, or set again when it goes on.
        "DirtyNodes", "VolumeDirty", "CommitDirty", "HasJustRefused", "NextFault", "NextFaultS", "PauseS", "IsPaused", "AwaitsFault",
        "HoldsCopies",

        // They follow from the parameters and the version.
        "Mix", "AlwaysKept", "ClientsPerS", "KeepEntries", "CapacityEntries", "UncommittedEntries", "ReservationEntries", "PromisedCopies",
        "RebuildReservationEntries", "SnapshotLagEntries", "SharedBytesPerS", "TracksOnlyFirstReplica",

        // They follow from fields that are in it, or only choose between two ways to the same result.
        "HeadMotion", "StaleFraction", "InSync", "LiveInSync", "FailedReplicas", "Replaying", "Copying", "Believed", "FirstNode",
        "ContactMatters", "HadSlowSpike", "HasSearchScope",

        // Only faults that a search lacks can change them.
        "PayloadMarkLsn", "BaseNewer", "SpikeStartS", "SpikeEndS", "ExtraS", "AppliesPerS", "Hollow", "HollowSinceLsn", "SecondWayDecides",
        "BarrierFails", "CopiesNewerBase", "_highestRatePerS", "_longestExtraS",
    ];

    [Theory]
    [InlineData(typeof(TrialState))]
    [InlineData(typeof(KeptWal))]
    [InlineData(typeof(CommitPoint))]
    [InlineData(typeof(PrimaryRole))]
    [InlineData(typeof(Replica))]
    [InlineData(typeof(InFlight))]
    [InlineData(typeof(OldData))]
    [InlineData(typeof(Term))]
    public void Every_field_is_in_the_fingerprint_or_has_a_reason_not_to_be(Type type)
    {
        var source = Golden.Read("src/Engine/Sequences/TrialState.Future.cs").Split("StateHash HashOfFuture(")[1];
        var used = Regex.Matches(Regex.Replace(source, "//.*", ""), @"\w+").Select(word => word.Value);
        var fields = type.GetFields(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)
            .Select(field => Regex.Match(field.Name, @"\w+").Value);
        Assert.Empty(fields.Except(used).Except(_leftOut));
    }

    [Fact]
    public void The_fingerprint_has_room_for_a_trial_with_the_most_terms()
    {
        var p = ScenarioParameters.For([], p => p with { Replicas = ScenarioParameters.MaxReplicas });
        var restarts = Enumerable.Range(1, Term.Most - 1)
            .SelectMany(number => (Fault[])[new(10 * number, FaultKind.Crash), new((10 * number) + 1, FaultKind.RestartSameAddress)]);
        var trial = new TrialState();
        ProtocolVersion.V15.Start(in p, ref trial);
        PausingTrial.Continue(ProtocolVersion.V15, [.. restarts], pauseS: 1000, ref trial);
        Assert.Equal(Term.Most, trial.TermCount);
        Assert.NotEqual(default, trial.HashOfFuture(1000));
    }
}
