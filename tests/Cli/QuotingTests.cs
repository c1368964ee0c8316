using WalSweep.Tests.Sweep.Results;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary>A shell reads the commands that we print as the words that we meant.</summary>
public sealed class QuotingTests
{
    private static readonly string[] _awkward =
    [
        "", "R&D", "a b$(echo X)", "it's", "''", "a\"b", "`echo X`", "$PWD", "~", "~/x", "#x", "*", "{a,b}", "a\\", "!!", "a=~", "größe",
        "two\nlines\n", "a\r\nb", "a\u00a0b", "a\u200d'\u001b7",
    ];

    [PosixFact]
    public void A_shell_reads_every_quoted_word_back_unchanged()
    {
        string[] words = [.. _awkward, .. Enumerable.Range(1, 127).Select(code => $"a{(char)code}b")];
        string printed = TerminalText.Plain(CommandText.For("walsweep", words));
        Assert.Equal(words, WordsOf(printed));
        Assert.Equal(words, WordsOf(printed, "bash"));
    }

    [Fact]
    public void Plain_words_are_not_quoted() => Assert.Equal(
        "walsweep run results/a_1-b.json --shard 0/8 --set count=1e6",
        CommandText.For("walsweep", ["run", "results/a_1-b.json", "--shard", "0/8", "--set", "count=1e6"]));

    [Theory]
    [InlineData(@"C:\results\a", @"C:\results\a")]
    [InlineData("", "\"\"")]
    [InlineData("R&D", "\"R&D\"")]
    [InlineData("a,b", "\"a,b\"")]
    [InlineData("it's", "\"it's\"")]
    [InlineData(@"my results\", @"""my results\\""")]
    [InlineData(@"\\server\c$\r", @"""\\server\c$\r""")]
    [InlineData("it's $(echo X)", "'it''s $(echo X)'")]
    [InlineData("a\"b", "'a\"b'")]
    public void Words_are_quoted_by_Windows_rules_for_Windows(string word, string expected) =>
        Assert.Equal(expected, ShellText.QuoteForWindows(word));

    [PosixFact]
    public void Suggested_commands_quote_the_results_folder()
    {
        using var folder = new TemporaryFolder();
        string root = folder["R&D's b$(echo X)"];
        string errors = TestCli.Run("run", ConfigFiles.Calm(folder, 10), "--shard", "0/1", "--out", root).Errors;
        Assert.Equal(["merge", root], WordsOf(errors.Split("type: ")[1]));

        var layout = new ResultsLayout(root);
        File.Delete(layout.RowsPath(0));
        Assert.Equal(["run", layout.ConfigLockPath, "--out", root], WordsOf(TestCli.Run("status", root).Errors.Split("with: ")[1]));
    }

    [PosixFact]
    public void A_suggested_option_quotes_its_value()
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy("counts-9", folder["R&D"]);
        TestCli.Run("run", StoredFolder.ConfigOf("counts-9"), "--out", folder["new"], "--shard", "0/1");
        string advice = TestCli.Run("merge", folder["R&D"], folder["new"]).Errors.Split("shards with ")[1].Split(" instead")[0];
        Assert.Equal(["--out", folder["R&D"]], WordsOf($"walsweep {advice}"));
    }

    /// <summary>A page is the same on all systems, so its stored commands must contain no text of the user but these names.</summary>
    [Fact]
    public void Valid_sweep_and_version_names_need_no_quotes()
    {
        string[] names =
        [
            .. Enumerable.Range(0, char.MaxValue).SelectMany(code => new[] { $"{(char)code}a", $"a{(char)code}" })
                .Where(name => FieldRules.IsName(name) || ProtocolVersion.IsName(name)),
        ];
        Assert.Contains("a-", names);
        Assert.Equal(names, names.Select(ShellText.QuoteForPosix));
        Assert.Equal(names, names.Select(ShellText.QuoteForWindows));
    }

    /// <summary>The arguments that the program would get.</summary>
    internal static string[] WordsOf(string command, string shell = "sh")
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["typed"], $"walsweep() {{ printf '%s\\0' \"$@\" >words; }}\n{command}");
        Assert.Equal((0, ""), OtherProgram.Run(folder.Path, null, shell, "typed"));
        return File.ReadAllText(folder["words"]).Split('\0')[..^1];
    }
}
