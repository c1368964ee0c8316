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
        var entry = _entries[state.PlaceIn(sizeBits)];
        (counts, events) = (entry.Counts, entry.Events);
        return entry.Check == CheckOf(state, in counts, events);
    }

    public void Remember(StateHash state, in SequenceCounts counts, int events) =>
        _entries[state.PlaceIn(sizeBits)] = new() { Check = CheckOf(state, in counts, events), Counts = counts, Events = events };

    private static ulong CheckOf(StateHash state, in SequenceCounts counts, int events)
    {
        var sum = new Fingerprint();
        sum.Add(counts.Sequences, events);
        sum.Add(counts.OutOfEvents, counts.OutOfTime);
        sum.Add(counts.Broken[0], counts.Broken[1]);
        sum.Add(counts.Broken[2], counts.Broken[3]);
        sum.Add(counts.Broken[4], 0);
        return Fingerprint.Mix(state.Low + sum.Value.Low) + state.High + sum.Value.High;
    }

    private struct Entry
    {
        public ulong Check;
        public SequenceCounts Counts;
        public int Events;
    }
}

/// <summary>Remembers for one thread how trials ended, by their state at the repairs. A new state replaces an older one.</summary>
internal sealed class SeenEndings
{
    /// <summary>Most of these states are met again soon, so a table that fits the processor's cache is enough.</summary>
    private const int _sizeBits = 14;

    private readonly Entry[] _entries = new Entry[1 << _sizeBits];

    /// <summary>The entry for a state. It may hold another one.</summary>
    public ref Entry PlaceOf(StateHash state) => ref _entries[state.PlaceIn(_sizeBits)];

    /// <summary>What <see cref="Promises.BrokenIn"/> said of a trial, and the events that it needed from that state on.</summary>
    public readonly record struct Entry(StateHash State, int Broken, int Events)
    {
        public bool Holds(StateHash state) => State.Low == state.Low && State.High == state.High && !state.IsNone;
    }
}
