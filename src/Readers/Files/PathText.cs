namespace WalSweep.Readers.Files;

/// <summary>Paths and file names that move between Linux, macOS and Windows.</summary>
internal static class PathText
{
    /// <summary>How this system usually compares file names.</summary>
    public static StringComparison Comparison { get; } =
        OperatingSystem.IsWindows() || OperatingSystem.IsMacOS() ? StringComparison.OrdinalIgnoreCase : StringComparison.Ordinal;

    /// <summary>A path to store in a file. Every system reads forward slashes.</summary>
    public static string Portable(string path) => path.Replace(Path.DirectorySeparatorChar, '/');

    /// <summary>Finds a path from a config, which may have been written with the backslashes of Windows.</summary>
    public static string Resolve(string folder, string stored)
    {
        string path = Path.Combine(folder, stored), withSlashes = Path.Combine(folder, stored.Replace('\\', '/'));
        return !File.Exists(path) && File.Exists(withSlashes) ? withSlashes : path;
    }

    /// <summary>Whether macOS or Windows put this file into a folder, such as the <c>._name.json</c> beside <c>name.json</c>.</summary>
    public static bool IsSystemFile(string path)
    {
        var name = Path.GetFileName(path);
        return name.StartsWith("._", StringComparison.Ordinal) || name.ToUpperInvariant() is ".DS_STORE" or "THUMBS.DB" or "DESKTOP.INI";
    }

    /// <summary>The files in a folder, without the system's own.</summary>
    public static IEnumerable<string> FilesIn(string folder, string pattern = "*") =>
        Directory.EnumerateFiles(folder, pattern, new EnumerationOptions { AttributesToSkip = 0, IgnoreInaccessible = false })
            .Where(path => !IsSystemFile(path));
}
