using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>The advice on V2's limits: one set of changes, one table of its effect, and one command that runs it.</summary>
internal sealed class LimitAnswer(LimitStudy study)
{
    private static readonly string[] _rows = ["now", "as advised", "without limits"];

    private string Verdict => study switch
    {
        { Objection: { } harm } => $"No change is advised: with the best values that we found, {study.Version.Label} {harm.More}.",
        { Moves: [] } => $"Other values of {study.Version.Label}'s limits would hardly help.",
        { Version.IsVariant: true } => $"Advice: in the parameters of {study.Version.Label}, {LimitText.Instruction(study.Moves)}.",
        _ => $"Advice: {LimitText.Instruction(study.Moves)}.",
    };

    /// <summary>Null if the sweep reaches no limit.</summary>
    internal static LimitAnswer? For(LimitStudy? study)
    {
        var isReached = study is not null && study.Limits.Exists(found => found.Advice != LimitAdvice.NotReached);
        return isReached || study is { RecoversMore: true } ? new(study!) : null;
    }

    internal ReportTable Table()
    {
        ReportCell Cell(int row, Measure measure)
        {
            var value = study.Confirmed[row][measure];
            return TableCells.Number(measure.Shown(value), double.IsNaN(value) ? "–" : measure.Text(value));
        }

        var time = study.Confirmed.Exists(row => row.Strands) ? "mean time, if recovered" : "recovery time, mean";
        var columns = new TableColumns<int>
        {
            { new ReportColumn("limits", $"{study.Version.Label}'s limits", IsNumber: false), row => ReportCell.Of(_rows[row]) },
            { Measure.NotRecovered.Name, "not recovered", row => Cell(row, Measure.NotRecovered) },
            { Measure.CaughtUp.Name, "caught up", row => Cell(row, Measure.CaughtUp) },
            { Measure.Mean.Name, time, row => Cell(row, Measure.Mean) },
            { Measure.WalKept.Name, "peak WAL", row => Cell(row, Measure.WalKept) },
        };
        return columns.Of("advice", "The effect of the advice", study.Moves.Count == 0 ? [0, 2] : [0, 1, 2]) with { IsOfPageOnly = true };
    }

    /// <summary>What to change, and then what no limit can do.</summary>
    internal IEnumerable<string> Sentences()
    {
        if (study.Pick is not null)
        {
            yield return $"Of the config's retentions, take {LimitText.ValueOf(study.Pick)} if you change nothing else.";
        }

        var defaults = DisplayText.Listed(study.DecisiveDefaults.Select(move => move.Setting.Key));
        yield return defaults.Length == 0 ? Verdict : $"{Verdict} This depends on the default {defaults}.";
        if (study.Cure is { } cure)
        {
            yield return LimitText.Cure(cure);
            yield return Streaming(cure);
        }
    }

    /// <summary>The command's words. None without changes, and none for a variant, whose own settings would override them.</summary>
    internal string[] Command(string folder)
    {
        var changes = study.Moves.SelectMany(move => new[] { "--set", $"{move.Setting.SectionKey}.{move}" });
        return study.Moves.Count == 0 || study.Version.IsVariant
            ? []
            : ["walsweep", "run", $"{folder}/config.lock.json", .. changes, "--out", $"{folder}-advised"];
    }

    private string Streaming(StrandingCure cure) => StrandingCure.Helps(study.Confirmed[1][Measure.NotRecovered], cure.WithStreaming)
        ? $"If you stream WAL during a copy instead ({ThreeChoices.Streaming}), {LimitText.Recovered(cure.WithStreaming)}."
        : "Streaming WAL during a copy would not save most of them.";
}
