using System.ComponentModel;
using System.Runtime.InteropServices;

namespace WalSweep.Sweep.Results;

/// <summary>
/// Flushes a directory, so that renames survive a power failure. Calls libc, because .NET cannot open directories. Windows needs no
/// flush: NTFS journals renames.
/// </summary>
internal static partial class FolderFlush
{
    // The same numbers on Linux and macOS.
    private const int _readOnly = 0;
    private const int _interrupted = 4;
    private const int _accessDenied = 13;
    private const int _invalidArgument = 22;

    /// <exception cref="IOException">The folder cannot be opened, or the disk reports an error.</exception>
    public static void Flush(string folder)
    {
        if (OperatingSystem.IsWindows())
        {
            return;
        }

        // A write-only directory cannot be flushed.
        int descriptor = Call(() => Open(folder, _readOnly), folder, _accessDenied);
        if (descriptor < 0)
        {
            return;
        }

        try
        {
            // Some network file systems cannot flush folders. Their renames are synchronous.
            Call(() => Fsync(descriptor), folder, _invalidArgument);
        }
        finally
        {
            _ = Close(descriptor);
        }
    }

    /// <summary>Creates a folder and its missing parents, flushing each new entry so that it survives a power failure.</summary>
    /// <exception cref="IOException">It cannot be created.</exception>
    /// <exception cref="UnauthorizedAccessException">It may not be created.</exception>
    public static void Create(string folder)
    {
        string? parent = Path.GetDirectoryName(Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder)));
        if (parent is not null && !Directory.Exists(folder))
        {
            Create(parent);
            Directory.CreateDirectory(folder);
            Flush(parent);
        }
    }

    private static int Call(Func<int> system, string folder, int harmless)
    {
        while (true)
        {
            int result = system();
            int error = result < 0 ? Marshal.GetLastPInvokeError() : 0;
            if (result >= 0 || error == harmless)
            {
                return result;
            }

            if (error != _interrupted)
            {
                throw new IOException($"{new Win32Exception(error).Message} : '{folder}'", error);
            }
        }
    }

    [LibraryImport("libc", EntryPoint = "open", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Open(string path, int flags);

    [LibraryImport("libc", EntryPoint = "fsync", SetLastError = true)]
    private static partial int Fsync(int descriptor);

    [LibraryImport("libc", EntryPoint = "close", SetLastError = true)]
    private static partial int Close(int descriptor);
}
