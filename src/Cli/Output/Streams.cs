using Spectre.Console;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Config;

namespace WalSweep.Cli;

/// <summary>Where the program prints, and whether that is a terminal.</summary>
/// <param name="Output">Standard output, for results.</param>
/// <param name="Errors">
/// Standard error, for everything else. Write to it through <see cref="Messages"/>, unless you draw on a terminal.
/// </param>
/// <param name="OutputIsTerminal">Whether <paramref name="Output"/> is a terminal.</param>
/// <param name="ErrorsAreTerminal">Whether <paramref name="Errors"/> is a terminal.</param>
/// <param name="Width">Columns of the terminal.</param>
/// <param name="NoColour">Whether NO_COLOR is set and not empty (no-color.org).</param>
internal sealed record Streams(
    TextWriter Output, TextWriter Errors, bool OutputIsTerminal, bool ErrorsAreTerminal, int Width, bool NoColour)
{
    private const string _noColour = "NO_COLOR";
    private const int _widthWhereUnknown = 120;

    /// <summary>Writes messages to <see cref="Errors"/>, made safe for a terminal. Messages that cannot be written are dropped.</summary>
    public TextWriter Messages { get; } = new MessageWriter(Errors);

    /// <summary>Opens a page in the browser, and returns whether that worked. Null in tests.</summary>
    internal Func<string, bool>? OpenPage { get; init; }

    /// <summary>Whether the command has the process to itself. Only then does it pause all threads to lower its peak memory.</summary>
    internal bool OwnsProcess { get; private init; }

    /// <summary>The streams of this process.</summary>
    public static Streams OfProcess()
    {
        bool noColour = !string.IsNullOrEmpty(Environment.GetEnvironmentVariable(_noColour));
        if (!noColour)
        {
            // An empty value means unset, but Spectre only checks that it exists.
            Environment.SetEnvironmentVariable(_noColour, null);
        }

        if (OperatingSystem.IsWindows())
        {
            // The console's code page lacks ✓ and ✗. Unlike UTF-8, UTF-16 leaves that code page as it is for the next program.
            Console.OutputEncoding = Encoding.Unicode;
        }

        return new(
            new OutputWriter(Console.IsOutputRedirected ? Utf8Writer(Console.OpenStandardOutput()) : Console.Out),
            Console.IsErrorRedirected ? Utf8Writer(Console.OpenStandardError()) : Console.Error,
            !Console.IsOutputRedirected,
            !Console.IsErrorRedirected,
            WidthOf(Environment.GetEnvironmentVariable("COLUMNS"), Console.IsOutputRedirected ? 0 : Console.WindowWidth),
            noColour)
        {
            OpenPage = Browser.OpenOnDesktop,
            OwnsProcess = true,
        };
    }

    internal static int WidthOf(string? columns, int console) =>
        int.TryParse(columns, CultureInfo.InvariantCulture, out int width) && width > 0 ? width
        : console > 0 ? console : _widthWhereUnknown;

    /// <summary>Files and pipes get UTF-8 in every locale, as SVG and JSON require. Only a terminal gets its own encoding.</summary>
    private static TextWriter Utf8Writer(Stream stream) =>
        TextWriter.Synchronized(new StreamWriter(stream, new UTF8Encoding(encoderShouldEmitUTF8Identifier: false)) { AutoFlush = true });

    /// <summary>Whether a terminal shows colours. A dumb one does not, and NO_COLOR turns them off.</summary>
    internal bool TakesColours(TextWriter terminal) =>
        !NoColour && AnsiConsole.Create(new AnsiConsoleSettings { Out = new AnsiConsoleOutput(terminal) }).Profile.Capabilities.Ansi;

    /// <summary>Prints a message to standard error.</summary>
    public void Say(string text) => Messages.WriteLine(text);

    internal void Say(IEnumerable<string> messages)
    {
        foreach (var message in messages)
        {
            Say(message);
        }
    }

    internal void Warn(IEnumerable<ConfigError> warnings) => Say(warnings.Select(warning => $"warning: {warning}"));

    /// <summary>Prints a line of the results to standard output.</summary>
    public void Give(string text) => Output.WriteLine(TerminalText.Plain(text));

    internal void Give(IEnumerable<string> lines)
    {
        foreach (var line in lines)
        {
            Give(line);
        }
    }

    /// <summary>The lines of a table, fitted to standard output.</summary>
    internal IEnumerable<string> Fit(ReportTable table) => TableText.Aligned(table, Width, OutputIsTerminal);

    internal IEnumerable<string> Fit(IEnumerable<(string Name, string Text)> items) => TerminalLayout.List(items, Width, OutputIsTerminal);

    /// <summary>Prints named facts. Their texts start in column 13, where scripts expect them.</summary>
    internal void GiveFacts(IEnumerable<(string Name, string Text)> facts) =>
        Give(TerminalLayout.List(facts.Select(fact => (fact.Name.PadRight(9), fact.Text)), Width));

    /// <summary>
    /// Prints text unescaped, with its line ends and colours. It must not come from a file, whose contents could control the terminal.
    /// </summary>
    public void GiveLines(string text) => Output.Write(text.Replace('\u00a0', ' '));
}
