using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Charts;

/// <summary>An axis with its title and ticks.</summary>
internal sealed record ChartAxis(Axis Axis)
{
    internal string Title { get; init; } = AxisText.Title(Axis);

    /// <summary>Labels the usual ticks; null leaves them out.</summary>
    internal Func<Tick, string>? LabelOf { get; init; } = tick => tick.Label;

    /// <summary>These replace the usual ticks near them.</summary>
    internal IReadOnlyList<(double Value, string Label)> OwnTicks { get; init; } = [];

    /// <summary>Above 1, the usual ticks are chosen as if their labels were this much larger.</summary>
    internal double LabelSpacing { get; init; } = 1;

    /// <summary>Ticks that the picture has placed itself.</summary>
    internal IReadOnlyList<Tick> PlacedTicks { get; init; } = [];

    private List<string> Names { get; init; } = [];

    /// <summary>Equally spaced names, from the left or from the bottom. The first is at 0.5, the next at 1.5.</summary>
    internal static ChartAxis OfNames(string title, IEnumerable<string> names)
    {
        List<string> all = [.. names];
        var cells = Math.Min(all.Count, Axis.MaxCellCount);
        return new(new Axis("names", title, AxisUnit.None, AxisScale.Linear, 0, all.Count, cells)) { Names = all, LabelOf = null };
    }

    /// <summary>For rows of bars that have labels of their own.</summary>
    internal static ChartAxis OfRows(int count) =>
        new(new Axis("row", "row", AxisUnit.None, AxisScale.Linear, 0, count, 1)) { Title = "", LabelOf = null };

    internal static ChartAxis InPercent(Axis axis) => new(axis) { LabelOf = tick => NumberText.ExactPercent(tick.Value) };

    /// <summary>An axis of shares, with a tick at every 25 %.</summary>
    internal static ChartAxis InQuarters(Axis axis) =>
        new(axis) { LabelOf = null, OwnTicks = Array.ConvertAll([0, 0.25, 0.5, 0.75, 1], at => (at, NumberText.ExactPercent(at))) };

    /// <summary>For a panel whose neighbour has the ticks and the title.</summary>
    internal ChartAxis Bare() => new(Axis) { Title = "", LabelOf = null };

    internal List<Tick> TicksAlong(double lengthPx, bool isVertical)
    {
        List<Tick> ticks = Names.Count > 0 ? [.. TicksOfNames(lengthPx, isVertical)] : [.. PlacedTicks];
        if (LabelOf is not null)
        {
            foreach (var tick in Ticks.Choose(Axis, lengthPx, LabelSpacing * TextStyle.Tick.SizePx, isVertical))
            {
                ticks.Add(tick.Label.Length == 0 ? tick : tick with { Label = LabelOf(tick) });
            }
        }

        foreach (var (value, label) in OwnTicks)
        {
            var atPx = Axis.DrawnAt(value) * lengthPx;
            ticks.RemoveAll(tick => Math.Abs(tick.LabelAtPx - atPx) <= (isVertical ? 12 : 26));
            ticks.Add(new(value, label, atPx, atPx));
        }

        return ticks;
    }

    /// <summary>If names would overlap, only every k-th gets a tick.</summary>
    private IEnumerable<Tick> TicksOfNames(double lengthPx, bool isVertical)
    {
        const double GapPx = 4;
        var eachPx = lengthPx / Names.Count;
        double SizePx(int name) => isVertical ? TextStyle.Tick.SizePx : TextStyle.Tick.WidthPx(Names[name]);
        bool Fits(int step) => Enumerable.Range(1, (Names.Count - 1) / step)
            .All(tick => ((SizePx((tick - 1) * step) + SizePx(tick * step)) / 2) + GapPx <= step * eachPx);
        var every = Enumerable.Range(1, Names.Count).First(Fits);
        for (var name = 0; name < Names.Count; name += every)
        {
            yield return new(name, Names[name], (name + 0.5) * eachPx, (name + 0.5) * eachPx);
        }
    }
}
