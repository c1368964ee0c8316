namespace WalSweep.Analysis.Studies;

/// <summary>The answer as <c>run</c> prints it: the headline, the map, a short table, and a few lines below it.</summary>
/// <param name="answer">The whole answer.</param>
/// <param name="width">The terminal's columns.</param>
/// <param name="isTerminal">False for a file or a pipe, which keeps a table's columns at any width.</param>
internal sealed class TerminalAnswer(SweepAnswer answer, int width, bool isTerminal)
{
    /// <summary>Longer lines of prose are hard to read, however wide the terminal is.</summary>
    internal const int ProseWidth = 100;

    private readonly BriefTable? _table =
        answer.Deciding is { } deciding ? new(deciding, answer.Pair?.PatchWorthShowing(answer.Findings)) : null;

    /// <summary>The lines above the map.</summary>
    internal List<string> Headline => Wrap(answer.Sentences);

    /// <summary>Empty if the sweep has none. Unlike the other lines, these are already safe for a terminal.</summary>
    internal List<string> Map(bool hasColour) =>
        TerminalMap.Lines(answer.Findings, width, hasColour) is [_, ..] lines ? ["", .. lines] : [];

    /// <summary>The lines below the map.</summary>
    /// <param name="command">The <see cref="SweepAnswer.AdviceCommand"/> as the user would type it; empty for none.</param>
    internal List<string> Table(string command)
    {
        if (answer.Measures is null)
        {
            return [];
        }

        var table = _table?.Lines(width, isTerminal) ?? [.. AnswerTable.Lines(answer.Measures, width, isTerminal)];
        List<string> toTry = command.Length > 0 ? [$"To try the advice: {command}"] : [];
        return ["", .. table, "", .. Wrap(Remarks()), .. toTry];
    }

    private List<string> Wrap(IEnumerable<string?> paragraphs) =>
        [.. paragraphs.OfType<string>().SelectMany(text => TerminalLayout.WrapSentences(text, Math.Min(width, ProseWidth)))];

    private List<string?> Remarks()
    {
        var deciding = answer.Deciding;
        var obstacle = deciding is null ? DecidingSection.SayObstacle(answer.Findings) : null;
        var changes = deciding?.Advice is { } advice ? new AdviceText(deciding, advice).SayChanges() : null;
        return [_table?.Legend, .. Warnings(), obstacle, changes, .. answer.OnAdvice, answer.Link, .. answer.Safety];
    }

    /// <summary>If the table averages only over retentions, its first heading says so already.</summary>
    private IEnumerable<string> Warnings()
    {
        var mixed = MixedChoices.Find(answer.Findings.Config, answer.Findings.Versions);
        var isInHeading = _table?.Retention is not null && mixed?.Keys is [var key] && key == VolumeParameters.RetentionBytes.Key;
        return isInHeading ? answer.Warnings.Except([mixed!.Notice]) : answer.Warnings;
    }
}
