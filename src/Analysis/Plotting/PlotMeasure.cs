using WalSweep.Analysis.Measures;
using WalSweep.Readers.Files;

namespace WalSweep.Analysis.Plotting;

/// <summary>The value of <c>--show</c>: a measure, all three outcomes, or a statistic of a column.</summary>
internal sealed record PlotMeasure(Measure Measure)
{
    /// <summary>Each trial has exactly one of these.</summary>
    internal static readonly PlotMeasure
        CaughtUp = new(Measure.CaughtUp), Rebuilt = new(Measure.FirstRebuilt), NotRecovered = new(Measure.NotRecovered);

    internal static readonly PlotMeasure[] Outcomes = [CaughtUp, Rebuilt, NotRecovered];

    /// <summary>All three outcomes at once.</summary>
    internal static readonly PlotMeasure Outcome =
        new(Measure.CaughtUp) { Name = "outcome", Label = "share of scenarios", Title = "What happens to the replica" };

    /// <summary>The measures that need no column.</summary>
    internal static readonly PlotMeasure[] Named =
        [Outcome, .. Outcomes.UnionBy(Measure.Named.Append(Measure.MedianRecovery).Select(For), one => one.Name)];

    private const string _option = "--show";

    private static readonly Statistic[] _statistics = [Statistic.Mean, Statistic.Median, Statistic.P99];

    /// <summary>As it is typed.</summary>
    internal string Name { get; private init; } = Measure.Key;

    /// <summary>For the colour bar or the vertical axis.</summary>
    internal string Label { get; private init; } = Measure.Heading;

    internal string Title { get; private init; } = Measure.Title;

    /// <summary>Null unless it is a statistic of a column.</summary>
    internal RowField? Field { get; private init; }

    /// <summary>Whether it is the share of something that should be rare.</summary>
    internal bool IsFailure => Measure is { IsShare: true, IsMoreBetter: false } && !IsOfRegions && !IsOfRebuilds;

    /// <summary>Whether it is a share of rebuilds, which have their own colour.</summary>
    internal bool IsOfRebuilds => this == Rebuilt || Measure == Measure.Rebuilt;

    /// <summary>Whether it tells catch-ups from rebuilds. Its plot must then also show the replicas that do not recover.</summary>
    internal bool IsOfRegions => this == Outcome || this == CaughtUp || this == Rebuilt;

    internal bool IsOfOutcomes => IsOfRegions || this == NotRecovered;

    /// <summary>The failure that leaves a cell without a finite value; null if ∞ only means that there is no limit.</summary>
    internal string? CauseOfInfinity => Field is { CanBeNever: false } ? null : (Measure.VoidedBy ?? Measure.NotRecovered).Heading;

    /// <summary>The same in a word, for an axis.</summary>
    internal string WordForInfinity => this switch
    {
        { Field: not null } => Field.WordForInfinity,
        _ when Measure.VoidedBy == Measure.Stuck => "stuck",
        _ => Measure.Unit == AxisUnit.Seconds ? NumberText.Never : "no mean",
    };

    /// <summary>A trial that voids a measure has the value ∞, so its cell gets no number.</summary>
    internal static PlotMeasure For(Measure measure) => measure.VoidedBy?.Value is { } voids
        ? new(measure with { Value = TrialValue.If(voids, double.PositiveInfinity, measure.Value!) })
        : new(measure);

    /// <exception cref="ConfigException">There is no such measure.</exception>
    internal static PlotMeasure Parse(string? typed, SweepFields fields)
    {
        var name = SweepFields.Normalised(typed ?? CaughtUp.Name);
        if (Array.Find(Named, one => one.Name == name || (one != Outcome && one.Measure.IsNamed(name))) is { } found)
        {
            return found;
        }

        List<string> known = [.. Named.Select(share => share.Name)];
        foreach (var field in fields.All.Where(one => one.Names is null))
        {
            foreach (var statistic in _statistics)
            {
                var word = Spelling.Of(statistic);
                string[] spellings =
                    [$"{field.Key}_{word}", $"{field.Column.Name}_{word}", $"{word}_{field.Key}", $"{word}_{field.Column.Name}"];
                if (spellings.Contains(name))
                {
                    return new(field.MeasureOf(name, statistic)) { Field = field };
                }

                known.AddRange(spellings);
            }
        }

        throw PlotRequest.Refusal(_option, $"expected {string.Join(", ", known.Take(Named.Length))}, or a numeric column with _mean, "
            + $"_median or _p99, found {QuotedText.Of(name)}. {SweepFields.Suggestion(name, known, "An example is blocked_p99.")}"
            + fields.ReportHint(name));
    }
}
