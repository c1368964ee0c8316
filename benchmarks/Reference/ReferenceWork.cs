using System.Diagnostics;
using System.IO.Compression;

namespace WalSweep.Benchmarks.Reference;

/// <summary>
/// Fixed work whose time depends on the machine, but not on our code or the JIT: one call of Brotli, the C library that comes with .NET.
/// Like a trial, it takes many branches that are hard to predict. If you change it, earlier baselines are no longer comparable.
/// </summary>
internal sealed class ReferenceWork
{
    public const int InputBytes = 1 << 17;

    private const int _quality = 5;
    private const int _windowBits = 16;

    /// <summary>With so few letters, the text has many short repetitions to choose from.</summary>
    private const string _letters = "abcdefgh";

    /// <summary>Park and Miller's generator, because .NET may change the numbers of <see cref="Random"/>.</summary>
    private const long _multiplier = 48_271, _modulus = int.MaxValue;

    private readonly byte[] _input = CreateInput();
    private readonly byte[] _output = new byte[BrotliEncoder.GetMaxCompressedLength(InputBytes)];

    /// <summary>Does the work, and returns the compressed text.</summary>
    public ReadOnlySpan<byte> Compress() =>
        BrotliEncoder.TryCompress(_input, _output, out var written, _quality, _windowBits) ? _output.AsSpan(0, written)
            : throw new InvalidOperationException("Brotli could not compress the reference's text.");

    /// <summary>Does the work, and returns its time for a byte of the text, in nanoseconds.</summary>
    public double TimeNs()
    {
        var start = Stopwatch.GetTimestamp();
        Compress();
        return Stopwatch.GetElapsedTime(start).TotalNanoseconds / InputBytes;
    }

    /// <summary>A line for a table. Another compressed size shows that a release of Brotli has changed the work.</summary>
    public string Describe() =>
        FormattableString.Invariant($"Reference: Brotli compresses {InputBytes:N0} bytes to {Compress().Length:N0}.");

    private static byte[] CreateInput()
    {
        var input = new byte[InputBytes];
        var state = 1L;
        for (var index = 0; index < input.Length; index++)
        {
            state = state * _multiplier % _modulus;
            input[index] = (byte)_letters[(int)(state % _letters.Length)];
        }

        return input;
    }
}
