using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using WalSweep.Sweep.Sampling;

namespace WalSweep.Sweep.Space;

/// <summary>
/// Samples log-uniform distributions four at a time, since most swept parameters are log-uniform. Each lane repeats the operations of
/// <see cref="Distribution.Sample"/> in order, so the bits are the same.
/// </summary>
internal sealed class LogUniformBatch
{
    private readonly Four[] _fours;

    /// <param name="distributions">Each must pass <see cref="Takes"/>.</param>
    public LogUniformBatch(IReadOnlyList<Distribution> distributions)
    {
        _fours = new Four[(distributions.Count + Vector256<double>.Count - 1) / Vector256<double>.Count];
        for (var i = 0; i < _fours.Length; i++)
        {
            _fours[i] = new Four([.. distributions.Skip(i * Vector256<double>.Count).Take(Vector256<double>.Count)]);
        }
    }

    /// <summary>The number of samples, padded to a multiple of four.</summary>
    public int Length => _fours.Length * Vector256<double>.Count;

    public static bool Takes(Distribution distribution) => distribution.IsSimpleLogUniform;

    /// <summary>Replaces uniforms with samples. Allocates nothing.</summary>
    /// <param name="draws">At least <see cref="Length"/> long. The padding is overwritten with garbage.</param>
    public void Sample(Span<double> draws) => Sample(draws, Length);

    /// <summary>Samples only the first distributions, up to the next multiple of four.</summary>
    public void Sample(Span<double> draws, int count)
    {
        var fours = _fours.AsSpan(0, (count + Vector256<double>.Count - 1) / Vector256<double>.Count);
        ref var draw = ref MemoryMarshal.GetReference(draws[..(fours.Length * Vector256<double>.Count)]);
        foreach (ref readonly var four in fours)
        {
            four.Sample(Vector256.LoadUnsafe(ref draw)).StoreUnsafe(ref draw);
            draw = ref Unsafe.Add(ref draw, Vector256<double>.Count);
        }
    }

    /// <summary>Four distributions, one per lane.</summary>
    private readonly struct Four
    {
        private readonly Vector256<double> _scale, _span, _min, _max, _isWhole;

        public Four(Distribution[] distributions)
        {
            for (var lane = 0; lane < distributions.Length; lane++)
            {
                var (scale, span) = distributions[lane].ScaleAndSpan;
                _scale = _scale.WithElement(lane, scale);
                _span = _span.WithElement(lane, span);
                _min = _min.WithElement(lane, distributions[lane].Min);
                _max = _max.WithElement(lane, distributions[lane].Max);
                _isWhole = _isWhole.WithElement(lane, distributions[lane].IsWhole ? BitConverter.Int64BitsToDouble(-1) : 0);
            }
        }

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public Vector256<double> Sample(Vector256<double> u)
        {
            var value = _scale * DeterministicMath.ExpOfSimple(u * _span);
            value = Vector256.ConditionalSelect(_isWhole, Vector256.Floor(value), value);
            value = Vector256.ConditionalSelect(Vector256.GreaterThan(value, _max), _max, value);
            return Vector256.ConditionalSelect(Vector256.LessThan(value, _min), _min, value);
        }
    }
}
