using System.Text.RegularExpressions;
using WalSweep.Tests.Cli;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Repository;

/// <summary>Follows the guide from an empty folder, as a new user would.</summary>
public sealed partial class GuideTests
{
    /// <summary>These take minutes together, so only the full sample has them. No other command reads their files.</summary>
    private static readonly string[] _slowCommands =
        ["merge ", "check ", "compare found/", "rules ", "fleet my-fleet.json --compare"];

    [Fact]
    [Heavy]
    [Sampled]
    public void The_commands_of_the_guide_print_the_lines_that_it_shows()
    {
        using var folder = new TemporaryFolder();
        var pages = Directory.GetFiles(Golden.PathOf("docs/guide"), "*.md").Order(StringComparer.Ordinal);
        Assert.All(pages, page => Assert.Matches(Command(), File.ReadAllText(page)));
        var guide = string.Concat(pages.Select(File.ReadAllText)).ReplaceLineEndings("\n");
        foreach (var file in SavedFile().Matches(guide).AsEnumerable())
        {
            File.WriteAllText(folder[file.Groups["name"].Value], file.Groups["text"].Value);
        }

        var commands = Command().Matches(guide);
        Assert.Equal(Regex.Count(guide, @"(?m)^\$ "), commands.Count);
        Assert.NotEmpty(commands);
        Assert.All(TestSample.Cases(commands, IsQuick), command =>
        {
            using var run = Walsweep.StartInFolder(folder[""], command.Groups["arguments"].Value.Replace("\"", "").Split(' '));

            // The guide asks for the status of a sweep that is unfinished, and checks versions that are unsafe.
            var exitCode = command.Groups["arguments"].Value.Replace("\"", "").Split(' ')[0] switch
            {
                "status" => ExitCode.Incomplete,
                "check" => ExitCode.Unequal,
                _ => ExitCode.Done,
            };
            Assert.Equal(exitCode, run.WaitForExit());
            var printed = Plain($"{run.Output}\n{run.Errors}");
            foreach (var part in command.Groups["shown"].Value.Split('\n', '…').Select(Plain))
            {
                Assert.True(printed.Contains(part, StringComparison.Ordinal), $"\"{part}\" is missing in:\n{run.Output}{run.Errors}");
            }
        });
    }

    private static bool IsQuick(Match command) =>
        !Array.Exists(_slowCommands, slow => command.Groups["arguments"].Value.StartsWith(slow, StringComparison.Ordinal));

    /// <summary>Tables are padded to the width of the terminal, and Windows has its own slashes.</summary>
    private static string Plain(string text) => Regex.Replace(text, @"\s+", " ").Replace('\\', '/').Trim();

    [GeneratedRegex(@"[Ss]ave this as `(?<name>[^`]+)`[^`]*```\w+\n(?<text>[^`]*)```")]
    private static partial Regex SavedFile();

    [GeneratedRegex(@"(?m)^\$ walsweep (?<arguments>.*)\n(?<shown>(?:(?!\$ |```).*\n)*)")]
    private static partial Regex Command();
}
