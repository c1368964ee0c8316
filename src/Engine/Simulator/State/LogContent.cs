using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>
/// The content of a node's log: an ascending list of (term, last LSN). An entry belongs to the first term whose last LSN is not below its
/// own. Unused without failover, when there is only one term.
/// </summary>
public struct LogContent
{
    private Slots<Parts, Part> _parts;

    /// <summary>How many parts it has.</summary>
    public int Count { get; private set; }

    /// <summary>The last entry; −∞ if nothing in the log is valid.</summary>
    public readonly double LastLsn => Count == 0 ? double.NegativeInfinity : _parts[Count - 1].LastLsn;

    /// <summary>One part.</summary>
    /// <param name="index">From 0, the oldest first.</param>
    /// <exception cref="ArgumentOutOfRangeException">It has no such part.</exception>
    public readonly (int Term, double LastLsn) this[int index]
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get
        {
            ArgumentOutOfRangeException.ThrowIfNegative(index);
            ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(index, Count);
            return (_parts[index].Term, _parts[index].LastLsn);
        }
    }

    /// <summary>The last entry before the latest stream from a primary. A crash never truncates the log below it.</summary>
    internal double HeldLsn { get; set; }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal readonly Stretch EntriesOf(int term)
    {
        for (var index = 0; index < Count; index++)
        {
            if (_parts[index].Term == term)
            {
                return new(index == 0 ? double.NegativeInfinity : _parts[index - 1].LastLsn, _parts[index].LastLsn);
            }
        }

        return default;
    }

    internal void Clear() => Count = 0;

    internal void CopyFrom(in LogContent other)
    {
        (Count, HeldLsn) = (other.Count, other.HeldLsn);
        for (var index = 0; index < Count; index++)
        {
            _parts[index] = other._parts[index];
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal readonly void AddTo(ref Fingerprint print, bool withHeldLsn)
    {
        print.Add(withHeldLsn ? HeldLsn : 0, Count);
        for (var index = 0; index < Count; index++)
        {
            print.Add(_parts[index].LastLsn, _parts[index].Term);
        }
    }

    /// <summary>Appends entries of a term up to an LSN; does nothing if that is not beyond the last entry.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal void Add(int term, double lastLsn)
    {
        var count = Count;
        if (count > 0 && _parts[count - 1].Term == term)
        {
            ref var last = ref _parts[count - 1];
            last.LastLsn = Branchless.Max(lastLsn, last.LastLsn);
        }
        else if (lastLsn > LastLsn)
        {
            _parts[count] = new Part { Term = term, LastLsn = lastLsn };
            Count = count + 1;
        }
    }

    /// <summary>Appends a stale primary's entries up to an LSN, unless the log already ends in a newer term.</summary>
    /// <remarks>
    /// A V1 node accepts writes from two primaries at once and may lose none, but a log has one entry per LSN. In arrival order, terms
    /// would alternate wherever one head passes the other. So streams are joined when they end, oldest term first.
    /// </remarks>
    internal void Join(int term, double lastLsn)
    {
        if (Count > 0 && _parts[Count - 1].Term <= term && lastLsn > LastLsn)
        {
            Add(term, lastLsn);
            HeldLsn = lastLsn;
        }
    }

    /// <summary>Appends another log's entries beyond the last entry here, up to an LSN.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal void Follow(in LogContent source, double lastLsn)
    {
        for (var index = 0; index < source.Count && LastLsn < lastLsn; index++)
        {
            Add(source._parts[index].Term, Branchless.Min(source._parts[index].LastLsn, lastLsn));
        }
    }

    internal void Truncate(double lastLsn)
    {
        while (Count > 0 && (Count == 1 ? double.NegativeInfinity : _parts[Count - 2].LastLsn) >= lastLsn)
        {
            Count--;
        }

        if (Count > 0)
        {
            _parts[Count - 1].LastLsn = Branchless.Min(_parts[Count - 1].LastLsn, lastLsn);
        }
    }

    /// <summary>The largest LSN up to which two logs have the same entries.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal readonly double AgreesUpTo(in LogContent other)
    {
        var upTo = double.NegativeInfinity;
        for (int mine = 0, theirs = 0; mine < Count && theirs < other.Count && _parts[mine].Term == other._parts[theirs].Term;)
        {
            upTo = Branchless.Min(_parts[mine].LastLsn, other._parts[theirs].LastLsn);
            mine += _parts[mine].LastLsn <= upTo ? 1 : 0;
            theirs += other._parts[theirs].LastLsn <= upTo ? 1 : 0;
        }

        return upTo;
    }

    /// <summary>
    /// The largest LSN up to which this log shows the same epochs as a primary's. Beyond the primary's last entry, its
    /// present epoch counts as the same.
    /// </summary>
    internal readonly double ShowsEpochsUpTo(in LogContent primary, int primaryEpoch, in Slots<Terms, Term> terms)
    {
        var upTo = double.NegativeInfinity;
        for (int mine = 0, theirs = 0; mine < Count;)
        {
            var isWritten = theirs < primary.Count;
            var theirLastLsn = isWritten ? primary._parts[theirs].LastLsn : double.PositiveInfinity;
            if (terms[_parts[mine].Term].Epoch != (isWritten ? terms[primary._parts[theirs].Term].Epoch : primaryEpoch))
            {
                return upTo;
            }

            upTo = Branchless.Min(_parts[mine].LastLsn, theirLastLsn);
            mine += _parts[mine].LastLsn <= upTo ? 1 : 0;
            theirs += theirLastLsn <= upTo ? 1 : 0;
        }

        return upTo;
    }

    private struct Part
    {
        public int Term;
        public double LastLsn;
    }

    [InlineArray(Term.Most)]
    private struct Parts
    {
        private Part _first;
    }
}

/// <summary>The logs, by node.</summary>
[InlineArray(ScenarioParameters.MaxReplicas + 1)]
internal struct LogContents
{
    private LogContent _first;
}
