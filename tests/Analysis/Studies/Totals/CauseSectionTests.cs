using WalSweep.Tests.Sweep.Results;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>Checks the tables of causes and of paired outcomes against the trials themselves.</summary>
public sealed class CauseSectionTests
{
    private static readonly SimulatedFindings _failover =
        new(ConfigReader.Load(StoredFolder.LockOf("release-4/failover")), 3_000);

    [Fact]
    [Heavy]
    public void The_table_of_causes_matches_the_trials()
    {
        var table = CauseSection.Of(_failover.Findings).Tables.Single();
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
        var table = CauseSection.Of(
            new SimulatedFindings(ConfigReader.Load(ShippedConfigs.PathOf("bursty")), 400).Findings).Tables.Single();
        Assert.Equal(
            ["v1_5_explicit", "v1_5_hardened_explicit"],
            table.Columns.Where(column => column.Heading == "of which by a rule").Select(column => column.Name));
        Assert.Contains(table.Columns, column => column is { Name: "v2_explicit", Heading: null });
    }

    private static string Text(int count) => count.ToString(CultureInfo.InvariantCulture);
}
