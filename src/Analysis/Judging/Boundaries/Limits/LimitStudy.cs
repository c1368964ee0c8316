using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;
using static WalSweep.Sweep.Space.RecoveryParameters;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Boundaries;

/// <summary>
/// Finds what each of V2's limits does, and which value it should have. Every change that it advises has been simulated.
/// <para>
/// <see cref="Advise"/> lets a <see cref="LimitSearch"/> choose one set of changes, and confirms that set on other scenarios. Then
/// <see cref="Run"/> makes a <see cref="LimitFinding"/> for each limit, which shows why it should change or stay.
/// </para>
/// </summary>
/// <param name="Config">The scenarios that it may use: the sweep's first.</param>
/// <param name="Version">V2, or the version that the sweep has in its place.</param>
/// <param name="Scenarios">How many of them an experiment usually takes.</param>
internal sealed record LimitStudy(SweepConfig Config, ProtocolVersion Version, int Scenarios)
{
    private const string _name = "V2's limits";

    /// <summary>A study wants as many scenarios as its sweep, from the fewest to the usual number. A long sweep gets more.</summary>
    private const int _fewestScenarios = 2_000, _usualScenarios = 20_000, _mostScenarios = 200_000;

    /// <summary>A long sweep gets one studied scenario for this many of its own.</summary>
    private const int _sweptPerStudied = 200;

    /// <summary>The charts of ratios pick their scenarios from up to this many times the <see cref="Scenarios"/>.</summary>
    private const long _usablePerStudied = 5;

    /// <summary>The smaller samples of the experiments that follow the search.</summary>
    private const int _scenariosForDefaults = 500, _scenariosForCure = 2_000, _leastScenariosForCurves = 5_000;

    /// <summary>In a long study, a curve gets one scenario for this many of the study's.</summary>
    private const int _studiedPerScenarioOfCurve = 4;

    /// <summary>How much of the progress shown is done once the advice is found.</summary>
    private const double _progressOfAdvice = 0.5;

    /// <summary>About how many trials the study and its charts take for each of the <see cref="Scenarios"/>.</summary>
    private const int _trialsPerScenario = 30;

    private const double _manyStrandedShare = 0.05;

    /// <summary>A number gets a curve if it decides this many scenarios.</summary>
    internal const int LeastDecided = 5;

    /// <summary>A finding for each limit. Empty unless the version has V2's rules.</summary>
    public List<LimitFinding> Findings { get; private init; } = [];

    /// <summary>The advice: one set of changes.</summary>
    public List<Move> Moves { get; private init; } = [];

    /// <summary>Now, as advised and in the best case, on scenarios that had no part in the search. Empty if there was no search.</summary>
    public List<StudyPoint> Confirmed { get; private init; } = [];

    /// <summary>What the answer can recommend.</summary>
    public Remedies Remedies { get; private init; } = new([]);

    /// <summary>The best of the retentions that the config compares. Null if the advice is already one of them.</summary>
    public Move? Pick { get; private init; }

    /// <summary>Null unless even the best case strands replicas.</summary>
    public StrandingCure? Cure { get; private init; }

    /// <summary>The config's defaults that change the advised retention if they are multiplied by these values.</summary>
    public List<Move> DecisiveDefaults { get; private init; } = [];

    /// <summary>Whether the cure or the advice saves replicas that are stranded now.</summary>
    public bool RecoversMore
    {
        get
        {
            if (Cure is not null && Cure.Moves.Count > 0)
            {
                return true;
            }

            return Confirmed is [var now, var advised, _] && now.IsWorseThan(advised, Measure.NotRecovered);
        }
    }

    public static long TrialsFor(SweepConfig sweep) => (long)_trialsPerScenario * ScenariosWanted(sweep);

