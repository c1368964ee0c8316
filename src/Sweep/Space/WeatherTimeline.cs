using System.Runtime.CompilerServices;
using static WalSweep.Sweep.Space.WeatherParameters;

namespace WalSweep.Sweep.Space;

/// <summary>
/// Lays out a scenario's faults in time order. Ties go in this order: outages (by outage, starts before ends, then by node), control plane,
/// burst, spike, primary losses (by loss, starts before ends, isolation before link), payload loss, newer base.
/// </summary>
internal ref struct WeatherTimeline(SamplePlan plan, long scenario, ref readonly ScenarioDraws draws, Span<Fault> faults)
{
    /// <summary>
    /// Two faults per outage and replica, four per primary loss, and nine more: two each for control plane, burst, spike and newer base,
    /// and the payload loss.
    /// </summary>
    public const int Capacity = (2 * MaxOutages * ScenarioParameters.MaxReplicas) + (4 * MaxPrimaryLosses) + 9;

    private readonly SamplePlan _plan = plan;
    private readonly long _scenario = scenario;
    private readonly Span<Fault> _faults = faults;
    private readonly ref readonly ScenarioDraws _draws = ref draws;
    private double _outagesEndS;

    public int Count { get; private set; }

    /// <summary>When the last fault happens, or 0.</summary>
    public readonly double LastS => Count == 0 ? 0 : _faults[Count - 1].TimeS;

    public double PrimaryLossTotalS { get; private set; }

    /// <summary><see cref="Capacity"/>, less the outages and primary losses that these specs cannot have.</summary>
    public static int MostFaults(SpaceSpecs specs)
    {
        var outages = (int)(specs.Support(Outages).Max * specs.Support(VolumeParameters.Replicas).Max);
        var primaryLosses = (int)specs.Support(PrimaryLosses).Max;
        return Capacity - (2 * ((MaxOutages * ScenarioParameters.MaxReplicas) - outages)) - (4 * (MaxPrimaryLosses - primaryLosses));
    }

    /// <summary>The latest possible fault time of any scenario.</summary>
    public static double LatestEndS(SpaceSpecs specs)
    {
        double Max(ParameterDefinition definition) => specs.Support(definition).Max;
        double IfAny(ParameterDefinition probability, double endS) => Max(probability) > 0 ? endS : 0;

        // All times count from the start of the first outage.
        var outages = Max(Outages);
        var outagesS = outages == 0 ? 0 : (outages * Max(Outage)) + ((outages - 1) * Max(OutageGap));
        outagesS += IfAny(CorrelatedProbability, (Max(VolumeParameters.Replicas) - 1) * Max(CorrelatedDelay));
        var lossesS = 0.0;
        for (var lossIndex = 0; lossIndex < Max(PrimaryLosses); lossIndex++)
        {
            lossesS = Max(PrimaryLoss) + (lossIndex == 0 ? Max(PrimaryLossDelay) : Math.Max(lossesS + Max(PrimaryLossGap), outagesS));
        }

        double[] endsS =
        [
            outagesS,
            lossesS,
            IfAny(BurstProbability, Max(BurstDelay) + Max(BurstDuration)),
            IfAny(SpikeProbability, Max(SpikeDelay) + Max(SpikeDuration)),
            IfAny(ControlOutageProbability, Max(ControlOutage)),
            IfAny(PayloadLossProbability, Max(PayloadLossDelay)),
            IfAny(BaseNewerProbability, Max(BaseNewerDelay) + Max(BaseNewer)),
        ];
        return Max(OutageStart) + endsS.Max();
    }

    /// <summary>Afterwards the per-outage values are those of the last outage.</summary>
    public void LayOut(ref ParameterValues values, out WeatherSummary weather)
    {
        weather = default;
        weather.Ordinal = _scenario + 1;
        var startS = values[OutageStart];
        var replicas = (int)values[VolumeParameters.Replicas];
        var burstS = startS + values[BurstDelay];
        var spikeS = startS + values[SpikeDelay];

        LayOutOutages(startS, replicas, ref values, ref weather);

        weather.ControlOutage = Happens(DrawPurposes.ControlOutage, values[ControlOutageProbability]);
        if (weather.ControlOutage)
        {
            Add(new(startS, FaultKind.ControlPlaneDown));
            Add(new(startS + values[ControlOutage], FaultKind.ControlPlaneUp));
        }

        weather.Burst = Happens(DrawPurposes.Burst, values[BurstProbability]);
        if (weather.Burst)
        {
            var ratePerS = values[VolumeParameters.WriteRate];
            Add(new(burstS, FaultKind.WriteRate, Value: ratePerS * values[BurstFactor]));
            Add(new(burstS + values[BurstDuration], FaultKind.WriteRate, Value: ratePerS));
        }

        weather.Spike = Happens(DrawPurposes.Spike, values[SpikeProbability]);
        if (weather.Spike)
        {
            Add(new(spikeS, FaultKind.SpikeStart, replicas, values[SpikeLatency]));
            Add(new(spikeS + values[SpikeDuration], FaultKind.SpikeEnd, replicas));
        }

        if (_plan.HasLosses)
        {
            LayOutLosses(startS, replicas, ref values, ref weather);
        }
    }

    [SkipLocalsInit]
    private void LayOutOutages(double startS, int replicas, ref ParameterValues values, ref WeatherSummary weather)
    {
        weather.Outages = (int)values[Outages];
        if (weather.Outages == 0)
        {
            return;
        }

        weather.FirstOutageS = values[Outage];
        var losesDisk = Happens(DrawPurposes.OutageDiskLoss, 0, values[OutageDiskLossProbability]);
        weather.Restarted = Happens(DrawPurposes.Restart, values[RestartProbability]) | losesDisk;
        weather.Correlated = replicas > 1 && Happens(DrawPurposes.Correlated, values[CorrelatedProbability]);
        var lastNode = weather.Correlated ? replicas : 1;
        var delayS = values[CorrelatedDelay];
        var down = weather.Restarted ? FaultKind.Crash : FaultKind.LinkDown;
        Unsafe.SkipInit(out RepeatDraws draws);
        if (weather.Outages > 1)
        {
            _plan.Outages.Draw(_scenario, weather.Outages, out draws);
        }

        for (var outageIndex = 0; outageIndex < weather.Outages; outageIndex++)
        {
            if (outageIndex > 0)
            {
                startS += values[OutageGap];
                _plan.Outages.Take(in draws, outageIndex, ref values);
            }

            var endS = startS + values[Outage];
            for (var node = 1; node <= lastNode; node++)
            {
                Add(new(startS + ((node - 1) * delayS), down, node));
            }

            for (var node = 1; node <= lastNode; node++)
            {
                var up = weather.Restarted ? Restart(outageIndex, node, values[AddressChangeProbability]) : FaultKind.LinkUp;
                weather.AddressChanged |= up == FaultKind.RestartNewAddress;
                Add(new(endS + ((node - 1) * delayS), up, node));
            }

            weather.OutageTotalS += values[Outage];
            startS = endS;
        }

        _outagesEndS = startS + ((lastNode - 1) * delayS);
        if (losesDisk)
        {
            // The first fault is the first crash of replica 1.
            _faults[0] = _faults[0] with { Kind = FaultKind.DiskLoss };
        }
    }

    /// <summary>Every scenario draws for the first restart; later ones draw on demand.</summary>
    private readonly FaultKind Restart(int outageIndex, int node, double changeProbability)
    {
        var ordinal = (outageIndex * ScenarioParameters.MaxReplicas) + node - 1;
        var changes = ordinal == 0
            ? Happens(DrawPurposes.AddressChange, changeProbability)
            : Happens(DrawPurposes.AddressChange, ordinal, changeProbability);
        return changes ? FaultKind.RestartNewAddress : FaultKind.RestartSameAddress;
    }

    /// <summary>Draws on demand, unless the probability is 0 or 1.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private readonly bool Happens(int purpose, int ordinal, double probability) =>
        probability > 0 && (probability >= 1 || _plan.Uniform(_scenario, (uint)purpose, (uint)ordinal) < probability);

    /// <summary>Uses a draw that every scenario makes.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private readonly bool Happens(int purpose, double probability) => _draws[purpose - DrawPurposes.First] < probability;

    /// <summary>A stable insertion by time. Faults arrive nearly in order, so little is moved.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Add(Fault fault)
    {
        var at = Count++;
        while (at > 0 && _faults[at - 1].TimeS > fault.TimeS)
        {
            _faults[at] = _faults[at - 1];
            at--;
        }

        _faults[at] = fault;
    }

    [MethodImpl(MethodImplOptions.NoInlining)] // Most sweeps have none.
    private void LayOutLosses(double startS, int replicas, ref ParameterValues values, ref WeatherSummary weather)
    {
        weather.PrimaryLosses = (int)values[PrimaryLosses];
        if (weather.PrimaryLosses > 0)
        {
            // Values relative to an outage's use the first outage, for every loss.
            _plan.Outages.TakeFirst(in _draws, ref values);
            LayOutPrimaryLosses(startS, replicas, ref values, ref weather);
        }

        LayOutDamage(startS, in values, ref weather);
    }

    /// <summary>
    /// The first loss hits node 0, which has no outages. Later ones wait until the replicas' outages are over, so a node's faults of one
    /// kind never overlap.
    /// </summary>
    [SkipLocalsInit]
    private void LayOutPrimaryLosses(double startS, int replicas, ref ParameterValues values, ref WeatherSummary weather)
    {
        startS += values[PrimaryLossDelay];
        Unsafe.SkipInit(out RepeatDraws draws);
        if (weather.PrimaryLosses > 1)
        {
            _plan.PrimaryLosses.Draw(_scenario, weather.PrimaryLosses, out draws);
        }

        for (var lossIndex = 0; lossIndex < weather.PrimaryLosses; lossIndex++)
        {
            var node = 0;
            if (lossIndex > 0)
            {
                startS = Math.Max(startS + values[PrimaryLossGap], _outagesEndS);
                _plan.PrimaryLosses.Take(in draws, lossIndex, ref values);
                node = (int)((replicas + 1) * _plan.Uniform(_scenario, DrawPurposes.LossNode, (uint)lossIndex));
            }

            var endS = startS + values[PrimaryLoss];
            LayOutPrimaryLoss(lossIndex, node, startS, endS, in values, ref weather);
            PrimaryLossTotalS += values[PrimaryLoss];
            startS = endS;
        }
    }

    private void LayOutPrimaryLoss(
        int lossIndex, int node, double startS, double endS, ref readonly ParameterValues values, ref WeatherSummary weather)
    {
        if (!Happens(DrawPurposes.Isolation, lossIndex, values[IsolationProbability]))
        {
            var changes = Happens(DrawPurposes.LossAddressChange, lossIndex, values[AddressChangeProbability]);
            weather.AddressChanged |= changes;
            var losesDisk = Happens(DrawPurposes.DiskLoss, lossIndex, values[DiskLossProbability]);
            Add(new(startS, losesDisk ? FaultKind.DiskLoss : FaultKind.Crash, node));
            Add(new(endS, changes ? FaultKind.RestartNewAddress : FaultKind.RestartSameAddress, node));
            return;
        }

        weather.PrimaryIsolated = true;
        var isPartition = Happens(DrawPurposes.Partition, lossIndex, values[PartitionProbability]);
        Add(new(startS, FaultKind.IsolationStart, node));
        if (isPartition)
        {
            Add(new(startS, FaultKind.LinkDown, node));
        }

        Add(new(endS, FaultKind.IsolationEnd, node));
        if (isPartition)
        {
            Add(new(endS, FaultKind.LinkUp, node));
        }
    }

    private void LayOutDamage(double startS, ref readonly ParameterValues values, ref WeatherSummary weather)
    {
        weather.PayloadLost = Happens(DrawPurposes.PayloadLoss, 0, values[PayloadLossProbability]);
        if (weather.PayloadLost)
        {
            Add(new(startS + values[PayloadLossDelay], FaultKind.PayloadLoss));
        }

        weather.BaseNewer = Happens(DrawPurposes.BaseNewer, 0, values[BaseNewerProbability]);
        if (weather.BaseNewer)
        {
            var newerS = startS + values[BaseNewerDelay];
            Add(new(newerS, FaultKind.BaseNewerStart));
            Add(new(newerS + values[BaseNewer], FaultKind.BaseNewerEnd));
        }
    }
}

