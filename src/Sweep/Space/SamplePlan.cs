using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using WalSweep.Sweep.Sampling;

namespace WalSweep.Sweep.Space;

/// <summary>A sweep's specs, compiled into constants and steps in dependency order.</summary>
internal sealed class SamplePlan
{
    private readonly ulong _seed;
    private readonly long[]? _mix;
    private readonly ParameterValues _constants;
    private readonly uint[] _purposes;

    /// <summary>Null under <see cref="Sampler.Random"/>.</summary>
    private readonly EvenDraws? _even;

    private readonly Distribution[] _distributions;
    private readonly LogUniformBatch _logUniforms;
    private readonly SampleStep[] _steps;

    public SamplePlan(SpaceSpecs specs, ulong seed, Sampler sampler, long[]? mix)
    {
        (_seed, _mix) = (seed, mix);
        var drawn = ParameterSpace.All.Where(definition => DistributionOf(specs[definition]) is not null).ToList();
        var sampledSingly = drawn.Where(definition => !LogUniformBatch.Takes(DistributionOf(specs[definition])!)).ToList();
        var batched = drawn.Except(sampledSingly).ToList();
        List<ParameterDefinition> inOrder = [.. sampledSingly, .. batched];
        _distributions = [.. sampledSingly.Select(definition => DistributionOf(specs[definition])!)];
        _logUniforms = new LogUniformBatch([.. batched.Select(definition => DistributionOf(specs[definition])!)]);

        _purposes = new uint[WholeBatches(DrawPurposes.Count + drawn.Count)];
        uint[] purposes = [.. DrawPurposes.Always, .. inOrder.Select(definition => (uint)definition.Purpose)];
        purposes.CopyTo(_purposes, 0);
        _even = sampler == Sampler.Sobol ? new(seed, _purposes) : null;

        var constants = default(ParameterValues);
        var steps = new List<SampleStep>();
        foreach (var definition in specs.EvaluationOrder(out _))
        {
            var drawIndex = DrawPurposes.Count + inOrder.IndexOf(definition);
            switch (specs[definition])
            {
                case ConstantSpec constant:
                    constants[definition] = constant.Value;
                    break;
                case DrawnSpec drawnSpec:
                    steps.Add(new(definition, drawnSpec.Distribution, drawIndex, 1, relative: null));
                    break;
                case RelativeSpec { Ratio: DrawnSpec ratio } relative:
                    steps.Add(new(definition, ratio.Distribution, drawIndex, 1, relative));
                    break;
                case RelativeSpec { Ratio: ConstantSpec ratio } relative:
                    steps.Add(new(definition, null, 0, ratio.Value, relative));
                    break;
            }
        }

        _constants = constants;
        _steps = [.. steps];
        Outages = new RepeatPlan(seed, mix, steps.Where(step => step.DrawnFor == DrawnFor.Outage), WeatherParameters.MaxOutages);
        ParameterDefinition[] losses =
            [WeatherParameters.PrimaryLosses, WeatherParameters.PayloadLossProbability, WeatherParameters.BaseNewerProbability];
        HasLosses = losses.Any(definition => specs.Support(definition).Max > 0);
        PrimaryLosses =
            new RepeatPlan(seed, mix, steps.Where(step => step.DrawnFor == DrawnFor.PrimaryLoss), WeatherParameters.MaxPrimaryLosses);
    }

    public ref readonly ParameterValues Constants => ref _constants;

    /// <summary>Whether any scenario can have a primary loss, a payload loss or a newer base.</summary>
    public bool HasLosses { get; }

    public RepeatPlan Outages { get; }

    public RepeatPlan PrimaryLosses { get; }

    /// <summary>The slots that vary between scenarios.</summary>
    public IEnumerable<int> Slots => _steps.Select(step => step.Slot);

