namespace WalSweep.Analysis.Measures;

/// <summary>The values of some measures in each trial, for a paired test against trials that are simulated at another time.</summary>
internal sealed class KeptTrials(IEnumerable<Measure> measures, int count)
{
    private const int _chunkLength = 512;

    /// <summary>A flag takes a byte, which is an index of these.</summary>
    private static readonly double[] _flags = [0, 1, double.NaN];

    private readonly Dictionary<string, Column> _columns = measures.ToDictionary(
        measure => measure.Key,
        measure => new Column(measure.Value!, new byte[measure.IsShare ? count : 0], new double[measure.IsShare ? 0 : count]));

    public bool Has(Measure measure) => _columns.ContainsKey(measure.Key);

    /// <summary>Keeps a block's trials from this index on. Several threads may do so at once.</summary>
    public void Set(int first, TrialBlock block)
    {
        foreach (var (value, flags, numbers) in _columns.Values)
        {
            var values = block[value];
            if (flags.Length == 0)
            {
                values.CopyTo(numbers.AsSpan(first));
                continue;
            }

            for (var index = 0; index < values.Length; index++)
            {
                flags[first + index] = double.IsNaN(values[index]) ? (byte)2 : (byte)values[index];
            }
        }
    }

    /// <summary>For a measure that is no share.</summary>
    public double[] ValuesOf(Measure measure) => _columns[measure.Key].Numbers;

    /// <summary>The index of the first trial that a share counts; null if it counts none.</summary>
    public int? FirstWith(Measure share)
    {
        var index = Array.IndexOf(_columns[share.Key].Flags, (byte)1);
        return index < 0 ? null : index;
    }

    public bool IsSameIn(Measure measure, KeptTrials other)
    {
        var (own, theirs) = (_columns[measure.Key], other._columns[measure.Key]);
        return own.Flags.SequenceEqual(theirs.Flags) && own.Numbers.SequenceEqual(theirs.Numbers);
    }

    public PairedTally Against(KeptTrials rival, Measure measure)
    {
        var pairs = new PairedTally(measure);
        Span<double> own = stackalloc double[_chunkLength], other = stackalloc double[_chunkLength];
        for (var first = 0; first < count; first += _chunkLength)
        {
            var length = Math.Min(_chunkLength, count - first);
            pairs.Add(_columns[measure.Key].Read(first, own[..length]), rival._columns[measure.Key].Read(first, other[..length]));
        }

        return pairs;
    }

    private sealed record Column(TrialValue Value, byte[] Flags, double[] Numbers)
    {
        public ReadOnlySpan<double> Read(int first, Span<double> buffer)
        {
            if (Flags.Length == 0)
            {
                return Numbers.AsSpan(first, buffer.Length);
            }

            for (var index = 0; index < buffer.Length; index++)
            {
                buffer[index] = _flags[Flags[first + index]];
            }

            return buffer;
        }
    }
}
