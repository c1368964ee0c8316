using System.Runtime.CompilerServices;

namespace WalSweep.Analysis.Maps;

/// <summary>
/// What a map axis measures: the first outage, a parameter, a ratio of two parameters, or backlog ÷ retention. It uses only values that
/// rows store, so a running sweep and its rows give the same map.
/// </summary>
internal sealed class MapQuantity
{
    private readonly Kind _kind;
    private readonly ParameterValue _above;
    private readonly ParameterValue _below;

    private MapQuantity(Kind kind, Axis axis, ParameterValue? above = null, ParameterValue? below = null) =>
        (_kind, Axis, _above, _below) = (kind, axis, above ?? ParameterValue.None, below ?? ParameterValue.None);

    private enum Kind : byte
    {
        FirstOutage,
        Parameter,
        Ratio,
        BacklogShare,
    }

    /// <summary>Its range, cut into cells. The axis has the name of its column.</summary>
    public Axis Axis { get; }

    /// <summary>Whether it differs between the trials of a scenario.</summary>
    public bool IsOfTrial => _kind == Kind.BacklogShare || _above.IsOwn || _below.IsOwn;

    public bool IsFirstOutage => _kind == Kind.FirstOutage;

    /// <summary>Whether it depends on the varying parameter at an index.</summary>
    public bool Reads(int variedIndex) => _above.VariedIndex == variedIndex || _below.VariedIndex == variedIndex;

    /// <summary>How long the first outage lasts, in seconds.</summary>
    public static MapQuantity FirstOutage(Axis axis) => new(Kind.FirstOutage, axis);

    /// <summary>A parameter in its base unit.</summary>
    public static MapQuantity Parameter(Axis axis, ParameterValue value) => new(Kind.Parameter, axis, value);

    public static MapQuantity Ratio(Axis axis, ParameterValue above, ParameterValue below) => new(Kind.Ratio, axis, above, below);

    /// <summary>Backlog ÷ retention for the first replica that left InSync, at the moment it was reachable again.</summary>
    public static MapQuantity BacklogShare(Axis axis, ParameterValue entryBytes, ParameterValue retentionBytes) =>
        new(Kind.BacklogShare, axis, entryBytes, retentionBytes);

    /// <summary>A constant, which gives a map of one quantity a single row.</summary>
    public static MapQuantity Nothing() =>
        new(Kind.Parameter, new Axis("nothing", "everything else", AxisUnit.None, AxisScale.Linear, 0, 1, 1), new ParameterValue(-1, 0));

    /// <summary>Writes one value per trial if <see cref="IsOfTrial"/>, else per scenario; NaN where there is none.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Of(TrialBatch batch, Span<double> values)
    {
        if (_above.IsOwn || _below.IsOwn)
        {
            OfEachTrial(batch, values);
            return;
        }

        var above = IsFirstOutage ? batch.FirstOutageS : _above.In(batch);
        if ((_kind is Kind.FirstOutage or Kind.Parameter) && !above.IsEmpty)
        {
            above[..values.Length].CopyTo(values);
            return;
        }

        var below = _below.In(batch);
        var (isOfTrial, backlogs) = (IsOfTrial, batch.BacklogEntries);
        var perScenario = isOfTrial ? batch.ProtocolCount : 1;
        for (int index = 0, scenario = 0; index < values.Length; scenario++)
        {
            var (numerator, denominator) =
                (above.IsEmpty ? _above.Constant : above[scenario], below.IsEmpty ? _below.Constant : below[scenario]);
            for (var trial = 0; trial < perScenario; trial++, index++)
            {
                values[index] = (isOfTrial ? backlogs[index] * numerator : numerator) / denominator;
            }
        }
    }

    /// <summary>Writes one value per scenario: that of one version.</summary>
    internal void Of(TrialBatch batch, int protocolIndex, Span<double> values)
    {
        if (!IsOfTrial)
        {
            Of(batch, values);
            return;
        }

        for (int scenario = 0, trial = protocolIndex; scenario < values.Length; scenario++, trial += batch.ProtocolCount)
        {
            values[scenario] = At(batch, scenario, trial);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void OfEachTrial(TrialBatch batch, Span<double> values)
    {
        for (int trial = 0, scenario = 0; trial < values.Length; scenario++)
        {
            for (var end = trial + batch.ProtocolCount; trial < end; trial++)
            {
                values[trial] = At(batch, scenario, trial);
            }
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double At(TrialBatch batch, int scenario, int trial) =>
        (_kind == Kind.BacklogShare ? batch.BacklogEntries[trial] : 1)
        * _above.At(batch, scenario, trial) / _below.At(batch, scenario, trial);
}

/// <summary>Where to find the value of a parameter: among the varying values, or as a constant.</summary>
/// <param name="VariedIndex">Its place among them; −1 if it does not vary.</param>
/// <param name="Constant">Its value if constant.</param>
internal readonly record struct ParameterValue(int VariedIndex, double Constant)
{
    /// <summary>No parameter: a factor of 1.</summary>
    internal static ParameterValue None => new(-1, 1);

    /// <summary>Its place in <see cref="TrialBatch.Own"/>, if a variant changes it. It then has a value for each trial.</summary>
    internal int? OwnIndex { get; init; }

    internal bool IsOwn => OwnIndex is not null;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal double At(TrialBatch batch, int scenario, int trial) =>
        OwnIndex is { } own ? batch.Own[own][trial] : VariedIndex < 0 ? Constant : batch.Varied[VariedIndex][scenario];

    /// <summary>Its values by scenario; empty if it is constant.</summary>
    internal ReadOnlySpan<double> In(TrialBatch batch) => VariedIndex < 0 ? [] : batch.Varied[VariedIndex];
}

/// <summary>One map of a sweep: what its two axes measure.</summary>
/// <param name="Name">Names its files: lower-case letters, digits, hyphens.</param>
/// <param name="X">Horizontal.</param>
/// <param name="Y">Vertical.</param>
internal sealed record SweepMap(string Name, MapQuantity X, MapQuantity Y)
{
    public bool IsOfKnobs => Name.StartsWith(MapPlan.KnobsPrefix, StringComparison.Ordinal);
}