    /// <summary>
    /// Sets a scenario's varying values, including those of its first outage and first primary loss. "auto" values stay 0.
    /// </summary>
    [SkipLocalsInit]
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Draw(long scenario, ref ParameterValues values, out ScenarioDraws draws)
    {
        Unsafe.SkipInit(out draws);
        if (_even is null)
        {
            CounterRandomBatch.Uniforms(_seed, scenario, _purposes, ordinal: 0, draws);
        }
        else
        {
            _even.Fill(scenario, draws);
        }

        if (_mix is not null)
        {
            Remix(_seed, scenario, _mix, _purposes, [], draws);
        }

        // Log-uniform values are sampled four at a time, so the last four may read uninitialised memory past the draws.
        Vector256<double>.Zero.CopyTo(draws[_purposes.Length..]);
        Span<double> samples = draws[DrawPurposes.Count..];
        var distributions = _distributions;
        _logUniforms.Sample(samples[distributions.Length..]);
        for (var i = 0; i < distributions.Length; i++)
        {
            samples[i] = distributions[i].Sample(samples[i]);
        }

        foreach (ref readonly var step in _steps.AsSpan())
        {
            step.Take(in draws, ref values);
        }
    }

    /// <summary>An extra uniform, drawn on demand.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public double Uniform(long scenario, uint purpose, uint ordinal) =>
        CounterRandom.Uniform(_seed, _mix is null ? scenario : _mix[purpose], purpose, ordinal);

    /// <summary>
    /// Replaces the uniforms that a mix takes from other scenarios. They always come from Philox, because two points of an even sequence
    /// are not independent. Empty ordinals mean 0.
    /// </summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public static void Remix(
        ulong seed, long scenario, long[] mix, ReadOnlySpan<uint> purposes, ReadOnlySpan<uint> ordinals, Span<double> uniforms)
    {
        for (var i = 0; i < purposes.Length; i++)
        {
            if (mix[purposes[i]] != scenario)
            {
                uniforms[i] = CounterRandom.Uniform(seed, mix[purposes[i]], purposes[i], ordinals.IsEmpty ? 0 : ordinals[i]);
            }
        }
    }

    /// <summary>Rounds up to whole batches. The extra draws are unused.</summary>
    public static int WholeBatches(int draws) =>
        (draws + CounterRandomBatch.Width - 1) / CounterRandomBatch.Width * CounterRandomBatch.Width;

    private static Distribution? DistributionOf(ParameterSpec spec) => spec switch
    {
        DrawnSpec drawn => drawn.Distribution,
        RelativeSpec { Ratio: DrawnSpec ratio } => ratio.Distribution,
        _ => null,
    };
}

/// <summary>One value to compute. A step without a distribution is a fixed multiple.</summary>
internal readonly struct SampleStep(
    ParameterDefinition definition, Distribution? distribution, int drawIndex, double factor, RelativeSpec? relative)
{
    public readonly Distribution? Distribution = distribution;
    public readonly double Factor = factor;
    public readonly int DrawIndex = drawIndex;
    public readonly int Slot = definition.Purpose;
    public readonly int BaseSlot = relative?.BaseParameter.Purpose ?? 0;
    public readonly double Least = relative?.Least ?? 0;
    public readonly bool IsWhole = definition.IsWhole;
    public readonly DrawnFor DrawnFor = definition.DrawnFor;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Take(ref readonly ScenarioDraws draws, ref ParameterValues values) =>
        Set(Distribution is null ? Factor : draws[DrawIndex], ref values);

    /// <summary>Stores a value, multiplied by its base parameter if it has one.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Set(double value, ref ParameterValues values) =>
        values[Slot] = BaseSlot == 0 ? value : Branchless.Max(Least, SpaceSpecs.Multiple(values[BaseSlot], value, IsWhole));
}

/// <summary>A scenario's values, by parameter slot.</summary>
[InlineArray(ParameterSpace.Slots)]
internal struct ParameterValues
{
    private double _first;

    public double this[ParameterDefinition definition]
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        readonly get => this[definition.Purpose];
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        set => this[definition.Purpose] = value;
    }
}

/// <summary>First the uniforms of <see cref="DrawPurposes"/>, then a sample for each drawn parameter.</summary>
[InlineArray(DrawPurposes.Count + ParameterSpace.Slots + CounterRandomBatch.Width)]
internal struct ScenarioDraws
{
    private double _first;
}
