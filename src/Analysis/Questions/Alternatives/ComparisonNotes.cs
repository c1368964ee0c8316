using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Reports;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Alternatives;

/// <summary>The few sentences without which the table of a comparison would mislead. They give no advice, and name no winner.</summary>
internal static class ComparisonNotes
{
    private static readonly string[] _keysOfCommitLatency =
        [ConfigKeys.Durability, VolumeParameters.Latency.Key, VolumeParameters.Fsync.Key];

    public static string Origin(ValueComparison comparison) =>
        $"Every row has the first {NumberText.Counted(comparison.Scenarios, "scenario")} of {comparison.Sweep.Name}.";

    /// <summary>What follows the table, a line each.</summary>
    public static List<string> Of(ValueComparison comparison)
    {
        var affectsCommits = comparison.Question.Keys.Any(key => _keysOfCommitLatency.Contains(key.Name));
        string?[] notes =
        [
            new ValueTable(comparison).InEveryRow(),
            OnMissingMeans(comparison),
            OnSafetyTest(comparison),
            .. OnSafety(comparison.Safety),
            .. OnCutOffTrials(comparison),
            .. comparison.Question.Keys.SelectMany(key => OnTiedSettings(comparison, key)),
            affectsCommits ? "WalSweep does not measure the latency of a commit." : null,
        ];
        return [.. notes.OfType<string>()];
    }

    private static string? OnMissingMeans(ValueComparison comparison)
    {
        var strands = comparison.Rows.Any(row => row.Result[Measure.NotRecovered] > 0);
        var sticks = comparison.Rows.Any(row => row.Result[Measure.Stuck] > 0);
        var orStuck = sticks ? ", or where writes are stuck for good" : "";
        return strands ? $"Means are left out where a replica never recovers{orStuck}." : null;
    }

    private static string? OnSafetyTest(ValueComparison comparison)
    {
        if (!comparison.UsesSafetyTest)
        {
            return null;
        }

        var tested = comparison.Rows.Max(row => row.WithFailingPrimary?.Count);
        return tested is null
            ? "Lost writes are not counted, because this config leaves no time for a primary to fail."
            : $"To count lost writes, {NumberText.Counted(tested.Value, "scenario")} ran again with a primary that fails too.";
    }

    /// <summary>A line for each distinct answer, with the values for which it holds.</summary>
    private static IEnumerable<string> OnSafety(IReadOnlyList<SafetyFinding> findings)
    {
        static string AnswerOf(IEnumerable<SafetyFinding> versions) => string.Join(' ', versions.GroupBy(one => one.Kept).Select(same =>
            $"{DisplayText.Listed(same.Select(one => one.Version.Label))}: {AnswerTable.CellOf(same.Key).Text}."));
        static string Condition(List<ComparedValue[]> combinations) => combinations[0].Length == 1
            ? $"{combinations[0][0].Key} {string.Join(" or ", combinations.Select(values => values[0].Text))}"
            : string.Join(", or ", combinations.Select(ComparedValue.Describe));

        const string Question = "Are acknowledged writes safe";
        var answers = findings.GroupBy(finding => finding.Values).GroupBy(AnswerOf, versions => versions.Key).ToList();
        return answers.Count == 1
            ? [$"{Question}? {answers[0].Key}"]
            : answers.Select((answer, index) => $"{(index == 0 ? Question : "And")} with {Condition([.. answer])}? {answer.Key}");
    }

    private static IEnumerable<string> OnCutOffTrials(ValueComparison comparison)
    {
        static (string Keys, string Fact) Describe(IEnumerable<(string Label, double Share, string Key)> rows) =>
            AnswerWarnings.DescribeCutOff([.. rows.OrderByDescending(row => row.Share).DistinctBy(row => row.Label)]);

        var cut = comparison.Rows.Where(row => row.CutOff.Matter(row.Result[Measure.NotRecovered])).ToList();
        if (cut.Count > 0)
        {
            var shares = cut.Select(row => (row.Version.Label, row.CutOff.All * row.Result[Measure.NotRecovered], row.CutOff.Key));
            var (keys, fact) = Describe(shares);
            yield return $"{DisplayText.Capital(fact)}: raise {keys}.";
        }

        static double CutInTest(ComparedRow row) => row.WithFailingPrimary?[ComparedMeasure.OutOfEvents] ?? 0;
        var cutInTest = comparison.Rows.Where(row => comparison.UsesSafetyTest && CutInTest(row) >= CutOffTrials.LeastShare).ToList();
        if (cutInTest.Count > 0)
        {
            var (keys, fact) = Describe(cutInTest.Select(row => (row.Version.Label, CutInTest(row), RecoveryParameters.EventBudget.Key)));
            yield return $"With a failing primary, {fact}: raise {keys}.";
        }
    }

    /// <summary>The settings that change together with a key, and the variants that ignore it.</summary>
    private static IEnumerable<string> OnTiedSettings(ValueComparison comparison, ComparedKey key)
    {
        if (key.Parameter is not { } compared)
        {
            yield break;
        }

        var specs = ComparedValue.SetAll(comparison.Sweep, comparison.Rows[0].Values).Specs;
        bool Follows(ParameterDefinition one) =>
            specs[one] is RelativeSpec multiple && (multiple.BaseParameter == compared || Follows(multiple.BaseParameter));
        foreach (var tied in ParameterSpace.All.Where(Follows))
        {
            var source = ConfigLock.IsDefault(specs, tied) ? "its default is" : "the config sets it to";
            yield return $"{tied.Key} moves with {key.Name}, because {source} {specs[tied].Text(tied.Unit)}.";
        }

        if (compared == VolumeParameters.EntryBytes)
        {
            yield return "write_rate and catchup_rate count entries, so their bytes per second move with entry_bytes.";
        }

        foreach (var variant in comparison.Sweep.Protocols.OfType<Variant>().Where(variant => variant.Settings.ContainsKey(compared)))
        {
            yield return $"{variant.Label} has its own {key.Name}, so these values do not apply to it.";
        }
    }
}
