using System.Runtime.CompilerServices;

namespace WalSweep.Sweep.Space;

/// <summary>Draws scenarios as a pure function of specs, seed and index. Thread-safe.</summary>
public sealed class ScenarioSource
{
    /// <summary>The most faults in a scenario, and so the minimum timeline buffer.</summary>
    public const int TimelineCapacity = WeatherTimeline.Capacity;

    private readonly SamplePlan _plan;
    private readonly ScenarioParameters _template;
    private readonly (int Slot, EngineField Field)[] _assignments;
    private readonly int[] _variedSlots;
    private readonly AutoRule[] _autoRules;
    private readonly DurabilitySpec _durability;

    /// <summary>The place of an "auto" retention among the <see cref="Varied"/> values; −1 if it has none.</summary>
    private readonly int _autoRetentionIndex;

    /// <summary>Prepares the draws of a sweep that has the default <c>sampling</c>.</summary>
    /// <exception cref="ArgumentException">Some scenario would be invalid (<see cref="SpaceRules"/>).</exception>
    public ScenarioSource(SpaceSpecs specs, DurabilitySpec durability, ulong seed)
        : this(specs, durability, seed, Sampler.Sobol)
    {
    }

    /// <summary>With a mix, purpose p takes its draws from scenario mix[p]. Such a source is for one thread only.</summary>
    internal ScenarioSource(
        SpaceSpecs specs, DurabilitySpec durability, ulong seed, Sampler sampler, long[]? mix = null,
        Corrections corrections = Corrections.All)
    {
        var breaches = SpaceRules.Check(specs);
        if (breaches.Count > 0)
        {
            throw new ArgumentException($"{breaches[0].Concerned[0].Path}: {breaches[0].Message}", nameof(specs));
        }

        _plan = new SamplePlan(specs, seed, sampler, mix);
        (Varied, VariedCount) = (specs.Varied, specs.VariedCount(durability));
        _variedSlots = [.. Varied.Select(definition => definition.Purpose)];
        _autoRules = AutoRulesOf(specs);
        _autoRetentionIndex = specs.HasAutoRetention ? Array.IndexOf(_variedSlots, VolumeParameters.RetentionBytes.Purpose) : -1;

        var slots = _plan.Slots.ToHashSet();
        _assignments =
            [.. ParameterSpace.All.Where(d => d.Field is not null && slots.Contains(d.Purpose)).Select(d => (d.Purpose, d.Field!.Value))];
        (_durability, MostFaults) = (durability, WeatherTimeline.MostFaults(specs));
        _template = new ScenarioParameters
        {
            Durability = durability.Modes[0],
            IsUncorrected = corrections == Corrections.None,
            HasUncorrectedLink = corrections == Corrections.AllButSharedLink,
            HasUncorrectedBase = corrections >= Corrections.AllButBase,
            HasUncorrectedDeadline = corrections >= Corrections.AllButDeadlineAndPeak,
            HasUncorrectedPeak = corrections >= Corrections.AllButDeadlineAndPeak,
            HasUncorrectedStall = corrections >= Corrections.AllButStall,
        };
        foreach (var definition in ParameterSpace.All)
        {
            if (specs[definition] is ConstantSpec constant)
            {
                definition.Field?.Set(ref _template, constant.Value);
            }
        }
    }

    /// <summary>The parameters that <see cref="Draw"/> reports, in order. A drawn durability mode follows them.</summary>
    public IReadOnlyList<ParameterDefinition> Varied { get; }

    /// <summary>How many values <see cref="Draw"/> reports.</summary>
    public int VariedCount { get; }

    /// <summary>Draws one scenario. It satisfies <see cref="Scenario.Validate"/>.</summary>
    /// <param name="scenario">Its index, from 0.</param>
    /// <param name="parameters">Its parameters.</param>
    /// <param name="timeline">Receives the faults in time order. At least <see cref="TimelineCapacity"/> long.</param>
    /// <param name="varied">
    /// Receives the values of <see cref="Varied"/> in base units, then the durability mode if drawn. At least <see cref="VariedCount"/>
    /// long.
    /// </param>
    /// <param name="weather">A summary of its faults.</param>
    /// <returns>The number of faults.</returns>
    [SkipLocalsInit]
    [MethodImpl(MethodImplOptions.NoInlining)] // If inlined, the caller would zero its kilobyte of locals.
    public int Draw(long scenario, out ScenarioParameters parameters, Span<Fault> timeline, Span<double> varied, out WeatherSummary weather)
    {
        var values = ConstantValues;
        parameters = _template;
        return DrawOver(scenario, ref values, ref parameters, timeline, varied, out weather);
    }

    /// <summary>The most faults that one of its scenarios can have.</summary>
    internal int MostFaults { get; }

    internal ref readonly ParameterValues ConstantValues => ref _plan.Constants;

    internal ref readonly ScenarioParameters ConstantParameters => ref _template;

    internal static AutoRule[] AutoRulesOf(SpaceSpecs specs) =>
        [.. ParameterSpace.All.Select(definition => (specs[definition] as AutoSpec)?.RuleOf(definition)).OfType<AutoRule>()];

    /// <summary>Like <see cref="Draw"/>, but sets only what varies. The constants must already be in place.</summary>
    internal int DrawOver(long scenario, ref ParameterValues values, ref ScenarioParameters parameters, Span<Fault> timeline,
        Span<double> varied, out WeatherSummary weather) =>
        DrawOver(scenario, ref values, ref parameters, timeline, varied, out weather, out _);

    /// <summary>Also gives what the "auto" values were computed from.</summary>
    [SkipLocalsInit]
    [MethodImpl(MethodImplOptions.NoInlining)]
    internal int DrawOver(long scenario, ref ParameterValues values, ref ScenarioParameters parameters, Span<Fault> timeline,
        Span<double> varied, out WeatherSummary weather, out WeatherExtent extent)
    {
        _plan.Draw(scenario, ref values, out var draws);
        foreach (ref readonly var assignment in _assignments.AsSpan())
        {
            assignment.Field.Set(ref parameters, values[assignment.Slot]);
        }

        var variedSlots = _variedSlots;
        if (_durability.IsDrawn)
        {
            parameters.Durability = _durability.Of(draws[DrawPurposes.Count - 1]);
            varied[variedSlots.Length] = (double)parameters.Durability;
        }

        varied = varied[..variedSlots.Length];
        for (var i = 0; i < varied.Length; i++)
        {
            varied[i] = values[variedSlots[i]];
        }

        parameters.ControlPhaseS = parameters.ControlCycleS * draws[DrawPurposes.ControlPhase - DrawPurposes.First];
        var layout = new WeatherTimeline(_plan, scenario, in draws, timeline);
        var burstFactor = values[WeatherParameters.BurstFactor];
        layout.LayOut(ref values, out weather);
        extent = new WeatherExtent(
            weather.Burst ? Branchless.Max(1, burstFactor) : 1, weather.OutageTotalS + layout.PrimaryLossTotalS, layout.LastS);
        foreach (var rule in _autoRules)
        {
            rule.Compute(ref parameters, in extent);
        }

        if (_autoRetentionIndex >= 0)
        {
            varied[_autoRetentionIndex] = parameters.RetentionBytes;
        }

        return layout.Count;
    }
}
