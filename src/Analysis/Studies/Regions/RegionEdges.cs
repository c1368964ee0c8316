using WalSweep.Analysis.Maps;
using PointPx = WalSweep.Analysis.Charts.PointPx;

namespace WalSweep.Analysis.Studies;

/// <summary>A stretch of a named edge. Its points are fractions of the axes, with Y upwards.</summary>
internal sealed record RegionEdge(string Label, List<PointPx> Points);

/// <summary>
/// Finds the named edges of a panel. A formula says where each can be, and it is drawn only where the cells on its two sides differ.
/// </summary>
internal sealed class RegionEdges
{
    /// <summary>The median stands for a term if its quartiles are less than this factor apart.</summary>
    private const double _mostSpread = 2.5;

    /// <summary>A shorter stretch, in cells or as a share of the axis, is only where the line crosses another edge.</summary>
    private const double _leastCells = 1.5, _leastShare = 0.06;

    private readonly RegionPanel _panel;
    private readonly List<FormulaTerms> _terms;
    private readonly Axis _x, _y;

    private RegionEdges(RegionPanel panel) =>
        (_panel, _terms, _x, _y) = (panel, panel.Sampled.ConvertAll(placed => placed.Trial.Terms), panel.Cells.X, panel.Cells.Y);

    /// <summary>A quantity at values of the two axes. It is NaN if it is on neither, and varies too much for one line.</summary>
    private delegate double Term(double x, double y);

    /// <summary>Empty without sampled trials, because only they have the terms of the formulas, and on a coarse panel.</summary>
    internal static List<RegionEdge> Of(RegionPanel panel) =>
        panel.Sampled.Count == 0 || panel.Cells.IsCoarse ? [] : new RegionEdges(panel).Find();

    /// <summary>The median, or NaN if the values are spread too widely.</summary>
    private static double Typical(List<double> values)
    {
        values.Sort();
        var quarter = values.Count / 4;
        return values[^(quarter + 1)] < _mostSpread * values[quarter] ? values[values.Count / 2] : double.NaN;
    }

    private static double OnlyValue(List<double> values) => values.TrueForAll(value => value == values[0]) ? values[0] : double.NaN;

    /// <summary>The cells at an edge are noisy, so the stations within <paramref name="reach"/> of one decide by majority.</summary>
    private static bool IsOnEdge(List<bool?> differs, int index, int reach)
    {
        var (first, end) = (Math.Max(0, index - reach), Math.Min(differs.Count, index + reach + 1));
        var near = differs[first..end].FindAll(one => one is not null);
        return differs[index] is not null && 2 * near.Count(one => one == true) > near.Count;
    }

    private List<RegionEdge> Find()
    {
        var outageS = TermOf(WeatherParameters.Outage, terms => terms.OutageS, Typical);
        var writes = TermOf(VolumeParameters.WriteRate, terms => terms.WriteBytesPerS, Typical);
        var replay = TermOf(VolumeParameters.CatchupRate, terms => terms.ReplayBytesPerS, OnlyValue);
        Term load = _y.Column == MapPlan.LoadColumn ? (_, y) => y : (x, y) => writes(x, y) / replay(x, y);
        var (kept, label) = KeptWal();
        var timerS = OnlyValue(_terms.ConvertAll(terms => terms.TimerS));
        double Missed(double x, double y) => outageS(x, y) * writes(x, y) / kept(x, y);

        // Each limit ends a catch-up only up to the point where the other comes first. The checkpoint window outlasts the timer.
        var retention = Trace(label, Missed, EndsCatchup, (x, y) => label != EdgeNames.Checkpoint && outageS(x, y) > timerS);
        var timer = double.IsFinite(timerS)
            ? Trace($"WAL kept {NumberText.Duration(timerS)}", (x, y) => outageS(x, y) / timerS, EndsCatchup, (x, y) => Missed(x, y) > 1)
            : [];
        return [.. retention, .. timer, .. Trace(EdgeNames.Replay, load, (slower, faster) => faster > slower, (_, _) => false)];

        static bool EndsCatchup(OutcomeRegion? within, OutcomeRegion? beyond) => within == OutcomeRegion.CatchesUp && beyond > within;
    }

