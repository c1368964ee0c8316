using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;
using static WalSweep.Sweep.Space.RecoveryParameters;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Boundaries;

/// <summary>Finds what each of V2's limits does, and which value it should have. Every change that it advises has been simulated.</summary>
/// <param name="Config">The scenarios that it may use: the sweep's first.</param>
/// <param name="Version">V2, or the version that the sweep has in its place.</param>
/// <param name="Scenarios">How many of them an experiment usually takes.</param>
internal sealed record LimitStudy(SweepConfig Config, ProtocolVersion Version, int Scenarios)
{
    private const string _name = "V2's limits";
    private const int _fewestScenarios = 2_000, _usualScenarios = 20_000, _mostScenarios = 200_000, _sweptPerStudied = 200;

    /// <summary>About how many trials the study and its charts take for each of the <see cref="Scenarios"/>.</summary>
    private const int _trialsPerScenario = 20;

    /// <summary>A number gets a curve if it decides this many scenarios.</summary>
    internal const int LeastDecided = 5;

    /// <summary>Other hardware is advised if this share of the replicas cannot recover with any limits.</summary>
    private const double _hopelessShare = 0.1;

    /// <summary>Empty unless the version has V2's rules.</summary>
    public List<LimitFinding> Limits { get; private init; } = [];

    /// <summary>All the advice. A setting has at most one value in it.</summary>
    public List<Move> Moves { get; private init; } = [];

    /// <summary>
    /// The config as it is, and then with all the advice, on scenarios that had no part in choosing it. Empty without advice.
    /// </summary>
    public List<StudyPoint> Confirmed { get; private init; } = [];

    /// <summary>The config's defaults that change the advised retention if they are multiplied by these values.</summary>
    public List<Move> DecisiveDefaults { get; private init; } = [];

    public bool RecoversMore => Confirmed is [var before, var after] && before.IsWorseThan(after, Measure.NotRecovered);

    public static long TrialsFor(SweepConfig sweep) => (long)_trialsPerScenario * WantedOf(sweep);

    /// <summary>Null if another program defines the version.</summary>
    public static LimitStudy? Of(SweepConfig sweep, SavedTrials saved, CancellationToken stop)
    {
        var version = sweep.Protocols.Where(one => one.Base == ProtocolVersion.V2).MinBy(one => one.IsVariant)
            ?? sweep.Protocols[ProtocolPair.ReferenceOf(sweep.Protocols)];
        var wanted = WantedOf(sweep);
        LimitStudy Begin(int scenarios) => new(sweep.EndingAt(Math.Clamp(sweep.Count, scenarios, 5L * scenarios)), version, scenarios);
        void Simulate(BinaryWriter writer)
        {
            var events = WorkBudget.Events * Math.Max(wanted, _usualScenarios) / _usualScenarios / _trialsPerScenario;
            Begin(WorkBudget.ScenariosOf(sweep.With([version]).EndingAt(wanted), wanted, events, stop))
                .Run(share => saved.NoteProgress(_name, share), stop).Write(writer);
        }

        return version.Rules is null ? null
            : saved.Of(_name, sweep, $"{wanted} {Begin(wanted).Config.Count}", Simulate, reader => Begin(reader.ReadInt32()).Read(reader));
    }

    /// <summary>The advice on a limit's setting, and then the rest of the advice if it needs that.</summary>
    public List<Move> MovesOf(LimitFinding found) => Moves.Find(move => move.Setting == found.Limit.MovedBy) is not { } own ? []
        : found.Curve is { Others: [] } ? [own]
        : [own, .. Moves.Except([own])];

    private static int WantedOf(SweepConfig sweep) =>
        (int)Math.Clamp(sweep.Count, _fewestScenarios, Math.Clamp(sweep.Count / _sweptPerStudied, _usualScenarios, _mostScenarios));

