using WalSweep.Analysis.Maps;
using WalSweep.Sweep.Parquet;

namespace WalSweep.Analysis.Plotting;

/// <summary>The values that a field takes: their range and scale, and the values themselves if they are few.</summary>
internal sealed record FieldExtent(double Min, double Max, AxisScale Scale, IReadOnlyList<double>? Values)
{
    private const int _mostValues = 32;

    /// <summary>Results can be tiny by rounding, so their axes span at most this ratio.</summary>
    private const double _widestRatio = 1e7;

    /// <summary>A product of parameters can really span more.</summary>
    private const double _widestDerivedRatio = 1e15;

    /// <summary>Whether a logarithmic scale needs one more bin, from 0 up to <see cref="Min"/>.</summary>
    internal bool StartsAtZero { get; private init; }

    /// <summary>Whether a range needs one more bin, for "never" or "none".</summary>
    internal bool HasInfinity { get; private init; }

    internal int ExtraBins => Values is null ? (StartsAtZero ? 1 : 0) + (HasInfinity ? 1 : 0) : 0;

    /// <summary>What the config and the filters allow; null if only the rows can tell.</summary>
    internal static FieldExtent? InConfig(RowField field, IReadOnlyList<SpaceSpecs> specs, IEnumerable<RowFilter> allFilters)
    {
        if (field.Derived is { } derived)
        {
            var isNarrowed = allFilters.Any(filter => filter.Field.Sources.Intersect(field.Sources).Any());
            return isNarrowed || !specs.All(derived.FillsRangeIn) ? null : OfDerived(derived, specs);
        }

        RowFilter[] filters = [.. allFilters.Where(filter => filter.Field == field)];
        bool Passes(double value) => filters.All(filter => filter.Passes(value));

        // A scenario without an outage stores its length as 0.
        var hasZero = field.Parameter == WeatherParameters.Outage && specs[0].Support(WeatherParameters.Outages).Min == 0 && Passes(0);
        if (ListedIn(field, specs) is { } listed)
        {
            var isMeasured = field.Parameter is not null && specs.Any(one => one[field.Parameter] is EmpiricalSpec);
            return OfValues([.. (hasZero ? listed.Prepend(0) : listed).Where(Passes)], mayList: !isMeasured);
        }

        if (field.Parameter is not { } parameter || specs.Any(one => one[parameter] is AutoSpec))
        {
            return null;
        }

        var ranges = specs.Select(one => MapPlan.Range(one, parameter)).Where(range => double.IsFinite(range.Max)).DefaultIfEmpty();
        var min = filters.Select(filter => filter.Bounds.Min).Append(ranges.Min(range => range.Min)).Max();
        var max = filters.Select(filter => filter.Bounds.Max).Append(ranges.Max(range => range.Max)).Min();

        // The range omits a distribution's tails, which may be just what a filter selects.
        var mayNeedTails = filters.Length > 0 && specs.Any(one => MapPlan.Range(one, parameter) != one.Support(parameter));
        if (!(min < max) || mayNeedTails || (field.IsWhole && max - min < _mostValues))
        {
            return null;
        }

        var scale = specs[0][parameter] switch
        {
            FamilySpec { Family.Name: "uniform" } => AxisScale.Linear,
            FamilySpec { Family.Name: "log_uniform" } when min > 0 => AxisScale.Logarithmic,
            _ => MapPlan.ScaleOf(min, max),
        };
        return new(hasZero && scale == AxisScale.Linear ? 0 : min, max, scale, null)
        {
            StartsAtZero = hasZero && scale == AxisScale.Logarithmic,
            HasInfinity = specs.Any(one => double.IsInfinity(one.Support(parameter).Max)) && Passes(double.PositiveInfinity),
        };
    }

    /// <summary>Scans the selected rows. Null if none of them has a value.</summary>
    internal static FieldExtent? InRows(RowField field, PlotScan rows, int[] placeOfVersion, RowFilter[] filters)
    {
        var (distinct, min, leastPositive, max) = (new HashSet<double>(), double.PositiveInfinity, double.PositiveInfinity, 0.0);
        rows.Run([field, .. filters.Select(filter => filter.Field)], further: [], batch =>
        {
            batch.Select(placeOfVersion, filters);
            var cells = batch.Cells;
            var values = batch[field.Value];
            lock (distinct)
            {
                for (var row = 0; row < values.Length; row++)
                {
                    var value = values[row];
                    if (cells[row] >= 0 && double.IsFinite(value))
                    {
                        (min, max) = (Math.Min(min, value), Math.Max(max, value));
                        leastPositive = value > 0 ? Math.Min(leastPositive, value) : leastPositive;
                    }

                    if (cells[row] >= 0 && (distinct.Count <= _mostValues ? !double.IsNaN(value) : double.IsInfinity(value)))
                    {
                        distinct.Add(value);
                    }
                }
            }
        });
        var widestRatio = field.Derived is null ? _widestRatio : _widestDerivedRatio;
        return distinct.Count <= _mostValues
            ? OfValues([.. distinct.Order()], field.IsWhole || distinct.DistinctBy(field.Text).Count() == distinct.Count)
            : OfRange(min, leastPositive, max, widestRatio) with { HasInfinity = distinct.Contains(double.PositiveInfinity) };
    }

    private static FieldExtent? OfDerived(DerivedValue derived, IReadOnlyList<SpaceSpecs> specs)
    {
        var (min, max) = (specs.Min(one => derived.RangeIn(one).Min), specs.Max(one => derived.RangeIn(one).Max));
        return min > 0 && min < max ? OfRange(min, min, max, _widestDerivedRatio) : null;
    }

    /// <summary>Values that were measured, or differ only by rounding, belong on a scale rather than in a list.</summary>
    private static FieldExtent? OfValues(double[] ascending, bool mayList)
    {
        if (ascending.Length == 0)
        {
            return null;
        }

        var range = OfRange(ascending[0], ascending.FirstOrDefault(value => value > 0), ascending.LastOrDefault(double.IsFinite));
        return range with
        {
            Values = ascending.Length <= (mayList ? _mostValues : 1) ? ascending : null,
            HasInfinity = double.IsInfinity(ascending[^1]),
        };
    }

    private static FieldExtent OfRange(double min, double leastPositive, double max, double widestRatio = _widestRatio)
    {
        var start = Math.Max(leastPositive, max / widestRatio);
        return MapPlan.ScaleOf(start, max) == AxisScale.Linear
            ? new(max - min < max / _widestRatio ? 0 : min, max, AxisScale.Linear, null)
            : new(start, max, AxisScale.Logarithmic, null) { StartsAtZero = min < start };
    }

    private static IEnumerable<double>? ListedIn(RowField field, IReadOnlyList<SpaceSpecs> specs)
    {
        if (field.Parameter is not { } parameter)
        {
            return field.Column.Type == ColumnType.Boolean ? [0, 1] : null;
        }

        var lists = specs.Distinct()
            .Select(one => (one[parameter] as EmpiricalSpec)?.Values ?? new ChoiceValues(one).Of(parameter)).ToList();
        return lists.Contains(null) ? null : lists.SelectMany(values => values!).Distinct().Order();
    }
}
