using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Regions;

/// <summary>Outcomes over outage and write rate, with a panel for each version and for up to three retentions.</summary>
internal sealed record RegionMap(Axis X, Axis Y, int RetentionCount, List<RegionPanel> Panels)
{
    private const int _mostRetentions = 3;
    private const int _leastRows = 4, _mostRows = 24;
    private const int _scenariosPerCell = 12;
    private const double _columnsPerRow = 1.5;

    /// <summary>Null unless outage and write rate vary, and the retention has only a few values.</summary>
    internal static RegionMap? Count(RegionSample sample, IEnumerable<VersionRegions> versions)
    {
        var (all, trials) = (sample.Retentions, sample.Main.Trials);
        if (all.Count == 0)
        {
            return null;
        }

        var cells = trials.Count / all.Count / _scenariosPerCell;
        var rows = Math.Clamp((int)Math.Sqrt(cells / _columnsPerRow), _leastRows, _mostRows);
        var x = AxisOver(trials.ConvertAll(trial => trial.OutageS), "outage", AxisUnit.Seconds, (int)(_columnsPerRow * rows));
        var y = AxisOver(trials.ConvertAll(trial => trial.WriteBytesPerS), "writes per second", AxisUnit.Bytes, rows);
        if (x is null || y is null)
        {
            return null;
        }

        var retentions = all.Count <= _mostRetentions ? all : [all[0], all[(all.Count - 1) / 2], all[^1]];
        var hasOwn = versions.ToLookup(version => version.HasOwnRetention && retentions.Count > 1);
        var inRows = hasOwn[false].SelectMany(version => retentions.Select(retention => new RegionPanel(version, retention, x, y)));
        var single = hasOwn[true].Select(version => new RegionPanel(version, sweptRetentionBytes: null, x, y));
        return new(x, y, hasOwn.Contains(false) ? retentions.Count : 1, [.. inRows, .. single]);
    }

    /// <summary>Null if the values differ only by rounding.</summary>
    private static Axis? AxisOver(List<double> values, string label, AxisUnit unit, int cells)
    {
        const double Rounding = 1e-9;

        // A sample never quite reaches the ends of its range, where the round ticks are.
        const double Margin = 0.002;
        var (min, max) = (values.Min(), values.Max());
        if (max - min <= Rounding * max)
        {
            return null;
        }

        var listed = RegionSample.FewValues(values, _mostRows / 2);
        if (listed.Count > 0)
        {
            return Axis.OfValues(label, label, unit, listed);
        }

        // The scale whose middle is nearer to the median fills its cells more evenly.
        var (linearMiddle, logMiddle) = ((min + max) / 2, Math.Sqrt(min * max));
        var isLogarithmic = min > 0 && max > 2 * min && RegionSample.Median(values) < (linearMiddle + logMiddle) / 2;
        var scale = isLogarithmic ? AxisScale.Logarithmic : AxisScale.Linear;
        return new(label, label, unit, scale, min * (1 - Margin), max * (1 + Margin), cells);
    }
}

/// <summary>A cell's outcomes. <c>Example</c> is its first scenario with the commonest outcome.</summary>
internal sealed record RegionCell(OutcomeCounts Outcomes, int Example)
{
    internal static RegionCell Count(List<RegionTrial> trials)
    {
        var byFate = new int[Fates.Count];
        foreach (var trial in trials)
        {
            byFate[(int)trial.Fate]++;
        }

        var most = byFate.Max();
        var example = trials.Find(trial => byFate[(int)trial.Fate] == most);
        return new(OutcomeCounts.Count(trials), example.Scenario);
    }
}

/// <summary>One version at one of the sweep's retentions, or in all scenarios if it has a retention of its own.</summary>
internal sealed class RegionPanel
{
    private readonly RegionCell?[,] _cells;

    internal RegionPanel(VersionRegions version, double? sweptRetentionBytes, Axis x, Axis y)
    {
        var trials = version.Trials.FindAll(trial => sweptRetentionBytes is null || trial.SweptRetentionBytes == sweptRetentionBytes);
        (Version, Outcomes) = (version.Version, OutcomeCounts.Count(trials));
        RetentionBytes = RegionSample.Median(trials.ConvertAll(trial => trial.RetentionBytes));
        SweptRetentionBytes = version.HasOwnRetention ? RetentionBytes : sweptRetentionBytes!.Value;
        HasOneRetention = trials.Count(trial => trial.RetentionBytes == RetentionBytes) > trials.Count / 2;
        TimerS = version.TimerS;
        HasOneTimer = trials.TrueForAll(trial => trial.TimerS == TimerS);
        _cells = CountCells(trials, x, y);
    }

    internal ProtocolVersion Version { get; }

    /// <summary>The retention as the config gives it, before the device caps it.</summary>
    internal double SweptRetentionBytes { get; }

    /// <summary>The median of what the version really keeps.</summary>
    internal double RetentionBytes { get; }

    /// <summary>Whether most trials have exactly that retention.</summary>
    internal bool HasOneRetention { get; }

    /// <summary>The median <c>retention_time</c>; infinite if no outage reaches it.</summary>
    internal double TimerS { get; }

    internal bool HasOneTimer { get; }

    internal OutcomeCounts Outcomes { get; }

    /// <summary>Null for a cell without scenarios.</summary>
    internal RegionCell? this[int column, int row] => _cells[column, row];

    private static RegionCell?[,] CountCells(List<RegionTrial> trials, Axis x, Axis y)
    {
        var byCell = new List<RegionTrial>?[x.CellCount, y.CellCount];
        foreach (var trial in trials)
        {
            var column = x.CellOf(trial.OutageS);
            var row = y.CellOf(trial.WriteBytesPerS);
            if (column >= 0 && row >= 0)
            {
                (byCell[column, row] ??= []).Add(trial);
            }
        }

        var cells = new RegionCell?[x.CellCount, y.CellCount];
        for (var column = 0; column < x.CellCount; column++)
        {
            for (var row = 0; row < y.CellCount; row++)
            {
                cells[column, row] = byCell[column, row] is { } inCell ? RegionCell.Count(inCell) : null;
            }
        }

        return cells;
    }
}