    /// <summary>The WAL that the version keeps, and the name of the edge where the missed WAL reaches it.</summary>
    private (Term Bytes, string Label) KeptWal()
    {
        var version = _panel.Version;
        if (version.ReservesToBreakEven || version.Retention == RetentionRule.ReservationsFromBreak)
        {
            // These reserve more WAL than the retention.
            return ((_, _) => double.NaN, EdgeNames.Retention);
        }

        var kept = _terms.ConvertAll(terms => terms.KeptBytes);
        if (_y.Column == VolumeParameters.RetentionBytes.Column && RetainedWal.UsesSweptRetention(version))
        {
            var windowBytes = RegionSample.Median(_terms.ConvertAll(terms => terms.WindowBytes));
            var deviceBytes = RegionSample.Median(_terms.ConvertAll(terms => terms.DeviceBytes));
            return ((_, y) => y >= windowBytes && y <= deviceBytes ? y : double.NaN, EdgeNames.Retention);
        }

        static string LabelOf(FormulaTerms terms) => terms switch
        {
            _ when terms.KeptBytes == terms.RetentionBytes => EdgeNames.Retention,
            _ when terms.KeptBytes == terms.DeviceBytes => EdgeNames.Device,
            _ => EdgeNames.Checkpoint,
        };
        var typicalBytes = Typical(kept);
        return ((_, _) => typicalBytes, _terms.CountBy(LabelOf).MaxBy(count => count.Value).Key);
    }

    /// <summary>Rates are in bytes. <paramref name="standIn"/> gives one value for a parameter that is on neither axis.</summary>
    private Term TermOf(ParameterDefinition parameter, Converter<FormulaTerms, double> valueOf, Func<List<double>, double> standIn)
    {
        static double ScaleOf(Axis axis) => axis.Unit == AxisUnit.PerSecond ? axis.EntryBytes ?? double.NaN : 1;
        var isOwn = _panel.Version is Variant variant && variant.Settings.ContainsKey(parameter);
        if (_x.Column == parameter.Column && !isOwn)
        {
            return (x, _) => x * ScaleOf(_x);
        }

        if (_y.Column == parameter.Column && !isOwn)
        {
            return (_, y) => y * ScaleOf(_y);
        }

        var value = standIn(_terms.ConvertAll(valueOf));
        return (_, _) => value;
    }

    /// <summary>
    /// The stretches where a ratio is 1, and where <paramref name="differ"/> holds for the regions on the sides of the lower and the
    /// higher ratio. <paramref name="isHidden"/> leaves out places.
    /// </summary>
    private List<RegionEdge> Trace(
        string label, Term ratio, Func<OutcomeRegion?, OutcomeRegion?, bool> differ, Func<double, double, bool> isHidden)
    {
        var (along, stations) = FormulaLine.Of(_x, _y, ratio.Invoke);
        OutcomeRegion? RegionAt(PointPx at) => _panel.RegionAt(at.X, at.Y);
        bool? SidesDiffer(Station? at) => at is null || isHidden(at.X, at.Y) ? null : differ(RegionAt(at.Lower), RegionAt(at.Higher));
        var differs = stations.ConvertAll(SidesDiffer);
        var perCell = (double)FormulaLine.Segments / along.CellCount;
        var reach = along.HasListedValues ? 0 : (int)(_leastCells * perCell);
        var least = along.HasListedValues ? 2 : Math.Max(_leastCells * perCell, _leastShare * FormulaLine.Segments);
        List<List<PointPx>> stretches = [[]];
        foreach (var (index, station) in stations.Index())
        {
            if (IsOnEdge(differs, index, reach))
            {
                stretches[^1].Add(station!.Point);
            }
            else if (stretches[^1].Count > 0)
            {
                stretches.Add([]);
            }
        }

        return [.. stretches.Where(points => points.Count >= least).Select(points => new RegionEdge(label, points))];
    }
}
