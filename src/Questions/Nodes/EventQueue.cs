namespace WalSweep.Questions.Nodes;

/// <summary>A node's running volumes, by their next event. An entry stays in the heap when its event moves, and is skipped later.</summary>
internal sealed class EventQueue(VolumeTrial[] volumes)
{
    private const int _leastToClean = 32;

    private readonly PriorityQueue<int, Entry> _heap = new();
    private readonly List<(int Number, Entry Entry)> _current = [];

    /// <summary>The size of the heap at which its outdated entries are dropped. That is cheaper than to skip each.</summary>
    private int _cleanAt = _leastToClean;

    /// <summary>The volume whose event is next; null if none runs.</summary>
    public VolumeTrial? Peek()
    {
        while (_heap.TryPeek(out var number, out var entry))
        {
            if (IsCurrent(entry))
            {
                return volumes[number];
            }

            _heap.Dequeue();
        }

        return null;
    }

    /// <summary>To be called when a volume's next event has moved.</summary>
    public void Add(VolumeTrial volume)
    {
        _heap.Enqueue(volume.Number, new(volume.NextEventS, volume.Number));
        if (_heap.Count > _cleanAt)
        {
            DropOutdated();
        }
    }

    private void DropOutdated()
    {
        _current.Clear();
        foreach (var item in _heap.UnorderedItems)
        {
            if (IsCurrent(item.Priority))
            {
                _current.Add(item);
            }
        }

        _heap.Clear();
        _heap.EnqueueRange(_current);
        _cleanAt = _leastToClean + (2 * _current.Count);
    }

    private bool IsCurrent(Entry entry) => volumes[entry.Number].NextEventS == entry.AtS;

    /// <summary>A tuple would do, but comparing those takes a tenth of a node's time.</summary>
    private readonly record struct Entry(double AtS, int Number) : IComparable<Entry>
    {
        public int CompareTo(Entry other) => AtS < other.AtS ? -1 : AtS > other.AtS ? 1 : Number - other.Number;
    }
}
