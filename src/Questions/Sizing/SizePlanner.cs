using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Studies;

namespace WalSweep.Questions.Sizing;

/// <summary>A size for a share of the outages, the settings that it needs, and a simulation of them all together.</summary>
/// <param name="Curve">What each outage needs.</param>
/// <param name="Share">The target. If no size reaches it, the same share of the outages that WAL can help.</param>
/// <param name="Mode">The durability mode that replaces the config's; null if that stays.</param>
/// <param name="Settings">In config syntax. Empty if today's are enough.</param>
/// <param name="Result">The simulation.</param>
/// <param name="Harm">What gets clearly worse, so that the plan is not advised; null if nothing does.</param>
internal sealed record SizePlan(
    RetentionCurve Curve, double Share, Durability? Mode, List<(string Name, string Value)> Settings, ExperimentResult Result,
    Measure? Harm)
{
    /// <summary>The limits that it removes, because no size is enough with them.</summary>
    public List<SettingChange> Lifts { get; init; } = [];

    /// <summary>Only the user can decide to risk acknowledged writes.</summary>
    public bool IsAdvised => Harm is null && Settings.Count > 0 && Mode != Durability.BestEffort;
}

/// <summary>Finds what to set in a config so that one version catches up.</summary>
internal sealed class SizePlanner
{
    /// <summary>A search simulates many values, so it takes fewer scenarios than the row that it then shows.</summary>
    private const int _searchedScenarios = 4_096, _probedScenarios = 2_048;
    private const int _replicasForQuorum = 2;

    /// <summary>A limit is named if it ends the catch-ups of more than this share of the outages.</summary>
    private const double _leastBlockedShare = 0.005;

    /// <summary>The device comes last, because longer time limits keep more WAL on it.</summary>
    private static readonly ParameterDefinition[] _limits =
        [VolumeParameters.RetentionTime, RecoveryParameters.ReservationTtl, VolumeParameters.WalCapacityBytes];

    /// <summary>The table counts stalls of over a minute. A device that is slightly too small causes shorter ones.</summary>
    private static readonly Measure _anyStall = Measure.Share("any_stall", "writes blocked", TrialValues.BlockedS.Exceeds(1));

    private readonly double _target;
    private readonly bool _isDecimal;
    private readonly CancellationToken _stop;

    public SizePlanner(SweepConfig config, RetentionCurve curve, double target, bool isDecimal, CancellationToken stop)
    {
        (Curve, _target, _isDecimal, _stop) = (curve, target, isDecimal, stop);

        // A variant's own settings would override those of a plan.
        var own = config.With([curve.Version.Base]).With(config.Specs.For(curve.Version), config.Durability);
        Today = Simulate(own, curve.Sizes.Count);
        StallsWrites = curve.MostShare > 0 && Stalls(own);
        SizePlan?[] plans = StallsWrites
            ? [Cure(own, Durability.SyncQuorum), Cure(own, Durability.BestEffort)]
            : [Plan(own, curve, mode: null, []), curve.MostShare < target ? Unblock(own) : null];
        Plans = [.. plans.OfType<SizePlan>()];
    }

    /// <summary>For the config as it is.</summary>
    public RetentionCurve Curve { get; }

    public ExperimentResult Today { get; }

    /// <summary>Whether the durability mode stalls writes in most outages. No backlog builds up then, and any size looks enough.</summary>
    public bool StallsWrites { get; }

    public List<SizePlan> Plans { get; }

    /// <summary>The WAL is what a plan spends, so it gets no mark.</summary>
    public bool IsWorseThanToday(ExperimentResult result, Measure measure) =>
        measure != Measure.PeakWal && result.Against(Today, measure).MayBeWorse;

    private static SweepConfig With(SweepConfig config, ParameterDefinition setting, ParameterSpec value) =>
        config.With(config.Specs.With(setting, value), config.Durability);

    private static SettingSearch Search(SweepConfig config, ParameterDefinition limit) => new(config, config.Protocols[0], limit);

    private static bool IsValid(SweepConfig config) => SpaceRules.Check(config.Specs).Count == 0;

    private static SweepConfig Lifted(SweepConfig config) =>
        _limits.Aggregate(config, (lifted, limit) => With(lifted, limit, Search(lifted, limit).Values[^1].Spec));

    /// <summary>A full device stalls writes under every mode, and would hide that the mode does so too.</summary>
    private bool Stalls(SweepConfig config) => WriteStops.Find(Lifted(config), new(_stop)) is not null;

    /// <summary>Null if writes stall under that mode too.</summary>
    private SizePlan? Cure(SweepConfig config, Durability mode)
    {
        List<(string, string)> settings = config.Durability.Modes.SequenceEqual([mode]) ? [] : [(ConfigKeys.Durability, Spelling.Of(mode))];
        var cured = config.With(config.Specs, new(mode));
        if (mode == Durability.SyncQuorum && config.Specs.Support(VolumeParameters.Replicas).Min < _replicasForQuorum)
        {
            cured = With(cured, VolumeParameters.Replicas, new ConstantSpec(_replicasForQuorum));
            settings.Add((VolumeParameters.Replicas.Key, $"{_replicasForQuorum}"));
        }

        var isCured = IsValid(cured) && !Stalls(cured);
        return isCured ? Plan(cured, SizingStudy.OfConfig(cured, Curve.Sizes.Count, _stop)[0], mode, settings) : null;
    }

