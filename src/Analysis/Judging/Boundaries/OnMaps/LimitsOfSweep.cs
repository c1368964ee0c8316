using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;
using static WalSweep.Analysis.Boundaries.LimitNumber;

namespace WalSweep.Analysis.Boundaries;

/// <summary>
/// Places the limits (<see cref="LimitFormula"/>) on a sweep's maps.
/// <para>They assume that one replica is away once while writes continue. There are none if the durability mode blocks those writes, or
/// if the outage ends before it is detected. Bursts, spikes, new addresses and other outages are ignored.</para>
/// </summary>
internal sealed class LimitsOfSweep
{
    private const double _minuteS = 60, _hourS = 3600;

    private readonly LimitNumbers _numbers;
    private readonly LimitValues _middle;
    private readonly IReadOnlyList<ProtocolVersion> _versions;
    private readonly LimitsOfSweep[] _ofVariants = [];
    private readonly bool _writesAlwaysStop;
    private readonly bool _writesMayStop;

    /// <summary>Reads the numbers of a sweep.</summary>
    public LimitsOfSweep(SweepConfig config)
        : this(config, config.Specs, [.. config.Protocols.Where(version => !version.IsVariant)]) =>
        _ofVariants = [.. config.Protocols.Where(version => version.IsVariant).Select(variant => ForVersion(config, variant))];

    private LimitsOfSweep(SweepConfig config, SpaceSpecs specs, IReadOnlyList<ProtocolVersion> versions)
    {
        _numbers = new LimitNumbers(specs);
        _middle = _numbers.Middle();
        _versions = versions;
        var replicas = config.Specs.Support(VolumeParameters.Replicas);
        _writesAlwaysStop = config.Durability.Modes.All(mode => OutageStopsWrites(mode, replicas.Max));
        _writesMayStop = config.Durability.Modes.Any(mode => OutageStopsWrites(mode, replicas.Min));
    }

    /// <summary>
    /// The limits on a map that apply to one of the sweep's versions, have a value and can matter. None if an outage always blocks
    /// writes.
    /// </summary>
    /// <param name="map">A map whose horizontal axis counts a backlog (see <see cref="MapBoundary.Of"/>).</param>
    public IReadOnlyList<AnalyticLimit> Over(SweepMap map)
    {
        var limits = PlaceAll(map);
        foreach (var variant in _ofVariants)
        {
            var label = variant._versions[0].Label;
            limits.AddRange(variant.Over(map).Select(limit => limit with { Meaning = $"under {label}, {limit.Meaning}" }));
        }

        return [.. limits];
    }

    /// <summary>What all limits over a map assume, a sentence each.</summary>
    internal IReadOnlyList<string> AssumptionsOver(SweepMap map)
    {
        List<string> assumptions = [.. new BacklogScale(map.X, _numbers).Assumptions];
        if (_writesMayStop)
        {
            assumptions.Add("Limits hold where writes go on while a replica is away.");
        }

        return assumptions;
    }

    /// <summary>The limits of one version alone.</summary>
    private static LimitsOfSweep ForVersion(SweepConfig config, ProtocolVersion version) =>
        new(config, config.Specs.For(version), [version]);

    private static bool OutageStopsWrites(Durability mode, double replicas) =>
        mode == Durability.SyncAll || (mode == Durability.SyncQuorum && replicas == 1);

    /// <summary>The limits on a map, except those of variants.</summary>
    private List<AnalyticLimit> PlaceAll(SweepMap map)
    {
        if (_writesAlwaysStop)
        {
            return [];
        }

        List<AnalyticLimit> limits = [];
        var scale = new BacklogScale(map.X, _numbers);
        for (var number = 0; number < LimitFormula.All.Count; number++)
        {
            var formula = LimitFormula.All[number];
            var versions = _versions.Where(version => formula.AppliesTo(version) && formula.MayMatter(_numbers, version)).ToList();
            if (double.IsFinite(_middle[formula.Subject]) && versions.Count > 0)
            {
                limits.Add(Place(formula, map, scale) with { Number = number, Versions = versions });
            }
        }

        return limits;
    }

