using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace WalSweep.Sweep.Sampling;

/// <summary>
/// Points that cover sixteen dimensions evenly, as a pure function of seed and scenario. Each point alone is a uniform draw. The first
/// 2^k points of a run have one point in each of 2^k equal intervals of every dimension.
/// </summary>
/// <remarks>
/// The sequence is shuffled and scrambled as in B. Burley, "Practical Hash-based Owen Scrambling", JCGT 9(4), 2020. That scramble works
/// on numbers whose bits are reversed, so the table has them in that form. It needs only integers, so every CPU gets the same bits.
/// </remarks>
internal sealed class SobolSequence
{
    public const int Dimensions = 16;

    /// <summary>Each run of this many scenarios has a scramble of its own, so runs are independent.</summary>
    public const long RunLength = 1L << _indexBits;

    private const int _indexBits = 20, _wordBits = 32, _lanes = 8;

    /// <summary>The table has the sum for each value of each five bits of an index. It then fits the CPU's first cache.</summary>
    private const int _digitBits = 5, _digitValues = 1 << _digitBits;

    /// <summary>Philox draws the keys of the scrambles for this purpose, which no scenario has.</summary>
    private const uint _purposeOfKeys = uint.MaxValue;

    /// <summary>
    /// The primitive polynomial and first direction numbers of dimensions 2 to 16, from the file new-joe-kuo-6.21201 of S. Joe and
    /// F. Y. Kuo, "Constructing Sobol sequences with better two-dimensional projections", SIAM J. Sci. Comput. 30, 2008.
    /// </summary>
    private static readonly (uint Polynomial, uint[] First)[] _joeAndKuo =
    [
        (3, [1]), (7, [1, 3]), (11, [1, 3, 1]), (13, [1, 1, 1]), (19, [1, 1, 3, 3]), (25, [1, 3, 5, 13]), (37, [1, 1, 5, 5, 17]),
        (41, [1, 1, 5, 5, 5]), (47, [1, 1, 7, 11, 19]), (55, [1, 1, 5, 1, 1]), (59, [1, 1, 1, 3, 11]), (61, [1, 3, 5, 5, 31]),
        (67, [1, 3, 3, 9, 7, 49]), (91, [1, 1, 1, 15, 21, 21]), (97, [1, 3, 1, 13, 27, 49]),
    ];

    private static readonly Point[] _sums = SumsOfDigits();

    private readonly Scramble _ofIndex, _ofLower, _ofUpper;

    public SobolSequence(ulong seed) => (_ofIndex, _ofLower, _ofUpper) = (new(seed, 0), new(seed, 1), new(seed, 2));

    /// <summary>The first scenario that is independent of the first <paramref name="count"/>.</summary>
    public static long NextRunAfter(long count) => (count + RunLength - 1) / RunLength * RunLength;

    /// <summary>Writes a uniform for each dimension: the middle of one of 2^32 equal intervals of (0, 1). Allocates nothing.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Fill(long scenario, Span<double> uniforms)
    {
        // Without the shuffle, every fourth scenario would fall in the same quarter of the first dimension.
        var run = Vector256.Create((uint)(scenario >> _indexBits));
        var reversedIndex = Reverse(Vector256.Create((uint)scenario << (_wordBits - _indexBits)));
        var point = Unscrambled(_ofIndex.Apply(reversedIndex, run).ToScalar());
        Store(Reverse(_ofLower.Apply(point.Lower, run)), uniforms);
        Store(Reverse(_ofUpper.Apply(point.Upper, run)), uniforms[_lanes..]);
    }

