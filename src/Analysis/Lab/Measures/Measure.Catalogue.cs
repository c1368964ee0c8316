using System.Reflection;
using static WalSweep.Analysis.Measures.Margin;
using static WalSweep.Analysis.Measures.TrialValue;
using static WalSweep.Analysis.Measures.TrialValues;
using static WalSweep.Analysis.Trials.FinishedTrial;

namespace WalSweep.Analysis.Measures;

// The one declaration of each measure. No two have the same heading.
internal sealed partial record Measure
{
    private const double _longerStopS = 70;

    private static readonly List<Measure> _named = [], _ofAnswer = [];

    /// <summary>The measures of docs/glossary.md. Each works in <c>--compare</c>, <c>--goal</c> and <c>plot</c>.</summary>
    internal static IReadOnlyList<Measure> Named => _named;

    /// <summary>Those of them that are columns of the answer's table, in order.</summary>
    internal static IReadOnlyList<Measure> OfAnswer => _ofAnswer;

    /// <summary>A mean time cannot include writes that wait forever, so this share counts them.</summary>
    internal static readonly Measure Stuck = Share("writes_stuck", "writes stuck", IsStuck)
        .Weighed(Topic.Writes, "leaves writes stuck less often", "leaves writes stuck more often");

    internal static readonly Measure NoRebuild = InAnswer(Share("no_rebuild", "no rebuild", HasRebuild | !Recovers) with
    {
        Title = "How often all replicas recover with no rebuild",
        Verb = "rebuilds or never recovers",
        IsMoreBetter = true,
        Margin = OfDelay,
    });

    internal static readonly Measure NotRecovered = InAnswer(Share(OutcomeKind.NotRecovered, !Recovers)
        .Weighed(Topic.Recovery, "leaves fewer replicas unrecovered", "leaves more replicas unrecovered") with
    { Title = "How often a replica never recovers", Verb = "never recovers" });

    internal static readonly Measure WriteStall = InAnswer(Share("write_stall", "write stall", WithoutWritesS.Reaches(LongStopS)) with
    {
        Name = "no_writes_over_a_minute",
        Title = "How often writes stall for over a minute",
        Verb = "stalls writes for over a minute",
        Margin = OfDelay,
    });

    internal static readonly Measure Lost = InAnswer(Share("lost_writes", "lost writes", LostEntries.Exceeds(0))
        .Unsafe("loses acknowledged writes") with
    { Name = "losses", Title = "How often acknowledged writes are lost", Verb = "loses writes" });

    internal static readonly Measure RecoveryP99 =
        InAnswer(Time("recovery_p99", "p99 recovery", SlowestS, Statistic.P99) with { Name = "slowest_s_p99" });

    internal static readonly Measure PeakWal =
        InAnswer(Size("peak_wal", "peak WAL", WalPeakBytes, Statistic.Peak) with { Name = "wal_peak_bytes_max" });

    internal static readonly Measure Rebuilt = Listed(Share("rebuilt", "rebuilt", HasRebuild) with
    { Title = "How often any replica is rebuilt", Verb = "rebuilds", Margin = OfDelay });

    internal static readonly Measure Failover =
        Listed(Share("failover", "failover", Failovers.Exceeds(0)) with { Title = "How often there is a failover", Verb = "fails over" });

    internal static readonly Measure MeanStall =
        Listed(Time("write_stall_mean", "mean write stall", WithoutWritesS) with { VoidedBy = Stuck });

    internal static readonly Measure LongestStall =
        Listed(Time("write_stall_max", "longest write stall", WithoutWritesS, Statistic.Peak) with { VoidedBy = Stuck });

    internal static readonly Measure MeanRecovery =
        Listed(Time("recovery_mean", "mean recovery", SlowestS) with { Name = "slowest_s_mean", VoidedBy = NotRecovered });

    internal static readonly Measure MeanSent = Listed(Size("sent_mean", "mean data sent", SentBytes) with { VoidedBy = NotRecovered });

    /// <summary>A trial that never recovers counts as one. It may have none, or as many as the horizon has room for.</summary>
    internal static readonly Measure MeanRebuilds =
        new("rebuilds_mean", "mean rebuilds", Statistic.Mean, AxisUnit.None, If(Recovers, Rebuilds, 1));

    /// <summary>The time in which any replica recovers. It exceeds the slowest recovery if replicas fail one after the other.</summary>
    internal static readonly Measure MeanRecovering =
        Time("recovering_mean", "mean time recovering", SlowestS + Simulated(trial => trial.LaterRecoveriesS)) with
        { VoidedBy = NotRecovered };

