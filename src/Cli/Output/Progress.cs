using System.Diagnostics;
using Spectre.Console;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Running;

namespace WalSweep.Cli;

internal interface IShownProgress : IProgressSink
{
    /// <summary>Prints a line that stays, above the progress.</summary>
    void Say(string line);
}

/// <summary>Shows progress: a bar on a terminal, otherwise one line a minute.</summary>
internal static class ProgressDisplay
{
    public static T Show<T>(TextWriter errors, bool isTerminal, Func<IShownProgress, T> work)
    {
        if (!isTerminal)
        {
            return work(new PlainLines(errors));
        }

        // Spectre honours NO_COLOR and TERM, but must see the stream itself to ask Windows about it.
        var hasAnsi = AnsiConsole.Create(new() { Out = new AnsiConsoleOutput(errors) }).Profile.Capabilities.Ansi;
        var ansi = hasAnsi ? AnsiSupport.Yes : AnsiSupport.No;

        // By itself, it would draw no bar if standard output is redirected.
        var console = AnsiConsole.Create(new() { Out = new LenientOutput(errors), Ansi = ansi, Interactive = InteractionSupport.Yes });
        return console.Progress()
            .AutoClear(true)
            .Columns(new ProgressBarColumn(), new TaskDescriptionColumn { Alignment = Justify.Left })
            .Start(context => work(new Bar(console, context.AddTask("starting", maxValue: 1))));
    }

    /// <summary>Says what a report is simulating, until it is disposed. A quick report says nothing.</summary>
    public static IDisposable SayWhileWaiting(Streams streams, Func<IReadOnlyList<string>> running, TimeSpan? interval = null)
    {
        var (clock, every) = (Stopwatch.StartNew(), interval ?? TimeSpan.FromSeconds(streams.ErrorsAreTerminal ? 5 : 60));
        void Say(object? _)
        {
            if (running() is [_, ..] names)
            {
                streams.Say($"After {NumberText.Duration(Math.Round(clock.Elapsed.TotalSeconds))}, simulating {DisplayText.Listed(names)}");
            }
        }

        return new Timer(Say, null, every, every);
    }

    /// <summary>A line a minute, for logs.</summary>
    internal sealed class PlainLines(TextWriter errors) : IShownProgress
    {
        private double _lastS;

        public TimeSpan Interval => TimeSpan.FromMinutes(1);

        public void Say(string line) => new MessageWriter(errors).WriteLine(line);

        public void Report(in RunProgress progress)
        {
            // The first and last reports do not follow the interval.
            if (progress.ElapsedS - _lastS >= 0.99 * Interval.TotalSeconds)
            {
                errors.WriteLine(ProgressText.Line(in progress));
                _lastS = progress.ElapsedS;
            }
        }
    }

    /// <summary>Spectre draws on a thread of its own, where a failed write would end the process.</summary>
    private sealed class LenientOutput(TextWriter terminal) : IAnsiConsoleOutput
    {
        private readonly AnsiConsoleOutput _output = new(terminal);

        public TextWriter Writer { get; } = new LenientWriter(terminal);

        public bool IsTerminal => _output.IsTerminal;

        public int Width => _output.Width;

        public int Height => _output.Height;

        public void SetEncoding(Encoding encoding) => _output.SetEncoding(encoding);
    }

    private sealed class Bar(IAnsiConsole console, ProgressTask task) : IShownProgress
    {
        public TimeSpan Interval => TimeSpan.FromMilliseconds(200);

        public void Say(string line) => console.WriteLine(TerminalText.Plain(line));

        public void Report(in RunProgress progress)
        {
            task.Value = progress.Share;
            task.Description = ProgressText.Line(in progress).EscapeMarkup();
        }
    }
}

/// <summary>Progress in one line: <c>41.2 % 4.12M/10M scenarios 1.8M/s eta 3.2 min</c>.</summary>
internal static class ProgressText
{
    /// <summary>The finished share of a sweep, rounded down so that only a finished sweep shows 100 %.</summary>
    public static string Percent(long done, long count) =>
        string.Create(CultureInfo.InvariantCulture, $"{Math.Floor(1000.0 * done / count) / 10:0.0} %");

    public static string Line(in RunProgress progress) => string.Create(
        CultureInfo.InvariantCulture,
        $"{Percent(progress.Done, progress.Count)} {NumberText.Plain(progress.Done)}/{NumberText.Plain(progress.Count)} "
        + $"scenarios {NumberText.Rate(progress.ScenariosPerS)}"
        + $" eta {NumberText.TimeLeft(progress.RemainingS).Replace('\u00a0', ' ')}");
}
