using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Verdicts;

/// <summary>How much a difference weighs. The README of this folder states the same rule.</summary>
internal enum Weight
{
    /// <summary>The difference may be chance, or is too small to matter.</summary>
    None,

    /// <summary>The difference decides only if nothing else differs.</summary>
    TieBreak,

    Small,

    Large,

    /// <summary>The difference outweighs any gain in time.</summary>
    Safety,
}

/// <summary>What a measure is about. A sentence names one measure for each topic.</summary>
internal enum Topic
{
    Safety,
    Recovery,
    Time,
    Writes,
    Wal,
}

/// <summary>
/// Something by which alternatives are compared. Less is better. The report and <c>rules</c> take their measures from
/// <see cref="All"/>, so a new one needs no change elsewhere.
/// </summary>
/// <param name="Name">Its name in verdict.json and in the first table.</param>
/// <param name="Heading">Its row in that table.</param>
/// <param name="Topic">What it is about.</param>
/// <param name="Less">What an alternative with less of it does, such as "recovers faster".</param>
/// <param name="More">The same for more.</param>
internal sealed record Measure(string Name, string Heading, Topic Topic, string Less, string More)
{
    /// <summary>For a table of means in which some replicas do not recover.</summary>
    internal const string SettledNote = "Means leave out endless replays and writes that never resume.";

    private const string _ifPrimaryFails = " if the primary fails too";

    internal static Measure Lost { get; } = new(
        "losses", "acknowledged writes lost", Topic.Safety, "loses acknowledged writes less often", "loses acknowledged writes more often")
    { InTrial = trial => trial.Breaks(Promise.Lost) };

    internal static Measure Leaked { get; } = new(
        "leaks", "discarded writes come back", Topic.Safety, "brings discarded writes back less often",
        "brings discarded writes back more often")
    { InTrial = trial => trial.Breaks(Promise.CameBack) };

    internal static Measure TwoPrimaries { get; } = new(
        "two_primaries", "two primaries at once", Topic.Safety, "lets a replaced primary serve less often",
        "lets a replaced primary serve more often")
    { InTrial = trial => trial.Breaks(Promise.TwoPrimaries) };

    /// <summary>1 or 0. A sweep does not count two primaries, so a report asks its sequences of faults.</summary>
    internal static Measure TwoPrimariesPossible { get; } = new(
        "two_primaries_possible", "can have two primaries at once", Topic.Safety, "avoids two primaries at once",
        "can have two primaries at once");

    internal static Measure LostInTest { get; } =
        Lost with { Name = "test_losses", Heading = Lost.Heading + _ifPrimaryFails, Condition = _ifPrimaryFails };

    internal static Measure LeakedInTest { get; } =
        Leaked with { Name = "test_leaks", Heading = Leaked.Heading + _ifPrimaryFails, Condition = _ifPrimaryFails };

    internal static Measure NotRecovered { get; } =
        new("not_recovered", "not recovered", Topic.Recovery, "leaves fewer replicas unrecovered", "leaves more replicas unrecovered")
        { Gaps = Margins.InVerdict.OfNotRecovered, InTrial = trial => trial.OutcomeKind == OutcomeKind.NotRecovered ? 1 : 0 };

    internal static Measure Median { get; } =
        new("recovery_s_median", "recovery time, median", Topic.Time, "recovers faster", "recovers more slowly") { Statistic = "median" };

    /// <summary>Over the first recoveries that end. A verdict on versions weighs their quantiles instead.</summary>
    internal static Measure Mean { get; } = Median with
    { Name = "recovery_s_mean", Heading = "recovery time, mean", Statistic = "mean", InTrial = trial => trial.Outcome.RecoveryS };

    /// <summary>The share of scenarios in which one recovers clearly later than the other. Quantiles hide a gain in a minority.</summary>
    internal static Measure Later { get; } =
        new("clearly_later", "recovers clearly later", Topic.Time, "recovers clearly sooner", "recovers clearly later")
        { Gaps = Margins.InVerdict.OfLaterShare };

    internal static Measure Tail { get; } =
        new("recovery_s_p99", "recovery time, p99", Topic.Time, "has a shorter p99 recovery time", "has a longer p99 recovery time")
        { Statistic = "", Gaps = Margins.InVerdict.OfTailS };

    /// <summary>A mean time cannot include writes that wait forever, so this share counts them.</summary>
    internal static Measure Stuck { get; } = new(
        "writes_stuck", "writes stay blocked or slowed", Topic.Writes, "leaves writes stuck less often", "leaves writes stuck more often")
    { Gaps = Margins.InVerdict.OfNotRecovered, InTrial = trial => trial.HeldBackAtEnd > 0 ? 1 : 0 };

