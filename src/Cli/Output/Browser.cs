using System.ComponentModel;
using System.Diagnostics;

namespace WalSweep.Cli;

/// <summary>Opens a report in the browser, for <c>--open</c>.</summary>
internal static class Browser
{
    // Detached from the terminal, so that Ctrl-C does not kill the browser and its output stays hidden.
    private const string _inBackground = "command -v \"$0\" >/dev/null || exit 1; \"$0\" \"$1\" </dev/null >/dev/null 2>&1 &";

    /// <summary>Opens a page, or prints its path if there is no desktop.</summary>
    public static void Open(string page, Streams streams)
    {
        if (streams.OpenPage?.Invoke(Path.GetFullPath(page)) is not true)
        {
            streams.Say($"There is no desktop here. Open {page} in a browser.");
        }
    }

    /// <summary>Opens a page by its full path. Returns false if that fails.</summary>
    public static bool OpenOnDesktop(string page)
    {
        if (CommandFor(page, OperatingSystem.IsWindows(), OperatingSystem.IsMacOS(), Environment.GetEnvironmentVariable) is not { } command)
        {
            return false;
        }

        try
        {
            using var opener = Process.Start(command);

            // On Windows the process may be the browser itself, which runs until the user closes it.
            if (opener is null || command.UseShellExecute)
            {
                return true;
            }

            opener.WaitForExit();
            return opener.ExitCode == 0;
        }
        catch (Win32Exception)
        {
            return false;
        }
    }

    /// <summary>Null without a desktop, where xdg-open might start a text browser.</summary>
    internal static ProcessStartInfo? CommandFor(string page, bool isWindows, bool isMacOS, Func<string, string?> variable) =>
        isWindows ? new(page) { UseShellExecute = true }
        : isMacOS ? new("/bin/sh", ["-c", _inBackground, "open", page])
        : string.IsNullOrEmpty(variable("DISPLAY")) && string.IsNullOrEmpty(variable("WAYLAND_DISPLAY")) ? null
        : new("/bin/sh", ["-c", _inBackground, "xdg-open", page]);
}
