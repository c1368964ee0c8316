using WalSweep.Readers.Files;

namespace WalSweep.Sweep.Results;

/// <summary>
/// Tracks walsweep's files in a folder that users may also write to. Their names are listed in <c>.files</c>, so a later report removes
/// only its own obsolete files.
/// </summary>
/// <remarks>
/// A name is added before its file is written and removed after the file is deleted, so the list survives a crash. Only one writer is
/// allowed: see <see cref="ReportLock"/>.
/// </remarks>
internal sealed class OwnFiles
{
    /// <summary>The list, with one name on each line.</summary>
    public const string ListName = ".files";

    private const int _largestListBytes = 1 << 20;

    private readonly Lock _gate = new();
    private readonly SortedSet<string> _listed;
    private readonly HashSet<string> _wanted = [];

    /// <summary>The file that links to the others, until it is removed or written.</summary>
    private string? _page;

    private OwnFiles(string folder, SortedSet<string> listed) => (Folder, _listed) = (folder, listed);

    public string Folder { get; }

    /// <summary>Creates the folder if needed, and lists these names in one write. More files can be added later.</summary>
    /// <remarks>
    /// <paramref name="page"/> links to the others, and must be written last. It is removed before the first of them changes, so it
    /// never stands beside a mix of old and new files.
    /// </remarks>
    /// <exception cref="StorageException">The list could not be read or written.</exception>
    public static OwnFiles Begin(string folder, IEnumerable<string> names, string? page = null)
    {
        StorageException.Guard(folder, () => FolderFlush.Create(folder));
        var files = new OwnFiles(folder, ReadList(Path.Combine(folder, ListName))) { _page = page };
        files._listed.UnionWith(names);
        files.WriteList();
        return files;
    }

    /// <summary>Whether a file was begun in the folder, but is not there.</summary>
    /// <exception cref="StorageException">The list could not be read.</exception>
    public static bool Lacks(string folder, string name) =>
        ReadList(Path.Combine(folder, ListName)).Contains(name) && !File.Exists(Path.Combine(folder, name));

    public string PathOf(string name) => Path.Combine(Folder, name);

    /// <summary>Whether the file exists with this content.</summary>
    /// <exception cref="StorageException">It could not be read.</exception>
    public bool Holds(string name, ReadOnlySpan<byte> content) => AtomicFile.HasContent(PathOf(name), content);

    /// <summary>Writes a file unless its content is unchanged. Thread-safe.</summary>
    /// <exception cref="StorageException">It could not be written.</exception>
    public void Write(string name, ReadOnlySpan<byte> content)
    {
        lock (_gate)
        {
            _wanted.Add(name);
            if (_listed.Add(name))
            {
                WriteList();
            }

            _page = name == _page ? null : _page;
        }

        byte[] bytes = content.ToArray();
        SkippedFiles.Try(() =>
        {
            if (!Holds(name, bytes))
            {
                RemovePage();
                AtomicFile.WriteShared(PathOf(name), bytes);
            }
        });
    }

    /// <summary>Keeps a file that is on the list, if there is one.</summary>
    public void Keep(string name) => _wanted.Add(name);

    /// <summary>Removes a file if it is on the list. Returns false if the file is open and was skipped.</summary>
    /// <exception cref="StorageException">It could not be removed.</exception>
    internal bool TryRemove(string name)
    {
        string path = PathOf(name);

        // Anything but a regular file is not ours.
        if (!_listed.Contains(name) || !StorageException.Guard(path, () => File.Exists(path) && ReplaceableFile.Is(path)))
        {
            return true;
        }

        RemovePage();
        return SkippedFiles.Try(() => StorageException.Guard(path, () => BusyFile.Delete(path)));
    }

    /// <summary>Removes the files on the list that were neither written nor kept.</summary>
    /// <exception cref="StorageException">One could not be removed.</exception>
    public void RemoveOthers()
    {
        foreach (string name in _listed.Except(_wanted).ToArray())
        {
            if (TryRemove(name))
            {
                _listed.Remove(name);
            }
        }

        WriteList();
    }

    /// <summary>Ignores an oversized list, and lines that are not plain file names.</summary>
    private static SortedSet<string> ReadList(string path)
    {
        byte[] text = StorageException.Guard(
            path, () => File.Exists(path) && !BoundedFile.HasNoLength(path) ? BoundedFile.Read(path, _largestListBytes) : []);
        return new(
            text.Length > _largestListBytes
                ? []
                : Encoding.UTF8.GetString(text).Split('\n')
                    .Where(name => name.Length > 0 && name[0] != '.' && name == Path.GetFileName(name)),
            StringComparer.Ordinal);
    }

    private void RemovePage()
    {
        lock (_gate)
        {
            if (_page is { } page)
            {
                _page = null;
                TryRemove(page);
            }
        }
    }

    private void WriteList()
    {
        string path = PathOf(ListName);
        if (_listed.Count > 0)
        {
            AtomicFile.WriteIfOther(path, Encoding.UTF8.GetBytes(string.Concat(_listed.Select(name => name + "\n"))));
        }
        else
        {
            StorageException.Guard(path, () => BusyFile.Delete(path));
        }
    }
}