    internal static Measure StuckInTest { get; } = Stuck with
    { Name = "test_writes_stuck", Heading = "writes stuck" + _ifPrimaryFails, Condition = _ifPrimaryFails, IsOfFailovers = true };

    internal static Measure Blocked { get; } =
        new Measure("blocked_s_mean", "writes blocked, mean", Topic.Writes, "blocks writes for less time", "blocks writes longer")
        { Statistic = "mean", InTrial = trial => trial.Outcome.BlockedS }.IfSettled();

    /// <summary>
    /// This measure replaces <see cref="Blocked"/> where primaries fail. The time without a primary would mislead, because a
    /// primary that is promoted early may be unable to commit.
    /// </summary>
    internal static Measure WithoutWrites { get; } =
        new Measure("without_writes_s_mean", "time without writes, mean", Topic.Writes, "has less downtime", "has more downtime")
        { Statistic = "mean", IsOfFailovers = true, InTrial = trial => trial.WithoutWritesS }.IfSettled();

    internal static Measure WithoutWritesInTest { get; } = WithoutWrites with
    { Name = "test_without_writes_s_mean", Heading = $"write pause{_ifPrimaryFails}, mean", Condition = _ifPrimaryFails };

    internal static Measure WithoutPrimary { get; } =
        new Measure("unavailable_s_mean", "time without a primary, mean", Topic.Writes, "gets a primary sooner", "gets a primary later")
        { Statistic = "mean", IsOfFailovers = true, InTrial = trial => trial.Outcome.UnavailableS }.IfSettled();

    /// <summary>Its value is the share that did not catch up, so that less is better. People see the share that did.</summary>
    internal static Measure CaughtUp { get; } =
        new("caught_up", "caught up", Topic.Time, "catches up more often", "catches up less often")
        {
            Gaps = Margins.InVerdict.OfCaughtUp,
            ShowsComplement = true,
            InTrial = trial => trial.OutcomeKind == OutcomeKind.CaughtUp ? 0 : 1,
        };

    /// <summary>A peak cannot exceed the device, so endless replays count too. Leaving them out would flatter their version.</summary>
    internal static Measure WalKept { get; } =
        new("wal_peak_bytes_mean", "peak WAL, mean", Topic.Wal, "keeps less WAL", "keeps more WAL")
        {
            Statistic = "mean peak",
            Gaps = Margins.InVerdict.OfWalBytes,
            InTrial = trial => trial.Outcome.WalPeakBytes,
            IsInEveryTable = true,
        };

    /// <summary>Only the studies of V2's limits and choices use it.</summary>
    internal static Measure Sent { get; } =
        new Measure("transferred_bytes_mean", "data sent, mean", Topic.Wal, "saves traffic", "sends more data")
        { Statistic = "mean", InTrial = trial => trial.Outcome.TransferredBytes }.IfSettled();

    /// <summary>The trials that the means leave out. Ending them is what the progress check is for.</summary>
    internal static Measure Endless { get; } =
        new("endless_share", "replay never ends", Topic.Recovery, "stops endless replays", "lets replays run forever")
        { InTrial = trial => trial.IsSettled ? 0 : 1 };

    /// <summary>A trial that reaches the horizon counts with the share at its end, as an ever longer horizon would have it.</summary>
    internal static Measure HeldBack { get; } =
        new Measure("held_back_share", "writes held back", Topic.Writes, "holds fewer writes back", "holds more writes back")
        { InTrial = trial => trial.ReachesHorizon ? trial.HeldBackAtEnd : BlockedShare(trial) };

    /// <summary>The most important first.</summary>
    internal static List<Measure> All { get; } =
    [
        Lost, Leaked, LostInTest, LeakedInTest, TwoPrimaries, TwoPrimariesPossible, NotRecovered, Median, Mean, Later, Tail, Stuck,
        Blocked, WithoutWrites, StuckInTest, WithoutWritesInTest, CaughtUp, WalKept,
    ];

    /// <summary>The measures that have a value in each trial, except their twins for the safety test.</summary>
    internal static IEnumerable<Measure> OfTrials => All.Where(measure => measure is { InTrial: not null, IsOfSafetyTest: false });

    internal static IEnumerable<Measure> OfSafety => OfTrials.Where(measure => measure.Topic == Topic.Safety);

    internal static IEnumerable<Measure> InEveryTable => All.Where(measure => measure.IsInEveryTable);

    /// <summary>
    /// Its value in one trial: 1 or 0 for a share, bytes under <see cref="Topic.Wal"/>, and otherwise seconds. The measure is the mean of
    /// these, without any NaN. Null if it is no mean, such as a median.
    /// </summary>
    internal Func<FinishedTrial, double>? InTrial { get; init; }

