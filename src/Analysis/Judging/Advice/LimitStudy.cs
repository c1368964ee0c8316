using WalSweep.Analysis.Deciding;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Advice;

/// <summary>The sample on which V2's limits are studied, the values that the answer advises, and the retention's curve.</summary>
/// <param name="Scenarios">How many an experiment usually takes.</param>
internal sealed record LimitStudy(int Scenarios)
{
    /// <summary>A study wants as many scenarios as its sweep, from the fewest to the usual number. A long sweep gets more.</summary>
    private const int _fewestScenarios = 2_000, _usualScenarios = 10_000, _mostScenarios = 200_000;

    /// <summary>A long sweep gets one studied scenario for this many of its own.</summary>
    private const int _sweptPerStudied = 200;

    /// <summary>The chase picks its scenarios from up to this many times the <see cref="Scenarios"/>.</summary>
    private const long _usablePerStudied = 5;

    /// <summary>The smaller sample of a curve.</summary>
    private const int _leastScenariosForCurves = 5_000;

    /// <summary>In a long study, a curve gets one scenario for this many of the study's.</summary>
    private const int _studiedPerScenarioOfCurve = 4;

    /// <summary>About how many trials the study and its charts take for each of the <see cref="Scenarios"/>.</summary>
    private const int _trialsPerScenario = 30;

    /// <summary>The scenarios that it may use: the sweep's first. Like the version, it is not saved.</summary>
    internal SweepConfig Config { get; private init; } = null!;

    /// <summary>V2, or the version that the sweep has in its place.</summary>
    internal ProtocolVersion Version { get; private init; } = null!;

    internal bool HasLimits => Version.Base == ProtocolVersion.V2;

    /// <summary>Null if the retention may not vary.</summary>
    public ValueCurve? Retention { get; init; }

    /// <summary>The values of the answer's best row that needs no new hardware. Empty if it has none.</summary>
    public List<SettingChange> SettingChanges { get; init; } = [];

    public static long TrialsFor(SweepConfig sweep) => (long)_trialsPerScenario * ScenariosWanted(sweep);

    /// <summary>Runs a sweep's study, unless it is saved. Null if another program defines the version.</summary>
    public static LimitStudy? For(SweepConfig sweep, SavedTrials saved, CancellationToken stop)
    {
        var version = DecidingStudy.AdvisedIn(sweep);
        if (version.Rules is null)
        {
            return null;
        }

        var wanted = ScenariosWanted(sweep);
        LimitStudy Simulate()
        {
            var eventsPerExperiment = WorkBudget.EventsFor(wanted) / _trialsPerScenario;
            var affordable = WorkBudget.ScenariosOf(sweep.With([version]).EndingAt(wanted), wanted, eventsPerExperiment, stop);
            var study = new LimitStudy(affordable).On(sweep, version);
            return study.HasLimits ? study.Run(AdvisedValues(sweep, version, saved, stop), saved, stop) : study;
        }

        var usable = new LimitStudy(wanted).On(sweep, version).Config.Count;
        var key = new SavedKey(Study.Limits, sweep, wanted, version) { Options = [usable, sweep.Count] };
        return saved.GetOrSimulate(key, Simulate).On(sweep, version);
    }

    /// <summary>The advised changes of a limit, or of the limits in a group.</summary>
    public List<SettingChange> ChangesOf(V2Limit limit) =>
        limit == V2Limit.FullDevice ? [] : SettingChanges.FindAll(change => limit.Lift.Settings.ContainsKey(change.Setting));

    private static List<SettingChange> AdvisedValues(SweepConfig sweep, ProtocolVersion version, SavedTrials saved, CancellationToken stop)
    {
        var best = DecidingStudy.BestOf(new DecidingStudy(sweep, saved, stop).RowsOf(version), RowRole.Settings);
        var hasValues = best is not null && best.Changes.TrueForAll(change => change.Spec is ConstantSpec);
        return hasValues ? best!.Changes.ConvertAll(change => new SettingChange(change.Parameter!, change.Number)) : [];
    }

    private static int ScenariosWanted(SweepConfig sweep)
    {
        var most = Math.Clamp(sweep.Count / _sweptPerStudied, _usualScenarios, _mostScenarios);
        return (int)Math.Clamp(sweep.Count, _fewestScenarios, most);
    }

    private LimitStudy On(SweepConfig sweep, ProtocolVersion version) =>
        this with { Config = sweep.EndingAt(Math.Clamp(sweep.Count, Scenarios, _usablePerStudied * Scenarios)), Version = version };

    private LimitStudy Run(List<SettingChange> changes, SavedTrials saved, CancellationToken stop)
    {
        var study = this with { SettingChanges = changes };
        if (!CanVary(RetentionBytes))
        {
            return study;
        }

        // The advice may lift limits, which can make trials long. The curve then takes fewer scenarios.
        var trials = Tuning.Of(Config, Design.Of(Version), Scenarios, saved, stop).AffordableWith(changes);
        var forCurve = trials.OnFirst(Math.Max(_leastScenariosForCurves, Scenarios / _studiedPerScenarioOfCurve));
        return study with { Retention = ValueCurve.Simulate(forCurve, changes) };
    }

    /// <summary>Whether a setting can get a curve.</summary>
    private bool CanVary(ParameterDefinition setting)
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
}
