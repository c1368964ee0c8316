using System.Runtime.CompilerServices;

namespace WalSweep.Analysis.Counting;

/// <summary>
/// Counts, while a sweep runs, everything that its report needs. Each part saves its counts in its receipt, so a report
/// reads receipts and no rows. This makes a sweep a little slower. The alternative, reading all rows again for each
/// report, would not work for sweeps that store only some of their rows.
/// </summary>
public sealed class SweepTally : ITally, IBulkTally
{
    /// <summary>
    /// Increase it when the counts, their order in the saved bytes or the meaning of the format change.
    /// </summary>
    private const int _version = 9;

    private readonly SweepAccumulator _counts;
    private readonly ModeOfScenario _mode;
    private readonly TrialBatch _batch;
    private readonly int[] _variedOnMaps;

    /// <summary>Makes a tally for a sweep.</summary>
    public SweepTally(SweepConfig config)
    {
        _counts = CountsOf(config);
        _mode = new ModeOfScenario(config);
        _batch = new TrialBatch(config.Protocols.Count, config.Specs.VariedCount(config.Durability), BatchScenarios(config.Protocols.Count));
        _variedOnMaps = [.. Enumerable.Range(0, _batch.Varied.Length).Where(index => _counts.Maps.Any(map => map.Map.X.Reads(index) || map.Map.Y.Reads(index)))];
        Format = FormatOf(config);
    }

    /// <inheritdoc/>
    public string Format { get; }

    /// <summary>The <see cref="Format"/> of a sweep's tally.</summary>
    public static string FormatOf(SweepConfig config) => string.Create(CultureInfo.InvariantCulture, $"counts {_version}, {new MapPlan(config).Cells}");

    /// <summary>
    /// Scenarios are collected and counted in batches. The counters of all maps do not fit the processor's caches, so
    /// each should be used several times once it is fetched.
    /// </summary>
    internal static int BatchScenarios(int protocolCount) => Math.Max(TrialBatch.Capacity, 49_152 / Math.Max(1, protocolCount));

    /// <summary>Empty counts of the kind that the tally of this sweep saves.</summary>
    public static SweepAccumulator CountsOf(SweepConfig config) => new(new MapPlan(config).Maps, config.Protocols.Count, ProtocolPair.Of([.. config.Protocols]));

    /// <inheritdoc/>
    public void Clear()
    {
        _counts.Clear();
        _batch.Clear();
    }

    /// <inheritdoc/>
    public void Add(int protocolIndex, ReadOnlySpan<double> varied, in WeatherSummary weather, in Outcome outcome)
    {
        _batch.SetTrial(protocolIndex, in outcome);
        if (protocolIndex < _batch.ProtocolCount - 1)
        {
            return;
        }

        if (_batch.AddScenario(varied, weather.FirstOutageS, _mode.Of(varied)))
        {
            Count();
        }
    }

    void IBulkTally.Add(in SimulatedScenarios scenarios)
    {
        if (!_batch.HasRoomFor(scenarios.Count))
        {
            Count();
        }

        _batch.AddScenarios(in scenarios, _mode, _variedOnMaps);
    }

    /// <inheritdoc/>
    public byte[] Save()
    {
        Count();
        return _counts.Save();
    }

    /// <inheritdoc/>
    public bool TryAdd(byte[] saved)
    {
        _counts.AddSaved(saved);
        return true;
    }

    private void Count()
    {
        _counts.Add(_batch);
        _batch.Clear();
    }
}

/// <summary>
/// Adds up the counts in the receipts of finished parts. The sum is the same whether a sweep ran at once, was resumed
/// or was extended, and it covers all scenarios even if only some rows are stored.
/// </summary>
/// <param name="config">The sweep.</param>
/// <param name="layout">Its results folder.</param>
public sealed class ReceiptCounts(SweepConfig config, ResultsLayout layout)
{
    /// <summary>The sum. It has the cells of the folder, because an earlier release may have used others.</summary>
    public SweepAccumulator Counts { get; } = SweepTally.CountsOf(config.CountedAs(FolderAudit.FindIdentity(layout)?.TallyFormat));

    /// <summary>How many scenarios were counted.</summary>
    public long Scenarios { get; private set; }

    /// <summary>Adds a finished part, whose tally must be a <see cref="SweepTally"/>.</summary>
    /// <exception cref="DamagedResultsException">Its tally is damaged.</exception>
    public void Add(PartReceipt receipt)
    {
        try
        {
            Counts.AddSaved(receipt.Tally);
        }
        catch (InvalidDataException damage)
        {
            string single = layout.ReceiptPath(receipt.Part);
            throw new DamagedResultsException(File.Exists(single) ? single : layout.BundlePath(ReceiptBundle.Of(receipt.Part)), damage);
        }

        Scenarios += receipt.Scenarios;
    }
}

