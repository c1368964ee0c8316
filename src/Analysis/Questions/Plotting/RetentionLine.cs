using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Plotting;

/// <summary>
/// The line "missed WAL = retention", where outage × write rate × entry size equals the retention. A panel has it only if each of the four
/// is either part of an axis or has a single value there.
/// </summary>
internal static class RetentionLine
{
    private const int _segments = 96;

    private static readonly ParameterDefinition[] _terms =
        [WeatherParameters.Outage, VolumeParameters.WriteRate, VolumeParameters.EntryBytes, VolumeParameters.RetentionBytes];

    /// <summary>Its points, as fractions of the axes. They can lie outside the panel. Empty if the line does not cross it.</summary>
    internal static List<(double X, double Y)> Of(PlotPlan plan, int version, int panel)
    {
        List<PlotBins> axes = [.. new[] { plan.Across, plan.Up }.OfType<PlotBins>().Where(bins => TermsOf(bins).Length > 0)];
        if (axes is [var first, var second] && TermsOf(first).Intersect(TermsOf(second)).Any())
        {
            // One axis includes the other, as the missed WAL includes the outage.
            axes = [axes.MaxBy(bins => TermsOf(bins).Length)!];
        }

        var solved = axes.MinBy(bins => bins.Axis.HasListedValues);
        var held = _terms.Except(axes.SelectMany(TermsOf))
            .Aggregate((double?)1, (ratio, term) => ratio * Factor(term, SingleValue(plan, term, version, panel)));
        if (solved is null || held is null)
        {
            return [];
        }

        var other = axes.Find(bins => bins != solved);
        List<(double X, double Y)> points = [];
        foreach (var (along, factor) in FactorsAlong(other))
        {
            var at = solved.Axis.FractionOf(Factor(solved.Field.Parameter, 1 / (held * factor))!.Value);
            points.Add(solved == plan.Across ? (at, along) : (along, at));
        }

        return points.Exists(point => (solved == plan.Across ? point.X : point.Y) is > 0 and < 1) ? points : [];
    }

    private static ParameterDefinition[] TermsOf(PlotBins bins) => bins.Field.Derived is { } derived && derived.Parameters.All(IsTerm)
        ? derived.Parameters
        : Array.FindAll(_terms, term => term == bins.Field.Parameter);

    private static bool IsTerm(ParameterDefinition parameter) => _terms.Contains(parameter);

    /// <summary>A term's part in missed WAL ÷ retention. The function is its own inverse.</summary>
    private static double? Factor(ParameterDefinition? term, double? value) =>
        term == VolumeParameters.RetentionBytes ? 1 / value : value;

    /// <summary>A listed value holds across its whole bin, which gives steps.</summary>
    private static IEnumerable<(double Fraction, double? Factor)> FactorsAlong(PlotBins? bins) => bins switch
    {
        null => [(0, 1), (1, 1)],
        { Axis.HasListedValues: true } =>
            from bin in Enumerable.Range(0, bins.Count)
            from side in Enumerable.Range(bin, 2)
            select ((double)side / bins.Count, Factor(bins.Field.Parameter, bins.Axis.EdgeAt(bin))),
        _ =>
            from segment in Enumerable.Range(0, _segments + 1)
            let fraction = (double)segment / _segments
            select (fraction, Factor(bins.Field.Parameter, bins.Axis.ValueAt(fraction))),
    };

    private static double? SingleValue(PlotPlan plan, ParameterDefinition term, int version, int panel)
    {
        if (plan.By is { Axis.HasListedValues: true } by && by.Field.Parameter == term)
        {
            return by.Axis.EdgeAt(panel);
        }

        SpaceSpecs[] specs = [plan.Fields.Specs[version]];
        return Array.Find(plan.Filters, filter => filter.Field.Parameter == term) is { Field: var field }
            && FieldExtent.InConfig(field, specs, plan.Filters) is { Values: [var value] }
            ? value
            : SweepFields.FixedValue(term, specs);
    }
}