    /// <summary>Runs a sweep's study, unless it is saved. Null if another program defines the version.</summary>
    public static LimitStudy? For(SweepConfig sweep, SavedTrials saved, CancellationToken stop)
    {
        var version = VersionToStudy(sweep);
        if (version.Rules is null)
        {
            return null;
        }

        var wanted = ScenariosWanted(sweep);
        SavedStudy Simulate()
        {
            // The budget is for the usual number of scenarios, and grows with a longer study.
            var eventsPerExperiment = WorkBudget.Events * Math.Max(wanted, _usualScenarios) / _usualScenarios / _trialsPerScenario;
            var affordable = WorkBudget.ScenariosOf(sweep.With([version]).EndingAt(wanted), wanted, eventsPerExperiment, stop);
            var study = Begin(sweep, version, affordable).Run(saved, stop);
            return new(affordable, study.Findings, study.Moves, study.Confirmed, study.Remedies, study.Pick, study.Cure,
                study.DecisiveDefaults);
        }

        var usable = Begin(sweep, version, wanted).Config.Count;
        var found = saved.GetOrSimulate(_name, sweep, $"{wanted} {usable}", Simulate);
        return Begin(sweep, version, found.Scenarios) with
        {
            Findings = found.Findings,
            Moves = found.Moves,
            Confirmed = found.Confirmed,
            Remedies = found.Remedies,
            Pick = found.Pick,
            Cure = found.Cure,
            DecisiveDefaults = found.DecisiveDefaults,
        };
    }

    /// <summary>The change of a limit's setting, and then the other changes that go with it. Empty if the limit stays.</summary>
    public List<Move> MovesOf(LimitFinding finding)
    {
        // The rule that a copy must fit is moved by a larger device, which only the cure can contain.
        var moves = Moves;
        if (finding.Limit == V2Limit.Grant && Cure is not null)
        {
            moves = [.. Cure.Moves.UnionBy(Moves, move => move.Setting)];
        }

        var moveOfLimit = moves.Find(move => move.Setting == finding.Limit.MovedBy);
        return moveOfLimit is null ? [] : [moveOfLimit, .. moves.Except([moveOfLimit])];
    }

    /// <summary>The effect of values that were chosen elsewhere; null without a clear gain, or if they fill a WAL device.</summary>
    public ConfirmedEffect? Confirm(List<Move> moves, SharedTrials shared, CancellationToken stop)
    {
        var confirming = new LimitTrials(Config, Design.Of(Version), Scenarios, shared, stop).OnOtherScenarios().ForEffects();
        var (now, changed) = (confirming.Simulate([]), confirming.Simulate(moves));
        return LimitCost.IsWorthChanging(now, changed) && !confirming.FillsDevice(moves) ? ConfirmedEffect.Of(now, changed) : null;
    }

    /// <summary>V2 itself, or else its first variant, or else the version that the sweep compares the others with.</summary>
    private static ProtocolVersion VersionToStudy(SweepConfig sweep)
    {
        var likeV2 = sweep.Protocols.Where(version => version.Base == ProtocolVersion.V2);
        return likeV2.MinBy(version => version.IsVariant) ?? sweep.Protocols[ProtocolPair.ReferenceOf(sweep.Protocols)];
    }

    private static int ScenariosWanted(SweepConfig sweep)
    {
        var most = Math.Clamp(sweep.Count / _sweptPerStudied, _usualScenarios, _mostScenarios);
        return (int)Math.Clamp(sweep.Count, _fewestScenarios, most);
    }

    /// <summary>A study without results.</summary>
    private static LimitStudy Begin(SweepConfig sweep, ProtocolVersion version, int scenarios)
    {
        var usable = Math.Clamp(sweep.Count, scenarios, _usablePerStudied * scenarios);
        return new(sweep.EndingAt(usable), version, scenarios);
    }

    private static ParameterSpec Scaled(ParameterSpec spec, double factor)
    {
        if (spec is RelativeSpec multiple)
        {
            return new RelativeSpec(multiple.BaseParameter, Scaled(multiple.Ratio, factor));
        }

        return new ConstantSpec(((ConstantSpec)spec).Value * factor);
    }