/// <summary>A scenario's weather, as its rows record it.</summary>
public struct WeatherSummary
{
    /// <summary>Outages of replica 1.</summary>
    public int Outages;

    /// <summary>The first outage's length in seconds; 0 if there is none.</summary>
    public double FirstOutageS;

    /// <summary>Their total length in seconds, not counting other replicas' outages.</summary>
    public double OutageTotalS;

    /// <summary>The outages are crashes rather than link failures.</summary>
    public bool Restarted;

    /// <summary>Some process restarts at a new address, after an outage or primary loss.</summary>
    public bool AddressChanged;

    /// <summary>More than one replica suffers the outages.</summary>
    public bool Correlated;

    /// <summary>There is a burst of writes.</summary>
    public bool Burst;

    /// <summary>There is a latency spike.</summary>
    public bool Spike;

    /// <summary>The control plane fails.</summary>
    public bool ControlOutage;

    /// <summary>Node losses; the first hits the initial primary.</summary>
    public int PrimaryLosses;

    /// <summary>Some lost node keeps running, cut off from the control plane.</summary>
    public bool PrimaryIsolated;

    /// <summary>Payloads outside the WAL are lost.</summary>
    public bool PayloadLost;

    /// <summary>For a time, the base for rebuilds is newer than it claims.</summary>
    public bool BaseNewer;

    /// <summary>The scenario's number plus 1, so that a tally can draw it again; 0 if no sweep drew this weather.</summary>
    internal long Ordinal;
}