    /// <summary>The plan without the budgets that end catch-ups at any size. Null if none does.</summary>
    private SizePlan? Unblock(SweepConfig config)
    {
        var list = new ChangeList(config, config.Protocols[0]);
        RetentionCurve CurveWith(List<SettingChange> lifts, int scenarios) => SizingStudy.OfConfig(list.With(lifts), scenarios, _stop)[0];

        var budgets = list.Lifts.FindAll(lift => !_limits.Contains(lift.Setting));
        var mostShare = CurveWith(budgets, _probedScenarios).MostShare;
        bool FallsShort(List<SettingChange> lifts) => CurveWith(lifts, _probedScenarios).MostShare < mostShare - _leastBlockedShare;
        if (!FallsShort([]))
        {
            return null;
        }

        var needed = NeededChanges.Among(budgets, (_, others) => FallsShort(others));
        var settings = needed.ConvertAll(lift => (lift.Key, lift.Text));
        var plan = Plan(list.With(needed), CurveWith(needed, Curve.Sizes.Count), mode: null, settings);
        return plan is null ? null : plan with { Lifts = needed };
    }

    /// <summary>Lifts every limit, and then gives each its own value back, or else the smallest that does as well.</summary>
    private SizePlan? Plan(SweepConfig config, RetentionCurve curve, Durability? mode, List<(string, string)> settings)
    {
        var share = curve.MostShare >= _target ? _target : Math.Floor(100 * _target * curve.MostShare) / 100;
        if (share == 0)
        {
            return null;
        }

        var bytes = SizeText.RoundedUpBytes(curve.SizeFor(share), _isDecimal);
        var (sized, device) = (curve.SizesDevice ? VolumeParameters.WalCapacityBytes : VolumeParameters.RetentionBytes, _limits[^1]);
        var planned = Lifted(config);
        var justEnough = With(planned, sized, new ConstantSpec(Math.Max(bytes, sized.Min)));
        if (!IsValid(justEnough))
        {
            return null;
        }

        var doesAsWell = TestAgainst(justEnough, curve.SizesDevice ? planned : justEnough);
        bool OwnIsEnough(ParameterDefinition setting)
        {
            // A rule gives each scenario its own size, so it may be enough although some get less.
            var (leastBytes, mostBytes) = config.Specs.Support(setting);
            var ownBytes = config.Specs[setting] is AutoSpec ? mostBytes : leastBytes;
            var isTooSmall = (setting == sized || setting == device) && ownBytes < curve.SizeFor(share);
            return !isTooSmall && doesAsWell(With(planned, setting, config.Specs[setting]));
        }

        if (!curve.SizesDevice && !OwnIsEnough(sized))
        {
            planned = justEnough;
            settings.Add((sized.Key, SizeText.InConfig(bytes)));
        }

        foreach (var limit in _limits)
        {
            var leastValue = limit == device ? bytes : 0;
            bool IsEnough(SettingChange value) => value.Number >= leastValue && doesAsWell(With(planned, limit, value.Spec));
            var search = Search(planned, limit);
            var raised = OwnIsEnough(limit) ? null : search.Smallest(IsEnough) ?? search.Values[^1];
            planned = With(planned, limit, raised?.Spec ?? config.Specs[limit]);
            settings.AddRange(raised is null ? [] : [(limit.Key, raised.Text)]);
        }

        var result = settings.Count == 0 ? Today : Simulate(planned, curve.Sizes.Count);
        return new(curve, share, mode, settings, result, HarmOf(result));
    }

    /// <summary>As in the advice of <c>run</c>, a slower recovery is a fair cost only for a severe harm.</summary>
    private Measure? HarmOf(ExperimentResult result)
    {
        Measure[] harms = StallsWrites ? RowRules.SevereHarms : [.. RowRules.SevereHarms, RowRules.Time];
        return Array.Find(harms, harm => RowRules.DoesHarm(result, Today, harm));
    }

    /// <summary>
    /// Whether a config catches up as often as the size alone does, and recovers and keeps writing as with an ample device. Outages that
    /// end in a rebuild anyway may stall writes, but no more often than today. Otherwise the rarest one would decide the device.
    /// </summary>
    private Predicate<SweepConfig> TestAgainst(SweepConfig justEnough, SweepConfig ample)
    {
        var rebuilt = Simulate(justEnough, _searchedScenarios)[Measure.NoRebuild];
        var best = Simulate(ample, _searchedScenarios);
        var stalled = Math.Max(best[_anyStall], Math.Min(rebuilt, Today[Measure.WriteStall]));
        bool IsAsGood(ExperimentResult result) =>
            result[Measure.NoRebuild] <= rebuilt && result[Measure.NotRecovered] <= best[Measure.NotRecovered]
            && result[_anyStall] <= stalled;
        return config => IsValid(config) && IsAsGood(Simulate(config, _searchedScenarios));
    }

    private ExperimentResult Simulate(SweepConfig config, int scenarios) => new Lab(_stop)
        .SimulateAll([new(config.Protocols[0], new(config, scenarios), [.. Measure.OfAnswer, _anyStall])])[0];
}
