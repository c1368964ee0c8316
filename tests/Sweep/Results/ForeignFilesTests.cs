using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Sweep.Results;

public sealed class ForeignFilesTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    private string Root => _folder["paper"];

    private string[] Run => ["run", "regions", "--count", "10", "--out", Root];

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("report/index.html")]
    [InlineData("report/summary.csv", ".lock")]
    [InlineData("report/.files")]
    [InlineData("cells/plane.parquet")]
    [InlineData("runs/.draft.tmp")]
    [InlineData("rows/mine.csv")]
    [InlineData("receipts/shard=00000/part-00000.json")]
    [InlineData("manifest.json")]
    [InlineData("rows/shard=00000/part-00000.parquet")]
    public void Run_shard_and_merge_refuse_a_folder_with_a_foreign_file_and_change_nothing(params string[] files)
    {
        Array.ForEach(files, Write);
        StoredFolder.Copy("release-7/boundaries", _folder["source"]);
        var before = StoredFolder.Everything(Root);
        string[][] commands = [Run, [.. Run, "--shard", "0/2"], ["merge", Root, _folder["source"]]];
        foreach (string[] command in commands)
        {
            MessageAssert.Names(TestCli.Expect(ExitCode.Usage, command).Errors, "is not a results folder", Path.GetFileName(files[0]));
            Assert.Equal(before, StoredFolder.Everything(Root));
        }
    }

    [Theory]
    [InlineData(".lock")]
    [InlineData(".lock", "runs/..time-limit.host_1_abcdefgh.tmp")]
    [InlineData(".lock", "runs/.time-limit", ".config.lock.json.host_1_abcdefgh.tmp")]
    [InlineData("runs/20260101T120000.000Z-host_1.json", "runs/.progress.host_1_abcdefgh.tmp", "rows/shard=00000/.part-00000.parquet.tmp")]
    public void A_run_that_was_killed_before_its_first_part_resumes(params string[] leftovers)
    {
        foreach (string folder in new ResultsLayout(Root).Folders)
        {
            Directory.CreateDirectory(folder);
        }

        Array.ForEach(leftovers, Write);
        TestCli.Expect(ExitCode.Done, [.. Run, "--no-report"]);
        TestCli.Expect(ExitCode.Done, "verify", Root);
    }

    [Fact]
    public void Files_that_are_not_in_the_way_are_allowed_and_kept()
    {
        string[] files =
        [
            ".gitignore", ".git/HEAD", "report/.gitkeep", "report/Thumbs.db", "rows/lost+found/1", "lost+found/1", "nohup.out",
            "night.json", ".draft.tmp", ".manifest.json.backup.tmp", "runs/night.log", "runs/night.json", "report/notes.md", "cells/a.sql",
        ];
        Array.ForEach(files, Write);
        TestCli.Expect(ExitCode.Done, [.. Run, "--no-report"]);
        Assert.All(files, file => Assert.Equal("mine", File.ReadAllText(Path.Combine(Root, file))));
        Assert.Equal(HostFacts.ProgramVersion, RunRecord.LastProgramVersion(new ResultsLayout(Root)));
    }

    [Fact]
    public void Setting_a_sweep_aside_leaves_other_files_in_place()
    {
        string[] own = ["config.lock.json", "rows/shard=00000/part-00000.parquet", "report/index.html"];
        string[] others = ["night.log", "drafts/one.tex"];
        Array.ForEach([.. own, .. others], Write);
        string aside = SweepFolder.SetAside(Root);
        Assert.Equal(own, own.Concat(others).Where(file => File.Exists(Path.Combine(aside, file))));
        Assert.Equal(others, own.Concat(others).Where(file => File.Exists(Path.Combine(Root, file))));
    }

    [Fact]
    public void A_shard_can_start_while_another_is_creating_the_folder()
    {
        var config = SmallSweep.Config(10);
        SweepFolder Open() => SweepFolder.OpenShared(Root, config, () => Assert.Fail("A shard had to wait."), CancellationToken.None);
        using var first = Open();
        foreach (string folder in first.Layout.Folders)
        {
            Directory.CreateDirectory(folder);
            Open().Dispose();
        }

        using var unfinishedConfig = AtomicFile.CreateShared(first.Layout.ConfigLockPath);
        using var second = Open();
        Assert.True(second.IsShared);
    }

    private void Write(string file)
    {
        string path = Path.Combine(Root, file);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, "mine");
    }
}
