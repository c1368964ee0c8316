using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;

namespace WalSweep.Cli;

/// <summary>Keeps Windows and macOS from sleeping when idle. Dispose of it on the thread that created it.</summary>
/// <remarks>This has not been tested on real Windows or macOS.</remarks>
internal sealed class Awake : IDisposable
{
    /// <summary>A laptop needs a minute or more for this many trials.</summary>
    internal const long LongRunTrials = 100_000_000;

    /// <summary>ES_CONTINUOUS and ES_SYSTEM_REQUIRED.</summary>
    private const uint _untilFurtherNotice = 0x80000001;

    private readonly uint _stateBefore = OperatingSystem.IsWindows() ? SetThreadExecutionState(_untilFurtherNotice) : 0;
    private readonly Process? _caffeinate = OperatingSystem.IsMacOS() ? StartCaffeinate() : null;

    /// <summary>What to say before a run, or null.</summary>
    public string? NoteFor(long trials) => NoteFor(
        trials, isHeld: _stateBefore != 0 || _caffeinate is not null, OperatingSystem.IsLinux(),
        Environment.GetEnvironmentVariable("XDG_CURRENT_DESKTOP"));

    /// <summary>
    /// On Linux it is the desktop that suspends an idle machine, so servers get no note. Before systemd 257, a user's own
    /// <c>systemd-inhibit</c> does not stop that user's desktop (systemd issue 29818), so it is not advised.
    /// </summary>
    internal static string? NoteFor(long trials, bool isHeld, bool isLinux, string? desktop) => desktop switch
    {
        _ when trials < LongRunTrials => null,
        _ when isHeld => "Keeping this machine awake. Leave it plugged in, with the lid open.",
        null or "" when isLinux => null,
        not null when isLinux && desktop.Contains("GNOME", StringComparison.Ordinal) =>
            "The run pauses if this machine sleeps. To keep it awake, put \"gnome-session-inhibit --inhibit suspend\" before the command.",
        _ => "The run pauses if this machine sleeps. Turn off sleep in the power settings.",
    };

    public void Dispose()
    {
        if (_stateBefore != 0)
        {
            _ = SetThreadExecutionState(_stateBefore);
        }

        _caffeinate?.Kill();
        _caffeinate?.Dispose();
    }

    /// <summary>With -w, it also ends if walsweep is killed.</summary>
    private static Process? StartCaffeinate()
    {
        try
        {
            return Process.Start("/usr/bin/caffeinate", ["-i", "-w", Environment.ProcessId.ToString(CultureInfo.InvariantCulture)]);
        }
        catch (Win32Exception)
        {
            return null;
        }
    }

    [DllImport("kernel32")]
    private static extern uint SetThreadExecutionState(uint state);
}
