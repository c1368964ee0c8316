using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>
/// A period in which one node writes as primary, and what happened to its entries (spec/model.md §13 and §14). This is the simulator's
/// view; no node has it. Positions are whole entries.
/// </summary>
/// <remarks>
/// A restart in place begins a new term even if the epoch stays. Otherwise the entries lost in the crash and those
/// written afterwards with the same LSNs could not be told apart.
/// </remarks>
internal struct Term
{
    /// <summary>The most terms of a trial; needing one more ends it like running out of events.</summary>
    public const int Most = 64;

    /// <summary>The last entry that its primary had when it began; −∞ for the first.</summary>
    public double StartLsn { get; internal set; }

    /// <summary>The number by which nodes know it; a restart in place may keep it.</summary>
    public int Epoch { get; internal set; }

    /// <summary>Its entries that were acknowledged, in it or in a later term.</summary>
    internal Stretches Acknowledged;

    /// <summary>Its entries beyond this LSN are excluded by the start of a later term.</summary>
    internal double ExcludedAfterLsn;

    /// <summary>Its entries up to this LSN are excluded too: a later term has others in their place.</summary>
    internal double ExcludedUpToLsn;

    /// <summary>The commit with which it began.</summary>
    internal double CommittedBeforeLsn;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static Term Begin(double startLsn, int epoch, double committedLsn) => new()
    {
        StartLsn = startLsn,
        Epoch = epoch,
        Acknowledged = default,
        ExcludedAfterLsn = double.PositiveInfinity,
        ExcludedUpToLsn = double.NegativeInfinity,
        CommittedBeforeLsn = committedLsn,
    };

    /// <summary>
    /// Counts the acknowledged entries outside <paramref name="held"/>. If that is empty, counts those after
    /// <paramref name="countedAfterLsn"/>.
    /// </summary>
    internal readonly double AcknowledgedOutside(Stretch held, double countedAfterLsn) =>
        held.Entries > 0 ? Acknowledged.EntriesOutside(held.AfterLsn, held.LastLsn) : Acknowledged.EntriesAfter(countedAfterLsn);
}

[InlineArray(Term.Most)]
internal struct Terms
{
    private Term _first;
}

/// <summary>The entries in (AfterLsn, LastLsn]. The default is empty.</summary>
/// <param name="AfterLsn">The last entry before it.</param>
/// <param name="LastLsn">Its last entry.</param>
internal readonly record struct Stretch(double AfterLsn, double LastLsn)
{
    /// <summary>How many entries it has.</summary>
    public double Entries => Branchless.Max(0, LastLsn - AfterLsn);

    /// <summary>The smallest stretch that contains both.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Stretch HullWith(Stretch other) =>
        !(Entries > 0) ? other
        : !(other.Entries > 0) ? this
        : new(Branchless.Min(AfterLsn, other.AfterLsn), Branchless.Max(LastLsn, other.LastLsn));

    /// <summary>Counts its entries outside (afterLsn, lastLsn].</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public double EntriesOutside(double afterLsn, double lastLsn)
    {
        if (!(Entries > 0) || afterLsn >= lastLsn)
        {
            return Entries;
        }

        var before = afterLsn > AfterLsn ? Branchless.Min(LastLsn, afterLsn) - AfterLsn : 0;
        return before + Branchless.Max(0, LastLsn - Branchless.Max(AfterLsn, lastLsn));
    }
}

/// <summary>Entries of one term, as stretches that neither overlap nor touch.</summary>
internal struct Stretches
{
    /// <summary>One for each node.</summary>
    private const int _capacity = ScenarioParameters.MaxReplicas + 1;

    private Slots<Items, Stretch> _items;
    private int _count;

    [InlineArray(_capacity)]
    private struct Items
    {
        private Stretch _first;
    }

    public readonly bool Any => _count > 0;

    /// <summary>Adds a stretch. If there is no room, all stretches merge into one, including the gaps between them.</summary>
    public void Add(Stretch added)
    {
        if (!(added.Entries > 0))
        {
            return;
        }

        var isFull = _count == _capacity;
        var kept = 0;
        for (var index = 0; index < _count; index++)
        {
            var present = _items[index];
            if (isFull || (present.LastLsn >= added.AfterLsn && added.LastLsn >= present.AfterLsn))
            {
                added = added.HullWith(present);
            }
            else
            {
                _items[kept++] = present;
            }
        }

        _items[kept] = added;
        _count = kept + 1;
    }

    /// <summary>A fingerprint takes numbers in pairs, so the count needs a partner.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public readonly void AddTo(ref Fingerprint print, int partner)
    {
        print.Add(_count, partner);
        for (var index = 0; index < _count; index++)
        {
            print.Add(_items[index].AfterLsn, _items[index].LastLsn);
        }
    }

    /// <summary>Counts the entries outside (afterLsn, lastLsn].</summary>
    public readonly double EntriesOutside(double afterLsn, double lastLsn)
    {
        var entries = 0.0;
        for (var index = 0; index < _count; index++)
        {
            entries += _items[index].EntriesOutside(afterLsn, lastLsn);
        }

        return entries;
    }

    public readonly double EntriesAfter(double lsn)
    {
        var entries = 0.0;
        for (var index = 0; index < _count; index++)
        {
            entries += Branchless.Max(0, _items[index].LastLsn - Branchless.Max(_items[index].AfterLsn, lsn));
        }

        return entries;
    }
}

/// <summary>
/// A primary that was replaced, does not know it, and goes on writing (spec/model.md §13). Positions are in entries,
/// times in seconds.
/// </summary>
internal struct StalePrimary
{
    public int Term;

    /// <summary>Its share of all clients.</summary>
    public double Fraction;

    /// <summary>Its head, ignoring <see cref="LimitLsn"/>.</summary>
    public Motion Head;

    /// <summary>How far its head may go.</summary>
    public double LimitLsn;

    /// <summary>What it had acknowledged when it stopped acknowledging.</summary>
    public double CommittedLsn;

    /// <summary>The nodes that still acknowledge to it: bit i is node i.</summary>
    public int Followers;

    public bool Acknowledges;

    /// <summary>Its head at a time; before its last change of rate, the head at that change.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public readonly double HeadAt(double timeS) => Branchless.Min(Head.At(Branchless.Max(timeS, Head.SinceS)), LimitLsn);
}

/// <summary>The stale primaries, by node.</summary>
[InlineArray(ScenarioParameters.MaxReplicas + 1)]
internal struct StalePrimaries
{
    private StalePrimary _first;
}
