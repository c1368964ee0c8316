using System.Runtime.CompilerServices;
using WalSweep.Sweep.Rows;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Running;

/// <summary>
/// Consecutive scenarios and their outcomes. A sweep draws all of them, simulates all under one version, then under the
/// next, and only then counts and stores them. So the processor's caches hold the code of one step at a time.
/// </summary>
internal sealed class ScenarioBatch(ScenarioSource source, int protocolCount, int capacity, VariantDraws? variants = null)
{
    /// <summary>Scenarios that are stored or counted together, so that their outcomes stay in the fast caches.</summary>
    public const int SliceLength = 64;

    /// <summary>The trials that one call of <see cref="WarmTlb"/> covers.</summary>
    public const int TrialsPerTlbWarmUp = 16;

    /// <summary>More than any number of <see cref="GroupOf"/>.</summary>
    private const int _possibleGroups = 1 << 11;

    /// <summary>Takes the place of the scope in the groups of scenarios that lose a primary.</summary>
    private const int _failoverGroups = (int)Scope.Failover + 1;

    /// <summary>About as many as fit the two cache lines that every trial prefetches.</summary>
    private const int _faultsAlwaysFetched = 4;

    /// <summary>Cache lines for about 20 more faults.</summary>
    private const int _linesOfLongTimeline = 8;

    /// <summary>Roughly the faults in a scenario of <c>boundaries</c>, and the cache lines that they touch.</summary>
    private const int _typicalFaults = 8, _linesOfTypicalFaults = 4;

    private readonly int _variedCount = source.VariedCount;
    private readonly DrawnScenario[] _drawn = new DrawnScenario[capacity];
    private readonly ScenarioParameters[] _parameters = [.. Enumerable.Repeat(source.ConstantParameters, capacity)];
    private readonly Fault[] _faults = new Fault[(capacity * source.MostFaults) + ScenarioSource.TimelineCapacity];
    private readonly WeatherSummary[] _weather = new WeatherSummary[capacity];
    private readonly double[] _varied = new double[capacity * source.VariedCount];
    private readonly Outcome[] _outcomes = new Outcome[capacity * protocolCount];
    private readonly int[] _groupStarts = new int[_possibleGroups + 1];
    private readonly DrawnScenario[] _ordered = new DrawnScenario[capacity];
    private ParameterValues _values = source.ConstantValues;
    private int _prefetched;
    private int _faultCount;

    public int Count { get; private set; }

    /// <summary>How many groups <see cref="OrderByGroup"/> last found.</summary>
    public int GroupCount { get; private set; }

    public void Clear() => (Count, _faultCount) = (0, 0);

    /// <summary>Draws a scenario into the next place.</summary>
    public DrawnScenario Draw(long number)
    {
        int place = Count++;
        var timeline = _faults.AsSpan(_faultCount);

        // Prefetches roughly where the scenario after the next one will go.
        Prefetch.Value(in _parameters[Math.Min(place + 2, _parameters.Length - 1)], ref _prefetched);
        Prefetch.Lines(in timeline[2 * _typicalFaults], _linesOfTypicalFaults);
        var varied = _varied.AsSpan(place * _variedCount, _variedCount);
        int faults = source.DrawOver(number, ref _values, ref _parameters[place], timeline, varied, out _weather[place], out var extent);
        var scenario = new Scenario(in _parameters[place], timeline[..faults]);
        var scope = Scopes.ForOutcomeOf(in scenario);
        var mayEndLease = scope == Scope.Failover && _weather[place].ControlOutage;
        var withoutLease = mayEndLease ? Scopes.ForOutcomeOf(in scenario, hasLease: false) : scope;
        _drawn[place] = new(place, _faultCount, faults, scope, withoutLease, GroupOf(in scenario, scope, in _weather[place]));
        _faultCount += faults;
        variants?.Keep(place, ref _parameters[place], in extent);
        return _drawn[place];
    }

