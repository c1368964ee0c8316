using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Settings;

/// <summary>The answer of a <see cref="SettingStudy"/>: a sentence for each version, and each combination of the other choices.</summary>
internal static class SettingAdvice
{
    /// <summary>More sentences would be a second table, and more values would take too long to compare in pairs.</summary>
    private const int _mostSentences = 12, _mostValues = 40;

    /// <summary>What a system is given, and cannot choose.</summary>
    private static readonly ParameterDefinition[] _given =
    [
        WeatherParameters.Outage, RecoveryParameters.VolumeBytes, VolumeParameters.WriteRate, VolumeParameters.EntryBytes,
        RecoveryParameters.ChangedFraction,
    ];

    internal static IEnumerable<string> Of(SettingStudy study)
    {
        var at = study.Settings.ToList().FindIndex(setting => !_given.Contains(setting.Definition));
        if (at < 0)
        {
            var varied = DisplayText.Listed(study.Settings.Select(one => one.Name));
            return [$"There is no setting to recommend, because this config varies only {varied}. {Range(study)}"];
        }

        string Where(SettingResult result) => result.Version.Label + string.Concat(study.Settings.Index().Where(one => one.Index != at)
            .Select((one, place) => $" {(place == 0 ? "with" : "and")} {one.Item.Name} {one.Item.Text(result.Values[one.Index])}"));
        var groups = study.Results.GroupBy(Where).ToList();
        if (study.Config.Count < Sample.Least)
        {
            return [$"Too few scenarios to name the best {study.Settings[at].Name}. Run at least {Sample.Least}."];
        }

        return groups.Count > _mostSentences || study.Settings[at].Values.Count > _mostValues
            ? [$"There are too many combinations to name the best of each. {Range(study)}"]
            : groups.Select(group => $"For {group.Key}, {CutOff(group)}{Sentence(study, at, [.. group])}.");
    }

    /// <summary>Comes first if the simulator's limits make up much of the failures, and so could decide.</summary>
    private static string CutOff(IEnumerable<SettingResult> results)
    {
        var most = results.MaxBy(result => result.CutOff.All * result.NotRecoveredShare)!;
        var share = most.CutOff.All * most.NotRecoveredShare;
        return !most.CutOff.Matter(most.NotRecoveredShare) || results.All(most.IsSameAs) ? ""
            : $"raise {most.CutOff.Key} first: it cut off up to {NumberText.Percent(share)} of the trials. If those count as failures, ";
    }

    private static string Range(SettingStudy study) =>
        study.Results.Select(result => result.MeanRecoveryS).Where(double.IsFinite).Order().ToList() is [var least, .., var most]
            ? $"The mean recovery time ranges from {NumberText.Duration(least)} to {NumberText.Duration(most)}."
            : "Hardly any replica recovers.";

    private static string Sentence(SettingStudy study, int at, List<SettingResult> results)
    {
        var setting = study.Settings[at];
        if (results.TrueForAll(results[0].IsSameAs))
        {
            var keepsSameWal = results.DistinctBy(result => Measure.WalKept.Text(result.Sample[Measure.WalKept].Value)).Count() == 1;
            return $"the {setting.Name} changes nothing{(keepsSameWal ? "" : " but the WAL kept")}";
        }

        Alternative Named(double value) => new(value.ToString("R", CultureInfo.InvariantCulture), setting.Text(value));
        var byValue = results.DistinctBy(result => result.Values[at]).ToDictionary(result => Named(result.Values[at]));
        var isSize = setting.Definition.Unit == UnitKind.Size;
        var verdict = new Verdict(
            [.. byValue.Keys.OrderBy(one => byValue[one].Values[at])], (one, rival) => byValue[one].Against(byValue[rival], study.Modes),
            cheapestFirst: isSize, setting.Definition.Default is ConstantSpec usual ? Named(usual.Value) : null);
        verdict = (isSize ? verdict.ExplainingSize() : verdict).AgainstOneRival();
        var values = VerdictText.Either(verdict.Equal.Select(one => one.Label));
        var (advice, reason) = ($"set the {setting.Name} to {values}", VerdictText.OfValues(verdict));
        return verdict.Kind switch
        {
            VerdictKind.TradeOff => $"the {setting.Name} is a trade-off: with {verdict.Choice.Label} it {reason}",
            _ when reason.Length == 0 && isSize => $"{advice}: more does not clearly help",
            _ when reason.Length == 0 => $"no {setting.Name} is clearly better than another",
            VerdictKind.Tie => $"{advice}: with {verdict.Choice.Label} it {reason}",
            _ => $"{advice}: it then {reason}",
        };
    }
}
