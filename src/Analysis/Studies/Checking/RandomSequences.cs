using WalSweep.Sweep.Sampling;

namespace WalSweep.Analysis.Checking;

internal enum SequenceShape
{
    Any,

    /// <summary>In one more step, the first primary loses its disk.</summary>
    EndsWithLostDisk,

    Setbacks,
}

/// <summary>
/// Draws and judges long sequences of faults, on one thread and without allocating. Each has its own subset of the kinds of fault, as in
/// TigerBeetle's VOPR, because a flaw that needs three lost links rarely shows among all kinds.
/// </summary>
internal sealed class RandomSequences(ulong seed, SequenceShape shape = SequenceShape.Any)
{
    public const int FewestSteps = 2, MostSteps = 10;

    /// <summary>Gaps range from less than a default round trip to more than the usual timers.</summary>
    private const double _shortestGapS = 0.0005, _longestGapS = 3600;

    /// <summary>The range of a burst, as multiples of the usual write rate.</summary>
    private const double _weakestBurst = 1.5, _strongestBurst = 10;

    /// <summary>The range of the latency that a slow link adds.</summary>
    private const double _smallestSpikeS = 0.001, _largestSpikeS = 5;

    /// <summary>A burst, a slow disk and a slow link. Each comes at most once in a sequence, and has a start and an end.</summary>
    private const int _spellCount = 3;

    private const int _burst = 0, _slowDisk = 1, _slowLink = 2;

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
            space.Version.Run(new Scenario(in space.Parameters, _timeline.AsSpan(0, _length + repairs)), Scope.Judged, ref _trial);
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
        const double MostInflightShare = 0.99;
        var roundTripS = ScenarioParameters.RoundTripS(p.LatencyS, p.FsyncS);
        var fastestPerS = Math.Floor(MostInflightShare * p.InflightEntries / (2 * roundTripS));
        var burstPerS = p.WriteRatePerS * dice.LogUniform(_weakestBurst, _strongestBurst);
        return Math.Min(burstPerS, fastestPerS);
    }

    /// <summary>A random subset of the space's kinds. An empty subset stands for all of them.</summary>
    private static StepKinds DrawKinds(SequenceSpace space, ref Dice dice)
    {
        var subset = space.Kinds & (StepKinds)dice.Below((int)StepKinds.All + 1);
        return subset == 0 ? space.Kinds : subset;
    }

    private void Draw(SequenceSpace space, Dice dice)
    {
        ref readonly var p = ref space.Parameters;
        _length = 0;
        _open = default;

        var kinds = DrawKinds(space, ref dice);
        DrawSpells(kinds, in p, ref dice);
        var endS = DrawSteps(space, kinds, ref dice);
        EndStartedSpells(endS, in p);
        if (shape == SequenceShape.EndsWithLostDisk)
        {
            var lossS = endS + dice.LogUniform(1, _longestGapS);
            Take(new(0, FaultKind.DiskLoss, 0), lossS, in p);
        }
    }

    /// <summary>Draws the step that would start each spell.</summary>
    private void DrawSpells(StepKinds kinds, in ScenarioParameters p, ref Dice dice)
    {
        Array.Clear(_spells);

        var slowDiskNode = dice.Below(p.Replicas + 1);
        var burstPerS = DrawBurstPerS(in p, ref dice);
        if ((kinds & StepKinds.Burst) != 0 && burstPerS > p.WriteRatePerS)
        {
            _spells[_burst] = new Fault(0, FaultKind.WriteRate, 0, burstPerS);
        }

        if ((kinds & StepKinds.Slow) != 0)
        {
            var slowPerS = Math.Max(1, p.WriteRatePerS * dice.Uniform());
            _spells[_slowDisk] = new Fault(0, FaultKind.SlowStart, slowDiskNode, slowPerS);

            var slowLinkNode = dice.Below(p.Replicas + 1);
            var spikeS = dice.LogUniform(_smallestSpikeS, _largestSpikeS);
            _spells[_slowLink] = new Fault(0, FaultKind.SpikeStart, slowLinkNode, spikeS);
        }
    }

    /// <summary>Adds a random number of steps to the sequence, and returns the time for the next one.</summary>
    private double DrawSteps(SequenceSpace space, StepKinds kinds, ref Dice dice)
    {
        ref readonly var p = ref space.Parameters;
        var atS = space.StartS + (p.ControlCycleS * dice.Uniform());
        var losesPayloads = (kinds & StepKinds.Payload) != 0 && p.ExtentFraction > 0;

        // With all disks intact, lost payloads do harm only if every replica is behind at once. A primary that flaps causes that.
        var flapsPrimary = false;
        if (losesPayloads && (kinds & StepKinds.Link) != 0)
        {
            flapsPrimary = dice.OneIn(4);
        }

        var stepCount = FewestSteps + dice.Below(MostSteps - FewestSteps + 1);
        for (var index = 0; index < stepCount; index++)
        {
            if (losesPayloads)
            {
                // Lost payloads matter only while a replica is behind, so they often come just before a step that may end that.
                var sparesPayloads = dice.OneIn(4);
                if (!sparesPayloads)
                {
                    Take(new(0, FaultKind.PayloadLoss), atS, in p);
                }
            }

            if (flapsPrimary)
            {
                var linkStep = index % 2 == 0 ? FaultKind.LinkDown : FaultKind.LinkUp;
                Take(new(0, linkStep, 0), atS, in p);
                atS += (p.LeaseTimeoutS + p.ControlCycleS) * dice.Uniform();
                continue;
            }

            var choices = Choices(space, kinds);
            if (!choices.IsEmpty)
            {
                var step = choices[dice.Below(choices.Length)];
                Take(step, atS, in p);
                atS += dice.LogUniform(_shortestGapS, _longestGapS);
            }
        }

        return atS;
    }

    /// <summary>The final repairs do not end spells, so the sequence must.</summary>
    private void EndStartedSpells(double atS, in ScenarioParameters p)
    {
        foreach (var spell in _spells)
        {
            if (spell is not { } nextStep)
            {
                continue;
            }

            var hasStarted = EndOf(nextStep, in p) is null;
            if (hasStarted)
            {
                Take(nextStep, atS, in p);
            }
        }
    }

    /// <summary>The steps that can come next. Their times are not set.</summary>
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
        var spell = Array.IndexOf(_spells, step);
        if (spell >= 0)
        {
            _spells[spell] = EndOf(step, in p);
        }

        _open = _open.After(in step);
        _timeline[_length++] = step with { TimeS = atS };
    }

    /// <summary>The step that ends the spell which this step starts; null if it starts none.</summary>
    private static Fault? EndOf(Fault step, in ScenarioParameters p) => step.Kind switch
    {
        FaultKind.WriteRate when step.Value != p.WriteRatePerS => step with { Value = p.WriteRatePerS },
        FaultKind.SlowStart => new(0, FaultKind.SlowEnd, step.Node),
        FaultKind.SpikeStart => new(0, FaultKind.SpikeEnd, step.Node),
        _ => null,
    };
}

/// <summary>
/// The random numbers of one cluster or sequence. They depend only on the seed and its number. Each call takes the next one, so adding
/// or moving a call changes all that are drawn after it.
/// </summary>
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

    public bool OneIn(int count) => Below(count) == 0;

    public double LogUniform(double least, double most) => least * DeterministicMath.Pow(most / least, Uniform());
}