    /// <summary>
    /// All scenarios, sorted by group. Scenarios that are alike run faster one after the other, because the processor
    /// predicts their jumps. No outcome depends on the order.
    /// </summary>
    public ReadOnlySpan<DrawnScenario> OrderByGroup()
    {
        Array.Clear(_groupStarts);
        foreach (ref readonly var drawn in _drawn.AsSpan(0, Count))
        {
            _groupStarts[drawn.Group + 1]++;
        }

        GroupCount = _groupStarts.Length - _groupStarts.Count(0);
        for (int group = 0, start = 0; group < _possibleGroups; group++)
        {
            start += _groupStarts[group];
            _groupStarts[group] = start;
        }

        foreach (ref readonly var drawn in _drawn.AsSpan(0, Count))
        {
            ref int next = ref _groupStarts[drawn.Group];
            _ordered[next] = drawn;
            next++;
        }

        return _ordered.AsSpan(0, Count);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Scenario ScenarioOf(in DrawnScenario drawn) =>
        new(in _parameters[drawn.Place], new ReadOnlySpan<Fault>(_faults, drawn.FirstFault, drawn.FaultCount));

    /// <summary>The scenario with the settings of the variant at this index. It is valid until the next call.</summary>
    public Scenario VariantScenarioOf(in DrawnScenario drawn, int protocolIndex) =>
        variants!.ScenarioOf(ScenarioOf(in drawn), in _weather[drawn.Place], drawn.Place, protocolIndex);

    /// <summary>
    /// Fetches what a trial will read and write. A batch is too large for the fast caches, and the processor cannot guess
    /// its order.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void PrefetchTrial(in DrawnScenario drawn, int protocolIndex, int twinIndex = -1)
    {
        Prefetch.Value(in _parameters[drawn.Place], ref _prefetched);
        Prefetch.Value(in _faults[drawn.FirstFault], ref _prefetched);
        Prefetch.Value(in OutcomeAt(drawn.Place, protocolIndex), ref _prefetched);
        if (twinIndex >= 0)
        {
            Prefetch.Value(in OutcomeAt(drawn.Place, twinIndex), ref _prefetched);
        }

        if (drawn.FaultCount > _faultsAlwaysFetched)
        {
            // A fixed length, because the processor could not predict the end of a loop over the faults.
            Prefetch.Lines(in _faults[drawn.FirstFault + _faultsAlwaysFetched], _linesOfLongTimeline);
        }
    }

    /// <summary>
    /// Warms the TLB for the next trials, so that their misses overlap. <see cref="PrefetchTrial"/> would wait for each miss in turn.
    /// </summary>
    public void WarmTlb(ReadOnlySpan<DrawnScenario> next, int protocolIndex)
    {
        foreach (ref readonly var drawn in next[..Math.Min(TrialsPerTlbWarmUp, next.Length)])
        {
            Prefetch.Lines(in _parameters[drawn.Place], count: 1);
            Prefetch.Lines(in _faults[drawn.FirstFault], count: 1);
            Prefetch.Lines(in OutcomeAt(drawn.Place, protocolIndex), count: 1);
        }
    }

    public SimulatedScenarios Slice(int place, int count) => new(
        _varied.AsSpan(place * _variedCount, count * _variedCount), _weather.AsSpan(place, count),
        _outcomes.AsSpan(place * protocolCount, count * protocolCount))
    {
        OwnValues = variants is null ? [] : variants.ValuesOf(place, count),
    };

    public ref readonly WeatherSummary WeatherAt(int place) => ref _weather[place];

    public ref Outcome OutcomeAt(int place, int protocolIndex) => ref _outcomes[(place * protocolCount) + protocolIndex];

    /// <summary>Guesses which way the trials will take: the scope, and a bit for each of nine questions.</summary>
    private static ushort GroupOf(in Scenario scenario, Scope scope, in WeatherSummary weather)
    {
        ref readonly var p = ref scenario.Parameters;
        double bytesPerS = p.WriteRatePerS * p.EntryBytes;
        bool replayGains = p.CatchupRatePerS > p.WriteRatePerS;
        bool exceedsRetention = bytesPerS * weather.FirstOutageS > p.RetentionBytes;
        if (weather.PrimaryLosses > 0)
        {
            // A failover's course depends on other things, above all on who must acknowledge and report.
            // The three modes and the one to four replicas take two bits each.
            return (ushort)((_failoverGroups << 9) | ((int)p.Durability << 7) | ((p.Replicas - 1) << 5) | Bit(weather.PrimaryIsolated, 4)
                | Bit(weather.PrimaryLosses > 1, 3) | Bit(weather.Outages > 1, 2) | Bit(exceedsRetention, 1) | Bit(weather.Restarted, 0));
        }

        bool copyFillsDevice = bytesPerS * p.VolumeBytes > p.WalCapacityBytes * p.RebuildRateBytesPerS;
        int scopeGroups = Math.Min((int)scope, (int)Scope.Failover);
        return (ushort)((scopeGroups << 9) | Bit(weather.Outages > 1, 8) | Bit(replayGains, 7) | Bit(exceedsRetention, 6)
            | Bit(copyFillsDevice, 5) | Bit(weather.Burst, 4) | Bit(weather.Restarted, 3) | Bit(weather.AddressChanged, 2)
            | Bit(weather.FirstOutageS > p.BarrierTimeoutS, 1) | Bit(weather.FirstOutageS > p.ControlCycleS, 0));

        static int Bit(bool isSet, int number) => (isSet ? 1 : 0) << number;
    }
}

/// <summary>Where a scenario and its faults are in a <see cref="ScenarioBatch"/>, and how to run it.</summary>
internal readonly record struct DrawnScenario(
    int Place, int FirstFault, int FaultCount, Scope Scope, Scope ScopeWithoutLease, ushort Group);
