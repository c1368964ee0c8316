using WalSweep.Readers.Files;
using WalSweep.Sweep.Results;

namespace WalSweep.Cli;

/// <summary>
/// The files that a command reads and writes. No output may replace an input or another output, whichever is named first. Readers
/// report their files themselves, so no command has to list them.
/// </summary>
/// <remarks>An output is renamed into place, so a hard link of an input may be replaced: the input keeps its content.</remarks>
internal sealed class CommandFiles
{
    /// <summary>Linux gives up on a path after as many.</summary>
    private const int _mostLinks = 40;

    private static readonly AsyncLocal<CommandFiles?> _current = new();

    private readonly Lock _gate = new();
    private readonly HashSet<Place> _inputs = [];
    private readonly List<Place> _outputs = [];

    /// <summary>Outside <see cref="Watch"/>, nothing is remembered.</summary>
    public static CommandFiles Current => _current.Value ?? new();

    /// <summary>Runs a command and watches its files.</summary>
    public static int Watch(Func<int> command)
    {
        var files = new CommandFiles();
        (_current.Value, InputFiles.Watcher.Value) = (files, files.WillRead);
        try
        {
            return command();
        }
        finally
        {
            (_current.Value, InputFiles.Watcher.Value) = (null, null);
        }
    }

    /// <summary>Announces an output, once and before the work starts.</summary>
    /// <exception cref="UsageException">It is an input or another output.</exception>
    public void WillWrite(string path)
    {
        var output = Place.Of(path);
        lock (_gate)
        {
            RequireNoInput(output);
            if (_outputs.Exists(other => other.Real.Equals(output.Real, PathText.Comparison)))
            {
                throw new UsageException($"{path}: expected another file, because the command already writes another output there");
            }

            _outputs.Add(output);
        }
    }

    /// <summary>The last check before a file is written. The command may then read its own output.</summary>
    /// <exception cref="UsageException">It is an input.</exception>
    public void Writes(string path)
    {
        var output = Place.Of(path);
        lock (_gate)
        {
            RequireNoInput(output);
            _outputs.Remove(output);
        }
    }

    /// <summary>A run replaces and deletes files all over its folder. Only its copy of the config may be an input.</summary>
    /// <exception cref="UsageException">An input is among these files.</exception>
    public void RequireNoInputIn(ResultsLayout layout)
    {
        string[] owned = [.. layout.Folders.Skip(1).Append(layout.ManifestPath).Select(path => Place.Of(path).Real)];
        lock (_gate)
        {
            if (_inputs.FirstOrDefault(input => Array.Exists(owned, input.IsWithin)) is { } found)
            {
                throw new UsageException(
                    $"{found.Given} is among the files that a run writes in {layout.Root}. Move it, or choose another folder with --out.");
            }
        }
    }

    private static void RequireApart(Place input, Place output)
    {
        // The temporary file is written in place, so there a hard link matters. .NET has no inode numbers to compare.
        var (read, temporary) = (new FileInfo(input.Real), new FileInfo(AtomicFile.TemporaryPathOf(output.Real)));
        if (input.Real.Equals(output.Real, PathText.Comparison)
            || (read.Exists && temporary.Exists && (read.Length, read.LastWriteTimeUtc) == (temporary.Length, temporary.LastWriteTimeUtc)))
        {
            throw new UsageException($"{output.Given}: expected another file, because writing it would replace the input {input.Given}");
        }
    }

    private void RequireNoInput(Place output)
    {
        foreach (var input in _inputs)
        {
            RequireApart(input, output);
        }
    }

    private void WillRead(string path)
    {
        if (File.Exists(path))
        {
            var input = Place.Of(path);
            lock (_gate)
            {
                _inputs.Add(input);
                _outputs.ForEach(output => RequireApart(input, output));
            }
        }
    }

    /// <summary>A path as it was given, and with all its links followed.</summary>
    private sealed record Place(string Given, string Real)
    {
        public static Place Of(string path)
        {
            string real = "";
            var ahead = new Stack<string>();
            void Follow(string target)
            {
                string root = Path.GetPathRoot(target)!;
                real = root.Length > 0 ? root : real;
                foreach (string name in Enumerable.Reverse(target[root.Length..].Split(['/', Path.DirectorySeparatorChar])))
                {
                    ahead.Push(name);
                }
            }

            Follow(Path.GetFullPath(path));
            for (int links = 0; ahead.TryPop(out string? name);)
            {
                string next = Path.TrimEndingDirectorySeparator(Path.GetFullPath(Path.Combine(real, name)));
                if (Path.Exists(next) && new FileInfo(next).LinkTarget is { } target && links < _mostLinks)
                {
                    links++;
                    Follow(target);
                }
                else
                {
                    real = next;
                }
            }

            return new(path, real);
        }

        public bool IsWithin(string place) =>
            (Real + Path.DirectorySeparatorChar).StartsWith(place + Path.DirectorySeparatorChar, PathText.Comparison);
    }
}