    // A node is whole once all its volumes are in sync. No single trial has these times.
    internal static readonly Measure
        MeanWhole = new("whole_mean", "mean time until whole", Statistic.Mean, AxisUnit.Seconds, Value: null),
        WholeP99 = new("whole_p99", "p99 time until whole", Statistic.P99, AxisUnit.Seconds, Value: null),
        RollingTime = new("rolling_time", "time of a rolling incident", Statistic.Mean, AxisUnit.Seconds, Value: null);

    /// <summary>The measures of a whole node. Each works in the <c>--goal</c> of <c>fleet</c> and <c>server</c>.</summary>
    internal static IReadOnlyList<Measure> OfNodes { get; } = [MeanWhole, WholeP99, RollingTime];

    /// <summary>The volume ends without a primary, whether or not a node has every acknowledged write.</summary>
    internal static readonly Measure NeedsOperator = Share("needs_operator", "needs an operator", EndsAs(Ending.Unavailable));

    /// <summary>How many of a fleet's volumes have <see cref="Lost"/> in a year. No single trial has this rate.</summary>
    internal static readonly Measure YearlyLosses =
        new("losses_per_year", "losses of writes", Statistic.Mean, AxisUnit.None, Value: null);

    internal static readonly Measure MedianRecovery = Time("recovery_median", "median recovery", SlowestS, Statistic.Median);

    /// <summary>The mean recovery in the scenarios in which every replica recovers.</summary>
    internal static readonly Measure CompletedRecovery = Time("recovered_s_mean", "mean completed recovery", SlowestS.OnlyIf(Recovers));

    internal static readonly Measure RebuiltRecovery =
        Time("rebuilt_s_mean", "mean recovery with a rebuild", CompletedRecovery.Value!.OnlyIf(HasRebuild));

    /// <summary>A peak cannot exceed the device, so endless replays count too. Leaving them out would flatter their version.</summary>
    internal static readonly Measure MeanPeakWal =
        Size("wal_peak_bytes_mean", "mean peak WAL", WalPeakBytes).Weighed(Topic.Wal, "keeps less WAL", "keeps more WAL");

    // The first recovery: the outcomes, and its time.
    internal static readonly Measure CaughtUp = Share(OutcomeKind.CaughtUp, CopiesFirst | !Recovers)
        .Weighed(Topic.Time, "catches up more often", "catches up less often", OfDelay) with
    { Title = "How often the replica catches up", Verb = "does not catch up", IsMoreBetter = true };

    internal static readonly Measure FirstRebuilt = Share("first_rebuilt", "rebuilt first", CopiesFirst & Recovers) with
    { Title = "How often the first recovery is a rebuild", Margin = OfDelay };

    internal static readonly Measure ByAccident = Share(OutcomeKind.RebuiltByAccident, FirstRebuilt.Value! & !IsExplicit);

    internal static readonly Measure NotExplicit = Share("not_explicit", "not explicit", !IsExplicit);

    internal static readonly Measure FirstMedian = Time("recovery_s_median", "median first recovery", FirstOrNeverS, Statistic.Median)
        .Weighed(Topic.Time, "recovers faster", "recovers more slowly") with
    { RanksLast = NotRecovered };

    internal static readonly Measure FirstP99 = Time("recovery_s_p99", "p99 first recovery", FirstOrNeverS, Statistic.P99)
        .Weighed(Topic.Time, "has a shorter tail", "has a longer tail") with
    { RanksLast = NotRecovered };

    /// <summary>Over the first recoveries that end. A plot's mean of that column includes the others, as never.</summary>
    internal static readonly Measure FirstMean = Time("recovery_s_mean", "mean completed first recovery", FirstRecoveryS);

    /// <summary>Every trial has this time, so any two can be compared. It is 0 if there was nothing to recover from.</summary>
    internal static readonly Measure FirstTime = Time("first_s", "first recovery", If(FirstOrNeverS.IsMissing, 0, FirstOrNeverS));

    /// <summary>The share in which <see cref="FirstTime"/> is clearly longer than a rival's. Quantiles hide a gain in a minority.</summary>
    internal static readonly Measure Later = Share("clearly_later", "recovers clearly later", flag: null)
        .Weighed(Topic.Time, "recovers clearly sooner", "recovers clearly later", OfLaterShare);

