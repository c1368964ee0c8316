using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Plotting;

/// <summary>
/// The line "missed WAL = retention", where outage × write rate × entry size equals the <see cref="RetainedWal"/>. A panel has it only
/// where its axes and its single values determine all four.
/// </summary>
internal sealed class RetentionLine(PlotPlan plan, int version, int panel)
{
    private const int _segments = 96;

    /// <summary>Fractions of an axis that lie outside the panel.</summary>
    private const double _beforeAxis = -1, _afterAxis = 2;

    private static readonly ParameterDefinition[] _terms = [.. DerivedValue.MissedWal.Factors, RetentionBytes];

    /// <summary>V1 ignores the retention, and a version that reserves from the break catches up far beyond it.</summary>
    internal static bool AppliesTo(ProtocolVersion version) =>
        version.Retention is RetentionRule.Holds or RetentionRule.WindowAndReservations;

    /// <summary>Its points, as fractions of the axes. They can lie outside the panel. Empty if the line does not cross it.</summary>
    internal static List<(double X, double Y)> Of(PlotPlan plan, int version, int panel) =>
        AppliesTo(plan.Versions[version]) ? new RetentionLine(plan, version, panel).Points() : [];

    internal static string Label(PlotPlan plan)
    {
        bool CanExceed(ParameterDefinition one, ParameterDefinition other) =>
            plan.Fields.Specs.Any(specs => !specs.HasAutoRetention && specs.Support(one).Max > specs.Support(other).Min);
        var floor = CanExceed(CheckpointWindow, RetentionBytes) ? ", at least the checkpoint window" : "";
        var ceiling = CanExceed(RetentionBytes, WalCapacityBytes) ? ", at most the WAL device" : "";
        return $"missed WAL = retention{floor}{ceiling}";
    }

    private List<(double X, double Y)> Points()
    {
        List<PlotBins> axes = [.. new[] { plan.Across, plan.Up }.OfType<PlotBins>().Where(bins => TermsOf(bins).Length > 0)];
        if (axes is [var first, var second] && TermsOf(first).Intersect(TermsOf(second)).Any())
        {
            // One axis includes the other, as the missed WAL includes the outage.
            axes = [axes.MaxBy(bins => TermsOf(bins).Length)!];
        }

        var solved = axes.MinBy(bins => (bins.Axis.HasListedValues, bins.Field.Parameter == RetentionBytes));
        var held = _terms.Except(axes.SelectMany(TermsOf))
            .Aggregate((double?)1, (ratio, term) => ratio * Factor(term, SingleValue(term)));
        if (solved is null || held is null)
        {
            return [];
        }

        var other = axes.Find(bins => bins != solved);
        List<(double X, double Y)> points = [];
        foreach (var (along, factor) in FactorsAlong(other))
        {
            if (factor is not null && Crossing(solved, held.Value * factor.Value) is { } at)
            {
                points.Add(solved == plan.Across ? (at, along) : (along, at));
            }
        }

        return points.Exists(point => (solved == plan.Across ? point.X : point.Y) is > 0 and < 1) ? points : [];
    }

    private static ParameterDefinition[] TermsOf(PlotBins bins) => bins.Field.Derived is { } derived && derived.Divisor != CatchupRate
        ? derived.Parameters
        : Array.FindAll(_terms, term => term == bins.Field.Parameter);

    /// <summary>Where missed WAL ÷ retention is 1 on an axis, given the product of its other factors.</summary>
    private double? Crossing(PlotBins bins, double others)
    {
        if (bins.Field.Parameter != RetentionBytes)
        {
            return bins.Axis.FractionOf(1 / others);
        }

        // Any retention is enough within the checkpoint window, and none is beyond the device.
        return (KeptBytes(others) - others) switch
        {
            null => null,
            > 0 => _beforeAxis,
            < 0 => _afterAxis,
            _ => bins.Axis.FractionOf(others),
        };
    }

    /// <summary>A term's part in missed WAL ÷ retention.</summary>
    private double? Factor(ParameterDefinition? term, double? value) =>
        term == RetentionBytes && value is { } bytes ? 1 / KeptBytes(bytes) : value;

    /// <summary>Null if it varies within the panel, or does not limit a catch-up.</summary>
    private double? KeptBytes(double retentionBytes)
    {
        var specs = plan.Fields.Specs[version];
        (double Min, double Max) RangeOf(ParameterDefinition limit)
        {
            var value = specs[limit] is RelativeSpec { Ratio: ConstantSpec ratio } multiple && multiple.BaseParameter == RetentionBytes
                ? ratio.Value * retentionBytes
                : SingleValue(limit);
            return value is { } bytes ? (bytes, bytes) : specs.Support(limit);
        }

        var (window, device) = (RangeOf(CheckpointWindow), RangeOf(WalCapacityBytes));
        if (plan.Versions[version].Retention == RetentionRule.Holds && retentionBytes > device.Min)
        {
            // V1.5 slows writes down when the device is full, so the replica never falls too far behind.
            return null;
        }

        var least = RetainedWal.Bytes(retentionBytes, window.Min, device.Min);
        return least == RetainedWal.Bytes(retentionBytes, window.Max, device.Max) ? least : null;
    }

    /// <summary>A listed value holds across its whole bin, which gives steps.</summary>
    private IEnumerable<(double Fraction, double? Factor)> FactorsAlong(PlotBins? bins) => bins switch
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

    private double? SingleValue(ParameterDefinition term)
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