/// <summary>
/// All counts that a report needs: totals, maps and pairs of protocols. It is filled from two sides: by a running sweep
/// (<see cref="SweepTally"/>), or from stored rows (<see cref="SweepRows"/>).
/// <para>Everything in it is a whole number, so the order of adding does not matter. Both sides must give the same
/// bytes, which a test compares.</para>
/// <para>The loops that count are marked AggressiveOptimization. Each is called once a batch, which is too seldom for
/// the runtime to optimise it soon.</para>
/// </summary>
public sealed class SweepAccumulator : CountGroup
{
    private readonly ProtocolTotals[] _totals;
    private readonly PairCounts[] _pairs;
    private readonly MapCounts[] _maps;
    private readonly BatchPlaces _found;

    /// <summary>Makes empty counts.</summary>
    /// <param name="maps">The maps to count.</param>
    /// <param name="protocolCount">Protocols in the sweep, 1…<see cref="CellKinds.MaxProtocolCount"/>.</param>
    /// <param name="pairs">The pairs of protocols to compare.</param>
    public SweepAccumulator(IReadOnlyList<SweepMap> maps, int protocolCount, IReadOnlyList<ProtocolPair> pairs)
    {
        Pairs = pairs;
        _totals = [.. Enumerable.Range(0, protocolCount).Select(_ => new ProtocolTotals())];
        _pairs = [.. pairs.Select(_ => new PairCounts())];
        _maps = [.. maps.Select(map => new MapCounts(map, protocolCount, pairs))];
        _found = new BatchPlaces(maps, protocolCount, SweepTally.BatchScenarios(protocolCount));
    }

    /// <summary>The maps, in the given order.</summary>
    public IReadOnlyList<MapCounts> Maps => _maps;

    /// <summary>The pairs of protocols, in the given order.</summary>
    public IReadOnlyList<ProtocolPair> Pairs { get; }

    /// <inheritdoc/>
    protected override IReadOnlyList<ICounts> Parts => [.. _totals, .. _pairs, .. _maps];

    /// <inheritdoc/>
    internal override IEnumerable<ICounts> LaterParts => ProtocolTotals.LaterPartsOf(_totals);

    /// <summary>The totals of a protocol.</summary>
    public ProtocolTotals TotalsOf(int protocolIndex) => _totals[protocolIndex];

    /// <summary>The counts of a pair.</summary>
    public PairCounts CountsOf(int pairIndex) => _pairs[pairIndex];

    /// <summary>Counts the scenarios of a batch.</summary>
    /// <param name="batch">The scenarios with their trials.</param>
    public void Add(TrialBatch batch)
    {
        for (var protocolIndex = 0; protocolIndex < _totals.Length; protocolIndex++)
        {
            _totals[protocolIndex].Add(batch, protocolIndex);
        }

        for (var pair = 0; pair < _pairs.Length; pair++)
        {
            _pairs[pair].Add(batch, Pairs[pair]);
        }

        _found.Find(batch);
        foreach (var map in _maps)
        {
            map.Add(batch, _found);
        }
    }

    /// <summary>Whether another has exactly the same counts.</summary>
    public bool HasCountsOf(SweepAccumulator other) => Save().AsSpan().SequenceEqual(other.Save());

    /// <summary>The summary of everything counted so far.</summary>
    /// <param name="protocols">The protocols, in the order of their indexes.</param>
    /// <param name="hasFailover">Whether primaries can be lost in the sweep.</param>
    /// <exception cref="ArgumentException">There are more or fewer protocols than were counted.</exception>
    public SweepSummary Summarize(IReadOnlyList<ProtocolVersion> protocols, bool hasFailover)
    {
        if (protocols.Count != _totals.Length)
        {
            throw new ArgumentException($"Expected {_totals.Length} protocols, found {protocols.Count}.", nameof(protocols));
        }

        return new SweepSummary([.. _totals.Select((totals, index) => ProtocolSummary.Of(protocols[index], totals))], hasFailover);
    }
}

/// <summary>
/// The counts of all trials of one protocol: outcomes, causes, safety, times and costs. Saved counts add up exactly, in
/// any order. Counting allocates nothing.
/// </summary>
public sealed class ProtocolTotals : CountGroup
{
    // As many as when counts were first saved. That is more than there are reasons, so saved counts stay readable.
    private const int _causeCount = 34;
    private static readonly int _modeCount = Enum.GetValues<Durability>().Length;

