using System.Diagnostics;
using WalSweep.Cli;

namespace WalSweep.Benchmarks.Regression;

/// <summary>A running probe, which answers each line of its input with one line.</summary>
/// <param name="revision">What it was built from.</param>
/// <param name="process">The probe, just started.</param>
/// <param name="stop">A request to stop.</param>
internal sealed class ProbeProcess(Revision revision, Process process, CancellationToken stop) : IDisposable
{
    private readonly Task<string> _errors = process.StandardError.ReadToEndAsync(CancellationToken.None);
    private readonly CancellationTokenRegistration _killing = stop.Register(process.Kill);

    /// <summary>The process's number.</summary>
    public int Id => process.HasExited ? throw Ended() : process.Id;

    /// <summary>The error for a revision whose probe or command failed.</summary>
    public static UsageException Failure(Revision revision, int exitCode, string words) =>
        new($"{revision.Name} failed while it was measured, with exit code {exitCode}:\n{words}");

    /// <summary>Sends a line and waits for the answer.</summary>
    public string Ask(string line)
    {
        Send(line);
        return Receive();
    }

    public void Send(string line)
    {
        try
        {
            process.StandardInput.WriteLine(line);
        }
        catch (IOException)
        {
            throw Ended();
        }
    }

    public string Receive() => process.StandardOutput.ReadLine() ?? throw Ended();

    /// <summary>Keeps the probe on the last core that it may use. macOS cannot do that.</summary>
    public void PinToOneCore()
    {
        if (OperatingSystem.IsLinux() || OperatingSystem.IsWindows())
        {
            var allowed = (nuint)process.ProcessorAffinity;
            if (allowed != 0) // The mask has only the first 64 cores.
            {
                process.ProcessorAffinity = (nint)1 << (int)nuint.Log2(allowed);
            }
        }
    }

    /// <summary>The error for a probe that ended by itself.</summary>
    /// <exception cref="OperationCanceledException">It was stopped.</exception>
    public UsageException Ended()
    {
        process.WaitForExit();
        ChildProcess.ThrowIfStopped(process, stop);
        return Failure(revision, process.ExitCode, _errors.Result);
    }

    public void Dispose()
    {
        _killing.Dispose();
        process.Kill();
        process.WaitForExit();
        process.Dispose();
    }
}