    private LimitStudy Run(SavedTrials saved, CancellationToken stop)
    {
        var onWholeSample = new LimitTrials(Config, Design.Of(Version), Scenarios, saved.Shared, stop);
        var searchedLimits = V2Limit.All.Except([V2Limit.Grant, V2Limit.FullDevice]);
        List<ParameterDefinition> settings = [.. searchedLimits.Select(limit => limit.MovedBy!).Where(CanAdvise)];
        List<Move> lifts = [.. settings.Select(Move.InBestCase).Where(onWholeSample.IsRaise)];

        // The search lifts all limits at once, which can make trials long. It then takes fewer scenarios.
        var trials = onWholeSample.AffordableWith(lifts);
        if (Version.Base != ProtocolVersion.V2)
        {
            return AdviseIfStranding(trials, settings);
        }

        var study = Advise(trials, settings);
        var forCurves = trials.OnFirst(Math.Max(_leastScenariosForCurves, Scenarios / _studiedPerScenarioOfCurve));
        List<LimitFinding> findings = [];
        foreach (var limit in V2Limit.All)
        {
            saved.NoteProgress(_name, _progressOfAdvice + ((1 - _progressOfAdvice) * findings.Count / V2Limit.All.Count));
            var advisedMove = study.Moves.Find(move => move.Setting == limit.MovedBy);
            var finding = onWholeSample.CompareWithLifted(limit) with { Move = advisedMove };
            if (limit.Setting is not null && settings.Contains(limit.Setting))
            {
                finding = study.WithCurveIfReached(finding, forCurves, lifts);
            }

            findings.Add(finding);
        }

        return study with { Findings = findings, DecisiveDefaults = FindDecisiveDefaults(settings, saved.Shared, stop) };
    }

    /// <summary>Searches for values of the settings, and confirms them. Adds the cure and the pick where they apply.</summary>
    private LimitStudy Advise(LimitTrials trials, List<ParameterDefinition> settings)
    {
        var search = new LimitSearch(trials, settings);
        var bestCase = search.FindBestCase();
        var proposed = search.Tighten(bestCase);

        // The search may have fitted its own scenarios, so other ones decide whether the changes are advised: all of them, or none.
        var confirming = trials.OnOtherScenarios();
        var asConfigured = confirming.Simulate([]);
        var moves = LimitCost.IsWorthChanging(asConfigured, confirming.Simulate(proposed)) ? proposed : [];

        var now = StudyPoint.FromSample(asConfigured);
        var advised = StudyPoint.FromSample(confirming.Simulate(moves));
        var best = StudyPoint.FromSample(confirming.Simulate(bestCase));
        var study = this with { Moves = moves, Confirmed = [now, advised, best] };
        if (best[Measure.NotRecovered] > StrandingCure.AcceptedShare)
        {
            study = study with { Cure = StrandingCure.Find(trials.OnFirst(_scenariosForCure), moves, bestCase) };
        }

        var listedSizes = settings.Contains(RetentionBytes) ? V2Limit.ChoicesOf(RetentionBytes, trials.Specs) : [];
        var advisesListedSize = listedSizes.Any(size => moves.Contains(new(RetentionBytes, size)));
        var canRetentionMatter = RetainedWal.FollowsSetting(Version) && now[Measure.NotRecovered] < 1;
        if (listedSizes.Count > 1 && !advisesListedSize && canRetentionMatter)
        {
            study = study with { Pick = search.PickRetention(listedSizes) };
        }

        return study with { Remedies = Remedies.Confirm(study, confirming, study.WithCureIfNeeded(trials, settings)) };
    }

