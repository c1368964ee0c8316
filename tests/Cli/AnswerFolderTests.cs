using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary><c>check --out</c> and <c>rules --out</c> replace only their own files.</summary>
public sealed class AnswerFolderTests : IDisposable
{
    private const string _check = "check quickstart --faults 2 --protocols v2", _rules = "rules quickstart --from v2 --to v2 --faults 3";

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(_check, "v2-no_primary.json")]
    [InlineData(_rules, "design.json")]
    [Heavy]
    public void A_users_file_or_edit_is_kept_and_an_earlier_answer_is_replaced(string command, string name)
    {
        string Run(string lease) => TestCli.Expect(
            ExitCode.Done, [.. command.Split(' '), "--set", $"parameters.lease_timeout={lease}", "--out", _folder.Path]).Errors;
        File.WriteAllText(_folder[name], "mine");
        MessageAssert.Names(Run("11s"), $"{name}.kept-1");

        var first = File.ReadAllText(_folder[name]);
        Assert.DoesNotContain("kept", Run("12s"), StringComparison.Ordinal);
        Assert.NotEqual(first, File.ReadAllText(_folder[name]));

        File.WriteAllText(_folder[name], "edited");
        MessageAssert.Names(Run("12s"), $"{name}.kept-2");
        var kept = Directory.GetFiles(_folder.Path, "*.kept-*").Order(StringComparer.Ordinal);
        Assert.Equal(["mine", "edited"], kept.Select(File.ReadAllText));
    }

    [PosixFact]
    [Heavy]
    public void Running_out_of_space_exits_with_3()
    {
        foreach (var command in (string[])[_check, _rules])
        {
            using var run = Walsweep.StartIn(
                "export DOTNET_EnableWriteXorExecute=0; ulimit -f 1", [.. command.Split(' '), "--out", _folder.Path]);
            Assert.True(run.WaitForExit() == ExitCode.Incomplete, run.Errors);
        }
    }
}
