using System.Security.Cryptography;
using WalSweep.Readers.Files;
using WalSweep.Sweep.Results;

namespace WalSweep.Cli;

/// <summary>
/// Writes files with fixed names into a user's folder. It replaces only what walsweep wrote and nobody has edited since, and renames
/// anything else. A list of checksums in the folder tells the two apart.
/// </summary>
internal sealed class AnswerFolder(string folder, Streams streams)
{
    public const string ListName = ".walsweep-files";

    private const int _largestListBytes = 64 << 20;

    /// <summary>Whether it prints the path of each file that it writes.</summary>
    public bool ListsFiles { get; init; } = true;

    private string ListPath => Path.Combine(folder, ListName);

    private List<string> Lines => field ??= ReadList();

    /// <summary>Checks the files and reserves them, before the work starts. Ignores a null folder.</summary>
    /// <inheritdoc cref="OutputFile.Require"/>
    public static void Reserve(string? folder, params IEnumerable<string> names)
    {
        foreach (string name in folder is null ? [] : names.Append(ListName))
        {
            OutputFile.Require(Path.Combine(folder!, name));
        }
    }

    /// <summary>Also creates the folder, so that a long search does not fail at its end.</summary>
    /// <inheritdoc cref="OutputFile.Require"/>
    public static void Require(string? folder, params IEnumerable<string> names)
    {
        if (folder is not null)
        {
            Reserve(folder, names);
            Create(folder);
        }
    }

    /// <exception cref="StorageException">It cannot be written.</exception>
    public void Write(string name, byte[] content) => Write([(name, content)], stale: []);

    /// <summary>Puts all files on the disk before it removes the stale ones or replaces any, so a full disk loses nothing.</summary>
    /// <exception cref="StorageException">One cannot be written.</exception>
    public void Write(IEnumerable<(string Name, byte[] Content)> files, IEnumerable<string> stale)
    {
        List<(string Name, string Path, AtomicFile File)> staged = [];
        try
        {
            var all = files.ToList();
            AddToList(all);
            foreach (var (name, content) in all)
            {
                var path = Path.Combine(folder, name);
                staged.Add((name, path, OutputFile.Begin(path)));
                staged[^1].File.Append(content);
                staged[^1].File.Flush();
            }

            stale.ToList().ForEach(RemoveIfOurs);
            foreach (var (name, path, file) in staged)
            {
                var isFree = !File.Exists(path) || IsOurs(name) || SkippedFiles.Try(() => SetAside(path));
                streams.Say(isFree && SkippedFiles.Try(file.Publish) && ListsFiles ? [$"wrote {path}"] : []);
            }
        }
        finally
        {
            staged.ForEach(one => one.File.Dispose());
        }
    }

    /// <summary>Whether the file is there, just as walsweep wrote it.</summary>
    public bool IsOurs(string name) => LineOfFile(name) is { } line && Lines.Contains(line);

    /// <exception cref="StorageException">It cannot be removed.</exception>
    public void RemoveIfOurs(string name)
    {
        var path = Path.Combine(folder, name);
        if (IsOurs(name))
        {
            SkippedFiles.Try(() => StorageException.Guard(path, () => BusyFile.Delete(path)));
        }
    }

    private static void Create(string folder) => StorageException.Guard(folder, () => FolderFlush.Create(Path.GetFullPath(folder)));

    /// <summary>Both the old and the new content are listed, so the file is recognised whenever a kill comes.</summary>
    private void AddToList(List<(string Name, byte[] Content)> files)
    {
        foreach (var (name, content) in files)
        {
            var (found, line) = (LineOfFile(name), LineOf(Convert.ToHexStringLower(SHA256.HashData(content)), name));
            var ending = LineOf("", name);
            Lines.RemoveAll(other => other == line || (other != found && other.EndsWith(ending, StringComparison.Ordinal)));
            Lines.Add(line);
        }

        Create(folder);
        AtomicFile.Write(ListPath, Encoding.UTF8.GetBytes(string.Concat(Lines.Select(one => $"{one}\n"))));
    }

    private string? LineOfFile(string name)
    {
        string path = Path.Combine(folder, name);
        return File.Exists(path) ? LineOf(StorageException.Guard(path, () => SharedFile.Sha256Of(path)), name) : null;
    }

    private static string LineOf(string sha256, string name) => $"{sha256}  {name.Replace(Path.DirectorySeparatorChar, '/')}";

    private List<string> ReadList()
    {
        byte[] text = StorageException.Guard(ListPath, () => File.Exists(ListPath) ? BoundedFile.Read(ListPath, _largestListBytes) : []);
        return [.. Encoding.UTF8.GetString(text).Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries)];
    }

    /// <summary>The new name has another ending, so that <c>compare FOLDER</c> does not read the file as a scenario.</summary>
    private void SetAside(string path)
    {
        string aside = Enumerable.Range(1, int.MaxValue).Select(number => FormattableString.Invariant($"{path}.kept-{number}"))
            .First(free => !Path.Exists(free));
        StorageException.Guard(path, () => BusyFile.Change(path, () => File.Move(path, aside)));
        streams.Say($"{path} may be your own work, so it is kept as {aside}");
    }
}