    /// <summary>
    /// The cure's hardware, and the limits that suit it. Hardware costs money, so this is empty unless the limits alone gain nothing, or
    /// leave many replicas stranded.
    /// </summary>
    private List<Move> WithCureIfNeeded(LimitTrials trials, List<ParameterDefinition> settings)
    {
        var limitsSuffice = Moves.Count > 0 && Confirmed[1][Measure.NotRecovered] < _manyStrandedShare;
        if (Cure is not { Moves.Count: > 0 } || limitsSuffice)
        {
            return [];
        }

        var hardware = Cure.Moves.FindAll(move => !settings.Contains(move.Setting));
        var equipped = trials.OnFirst(_scenariosForCure).StartingFrom(hardware);
        var search = new LimitSearch(equipped, settings);
        var limits = search.Tighten(search.FindBestCase());
        return LimitCost.IsWorthChanging(equipped.Simulate([]), equipped.Simulate(limits)) ? [.. hardware, .. limits] : hardware;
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

    /// <summary>Whether the search may change a setting.</summary>
    private bool CanAdvise(ParameterDefinition setting)
    {
        // If the config's variants differ in a setting, the verdict on the versions chooses its value.
        var variants = Config.Protocols.OfType<Variant>();
        if (variants.Count(variant => variant.Base == Version.Base && variant.Settings.ContainsKey(setting)) > 1)
        {
            return false;
        }

        var specs = Config.Specs.For(Version);
        var (least, most) = specs.Support(setting);
        var movesDevice = specs[WalCapacityBytes] is RelativeSpec device && device.BaseParameter == setting;
        var hasNumber = specs[setting] is not AutoSpec && double.IsFinite(least);
        bool Suits(double value) => Design.Of(Version).With(new Move(setting, value).Change).Suits(Config.Specs);
        return !movesDevice && hasNumber && Suits(least) && Suits(most);
    }

    /// <summary>
    /// A number gets a curve if it should change, or if it decides enough scenarios. A limit that other limits or the hardware hide today
    /// gets one too, so its scenarios are also counted with those out of the way.
    /// </summary>
    private LimitFinding WithCurveIfReached(LimitFinding finding, LimitTrials trials, List<Move> lifts)
    {
        var liftsExceptRetention = lifts.Where(lift => lift.Setting != RetentionBytes);
        List<Move> uncovering = Cure is null ? [.. liftsExceptRetention, .. Moves] : [.. Cure.Moves, .. lifts];
        var decidedOnceUncovered = trials.CountDecided(finding.Limit, uncovering);
        var decided = Math.Max(finding.With.Scenarios, decidedOnceUncovered);
        if (finding.Move is null && decided < LeastDecided)
        {
            return finding;
        }

        return finding with { Curve = ValueCurve.Simulate(trials, finding.Limit, Moves) };
    }

    /// <summary>Repeats the search on a small sample, with one of the config's defaults changed at a time.</summary>
    private List<Move> FindDecisiveDefaults(List<ParameterDefinition> settings, SharedTrials shared, CancellationToken stop)
    {
        Move? AdviseRetention(Design design)
        {
            var trials = new LimitTrials(Config, design, Math.Min(Scenarios, _scenariosForDefaults), shared, stop);
            var search = new LimitSearch(trials, settings);
            var moves = search.Tighten(search.FindBestCase());
            return moves.Find(move => move.Setting == RetentionBytes);
        }

        // These three settings decide whether a replay beats a copy. Each is changed tenfold, in the replay's favour.
        Move[] factors = [new(CatchupRate, 10), new(VolumeBytes, 10), new(RebuildRate, 0.1)];
        var usualRetention = AdviseRetention(Design.Of(Version));
        List<Move> decisive = [];
        foreach (var (setting, factor) in factors)
        {
            var design = Design.Of(Version).With(Change.Tuning("", (setting, Scaled(setting.Default, factor))));
            if (!HasDefault(setting) || !design.Suits(Config.Specs))
            {
                continue;
            }

            var retention = AdviseRetention(design);
            if (retention != usualRetention)
            {
                decisive.Add(new(setting, factor));
            }
        }

        return decisive;
    }

    private bool HasDefault(ParameterDefinition setting)
    {
        var configured = Config.Specs.For(Version)[setting];
        return ConfigLock.Write(configured, setting.Unit) == ConfigLock.Write(setting.Default, setting.Unit);
    }

    /// <summary>A study without its config and version.</summary>
    internal sealed record SavedStudy(
        int Scenarios, List<LimitFinding> Findings, List<Move> Moves, List<StudyPoint> Confirmed, Remedies Remedies, Move? Pick,
        StrandingCure? Cure, List<Move> DecisiveDefaults);
}
