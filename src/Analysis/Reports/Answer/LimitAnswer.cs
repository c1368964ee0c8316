using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>
/// Puts a <see cref="LimitStudy"/>'s advice on V2's limits into words: one set of changes, one table of its effect, and one command that
/// runs it.
/// </summary>
internal sealed class LimitAnswer(LimitStudy study)
{
    /// <summary>The table's rows, which are places in <see cref="LimitStudy.Confirmed"/>.</summary>
    private const int _now = 0, _asAdvised = 1, _withoutLimits = 2;

    private static readonly string[] _rowLabels = ["now", "as advised", "without limits"];

    /// <summary>Null if the sweep reaches no limit, and no change recovers more replicas.</summary>
    internal static LimitAnswer? For(LimitStudy? study)
    {
        if (study is null)
        {
            return null;
        }

        var reachesLimit = study.Findings.Exists(finding => finding.Advice != LimitAdvice.NotReached);
        return reachesLimit || study.RecoversMore ? new(study) : null;
    }

    internal ReportTable Table()
    {
        var timeHeading = study.Confirmed.Exists(point => point.Strands) ? "mean time, if recovered" : "recovery time, mean";
        var columns = new TableColumns<int>
        {
            { new ReportColumn("limits", $"{study.Version.Label}'s limits", IsNumber: false), row => ReportCell.Of(_rowLabels[row]) },
            { Measure.NotRecovered.Name, "not recovered", row => Cell(row, Measure.NotRecovered) },
            { Measure.CaughtUp.Name, "caught up", row => Cell(row, Measure.CaughtUp) },
            { Measure.Mean.Name, timeHeading, row => Cell(row, Measure.Mean) },
            { Measure.WalKept.Name, "peak WAL", row => Cell(row, Measure.WalKept) },
        };
        int[] rows = study.Moves.Count == 0 ? [_now, _withoutLimits] : [_now, _asAdvised, _withoutLimits];
        return columns.Of("advice", "The effect of the advice", rows) with { IsOfPageOnly = true };
    }

    /// <summary>What to change, and then what no limit can do.</summary>
    internal IEnumerable<string> Sentences()
    {
        if (study.Pick is not null)
        {
            yield return $"Of the config's retentions, take {LimitText.ValueOf(study.Pick)} if you change nothing else.";
        }

        var advice = SayWhatToChange();
        var defaults = DisplayText.Listed(study.DecisiveDefaults.Select(move => move.Setting.Key));
        yield return defaults.Length == 0 ? advice : $"{advice} This depends on the default {defaults}.";
        if (study.Cure is { } cure)
        {
            yield return LimitText.Cure(cure);
            yield return SayWhetherStreamingHelps(cure);
        }
    }

    /// <summary>The command's words. None without changes, and none for a variant, whose own settings would override them.</summary>
    internal string[] Command(string folder)
    {
        if (study.Moves.Count == 0 || study.Version.IsVariant)
        {
            return [];
        }

        var changes = study.Moves.SelectMany(move => new[] { "--set", $"{move.Setting.SectionKey}.{move}" });
        return ["walsweep", "run", $"{folder}/config.lock.json", .. changes, "--out", $"{folder}-advised"];
    }

    private ReportCell Cell(int row, Measure measure)
    {
        var value = study.Confirmed[row][measure];
        return TableCells.Number(measure.Shown(value), double.IsNaN(value) ? "–" : measure.Text(value));
    }

    private string SayWhatToChange()
    {
        var version = study.Version.Label;
        if (study.Objection is { } harm)
        {
            return $"No change is advised: with the best values that we found, {version} {harm.More}.";
        }

        if (study.Moves.Count == 0)
        {
            return $"Other values of {version}'s limits would hardly help.";
        }

        var instruction = LimitText.Instruction(study.Moves);
        return study.Version.IsVariant ? $"Advice: in the parameters of {version}, {instruction}." : $"Advice: {instruction}.";
    }

    private string SayWhetherStreamingHelps(StrandingCure cure)
    {
        var strandedAsAdvised = study.Confirmed[_asAdvised][Measure.NotRecovered];
        return StrandingCure.Helps(strandedAsAdvised, cure.WithStreaming)
            ? $"If you stream WAL during a copy instead ({FourChoices.Streaming}), {LimitText.Recovered(cure.WithStreaming)}."
            : "Streaming WAL during a copy would not save most of them.";
    }
}
