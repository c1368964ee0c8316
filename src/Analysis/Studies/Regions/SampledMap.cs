using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Studies;

/// <summary>The two quantities that explain most outcomes in a sample, and the report's map over them.</summary>
/// <param name="X">The horizontal axis.</param>
/// <param name="Y">The vertical axis.</param>
/// <param name="ExplainedShare">The share of trials that have the commonest outcome of their cell, on a coarse grid.</param>
internal sealed record SampledMap(Axis X, Axis Y, double ExplainedShare)
{
    private const int _columns = 48, _rows = 36;

    /// <summary>With more distinct values than this, a quantity is a range.</summary>
    private const int _mostListedValues = 12;

    /// <summary>Pairs of axes are compared on this many scenarios, in so many cells a side.</summary>
    private const int _mostCompared = 10_000, _comparedCells = 8;

    /// <summary>A later pair must explain this much more than an earlier one, and more than chance does in a small sample.</summary>
    private const double _leastGain = 0.02, _chanceGainOfOneTrial = 1.5;

    /// <summary>Of quantities that explain as much, people expect these.</summary>
    private static readonly ParameterDefinition[] _preferred =
    [
        WeatherParameters.Outage, VolumeParameters.WriteRate, VolumeParameters.RetentionBytes, VolumeParameters.CatchupRate,
        RecoveryParameters.RebuildRate, RecoveryParameters.VolumeBytes,
    ];

    /// <summary>Null if fewer than two quantities vary. A few retentions are no quantity, because they get a row each.</summary>
    internal static SampledMap? OverDecidingAxes(RegionSample sample)
    {
        int[] scenarios = [.. sample.ScenariosWith(retention: null).Take(_mostCompared)];
        var quantities = QuantitiesOf(sample, scenarios);
        var coarse = quantities.ConvertAll(quantity => quantity.Axis.CutEvenly(_comparedCells));
        var cells = quantities.Zip(coarse, (quantity, axis) => Array.ConvertAll(quantity.Values, axis.CellOf)).ToList();
        var retentions = RetentionsOf(sample);
        var layers = Array.ConvertAll(scenarios, at => retentions.FindIndex(one => one?.Has(sample.Swept[at].RetentionBytes) != false));
        var outcomes = sample.Versions.ConvertAll(version => Array.ConvertAll(scenarios, at => version.Ends[at].OutcomeKind));
        var leastGain = Math.Max(_leastGain, _chanceGainOfOneTrial * Math.Sqrt((double)retentions.Count / scenarios.Length));
        SampledMap? best = null;
        for (var up = 1; up < quantities.Count; up++)
        {
            for (var across = 0; across < up; across++)
            {
                var explained = outcomes.Average(kinds => Explained(cells[across], cells[up], layers, kinds));
                if (best is null || explained >= best.ExplainedShare + leastGain)
                {
                    best = new(quantities[across].Axis, quantities[up].Axis.CutEvenly(_rows), explained);
                }
            }
        }

        return best;
    }

    /// <summary>A row for each retention, in ascending order.</summary>
    internal List<RetentionRow> Count(RegionSample sample) => RetentionsOf(sample).ConvertAll(retention =>
    {
        var placed = sample.Place(retention, X, Y);
        OutcomeGrid CellsOf(List<PlacedTrial> trials) =>
            OutcomeGrid.Count(X, Y, trials.Count, at => (X.CellOf(trials[at].X), Y.CellOf(trials[at].Y), trials[at].Trial.OutcomeKind));
        return new RetentionRow(retention, sample.Versions.ConvertAll(one => new RegionPanel(one.Version, CellsOf(placed[one.Version]))));
    });

    /// <summary>A single null if the sweep has a range of retentions or several that follow a rule, or if no version uses them.</summary>
    private static List<RetentionRange?> RetentionsOf(RegionSample sample)
    {
        var mostRows = sample.Config.Specs.HasAutoRetention ? 1 : _mostListedValues;
        var listed = RegionSample.FewValues(sample.Swept.Where(one => one.IsOnMap).Select(one => one.RetentionBytes), mostRows);
        var isUsed = sample.Versions.Exists(one => RetainedWal.UsesSweptRetention(one.Version));
        return listed.Count > 0 && isUsed ? [.. listed.Select(bytes => new RetentionRange(bytes, bytes))] : [null];
    }

