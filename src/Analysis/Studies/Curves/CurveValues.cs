using static WalSweep.Sweep.Space.Units;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Studies;

/// <summary>The values that a limit's curve tries.</summary>
internal static class CurveValues
{
    /// <summary>The smallest size to try, unless the device holds fewer than this many of it.</summary>
    private const double _leastSize = 64 * MiB, _leastSizesPerDevice = 4096;

    /// <summary>The median gap is that of so many scenarios.</summary>
    private const int _scenariosForMedian = 255;

    private static readonly double[] _multiples = [1.0 / 64, 1.0 / 16, 0.25, 0.5, 1, 2, 4, 16, 64];

    private static readonly double[] _rounds = [1, 2, 4, 8, 16, 32, 64];

    /// <summary>From 64 KiB to 64 TiB, each four times the last.</summary>
    private static readonly double[] _roundSizes = [.. Enumerable.Range(0, 16).Select(step => Math.ScaleB(64 * KiB, 2 * step))];

    /// <summary><paramref name="specs"/> are those of the design whose limit varies.</summary>
    public static IEnumerable<SettingChange> Of(V2Limit limit, SweepConfig config, SpaceSpecs specs)
    {
        var setting = limit.Setting!;
        SettingChange Number(double value) => new(setting, value);
        SettingChange Auto(AutoSpec spec) => new(setting, spec, spec.Text(setting.Unit));
        if (limit == V2Limit.Progress)
        {
            return [.. _rounds.Select(Number), SettingChange.Lifting(setting)];
        }

        if (limit == V2Limit.Expiry)
        {
            return [.. _multiples.Select(ClusterUnit.CopyTime.Times).Select(Auto), Auto(AutoSpec.Instance), SettingChange.Lifting(setting)];
        }

        // For one cluster, a multiple of the gap is just another size.
        var multiples = AutoBounds.OneCluster(specs) is null ? _multiples : [1];
        return [.. multiples.Select(ClusterUnit.BreakEvenGap.Times).Select(Auto), .. Sizes(config, specs).Select(Number)];
    }

    /// <summary>Round sizes, the most that the smallest and the largest device allow, and the median "auto".</summary>
    private static IEnumerable<double> Sizes(SweepConfig config, SpaceSpecs specs)
    {
        var (leastDeviceBytes, deviceBytes) = specs.Support(WalCapacityBytes);
        var fitting = RoundedDown(AutoRule.MostOfDevice * leastDeviceBytes);
        var largest = RoundedDown(AutoRule.MostOfDevice * deviceBytes);
        var smallest = Math.Min(_leastSize, deviceBytes / _leastSizesPerDevice);
        var drawn = new ScenarioBuffer(config.SourceOf(specs.With(RetentionBytes, AutoSpec.Instance)));
        var byRule = Enumerable.Range(0, _scenariosForMedian).Select(scenario => drawn.Draw(scenario).Parameters.RetentionBytes);
        var median = RoundedDown(byRule.Order().ElementAt(_scenariosForMedian / 2));
        return [.. _roundSizes.Where(size => size >= smallest && size < largest), fitting, median, largest];
    }

    /// <summary>To a whole number of a unit that a config can spell, such as 87GiB. Rounding takes less than a tenth off.</summary>
    private static double RoundedDown(double bytes)
    {
        const double LeastUnits = 10;
        var unit = Array.Find([TiB, GiB, MiB, KiB, 1], one => bytes >= LeastUnits * one || bytes % one == 0);
        return unit * Math.Floor(bytes / unit);
    }
}