    /// <summary>For a measure that comes from a histogram: its value in one trial, or NaN.</summary>
    internal Func<FinishedTrial, double>? InHistogram { get; init; }

    /// <summary>Names its result in an experiment. A twin for the safety test has the same id.</summary>
    internal string Id { get => field ?? (IsOfSafetyTest ? Name["test_".Length..] : Name); init; }

    /// <summary>Whether it leaves out the trials that never settle, because their values grow with the horizon.</summary>
    internal bool SkipsUnsettled { get; private init; }

    /// <summary>Whether the table of <c>rules</c> ends with it.</summary>
    private bool IsInEveryTable { get; init; }

    /// <summary>What to write before a time or a size; null for a share.</summary>
    internal string? Statistic { get; init; }

    /// <summary>Whether people see the share of the other scenarios.</summary>
    internal bool ShowsComplement { get; private init; }

    /// <summary>When it applies, if not in the sweep's own scenarios.</summary>
    internal string Condition { get; private init; } = "";

    private Margins.InVerdict.Gaps Gaps { get; init; } = Topic == Topic.Safety ? Margins.InVerdict.OfSafety : Margins.InVerdict.OfTimeS;

    internal bool IsOfSafetyTest => Condition.Length > 0;

    /// <summary>Whether it takes a failing primary to measure it.</summary>
    internal bool IsOfFailovers { get; init; } = Topic == Topic.Safety;

    internal bool IsLostWrites => this == Lost || this == LostInTest;

    internal bool IsRecoveryTime => Topic == Topic.Time && this != CaughtUp;

    /// <summary>A mean or share that no verdict weighs, and that therefore needs no words.</summary>
    internal static Measure Unweighed(string name, Func<FinishedTrial, double> inTrial) =>
        new(name, name, Topic.Recovery, "", "") { InTrial = inTrial };

    /// <summary>How often a promise is broken; null for a missing primary, which counts as time without writes.</summary>
    internal static Measure? For(Promise promise, bool isInSafetyTest = false) => promise switch
    {
        Promise.Lost => isInSafetyTest ? LostInTest : Lost,
        Promise.CameBack => isInSafetyTest ? LeakedInTest : Leaked,
        Promise.TwoPrimaries => TwoPrimaries,
        Promise.NotRecovered => NotRecovered,
        _ => null,
    };

    /// <summary>A value as people see it.</summary>
    internal double Shown(double value) => ShowsComplement ? 1 - value : value;

    internal string Text(double value)
    {
        if (this == TwoPrimariesPossible)
        {
            return value switch
            {
                double.NaN => "undecided",
                > 0 => "yes",
                _ => "no",
            };
        }

        if (Topic == Topic.Wal)
        {
            return NumberText.Bytes(value);
        }

        if (Statistic is not null)
        {
            return double.IsPositiveInfinity(value) ? NumberText.Never : NumberText.CountedDuration(value);
        }

        return Topic == Topic.Safety ? NumberText.RarePercent(value) : NumberText.Percent(Shown(value));
    }

    /// <summary>The weight of a difference that is not due to chance. More scenarios do not change it.</summary>
    internal Weight Weigh(double less, double more)
    {
        var gap = more - less;
        if (!IsClearlyMore(more, less) || gap < Gaps.Least)
        {
            return Weight.None;
        }

        if (Topic == Topic.Safety)
        {
            return gap >= Gaps.Large ? Weight.Safety : Weight.Small;
        }

        if (this == CaughtUp)
        {
            return Weight.TieBreak;
        }

        // WAL only takes space on a device that is already there, so it weighs one step less than time.
        var isLarge = gap >= Gaps.Large && more >= Margins.InVerdict.TimesForLarge * less;
        if (Topic == Topic.Wal)
        {
            return isLarge ? Weight.Small : Weight.TieBreak;
        }

        return isLarge ? Weight.Large : Weight.Small;
    }

    private Measure IfSettled() => this with { SkipsUnsettled = true, InTrial = trial => trial.IsSettled ? InTrial!(trial) : double.NaN };

    private static double BlockedShare(FinishedTrial trial) => trial.Outcome.BlockedS / trial.Outcome.EndS;

    private bool IsClearlyMore(double more, double less)
    {
        var isShare = Statistic is null;
        if (isShare)
        {
            return Margins.IsMoreOften(more, less);
        }

        // A time of "never" is left to the share that does not recover.
        return double.IsFinite(more) && Margins.IsLonger(more, less);
    }
}
