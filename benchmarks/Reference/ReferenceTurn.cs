using System.Text.Json;

namespace WalSweep.Benchmarks.Reference;

/// <summary>An iteration of a benchmark, and the reference that ran right after it.</summary>
/// <param name="OperationNs">The time of one operation of the benchmark.</param>
/// <param name="ReferenceNs">The time of one byte of the reference.</param>
internal readonly record struct ReferenceTurn(double OperationNs, double ReferenceNs)
{
    /// <summary>BenchmarkDotNet keeps the lines of a benchmark's process that start with two slashes.</summary>
    private const string _prefix = "// reference, ns a byte: ";

    /// <summary>How many bytes of the reference take as long as one operation.</summary>
    public double Relative => OperationNs / ReferenceNs;

    /// <summary>The line with which a benchmark's process reports a time of the reference.</summary>
    public static string LineFor(double referenceNs) => _prefix + JsonSerializer.Serialize(referenceNs);

    /// <summary>Pairs the iterations of one process with its lines.</summary>
    /// <param name="iterations">All iterations in their order. Those that do not count, such as the warm-up, have a line too.</param>
    /// <param name="lines">What the process printed.</param>
    /// <exception cref="InvalidOperationException">There is not exactly one line of the reference for each iteration.</exception>
    public static IEnumerable<ReferenceTurn> Pair(IReadOnlyList<(double OperationNs, bool Counts)> iterations, IEnumerable<string> lines)
    {
        var references = lines.Where(line => line.StartsWith(_prefix, StringComparison.Ordinal))
            .Select(line => JsonSerializer.Deserialize<double>(line.AsSpan(_prefix.Length))).ToList();
        if (references.Count != iterations.Count)
        {
            throw new InvalidOperationException($"The reference ran {references.Count} times in {iterations.Count} iterations.");
        }

        return iterations.Zip(references).Where(pair => pair.First.Counts)
            .Select(pair => new ReferenceTurn(pair.First.OperationNs, pair.Second));
    }
}
