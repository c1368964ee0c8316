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
    /// <param name="paths">Files, and folders of files.</param>
    /// <exception cref="ConfigException">A scenario is missing, unreadable or invalid, or two share a name.</exception>
    public static IReadOnlyList<NamedScenario> Load(IReadOnlyList<string> paths)
    {
        var errors = new List<ConfigError>();
        var scenarios = new Dictionary<string, NamedScenario>();
        foreach (var path in paths.SelectMany(word => Find(word, errors)))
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

    private static List<string> Find(string word, List<ConfigError> errors)
    {
        if (File.Exists(Path.Combine(word, ConfigLock.FileName)))
        {
            errors.Add(
                new(new(word), "", "is a results folder, not a folder of scenario files; walsweep replay shows one of its scenarios"));
            return [];
        }

        if (!Directory.Exists(word))
        {
            if (word != Shipped)
            {
                return [word];
            }

            errors.Add(new(new(word), "", "no such folder; run this in the root of the repository, or name a scenario file"));
            return [];
        }

        try
        {
            var files = FilesOf(word);
            if (files.Count == 0)
            {
                errors.Add(new(new(word), "", "contains no scenario files (*.json)"));
            }

            return files;
        }
        catch (Exception refusal) when (refusal is IOException or UnauthorizedAccessException)
        {
            errors.Add(new(new(word), "", $"cannot be read: {refusal.Message}"));
            return [];
        }
    }

    private static List<string> FilesOf(string folder)
    {
        var names = PathText.FilesIn(folder).Select(path => Path.GetFileName(path))
            .Where(name => name.EndsWith(ScenarioReader.Ending, StringComparison.OrdinalIgnoreCase)
                && !name.EndsWith(_schemaEnding, StringComparison.OrdinalIgnoreCase));
        return [.. names.Order(StringComparer.Ordinal).Select(name => $"{PathText.Portable(folder).TrimEnd('/')}/{name}")];
    }
}
