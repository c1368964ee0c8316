using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;
using static WalSweep.Sweep.Space.RecoveryParameters;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Advice;

/// <summary>
/// Finds what each of V2's limits does, and which value it should have. Every change that it advises has been simulated.
/// <para>
/// <see cref="Advise"/> lets a <see cref="LimitSearch"/> choose one set of changes, and confirms that set on other scenarios. Then
/// <see cref="Run"/> makes a <see cref="LimitFinding"/> for each limit, which shows why it should change or stay.
/// </para>
/// </summary>
/// <param name="Scenarios">How many an experiment usually takes.</param>
internal sealed record LimitStudy(int Scenarios)
{
    /// <summary>A study wants as many scenarios as its sweep, from the fewest to the usual number. A long sweep gets more.</summary>
    private const int _fewestScenarios = 2_000, _usualScenarios = 10_000, _mostScenarios = 200_000;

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

    /// <summary>The scenarios that it may use: the sweep's first. Like the version, it is not saved.</summary>
    internal SweepConfig Config { get; private init; } = null!;

    /// <summary>V2, or the version that the sweep has in its place.</summary>
    internal ProtocolVersion Version { get; private init; } = null!;

    /// <summary>A finding for each limit. Empty unless the version has V2's rules.</summary>
    public List<LimitFinding> Findings { get; init; } = [];

    /// <summary>The advice: one set of changes. It may include new hardware, with the limits that suit that.</summary>
    public List<SettingChange> SettingChanges { get; init; } = [];

    /// <summary>The best changes on the config's own hardware. The verdict on each limit comes from these.</summary>
    public List<SettingChange> OwnHardwareChanges { get; init; } = [];

    /// <summary>Their results on the held-out scenarios. Null if there was no search.</summary>
    public ExperimentResult? OnOwnHardware { get; init; }

    /// <summary>Null if there was no search.</summary>
    public Confirmation? Confirmed { get; init; }

    /// <summary>The effect of the advice; null without one.</summary>
    public ConfirmedEffect? Effect { get; init; }

    /// <summary>The effect of only streaming WAL during a copy; null unless that saves most stranded replicas.</summary>
    public ConfirmedEffect? StreamingEffect { get; init; }

    /// <summary>See <see cref="StrandingCure.Find"/>. Null unless even the best case strands replicas.</summary>
    public List<SettingChange>? Cure { get; init; }

    /// <summary>The config's defaults that change the advised retention if they are multiplied by these values.</summary>
    public List<SettingChange> DecisiveDefaults { get; init; } = [];

    /// <summary>Whether the cure or the advice saves replicas that are stranded now.</summary>
    internal bool RecoversMore => Cure?.Count > 0 || Confirmed?.SavesReplicas == true;

    internal bool AdvisesHardware => SettingChanges.Exists(change => change.Setting == WalCapacityBytes || change.Setting == CatchupRate);

    internal Design Recommended => Design.Of(FourChoices.MadeBy(Version, sweep: []));

    /// <summary>The versions on its charts: V1.5, V2 and the last of its successors. V1 never replays.</summary>
    internal List<ProtocolVersion> Replaying =>
    [
        .. Config.Shown.Intersect([ProtocolVersion.V15]), Version,
        .. Config.Shown.Where(one => one != Version && one.Rules is { JudgesByGain: true })
            .OrderBy(one => one == ProtocolVersion.V2Recommended).TakeLast(1),
    ];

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
        LimitStudy Simulate()
        {
            var eventsPerExperiment = WorkBudget.EventsFor(wanted) / _trialsPerScenario;
            var affordable = WorkBudget.ScenariosOf(sweep.With([version]).EndingAt(wanted), wanted, eventsPerExperiment, stop);
            return new LimitStudy(affordable).On(sweep, version).Run(saved, stop);
        }

