using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;

namespace WalSweep.Sweep.Sampling;

/// <summary>
/// Random bits as a pure function of (seed, scenario index, purpose, ordinal). A draw depends neither on threads nor on other draws, so any
/// scenario can be redrawn from its index.
/// </summary>
/// <remarks>
/// Philox4x32-10: J. K. Salmon, M. A. Moraes, R. O. Dror, D. E. Shaw, "Parallel random numbers: as easy as 1, 2, 3", SC 2011.
/// The key is the seed (low word first); the counter is (scenario low, scenario high, purpose, ordinal).
/// </remarks>
internal static class CounterRandom
{
    /// <summary>The smallest value <see cref="ToUniform"/> returns, 2^-53.</summary>
    public const double SmallestUniform = 1.0 / (1L << 53);

    /// <summary>The largest value <see cref="ToUniform"/> returns, 1 - 2^-53: the largest double below one.</summary>
    public const double LargestUniform = 1.0 - SmallestUniform;

    internal const uint Multiplier0 = 0xD2511F53;
    internal const uint Multiplier1 = 0xCD9E8D57;
    internal const uint KeyStep0 = 0x9E3779B9; // The golden ratio's fraction.
    internal const uint KeyStep1 = 0xBB67AE85; // The fraction of the square root of three.
    internal const int Rounds = 10;

    /// <summary>Draws one block of 128 bits.</summary>
    /// <param name="seed">The sweep's seed.</param>
    /// <param name="scenarioIndex">The scenario; all 64 bits count.</param>
    /// <param name="purpose">What is drawn, such as an outage's length. Must never change once results exist.</param>
    /// <param name="ordinal">Which draw of that purpose, from 0.</param>
    /// <param name="a">The block's first 64 bits: output words 0 (low) and 1 (high).</param>
    /// <param name="b">The block's last 64 bits: output words 2 (low) and 3 (high).</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static void Draw(ulong seed, long scenarioIndex, uint purpose, uint ordinal, out ulong a, out ulong b)
    {
        uint key0 = (uint)seed;
        uint key1 = (uint)(seed >> 32);
        uint word0 = (uint)scenarioIndex;
        uint word1 = (uint)((ulong)scenarioIndex >> 32);
        uint word2 = purpose;
        uint word3 = ordinal;

        for (int round = 0; round < Rounds; round++)
        {
            ulong product0 = (ulong)Multiplier0 * word0;
            ulong product1 = (ulong)Multiplier1 * word2;
            word0 = (uint)(product1 >> 32) ^ word1 ^ key0;
            word1 = (uint)product1;
            word2 = (uint)(product0 >> 32) ^ word3 ^ key1;
            word3 = (uint)product0;
            key0 += KeyStep0;
            key1 += KeyStep1;
        }

        a = word0 | ((ulong)word1 << 32);
        b = word2 | ((ulong)word3 << 32);
    }

    /// <summary>Draws a uniform in (0, 1): <see cref="ToUniform"/> of the first 64 bits of a <see cref="Draw"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static double Uniform(ulong seed, long scenarioIndex, uint purpose, uint ordinal)
    {
        Draw(seed, scenarioIndex, purpose, ordinal, out ulong a, out _);
        return ToUniform(a);
    }

    /// <summary>
    /// Maps 64 random bits to (k + 1/2) / 2^52, where k is their top 52 bits. 1 - u is then exact too, so both tails keep full precision.
    /// </summary>
    public static double ToUniform(ulong bits) =>
        // (2k + 1) / 2^53. The cast through long is one instruction; from ulong it takes several.
        (double)(long)((bits >> 11) | 1) * SmallestUniform;
}

/// <summary>
/// Eight draws of <see cref="CounterRandom"/> at once, bit-identical on every CPU. A single draw mostly waits on its ten dependent
/// multiplications. With AVX2, two vectors have four lanes each, with a 32-bit word in each lane's low half. Other CPUs use
/// <see cref="NarrowPhilox"/>.
/// </summary>
internal static class CounterRandomBatch
{
    /// <summary>Draws made at a time.</summary>
    public const int Width = 8;

    /// <summary>Fills in what <see cref="CounterRandom.Uniform"/> returns for each purpose. Allocates nothing.</summary>
    /// <exception cref="ArgumentException">The purposes are not a multiple of <see cref="Width"/>, or uniforms is too short.</exception>
    public static void Uniforms(ulong seed, long scenarioIndex, ReadOnlySpan<uint> purposes, uint ordinal, Span<double> uniforms)
    {
        Require(purposes.Length % Width == 0 && uniforms.Length >= purposes.Length);
        for (var i = 0; i < purposes.Length; i += Width)
        {
            DrawEight(seed, (ulong)scenarioIndex, in purposes[i], Vector256.Create(ordinal), ref uniforms[i]);
        }
    }

