using System.Text.Json.Serialization.Metadata;
using WalSweep.Analysis.Experiments;

namespace WalSweep.Analysis.Studies;

/// <summary>Traces the map of right and wrong choices, and counts the wrong ones in the sweep's own scenarios.</summary>
internal sealed record RightChoiceStudy(SweepConfig Sweep, AdvisedLimits Limits) : IStudy<RightChoice?>
{
    public RightChoice? Run(Lab lab)
    {
        var map = RightChoice.Of(Sweep, Limits.Version, Limits.SettingChanges, lab);
        if (map is null || !Limits.HasLimits)
        {
            return map;
        }

        // A config can tie other settings to the limits in a way that forbids lifting them.
        var recommended = RecommendedChanges.MadeBy(Limits.Version, sweep: []);
        var canForce = ReplayOrCopy.ForcedReplay(Design.Of(recommended)).Suits(Sweep.Specs);
        return canForce ? map with { NeedlessShare = lab.Get(new NeedlessRebuilds(Limits.Sample, recommended)) } : map;
    }
}

/// <summary>The share of a version's first rebuilds that its own forced replay would beat. It is NaN if there are none.</summary>
internal sealed record NeedlessRebuilds(ScenarioSet Sample, ProtocolVersion Version) : ISavedStudy<double>
{
    public string Name => "the forced replays and copies";

    public JsonTypeInfo Format => PlainFormats.Default.Double;

    public double Run(Lab lab)
    {
        var own = lab.TrialsOf(Sample.Config, Version);
        var replays = lab.TrialsOf(Sample.Config, ReplayOrCopy.ForcedReplay(Design.Of(Version)).AsVariant());
        var copies = lab.TrialsOf(Sample.Config, ReplayOrCopy.ForcedCopy(Design.Of(Version)).AsVariant());
        var rebuilds = 0;
        var needless = 0;
        for (var scenario = 0; scenario < Sample.Count; scenario++)
        {
            var result = own.Run(scenario).Result;
            if (result is { Path: RecoveryPath.Rebuild or RecoveryPath.CatchupThenRebuild, RecoveryS: >= 0, BacklogEntries: > 0 })
            {
                var replay = replays.Run(scenario).Result;
                var copyS = copies.Run(scenario).Result.RecoveryS;
                rebuilds++;
                needless += replay is { Path: RecoveryPath.Catchup, RecoveryS: >= 0 } && !(copyS <= replay.RecoveryS) ? 1 : 0;
            }
        }

        return (double)needless / rebuilds;
    }
}