        var usable = new LimitStudy(wanted).On(sweep, version).Config.Count;
        return saved.GetOrSimulate(new(Study.Limits, sweep, wanted, version) { Options = [usable] }, Simulate).On(sweep, version);
    }

    /// <summary>The change of a limit's setting, and then the other changes that go with it. Empty if the limit stays.</summary>
    public List<SettingChange> ChangesOf(LimitFinding finding)
    {
        // The rule that a copy must fit is moved by a larger device. If the advice has none, the cure may.
        var takesCure = Cure is not null && !SettingChanges.Exists(change => change.Setting == WalCapacityBytes);
        var withDevice = takesCure ? [.. Cure!.UnionBy(SettingChanges, change => change.Setting)] : SettingChanges;
        var settingChanges = finding.Limit == V2Limit.Grant ? withDevice : OwnHardwareChanges;
        var moveOfLimit = settingChanges.Find(change => change.Setting == finding.Limit.ChangedBy);
        return moveOfLimit is null ? [] : [moveOfLimit, .. settingChanges.Except([moveOfLimit])];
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

    private LimitStudy On(SweepConfig sweep, ProtocolVersion version) =>
        this with { Config = sweep.EndingAt(Math.Clamp(sweep.Count, Scenarios, _usablePerStudied * Scenarios)), Version = version };

    private LimitStudy Run(SavedTrials saved, CancellationToken stop)
    {
        var onWholeSample = Tuning.Of(Config, Design.Of(Version), Scenarios, saved, stop);
        var searchedLimits = V2Limit.All.Except([V2Limit.Grant, V2Limit.FullDevice]);
        List<ParameterDefinition> settings = [.. searchedLimits.Select(limit => limit.ChangedBy!).Where(CanAdvise)];
        List<SettingChange> lifts = [.. settings.Select(SettingChange.InBestCase).Where(onWholeSample.IsRaise)];

        // The search lifts all limits at once, which can make trials long. It then takes fewer scenarios.
        var trials = onWholeSample.AffordableWith(lifts);
        if (Version.Base != ProtocolVersion.V2)
        {
            return AdviseIfStranding(trials, settings);
        }

        var study = Advise(trials, settings);
        var forCurves = trials.OnFirst(Math.Max(_leastScenariosForCurves, Scenarios / _studiedPerScenarioOfCurve));
        var (decided, decidedInCurves) = (new DecidedScenarios(onWholeSample), new DecidedScenarios(forCurves));
        List<LimitFinding> findings = [];
        foreach (var limit in V2Limit.All)
        {
            saved.NoteProgress(Study.Limits, _progressOfAdvice + ((1 - _progressOfAdvice) * findings.Count / V2Limit.All.Count));
            var advised = study.OwnHardwareChanges.Find(change => change.Setting == limit.ChangedBy);
            var finding = decided.Compare(limit) with { SettingChange = advised };
            if (limit.Setting is not null && settings.Contains(limit.Setting) && study.NeedsCurve(finding, decidedInCurves, lifts))
            {
                finding = finding with { Curve = ValueCurve.Simulate(forCurves, limit, study.OwnHardwareChanges) };
            }

            findings.Add(finding);
        }

        return study with { Findings = findings, DecisiveDefaults = FindDecisiveDefaults(settings, saved, stop) };
    }

    /// <summary>Searches for values of the settings, and confirms them.</summary>
    private LimitStudy Advise(Tuning trials, List<ParameterDefinition> settings)
    {
        var search = new LimitSearch(trials, settings);
        var bestCase = search.FindBestCase();
        var proposed = search.Tighten(bestCase);

        // The search may have fitted its own scenarios, so other ones decide whether the changes are advised: all of them, or none.
        var confirming = trials.HeldOut();
        bool Pays(List<SettingChange> changes) => LimitCost.IsWorthChanging(confirming.Simulate([]), confirming.Simulate(changes));
        double StrandedWith(List<SettingChange> changes) => confirming.Simulate(changes)[Measure.NotRecovered];
        var ownChanges = Pays(proposed) ? proposed : [];

        // Hardware costs money, so it is advised only if the limits alone gain nothing, or leave many replicas stranded.
        var needsCure = StrandedWith(bestCase) > StrandingCure.AcceptedShare;
        var cure = needsCure ? StrandingCure.Find(trials.OnFirst(_scenariosForCure), ownChanges, bestCase) : [];
        var limitsSuffice = ownChanges.Count > 0 && StrandedWith(ownChanges) < _manyStrandedShare;
        var withHardware = cure.Count > 0 && !limitsSuffice ? WithHardwareOf(cure, trials, settings) : [];
        var settingChanges = Pays(withHardware) ? withHardware : ownChanges;

        var streamingHelps = needsCure && StrandingCure.Helps(StrandedWith([]), StrandedWith([FourChoices.Streaming]));
        ExperimentResult ResultOf(List<SettingChange> changes) => confirming.ForEffects().Simulate(changes);
        return this with
        {
            SettingChanges = settingChanges,
            OwnHardwareChanges = ownChanges,
            OnOwnHardware = ResultOf(ownChanges).AsPoint(),
            Cure = needsCure ? cure : null,
            Confirmed = new(ResultOf([]).AsPoint(), ResultOf(settingChanges).AsPoint(), confirming.Simulate(bestCase).AsPoint()),
            Effect = settingChanges.Count > 0 ? ConfirmedEffect.Of(ResultOf([]), ResultOf(settingChanges)) : null,
            StreamingEffect = streamingHelps ? ConfirmedEffect.Of(ResultOf([]), ResultOf([FourChoices.Streaming])) : null,
        };
    }

    /// <summary>A cure's hardware, and the limits that suit it.</summary>
    private static List<SettingChange> WithHardwareOf(List<SettingChange> cure, Tuning trials, List<ParameterDefinition> settings)
    {
        var hardware = cure.FindAll(change => !settings.Contains(change.Setting));
        var equipped = trials.OnFirst(_scenariosForCure).StartingFrom(hardware);
        var search = new LimitSearch(equipped, settings);
        var limits = search.Tighten(search.FindBestCase());
        return LimitCost.IsWorthChanging(equipped.Simulate([]), equipped.Simulate(limits)) ? [.. hardware, .. limits] : hardware;
    }

    /// <summary>A version other than V2 gets advice only to save its stranded replicas.</summary>
    private LimitStudy AdviseIfStranding(Tuning trials, List<ParameterDefinition> settings)
    {
        var now = trials.OnFirst(_leastScenariosForCurves).Simulate([]);
        if (now[Measure.NotRecovered] <= StrandingCure.AcceptedShare)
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
        bool Suits(double value) => Design.Of(Version).With(new SettingChange(setting, value).Change).Suits(Config.Specs);
        return !movesDevice && hasNumber && Suits(least) && Suits(most);
    }

    /// <summary>
    /// A number gets a curve if it should change, or if it decides enough scenarios. A limit that other limits or the hardware hide today
    /// gets one too, so its scenarios are also counted with those out of the way.
    /// </summary>
    private bool NeedsCurve(LimitFinding finding, DecidedScenarios decided, List<SettingChange> lifts)
    {
        var liftsExceptRetention = lifts.Where(lift => lift.Setting != RetentionBytes);
        List<SettingChange> uncovering = Cure is null ? [.. liftsExceptRetention, .. OwnHardwareChanges] : [.. Cure, .. lifts];
        var isReached = finding.SettingChange is not null || finding.With.Scenarios >= LeastDecided;
        return isReached || decided.Count(finding.Limit, uncovering) >= LeastDecided;
    }

    /// <summary>Repeats the search on a small sample, with one of the config's defaults changed at a time.</summary>
    private List<SettingChange> FindDecisiveDefaults(List<ParameterDefinition> settings, SavedTrials saved, CancellationToken stop)
    {
        SettingChange? AdviseRetention(Design design)
        {
            var trials = Tuning.Of(Config, design, Math.Min(Scenarios, _scenariosForDefaults), saved, stop);
            var search = new LimitSearch(trials, settings);
            var settingChanges = search.Tighten(search.FindBestCase());
            return settingChanges.Find(change => change.Setting == RetentionBytes);
        }

        // These three settings decide whether a replay beats a copy. Each is changed tenfold, in the replay's favour.
        SettingChange[] factors = [new(CatchupRate, 10), new(VolumeBytes, 10), new(RebuildRate, 0.1)];
        var usualRetention = new Lazy<SettingChange?>(() => AdviseRetention(Design.Of(Version)));
        List<SettingChange> decisive = [];
        foreach (var (setting, factor) in factors)
        {
            var design = Design.Of(Version).With(Change.Tuning("", (setting, SpecScaling.Times(setting.Default, factor, setting)!)));
            if (!HasDefault(setting) || !design.Suits(Config.Specs))
            {
                continue;
            }

            var retention = AdviseRetention(design);
            if (retention != usualRetention.Value)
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
}

/// <summary>The results on the held-out scenarios, which had no part in the search.</summary>
internal sealed record Confirmation(ExperimentResult Now, ExperimentResult Advised, ExperimentResult BestCase)
{
    internal bool SavesReplicas => Now.IsWorseThan(Advised, Measure.NotRecovered);
}
