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
    private const int _scenariosForDefaults = 500, _scenariosForCure = 2_000, _leastScenariosForCurves = 5_000;

    /// <summary>About how many trials the study and its charts take for each of the <see cref="Scenarios"/>.</summary>
    private const int _trialsPerScenario = 30;

    /// <summary>A number gets a curve if it decides this many scenarios.</summary>
    internal const int LeastDecided = 5;

    /// <summary>Empty unless the version has V2's rules.</summary>
    public List<LimitFinding> Limits { get; private init; } = [];

    /// <summary>The advice: one set of changes.</summary>
    public List<Move> Moves { get; private init; } = [];

    /// <summary>Now, as advised and without limits, on scenarios that had no part in the search. Empty if there was no search.</summary>
    public List<StudyPoint> Confirmed { get; private init; } = [];

    /// <summary>What the search's changes made clearly worse on those scenarios. Unless it is null, no change is advised.</summary>
    public Measure? Objection { get; private init; }

    /// <summary>The best of the retentions that the config compares; null unless the advice is none of them.</summary>
    public Move? Pick { get; private init; }

    /// <summary>Null unless even the best case strands replicas.</summary>
    public StrandingCure? Cure { get; private init; }

    /// <summary>The config's defaults that change the advised retention if they are multiplied by these values.</summary>
    public List<Move> DecisiveDefaults { get; private init; } = [];

    public bool RecoversMore =>
        Cure?.Moves.Count > 0 || (Confirmed is [var now, var advised, _] && now.IsWorseThan(advised, Measure.NotRecovered));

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

    /// <summary>The change of a limit's setting, and then the other changes that go with it.</summary>
    public List<Move> MovesOf(LimitFinding found)
    {
        List<Move> moves = found.Limit == V2Limit.Grant && Cure is not null ? [.. Cure.Moves.UnionBy(Moves, move => move.Setting)] : Moves;
        return moves.Find(move => move.Setting == found.Limit.MovedBy) is { } own ? [own, .. moves.Except([own])] : [];
    }

    private static int WantedOf(SweepConfig sweep) =>
        (int)Math.Clamp(sweep.Count, _fewestScenarios, Math.Clamp(sweep.Count / _sweptPerStudied, _usualScenarios, _mostScenarios));

    private static ParameterSpec Scaled(ParameterSpec spec, double factor) => spec is RelativeSpec multiple
        ? new RelativeSpec(multiple.BaseParameter, Scaled(multiple.Ratio, factor))
        : new ConstantSpec(((ConstantSpec)spec).Value * factor);

    private LimitStudy Run(Action<double> progress, CancellationToken stop)
    {
        var all = new LimitTrials(Config, Design.Of(Version), Scenarios, stop);
        List<ParameterDefinition> settings =
            [.. V2Limit.All.Except([V2Limit.Grant, V2Limit.FullDevice]).Select(limit => limit.MovedBy!).Where(CanAdvise)];
        List<Move> lifts = [.. settings.Select(Move.InBestCase).Where(all.IsRaise)];
        var trials = all.AffordableWith(lifts);
        if (Version.Base != ProtocolVersion.V2)
        {
            return AdviseIfStranding(trials, settings);
        }

        var study = Advise(trials, settings);
        var forCurves = trials.OnFirst(Math.Max(_leastScenariosForCurves, Scenarios / 4));
        List<LimitFinding> limits = [];
        foreach (var limit in V2Limit.All)
        {
            progress(0.5 + (0.5 * limits.Count / V2Limit.All.Count));
            var found = all.Lift(limit) with { Move = study.Moves.Find(move => move.Setting == limit.MovedBy) };
            if (limit.Setting is not null && settings.Contains(limit.Setting))
            {
                found = study.WithCurve(found, forCurves, lifts);
            }

            limits.Add(found);
        }

        return study with { Limits = limits, DecisiveDefaults = [.. FindDecisiveDefaults(settings, stop)] };
    }

    /// <summary>A limit that other limits or the hardware hide today gets a curve too.</summary>
    private LimitFinding WithCurve(LimitFinding found, LimitTrials trials, List<Move> lifts)
    {
        List<Move> uncovering =
            Cure is null ? [.. lifts.Where(lift => lift.Setting != RetentionBytes), .. Moves] : [.. Cure.Moves, .. lifts];
        var onceUncovered = trials.CountDecided(found.Limit, uncovering);
        if (found.Move is null && Math.Max(found.With.Scenarios, onceUncovered) < LeastDecided)
        {
            return found;
        }

        return found with { Curve = ValueCurve.Simulate(trials, found.Limit, Moves) };
    }

    /// <summary>A version other than V2 gets advice only to save its stranded replicas.</summary>
    private LimitStudy AdviseIfStranding(LimitTrials trials, List<ParameterDefinition> settings)
    {
        var now = trials.OnFirst(_leastScenariosForCurves).Simulate([]);
        if (now[Measure.NotRecovered].Value <= StrandingCure.AcceptedShare)
        {
            return this;
        }

        var study = Advise(trials, settings);
        return study.RecoversMore ? study : this;
    }

    private LimitStudy Advise(LimitTrials trials, List<ParameterDefinition> settings)
    {
        var search = new LimitSearch(trials, settings);
        var bestCase = search.FindBestCase();
        var moves = search.Tighten(bestCase);

        var others = trials.OnOtherScenarios();
        var objection = LimitCost.Find(others.Simulate(moves), others.Simulate([]), LimitCost.ClearHarm);
        moves = objection is null ? moves : [];
        StudyPoint Confirm(List<Move> changes) => StudyPoint.Of(others.Simulate(changes));
        var (now, advised, best) = (Confirm([]), Confirm(moves), Confirm(bestCase));
        var study = this with { Moves = moves, Confirmed = [now, advised, best], Objection = objection };
        if (best[Measure.NotRecovered] > StrandingCure.AcceptedShare)
        {
            study = study with { Cure = StrandingCure.Find(trials.OnFirst(_scenariosForCure), moves, bestCase) };
        }

        var sizes = settings.Contains(RetentionBytes) ? V2Limit.ChoicesOf(RetentionBytes, trials.Specs) : [];
        var isOneAdvised = sizes.Any(size => moves.Contains(new(RetentionBytes, size)));
        if (sizes.Count > 1 && Version.Retention != RetentionRule.CheckpointOnly && !isOneAdvised && now[Measure.NotRecovered] < 1)
        {
            study = study with { Pick = search.PickRetention(sizes) };
        }

        return study;
    }

    /// <summary>If the config's variants differ in a setting, the verdict on the versions chooses its value.</summary>
    private bool CanAdvise(ParameterDefinition setting)
    {
        var specs = Config.Specs.For(Version);
        var (least, most) = specs.Support(setting);
        bool Suits(double value) => Design.Of(Version).With(new Move(setting, value).Change).Suits(Config.Specs);
        var variants = Config.Protocols.OfType<Variant>().Count(one => one.Base == Version.Base && one.Settings.ContainsKey(setting));
        var movesDevice = (specs[WalCapacityBytes] as RelativeSpec)?.BaseParameter == setting;
        return variants <= 1 && !movesDevice && specs[setting] is not AutoSpec && double.IsFinite(least) && Suits(least) && Suits(most);
    }

    /// <summary>These three decide whether a replay beats a copy. Each is changed tenfold, in the replay's favour.</summary>
    private IEnumerable<Move> FindDecisiveDefaults(List<ParameterDefinition> settings, CancellationToken stop)
    {
        Move? AdviseRetention(Design design)
        {
            var search = new LimitSearch(new(Config, design, Math.Min(Scenarios, _scenariosForDefaults), stop), settings);
            return search.Tighten(search.FindBestCase()).Find(move => move.Setting == RetentionBytes);
        }

        var usual = AdviseRetention(Design.Of(Version));
        foreach (var (setting, factor) in new Move[] { new(CatchupRate, 10), new(VolumeBytes, 10), new(RebuildRate, 0.1) })
        {
            var own = ConfigLock.Write(Config.Specs.For(Version)[setting], setting.Unit);
            var design = Design.Of(Version).With(Change.Tuning("", (setting, Scaled(setting.Default, factor))));
            if (own != ConfigLock.Write(setting.Default, setting.Unit) || !design.Suits(Config.Specs))
            {
                continue;
            }

            var advised = AdviseRetention(design);
            if (advised != usual)
            {
                yield return new(setting, factor);
            }
        }
    }

    private LimitStudy Read(BinaryReader reader) => this with
    {
        Limits = reader.ReadEach(at => LimitFinding.Read(reader, V2Limit.All[at])),
        Moves = Move.ReadAll(reader),
        Confirmed = StudyPoint.ReadAll(reader),
        Objection = LimitCost.Measures.ElementAtOrDefault(reader.ReadInt32()),
        Pick = Move.ReadAll(reader).FirstOrDefault(),
        DecisiveDefaults = Move.ReadAll(reader),
        Cure = reader.ReadBoolean() ? new(Move.ReadAll(reader), reader.ReadDouble(), reader.ReadDouble()) : null,
    };

    private void Write(BinaryWriter writer)
    {
        writer.Write(Scenarios);
        writer.WriteEach(Limits, found => found.Write(writer));
        Move.WriteAll(writer, Moves);
        StudyPoint.WriteAll(writer, Confirmed);
        writer.Write(LimitCost.Measures.IndexOf(Objection!));
        Move.WriteAll(writer, Pick is null ? [] : [Pick]);
        Move.WriteAll(writer, DecisiveDefaults);
        writer.Write(Cure is not null);
        if (Cure is not null)
        {
            Move.WriteAll(writer, Cure.Moves);
            writer.Write(Cure.WithMoves);
            writer.Write(Cure.WithStreaming);
        }
    }
}
