using System.Text.Json.Serialization.Metadata;
using WalSweep.Analysis.Experiments;
using static WalSweep.Sweep.Space.RecoveryParameters;

namespace WalSweep.Analysis.Studies;

/// <summary>Finds the smallest shared link, to two digits, on which only so many scenarios strand a replica.</summary>
/// <param name="shared">The changes that a sweep of one version on a shared link allows.</param>
/// <param name="mostStranded">How many scenarios may strand one.</param>
/// <param name="lab">Runs the trials.</param>
internal sealed class LinkSearch(ChangeList shared, long mostStranded, Lab lab)
{
    private const int _blockScenarios = ReportSample.Glanced;

    private readonly SettingSearch _search = new(shared.Sweep, shared.Version, RebuildRate);

    /// <summary>Its <c>rebuild_rate</c>, which has passed in all these first scenarios. Null if no link is enough.</summary>
    public SettingChange? Find(int scenarios)
    {
        var configured = shared.Specs.Support(RebuildRate).Min;
        var slowest = _search.Values.Find(value => value.Number >= configured);

        // One block rules out most links cheaply.
        var likely = scenarios > _blockScenarios ? Raise(slowest, _blockScenarios) : slowest;
        return Raise(likely, scenarios);
    }

    private SettingChange? Raise(SettingChange? link, int scenarios)
    {
        while (link is not null)
        {
            var stranded = StrandedOn(link, scenarios);
            if (stranded.Count <= mostStranded)
            {
                break;
            }

            link = SmallestThatSaves(stranded, link);
        }

        return link;
    }

    /// <summary>A faster link seldom strands other replicas, so only these scenarios are simulated.</summary>
    private SettingChange? SmallestThatSaves(List<long> stranded, SettingChange tooSlow)
    {
        bool Saves(SettingChange link)
        {
            var trials = TrialsOn(link);
            var stillStranded = stranded.Where(scenario => IsStranded(trials.Finish(scenario)));
            return !stillStranded.Skip((int)mostStranded).Any();
        }

        return _search.Smallest(link => link.Number > tooSlow.Number && Saves(link));
    }

    private List<long> StrandedOn(SettingChange link, int scenarios)
    {
        List<long> InBlock(int start)
        {
            var trials = TrialsOn(link).FinishRange(start, Math.Min(_blockScenarios, scenarios - start));
            return [.. trials.Index().Where(trial => IsStranded(trial.Item)).Select(trial => (long)start + trial.Index)];
        }

        List<int> starts = [.. Enumerable.Sequence(0, scenarios - 1, _blockScenarios)];
        return [.. lab.Map(starts, InBlock).SelectMany(block => block)];
    }

    private VersionTrials TrialsOn(SettingChange link)
    {
        var config = shared.With([link]);
        return lab.TrialsOf(config, config.Protocols[0]);
    }

    private static bool IsStranded(FinishedTrial trial) => trial.OutcomeKind == OutcomeKind.NotRecovered;
}

/// <summary>The rate that a <see cref="LinkSearch"/> finds for a sweep of one version. It is empty if no link is enough.</summary>
internal sealed record LinkStudy(ScenarioSet OnSharedLink, long MostStranded) : ISavedStudy<string>
{
    public string Name => "the shared link";

    public JsonTypeInfo Format => PlainFormats.Default.String;

    public string Run(Lab lab)
    {
        var config = OnSharedLink.Config;
        var search = new LinkSearch(new(config, config.Protocols[0]), MostStranded, lab);
        return search.Find(OnSharedLink.Count)?.Text ?? "";
    }
}
