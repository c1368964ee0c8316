using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Plotting;

/// <summary>
/// The line "missed WAL = retention", where outage × write rate × entry size equals the <see cref="RetainedWal"/>. A panel has it only
/// where its axes and its single values determine all four.
/// </summary>
internal sealed class RetentionLine(PlotPlan plan, int version, int panel)
{
    private static readonly ParameterDefinition[] _terms = [.. DerivedValue.MissedWal.Factors, RetentionBytes];

    /// <summary>The solver asks for them thousands of times.</summary>
    private readonly Dictionary<ParameterDefinition, double?> _singleValues = [];

    /// <summary>V1 ignores the retention, and a version that reserves from the break catches up far beyond it.</summary>
    internal static bool AppliesTo(ProtocolVersion version) =>
        version.Retention is RetentionRule.Holds or RetentionRule.WindowAndReservations;

    /// <summary>Its points, as fractions of the axes. Empty if the line does not cross the panel.</summary>
    internal static List<PointPx> Of(PlotPlan plan, int version, int panel) =>
        AppliesTo(plan.Versions[version]) ? new RetentionLine(plan, version, panel).Points() : [];

    internal static string Label(PlotPlan plan)
    {
        bool CanExceed(ParameterDefinition one, ParameterDefinition other) =>
            plan.Fields.Specs.Any(specs => !specs.HasAutoRetention && specs.Support(one).Max > specs.Support(other).Min);
        var floor = CanExceed(CheckpointWindow, RetentionBytes) ? ", at least the checkpoint window" : "";
        var ceiling = CanExceed(RetentionBytes, WalCapacityBytes) ? ", at most the WAL device" : "";
        return $"missed WAL = retention{floor}{ceiling}";
    }

    private List<PointPx> Points()
    {
        List<PlotBins> axes = [.. new[] { plan.Across, plan.Up }.OfType<PlotBins>().Where(bins => TermsOf(bins).Length > 0)];
        if (axes is [var first, var second] && TermsOf(first).Intersect(TermsOf(second)).Any())
        {
            // One axis includes the other, as the missed WAL includes the outage.
            axes = [axes.MaxBy(bins => TermsOf(bins).Length)!];
        }

        _singleValues[CheckpointWindow] = SingleValue(CheckpointWindow);
        _singleValues[WalCapacityBytes] = SingleValue(WalCapacityBytes);
        var held = _terms.Except(axes.SelectMany(TermsOf))
            .Aggregate((double?)1, (ratio, term) => ratio * Factor(term, SingleValue(term)));
        if (axes.Count == 0 || held is null)
        {
            return [];
        }

        var (usesAcross, usesUp) = (axes.Contains(plan.Across), axes.Exists(bins => bins == plan.Up));
        double RatioAt(double x, double y)
        {
            var across = usesAcross ? Factor(plan.Across.Field.Parameter, x) ?? 1 / x : 1;
            var up = usesUp ? Factor(plan.Up!.Field.Parameter, y) ?? 1 / y : 1;
            return held.Value * across * up;
        }

        // What a retention keeps can be unknown at the ends of its axis. The ratio then takes the retention itself, and draws nothing.
        bool IsKnown(Station station) =>
            axes.TrueForAll(bins => Factor(bins.Field.Parameter, bins == plan.Across ? station.X : station.Y) is not null);

        var line = FormulaLine.Of(plan.Across.Axis, plan.Up?.Axis ?? MapQuantity.Nothing().Axis, RatioAt);
        return [.. line.Stations.OfType<Station>().Where(IsKnown).Select(station => station.Point)];
    }

    private static ParameterDefinition[] TermsOf(PlotBins bins) => bins.Field.Derived is { } derived && derived.Divisor != CatchupRate
        ? derived.Parameters
        : Array.FindAll(_terms, term => term == bins.Field.Parameter);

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
                : _singleValues[limit];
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
