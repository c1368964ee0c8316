using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Space;
using static WalSweep.Sweep.Space.RecoveryParameters;
using static WalSweep.Sweep.Space.Units;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Boundaries;

/// <summary>One of V2's limits: a number or a rule (docs/boundaries.md).</summary>
/// <param name="Name">Its name in files.</param>
/// <param name="Label">Its name for people.</param>
/// <param name="Lift">The change that removes it, and nothing else.</param>
/// <param name="Causes">A trial that saw none of these has not met it.</param>
internal sealed record V2Limit(string Name, string Label, Change Lift, params Cause[] Causes)
{
    /// <summary>A retention leaves the rest of the device to the writes during a recovery.</summary>
    private const double _mostOfDevice = 7.0 / 8;

    private static readonly ConstantSpec _none = new(double.PositiveInfinity);

    private readonly ulong _causes = Causes.Aggregate(0UL, (set, cause) => set | (1UL << (int)cause));

    /// <summary>A reservation comes on top of the retention, so one that runs out of space has met both.</summary>
    public static V2Limit Retention { get; } = Of(RetentionBytes, Cause.NotRetained, Cause.ReservationRefused, Cause.ReservationRevoked);

    public static V2Limit Rounds { get; } = Of(MaxRounds, Cause.BudgetRounds);

    public static V2Limit Expiry { get; } = Of(ReservationTtl, Cause.ReservationExpired);

    /// <summary>The round limit would take over at once, so neither side has one.</summary>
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
        Retention, Rounds, Progress, Expiry, Grant, FullDevice, Of(ReservationBytes, Cause.ReservationRefused, Cause.ReservationRevoked),
        Of(MaxCatchupTime, Cause.BudgetTime), Of(MaxCatchupEntries, Cause.BudgetEntries), Of(MaxSessions, Cause.BudgetSessions),
        Of(RebuildReservationTtl, Cause.ReservationExpired),
        Of(RebuildReservationBytes, Cause.ReservationRefused, Cause.ReservationRevoked), Of(RebuildAttempts, Cause.RebuildAttempts),
    ];

    /// <summary>Null for a rule.</summary>
    public ParameterDefinition? Setting { get; private init; }

    /// <summary>What both sides of the comparison get, so that they differ only in this limit.</summary>
    public Change Setup { get; private init; } = Change.Tuning("");

    public ParameterDefinition? MovedBy => this == Grant ? WalCapacityBytes : ParameterSpace.Find(Name);

    public bool IsAmong(ulong causesSeen) => (causesSeen & _causes) != 0;

    /// <summary>The few values that a config lists for a setting; none if it has one value, a range or a long list.</summary>
    public static IReadOnlyList<double> ChoicesOf(ParameterDefinition setting, SpaceSpecs specs) =>
        specs[setting] is ChoiceSpec { Values.Count: <= 8 } choice ? choice.Values : [];

    /// <summary>The values to try for a setting, in ascending order: round ones, and the config's own.</summary>
    public static List<double> ValuesOf(ParameterDefinition setting, SpaceSpecs specs)
    {
        var ((least, most), deviceBytes) = (specs.Support(setting), specs.Support(WalCapacityBytes).Max);
        var sizes = Enumerable.Range(0, 16).Select(step => Math.ScaleB(64 * KiB, 2 * step));
        var unit = deviceBytes >= 16 * GiB ? GiB : MiB;
        var largest = unit * Math.Floor(_mostOfDevice * deviceBytes / unit);
        IEnumerable<double> round = setting.Unit switch
        {
            UnitKind.Size when setting == WalCapacityBytes => sizes.SelectMany(size => new[] { size, 1.5 * size, 2 * size, 3 * size }),
            UnitKind.Size => sizes.Where(size => size < largest && size >= Math.Min(64 * MiB, deviceBytes / 4096)).Append(largest),
            UnitKind.EntryRate =>
                new[] { 1.5, 2, 4, 10, 30 }.Select(times => OneCluster.Rounded(times * specs.Support(WriteRate).Max, setting.Unit)),
            UnitKind.Duration => [15, 60, 300, 900, Hour, 4 * Hour, Day, 7 * Day],
            _ when setting == MaxRounds => [4, 10, 32, 128, 512, 2048, 8192],
            _ when setting == MaxCatchupEntries => [1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10],
            _ when setting == NoProgressRounds => [],
            _ => [1, 2, 4, 10, 32, 100],
        };
        var valid = round.Where(value => value >= setting.Min && value <= setting.Max);
        return [.. valid.Union([least, most, .. ChoicesOf(setting, specs)]).Order()];
    }

    private static V2Limit Of(ParameterDefinition setting, params Cause[] causes) =>
        new(setting.Key, SettingNames.Of(setting), Move.Lifting(setting).Change, causes) { Setting = setting };
}

/// <summary>A value for a setting.</summary>
internal sealed record Move(ParameterDefinition Setting, double Value)
{
    public Change Change => Change.Tuning("", (Setting, new ConstantSpec(Value)));

    /// <summary>Endless rebuild attempts would take long and rarely help, so the best case has only the usual number.</summary>
    public static Move InBestCase(ParameterDefinition setting) =>
        setting == RebuildAttempts ? new(setting, ((ConstantSpec)setting.Default).Value) : Lifting(setting);

    public static Move Lifting(ParameterDefinition setting) => new(setting, setting.AllowsNone ? double.PositiveInfinity : setting.Max);

    public static List<Move> ReadAll(BinaryReader reader) =>
        reader.ReadEach(_ => new Move(ParameterSpace.Find(reader.ReadString())!, reader.ReadDouble()));

    public static void WriteAll(BinaryWriter writer, List<Move> moves) => writer.WriteEach(moves, move =>
    {
        writer.Write(move.Setting.Key);
        writer.Write(move.Value);
    });

    /// <summary>As <c>--set</c> takes it, without the section.</summary>
    public override string ToString() => $"{Setting.Key}={Format(Value, Setting.Unit)}";
}