    private AnalyticLimit Place(LimitFormula formula, SweepMap map, BacklogScale scale)
    {
        var measured = LimitNumbers.MeasuredBy(map.Y.Axis);
        LimitNumber[] numbersOfCurve = [.. formula.Numbers.Union(scale.Drawn)];
        LimitNumber[] numbersOfRange = [.. numbersOfCurve.Union([scale.Widening])];

        double PositionOf(LimitValues values) => scale.PositionOf(formula.BacklogEntries(values), values);

        double XOf(double y)
        {
            var values = measured is { } number ? _middle.With(number, y) : _middle;
            var x = PositionOf(values);
            return scale.IsKnown(x) ? x : double.NaN;
        }

        (double Low, double High) RangeOver(double lowY, double highY)
        {
            if (_writesMayStop)
            {
                return (double.NaN, double.NaN);
            }

            var corners = _numbers.Corners(numbersOfRange, measured, (lowY, highY));
            return RangeOf(formula, scale, corners);
        }

        bool IsSameInAllScenarios()
        {
            var corners = _numbers.Corners(numbersOfCurve, measured, (map.Y.Axis.Max, map.Y.Axis.Max));
            return corners.Select(PositionOf).Distinct().Count() == 1;
        }

        var (label, meaning) = Describe(formula, measured);
        var levelAt = formula.IsOfLoadAlone ? LevelAt(measured) : double.NaN;
        return new AnalyticLimit(label, meaning, XOf, RangeOver)
        {
            IsExact = !double.IsNaN(levelAt) || IsSameInAllScenarios(),
            LevelAt = levelAt,
        };
    }

    /// <summary>
    /// A limit's label and meaning. Its main number goes into the label if that has a place for it, and otherwise into the meaning. It is
    /// left out if the vertical axis measures it.
    /// </summary>
    private (string Label, string Meaning) Describe(LimitFormula formula, LimitNumber? measured)
    {
        var isLeftOut = formula.IsOfLoadAlone || formula.Subject == measured;
        var number = isLeftOut ? "" : MedianText(formula.Subject);
        if (number.Length == 0)
        {
            return (formula.LabelWithoutNumber, formula.Meaning);
        }

        var label = string.Format(CultureInfo.InvariantCulture, formula.Label, number);
        var isNumberInLabel = formula.LabelWithoutNumber != formula.Label;
        return (label, isNumberInLabel ? formula.Meaning : $"{formula.Meaning} ({number})");
    }

    private string MedianText(LimitNumber number)
    {
        var median = _middle[number];
        var isTime = number is RetentionTimeS or ReservationTtlS or MaxCatchupTimeS;
        if (isTime && !_numbers.IsConstant(number))
        {
            return $"about {LimitNumbers.Text(number, Roughly(median))}";
        }

        return LimitNumbers.Text(number, median);
    }

    /// <summary>A median time in whole units: 3 min, not 3.16 min.</summary>
    private static double Roughly(double medianS) => medianS switch
    {
        >= _hourS => _hourS * Math.Round(medianS / _hourS),
        >= _minuteS => _minuteS * Math.Round(medianS / _minuteS),
        >= 1 => Math.Round(medianS),
        _ => NumberText.TwoDigits(medianS),
    };

    /// <summary>
    /// A limit's lowest and highest position, widened by one entry because the simulator counts whole entries. Where the load crosses
    /// 1, the minimum is one barrier.
    /// </summary>
    private static (double Low, double High) RangeOf(LimitFormula formula, BacklogScale scale, List<LimitValues> corners)
    {
        var loadCrossesOne = formula.Numbers.Contains(LimitNumber.Load)
            && corners.Exists(values => values.Load < 1)
            && corners.Exists(values => values.Load >= 1);

        double LeastEntries(LimitValues values)
        {
            var entries = formula.BacklogEntries(values);
            return loadCrossesOne ? Math.Min(values.Barrier, entries) : entries;
        }

        double MostEntries(LimitValues values) => formula.BacklogEntries(values) + (formula.LeavesABarrier ? values.Barrier : 0);

        var low = corners.Min(values => scale.PositionOf(LeastEntries(values) - 1, values));
        var high = corners.Max(values => scale.PositionOf(MostEntries(values) + 1, values));
        return scale.Range(low, high, corners);
    }

    /// <summary>Where a load-only limit is a horizontal line: at load 1, or where the write rate equals the catch-up rate.</summary>
    private double LevelAt(LimitNumber? measured)
    {
        if (measured == LimitNumber.Load)
        {
            return 1;
        }

        var hasFixedCatchupRate = !_numbers.CatchupIsMultiple && _numbers.IsConstant(Catchup);
        return measured == WriteRatePerS && hasFixedCatchupRate ? _middle[Catchup] : double.NaN;
    }
}
