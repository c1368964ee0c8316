using System.Diagnostics;

namespace WalSweep.Tests.Cli;

/// <summary>Runs walsweep as a separate process, as users do.</summary>
internal sealed class Walsweep : IDisposable
{
    private const int DeadlineS = 300;

    private readonly Process _process;
    private readonly StringBuilder _output = new();
    private readonly StringBuilder _errors = new();

    private Walsweep(ProcessStartInfo start)
    {
        start.RedirectStandardOutput = true;
        start.RedirectStandardError = true;
        start.StandardOutputEncoding = Encoding.UTF8;
        start.StandardErrorEncoding = Encoding.UTF8;
        _process = new Process { StartInfo = start };
        _process.OutputDataReceived += (_, line) => Append(_output, line.Data);
        _process.ErrorDataReceived += (_, line) => Append(_errors, line.Data);
        _process.Start();
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
    }

    /// <summary>.ci/run names the precompiled tool here, which starts several times as fast.</summary>
    private static string Program =>
        Environment.GetEnvironmentVariable("WALSWEEP_PROGRAM") ?? Path.Combine(AppContext.BaseDirectory, "walsweep.dll");

    public int Id => _process.Id;

    public bool HasExited => _process.HasExited;

    public string Output => Read(_output);

    public string Errors => Read(_errors);

    public static Walsweep Start(params string[] arguments) => new(new ProcessStartInfo("dotnet", ["exec", Program, .. arguments]));

    public static Walsweep StartInFolder(string folder, params string[] arguments) =>
        new(new ProcessStartInfo("dotnet", ["exec", Program, .. arguments]) { WorkingDirectory = folder });

    public static Walsweep StartWith(Dictionary<string, string> variables, params string[] arguments)
    {
        var start = new ProcessStartInfo("dotnet", ["exec", Program, .. arguments]);
        foreach (var (name, value) in variables)
        {
            start.Environment[name] = value;
        }

        return new Walsweep(start);
    }

    /// <summary>Starts it from a shell that does something first, such as setting limits.</summary>
    public static Walsweep StartIn(string shellCommands, params string[] arguments) =>
        new(new ProcessStartInfo("bash", ["-c", $"{shellCommands}; exec {Call(arguments)}"]));

    /// <summary>
    /// Starts it on a 120-column terminal, whose text is in <see cref="Output"/> (see <see cref="TerminalFactAttribute"/>). Most
    /// environment variables are removed, because many of them affect what a terminal shows.
    /// </summary>
    public static Walsweep StartOnTerminal(string noColour, params string[] arguments)
    {
        var start = new ProcessStartInfo(
            "bash", ["-c", "exec script --quiet --return --command \"$0\" /dev/null </dev/null", $"stty cols 120; exec {Call(arguments)}"]);
        foreach (string name in start.Environment.Keys.Where(name =>
            name is not ("PATH" or "HOME" or "TMPDIR") && !name.StartsWith("DOTNET_", StringComparison.Ordinal)).ToList())
        {
            start.Environment.Remove(name);
        }

        (start.Environment["TERM"], start.Environment["LC_ALL"], start.Environment["NO_COLOR"]) = ("xterm-256color", "C.UTF-8", noColour);
        return new Walsweep(start);
    }

    /// <summary>Runs it and waits for it to exit.</summary>
    public static (int ExitCode, string Output, string Errors) Run(params string[] arguments)
    {
        using var run = Start(arguments);
        return (run.WaitForExit(), run.Output, run.Errors);
    }

    /// <summary>Polls until the condition holds. Fails if the process ends first, or if the deadline passes.</summary>
    public void WaitUntil(Func<bool> condition, int pollMs = 10)
    {
        var clock = Stopwatch.StartNew();
        for (bool hadExited = HasExited; !condition(); hadExited = HasExited)
        {
            Assert.False(hadExited, Errors);
            if (clock.Elapsed.TotalSeconds > DeadlineS)
            {
                throw KillOnTimeout();
            }

            Thread.Sleep(pollMs);
        }
    }

    /// <summary>Waits for its end, and looks at it all the while.</summary>
    public int WaitForExit(Action look)
    {
        for (long start = Environment.TickCount64; !_process.WaitForExit(TimeSpan.FromMilliseconds(5));)
        {
            look();
            if (Environment.TickCount64 - start > 1000L * DeadlineS)
            {
                throw KillOnTimeout();
            }
        }

        return WaitForExit();
    }

    private TimeoutException KillOnTimeout()
    {
        _process.Kill();
        return new TimeoutException($"gave up waiting for walsweep after {DeadlineS} s; it said:\n{Errors}");
    }

    public int WaitForExit()
    {
        if (!_process.WaitForExit(TimeSpan.FromSeconds(DeadlineS)))
        {
            throw KillOnTimeout();
        }

        _process.WaitForExit();
        return _process.ExitCode;
    }

    public void Kill() => _process.Kill();

    public void Signal(string name)
    {
        using var kill = Process.Start("bash", ["-c", $"kill -{name} {_process.Id}"]);
        kill.WaitForExit();
    }

    public void Dispose()
    {
        if (!_process.HasExited)
        {
            _process.Kill();
        }

        _process.Dispose();
    }

    private static string Call(string[] arguments) =>
        string.Join(' ', ((string[])["dotnet", "exec", Program, .. arguments]).Select(word => $"'{word}'"));

    private static void Append(StringBuilder text, string? line)
    {
        if (line is not null)
        {
            lock (text)
            {
                text.Append(line).Append('\n');
            }
        }
    }

    private static string Read(StringBuilder text)
    {
        lock (text)
        {
            return text.ToString();
        }
    }
}
