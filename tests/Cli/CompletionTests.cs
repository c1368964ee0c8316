using System.Diagnostics;
using WalSweep.Tests.Sweep.Replay;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary><c>completion</c> and <c>help</c>.</summary>
public sealed class CompletionTests
{
    /// <summary>What bash offers for the last word of each line, as its own completion calls the script.</summary>
    [PosixFact]
    public void BashOffersWhatCanBeTyped()
    {
        using var folder = new TemporaryFolder();
        Directory.CreateDirectory(folder["results"]);
        File.WriteAllText(folder["log.csv"], "");
        (string Line, string Offered)[] expected =
        [
            ("walsweep re", "report replay"),
            ("walsweep --v", "--version"),
            ("walsweep run quick", "quickstart"),
            ("walsweep run --co", "--count"),
            ("walsweep run quickstart --out ", "results"),
            ("walsweep run quickstart --out = res", "results"),
            ("walsweep run quickstart --threads ", ""),
            ("walsweep size --outages l", "log.csv"),
            ("walsweep compare flapping --protocols v2,v1", "v2,v1 v2,v1_5"),
            ("walsweep analyze results --format ", "csv json md text"),
            ("walsweep help pl", "plan"),
        ];
        string calls = string.Concat(expected.Select(call => $"offer '{call.Line}'\n"));
        File.WriteAllText(folder["script"], Replays.Run("completion", "bash").Output + $$"""
            cd '{{folder.Path}}'
            offer() {
              read -ra COMP_WORDS <<< "$1"
              if [[ $1 == *' ' ]]; then COMP_WORDS+=(''); fi
              COMP_CWORD=$((${#COMP_WORDS[@]} - 1)) COMPREPLY=()
              _walsweep
              echo "${COMPREPLY[*]}"
            }
            {{calls}}
            """);
        using var bash = Process.Start(new ProcessStartInfo("bash", ["--norc", folder["script"]]) { RedirectStandardOutput = true })!;
        Assert.Equal(expected.Select(call => call.Offered), bash.StandardOutput.ReadToEnd().TrimEnd('\n').Split('\n'));
    }

    [Theory]
    [InlineData("zsh", "    replay) _arguments ")]
    [InlineData("fish", "complete -c walsweep -n '__fish_seen_subcommand_from replay' -l svg -r -F -d ")]
    [InlineData("powershell", "    'replay -' = '--scenario --protocol ")]
    public void OtherShellsGetEveryCommand(string shell, string line)
    {
        string script = Replays.Run("completion", shell).Output;
        Assert.Contains($"\n{line}", script, StringComparison.Ordinal);
        Assert.All(
            (string[])["run", "size", "configs", "completion", "help"], verb => Assert.Contains(verb, script, StringComparison.Ordinal));
    }

    /// <summary>As a wildcard pattern, a word with an unclosed "[" raises an error.</summary>
    [Fact]
    public void PowerShellTakesTheTypedWordLiterally() =>
        Assert.Contains("$_.StartsWith($wordToComplete, ", Replays.Run("completion", "powershell").Output, StringComparison.Ordinal);

    [Fact]
    public void HelpIsACommandToo()
    {
        Assert.Equal(Replays.Run("--help"), Replays.Run("help"));
        Assert.Equal(Replays.Run("run", "--help"), Replays.Run("help", "run"));
        Assert.StartsWith("Unknown command \"rum\". Did you mean run?\n", Replays.Run("help", "rum").Errors, StringComparison.Ordinal);
        Assert.StartsWith("SHELL: expected one of bash, zsh, fish, powershell, found \"tcsh\"\n", Replays.Run("completion", "tcsh").Errors,
            StringComparison.Ordinal);
    }
}