    /// <summary>Lost entries, then leaked entries.</summary>
    private readonly long[] _entries = new long[2];
    private readonly long[] _kinds = new long[TrialKind.Count];

    /// <summary>By cause: trials without and with every step by a rule.</summary>
    private readonly long[] _causes = new long[2 * _causeCount];

    /// <summary>By durability mode: all trials, those that lost entries, and those in which entries came back.</summary>
    private readonly long[] _safety = new long[3 * _modeCount];
    private readonly LogHistogram[] _numbers = [.. TrialNumber.All.Select(_ => new LogHistogram())];

    /// <summary>Trials counted.</summary>
    public long TrialCount => CountOfKinds(0);

    /// <summary>Trials in which every step was by a rule.</summary>
    public long ExplicitCount => CountOfKinds(TrialKind.Explicit);

    /// <summary>Trials that were rebuilt although catching up was faster.</summary>
    public long NeedlessRebuildCount => CountOfKinds(TrialKind.NeedlessRebuild);

    /// <summary>Trials that lost acknowledged entries, or in which excluded entries came back.</summary>
    internal long UnsafeCount => CountOfKinds(TrialKind.Unsafe);

    /// <summary>Acknowledged entries that were lost.</summary>
    public long LostEntries => _entries[0];

    /// <summary>Entries that a later term had excluded and that came back.</summary>
    public long LeakedEntries => _entries[1];

    /// <summary>Trials that lost acknowledged entries.</summary>
    public long LossCount => Enumerable.Range(0, _modeCount).Sum(mode => LossCountOf((Durability)mode));

    /// <summary>Trials in which excluded entries came back.</summary>
    public long LeakCount => Enumerable.Range(0, _modeCount).Sum(mode => LeakCountOf((Durability)mode));

    /// <summary>Times of first recoveries in seconds. Trials without one are not in it.</summary>
    public LogHistogram RecoveryS => _numbers[0];

    /// <summary>The same without the time spent in PromotionHold.</summary>
    public LogHistogram RecoveryWithoutHoldS => _numbers[1];

    /// <summary>How much longer first recoveries took than the best possible ones, in seconds.</summary>
    public LogHistogram RegretS => _numbers[2];

    /// <summary>How long writes were blocked, in seconds.</summary>
    public LogHistogram BlockedS => _numbers[3];

    /// <summary>How long acknowledged entries had fewer durable copies than promised, in seconds.</summary>
    public LogHistogram ExposedS => _numbers[4];

    /// <summary>WAL pinned for recovering replicas, in MiB·s.</summary>
    public LogHistogram PinnedMiBS => _numbers[5];

    /// <summary>Bytes moved by catch-ups and rebuilds, in MiB.</summary>
    public LogHistogram TransferredMiB => _numbers[6];

    /// <summary>The histograms of <see cref="TrialNumber.All"/>.</summary>
    internal IReadOnlyList<LogHistogram> Numbers => _numbers;

    /// <inheritdoc/>
    protected override IReadOnlyList<ICounts> Parts =>
        [Counters(_entries), Counters(_kinds), Counters(_causes), Counters(_safety), .. _numbers.Take(TrialNumber.ReleasedCount)];

    /// <inheritdoc/>
    internal override IEnumerable<ICounts> LaterParts => LaterPartsOf([this]);

    /// <summary>The numbers that were added later, each for all protocols, because some saved counts may have only the first of them.</summary>
    internal static IEnumerable<ICounts> LaterPartsOf(IReadOnlyList<ProtocolTotals> protocols) =>
        Enumerable.Range(0, TrialNumber.All.Count).Skip(TrialNumber.ReleasedCount).SelectMany(number => protocols.Select(totals => totals._numbers[number]));

    /// <summary>Trials with a certain outcome.</summary>
    public long CountOf(Fate fate) => _kinds.Where((_, kind) => TrialKind.FateOf(kind) == fate).Sum();

    /// <summary>
    /// Trials whose first recovery was decided by a cause, either those with every step by a rule or the others.
    /// </summary>
    public long CountOf(Cause cause, bool isExplicit) =>
        Causes.Reasons.Contains(cause) ? _causes[(2 * Causes.NumberOf(cause)) + (isExplicit ? 1 : 0)] : 0;

    /// <summary>Trials under one durability mode.</summary>
    public long CountOf(Durability mode) => _safety[3 * (int)mode];

