using WalSweep.Analysis.Maps;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Regions;

/// <summary>The first map's panels from a sample, for a sweep whose stored counts cannot give them.</summary>
internal static class SampledPanels
{
    private const int _columns = 48, _rows = 36, _mostListedValues = 12;

    /// <summary>Null unless outage and write rate vary, and the retention has only a few values.</summary>
    internal static List<RegionPanel>? Count(RegionSample sample, List<ProtocolVersion> versions)
    {
        var trials = sample.Main.Trials;
        var x = AxisOver(trials.ConvertAll(trial => trial.OutageS), WeatherParameters.Outage, _columns);
        var y = AxisOver(trials.ConvertAll(trial => trial.WriteBytesPerS), VolumeParameters.WriteRate, _rows)?.InEntriesOf(bytes: 1);
        if (x is null || y is null || (sample.Retentions.Count == 0 && VersionRegions.UsesSweptRetention(sample.Main.Version)))
        {
            return null;
        }

        List<RegionPanel> PanelsOf(VersionRegions one) => VersionRegions.UsesSweptRetention(one.Version)
            ? sample.Retentions.ConvertAll(bytes => Count(one, x, y, new(bytes, bytes)))
            : [Count(one, x, y, retention: null)];
        return [.. sample.Versions.Where(one => versions.Contains(one.Version)).SelectMany(PanelsOf)];
    }

    internal static RegionPanel Count(VersionRegions version, Axis x, Axis y, RetentionRange? retention)
    {
        var trials = version.TrialsWith(retention);
        return new(version.Version, OutcomeGrid.Count(x, y, trials.Count, index => trials[index].PlaceOn(x, y)), retention);
    }

    /// <summary>Null if the values differ only by rounding.</summary>
    private static Axis? AxisOver(List<double> values, ParameterDefinition parameter, int cells)
    {
        const double Rounding = 1e-9;

        // A sample never quite reaches the ends of its range, where the round ticks are.
        const double Margin = 0.002;
        var (min, max) = (values.Min(), values.Max());
        if (max - min <= Rounding * max)
        {
            return null;
        }

        var (label, unit) = (parameter.Key.Replace('_', ' '), MapPlan.UnitOf(parameter.Unit));
        var listed = RegionSample.FewValues(values, _mostListedValues);
        if (listed.Count > 0)
        {
            return Axis.OfValues(parameter.Column, label, unit, listed);
        }

        // The scale whose middle is nearer to the median fills its cells more evenly.
        var (linearMiddle, logMiddle) = ((min + max) / 2, Math.Sqrt(min * max));
        var isLogarithmic = min > 0 && max > 2 * min && RegionSample.Median(values) < (linearMiddle + logMiddle) / 2;
        var scale = isLogarithmic ? AxisScale.Logarithmic : AxisScale.Linear;
        return new(parameter.Column, label, unit, scale, min * (1 - Margin), max * (1 + Margin), cells);
    }
}
