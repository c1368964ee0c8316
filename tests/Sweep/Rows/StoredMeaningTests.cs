using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Sweep.Rows;

/// <summary>
/// Parquet footers store descriptions. Changing one would change the bytes of parts, so that shards from different releases would no
/// longer agree. If a test fails after rewording, add the released text to <see cref="CorrectedMeanings"/>.
/// </summary>
public sealed class StoredMeaningTests
{
    [Fact]
    public void Parameters_are_stored_in_the_wording_of_Release_2()
    {
        string[] released = Golden.Read("tests/Sweep/Rows/release-2-meanings.txt").Split('\n', StringSplitOptions.RemoveEmptyEntries);
        Assert.NotEmpty(released);
        Assert.Empty(
            released.Except(ParameterSpace.All.Select(parameter => $"{parameter.Key}: {CorrectedMeanings.Stored(parameter.Meaning)}")));
    }

    [Theory]
    [InlineData("disks")]
    [InlineData("failover")]
    [InlineData("overnight")]
    public void A_new_part_stores_the_same_descriptions_as_a_part_of_Release_3(string sweep)
    {
        var layout = new ResultsLayout(Golden.PathOf($"tests/Sweep/Results/Released/release-3/{sweep}"));
        using var released = RowReader.Open(layout.RowsPath(0));
        var descriptions = SweepColumns.MetadataOf(StoredSweep.ConfigOf(layout))
            .Where(entry => entry.Key.Split('.')[1] is "column" or "auto" && released.File[entry.Key] is not null).ToList();

        Assert.Contains(RowColumns.BestRecoveryS.Metadata, descriptions);
        Assert.Contains(RowColumns.WalPinnedByteS.Metadata, descriptions);
        Assert.All(descriptions, entry => Assert.Equal(released.File[entry.Key], entry.Value));
    }

    [Fact]
    public void A_cell_file_stores_the_released_descriptions()
    {
        var config = SmallSweep.Config(1);
        var counts = SweepTally.CountsOf(config);
        var (_, table) = CellFiles.TablesOf(config, counts, counts.Maps[0]).First();
        var pinned = table.Columns.Single(column => column.Name == "wal_pinned_byte_s");

        Assert.Contains("checkpoint window", pinned.Meaning, StringComparison.Ordinal);
        Assert.Equal(
            "[byte·s] WAL kept for recovering replicas beyond what is kept anyway, summed over time and over all trials.",
            pinned.Metadata.Value);
        Assert.Equal(
            "Trials with this outcome: the replica was given up, or was not in step at the end.",
            table.Columns.Single(column => column.Name == "not_recovered").Metadata.Value);
    }
}