    /// <summary>A point of the plain sequence. The 20 bits of its index are reversed, and so are the 32 of each coordinate.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static Point Unscrambled(uint reversedIndex) =>
        SumOf(reversedIndex, digit: 0) ^ SumOf(reversedIndex, digit: 1) ^ SumOf(reversedIndex, digit: 2) ^ SumOf(reversedIndex, digit: 3);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Point SumOf(uint reversedIndex, int digit) =>
        _sums[(digit * _digitValues) + ((reversedIndex >> (digit * _digitBits)) % _digitValues)];

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector256<uint> Reverse(Vector256<uint> words)
    {
        words = (words << 16) | (words >>> 16);
        words = Swap(words, bits: 8, 0x00FF00FF);
        words = Swap(words, bits: 4, 0x0F0F0F0F);
        words = Swap(words, bits: 2, 0x33333333);
        return Swap(words, bits: 1, 0x55555555);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector256<uint> Swap(Vector256<uint> words, int bits, uint mask) =>
        ((words & Vector256.Create(mask)) << bits) | ((words >>> bits) & Vector256.Create(mask));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void Store(Vector256<uint> words, Span<double> uniforms)
    {
        ToUniforms(Vector256.WidenLower(words)).CopyTo(uniforms);
        ToUniforms(Vector256.WidenUpper(words)).CopyTo(uniforms[(_lanes / 2)..]);
    }

    /// <summary>A word k becomes the fraction of 1 + k/2^32, less 1 - 2^-33. Both steps are exact.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector256<double> ToUniforms(Vector256<ulong> words)
    {
        const int FractionBits = 52;
        const double HalfInterval = 0.5 / (1L << _wordBits);
        var fractions = (words << (FractionBits - _wordBits)) | Vector256.Create(1.0).AsUInt64();
        return fractions.AsDouble() - Vector256.Create(1 - HalfInterval);
    }

    private static Point[] SumsOfDigits()
    {
        var byDimension = new uint[Dimensions][];
        for (var dimension = 0; dimension < Dimensions; dimension++)
        {
            byDimension[dimension] = DirectionsOf(dimension);
        }

        var sums = new Point[_indexBits / _digitBits * _digitValues];
        for (var reversedBit = 0; reversedBit < _indexBits; reversedBit++)
        {
            var words = Array.ConvertAll(byDimension, directions => directions[_indexBits - 1 - reversedBit]);
            var direction = new Point(Reverse(Vector256.Create(words)), Reverse(Vector256.Create(words, _lanes)));
            var (digit, bit) = Math.DivRem(reversedBit, _digitBits);
            var ofDigit = sums.AsSpan(digit * _digitValues, _digitValues);
            for (var value = 0; value < 1 << bit; value++)
            {
                ofDigit[value + (1 << bit)] = ofDigit[value] ^ direction;
            }
        }

        return sums;
    }

    /// <summary>The direction number of each bit of the index, as a fraction of 2^32.</summary>
    private static uint[] DirectionsOf(int dimension)
    {
        var directions = new uint[_indexBits];
        for (var bit = 0; bit < _indexBits; bit++)
        {
            directions[bit] = dimension == 0 ? 1u << (_wordBits - 1 - bit) : Next(_joeAndKuo[dimension - 1], directions, bit);
        }

        return directions;
    }

    /// <summary>Sobol's recurrence, once the given numbers are used up.</summary>
    private static uint Next((uint Polynomial, uint[] First) given, uint[] earlier, int bit)
    {
        var degree = BitOperations.Log2(given.Polynomial);
        if (bit < degree)
        {
            return given.First[bit] << (_wordBits - 1 - bit);
        }

        var next = earlier[bit - degree] >> degree;
        for (var back = 1; back <= degree; back++)
        {
            var coefficient = (given.Polynomial >> (degree - back)) & 1;
            next ^= coefficient * earlier[bit - back];
        }

        return next;
    }

    /// <summary>Dimensions 1 to 8, and 9 to 16.</summary>
    internal readonly record struct Point(Vector256<uint> Lower, Vector256<uint> Upper)
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public static Point operator ^(Point one, Point other) => new(one.Lower ^ other.Lower, one.Upper ^ other.Upper);
    }

    /// <summary>A random permutation in each lane. It flips each bit depending on the lower ones only.</summary>
    private readonly struct Scramble
    {
        private readonly Vector256<uint> _key, _oddFactor;

        public Scramble(ulong seed, uint number)
        {
            for (var lane = 0; lane < _lanes; lane++)
            {
                CounterRandom.Draw(seed, lane, _purposeOfKeys, number, out var key, out var factor);
                _key = _key.WithElement(lane, (uint)key);
                _oddFactor = _oddFactor.WithElement(lane, (uint)factor | 1);
            }
        }

        /// <summary>The constants are from N. Vegdahl, "Building a Better LK Hash", 2021.</summary>
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public Vector256<uint> Apply(Vector256<uint> words, Vector256<uint> run)
        {
            words ^= words * 0x3D20ADEA;
            words += KeyOf(run);
            words *= _oddFactor;
            words ^= words * 0x05526C56;
            return words ^ (words * 0x53A22864);
        }

        /// <summary>The finalizer of MurmurHash3.</summary>
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        private Vector256<uint> KeyOf(Vector256<uint> run)
        {
            var key = _key + run;
            key = (key ^ (key >>> 16)) * 0x85EBCA6B;
            key = (key ^ (key >>> 13)) * 0xC2B2AE35;
            return key ^ (key >>> 16);
        }
    }
}
