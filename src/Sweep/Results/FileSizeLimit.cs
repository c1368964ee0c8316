using System.Runtime.InteropServices;

namespace WalSweep.Sweep.Results;

/// <summary>Turns a write beyond the system's limit on the size of files (ulimit -f) into an ordinary error.</summary>
internal static class FileSizeLimit
{
    // SIGXFSZ, for which the framework has no name. The number is the same on Linux and macOS.
    private const PosixSignal _fileSizeExceeded = (PosixSignal)25;

    // Never disposed: the signal can arrive after the write has failed and the command has ended.
    private static PosixSignalRegistration? _exceeded;

    /// <summary>Makes oversized writes fail instead of silently killing the process.</summary>
    public static void LetWritesFail() =>
        _exceeded ??=
            OperatingSystem.IsWindows() ? null : PosixSignalRegistration.Create(_fileSizeExceeded, context => context.Cancel = true);

    /// <summary>Writes to a file.</summary>
    /// <exception cref="IOException">The system refuses, because of the limit or for another reason.</exception>
    internal static void Write(Stream file, ReadOnlySpan<byte> content)
    {
        try
        {
            file.Write(content);
        }
        catch (ArgumentOutOfRangeException refusal)
        {
            // This is how .NET reports EFBIG.
            throw new IOException("the file would be larger than the system allows (ulimit -f)", refusal);
        }
    }
}
