using System.Text.RegularExpressions;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Statistics;
using WalSweep.Questions.Alternatives;
using WalSweep.Readers.Files;

namespace WalSweep.Questions.Goals;

/// <summary>A limit on a measure, such as <c>recovery_p99&lt;2h</c>. It is an upper one, unless more of the measure is better.</summary>
internal sealed partial record Goal(Measure Measure, double Limit, bool AllowsEqual) : ICondition
{
    public const string Option = "--goal";

    /// <summary>Keeps 1 − 0.9 from being 0.0999….</summary>
    private const int _digitsOfShare = 12;

    /// <summary>Each group measures one harm. A rebuild matters only because it takes time.</summary>
    private static readonly Measure[][] _alike =
    [
        [Measure.NoRebuild, Measure.RecoveryP99, Measure.MeanRecovery, .. Measure.OfNodes],
        [Measure.WriteStall, Measure.MeanStall, Measure.LongestStall],
        [Measure.Lost, Measure.YearlyLosses],
    ];

    /// <summary>The share of the scenarios that may miss the limit. It is 0 for a peak or a mean, and if none may.</summary>
    public double AllowedShare => Measure.Statistic == Statistic.P99 ? 0.01 : Measure.IsShare ? HarmOf(Limit) : 0;

    /// <summary>Whether a single scenario can break it: it limits a peak, or allows a harm in none.</summary>
    public bool IsAbsolute => Measure.Statistic == Statistic.Peak || (Measure.IsShare && AllowedShare == 0);

    /// <summary>Whether stranding a replica could meet it. The others count that replica as rebuilt, or as infinitely slow.</summary>
    public bool IgnoresStranding => Measure != Measure.NoRebuild && Measure != Measure.NotRecovered
        && Measure != Measure.RecoveryP99 && Measure != Measure.MeanRecovery && !IsOfNode;

    /// <summary>Whether it limits a time of a whole node, and not one of a volume.</summary>
    public bool IsOfNode => Measure.OfNodes.Contains(Measure);

    /// <summary>The limit with all its digits.</summary>
    public string LimitText => Measure.IsShare ? NumberText.ExactPercent(Limit)
        : Measure == Measure.YearlyLosses ? YearlyRate.Exact(Limit)
        : SpecText.AsWritten(Limit, KindOf(Measure.Unit));

    /// <exception cref="ConfigException">The text is no goal.</exception>
    public static Goal Parse(string text, bool hasNodes = false)
    {
        var parts = Syntax().Match(text).Groups;
        var (sign, amount) = (parts["sign"].Value, parts["amount"].Value);
        var measure = MeasureNamed(parts["key"].Value, hasNodes ? [.. Measure.Named, .. Measure.OfNodes] : Measure.Named);
        var isYearly = hasNodes && measure == Measure.Lost;
        var example = $"\"{measure.Key}{(isYearly ? "<0.01/year" : measure.IsMoreBetter ? ">90%" : ExampleLimit(measure.Unit))}\"";
        if (sign.Length == 0)
        {
            throw Refusal($"{measure.Key} has no limit. Put the goal in quotes, or the shell takes < and > for a file: {Option} {example}");
        }

        var hint = measure == Measure.WriteStall ? $". To limit the time, use {Measure.LongestStall.Key}"
            : measure == Measure.Lost && !hasNodes && YearlyRate.Parse(amount) is not null ? ". For a rate, use walsweep fleet"
            : "";
        var limit = (isYearly ? RateOf(amount) : LimitOf(amount, measure.Unit))
            ?? throw Refusal($"expected a limit as in {example}, found {QuotedText.Of(text)}{hint}");
        var goal = new Goal(isYearly ? Measure.YearlyLosses : measure, limit, AllowsEqual: sign.EndsWith('='));
        var isPerfect = goal.HarmOf(limit) == 0;
        if (!sign.StartsWith(measure.IsMoreBetter ? '>' : '<') && !(isPerfect && sign[0] == '='))
        {
            throw Refusal($"{measure.Key} takes {(measure.IsMoreBetter ? "> or >=" : "< or <=")}, as in {example}, found {sign}");
        }

        if (isPerfect && !goal.AllowsEqual)
        {
            throw Refusal($"nothing can meet {QuotedText.Of(text)}. Did you mean {QuotedText.Of($"{measure.Key}={amount}")}?");
        }

        // A replica that never recovers counts as rebuilt.
        return measure == Measure.Rebuilt
            ? goal with { Measure = Measure.NoRebuild, Limit = Math.Round(1 - limit, _digitsOfShare) }
            : goal;
    }

    public static ConfigException Refusal(string message) => new([new(new(Option), "", message)]);

    /// <summary>Whether the user has said by this goal how much of a harm is acceptable.</summary>
    public bool Covers(Measure harm) => harm == Measure || _alike.Any(group => group.Contains(harm) && group.Contains(Measure));

    public bool IsMetBy(ComparedRow row, ComparedRow asConfigured) => Allows(row[Measure]);

