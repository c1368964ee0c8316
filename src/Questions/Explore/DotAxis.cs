using WalSweep.Analysis.Maps;
using WalSweep.Sweep.Sampling;

namespace WalSweep.Questions.Explore;

/// <summary>An axis of the page's maps, which places single scenarios. Without a key, it only spreads them out.</summary>
internal sealed record DotAxis(string Key, MapQuantity Quantity)
{
    /// <summary>The place of a scenario in a far tail of its distribution. It is counted but not drawn, as in the report.</summary>
    internal const ushort Outside = ushort.MaxValue;

    private static readonly DotAxis _none = new("", MapQuantity.Nothing());

    internal Axis Axis { get; } = Quantity.Axis.CutEvenly(1);

    /// <summary>Whether an axis, however it is cut, only spreads the scenarios out.</summary>
    internal static bool IsNone(Axis axis) => axis.Column == _none.Axis.Column;

    /// <summary>The parameters that vary, with those first that show the catch-up limit best.</summary>
    internal static List<DotAxis> Of(SweepConfig config)
    {
        var plan = new MapPlan(config);
        ParameterDefinition[] best = [WeatherParameters.Outage, VolumeParameters.WriteRate, VolumeParameters.RetentionBytes];
        return
        [
            .. from parameter in best.Union(config.Specs.Varied)
               let quantity = plan.QuantityOf(parameter)
               where quantity is not null
               select new DotAxis(parameter.Key, quantity),
        ];
    }

    /// <summary>The wanted axes if they still vary, or else the next best.</summary>
    internal static (DotAxis X, DotAxis Y) Choose(List<DotAxis> axes, string? x, string? y)
    {
        var across = axes.Find(axis => axis.Key == x) ?? axes.Find(axis => axis.Key != y) ?? _none;
        axes = axes.FindAll(axis => axis != across);
        return (across, axes.Find(axis => axis.Key == y) ?? axes.FirstOrDefault() ?? _none);
    }

    /// <summary>
    /// Why a version's map stays empty; null if it does not. All maps share the places of the dots, which would be wrong for a variant
    /// with its own value on an axis.
    /// </summary>
    internal static string? WhyOff(SweepConfig config, ProtocolVersion version, params DotAxis[] axes) =>
        (version as Variant)?.ChangesIn(config.Specs).Select(parameter => parameter.Key).Intersect(axes.Select(axis => axis.Key))
            .Order(StringComparer.Ordinal).Select(key => $"has its own {key}").FirstOrDefault();

    /// <summary>Writes the place of each scenario in two bytes, <paramref name="step"/> bytes apart.</summary>
    internal void Place(TrialBatch batch, long first, bool isVertical, Span<byte> dots, int step)
    {
        Span<double> values = stackalloc double[batch.ScenarioCount];
        Quantity.Of(batch, values);
        double logRange = DeterministicMath.Log(Axis.Max / Axis.Min);
        for (int index = 0; index < values.Length; index++)
        {
            // Equal values would hide each other, so they are spread evenly over their band, by the plastic number's sequence.
            double value = values[index], spread = (first + index) * (isVertical ? 0.5698402909980532 : 0.7548776662466927) % 1;
            double at = Key.Length == 0 ? spread
                : Axis.HasListedValues ? (Axis.CellOf(value) + 0.04 + (0.92 * spread)) / Axis.CellCount
                : Axis.Scale == AxisScale.Linear ? (value - Axis.Min) / (Axis.Max - Axis.Min)
                : DeterministicMath.Log(value / Axis.Min) / logRange;
            ushort place = at is >= 0 and <= 1 ? (ushort)(at * (Outside - 1)) : Outside;
            (dots[index * step], dots[(index * step) + 1]) = ((byte)place, (byte)(place >> 8));
        }
    }

    /// <summary>The first scenario's value in words, such as "outage 3 s".</summary>
    internal string Words(TrialBatch batch)
    {
        double value = 0;
        Quantity.Of(batch, new Span<double>(ref value));
        return $"{Axis.Label} {Axis.Text(value)}";
    }
}
