using WalSweep.Tests.Sweep.Results;

namespace WalSweep.Tests.Analysis.Reports;

/// <summary>Checks the tables of causes and of paired outcomes against the trials themselves.</summary>
public sealed class CauseSectionTests
{
    private static readonly SimulatedFindings _failover =
        new(ConfigReader.Load(StoredFolder.LockOf("release-4/failover")), 3_000);

    [Fact]
    [Heavy]
    public void The_table_of_causes_matches_the_trials()
    {
        var table = CauseSection.Build(_failover.Findings).Tables.Single();
        Assert.Equal(
            ["reason", "v1", "v1_explicit", "v1_5", "v1_5_explicit", "v2", "v2_explicit"], table.Columns.Select(column => column.Name));
        string[][] expected =
        [
            .. from cause in Enum.GetValues<Cause>()
               let of = _failover.Trials.Where(trial => trial.Outcome.Reason == cause).ToList()
               where of.Count > 0
               select (string[])
               [
                   Spelling.Of(cause),
                   .. ProtocolVersion.Generations.SelectMany(version =>
                       new[] { of.Count(trial => trial.Version == version), of.Count(trial =>
                           trial.Version == version && trial.Outcome.Explicit) }).Select(Text),
               ],
        ];
        Assert.Equal(expected, table.Rows.Select(row => row.Cells.Select(cell => cell.Value).ToArray()));

        // There must be several causes, and some only partly explicit. Otherwise swapped columns would go unnoticed.
        Assert.InRange(expected.Length, 8, 100);
        Assert.Contains(expected, row => row[3] != row[4] && row[4] != "0");
    }

    /// <summary>In bursty, V1 never decides by a rule, V2 always does, and V1.5 sometimes does.</summary>
    [Fact]
    public void The_by_rule_column_is_shown_only_for_versions_that_sometimes_decide_by_rule()
    {
        var table = CauseSection.Build(
            new SimulatedFindings(ConfigReader.Load(ShippedConfigs.PathOf("bursty")), 400).Findings).Tables.Single();
        Assert.Equal(
            ["v1_5_explicit", "v1_5_hardened_explicit"],
            table.Columns.Where(column => column.Heading == "of which by a rule").Select(column => column.Name));
        Assert.Contains(table.Columns, column => column is { Name: "v2_explicit", Heading: null });
    }

    [Fact]
    [Heavy]
    public void The_table_of_paired_outcomes_matches_the_trials()
    {
        var table = PairSection.Build(_failover.Findings).Tables.Single(table => table.Name == "fates");
        Assert.Equal(
            ["first", "second", "first_fate", "second_caught_up", "second_rebuilt_by_decision", "second_rebuilt_by_accident",
                "second_not_recovered"], table.Columns.Select(column => column.Name));
        OutcomeKind[] OutcomesOf(ProtocolVersion version) =>
        [
            .. _failover.Trials.Where(trial => trial.Version == version)
                .Select(trial => OutcomeKinds.Of(trial.Outcome.Ended, trial.Outcome.Path, trial.Outcome.Explicit)),
        ];
        string[][] expected =
        [
            .. from version in (ProtocolVersion[])[ProtocolVersion.V1, ProtocolVersion.V15]
               let both = OutcomesOf(version).Zip(OutcomesOf(ProtocolVersion.V2)).ToList()
               from first in OutcomeKinds.All
               select (string[])
               [
                   version.Name,
                   "v2",
                   OutcomeKinds.Column(first),
                   .. OutcomeKinds.All.Select(second => Text(both.Count(pair => pair == (first, second)))),
               ],
        ];
        Assert.Equal(expected, table.Rows.Select(row => row.Cells.Select(cell => cell.Value).ToArray()));
        Assert.Equal(6_000, expected.Sum(row => row[3..].Sum(count => int.Parse(count, CultureInfo.InvariantCulture))));
        Assert.InRange(expected.Count(row => row[3..].Count(count => count != "0") > 1), 3, 8);
    }

    private static string Text(int count) => count.ToString(CultureInfo.InvariantCulture);
}