    internal static readonly Measure MeanBlocked = Time("blocked_mean", "mean time with writes stalled", BlockedS);

    internal static readonly Measure MeanUnavailable = Time("unavailable_mean", "mean time without a primary", UnavailableS);

    // Means that stay the same whatever the horizon.
    internal static readonly Measure Blocked = MeanBlocked.IfSettled("blocked_s_mean", "mean time blocked")
        .Weighed(Topic.Writes, "blocks writes for less time", "blocks writes longer");

    /// <summary>It replaces <see cref="Blocked"/> where primaries fail, since one that is promoted early may be unable to commit.</summary>
    internal static readonly Measure WithoutWrites = MeanStall.IfSettled("without_writes_s_mean", "mean time without writes")
        .Weighed(Topic.Writes, "has less downtime", "has more downtime") with
    { IsOfFailovers = true };

    internal static readonly Measure WithoutPrimary =
        MeanUnavailable.IfSettled("unavailable_s_mean", "mean settled time without a primary") with { IsOfFailovers = true };

    internal static readonly Measure Sent = MeanSent.IfSettled("transferred_bytes_mean", "mean traffic");

    internal static readonly Measure Unsettled = Share("unsettled", "never settles", !IsSettled);

    /// <summary>Confirms a gap in <see cref="WriteStall"/>, which may be only a few seconds on either side of the minute.</summary>
    internal static readonly Measure LongerStop =
        Share("no_writes_over_70_s", "no writes for over 70 s", WithoutWritesS.Reaches(_longerStopS));

    internal static readonly Measure OutOfEvents = Share("out_of_events", "out of events", EndsAs(Ending.EventBudget));

    // What a failing primary does.
    internal static readonly Measure Leaked =
        Share("leaks", "discarded writes come back", LeakedEntries.Exceeds(0)).Unsafe("brings discarded writes back") with
        { Verb = "brings discarded writes back" };

    internal static readonly Measure TwoPrimaries =
        Share("two_primaries", "two primaries at once", Breaks(Promise.TwoPrimaries)).Unsafe("lets a replaced primary serve") with
        { Verb = "has two primaries at once" };

    /// <summary>1 or 0. A sweep does not count two primaries, so a report asks its sequences of faults.</summary>
    internal static readonly Measure TwoPrimariesPossible = Share("two_primaries_possible", "can have two primaries at once", flag: null)
        .Weighed(Topic.Safety, "avoids two primaries at once", "can have two primaries at once", OfSafety);

    /// <summary>The volume ends without a primary, although a node has every acknowledged write.</summary>
    internal static readonly Measure LeftWithoutPrimary =
        Share("no_primary", "left without a primary", Breaks(Promise.NoPrimary)) with { IsOfFailovers = true };

    /// <summary>Besides <see cref="Lost"/>, the promise covers payloads that are lost while no primary serves. Rows lack those.</summary>
    internal static readonly Measure LostEntriesOrPayloads =
        Share("lost_entries_or_payloads", "lost entries or payloads", Breaks(Promise.Lost)) with { IsOfFailovers = true };

    internal static readonly Measure LostWithoutDiskLoss =
        Share("lost_without_disk_loss", "lost with all disks intact", Lost.Value! & Simulated(trial => !trial.LosesDisk));

    /// <summary>
    /// The scenarios whose outages hit every replica, and those of them that lose writes. As a pair they stay out of
    /// <see cref="Shares"/>, because <c>why</c> runs examples without their weather.
    /// </summary>
    internal static readonly (Measure Scenarios, Measure Lost) AllOut = (
        Share("all_out", "all replicas drop out", HitsAllReplicas) with { IsOfFailovers = true },
        Share("lost_with_all_out", "lost with all replicas out", Lost.Value! & HitsAllReplicas) with { IsOfFailovers = true });

    /// <summary>A trial that ran out of events might still have done the harm.</summary>
    internal static readonly Measure
        MayHideLoss = Share("may_hide_loss", "cut off before any loss", OutOfEvents.Value! & !Lost.Value!),
        MayHideLeak = Share("may_hide_leak", "cut off before any write came back", OutOfEvents.Value! & !Leaked.Value!);

    internal static readonly Measure EverWithoutPrimary =
        Share("ever_unavailable", "ever without a primary", UnavailableS.Exceeds(0)) with { Verb = "has no primary", IsOfFailovers = true };

