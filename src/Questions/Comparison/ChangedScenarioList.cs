namespace WalSweep.Questions.Comparison;

/// <summary>Writes a line of CSV for each scenario whose listed marks changed. There may be millions, so none is kept.</summary>
internal sealed class ChangedScenarioList(Action<ReadOnlySpan<byte>> write, Marks listed)
{
    private const int _bufferBytes = 1 << 18, _mostDigits = 20;

    private readonly byte[] _buffer = new byte[_bufferBytes];

    /// <summary>What follows the scenario's number in a line, by <see cref="PairedTrials.CellOf"/>.</summary>
    private readonly Dictionary<VersionPair, byte[]?[]> _lineEnds = [];

    private int _length;

    public static ReadOnlySpan<byte> Header => "scenario,before,after,change,protocol_before,protocol_after\n"u8;

    public void Add(StoredTrials before, StoredTrials after, List<VersionPair> versions, SharedRange range)
    {
        foreach (var pair in versions)
        {
            _lineEnds.TryAdd(pair, new byte[]?[TrialMarks.Combinations * TrialMarks.Combinations]);
            Add(before.In(range, pair.Before), after.In(range, pair.After), pair, range);
        }

        Flush();
    }

    /// <summary>All marks decide the direction, because the time can excuse a rebuild.</summary>
    private byte[] LineEnd(Marks before, Marks after, VersionPair pair)
    {
        var change = TrialMarks.GetsWorse(before, after) ? "worse" : "better";
        var (old, now) = (TrialMarks.NameOf(before & listed), TrialMarks.NameOf(after & listed));
        string[] fields = ["", old, now, change, pair.Before.Name, pair.After.Name];
        return Encoding.UTF8.GetBytes(CsvText.Line(fields));
    }

    private void Add(TrialColumn before, TrialColumn after, VersionPair pair, SharedRange range)
    {
        var lineEnds = _lineEnds[pair];
        for (var index = 0; index < range.Count; index++)
        {
            var old = before[index].MarksAgainst(in after[index]);
            var now = after[index].MarksAgainst(in before[index]);
            if ((old & listed) == (now & listed))
            {
                continue;
            }

            var lineEnd = lineEnds[PairedTrials.CellOf(old, now)] ??= LineEnd(old, now, pair);
            if (_length + _mostDigits + lineEnd.Length > _buffer.Length)
            {
                Flush();
            }

            range.ScenarioAt(index).TryFormat(_buffer.AsSpan(_length), out var digits, provider: CultureInfo.InvariantCulture);
            lineEnd.CopyTo(_buffer, _length + digits);
            _length += digits + lineEnd.Length;
        }
    }

    private void Flush()
    {
        write(_buffer.AsSpan(0, _length));
        _length = 0;
    }
}
