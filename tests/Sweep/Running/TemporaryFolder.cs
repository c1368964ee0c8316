namespace WalSweep.Tests.Sweep.Running;

/// <summary>A folder that is deleted when the test ends.</summary>
internal sealed class TemporaryFolder : IDisposable
{
    public TemporaryFolder() => Path = Directory.CreateTempSubdirectory("walsweep-test-").FullName;

    public string Path { get; }

    public string this[string name] => System.IO.Path.Combine(Path, name.Replace('/', System.IO.Path.DirectorySeparatorChar));

    /// <summary>
    /// The SHA-256 of every file below a folder, by relative path. xUnit would take seconds to compare the bytes themselves. Run records
    /// are left out, because they contain times.
    /// </summary>
    public static SortedDictionary<string, string> HashesOf(string root)
    {
        var files = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (string path in Directory.EnumerateFiles(root, "*", SearchOption.AllDirectories))
        {
            string name = System.IO.Path.GetRelativePath(root, path);
            if (!name.StartsWith("runs", StringComparison.Ordinal))
            {
                files.Add(name, SharedFile.Sha256Of(path));
            }
        }

        return files;
    }

    /// <summary>The timestamps of every published part. They change when a file is touched or replaced.</summary>
    public static SortedDictionary<string, string> StampsOf(string root)
    {
        var stamps = new SortedDictionary<string, string>(StringComparer.Ordinal);
        if (!Directory.Exists(System.IO.Path.Combine(root, "rows")))
        {
            return stamps;
        }

        foreach (string path in Directory.EnumerateFiles(System.IO.Path.Combine(root, "rows"), "part-*.parquet",
            SearchOption.AllDirectories))
        {
            var file = new FileInfo(path);
            stamps.Add(
                System.IO.Path.GetRelativePath(root, path),
                string.Create(CultureInfo.InvariantCulture,
                    $"{file.Length} bytes, born {file.CreationTimeUtc.Ticks}, written {file.LastWriteTimeUtc.Ticks}"));
        }

        return stamps;
    }

    public void Dispose() => Directory.Delete(Path, recursive: true);
}