    /// <summary>It runs for hundreds of pairs before the answer is printed, so it builds no <see cref="OutcomeGrid"/>.</summary>
    private static double Explained(int[] columns, int[] rows, int[] layers, OutcomeKind[] kinds)
    {
        const int Side = _mostListedValues;
        var counts = new int[Side * Side * Side, OutcomeKinds.Count];
        for (var trial = 0; trial < kinds.Length; trial++)
        {
            counts[(((layers[trial] * Side) + rows[trial]) * Side) + columns[trial], (int)kinds[trial]]++;
        }

        long CommonestIn(int cell) => OutcomeRegions.Commonest(new(counts[cell, 0], counts[cell, 1], counts[cell, 2], counts[cell, 3]));
        return (double)Enumerable.Range(0, counts.GetLength(0)).Sum(CommonestIn) / kinds.Length;
    }

    /// <summary>What varies among some scenarios, the preferred quantities first. Rates are in bytes.</summary>
    private static List<Quantity> QuantitiesOf(RegionSample sample, int[] scenarios)
    {
        static AxisUnit UnitOf(ParameterDefinition parameter) =>
            parameter.Unit is UnitKind.EntryRate or UnitKind.ByteRate ? AxisUnit.BytesPerSecond : MapPlan.UnitOf(parameter.Unit);
        var varied = sample.Config.Specs.Varied.Where(parameter => Units.Words(parameter.Unit).Length == 0).ToList();

        // An "auto" retention follows the other quantities, so a reader could not move along its axis.
        var omitsRetention = RetentionsOf(sample) is not [null] || sample.Config.Specs.HasAutoRetention;
        bool CanBeAxis(ParameterDefinition parameter) => parameter == WeatherParameters.Outage || parameter == VolumeParameters.WriteRate
            || (varied.Contains(parameter) && !(omitsRetention && parameter == VolumeParameters.RetentionBytes));
        var parameters = _preferred.Union(varied).Where(CanBeAxis).ToList();
        var values = sample.ValuesOf(scenarios, parameters.ConvertAll(parameter => (parameter.Column, UnitOf(parameter))));
        return [.. parameters.Zip(values, (parameter, own) => QuantityOf(parameter, own, UnitOf(parameter))).OfType<Quantity>()];
    }

    /// <summary>Null if the values differ only by rounding, or one of them is not a number that an axis can show.</summary>
    private static Quantity? QuantityOf(ParameterDefinition parameter, double[] values, AxisUnit unit)
    {
        const double Rounding = 1e-9;

        // A sample never quite reaches the ends of its range, where the round ticks are.
        const double Margin = 0.002;
        var (min, max) = (values.Min(), values.Max());
        if (!Array.TrueForAll(values, double.IsFinite) || max - min <= Rounding * max)
        {
            return null;
        }

        var label = parameter.Key.Replace('_', ' ');
        var listed = RegionSample.FewValues(values, _mostListedValues);
        if (listed.Count > 0)
        {
            return new(Axis.OfValues(parameter.Column, label, unit, listed), values);
        }

        // The scale whose middle is nearer to the median fills its cells more evenly.
        var (linearMiddle, logMiddle) = ((min + max) / 2, Math.Sqrt(min * max));
        var isLogarithmic = min > 0 && max > 2 * min && RegionSample.Median([.. values]) < (linearMiddle + logMiddle) / 2;
        var scale = isLogarithmic ? AxisScale.Logarithmic : AxisScale.Linear;
        return new(new(parameter.Column, label, unit, scale, min * (1 - Margin), max * (1 + Margin), _columns), values);
    }

    private sealed record Quantity(Axis Axis, double[] Values);
}
