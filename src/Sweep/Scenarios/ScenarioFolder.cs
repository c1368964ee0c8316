using WalSweep.Readers.Files;
using WalSweep.Sweep.Config;

namespace WalSweep.Sweep.Scenarios;

/// <summary>Finds and reads scenario files.</summary>
internal static class ScenarioFolder
{
    /// <summary>The folder of the shipped scenarios, relative to the root of the repository.</summary>
    public const string Shipped = "configs/scenarios";

    private const string _schemaEnding = ".schema" + ScenarioReader.Ending;

    /// <summary>Reads scenarios, and reports the errors of all of them together.</summary>
    /// <param name="asked">Names of shipped scenarios, files, and folders of files; all shipped scenarios if empty.</param>
    /// <exception cref="ConfigException">A scenario is missing, unreadable or invalid, or two share a name.</exception>
    public static IReadOnlyList<NamedScenario> Load(IReadOnlyList<string> asked) => Load(asked, Shipped);

    /// <summary>Lets tests locate the shipped scenarios from another folder.</summary>
    internal static IReadOnlyList<NamedScenario> Load(IReadOnlyList<string> asked, string shippedFolder)
    {
        var errors = new List<ConfigError>();
        var scenarios = new Dictionary<string, NamedScenario>();
        foreach (var path in (asked.Count == 0 ? [shippedFolder] : asked).SelectMany(word => Find(word, shippedFolder, errors)))
        {
            try
            {
                var scenario = ScenarioReader.Load(path);
                if (!scenarios.TryAdd(scenario.Name, scenario))
                {
                    errors.Add(
                        new(new(path), "", $"two scenarios have the name {scenario.Name}; the other is {scenarios[scenario.Name].File}"));
                }
            }
            catch (ConfigException refusal)
            {
                errors.AddRange(refusal.Errors);
            }
        }

        return errors.Count == 0 ? [.. scenarios.Values] : throw new ConfigException(errors);
    }

    private static List<string> Find(string word, string shippedFolder, List<ConfigError> errors)
    {
        if (File.Exists(Path.Combine(word, ConfigLock.FileName)))
        {
            errors.Add(
                new(new(word), "", "is a results folder, not a folder of scenario files; walsweep replay shows one of its scenarios"));
            return [];
        }

        if (Directory.Exists(word) || word == shippedFolder)
        {
            List<string> files;
            try
            {
                files = FilesOf(word);
            }
            catch (Exception refusal) when (refusal is IOException or UnauthorizedAccessException)
            {
                errors.Add(new(new(word), "", $"cannot be read: {refusal.Message}"));
                return [];
            }

            if (files.Count == 0)
            {
                errors.Add(new(new(word), "", Directory.Exists(word)
                    ? "contains no scenario files (*.json)"
                    : "no such folder; run this in the root of the repository, or name a scenario file"));
            }

            return files;
        }

        if (File.Exists(word) || !FieldRules.IsName(word))
        {
            return [word];
        }

        var shipped = ShippedPath(shippedFolder, word);
        if (File.Exists(shipped))
        {
            return [shipped];
        }

        var names = FilesOf(shippedFolder).Select(path => Path.GetFileNameWithoutExtension(path)).ToList();
        var hint = names.Count > 0 ? NearestKey.Hint(word, names) : "; run this in the root of the repository to use its scenarios";
        errors.Add(new(new(word), "", $"is neither a file nor a scenario of {shippedFolder}{hint}"));
        return [];
    }

    private static string ShippedPath(string shippedFolder, string name) => $"{shippedFolder}/{name}{ScenarioReader.Ending}";

    private static List<string> FilesOf(string folder)
    {
        if (!Directory.Exists(folder))
        {
            return [];
        }

        var names = PathText.FilesIn(folder).Select(path => Path.GetFileName(path))
            .Where(name => name.EndsWith(ScenarioReader.Ending, StringComparison.OrdinalIgnoreCase)
                && !name.EndsWith(_schemaEnding, StringComparison.OrdinalIgnoreCase));
        return [.. names.Order(StringComparer.Ordinal).Select(name => $"{PathText.Portable(folder).TrimEnd('/')}/{name}")];
    }
}