    /// <summary>Trials under one durability mode that lost entries.</summary>
    public long LossCountOf(Durability mode) => _safety[(3 * (int)mode) + 1];

    /// <summary>Trials under one durability mode in which excluded entries came back.</summary>
    public long LeakCountOf(Durability mode) => _safety[(3 * (int)mode) + 2];

    /// <summary>Counts the trials of one protocol.</summary>
    /// <param name="batch">Trials of all protocols.</param>
    /// <param name="protocolIndex">The protocol to count.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Add(TrialBatch batch, int protocolIndex)
    {
        for (int row = protocolIndex, scenario = 0; row < batch.TrialCount; row += batch.ProtocolCount, scenario++)
        {
            var kind = batch.Kinds[row];
            _kinds[kind]++;
            _causes[(2 * batch.Causes[row]) + ((kind & TrialKind.Explicit) != 0 ? 1 : 0)]++;
            _safety[3 * (int)batch.Modes[scenario]]++;
            if ((kind & TrialKind.Unsafe) != 0)
            {
                AddUnsafe(batch.LostEntries[row], batch.LeakedEntries[row], batch.Modes[scenario]);
            }
        }

        var first = Math.Min(protocolIndex, batch.TrialCount);
        for (var index = 0; index < _numbers.Length; index++)
        {
            var number = TrialNumber.All[index];
            _numbers[index].AddEvery(batch.ProtocolCount, number.In(batch).AsSpan(first, batch.TrialCount - first), number.CountedIn);
        }
    }

    private void AddUnsafe(double lostEntries, double leakedEntries, Durability mode)
    {
        var safety = _safety.AsSpan(3 * (int)mode, 3);
        safety[1] += lostEntries > 0 ? 1 : 0;
        safety[2] += leakedEntries > 0 ? 1 : 0;
        _entries[0] += (long)lostEntries;
        _entries[1] += (long)leakedEntries;
    }

    private long CountOfKinds(int bits) => _kinds.Where((_, kind) => (kind & bits) == bits).Sum();
}

internal delegate ref readonly double NumberOf(in Outcome outcome);

/// <summary>
/// A number of each trial whose mean and quantiles a report shows for each version. To count another column of the rows,
/// add a line to <see cref="All"/>, as for bytes moved.
/// </summary>
/// <param name="Name">Its name in files, which ends in the unit.</param>
/// <param name="Label">Its name on the page.</param>
/// <param name="Unit">What it measures.</param>
/// <param name="In">Its values in a batch, by trial; NaN for a trial that has none.</param>
/// <param name="CountedIn">What one of its histogram stands for, in its unit: a power of 2.</param>
internal sealed record TrialNumber(string Name, string Label, AxisUnit Unit, Func<TrialBatch, double[]> In, double CountedIn = 1)
{
    private const double _miB = 1 << 20;

    private TrialNumber(RowColumn column, string label, AxisUnit unit, NumberOf fromOutcome, double countedIn = 1)
        : this(column.Name, label, unit, batch => batch.Columns[column], countedIn) => (Column, FromOutcome) = (column, fromOutcome);

    /// <summary>All of them, in the order of tables. New ones go to the end: saved counts are in this order.</summary>
    internal static IReadOnlyList<TrialNumber> All { get; } =
    [
        new("recovery_s", "recovery", AxisUnit.Seconds, batch => batch.RecoveryS),
        new("recovery_without_hold_s", "recovery without PromotionHold", AxisUnit.Seconds, batch => batch.RecoveryWithoutHoldS),
        new("regret_s", PairedTimes.Label(PairedTime.Regret), AxisUnit.Seconds, batch => batch.RegretS),
        new("blocked_s", "writes blocked", AxisUnit.Seconds, batch => batch.BlockedS),
        new("exposed_s", PairedTimes.Label(PairedTime.Exposed), AxisUnit.Seconds, batch => batch.ExposedS),
        new("wal_pinned_byte_s", "WAL pinned, byte·s", AxisUnit.ByteSeconds, batch => batch.PinnedByteS, _miB),
        new(RowColumns.TransferredBytes, "bytes moved", AxisUnit.Bytes, (in outcome) => ref outcome.TransferredBytes, _miB),
    ];

    /// <summary>How many the first release counts. Its receipts have no others.</summary>
    internal const int ReleasedCount = 7;

    /// <summary>The column whose values these are, if batches have no other use for it.</summary>
    internal RowColumn? Column { get; }

    /// <summary>Finds the field that this column stores.</summary>
    internal NumberOf? FromOutcome { get; }
}
