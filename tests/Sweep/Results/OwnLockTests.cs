using System.Text.RegularExpressions;
using WalSweep.Tests.Cli;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Sweep.Results;

/// <summary>Whatever became of its config, a folder resumes from its own lock, and a refusal prints that command.</summary>
public sealed class OwnLockTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public static TheoryData<string> OfModel4 =>
    [
        .. Directory.GetFiles(StoredFolder.PathOf(""), ConfigLock.FileName, SearchOption.AllDirectories)
            .Select(path => Path.GetDirectoryName(path)!)
            .Where(root => StoredModel.Find(new(root)) is { Version: Simulation.ModelVersion })
            .Select(root => Path.GetRelativePath(StoredFolder.PathOf(""), root)),
    ];

    public void Dispose() => _folder.Dispose();

    [Theory]
    [Heavy]
    [MemberData(nameof(OfModel4))]
    public void The_printed_command_finishes_and_extends_a_stored_folder(string name)
    {
        var layout = new ResultsLayout(_folder["old"]);
        StoredFolder.Copy(name, layout.Root);
        var identity = FolderAudit.FindIdentity(layout)!;
        long count = SweepFolder.ReadLocked(layout)!.Count + 10;

        string[] resume = [.. CommandIn(TestCli.Expect(ExitCode.OtherSweep, "run", "regions", "--out", layout.Root).Errors), "--no-report"];
        Assert.Equal(["run", layout.ConfigLockPath, "--out", layout.Root, "--no-report"], resume);
        TestCli.Expect(ExitCode.Done, resume);
        TestCli.Expect(ExitCode.Done, [.. resume, "--count", FormattableString.Invariant($"{count}")]);

        TestCli.Expect(ExitCode.Done, "verify", layout.Root);
        Assert.Equal(count, SweepFolder.ReadLocked(layout)!.Count);
        Assert.True(FolderAudit.FindIdentity(layout)!.GoesWith(identity));
    }

    [Fact]
    public void A_folder_of_Release_7_keeps_the_four_rules_of_V2_amended()
    {
        StoredFolder.Copy("release-7/boundaries", _folder.Path);
        TestCli.Expect(ExitCode.Done, "run", _folder[ConfigLock.FileName], "--out", _folder.Path, "--count", "150", "--no-report");
        var amended = SweepFolder.ReadLocked(new(_folder.Path))!.Protocols.OfType<Variant>().Single();
        Assert.Equal(4, amended.OwnRules.Count());
        MessageAssert.Names(VariantText.Definition(amended), "four rules", "rebuild_retries");
    }

    [PosixFact]
    [Heavy]
    public void A_finished_folder_that_is_set_aside_comes_with_the_command_that_uses_it()
    {
        StoredFolder.Copy("release-9/boundaries", _folder["results/boundaries"]);
        using var run = Walsweep.StartInFolder(_folder.Path, "run", "boundaries", "--count", "100", "--no-report");
        Assert.True(run.WaitForExit() == ExitCode.Done, run.Errors);

        using var again = Walsweep.StartInFolder(_folder.Path, [.. CommandIn(run.Errors), "--no-report"]);
        Assert.True(again.WaitForExit() == ExitCode.Done, again.Errors);
        MessageAssert.Names(again.Errors, "results/boundaries-1", "Nothing to simulate");
    }

    private static string[] CommandIn(string message) =>
        [.. Regex.Match(message, @"(?<=walsweep )run .*config\.lock\.json.*").Value.Split(' ').Select(word => word.Trim('\'', '"'))];
}