    /// <summary>More scenarios never lower a peak, and never bring back a mean that has no value.</summary>
    public bool IsClearlyMissedBy(ComparedRow row, ComparedRow asConfigured)
    {
        var (value, interval) = row.ResultFor(Measure).Shown(Measure);
        var isFinal = Measure.Statistic == Statistic.Peak || double.IsNaN(value);
        return !Allows(value) && (isFinal || !Allows(Measure.IsMoreBetter ? interval.High : interval.Low));
    }

    /// <summary>The harm as a multiple of the allowed one. Where none is allowed, any harm gives a huge number.</summary>
    public double MissOf(ComparedRow row) => HarmOf(row[Measure]) / Math.Max(HarmOf(Limit), float.Epsilon);

    /// <summary>A value that would read like the limit gets a third digit.</summary>
    public string Format(double value)
    {
        var usual = Measure.Format(value);
        if (value == Limit || usual != Measure.Format(Limit) || Measure.Unit == AxisUnit.Bytes || Measure == Measure.YearlyLosses)
        {
            return usual;
        }

        var harm = double.Parse(HarmOf(value).ToString("G3", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);
        return Measure.IsShare ? NumberText.ExactPercent(Measure.IsMoreBetter ? 1 - harm : harm) : UnitText.TimeRoundedDown(value);
    }

    /// <summary>
    /// <paramref name="noun"/> is what a share counts. No sample shows that a goal always holds, so an absolute one says how many were
    /// <paramref name="tried"/>.
    /// </summary>
    public string Describe(string noun, long tried)
    {
        var (strict, orEqual) = Measure.IsMoreBetter ? ("over", "at least") : ("under", "at most");
        var bound = $"{(AllowsEqual ? orEqual : strict)} {LimitText}";
        if (Measure == Measure.YearlyLosses)
        {
            return $"volumes lose writes {(AllowsEqual ? "at most" : "less than")} {LimitText}";
        }

        var sample = NumberText.Counted(tried, noun);
        if (!Measure.IsShare)
        {
            return IsAbsolute ? $"{Measure.Heading} {bound} in all of {sample}" : $"{Measure.Heading} {bound}";
        }

        var subject = Measure == Measure.WriteStall ? $"{Measure.Heading} of over a minute" : Measure.Heading;
        if (!IsAbsolute)
        {
            return $"{subject} in {bound} of {noun}s";
        }

        return Measure == Measure.NotRecovered ? $"the replicas recover in all of {sample}"
            : $"{subject} in {(Measure.IsMoreBetter ? "all" : "none")} of {sample}";
    }

    private static UnitKind KindOf(AxisUnit unit) => unit == AxisUnit.Seconds ? UnitKind.Duration : UnitKind.Size;

    private static Measure MeasureNamed(string typed, IReadOnlyList<Measure> known)
    {
        var name = typed.ToLowerInvariant().Replace(' ', '_');
        var keys = known.Select(one => one.Key).ToList();
        var guess = NearestKey.Find(name, keys) is { } meant ? $". Did you mean {meant}?" : "";
        return known.FirstOrDefault(measure => measure.IsNamed(name))
            ?? throw Refusal($"expected one of {string.Join(", ", keys)}, found {QuotedText.Of(typed)}{guess}");
    }

    private static string ExampleLimit(AxisUnit unit) => unit switch
    {
        AxisUnit.Seconds => "<10min",
        AxisUnit.Bytes => "<20GiB",
        _ => "<1%",
    };

    private static double? RateOf(string amount)
    {
        var perYear = amount is "0" or Units.None ? 0 : YearlyRate.Parse(amount);
        return perYear <= YearlyRate.Least
            ? throw Refusal($"no simulation shows that a fleet never loses writes. Allow more than {YearlyRate.Of(YearlyRate.Least)}")
            : perYear;
    }

    /// <summary>A share needs its percent sign, because 1 could mean 1 % or all.</summary>
    private static double? LimitOf(string amount, AxisUnit unit)
    {
        if (amount is "0" or Units.None)
        {
            return 0;
        }

        if (unit != AxisUnit.None)
        {
            return Quantity.TryParse(amount, KindOf(unit), out var value) ? value : null;
        }

        var isPercent = Units.TryParse(amount.TrimEnd('%', ' '), UnitKind.Ratio, out var percent) && amount.EndsWith('%');
        return isPercent && percent <= 100 ? Math.Round(percent / 100, _digitsOfShare) : null;
    }

    [GeneratedRegex(@"^\s*(?<key>[^<>=]*?)\s*((?<sign>[<>=]=?)\s*(?<amount>.*?))?\s*$", RegexOptions.Singleline)]
    private static partial Regex Syntax();

    private bool Allows(double value) => value == Limit ? AllowsEqual : HarmOf(value) < HarmOf(Limit);

    /// <summary>Less is better. A mean that has no value is the worst.</summary>
    private double HarmOf(double value) => double.IsNaN(value) ? double.PositiveInfinity : Measure.IsMoreBetter ? 1 - value : value;
}