    /// <summary>Fills in what <see cref="CounterRandom.Uniform"/> returns for each purpose and its ordinal. Allocates nothing.</summary>
    /// <exception cref="ArgumentException">
    /// The purposes are not a multiple of <see cref="Width"/>, or the other lengths do not fit.
    /// </exception>
    public static void Uniforms(
        ulong seed, long scenarioIndex, ReadOnlySpan<uint> purposes, ReadOnlySpan<uint> ordinals, Span<double> uniforms)
    {
        Require(purposes.Length % Width == 0 && ordinals.Length == purposes.Length && uniforms.Length >= purposes.Length);
        for (var i = 0; i < purposes.Length; i += Width)
        {
            DrawEight(seed, (ulong)scenarioIndex, in purposes[i], Vector256.LoadUnsafe(in ordinals[i]), ref uniforms[i]);
        }
    }

    private static void Require(bool lengthsFit)
    {
        if (!lengthsFit)
        {
            throw new ArgumentException("expected a multiple of eight purposes, as many ordinals, and room for a uniform of each");
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void DrawEight(
        ulong seed, ulong scenarioIndex, ref readonly uint purposes, Vector256<uint> ordinals, ref double uniforms)
    {
        if (Avx2.IsSupported)
        {
            DrawEightWithAvx2(seed, scenarioIndex, in purposes, ordinals, ref uniforms);
        }
        else
        {
            NarrowPhilox.DrawEight(seed, scenarioIndex, in purposes, ordinals.GetLower(), ordinals.GetUpper(), ref uniforms);
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining | MethodImplOptions.AggressiveOptimization)]
    private static void DrawEightWithAvx2(
        ulong seed, ulong scenarioIndex, ref readonly uint purposes, Vector256<uint> ordinals, ref double uniforms)
    {
        var a = new FourBlocks { Word0 = Vector256.Create(scenarioIndex), Word1 = Vector256.Create(scenarioIndex >> 32) };
        var b = a;
        (a.Word2, b.Word2) = Vector256.Widen(Vector256.LoadUnsafe(in purposes));
        (a.Word3, b.Word3) = Vector256.Widen(ordinals);
        var (key0, key1) = (Vector256.Create(seed), Vector256.Create(seed >> 32));

        // Ten rounds, unrolled. In a loop, a third of the instructions would be register moves.
        Round(ref a, ref b, ref key0, ref key1);
        Round(ref a, ref b, ref key0, ref key1);
        Round(ref a, ref b, ref key0, ref key1);
        Round(ref a, ref b, ref key0, ref key1);
        Round(ref a, ref b, ref key0, ref key1);
        Round(ref a, ref b, ref key0, ref key1);
        Round(ref a, ref b, ref key0, ref key1);
        Round(ref a, ref b, ref key0, ref key1);
        Round(ref a, ref b, ref key0, ref key1);
        Round(ref a, ref b, ref key0, ref key1);
        ToUniforms(a.Word0, a.Word1).StoreUnsafe(ref uniforms);
        ToUniforms(b.Word0, b.Word1).StoreUnsafe(ref uniforms, Width / 2);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void Round(ref FourBlocks a, ref FourBlocks b, ref Vector256<ulong> key0, ref Vector256<ulong> key1)
    {
        a.Mix(key0, key1);
        b.Mix(key0, key1);
        key0 += Vector256.Create((ulong)CounterRandom.KeyStep0);
        key1 += Vector256.Create((ulong)CounterRandom.KeyStep1);
    }

    private struct FourBlocks
    {
        public Vector256<ulong> Word0, Word1, Word2, Word3;

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public void Mix(Vector256<ulong> key0, Vector256<ulong> key1)
        {
            var (keyed1, keyed3) = (Word1 ^ key0, Word3 ^ key1);
            Word3 = Avx2.Multiply(Word0.AsUInt32(), Vector256.Create((ulong)CounterRandom.Multiplier0).AsUInt32());
            Word1 = Avx2.Multiply(Word2.AsUInt32(), Vector256.Create((ulong)CounterRandom.Multiplier1).AsUInt32());
            Word0 = Vector256.ShiftRightLogical(Word1, 32) ^ keyed1;
            Word2 = Vector256.ShiftRightLogical(Word3, 32) ^ keyed3;
        }
    }

    /// <summary>
    /// <see cref="CounterRandom.ToUniform"/> of the words 0 and 1 of each block: the top 52 bits k become the fraction of 1 + k/2^52, less
    /// 1 - 2^-53. Both steps are exact.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector256<double> ToUniforms(Vector256<ulong> word0, Vector256<ulong> word1)
    {
        var bits = (word0 & Vector256.Create((ulong)uint.MaxValue)) | Vector256.ShiftLeft(word1, 32);
        var fractions = Vector256.ShiftRightLogical(bits, 12) | Vector256.Create(1.0).AsUInt64();
        return fractions.AsDouble() - Vector256.Create(CounterRandom.LargestUniform);
    }
}
