using WalSweep.Analysis.Measures;
using WalSweep.Questions.Timeline;
using WalSweep.Sweep.Rows;
using WalSweep.Sweep.Scenarios;

namespace WalSweep.Questions.Comparison;

/// <summary>One column of one version's row, as people read it.</summary>
/// <param name="Text">The value, and whether it is as expected.</param>
/// <param name="Holds">Whether the expectation is met; null if nothing is expected.</param>
internal sealed record ComparisonCell(string Text, bool? Holds)
{
    public const string Held = "✓";

    public const string Failed = "✗";

    public static ComparisonCell Of(ScenarioResult result, RowColumn column)
    {
        var expectation = result.Of(column);
        bool? holds = expectation is null ? null : result.Holds(expectation);
        var value = Value(column, result.Row[column]);
        if (column == RowColumns.Reason && TrialStory.FailedLater(result.Row))
        {
            // The bare word would contradict the outcome above it.
            value = double.IsNaN(result.Row[RowColumns.RecoveryS]) ? "–" : $"{value} at first";
        }

        return new($"{value} {Mark(holds)}".TrimEnd(), holds);
    }

    public static string Legend { get; } =
        $"{Held} as expected, {Failed} not as expected, no mark: nothing expected.";

    private static string Mark(bool? holds) => holds switch
    {
        true => Held,
        false => Failed,
        null => "",
    };

    /// <summary>A value as people read it, in the unit that fits. The files for programs have every digit.</summary>
    internal static string Value(RowColumn column, double value) => column.Unit switch
    {
        _ when double.IsNaN(value) => "–",
        _ when column.Names is not null => column.Text(value),
        "s" when double.IsFinite(value) => NumberText.Duration(value),
        "bytes" => NumberText.Bytes(value),
        "byte·s" => NumberText.ByteSeconds(Math.Round(value)),
        "entries" => value.ToString("#,0", CultureInfo.InvariantCulture),
        _ => column.Text(value),
    };
}

/// <summary>A question that a comparison answers, and the columns that answer it.</summary>
/// <param name="Question">The question.</param>
/// <param name="Columns">Its columns, in the order in which they are shown.</param>
internal sealed record ComparisonGroup(string Question, IReadOnlyList<RowColumn> Columns)
{
    private static readonly ComparisonGroup[] _asked =
    [
        new("Is acknowledged data safe?",
            [RowColumns.CommittedSafe, RowColumns.LostEntries]),
        new("Do dropped entries stay away?",
            [RowColumns.LineageClean, RowColumns.LeakedEntries]),
        new("Does recovery complete?",
            [RowColumns.Ended, RowColumns.RecoveryS, RowColumns.HoldS, RowColumns.WorstRecoveryS]),
        new("Catch-up or rebuild?",
            [RowColumns.Path, RowColumns.BacklogEntries, RowColumns.Catchups, RowColumns.Rebuilds, RowColumns.Aborts]),
        new("By a rule or by accident?",
            [RowColumns.Explicit, RowColumns.Reason]),
        new("Could it have been faster?",
            [RowColumns.NeedlessRebuild, RowColumns.BestRecoveryS]),
    ];

    /// <summary>For the columns that have no label.</summary>
    private static readonly Dictionary<RowColumn, string> _meanings = new()
    {
        [RowColumns.CommittedSafe] = "nothing acknowledged is lost",
        [RowColumns.LostEntries] = "acknowledged entries lost",
        [RowColumns.LineageClean] = "no dropped entry came back",
        [RowColumns.LeakedEntries] = "dropped entries now back",
        [RowColumns.Ended] = "how the trial ended",
        [RowColumns.Path] = "how the first replica recovered",
        [RowColumns.BacklogEntries] = "entries the replica missed",
        [RowColumns.Catchups] = "catch-ups begun",
        [RowColumns.Rebuilds] = "rebuilds begun",
        [RowColumns.Aborts] = "catch-ups and rebuilds given up",
        [RowColumns.Explicit] = "every step by a rule",
        [RowColumns.Reason] = "what decided the first recovery",
        [RowColumns.NeedlessRebuild] = "catching up was faster",
        [RowColumns.TransferredBytes] = "replayed and copied",
        [RowColumns.Reconnects] = "handshakes",
        [RowColumns.StaleAddressRetries] = "probes of an old address",
        [RowColumns.Promotions] = "new primaries",
        [RowColumns.Events] = "events simulated",
    };

    /// <summary>All groups. Columns that answer no question are costs, so every column of the outcome is in one group.</summary>
    public static IReadOnlyList<ComparisonGroup> All { get; } =
        [.. _asked, new("What does it cost?", [.. RowColumns.Outcome.Except(_asked.SelectMany(group => group.Columns))])];

    /// <summary>The question as a heading. Whether data is safe depends on what the durability mode promises.</summary>
    internal string HeadingFor(NamedScenario scenario) =>
        this == _asked[0] ? $"{Question[..^1]} under {Spelling.Of(scenario.Parameters.Durability)}?" : Question;

    /// <summary>The line on the promise that has no column. It ends the first group.</summary>
    internal IEnumerable<(string Name, string Meaning, Func<ScenarioResult, string> Of)> OtherLines => this == _asked[0]
        ? [(Spelling.Of(Promise.TwoPrimaries), "old and new served at once", result => result.Row.HadTwoPrimaries ? "true" : "false")]
        : [];

    /// <summary>What a column means, in a few words.</summary>
    public static string MeaningOf(RowColumn column) => ColumnLabels.Of(column) ?? _meanings[column];
}
