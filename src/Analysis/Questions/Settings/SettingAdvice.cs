using WalSweep.Analysis.Knobs;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Settings;

/// <summary>The answer of a <see cref="SettingStudy"/>: a sentence for each version, and each combination of the other choices.</summary>
internal static class SettingAdvice
{
    /// <summary>More sentences would be a second table.</summary>
    private const int _mostSentences = 12;

    /// <summary>What a system is given, and cannot choose.</summary>
    private static readonly ParameterDefinition[] _given =
    [
        WeatherParameters.Outage, RecoveryParameters.VolumeBytes, VolumeParameters.WriteRate, VolumeParameters.EntryBytes,
        RecoveryParameters.ChangedFraction,
    ];

    /// <summary>Advises on the study's first setting that a system can choose.</summary>
    internal static IEnumerable<string> For(SettingStudy study)
    {
        var advisedIndex = study.Settings.ToList().FindIndex(setting => !_given.Contains(setting.Definition));
        if (advisedIndex < 0)
        {
            var varied = DisplayText.Listed(study.Settings.Select(setting => setting.Name));
            return [$"There is no setting to recommend, because this config varies only {varied}. {RangeOfTimes(study)}"];
        }

        var advised = study.Settings[advisedIndex];
        if (study.Config.Count < Sample.Least)
        {
            return [$"Too few scenarios to name the best {advised.Name}. Run at least {Sample.Least}."];
        }

        var situations = study.Results.GroupBy(result => SituationOf(result, study, advisedIndex)).ToList();
        if (situations.Count > _mostSentences || advised.Values.Count > SettingResult.MostValues)
        {
            return [$"There are too many combinations to name the best of each. {RangeOfTimes(study)}"];
        }

        return situations.Select(results => $"For {results.Key}, {CutOffWarning(results)}{Advice(study, advisedIndex, [.. results])}.");
    }

    /// <summary>A result's version and its values of the other settings, such as "V2 with outage 5 min and replicas 2".</summary>
    private static string SituationOf(SettingResult result, SettingStudy study, int advisedIndex)
    {
        List<string> otherValues = [];
        foreach (var (index, setting) in study.Settings.Index())
        {
            if (index != advisedIndex)
            {
                otherValues.Add($"{setting.Name} {setting.Text(result.Values[index])}");
            }
        }

        return otherValues.Count == 0 ? result.Version.Label : $"{result.Version.Label} with {string.Join(" and ", otherValues)}";
    }

    /// <summary>Empty unless the simulator's limits make up much of the failures, and so could decide.</summary>
    private static string CutOffWarning(IEnumerable<SettingResult> results)
    {
        static double ShareCutOff(SettingResult result) => result.CutOff.All * result.NotRecoveredShare;

        var worst = results.MaxBy(ShareCutOff)!;
        if (!worst.CutOff.Matter(worst.NotRecoveredShare) || results.All(worst.IsSameAs))
        {
            return "";
        }

        var share = NumberText.Percent(ShareCutOff(worst));
        return $"raise {worst.CutOff.Key} first: it cut off up to {share} of the trials. If those count as failures, ";
    }

    private static string RangeOfTimes(SettingStudy study)
    {
        var meansS = study.Results.Select(result => result.MeanRecoveryS).Where(double.IsFinite).Order().ToList();
        if (meansS.Count < 2)
        {
            return "Hardly any replica recovers.";
        }

        return $"The mean recovery time ranges from {NumberText.Duration(meansS[0])} to {NumberText.Duration(meansS[^1])}.";
    }

    /// <summary>The advice for results that differ only in the advised setting.</summary>
    private static string Advice(SettingStudy study, int advisedIndex, List<SettingResult> results)
    {
        var setting = study.Settings[advisedIndex];
        if (results.TrueForAll(results[0].IsSameAs))
        {
            var walTexts = results.Select(result => Measure.WalKept.Text(result.Sample[Measure.WalKept]));
            var keepsSameWal = walTexts.Distinct().Count() == 1;
            return keepsSameWal ? $"the {setting.Name} changes nothing" : $"the {setting.Name} changes nothing but the WAL kept";
        }

        var verdict = Judge(study, advisedIndex, results);
        var values = VerdictText.Either(verdict.Equal.Select(value => value.Label));
        var advice = $"set the {setting.Name} to {values}";
        var reason = VerdictText.OfValues(verdict);
        return verdict.Kind switch
        {
            VerdictKind.TradeOff => $"the {setting.Name} is a trade-off: with {verdict.Choice.Label} it {reason}",
            _ when reason.Length == 0 && setting.Definition.Unit == UnitKind.Size => $"{advice}: more does not clearly help",
            _ when reason.Length == 0 => $"no {setting.Name} is clearly better than another",
            VerdictKind.Tie => $"{advice}: with {verdict.Choice.Label} it {reason}",
            _ => $"{advice}: it then {reason}",
        };
    }

    private static Verdict Judge(SettingStudy study, int advisedIndex, List<SettingResult> results)
    {
        var setting = study.Settings[advisedIndex];
        double ValueOf(SettingResult result) => result.Values[advisedIndex];
        Alternative AlternativeFor(double value) => new(value.ToString("R", CultureInfo.InvariantCulture), setting.Text(value));

        var ascending = results.DistinctBy(ValueOf).OrderBy(ValueOf).Select(result => (AlternativeFor(ValueOf(result)), result));
        var usual = setting.Definition.Default is ConstantSpec constant ? AlternativeFor(constant.Value) : null;
        return SettingResult.Choose([setting.Definition], [.. ascending], usual, study.Modes);
    }
}
