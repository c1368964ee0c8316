using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Sweep.Results;

/// <summary>Every command that reads rows names a damaged part in one line, and exits with 4.</summary>
public sealed class DamagedPartTests
{
    [Theory]
    [InlineData("diff good bad")]
    [InlineData("diff bad good")]
    [InlineData("diff bad bad")]
    [InlineData("analyze bad --rows")]
    [InlineData("analyze bad --rows --map plane")]
    [InlineData("replay bad --scenario 7")]
    [InlineData("verify bad")]
    [InlineData("merge new bad")]
    public void Every_command_that_reads_rows_names_a_damaged_part(string command)
    {
        // The first page, and the footer.
        foreach (Index place in (Index[])[40, ^100])
        {
            using var folder = new TemporaryFolder();
            StoredFolder.Copy("counts-10", folder["good"]);
            StoredFolder.Copy("counts-10", folder["bad"]);
            string part = new ResultsLayout(folder["bad"]).RowsPath(0);
            byte[] bytes = File.ReadAllBytes(part);
            bytes[place] ^= 0xff;
            File.WriteAllBytes(part, bytes);
            AssertNamed(part, [.. command.Split(' ').Select(word => word is "good" or "bad" or "new" ? folder[word] : word)]);
        }
    }

    [Fact]
    [Heavy]
    public void Diff_notices_damage_in_any_column()
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy("counts-10", folder["good"]);
        StoredFolder.Copy("counts-10", folder["bad"]);
        string part = new ResultsLayout(folder["bad"]).RowsPath(0);
        byte[] intact = File.ReadAllBytes(part);
        using var reader = RowReader.Open(intact, part);
        foreach (var chunk in reader.File.RowGroups[^1].Columns)
        {
            byte[] bytes = [.. intact];
            bytes[chunk.Offset + chunk.StoredBytes - 1] ^= 1;
            File.WriteAllBytes(part, bytes);
            AssertNamed(part, ["diff", folder["good"], folder["bad"]]);
        }
    }

    [Fact]
    public void Replay_names_a_part_that_belongs_to_another_sweep()
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy("counts-10", folder.Path);
        string part = new ResultsLayout(folder.Path).RowsPath(0);
        File.Copy(new ResultsLayout(StoredFolder.PathOf("choices")).RowsPath(0), part, overwrite: true);
        AssertNamed(part, ["replay", folder.Path, "--scenario", "7"]);
    }

    [Theory]
    [InlineData("diff", null)]
    [InlineData("analyze", "--rows")]
    public void A_part_that_cannot_be_opened_is_a_usage_error_and_is_named(string verb, string? option)
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy("counts-10", folder.Path);
        string part = new ResultsLayout(folder.Path).RowsPath(0);
        using var held = File.Open(part, FileMode.Open, FileAccess.ReadWrite, FileShare.None);
        var (exitCode, _, errors) = TestCli.Run(verb, folder.Path, option ?? folder.Path);
        Assert.Equal(ExitCode.Usage, exitCode);
        Assert.Contains(part, Assert.Single(errors.TrimEnd().Split('\n')), StringComparison.Ordinal);
    }

    private static void AssertNamed(string part, string[] arguments)
    {
        var (exitCode, _, errors) = TestCli.Run(arguments);
        Assert.True(exitCode == ExitCode.Unequal, errors);
        var lines = errors.TrimEnd().Split('\n').Where(line => !line.StartsWith("Remove ", StringComparison.Ordinal));
        Assert.StartsWith(part, Assert.Single(lines), StringComparison.Ordinal);
    }
}
