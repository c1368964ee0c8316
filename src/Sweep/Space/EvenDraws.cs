using System.Runtime.CompilerServices;
using WalSweep.Sweep.Sampling;
using static WalSweep.Sweep.Space.RecoveryParameters;
using static WalSweep.Sweep.Space.VolumeParameters;
using static WalSweep.Sweep.Space.WeatherParameters;

namespace WalSweep.Sweep.Space;

/// <summary>A config's <c>sampling</c>.</summary>
internal enum Sampler
{
    Sobol,
    Random,
}

/// <summary>The uniforms that every scenario needs under <see cref="Sampler.Sobol"/>. Philox draws those that have no dimension.</summary>
internal sealed class EvenDraws
{
    /// <summary>
    /// The purpose of each dimension, whatever the config varies. So a changed config still has the same scenarios. The first dimensions
    /// are the most even, and go to the draws that decide most. Changing this list would change every sweep's scenarios.
    /// </summary>
    private static readonly int[] _ofDimensions =
    [
        Outage.Purpose, WriteRate.Purpose, RetentionBytes.Purpose, VolumeBytes.Purpose, CatchupRate.Purpose, RebuildRate.Purpose,
        DrawPurposes.Correlated, DrawPurposes.Durability, DrawPurposes.Restart, DrawPurposes.AddressChange, Outages.Purpose,
        DrawPurposes.Burst, VolumeParameters.Replicas.Purpose, PrimaryLosses.Purpose, RetentionTime.Purpose, WalCapacityBytes.Purpose,
    ];

    private readonly ulong _seed;
    private readonly SobolSequence _sequence;
    private readonly uint[] _ofPhilox;

    /// <summary>Where each purpose finds its uniform: among the dimensions, or the draws of Philox that follow them.</summary>
    private readonly int[] _places;

    /// <param name="seed">The sweep's seed.</param>
    /// <param name="purposes">What to draw, in order. A 0 is padding, and gets any uniform.</param>
    public EvenDraws(ulong seed, uint[] purposes)
    {
        (_seed, _sequence) = (seed, new(seed));
        List<int> inOrder = [.. _ofDimensions.Union(purposes.Select(purpose => (int)purpose).Where(purpose => purpose != 0))];
        _places = Array.ConvertAll(purposes, purpose => Math.Max(0, inOrder.IndexOf((int)purpose)));
        _ofPhilox = new uint[SamplePlan.WholeBatches(inOrder.Count - SobolSequence.Dimensions)];
        for (var place = SobolSequence.Dimensions; place < inOrder.Count; place++)
        {
            _ofPhilox[place - SobolSequence.Dimensions] = (uint)inOrder[place];
        }
    }

    [SkipLocalsInit]
    [MethodImpl(MethodImplOptions.NoInlining)]
    public void Fill(long scenario, Span<double> uniforms)
    {
        Unsafe.SkipInit(out ScenarioDraws drawn);
        _sequence.Fill(scenario, drawn);
        CounterRandomBatch.Uniforms(_seed, scenario, _ofPhilox, ordinal: 0, drawn[SobolSequence.Dimensions..]);
        var places = _places;
        uniforms = uniforms[..places.Length];
        for (var index = 0; index < places.Length; index++)
        {
            uniforms[index] = drawn[places[index]];
        }
    }
}
