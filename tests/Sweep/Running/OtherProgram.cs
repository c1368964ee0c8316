using System.ComponentModel;
using System.Diagnostics;

namespace WalSweep.Tests.Sweep.Running;

/// <summary>Runs external programs from the PATH.</summary>
internal static class OtherProgram
{
    /// <summary>Runs one in a folder and returns all that it printed.</summary>
    public static (int ExitCode, string Output) Run(string folder, ITestOutputHelper? output, string program, params string[] arguments)
    {
        var start = new ProcessStartInfo(
            program, arguments)
        { WorkingDirectory = folder, RedirectStandardOutput = true, RedirectStandardError = true };
        using Process process = Process.Start(start)!;
        Task<string> errors = process.StandardError.ReadToEndAsync();
        string said = process.StandardOutput.ReadToEnd() + errors.GetAwaiter().GetResult();
        process.WaitForExit();
        output?.WriteLine(said);
        return (process.ExitCode, said);
    }

    /// <summary>Whether it is there and succeeds.</summary>
    public static bool Try(string program, params string[] arguments)
    {
        try
        {
            return Run(Path.GetTempPath(), null, program, arguments).ExitCode == 0;
        }
        catch (Win32Exception)
        {
            return false;
        }
    }
}
