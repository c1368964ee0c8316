using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary>Commands with <c>--out DIR</c> replace only their own files.</summary>
public sealed class AnswerFolderTests : IDisposable
{
    private const string _check = "check bursty --faults 2 --protocols v2", _rules = "rules bursty --from v2 --to v2 --faults 3";

    /// <summary>For each command, its arguments and one of its files.</summary>
    private static readonly Dictionary<string, (string Command, string File)> _examples = new()
    {
        ["check"] = (_check, "v2-no_primary.json"),
        ["rules"] = (_rules, "design.json"),
        ["why"] = ("why bursty v2 rebuilt", "example-1.json"),
        ["compare"] = ("compare brief_disconnect", "compare.md"),
        ["fleet"] = ("fleet my-fleet --only vm,deploy,replica --protocols v2", "fleet.csv"),
        ["server"] = ("server --count 1 --set server.volumes=2", "slide-server.png"),
        ["size"] = ("size bursty", "sizing.png"),
        ["configs"] = ("configs regions", "walsweep.schema.json"),
    };

    /// <summary>Their examples search for several seconds, so only the full sample has them.</summary>
    private static readonly string[] _slowVerbs = ["check", "size", "why"];

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    /// <summary>The folder of <c>run</c> and <c>plan</c> is a results folder, and <c>plot --out</c> names a file.</summary>
    public static TheoryData<string> Commands => new(
        from verb in CommandLine.Verbs
        where verb.Name is not ("run" or "plan" or "plot")
        where TestSample.IsFull || !_slowVerbs.Contains(verb.Name)
        where verb.Build(new(TextWriter.Null, TextWriter.Null, false, false, 80, true)).Options.Any(option => option.Name == "--out")
        select verb.Name);

    [Theory]
    [MemberData(nameof(Commands))]
    [Heavy]
    [Sampled]
    public void A_command_keeps_a_users_file_and_lists_its_own(string verb)
    {
        var (command, name) = Assert.Contains(verb, _examples);
        File.WriteAllText(_folder[name], "mine");
        var errors = TestCli.Expect(ExitCodeOf(command), [.. command.Split(' '), "--out", _folder.Path]).Errors;
        MessageAssert.Names(errors, $"{name}.kept-1");
        Assert.DoesNotContain("earlier answer", errors, StringComparison.Ordinal);
        Assert.Equal("mine", File.ReadAllText(_folder[$"{name}.kept-1"]));

        // A copied config is the user's from the start.
        var written = Directory.GetFiles(_folder.Path).Select(path => Path.GetFileName(path))
            .Except([$"{name}.kept-1", AnswerFolder.ListName, "regions.json"]);
        Assert.All(written, file => MessageAssert.Names(File.ReadAllText(_folder[AnswerFolder.ListName]), file));
    }

    [Theory]
    [InlineData(_check, "v2-no_primary.json")]
    [Heavy]
    public void A_users_file_or_edit_is_kept_and_an_earlier_answer_is_replaced(string command, string name)
    {
        string Run(string lease) => TestCli.Expect(
            ExitCodeOf(command), [.. command.Split(' '), "--set", $"parameters.lease_timeout={lease}", "--out", _folder.Path]).Errors;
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
    [Nightly]
    public void Running_out_of_space_exits_with_3()
    {
        foreach (var command in (string[])[_check, _rules])
        {
            using var run = Walsweep.StartIn(
                "export DOTNET_EnableWriteXorExecute=0; ulimit -f 1", [.. command.Split(' '), "--out", _folder.Path]);
            Assert.True(run.WaitForExit() == ExitCode.Incomplete, run.Errors);
        }
    }

    /// <summary>V2 loses writes if a disk dies, so its check fails.</summary>
    private static int ExitCodeOf(string command) => command == _check ? ExitCode.Unequal : ExitCode.Done;
}
