using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Advice;

/// <summary>
/// Avoids repeating trials in a study of limits. Under V2's rules, a trial that does not meet a limit is the same with any higher one. So a
/// design with raised limits takes the trials of the design without them, and repeats only those that met one. Several threads may use it.
/// </summary>
/// <param name="config">The sweep.</param>
/// <param name="configured">The design whose limits are raised.</param>
/// <param name="shared">The report's trials, which include the configured design's.</param>
/// <param name="stop">Cancels the trials.</param>
internal sealed class RaisedLimits(SweepConfig config, Design configured, SharedTrials shared, CancellationToken stop)
{
    /// <summary>Enough for the usual sample under the ten or so retentions that a study tries.</summary>
    private const int _mostOwnBytes = 48 << 20;

    private readonly SpaceSpecs _specs = config.Specs.With(configured.Settings);

    /// <summary>The trials of changed designs, such as those with another retention. No other study needs them.</summary>
    private readonly SharedTrials _own = new() { MostKept = SharedTrials.RoomIn(_mostOwnBytes) };

    /// <summary>The design's trials on the sweep's first scenarios, in order.</summary>
    public IEnumerable<FinishedTrial> First(int count, Design design)
    {
        // Other rules can use a limit without meeting it. For example, V2.2 slows writes so that a copy fits its reservation.
        if (design.Rules != ProtocolVersion.V2.Rules)
        {
            return shared.First(count, config, design.AsVariant(), stop);
        }

        List<V2Limit> raised = [.. V2Limit.All.Where(limit => IsRaised(limit, design))];
        var trials = KeptTrialsOf(WithConfiguredLimits(design, raised), count);
        return raised.Count == 0 ? trials : RepeatWhereMet(trials, raised, design);
    }

    /// <summary>
    /// Whether raising a limit changes only the trials that met it. A higher retention keeps more WAL in every trial, and two limits are
    /// rules without a number of their own. A limit can also move a setting that is a multiple of it.
    /// </summary>
    private bool MattersOnlyIfMet(V2Limit limit)
    {
        if (limit == V2Limit.Retention || limit == V2Limit.Grant || limit == V2Limit.FullDevice)
        {
            return false;
        }

        var multiples = ParameterSpace.All.Select(parameter => _specs[parameter]).OfType<RelativeSpec>();
        return multiples.All(multiple => multiple.BaseParameter != limit.ChangedBy);
    }

    /// <summary>Whether the design sets a limit that is at least the configured one in every scenario.</summary>
    private bool IsRaised(V2Limit limit, Design design)
    {
        var setting = limit.ChangedBy;
        if (setting is null || design.Settings.GetValueOrDefault(setting) is not ConstantSpec own)
        {
            return false;
        }

        var followsOtherSettings = _specs[setting] is AutoSpec or RelativeSpec;
        return !followsOtherSettings && own.Value >= _specs.Support(setting).Max && MattersOnlyIfMet(limit);
    }

    private Design WithConfiguredLimits(Design design, List<V2Limit> limits)
    {
        var settings = limits.ConvertAll(limit => limit.ChangedBy!);
        var ofConfigured = configured.Settings.Where(setting => settings.Contains(setting.Key));
        return design with { Settings = design.Settings.RemoveRange(settings).SetItems(ofConfigured) };
    }

    private IEnumerable<FinishedTrial> KeptTrialsOf(Design design, int count)
    {
        var version = design.AsVariant();
        if (design == configured)
        {
            return shared.First(count, config, version, stop);
        }

        // SharedTrials keeps a design only if the config lists it.
        return _own.First(count, config.With([version]), version, stop);
    }

    private IEnumerable<FinishedTrial> RepeatWhereMet(IEnumerable<FinishedTrial> trials, List<V2Limit> raised, Design design)
    {
        var causes = V2Limit.CausesOf(raised);
        var withRaised = new VersionTrials(config, design.AsVariant(), stop);
        var scenario = 0;
        foreach (var trial in trials)
        {
            var isMet = (trial.CausesSeen & causes) != 0;
            yield return isMet ? withRaised.Finish(scenario) : trial;
            scenario++;
        }
    }
}
