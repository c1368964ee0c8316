using System.Runtime.CompilerServices;
using WalSweep.Sweep.Sampling;

namespace WalSweep.Sweep.Space;

/// <summary>The steps of a <see cref="SamplePlan"/> that repeat for each outage, or each primary loss.</summary>
internal sealed class RepeatPlan
{
    private readonly ulong _seed;
    private readonly SampleStep[] _steps;
    private readonly uint[] _purposes;
    private readonly uint[] _ordinals;
    private readonly long[]? _mix;
    private readonly int _drawsEach;

    /// <summary>Samples all repeats at once; null unless they are all log-uniform.</summary>
    private readonly LogUniformBatch? _logUniforms;

    public RepeatPlan(ulong seed, long[]? mix, IEnumerable<SampleStep> steps, int most)
    {
        (_seed, _mix) = (seed, mix);
        _steps = [.. steps];
        var drawn = _steps.Where(step => step.Distribution is not null).Select(step => (uint)step.Slot).ToList();
        _drawsEach = drawn.Count;
        _purposes = new uint[SamplePlan.WholeBatches(_drawsEach * (most - 1))];
        _ordinals = new uint[_purposes.Length];
        for (var i = 0; i < _drawsEach * (most - 1); i++)
        {
            _purposes[i] = drawn[i % _drawsEach];
            _ordinals[i] = (uint)(1 + (i / _drawsEach));
        }

        var distributions = _steps.Select(step => step.Distribution).OfType<Distribution>().ToList();
        if (distributions.All(LogUniformBatch.Takes))
        {
            _logUniforms = new LogUniformBatch([.. Enumerable.Repeat(distributions, most - 1).SelectMany(repeat => repeat)]);
        }
    }

    /// <summary>
    /// Draws for all repeats at once. One by one, the outages of a configs/extremes.json scenario took about 1,400 instructions instead of
    /// 700. The draws are uniforms, or finished samples if all are log-uniform.
    /// </summary>
    [SkipLocalsInit]
    public void Draw(long scenario, int count, out RepeatDraws draws)
    {
        Unsafe.SkipInit(out draws);
        var length = SamplePlan.WholeBatches(_drawsEach * (count - 1));
        CounterRandomBatch.Uniforms(_seed, scenario, _purposes.AsSpan(0, length), _ordinals.AsSpan(0, length), draws);
        if (_mix is not null)
        {
            SamplePlan.Remix(_seed, scenario, _mix, _purposes.AsSpan(0, length), _ordinals, draws);
        }

        _logUniforms?.Sample(draws, _drawsEach * (count - 1));
    }

    /// <summary>Restores the values of the first outage or loss.</summary>
    public void TakeFirst(ref readonly ScenarioDraws draws, ref ParameterValues values)
    {
        foreach (ref readonly var step in _steps.AsSpan())
        {
            step.Take(in draws, ref values);
        }
    }

    /// <summary>Sets the values of a later outage or loss; the second has index 1.</summary>
    public void Take(ref readonly RepeatDraws draws, int index, ref ParameterValues values)
    {
        var next = _drawsEach * (index - 1);
        foreach (ref readonly var step in _steps.AsSpan())
        {
            if (step.Distribution is null)
            {
                step.Set(step.Factor, ref values);
                continue;
            }

            var value = _logUniforms is null ? step.Distribution.Sample(draws[next]) : draws[next];
            next++;
            step.Set(value, ref values);
        }
    }
}

/// <summary>The draws for the length and gap of each outage or primary loss after the first, in whole batches.</summary>
[InlineArray(2 * WeatherParameters.MaxOutages)]
internal struct RepeatDraws
{
    private double _first;
}
