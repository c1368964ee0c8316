namespace WalSweep.Readers.Files;

/// <summary>Reads untrusted files.</summary>
internal static class BoundedFile
{
    /// <summary>Why a file could not be read, without the full path that the platform repeats.</summary>
    public static string ReasonOf(Exception refusal) => refusal switch
    {
        FileNotFoundException or DirectoryNotFoundException => "there is no such file",
        UnauthorizedAccessException => "permission denied",
        _ => refusal.Message,
    };

    /// <summary>Reads the whole file, or its first <paramref name="mostBytes"/> + 1 bytes if it is larger.</summary>
    /// <exception cref="IOException">It cannot be read, or is not a regular file.</exception>
    public static byte[] Read(string path, int mostBytes)
    {
        RequireRegular(path);
        using var stream = SharedFile.OpenRead(path);
        var bytes = new byte[Math.Min(stream.Length, mostBytes + 1L)];
        var read = stream.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
        return read == bytes.Length ? bytes : bytes[..read];
    }

    /// <summary>Whether the path is an empty file, a pipe or a device. Check before opening: opening a pipe can block forever.</summary>
    public static bool HasNoLength(string path)
    {
        if (!File.Exists(path))
        {
            return false;
        }

        // A shell's pipe has no path: on Linux, a link such as /dev/stdin resolves to "pipe:[number]".
        var target = new FileInfo(File.ResolveLinkTarget(path, returnFinalTarget: true)?.FullName ?? path);
        return target.Exists ? target.Length == 0 : target.Name.StartsWith("pipe:[", StringComparison.Ordinal);
    }

    /// <exception cref="IOException">It is a folder, a pipe, a device or empty.</exception>
    public static void RequireRegular(string path)
    {
        if (Directory.Exists(path))
        {
            throw new IOException("it is a folder");
        }

        if (HasNoLength(path))
        {
            throw new IOException("it is empty, a pipe or a device");
        }
    }
}
