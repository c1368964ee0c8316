using static WalSweep.Sweep.Space.Units;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Studies;

/// <summary>The retentions on a report's curve.</summary>
internal static class RetentionSteps
{
    /// <summary>On a smaller device, whole GiB would be too coarse.</summary>
    private const double _leastDeviceForWholeGiB = 16 * GiB;

    /// <summary>A config's list of more values is treated like a range.</summary>
    private const int _mostChoices = 8;

    /// <summary>The smallest size to try, unless the device holds fewer than this many of it.</summary>
    private const double _leastSize = 64 * MiB, _leastSizesPerDevice = 4096;

    /// <summary>From 64 KiB to 64 TiB, each four times the last.</summary>
    private static readonly double[] _round = [.. Enumerable.Range(0, 16).Select(step => Math.ScaleB(64 * KiB, 2 * step))];

    /// <summary>In ascending order: round ones, the most that the device allows, and the config's own.</summary>
    public static List<double> Of(SpaceSpecs specs)
    {
        var deviceBytes = specs.Support(WalCapacityBytes).Max;
        var unit = deviceBytes >= _leastDeviceForWholeGiB ? GiB : MiB;
        var largest = unit * Math.Floor(ChangeSet.MostOfDevice * deviceBytes / unit);
        var smallest = Math.Min(_leastSize, deviceBytes / _leastSizesPerDevice);
        var round = _round.Where(size => size >= smallest && size < largest).Append(largest);
        var valid = round.Where(size => size >= RetentionBytes.Min && size <= RetentionBytes.Max);

        var (least, most) = specs.Support(RetentionBytes);
        var listed = specs[RetentionBytes] is ChoiceSpec { Values.Count: <= _mostChoices } choice ? choice.Values : [];
        return [.. valid.Union([least, most, .. listed]).Order()];
    }
}
