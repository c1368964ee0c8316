using WalSweep.Readers.Files;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Scenarios;

namespace WalSweep.Cli;

/// <summary>Finds shipped configs and scenarios by name, from any folder. A user's file of the same name takes precedence.</summary>
internal static class ShippedConfigs
{
    /// <summary>The groups are subfolders of <c>configs</c>. Sweeps are at its top level.</summary>
    public const string Sweeps = "", Questions = "questions", Scripts = "scenarios", Incidents = "incidents", WeakSpots = "weak-spots";

    /// <summary>Each is a group of its own, although its one config is stored with the sweeps.</summary>
    public const string Server = ServerSpec.Key, Fleet = "my-fleet";

    /// <summary>The sweep to copy for a cluster of one's own.</summary>
    public const string Starter = "my-cluster";

    private const string _folder = "configs";
    private const string _ending = ".json";

    /// <summary>In lookup order: <c>retention</c> is the sweep, and not the question.</summary>
    private static readonly string[] _groups = [Sweeps, Scripts, Incidents, WeakSpots, Questions];

    /// <summary>The user's config folder, then the shipped one.</summary>
    private static string[] Folders => [_folder, Path.Combine(AppContext.BaseDirectory, _folder)];

    /// <summary>
    /// Resolves a path or a shipped name, such as <c>regions</c> or <c>configs/regions.json</c>; null if not found.
    /// </summary>
    public static string? Find(string word) => Find(word, Path.Exists);

    /// <summary>Finds only files, so a results folder cannot hide a config of the same name.</summary>
    public static string? FindFile(string word) => Find(word, File.Exists);

    /// <summary>Passes over empty files. For <c>configs regions &gt; regions.json</c>, the shell has just made one.</summary>
    public static string? FindFilled(string word) => Find(word, path => File.Exists(path) && !BoundedFile.HasNoLength(path));

    private static string? Find(string word, Func<string, bool> exists)
    {
        if (exists(word))
        {
            return word;
        }

        string name = word.Replace('\\', '/');
        if (Path.IsPathRooted(word) || name.Split('/').Any(part => part is "" or "." or ".."))
        {
            return null;
        }

        // A word that starts with the folder already says where the config is.
        bool hasFolder = name.StartsWith($"{_folder}/", StringComparison.Ordinal);
        return Candidates(hasFolder ? name[(_folder.Length + 1)..] : name).FirstOrDefault(exists);
    }

    /// <summary>Falls back to the word itself, so that error messages quote it.</summary>
    public static string PathOf(string word) => Find(word) ?? word;

    /// <summary>Reads scenarios by name, file or folder; all shipped ones by default. Reports all errors together.</summary>
    /// <exception cref="ConfigException">A scenario is missing, unreadable or invalid, or two share a name.</exception>
    public static IReadOnlyList<NamedScenario> Scenarios(IReadOnlyList<string> words)
    {
        string[] asked = words.Count == 0 ? [ScenarioFolder.Shipped] : [.. words];
        var unknown = asked.Where(word => Find(word) is null && FieldRules.IsName(word)).ToList();
        List<ConfigError> errors =
            [.. unknown.Select(word => new ConfigError(new(word), "", $"is neither a file nor a shipped scenario{HintFor(word)}"))];
        string[] known = [.. asked.Except(unknown).Select(PathOf)];
        IReadOnlyList<NamedScenario> scenarios = [];
        try
        {
            scenarios = ScenarioFolder.Load(known);
        }
        catch (ConfigException refusal)
        {
            errors.InsertRange(0, refusal.Errors);
        }

        return errors.Count == 0 ? scenarios : throw new ConfigException(errors);
    }

    private static string HintFor(string scenario) => NearestKey.Hint(scenario, [.. ScenarioNames()]) is { Length: > 0 } hint
        ? hint
        : $"; to list them: {CommandText.Of("configs", Scripts)}";

    /// <summary>The shipped name closest to a mistyped word; null if none is close.</summary>
    public static string? Nearest(string word)
    {
        string ending = word.EndsWith(_ending, StringComparison.Ordinal) ? _ending : "";
        return NearestWord.To(Path.GetFileName(word), All().Select(config => config.Name + ending)) is { } nearest
            ? nearest[..^ending.Length]
            : null;
    }

    public static IEnumerable<ShippedConfig> All() => _groups.SelectMany(In);

    public static IEnumerable<string> Names(params string[] groups) =>
        All().Where(one => groups.Contains(one.Group)).Select(one => one.Name);

    public static IEnumerable<string> ScenarioNames() => Names(Scripts, Incidents, WeakSpots);

    private static IEnumerable<ShippedConfig> In(string group)
    {
        string folder = Path.Combine(AppContext.BaseDirectory, _folder, group);
        return !Directory.Exists(folder) ? [] : PathText.FilesIn(folder, $"*{_ending}")
            .Where(path => !path.EndsWith($".schema{_ending}", StringComparison.Ordinal))
            .Select(path => new ShippedConfig(group, NameOf(group, path), path))
            .Select(config => config.Name is Server or Fleet ? config with { Group = config.Name } : config)
            .OrderBy(config => config.Name, StringComparer.Ordinal);
    }

    /// <summary>The shortest name by which <see cref="Candidates"/> finds a file.</summary>
    private static string NameOf(string group, string path)
    {
        string name = Path.GetFileNameWithoutExtension(path), root = Path.Combine(AppContext.BaseDirectory, _folder);
        string first = _groups.First(other => File.Exists(Path.Combine(root, other, name + _ending)));
        return first == group ? name : $"{group}/{name}";
    }

    private static IEnumerable<string> Candidates(string name)
    {
        yield return name + _ending;
        foreach (string folder in Folders)
        {
            yield return Path.Combine(folder, name);
            foreach (string group in _groups)
            {
                yield return Path.Combine(folder, group, name + _ending);
            }
        }
    }
}

/// <summary>A shipped config or scripted scenario. <paramref name="Name"/> is what users type.</summary>
internal sealed record ShippedConfig(string Group, string Name, string Path)
{
    public string Title() => LocatedJson.Read(LocatedJson.ReadFile(Path), Path).Find(ConfigKeys.Title)?.Text ?? "";
}
