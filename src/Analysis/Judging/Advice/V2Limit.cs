using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Space;
using static WalSweep.Sweep.Space.RecoveryParameters;
using static WalSweep.Sweep.Space.Units;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Advice;

/// <summary>One of V2's limits: a number or a rule (docs/boundaries.md).</summary>
/// <param name="Name">Its name in files.</param>
/// <param name="Label">Its name for people.</param>
/// <param name="Lift">The change that removes it, and nothing else.</param>
/// <param name="Causes">A trial that saw none of these has not met it.</param>
internal sealed record V2Limit(string Name, string Label, Change Lift, params Cause[] Causes)
{
    /// <summary>On a smaller device, whole GiB would be too coarse for a retention.</summary>
    private const double _leastDeviceForWholeGiB = 16 * GiB;

    /// <summary>A config's list of more values is treated like a range.</summary>
    private const int _mostChoices = 8;

    /// <summary>The smallest size to try, unless the device holds fewer than this many of it.</summary>
    private const double _leastSize = 64 * MiB, _leastSizesPerDevice = 4096;

    private static readonly ConstantSpec _none = new(double.PositiveInfinity);

    /// <summary>The causes as a set of bits, like <see cref="TrialState.CausesSeen"/>.</summary>
    private readonly ulong _causes = Causes.Aggregate(0UL, (set, cause) => set | (1UL << (int)cause));

    /// <summary>A reservation comes on top of the retention, so one that runs out of space has met both.</summary>
    public static V2Limit Retention { get; } =
        Number(RetentionBytes, Cause.NotRetained, Cause.ReservationRefused, Cause.ReservationRevoked);

    public static V2Limit Rounds { get; } = Number(MaxRounds, Cause.BudgetRounds);

    public static V2Limit Expiry { get; } = Number(ReservationTtl, Cause.ReservationExpired);

    /// <summary>Without the progress check, the round limit would take over at once. So neither side has a round limit.</summary>
    public static V2Limit Progress { get; } =
        new(NoProgressRounds.Key, "progress check", Change.Tuning("", (NoProgressRounds, _none)), Cause.NotConverging, Cause.NoProgress)
        { Setup = Rounds.Lift };

    public static V2Limit Grant { get; } = new(
        Rule.RebuildGrant.Name, "copy must fit", Change.Of(Rule.RebuildGrant, Behaviour.V15), Cause.ReservationRefused, Cause.BaseRefused);

    /// <summary>Both sides pin a replica's WAL without a bound. On a full device, one drops the pin and the other blocks writes.</summary>
    public static V2Limit FullDevice { get; } = new("full_device", "full device", Change.Of(Rule.Retention, Behaviour.V15), Cause.WalFull)
    {
        Setup = Change.Tuning(
            "", (RetentionBytes, new ConstantSpec(RetentionBytes.Max)), (RetentionTime, _none), (ReservationTtl, _none),
            (ReservationBytes, _none)) with
        { Rules = [(Rule.Retention, Behaviour.V23)] },
    };

    /// <summary>In the order of v2-limits.csv, to which new ones are appended.</summary>
    public static IReadOnlyList<V2Limit> All { get; } =
    [
        Retention, Rounds, Progress, Expiry, Grant, FullDevice,
        Number(ReservationBytes, Cause.ReservationRefused, Cause.ReservationRevoked),
        Number(MaxCatchupTime, Cause.BudgetTime),
        Number(MaxCatchupEntries, Cause.BudgetEntries),
        Number(MaxSessions, Cause.BudgetSessions),
        Number(RebuildReservationTtl, Cause.ReservationExpired),
        Number(RebuildReservationBytes, Cause.ReservationRefused, Cause.ReservationRevoked),
        Number(RebuildAttempts, Cause.RebuildAttempts),
    ];

    /// <summary>Null for a rule.</summary>
    public ParameterDefinition? Setting { get; private init; }

    /// <summary>What both sides of the comparison get, so that they differ only in this limit.</summary>
    public Change Setup { get; private init; } = Change.Tuning("");

