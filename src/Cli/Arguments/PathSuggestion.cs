using WalSweep.Readers.Files;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Scenarios;

namespace WalSweep.Cli;

/// <summary>Suggests what the user meant by a wrong path.</summary>
internal static class PathSuggestion
{
    private const int _mostPaths = 10;
    private const string _configs = "configs";

    private static readonly EnumerationOptions _readable = new();

    /// <summary>Extensions of the outage logs that <c>size</c> reads.</summary>
    private static readonly string[] _logs = [".csv", ".tsv", ".txt", ".parquet"];

    /// <summary>Guesses the verb and arguments for a path or config name typed without a verb; null if nothing matches.</summary>
    public static string[]? CommandFor(string word) =>
        IsResults(word) ? ["report", word]
        : ShippedConfigs.FindFile(word) is { } file ? IsLog(file) ? ["size", "--outages", word] : [VerbFor(file), word]
        : Nearest(word, _configs, Configs) is { } config ? ["run", config]
        : ShippedConfigs.Nearest(word) is { } shipped ? [VerbFor(ShippedConfigs.PathOf(shipped)), shipped]
        : null;

    /// <summary>Appends a suggested results folder to an error message.</summary>
    public static string WithResults(string message, string path) => ForResults(path) is { } hint ? $"{message}\n{hint}" : message;

    /// <summary>Suggests a results folder; null if none is similar.</summary>
    public static string? ForResults(string path) =>
        For(path, "results", folder => Directory.EnumerateDirectories(folder, "*", _readable).Where(IsResults));

    /// <summary>
    /// Suggests a config, or how to resume if a results folder was given instead. Null if the config exists but is invalid.
    /// </summary>
    public static string? ForConfig(ConfigException refusal, params string[] options)
    {
        var first = refusal.Errors[0];
        string path = first.Place.File;
        return path.StartsWith("--", StringComparison.Ordinal) ? null
            : File.Exists(path) ? first.Path.Length == 0 && IsLog(path)
                ? $"For an outage log: {CommandText.Of("size", "--outages", path)}"
                : null
            : IsResults(path) ? $"To resume the sweep in this results folder: {CommandText.ToResume(new ResultsLayout(path), options)}"
            : For(path, _configs, Configs) ?? (ShippedConfigs.Nearest(path) is { } shipped ? $"Did you mean {shipped}?" : null);
    }

    private static string VerbFor(string file) => Path.GetFileNameWithoutExtension(file) switch
    {
        _ when ScenarioReader.IsScenario(file) => "compare",
        ShippedConfigs.Server => ServerSpec.Key,
        ShippedConfigs.Fleet => FleetSpec.Key,
        _ => "run",
    };

    private static bool IsLog(string path) => _logs.Contains(Path.GetExtension(path), StringComparer.OrdinalIgnoreCase);

    private static IEnumerable<string> Configs(string folder) =>
        Directory.EnumerateFiles(folder, "*.json", _readable)
            .Where(file => !file.EndsWith(".schema.json", StringComparison.Ordinal) && !PathText.IsSystemFile(file));

    public static bool IsResults(string folder) => File.Exists(new ResultsLayout(folder).ConfigLockPath);

    /// <summary>Lists a folder's contents, or suggests a similar name if the folder does not exist.</summary>
    private static string? For(string path, string usualFolder, Func<string, IEnumerable<string>> find)
    {
        if (Directory.Exists(path))
        {
            string[] inside = [.. find(path).Order(StringComparer.Ordinal).Take(_mostPaths + 1)];
            return inside.Length == 0
                ? null
                : $"It contains: {string.Join(", ", inside.Take(_mostPaths))}{(inside.Length > _mostPaths ? ", ..." : "")}";
        }

        return Nearest(path, usualFolder, find) is { } nearest ? $"Did you mean {nearest}?" : null;
    }

    /// <summary>Finds a similar name next to the path or in the usual folder.</summary>
    private static string? Nearest(string path, string usualFolder, Func<string, IEnumerable<string>> find)
    {
        string besides = Path.GetDirectoryName(path) is { Length: > 0 } parent ? parent : ".";
        var candidates = ((string[])[besides, usualFolder]).Where(Directory.Exists).SelectMany(find)
            .DistinctBy(found => Path.GetFileName(found)).ToDictionary(found => Path.GetFileName(found));
        return NearestWord.To(Path.GetFileName(path), candidates.Keys) is { } nearest ? candidates[nearest] : null;
    }
}
