using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary>
/// A test that needs a pseudo-terminal. The skip reason is added to the name, because <c>dotnet test</c> prints only the name of a skipped
/// test.
/// </summary>
public sealed class TerminalFactAttribute : FactAttribute
{
    private static readonly Lazy<bool> _isAvailable = new(IsAvailable);

    public TerminalFactAttribute([CallerMemberName] string test = "")
    {
        if (!_isAvailable.Value)
        {
            Skip = "needs the script command from util-linux";
            DisplayName = $"{test} ({Skip})";
        }
    }

    /// <summary>Other programs named script take different options.</summary>
    private static bool IsAvailable()
    {
        try
        {
            using var asked = Process.Start(
                new ProcessStartInfo("bash", ["-c", "timeout 5 script --version </dev/null 2>&1"]) { RedirectStandardOutput = true })!;
            return OperatingSystem.IsLinux() && asked.StandardOutput.ReadToEnd().Contains("util-linux", StringComparison.Ordinal);
        }
        catch (Win32Exception)
        {
            return false;
        }
    }
}

/// <summary>The progress bar and the table, as a terminal receives them.</summary>
public sealed partial class TerminalTests
{
    /// <summary>
    /// NO_COLOR turns off only colours (no-color.org), so bold text and cursor movement remain. An empty value means unset.
    /// </summary>
    [TerminalFact]
    [Heavy]
    public void A_terminal_gets_colours_unless_NO_COLOR_is_set()
    {
        using var folder = new TemporaryFolder();
        string config = ConfigFiles.Stormy(folder, 100);
        string coloured = Run("", config, folder["out"]);
        Directory.Delete(folder["out"], recursive: true);
        string plain = Run("1", config, folder["out"]);
        Assert.Contains(Renditions(coloured), IsColour);
        Assert.Matches(@"\x1b\[38;5;\d+m█", coloured);
        Assert.DoesNotContain(Renditions(plain), IsColour);

        // Only known escape sequences appear: bold, reset, cursor up, show and hide cursor, clear line, links, and the runtime's terminal
        // setup.
        Assert.All(EscapeSequences().Matches(plain).Select(code => code.Value[1..]), code =>
            Assert.Matches(@"^(\[[01]m|\[\d+A|\[2K|\[\?25[lh]|\[\?1h|=|\]8;;(file:///.*)?\x1b\\)$", code));
        Assert.NotEmpty(Words(plain));
        Assert.Equal(Words(coloured), Words(plain));
    }

    private static string Run(string noColour, string config, string folder)
    {
        using var run = Walsweep.StartOnTerminal(noColour, "run", config, "--out", folder, "--no-slides");
        Assert.Equal(ExitCode.Done, run.WaitForExit());
        Assert.Contains("\u2501", run.Output, StringComparison.Ordinal); // a progress bar
        string page = Path.Combine(folder, "report", "index.html");
        Assert.Contains($"\u001b]8;;{new Uri(page).AbsoluteUri}\u001b\\{page}\u001b]8;;\u001b\\", run.Output, StringComparison.Ordinal);
        return run.Output;
    }

    /// <summary>The parameters of all SGR (text style) sequences.</summary>
    private static IEnumerable<string> Renditions(string output) =>
        EscapeSequences().Matches(output).Select(code => code.Value).Where(code => code[^1] == 'm').SelectMany(code =>
            code[2..^1].Split(';'));

    /// <summary>A foreground or background colour: basic, bright or from the palette.</summary>
    private static bool IsColour(string rendition) =>
        int.TryParse(rendition, out int number) && number is (>= 30 and <= 38) or (>= 40 and <= 48) or (>= 90 and <= 107);

    /// <summary>The lines of the table as words.</summary>
    private static IEnumerable<string> Words(string output) =>
        EscapeSequences().Replace(output, "").Split('\n').SkipWhile(line => !line.Contains("no rebuild", StringComparison.Ordinal))
            .TakeWhile(line => !line.StartsWith("Report: ", StringComparison.Ordinal))
            .Where(line => !line.StartsWith("After ", StringComparison.Ordinal)) // only a slow run says what it is doing
            .Select(line => string.Join(' ', line.Split((char[])[' ', '\r'], StringSplitOptions.RemoveEmptyEntries)));

    /// <summary>One escape sequence.</summary>
    [GeneratedRegex(@"\x1b(\[[0-9;?]*[@-~]|\][^\x1b]*\x1b\\|[^\[\]])")]
    private static partial Regex EscapeSequences();
}
