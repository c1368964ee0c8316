namespace WalSweep.Questions.Nodes;

/// <summary>What one simulated node meant for one of its volumes.</summary>
/// <param name="OutageS">The node's outage, as it was drawn.</param>
/// <param name="WritesBytesPerS">The volume's writes.</param>
/// <param name="WaitS">From the end of the outage to its turn; +∞ if it never got one.</param>
/// <param name="CopyWaitS">From the end of the outage until it could have begun a copy.</param>
/// <param name="Limits">Those of the node.</param>
/// <param name="Link">The shares of the node's link.</param>
internal sealed record RecoverySample(
    double OutageS, double WritesBytesPerS, double WaitS, double CopyWaitS, NodeLimits Limits, LinkHistory Link);

/// <summary>The volumes of one class and role after one incident: how to draw more, and how some fared on their nodes.</summary>
internal sealed class Crowding(ClassSource source, VolumeGroup group, IEnumerable<RecoverySample> samples)
{
    public ClassSource Source => source;

    public VolumeGroup Group => group;

    private Sorted Samples => field ??= new([.. samples.OrderBy(sample => sample.OutageS).ThenBy(sample => sample.WritesBytesPerS)]);

    /// <summary>
    /// The simulated volume that is most like another: first by its outage, and then by its writes. <paramref name="tieBreak"/> is from 0
    /// to 1.
    /// </summary>
    public RecoverySample Nearest(double outageS, double writesBytesPerS, double tieBreak)
    {
        var (first, count) = Nearest(Samples.OutagesS, outageS);
        var (among, ties) = Nearest(Samples.WritesBytesPerS.AsSpan(first, count), writesBytesPerS);
        return Samples.All[first + among + (int)(tieBreak * ties)];
    }

    /// <summary>All of the ascending numbers that are nearest to a value.</summary>
    private static (int First, int Count) Nearest(ReadOnlySpan<double> numbers, double value)
    {
        var above = CountBelow(numbers, value);
        var (lower, upper) = (numbers[Math.Max(0, above - 1)], numbers[Math.Min(above, numbers.Length - 1)]);
        var nearest = value - lower < upper - value ? lower : upper;
        var first = CountBelow(numbers, nearest);
        return (first, CountBelow(numbers[first..], Math.BitIncrement(nearest)));
    }

    private static int CountBelow(ReadOnlySpan<double> numbers, double value) => ~numbers.BinarySearch(new JustBelow(value));

    /// <summary>It equals no number, so a search for it ends before the first of several equal ones.</summary>
    private readonly struct JustBelow(double value) : IComparable<double>
    {
        public int CompareTo(double other) => other < value ? 1 : -1;
    }

    /// <summary>The keys have arrays of their own, because a search through the objects would mostly wait for memory.</summary>
    private sealed class Sorted(RecoverySample[] all)
    {
        public RecoverySample[] All { get; } = all;

        public double[] OutagesS { get; } = Array.ConvertAll(all, sample => sample.OutageS);

        public double[] WritesBytesPerS { get; } = Array.ConvertAll(all, sample => sample.WritesBytesPerS);
    }
}
