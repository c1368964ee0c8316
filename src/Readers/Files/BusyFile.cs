namespace WalSweep.Readers.Files;

/// <summary>
/// Windows cannot replace or delete a file that is open. A virus scanner lets go within moments, but Excel does not.
/// </summary>
internal static class BusyFile
{
    private const int _accessDenied = unchecked((int)0x80070005);
    private const int _sharingViolation = unchecked((int)0x80070020);
    private const int _lockViolation = unchecked((int)0x80070021);

    /// <summary>The pauses double, so they add up to about a second.</summary>
    private const int _longestPauseMs = 512;

    /// <summary>Called after each rename or deletion. With it, a test sees every state that a kill could leave.</summary>
    public static AsyncLocal<Action?> AfterChange { get; } = new();

    /// <summary>Repeats an action while its file is busy. Returns the last refusal, or null on success.</summary>
    public static Exception? Retry(Action action)
    {
        for (int pauseMs = 1; ; pauseMs *= 2)
        {
            try
            {
                action();
                return null;
            }
            catch (Exception refusal) when (MayBeBusy(refusal))
            {
                if (pauseMs > _longestPauseMs)
                {
                    return refusal;
                }
            }

            Thread.Sleep(pauseMs);
        }
    }

    /// <summary>Replaces, renames or deletes a file or folder.</summary>
    /// <exception cref="BusyFileException">It stayed open.</exception>
    public static void Change(string path, Action change)
    {
        if (Retry(change) is { } refusal)
        {
            throw refusal is IOException || new FileInfo(path) is { Exists: true, IsReadOnly: false }
                ? new BusyFileException(refusal)
                : refusal;
        }

        AfterChange.Value?.Invoke();
    }

    /// <inheritdoc cref="Change"/>
    public static void Delete(string path) => Change(path, () => File.Delete(path));

    /// <summary>Windows reports a rename over an open file, or of its folder, as denied access.</summary>
    private static bool MayBeBusy(Exception refusal) =>
        refusal is IOException { HResult: _sharingViolation or _lockViolation }
        || (refusal.HResult == _accessDenied && OperatingSystem.IsWindows());
}

/// <summary>A file stayed open in another program.</summary>
internal sealed class BusyFileException(Exception cause) : IOException("it is open in another program, or protected", cause);
