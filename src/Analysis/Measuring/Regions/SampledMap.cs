using WalSweep.Analysis.Maps;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Regions;

/// <summary>Counts the report's map from a sample, over any two quantities that vary in it.</summary>
internal sealed class SampledMap
{
    private const int _columns = 48, _rows = 36, _mostListedValues = 12;

    /// <summary>Pairs of axes are compared on this many trials, in so many cells a side.</summary>
    private const int _mostCompared = 10_000, _comparedCells = 8;

    /// <summary>A later pair must explain this much more than an earlier one, and more than chance does in a small sample.</summary>
    private const double _leastGain = 0.02, _chanceGainOfOneTrial = 1.5;

    /// <summary>Of quantities that explain as much, people expect these.</summary>
    private static readonly ParameterDefinition[] _preferred =
    [
        WeatherParameters.Outage, VolumeParameters.WriteRate, VolumeParameters.RetentionBytes, VolumeParameters.CatchupRate,
        RecoveryParameters.RebuildRate, RecoveryParameters.VolumeBytes,
    ];

    private readonly SweepConfig _config;
    private readonly ProtocolVersion _version;
    private readonly RetentionRange? _retention;
    private readonly List<RegionTrial> _trials;

    /// <summary>If the sweep has a few retentions, it takes only the trials with the middle one.</summary>
    internal SampledMap(SweepConfig config, RegionSample sample)
    {
        (_config, _version) = (config, sample.Main.Version);
        var middle = sample.Retentions.ElementAtOrDefault((sample.Retentions.Count - 1) / 2);
        _retention = sample.Retentions.Count > 0 && VersionRegions.UsesSweptRetention(_version) ? new(middle, middle) : null;
        _trials = sample.Main.TrialsWith(_retention);
    }

    /// <summary>The map over the two quantities that explain most outcomes. Null if fewer than two vary.</summary>
    internal RegionPanel? OverDecidingAxes()
    {
        var quantities = Quantities();
        var compared = Math.Min(_trials.Count, _mostCompared);
        var coarse = quantities.ConvertAll(quantity => quantity.Axis.CutEvenly(_comparedCells));
        var cells = quantities.Zip(coarse, (quantity, axis) => Array.ConvertAll(quantity.Values[..compared], axis.CellOf)).ToList();
        var leastGain = Math.Max(_leastGain, _chanceGainOfOneTrial / Math.Sqrt(compared));
        var (best, mostExplained) = ((Across: -1, Up: -1), double.NegativeInfinity);
        for (var up = 1; up < quantities.Count; up++)
        {
            for (var across = 0; across < up; across++)
            {
                var (columns, rows) = (cells[across], cells[up]);
                var grid = OutcomeGrid.Count(coarse[across], coarse[up], compared, at => (columns[at], rows[at], _trials[at].OutcomeKind));
                var explained = OutcomeRegions.ExplainedShare(grid);
                (best, mostExplained) = explained >= mostExplained + leastGain ? ((across, up), explained) : (best, mostExplained);
            }
        }

        return best.Up < 0 ? null : Count(quantities[best.Across], quantities[best.Up]);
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

        var label = parameter == VolumeParameters.RetentionBytes ? "retention" : parameter.Key.Replace('_', ' ');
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

    private RegionPanel Count(Quantity across, Quantity up)
    {
        var (x, y) = (across.Axis, up.Axis.CutEvenly(_rows));
        var cells = OutcomeGrid.Count(
            x, y, _trials.Count, at => (x.CellOf(across.Values[at]), y.CellOf(up.Values[at]), _trials[at].OutcomeKind));
        var places = _trials.Index()
            .ToDictionary(trial => trial.Item.Scenario, trial => (across.Values[trial.Index], up.Values[trial.Index]));
        return new(_version, cells, _retention) { PlaceOf = trial => places[trial.Scenario] };
    }

    /// <summary>What varies among the trials, the preferred quantities first. Rates are in bytes.</summary>
    private List<Quantity> Quantities()
    {
        List<ParameterDefinition> varied = [.. _config.Specs.Varied];
        var drawn = new ScenarioBuffer(_config.CreateSource());
        var values = varied.ConvertAll(_ => new double[_trials.Count]);
        foreach (var (place, trial) in _trials.Index())
        {
            drawn.Draw(trial.Scenario);
            for (var index = 0; index < varied.Count; index++)
            {
                values[index][place] = drawn.Varied[index] * (varied[index].Unit == UnitKind.EntryRate ? drawn.Parameters.EntryBytes : 1);
            }
        }

        Quantity? Of(ParameterDefinition parameter) => parameter switch
        {
            _ when parameter == WeatherParameters.Outage =>
                QuantityOf(parameter, [.. _trials.Select(trial => trial.OutageS)], AxisUnit.Seconds),
            _ when parameter == VolumeParameters.WriteRate =>
                QuantityOf(parameter, [.. _trials.Select(trial => trial.WriteBytesPerS)], AxisUnit.BytesPerSecond),
            _ when !varied.Contains(parameter) || Units.Words(parameter.Unit).Length > 0 => null,
            _ when _version is Variant variant && variant.Settings.ContainsKey(parameter) => null,
            { Unit: UnitKind.EntryRate or UnitKind.ByteRate } =>
                QuantityOf(parameter, values[varied.IndexOf(parameter)], AxisUnit.BytesPerSecond),
            _ => QuantityOf(parameter, values[varied.IndexOf(parameter)], MapPlan.UnitOf(parameter.Unit)),
        };
        return [.. _preferred.Union(varied).Select(Of).OfType<Quantity>()];
    }

    private sealed record Quantity(Axis Axis, double[] Values);
}
