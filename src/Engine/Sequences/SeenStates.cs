namespace WalSweep.Engine;

/// <summary>
/// Remembers what followed from states that a search has met. Its size is fixed: a new state replaces an older one, which costs time but
/// changes no answer.
/// </summary>
/// <remarks>Threads share it without locks. An entry's checksum exposes a read that met a write, and that counts as not seen.</remarks>
internal sealed class SeenStates(int sizeBits)
{
    private readonly Entry[] _entries = new Entry[1 << sizeBits];

    /// <summary><paramref name="events"/> is the most events that any of the sequences needed from that state on.</summary>
    public bool TryFind(StateHash state, out SequenceCounts counts, out int events)
    {
        var entry = _entries[PlaceOf(state)];
        (counts, events) = (entry.Counts, entry.Events);
        return entry.Check == CheckOf(state, in counts, events);
    }

    public void Remember(StateHash state, in SequenceCounts counts, int events) =>
        _entries[PlaceOf(state)] = new() { Check = CheckOf(state, in counts, events), Counts = counts, Events = events };

    private static ulong CheckOf(StateHash state, in SequenceCounts counts, int events)
    {
        var sum = new Fingerprint();
        sum.Add(counts.Sequences, events);
        sum.Add(counts.OutOfEvents, counts.OutOfTime);
        sum.Add(counts.Broken[0], counts.Broken[1]);
        sum.Add(counts.Broken[2], counts.Broken[3]);
        return Fingerprint.Mix(state.Low + sum.Value.Low) + state.High + sum.Value.High;
    }

    private int PlaceOf(StateHash state) => (int)(Fingerprint.Mix(state.Low + state.High) >> (64 - sizeBits));

    private struct Entry
    {
        public ulong Check;
        public SequenceCounts Counts;
        public int Events;
    }
}
