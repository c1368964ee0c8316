using WalSweep.Sweep.Sampling;

namespace WalSweep.Analysis.Checking;

/// <summary>How random sequences are drawn.</summary>
internal enum SequenceShape
{
    Any,

    /// <summary>In one more step, the first primary loses its disk.</summary>
    EndsWithLostDisk,

    /// <summary>See <see cref="Checking.Setbacks"/>.</summary>
    Setbacks,
}

/// <summary>
/// Draws and judges long sequences of faults, on one thread and without allocating. Each has its own subset of the kinds of fault, as in
/// TigerBeetle's VOPR, because a flaw that needs three lost links rarely shows among all kinds.
/// </summary>
internal sealed class RandomSequences(ulong seed, SequenceShape shape = SequenceShape.Any)
{
    public const int FewestSteps = 2, MostSteps = 10;

    private const double _shortestGapS = 0.0005, _longestGapS = 3600;

    /// <summary>A burst, a slow disk and a slow link. Each comes at most once in a sequence, and has a start and an end.</summary>
    private const int _spellCount = 3;

    private readonly Fault[] _timeline = new Fault[Math.Max((2 * MostSteps) + _spellCount, Setbacks.MostSteps) + OpenFaults.MostSteps];
    private readonly Fault[] _choices = new Fault[OpenFaults.MostSteps + _spellCount];

    /// <summary>The next step of each spell; null if it has none.</summary>
    private readonly Fault?[] _spells = new Fault?[_spellCount];
    private TrialState _trial;
    private OpenFaults _open;
    private int _length;

    /// <summary>The latest sequence, without its repairs.</summary>
    public ReadOnlySpan<Fault> Steps => _timeline.AsSpan(0, _length);

    public bool LosesDisk => _open.LostDisks > 0;

    /// <summary>Simulates the sequence with this number, and returns what <see cref="Promises.BrokenIn"/> says of it.</summary>
    public int Try(SequenceSpace space, long number)
    {
        var dice = new Dice(seed, number, Dice.OfSequence);
        if (shape == SequenceShape.Setbacks)
        {
            _length = Setbacks.Draw(space, dice, _timeline);
            _open = OpenFaults.After(Steps);
        }
        else
        {
            Draw(space, dice);
        }

        var repairs = _length == 0 ? 0 : _open.Repairs(space.AfterWaitS(Steps[^1].TimeS), _timeline.AsSpan(_length));
        try
        {
            space.Version.Run(new Scenario(in space.Parameters, _timeline.AsSpan(0, _length + repairs)), Scope.Full, ref _trial);
        }
        catch (ModelViolationException violation)
        {
            throw space.After(Steps, violation);
        }

        return Promises.BrokenIn(in _trial);
    }

    public static double DrawBurstPerS(in ScenarioParameters p, ref Dice dice)
    {
        // The model needs room for two round trips of writes in flight.
        var fastestPerS = Math.Floor(0.99 * p.InflightEntries / (2 * ScenarioParameters.RoundTripS(p.LatencyS, p.FsyncS)));
        return Math.Min(p.WriteRatePerS * dice.LogUniform(1.5, 10), fastestPerS);
    }

    private void Draw(SequenceSpace space, Dice dice)
    {
        ref readonly var p = ref space.Parameters;
        var kinds = space.Kinds & (StepKinds)dice.Below((int)StepKinds.All + 1);
        kinds = kinds == 0 ? space.Kinds : kinds;
        var (slowNode, hasSlow) = (dice.Below(p.Replicas + 1), (kinds & StepKinds.Slow) != 0);
        var burstPerS = DrawBurstPerS(in p, ref dice);
        _spells[0] = (kinds & StepKinds.Burst) != 0 && burstPerS > p.WriteRatePerS ? new(0, FaultKind.WriteRate, 0, burstPerS) : null;
        _spells[1] = hasSlow ? new(0, FaultKind.SlowStart, slowNode, Math.Max(1, p.WriteRatePerS * dice.Uniform())) : null;
        _spells[2] = hasSlow ? new(0, FaultKind.SpikeStart, dice.Below(p.Replicas + 1), dice.LogUniform(0.001, 5)) : null;

        (_length, _open) = (0, default);
        var atS = space.StartS + (p.ControlCycleS * dice.Uniform());
        var losesPayloads = (kinds & StepKinds.Payload) != 0 && p.ExtentFraction > 0;

        // With all disks intact, lost payloads do harm only if every replica is behind at once. A primary that flaps causes that.
        var flapsPrimary = losesPayloads && (kinds & StepKinds.Link) != 0 && dice.Below(4) == 0;
        var linkStep = FaultKind.LinkUp;
        for (var left = FewestSteps + dice.Below(MostSteps - FewestSteps + 1); left > 0; left--)
        {
            // Lost payloads matter only while a replica is behind, so they often come just before a step that may end that.
            if (losesPayloads && dice.Below(4) > 0)
            {
                Take(new(0, FaultKind.PayloadLoss), atS, in p);
            }

            if (flapsPrimary)
            {
                linkStep = linkStep == FaultKind.LinkUp ? FaultKind.LinkDown : FaultKind.LinkUp;
                Take(new(0, linkStep, 0), atS, in p);
                atS += (p.LeaseTimeoutS + p.ControlCycleS) * dice.Uniform();
            }
            else if (Choices(space, kinds) is [_, ..] choices)
            {
                Take(choices[dice.Below(choices.Length)], atS, in p);
                atS += dice.LogUniform(_shortestGapS, _longestGapS);
            }
        }

        foreach (var spell in _spells)
        {
            if (spell is { } step && EndOf(step, in p) is null)
            {
                Take(step, atS, in p);
            }
        }

        if (shape == SequenceShape.EndsWithLostDisk)
        {
            Take(new(0, FaultKind.DiskLoss, 0), atS + dice.LogUniform(1, _longestGapS), in p);
        }
    }

    private Span<Fault> Choices(SequenceSpace space, StepKinds kinds)
    {
        var count = _open.Steps(space, kinds, atS: 0, primary: 0, _choices).Length;
        foreach (var spell in _spells)
        {
            if (spell is { } step)
            {
                _choices[count++] = step;
            }
        }

        return _choices.AsSpan(0, count);
    }

    private void Take(Fault step, double atS, in ScenarioParameters p)
    {
        if (Array.IndexOf(_spells, step) is >= 0 and var spell)
        {
            _spells[spell] = EndOf(step, in p);
        }

        _open = _open.After(in step);
        _timeline[_length++] = step with { TimeS = atS };
    }

    /// <summary>Null unless the step starts a spell.</summary>
    private static Fault? EndOf(Fault step, in ScenarioParameters p) => step.Kind switch
    {
        FaultKind.WriteRate when step.Value != p.WriteRatePerS => step with { Value = p.WriteRatePerS },
        FaultKind.SlowStart => new(0, FaultKind.SlowEnd, step.Node),
        FaultKind.SpikeStart => new(0, FaultKind.SpikeEnd, step.Node),
        _ => null,
    };
}

/// <summary>The random numbers of one cluster or sequence. They depend only on the seed and its number.</summary>
internal struct Dice(ulong seed, long number, uint purpose)
{
    public const uint OfCluster = 0, OfSequence = 1;

    private uint _thrown;

    public double Uniform()
    {
        var value = CounterRandom.Uniform(seed, number, purpose, _thrown);
        _thrown++;
        return value;
    }

    public int Below(int count) => (int)(Uniform() * count);

    public double LogUniform(double least, double most) => least * DeterministicMath.Pow(most / least, Uniform());
}