    /// <summary>The setting that changes this limit. Two rules have one too; only <see cref="FullDevice"/> has none.</summary>
    public ParameterDefinition? ChangedBy => this == Grant ? WalCapacityBytes : ParameterSpace.Find(Name);

    /// <summary>Whether a trial that saw these causes may have met this limit.</summary>
    public bool IsAmong(ulong causesSeen) => (causesSeen & _causes) != 0;

    /// <summary>A trial that saw none of these causes has met none of the limits.</summary>
    public static ulong CausesOf(List<V2Limit> limits) => limits.Aggregate(0UL, (causes, limit) => causes | limit._causes);

    /// <summary>The few values that a config lists for a setting; none if it has one value, a range or a long list.</summary>
    public static IReadOnlyList<double> ChoicesOf(ParameterDefinition setting, SpaceSpecs specs) =>
        specs[setting] is ChoiceSpec { Values.Count: <= _mostChoices } choice ? choice.Values : [];

    /// <summary>The values to try for a setting, in ascending order: round ones, and the config's own.</summary>
    public static List<double> ValuesOf(ParameterDefinition setting, SpaceSpecs specs)
    {
        var (least, most) = specs.Support(setting);
        var valid = RoundValuesOf(setting, specs).Where(value => value >= setting.Min && value <= setting.Max);
        return [.. valid.Union([least, most, .. ChoicesOf(setting, specs)]).Order()];
    }

    /// <summary>The most that a device allows, in whole GiB, or in whole MiB for a small device.</summary>
    public static double LargestRetentionOn(double deviceBytes)
    {
        var unit = deviceBytes >= _leastDeviceForWholeGiB ? GiB : MiB;
        return unit * Math.Floor(Change.MostOfDevice * deviceBytes / unit);
    }

    private static List<double> RoundValuesOf(ParameterDefinition setting, SpaceSpecs specs) => setting.Unit switch
    {
        UnitKind.Size when setting == WalCapacityBytes => RoundDeviceSizes(),
        UnitKind.Size => RoundSizesWithin(specs.Support(WalCapacityBytes).Max),
        UnitKind.EntryRate => RoundRatesAbove(specs.Support(WriteRate).Max),
        UnitKind.Duration => [15, 60, 300, 900, Hour, 4 * Hour, Day, 7 * Day],
        _ when setting == MaxRounds => [4, 10, 32, 128, 512, 2048, 8192],
        _ when setting == MaxCatchupEntries => [1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10],
        _ when setting == NoProgressRounds => [],
        _ => [1, 2, 4, 10, 32, 100],
    };

    /// <summary>From 64 KiB to 64 TiB, each four times the last.</summary>
    private static IEnumerable<double> RoundSizes() => Enumerable.Range(0, 16).Select(step => Math.ScaleB(64 * KiB, 2 * step));

    private static List<double> RoundDeviceSizes() => [.. RoundSizes().SelectMany(size => new[] { size, 1.5 * size, 2 * size, 3 * size })];

    /// <summary>The last is the most that the device allows.</summary>
    private static List<double> RoundSizesWithin(double deviceBytes)
    {
        var largest = LargestRetentionOn(deviceBytes);
        var smallest = Math.Min(_leastSize, deviceBytes / _leastSizesPerDevice);
        return [.. RoundSizes().Where(size => size >= smallest && size < largest), largest];
    }

    private static List<double> RoundRatesAbove(double writeRatePerS)
    {
        List<double> multiples = [1.5, 2, 4, 10, 30];
        return multiples.ConvertAll(times => OneCluster.Rounded(times * writeRatePerS, UnitKind.EntryRate));
    }

    /// <summary>A limit that is the value of a setting.</summary>
    private static V2Limit Number(ParameterDefinition setting, params Cause[] causes) =>
        new(setting.Key, SettingNames.Of(setting), SettingChange.Lifting(setting).Change, causes) { Setting = setting };
}
