using System.Security.Cryptography;
using Microsoft.Win32.SafeHandles;

namespace WalSweep.Readers.Files;

/// <summary>
/// Reads a file that another program may have open. On Windows, the methods of <see cref="File"/> fail while Excel or a logger can
/// write to it, and keep others from writing or deleting it.
/// </summary>
internal static class SharedFile
{
    private const FileShare _everything = FileShare.ReadWrite | FileShare.Delete;

    public static FileStream OpenRead(string path)
    {
        var file = Open(() => new FileStream(path, FileMode.Open, FileAccess.Read, _everything));

        // A device of Windows, such as NUL, shows only once it is open.
        if (OperatingSystem.IsWindows() && !file.CanSeek)
        {
            file.Dispose();
            throw new IOException("it is a pipe or a device");
        }

        return file;
    }

    public static SafeFileHandle OpenHandle(string path) => Open(() => File.OpenHandle(path, FileMode.Open, FileAccess.Read, _everything));

    /// <summary>Python's csv module often ends lines with CR CR LF, which is one line end.</summary>
    public static TextReader OpenText(string path)
    {
        using var first = new StreamReader(OpenRead(path));
        var start = new char[1 << 12];
        var hasTwoReturns = start.AsSpan(0, first.ReadBlock(start)).IndexOf("\r\r\n") >= 0;
        return hasTwoReturns ? new WithoutReturns(new(OpenRead(path))) : new StreamReader(OpenRead(path));
    }

    public static byte[] ReadAllBytes(string path)
    {
        using var file = OpenRead(path);
        using var bytes = new MemoryStream();
        file.CopyTo(bytes);
        return bytes.ToArray();
    }

    public static string ReadAllText(string path)
    {
        using var reader = new StreamReader(OpenRead(path));
        return reader.ReadToEnd();
    }

    public static string Sha256Of(string path)
    {
        using var file = OpenRead(path);
        return Convert.ToHexStringLower(SHA256.HashData(file));
    }

    public static IEnumerable<string> ReadLines(string path)
    {
        using var reader = OpenText(path);
        while (reader.ReadLine() is { } line)
        {
            yield return line;
        }
    }

    /// <summary>Windows refuses to open a file at the moment when another process replaces or deletes it.</summary>
    private static T Open<T>(Func<T> open)
    {
        T opened = default!;
        return BusyFile.Retry(() => opened = open()) is { } refusal ? throw refusal : opened;
    }

    private sealed class WithoutReturns(StreamReader text) : TextReader
    {
        public override int Read()
        {
            while (text.Peek() == '\r')
            {
                text.Read();
            }

            return text.Read();
        }

        protected override void Dispose(bool disposing)
        {
            text.Dispose();
            base.Dispose(disposing);
        }
    }
}