    /// <summary>A faster replay or a larger device, each only as far as it is needed.</summary>
    private static List<Move> Hardware(LimitTrials trials, List<Move> lifted)
    {
        double Stranded(IEnumerable<Move> moves) =>
            trials.Run([.. lifted, .. moves], Math.Min(trials.FirstCount, 1_000))[Measure.NotRecovered];
        IEnumerable<Move> Raises(ParameterDefinition setting) => V2Limit.ValuesOf(setting, trials.Specs)
            .Where(value => value > trials.Specs.Support(setting).Max).Select(value => new Move(setting, value))
            .Where(move => trials.Suits([.. lifted, move]));
        if (Stranded([]) < _hopelessShare)
        {
            return [];
        }

        List<Move> moves = [.. Raises(CatchupRate).TakeLast(1), .. Raises(WalCapacityBytes).TakeLast(1)];
        var enough = Stranded(moves) + (_hopelessShare / 10);
        foreach (var setting in moves.ConvertAll(move => move.Setting))
        {
            var others = moves.FindAll(move => move.Setting != setting);
            moves = Raises(setting).Select(List<Move> (move) => [.. others, move]).Prepend(others).First(some => Stranded(some) <= enough);
        }

        return moves;
    }

    /// <summary>The limits that are still to be judged can hide this one's gain, so it is also tried with those lifted.</summary>
    private static ValueCurve? Judge(LimitTrials trials, LimitFinding found, List<Move> advised, List<Move> lifted)
    {
        var (limit, isReached) = (found.Limit, found.With.Scenarios >= LeastDecided);
        if (!isReached && limit != V2Limit.Retention && trials.CountDecided(limit, [.. advised, .. lifted]) < LeastDecided)
        {
            return null;
        }

        var (plain, open) = (trials.CurveOf(limit, [.. advised]), trials.CurveOf(limit, [.. advised, .. lifted]));
        var curve = open.Move != plain.Move && open.Advised.Beats(plain.Advised) ? open : plain;

        // People may not follow the other advice. So a raise that helps today, and does no harm later, is still advised.
        if (curve.Keeps && trials.CurveOf(limit, []) is { Move: { } raise } alone && raise.Value > curve.Own.Max && curve.TooHigh is null)
        {
            return alone;
        }

        return isReached || curve.Move is not null || limit != V2Limit.Retention ? curve : null;
    }

    /// <summary>The curve that gives the same advice with the fewest other changes.</summary>
    private static ValueCurve Simplest(LimitTrials trials, V2Limit limit, ValueCurve curve, List<Move> advice) =>
        new List<Move>[] { [], advice.FindAll(move => move.Setting != limit.Setting) }.Select(others => trials.CurveOf(limit, others))
            .FirstOrDefault(other => other.AgreesWith(curve), curve);

