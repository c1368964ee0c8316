namespace WalSweep.Questions.Nodes;

/// <summary>How the volumes of a node take turns.</summary>
/// <param name="Order">Which volume is next.</param>
/// <param name="AtOnce">How many recover at the same time at most; +∞ for no limit.</param>
/// <param name="CopiesAtOnce">How many of those are copied at the same time. A volume that waits for a copy keeps its turn.</param>
internal readonly record struct Schedule(VolumeOrder Order, double AtOnce, double CopiesAtOnce = double.PositiveInfinity)
{
    public static Schedule Of(NodeSource source, VolumeOrder order) =>
        new(order, source.ValueOf(NodeParameters.AtOnce), source.ValueOf(NodeParameters.CopiesAtOnce));

    /// <summary>The same without the limits that a node with so many volumes never reaches.</summary>
    public Schedule For(double volumes)
    {
        var atOnce = AtOnce < volumes ? AtOnce : double.PositiveInfinity;
        var copiesAtOnce = CopiesAtOnce < Math.Min(volumes, AtOnce) ? CopiesAtOnce : double.PositiveInfinity;
        return new(double.IsFinite(Math.Min(atOnce, copiesAtOnce)) ? Order : VolumeOrder.Arrival, atOnce, copiesAtOnce);
    }

    /// <summary>Such as "5 at a time, catch-ups first". An empty node has no catch-ups, so it gets "smallest first".</summary>
    public string InWords(bool isNodeEmpty)
    {
        var copies = CopiesAtOnce == 1 ? "1 copy" : FormattableString.Invariant($"{CopiesAtOnce} copies");
        if (double.IsInfinity(AtOnce))
        {
            var smallestFirst = Order == VolumeOrder.Arrival ? "" : ", smallest first";
            return double.IsInfinity(CopiesAtOnce) ? "all at once" : $"all at once, but {copies} at a time{smallestFirst}";
        }

        var limit = FormattableString.Invariant($"{AtOnce} at a time{(double.IsInfinity(CopiesAtOnce) ? "" : $" with {copies} at most")}");
        return Order == VolumeOrder.Arrival ? $"{limit}, as they come" : $"{limit}, {(isNodeEmpty ? "smallest" : "catch-ups")} first";
    }
}
