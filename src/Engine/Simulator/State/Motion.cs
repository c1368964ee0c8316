using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>A quantity that is linear in time between two events: a WAL position in entries, or bytes copied.</summary>
internal struct Motion
{
    /// <summary>Its value at <see cref="SinceS"/>.</summary>
    public double Value;

    /// <summary>When its rate last changed, in seconds.</summary>
    public double SinceS;

    /// <summary>Its rate since then, per second. Only that of a copy on a shared link can be negative.</summary>
    public double RatePerS;

    /// <summary>A quantity that stands still.</summary>
    public static Motion Still(double value, double atS) => new() { Value = value, SinceS = atS };

    /// <summary>Its value at a time not before <see cref="SinceS"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public readonly double At(double timeS) => Value + (RatePerS * (timeS - SinceS));

    /// <summary>
    /// Changes the rate at <paramref name="timeS"/>. An unchanged rate is ignored, so unrelated events cause no rounding.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void ChangeRate(double timeS, double ratePerS)
    {
        if (ratePerS != RatePerS)
        {
            Value = At(timeS);
            SinceS = timeS;
            RatePerS = ratePerS;
        }
    }

    /// <summary>When it reaches a target that is ahead of it, or +∞ if it does not advance.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public readonly double ReachesAtS(double target) => RatePerS > 0 ? SinceS + ((target - Value) / RatePerS) : double.PositiveInfinity;
}

/// <summary>
/// The head's recent motions. Shipping takes milliseconds, so only the last few are needed. The first motion extends back for ever, as the
/// steady state before the trial.
/// <para>Frequent syncs can change the rate hundreds of times within a timeout. Of older motions, a few starting points are kept, ever
/// further apart, and the head is taken to move evenly between them.</para>
/// </summary>
internal struct HeadHistory
{
    private const int _capacity = 64;

    /// <summary>One for each number of trailing zero bits that a motion's number can have.</summary>
    private const int _olderCapacity = 33;

    private Slots<Motions, Motion> _motions;
    private int _count;
    private OlderMotions _older;

    [InlineArray(_capacity)]
    private struct Motions
    {
        private Motion _first;
    }

    [InlineArray(_olderCapacity)]
    private struct OlderMotions
    {
        private Motion _first;
    }

    /// <summary>Starts with a head that has always moved at the given rate and is at 0 at time 0.</summary>
    public void Begin(double ratePerS)
    {
        _motions[0] = new Motion { RatePerS = ratePerS };
        _count = 1;
    }

    /// <summary>Starts with a head that has always stood at a value.</summary>
    public void BeginStill(double value, double atS)
    {
        _motions[0] = Motion.Still(value, atS);
        _count = 1;
    }

    /// <summary>The head goes on from a given value at another rate.</summary>
    public void Add(double timeS, double value, double ratePerS)
    {
        if (_count >= _capacity)
        {
            _older[int.TrailingZeroCount(_count - _capacity)] = _motions[_count & (_capacity - 1)];
        }

        _motions[_count & (_capacity - 1)] = new Motion { Value = value, SinceS = timeS, RatePerS = ratePerS };
        _count++;
    }

    /// <summary>The position of the head at a time up to now.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public readonly double At(double timeS) => MotionAt(timeS, out _).At(timeS);

    /// <summary>The first time at or after <paramref name="fromS"/> and up to now at which the head moves, or +∞.</summary>
    public readonly double FirstMovingAtOrAfterS(double fromS)
    {
        while (IsOlder(fromS))
        {
            if (OlderMotionAt(fromS, out var untilS).RatePerS > 0)
            {
                return fromS;
            }

            fromS = untilS;
        }

        for (var number = NumberAt(fromS); number < _count; number++)
        {
            // Skip motions of zero length. The first motion extends back for ever.
            ref readonly var motion = ref _motions[number & (_capacity - 1)];
            var isOver = number > 0 && number + 1 < _count && _motions[(number + 1) & (_capacity - 1)].SinceS == motion.SinceS;
            if (motion.RatePerS > 0 && !isOver)
            {
                return number == 0 ? fromS : Branchless.Max(fromS, motion.SinceS);
            }
        }

        return double.PositiveInfinity;
    }

    internal void CopyFrom(in HeadHistory other)
    {
        _count = other._count;
        other._motions.All[..Math.Min(_count, _capacity)].CopyTo(_motions.All);
        if (_count > _capacity)
        {
            _older = other._older;
        }
    }

    /// <summary>Adds the motions from a time on. If the head stood still at that time, it does not matter since when.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal readonly void AddTo(ref Fingerprint print, double sinceS)
    {
        for (var number = NumberAt(sinceS); number < _count; number++)
        {
            ref readonly var motion = ref _motions[number & (_capacity - 1)];
            print.Add(motion.Value, motion.RatePerS > 0 || motion.SinceS > sinceS ? motion.SinceS : 0);
            print.Add(motion.RatePerS, _count - number);
        }
    }

    /// <summary>The motion at a time, and when the next one began (+∞ for the current one).</summary>
    internal readonly Motion MotionAt(double timeS, out double untilS)
    {
        if (IsOlder(timeS))
        {
            return OlderMotionAt(timeS, out untilS);
        }

        var number = NumberAt(timeS);
        untilS = number + 1 < _count ? _motions[(number + 1) & (_capacity - 1)].SinceS : double.PositiveInfinity;
        return _motions[number & (_capacity - 1)];
    }

    private readonly bool IsOlder(double timeS) => _count > _capacity && timeS < _motions[_count & (_capacity - 1)].SinceS;

    /// <summary>The even motion between the two kept points around a time.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private readonly Motion OlderMotionAt(double timeS, out double untilS)
    {
        var (before, after) = (_older[_olderCapacity - 1], _motions[_count & (_capacity - 1)]);
        if (timeS < before.SinceS)
        {
            untilS = before.SinceS;
            return before;
        }

        for (var zeros = 0; 1L << zeros < _count - _capacity; zeros++)
        {
            var kept = _older[zeros];
            before = kept.SinceS <= timeS && kept.SinceS > before.SinceS ? kept : before;
            after = kept.SinceS > timeS && kept.SinceS < after.SinceS ? kept : after;
        }

        untilS = after.SinceS;
        return before with { RatePerS = Branchless.Max(0, (after.Value - before.Value) / (after.SinceS - before.SinceS)) };
    }

    private readonly int NumberAt(double timeS)
    {
        var oldest = Math.Max(0, _count - _capacity);
        var number = _count - 1;
        while (number > oldest && _motions[number & (_capacity - 1)].SinceS > timeS)
        {
            number--;
        }

        return number;
    }
}