    private LimitStudy Run(Action<double> progress, CancellationToken stop)
    {
        var (trials, isV2) = (new LimitTrials(Config, Design.Of(Version), Scenarios, stop), Version.Base == ProtocolVersion.V2);
        var numbers = V2Limit.All.Where(limit => limit.Setting is { } setting && trials.Specs[setting] is not AutoSpec
            && !IsComparedByVariants(setting)
            && trials.Specs.Support(setting) is var (least, most) && double.IsFinite(least)
            && trials.Suits([new(setting, least)]) && trials.Suits([new(setting, most)])).ToList();

        // Endless attempts would hide nothing, and take long.
        List<Move> lifted =
            [.. numbers.Except([V2Limit.Attempts]).Select(one => Move.Lifting(one.Setting!)).Where(one => trials.Suits([one]))];
        if (!isV2 && trials.Run([], trials.FirstCount)[Measure.NotRecovered] < _hopelessShare / 10)
        {
            return this;
        }

        var (moves, limits) = (Hardware(trials, lifted), new List<LimitFinding>());
        foreach (var limit in isV2 ? V2Limit.All : numbers)
        {
            progress(limits.Count / (V2Limit.All.Count + 2.0));
            lifted.RemoveAll(move => move.Setting == limit.Setting);
            var found = trials.Lift(limit);
            limits.Add(numbers.Contains(limit) ? found with { Curve = Judge(trials, found, moves, lifted) } : found);
            moves.AddRange(limits[^1].Curve?.Move is { } move ? [move] : []);
        }

        var study = this with
        {
            Moves = moves,
            Confirmed = moves.Count == 0
                ? []
                : [trials.Run([], trials.FirstCount, Config.Count), trials.Run(moves, trials.FirstCount, Config.Count)],
        };
        List<Measure> harms = [Measure.NotRecovered, .. Config.Durability.Modes.Contains(Durability.BestEffort) ? [] : StudyPoint.OfSafety];
        if (isV2 && study.Confirmed is [var before, var after]
            && harms.Exists(harm => before.Estimate(harm).Interval.IsBelow(after.Estimate(harm).Interval)))
        {
            // Advice that does harm on other scenarios is withdrawn.
            return this with { Limits = limits.ConvertAll(one => one with { Curve = one.Curve?.Doubted() }) };
        }

        return !isV2 ? (study.RecoversMore ? study : this) : study with
        {
            Limits = limits.ConvertAll(one => one.Curve is null ? one : one with { Curve = Simplest(trials, one.Limit, one.Curve, moves) }),
            DecisiveDefaults = limits[0].Curve is { } retention ? FindDecisiveDefaults(retention, stop) : [],
        };
    }

    /// <summary>Then the verdict on the versions already chooses a value.</summary>
    private bool IsComparedByVariants(ParameterDefinition setting) =>
        Config.Protocols.OfType<Variant>().Count(one => one.Base == Version.Base && one.Settings.ContainsKey(setting)) > 1;

    /// <summary>These three decide whether a replay beats a copy. Each is changed tenfold, in the replay's favour.</summary>
    private List<Move> FindDecisiveDefaults(ValueCurve retention, CancellationToken stop)
    {
        var (few, own) = (Config.EndingAt(Math.Min(Scenarios, 1_000)), Design.Of(Version));
        double Advised(Design design) =>
            new LimitTrials(few, design, (int)few.Count, stop).CurveOf(V2Limit.Retention, retention.Others).Advised.At;
        static ParameterSpec Scaled(ParameterSpec spec, double factor) => spec is RelativeSpec multiple
            ? new RelativeSpec(multiple.BaseParameter, Scaled(multiple.Ratio, factor))
            : new ConstantSpec(((ConstantSpec)spec).Value * factor);
        var usual = new Lazy<double>(() => Advised(own));
        return
        [
            .. from factor in new Move[] { new(CatchupRate, 10), new(VolumeBytes, 10), new(RebuildRate, 0.1) }
               let setting = factor.Setting
               where ConfigLock.Write(Config.Specs.For(Version)[setting], setting.Unit) == ConfigLock.Write(setting.Default, setting.Unit)
               let design = own.With(Change.Tuning("", (setting, Scaled(setting.Default, factor.Value))))
               where design.Suits(Config.Specs) && Advised(design) != usual.Value
               select factor,
        ];
    }

    private LimitStudy Read(BinaryReader reader) => this with
    {
        Limits = reader.ReadEach(at => LimitFinding.Read(reader, V2Limit.All[at])),
        Moves = Move.ReadAll(reader),
        Confirmed = StudyPoint.ReadAll(reader),
        DecisiveDefaults = Move.ReadAll(reader),
    };

    private void Write(BinaryWriter writer)
    {
        writer.Write(Scenarios);
        writer.WriteEach(Limits, found => found.Write(writer));
        Move.WriteAll(writer, Moves);
        StudyPoint.WriteAll(writer, Confirmed);
        Move.WriteAll(writer, DecisiveDefaults);
    }
}
