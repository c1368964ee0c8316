using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Measures;

/// <summary>How the values of many trials become one number.</summary>
internal enum Statistic
{
    Share,
    Mean,
    Median,
    P99,
    Peak,
}

/// <summary>What a measure is about. A verdict's sentence names one measure for each topic.</summary>
internal enum Topic
{
    Safety,
    Recovery,
    Time,
    Writes,
    Wal,
}

/// <summary>A number by which designs are compared. Less is better. <c>Measure.Catalogue.cs</c> declares them all.</summary>
/// <param name="Key">As it is typed after <c>--goal</c> and <c>--show</c>. It also names the measure's total in a result.</param>
/// <param name="Heading">In tables, on axes and in sentences.</param>
/// <param name="Statistic">How its values are summed up.</param>
/// <param name="Unit">None for a share.</param>
/// <param name="Value">Its value in one trial. Null if no single trial has one, as for a whole node.</param>
internal sealed partial record Measure(string Key, string Heading, Statistic Statistic, AxisUnit Unit, TrialValue? Value)
{
    /// <summary>For a table of means in which some replicas do not recover.</summary>
    internal const string SettledNote = "Means leave out endless replays and writes that never resume.";

    /// <summary>Its documented name in verdict.json and steps.csv.</summary>
    internal string Name { get => field ?? Key; init; }

    /// <summary>The start of a plot's title.</summary>
    internal string Title { get => field ?? DisplayText.Capital(Heading); init; }

    /// <summary>Whether people see the share of the other scenarios.</summary>
    internal bool IsMoreBetter { get; private init; }

    /// <summary>The outcome whose share people see, if it is one.</summary>
    internal OutcomeKind? Outcome { get; private init; }

    /// <summary>Whether it takes a failing primary to measure it.</summary>
    internal bool IsOfFailovers { get; init; }

    /// <summary>Null unless it leaves out the trials that never settle. Then this is the same measure with them.</summary>
    internal Measure? OverAllTrials { get; private init; }

    internal bool SkipsUnsettled => OverAllTrials is not null;

    /// <summary>It has no value if any trial has this. With those trials, it would grow with the horizon.</summary>
    internal Measure? VoidedBy { get; private init; }

    /// <summary>In a quantile, as many trials as have this rank last, as never.</summary>
    internal Measure? RanksLast { get; private init; }

    /// <summary>A mean rounds each value to these steps. They are as fine as the largest values allow, which must fit 63 bits.</summary>
    internal double StepsPerUnit { get; init; } = Unit == AxisUnit.Seconds ? 1e6 : 1;

    /// <summary>Whether all values are integers, so that a small quantile is known exactly.</summary>
    internal bool IsWhole { get; init; }

    internal Topic Topic { get; private init; } = Unit switch
    {
        AxisUnit.None => Topic.Recovery,
        AxisUnit.Seconds => Topic.Time,
        _ => Topic.Wal,
    };

    /// <summary>The gaps from which two of its values differ, and differ by much.</summary>
    internal Margin Margin { get; init; } = Unit switch
    {
        AxisUnit.None => Margin.OfFailure,
        AxisUnit.Seconds => Statistic == Statistic.P99 ? Margin.OfTail : Margin.OfTime,
        _ => Margin.OfBytes,
    };

    /// <summary>What a design with less of it does, such as "recovers faster". Only a verdict needs it.</summary>
    internal string Less { get; private init; } = "";

    /// <summary>The same for more.</summary>
    internal string More { get; private init; } = "";

    /// <summary>When it applies, if not in the sweep's own scenarios.</summary>
    internal string Condition { get; private init; } = "";

    internal bool IsShare => Statistic == Statistic.Share;

    internal bool IsOfSafetyTest => Condition.Length > 0;

    internal bool IsLostWrites => Key == Lost.Key;

    internal static Measure Share(string key, string heading, TrialValue? flag) => new(key, heading, Statistic.Share, AxisUnit.None, flag);

    internal static Measure Time(string key, string heading, TrialValue seconds, Statistic statistic = Statistic.Mean) =>
        new(key, heading, statistic, AxisUnit.Seconds, seconds);

    internal static Measure Size(string key, string heading, TrialValue bytes, Statistic statistic = Statistic.Mean) =>
        new(key, heading, statistic, AxisUnit.Bytes, bytes);

    public override int GetHashCode() => Key.GetHashCode(StringComparison.Ordinal);

    /// <summary>Whether a typed name is its key, or its heading in snake case.</summary>
    internal bool IsNamed(string typed) => typed == Key || Heading.Replace(' ', '_').Equals(typed, StringComparison.OrdinalIgnoreCase);

    /// <summary>A value as people see it.</summary>
    internal double Shown(double value) => IsMoreBetter ? 1 - value : value;

    internal string Text(double value) => Format(Shown(value));

    /// <summary>Writes a value that is already <see cref="Shown"/>. A harm that never happens is "none", and NaN is a dash.</summary>
    internal string Format(double shown) => Unit switch
    {
        AxisUnit.Seconds => double.IsPositiveInfinity(shown) ? NumberText.Never : NumberText.CountedDuration(shown),
        AxisUnit.Bytes => NumberText.Bytes(shown),
        _ when Key == YearlyLosses.Key => YearlyRate.Of(shown),
        _ when IsMoreBetter => NumberText.Percent(shown),
        _ => shown == 0 ? "none" : NumberText.RarePercent(shown),
    };

    /// <summary>The same measure over only some trials.</summary>
    internal Measure OnlyIf(TrialValue flag) => this with { Value = Value!.OnlyIf(flag) };

    /// <summary>The same without the trials that never settle, because their values grow with the horizon.</summary>
    private Measure IfSettled(string key, string heading) =>
        new(key, heading, Statistic, Unit, Value!.OnlyIf(TrialValues.IsSettled)) { OverAllTrials = this };

    private Measure Weighed(Topic topic, string less, string more, Margin? margin = null) =>
        this with { Topic = topic, Less = less, More = more, Margin = margin ?? Margin };

    private Measure Unsafe(string verb) =>
        Weighed(Topic.Safety, $"{verb} less often", $"{verb} more often", Margin.OfSafety) with { IsOfFailovers = true };

    /// <summary>Its twin in the safety test, which has the same key.</summary>
    private Measure InTest()
    {
        const string IfPrimaryFails = " if the primary fails too";
        return this with { Name = $"test_{Name}", Heading = Heading + IfPrimaryFails, Condition = IfPrimaryFails, IsOfFailovers = true };
    }
}
