using System.Diagnostics;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary><c>completion</c> and <c>help</c>.</summary>
public sealed class CompletionTests
{
    /// <summary>Calls the script as bash does, to complete the last word of each line.</summary>
    [PosixFact]
    public void Bash_completes_commands_options_and_values()
    {
        using var folder = new TemporaryFolder();
        Directory.CreateDirectory(folder["results"]);
        File.WriteAllText(folder["log.csv"], "");
        (string Line, string Offered)[] expected =
        [
            ("walsweep re", "report replay"),
            ("walsweep --v", "--version"),
            ("walsweep run regi", "regions"),
            ("walsweep run --co", "--count --compare"),
            ("walsweep run regions --out ", "results"),
            ("walsweep run regions --out = res", "results"),
            ("walsweep run regions --threads ", ""),
            ("walsweep size --outages l", "log.csv"),
            ("walsweep compare flapping --protocols v2,v1", "v2,v1 v2,v1_5 v2,v1_5_built v2,v1_5_patched"),
            ("walsweep analyze results --format ", "csv json md text"),
            ("walsweep diff results --fail-on a", "accidental any"),
            ("walsweep diff results --fail-on rebuilt,s", "rebuilt,slower_recovery"),
            ("walsweep help pl", "plan plot"),
        ];
        string calls = string.Concat(expected.Select(call => $"offer '{call.Line}'\n"));
        File.WriteAllText(folder["script"], TestCli.Run("completion", "bash").Output + $$"""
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
    [InlineData("powershell", "    'replay -' = '--scenario --at ")]
    public void Completion_scripts_for_other_shells_list_the_commands(string shell, string line)
    {
        string script = TestCli.Run("completion", shell).Output;
        Assert.Contains($"\n{line}", script, StringComparison.Ordinal);
        Assert.All(
            (string[])["run", "size", "configs", "completion", "help"], verb => Assert.Contains(verb, script, StringComparison.Ordinal));
    }

    /// <summary>As a wildcard pattern, a word with an unclosed "[" raises an error.</summary>
    [Fact]
    public void PowerShell_completion_takes_the_typed_word_literally() =>
        Assert.Contains("$_.StartsWith($wordToComplete, ", TestCli.Run("completion", "powershell").Output, StringComparison.Ordinal);

    [Fact]
    public void The_help_command_prints_the_same_as_the_help_option()
    {
        Assert.Equal(TestCli.Run("--help"), TestCli.Run("help"));
        Assert.Equal(TestCli.Run("run", "--help"), TestCli.Run("help", "run"));
        MessageAssert.Names(TestCli.Run("help", "rum").Errors, "\"rum\"", " run?");
        MessageAssert.Names(TestCli.Run("completion", "tcsh").Errors, "SHELL: ", "bash, zsh, fish, powershell", "\"tcsh\"");
    }
}
