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
    private static readonly ConstantSpec _none = new(double.PositiveInfinity);

    private readonly ulong _causes = Causes.Aggregate(0UL, (set, cause) => set | (1UL << (int)cause));

    /// <summary>A reservation comes on top of the retention, so one that runs out of space has met both.</summary>
    public static V2Limit Retention { get; } = Of(RetentionBytes, Cause.NotRetained, Cause.ReservationRefused, Cause.ReservationRevoked);

    public static V2Limit Rounds { get; } = Of(MaxRounds, Cause.BudgetRounds);

    public static V2Limit Expiry { get; } = Of(ReservationTtl, Cause.ReservationExpired);

    public static V2Limit Attempts { get; } = Of(RebuildAttempts, Cause.RebuildAttempts);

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
        Of(RebuildReservationBytes, Cause.ReservationRefused, Cause.ReservationRevoked), Attempts,
    ];

    /// <summary>Null for a rule.</summary>
    public ParameterDefinition? Setting { get; private init; }

    /// <summary>What both sides of the comparison get, so that they differ only in this limit.</summary>
    public Change Setup { get; private init; } = Change.Tuning("");

    public ParameterDefinition? MovedBy => this == Grant ? WalCapacityBytes : Setting;

    public bool IsAmong(ulong causesSeen) => (causesSeen & _causes) != 0;

    /// <summary>The values on a setting's curve, in ascending order: round ones, and the config's own.</summary>
    public static List<double> ValuesOf(ParameterDefinition setting, SpaceSpecs specs)
    {
        var ((least, most), deviceBytes) = (specs.Support(setting), specs.Support(WalCapacityBytes).Max);
        var sizes = Enumerable.Range(0, 16).Select(step => Math.ScaleB(64 * KiB, 2 * step));
        IEnumerable<double> round = setting.Unit switch
        {
            UnitKind.Size when setting == WalCapacityBytes => sizes.Where(size => size > most),
            UnitKind.Size => sizes.Where(size => size <= deviceBytes && size >= Math.Min(64 * MiB, deviceBytes / 4096)),
            UnitKind.EntryRate =>
                new[] { 1.5, 2, 4 }.Select(times => OneCluster.Rounded(times * specs.Support(WriteRate).Max, setting.Unit))
                .Where(rate => rate > most),
            UnitKind.Duration => [15, 60, 300, 900, Hour, 4 * Hour, Day, 7 * Day],
            _ when setting == MaxRounds => [4, 10, 32, 128, 512, 2048, 8192],
            _ when setting == MaxCatchupEntries => [1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10],
            _ => [1, 2, 4, 10, 32, 100],
        };
        double[] own = specs[setting] is ChoiceSpec { Values.Count: <= 8 } choice ? [least, most, .. choice.Values] : [least, most];
        return [.. round.Where(value => own.All(one => value >= 1.4 * one || one >= 1.4 * value)).Union(own).Order()];
    }

    private static V2Limit Of(ParameterDefinition setting, params Cause[] causes) =>
        new(setting.Key, SettingNames.Of(setting), Move.Lifting(setting).Change, causes) { Setting = setting };
}

/// <summary>A value for a setting.</summary>
internal sealed record Move(ParameterDefinition Setting, double Value)
{
    public Change Change => Change.Tuning("", (Setting, new ConstantSpec(Value)));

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