    internal static readonly Measure EverBlocked =
        Share("ever_blocked", "writes ever stalled", BlockedS.Exceeds(0)) with { Verb = "blocks writes" };

    internal static readonly Measure NeverResumes =
        InFailovers(Share("never_resumes", "writes never resume", Simulated(trial => trial.HeldBackAtEnd == 1)));

    internal static readonly Measure WritePause = InFailovers(
        Time("write_pause_s_median", "median write pause", If(IsStuck, double.PositiveInfinity, WithoutWritesS), Statistic.Median));

    internal static readonly Measure ReadPause = InFailovers(Time(
        "read_pause_s_median", "median read pause", If(EndsAs(Ending.Unavailable), double.PositiveInfinity, UnavailableS),
        Statistic.Median));

    internal static readonly Measure LostInTest = Lost.InTest(), LeakedInTest = Leaked.InTest();

    internal static readonly Measure StuckInTest = Stuck.InTest(), WithoutWritesInTest = WithoutWrites.InTest();

    /// <summary>The criteria of a verdict, the most important first.</summary>
    internal static List<Measure> OfVerdict { get; } =
    [
        Lost, Leaked, LostInTest, LeakedInTest, TwoPrimaries, TwoPrimariesPossible, NotRecovered, FirstMedian, Later, FirstP99, Stuck,
        Blocked, WithoutWrites, StuckInTest, WithoutWritesInTest, CaughtUp, MeanPeakWal,
    ];

    /// <summary>What an experiment must measure for a verdict.</summary>
    internal static Measure[] OfTrials { get; } =
        [.. OfVerdict.Where(measure => measure is { Value: not null, IsOfSafetyTest: false }), FirstTime];

    /// <summary>The shares and means that every sweep counts in all its scenarios. Each is saved under its key.</summary>
    internal static Measure[] OfSweep { get; } = [NoRebuild, WriteStall, MeanPeakWal];

    internal static Measure[] OfBrokenData { get; } = [LostEntriesOrPayloads, Leaked, TwoPrimaries];

    /// <summary>The measures in steps.csv. Each can be counted from a sweep's rows.</summary>
    internal static Measure[] OfSteps { get; } =
    [
        Lost, Leaked, WithoutWrites, WithoutPrimary, CaughtUp, NoRebuild, ByAccident, NotExplicit, WriteStall, NotRecovered, MeanPeakWal,
        FirstMean, CompletedRecovery,
    ];

    /// <summary>Everything that a report asks about a design, so that all its parts can use one result.</summary>
    internal static Measure[] OfReport { get; } =
    [
        .. OfSteps.Union(OfBrokenData).Union(Named), Stuck, Blocked, LongerStop, LeftWithoutPrimary, NeverResumes, Sent, WritePause,
        ReadPause, RebuiltRecovery, AllOut.Scenarios, AllOut.Lost,
    ];

    /// <summary>Every share that is declared above and that a single trial has or lacks. Each works in <c>why</c>.</summary>
    internal static List<Measure> Shares => field ??=
    [
        .. typeof(Measure).GetFields(BindingFlags.Static | BindingFlags.NonPublic).Select(declared => declared.GetValue(null))
            .OfType<Measure>().Where(measure => measure is { IsShare: true, Value: not null, IsOfSafetyTest: false }),
    ];

    /// <summary>How often a promise is broken; null for a missing primary, which counts as time without writes.</summary>
    internal static Measure? For(Promise promise, bool isInSafetyTest = false) => promise switch
    {
        Promise.Lost => isInSafetyTest ? LostInTest : Lost,
        Promise.CameBack => isInSafetyTest ? LeakedInTest : Leaked,
        Promise.TwoPrimaries => TwoPrimaries,
        Promise.NotRecovered => NotRecovered,
        _ => null,
    };

    private static Measure Listed(Measure measure)
    {
        _named.Add(measure);
        return measure;
    }

    private static Measure InAnswer(Measure measure)
    {
        _ofAnswer.Add(measure);
        return Listed(measure);
    }

    /// <summary>An outcome has one name, whether it is counted or measured.</summary>
    private static Measure Share(OutcomeKind outcome, TrialValue flag) =>
        Share(OutcomeKinds.Column(outcome), OutcomeKinds.Label(outcome), flag) with { Outcome = outcome };

    private static Measure InFailovers(Measure measure) => measure.OnlyIf(LosesPrimary) with { IsOfFailovers = true };

    private static TrialValue Breaks(Promise promise) => Simulated(trial => trial.Breaks(promise));
}
