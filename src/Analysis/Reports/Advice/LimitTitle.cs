using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Reports;

/// <summary>The title of the chart of all limits. It sums up the verdicts.</summary>
internal static class LimitTitle
{
    /// <summary>A longer list is counted instead.</summary>
    private const int _mostNamed = 3;

    /// <summary>The counts above that, as far as V2 has limits.</summary>
    private static readonly string[] _counts = ["four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve", "thirteen"];

    /// <summary>The rows are those of the slide, so they hold every limit that should change.</summary>
    public static string Of(LimitStudy study, List<LimitLine> rows)
    {
        var version = study.Version.Label;
        if (rows.Count == 0)
        {
            return $"None of {version}'s limits affects {NumberText.Percent(LimitSummary.LeastShare)} of scenarios";
        }

        var kept = rows.FindAll(row => row.Finding.Advice == LimitAdvice.Keep);
        var faulty = rows.FindAll(row => row.IsFaulty);
        if (kept.Count + faulty.Count == 0)
        {
            return $"{version}'s {NounOf(rows[0])} affects {rows[0].Affects} of scenarios";
        }

        var keep = $"keep {version}'s {(rows.Count == 1 ? NounOf(rows[0]) : "limits")}";
        var advice = faulty.Count switch
        {
            0 => keep,
            _ when kept.Count > faulty.Count => $"{keep}, but {Instructions(faulty, owner: "the")}",
            _ => Instructions(faulty, owner: $"{version}'s"),
        };
        return DisplayText.Capital(advice);
    }

    public static string NounOf(LimitLine row) => row.Finding.Limit switch
    {
        var limit when limit == V2Limit.Grant => "rule that a copy must fit",
        var limit when limit == V2Limit.FullDevice => "rule for a full device",
        var limit => limit.Label,
    };

    /// <summary>Such as "raise the retention to 16 GiB, and remove the progress check". Only the first clause names the owner.</summary>
    private static string Instructions(List<LimitLine> faulty, string owner)
    {
        if (faulty.Count > _mostNamed)
        {
            return $"change {_counts[faulty.Count - _mostNamed - 1]} of {owner} limits";
        }

        List<string> clauses = [];
        foreach (var rows in faulty.GroupBy(VerbOf))
        {
            var article = clauses.Count == 0 ? owner : "the";
            clauses.Add(Instruction(rows.Key, [.. rows], article));
        }

        return string.Join(", and ", clauses);
    }

    private static string Instruction(string verb, List<LimitLine> rows, string article)
    {
        // Such a verdict reads "raise to 128".
        if (rows is [{ Finding.SettingChange: { Value: < double.PositiveInfinity } settingChange } only])
        {
            return $"{only.Verdict.Split(' ')[0]} {article} {NounOf(only)} to {LimitText.ValueOf(settingChange)}";
        }

        return $"{verb} {article} {DisplayText.Listed(rows.Select(NounOf))}";
    }

    private static string VerbOf(LimitLine row) => row.Finding.SettingChange switch
    {
        null => "reconsider",
        { Value: double.PositiveInfinity } => "remove",
        _ => "change",
    };
}
