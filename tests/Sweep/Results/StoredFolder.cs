using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Sweep.Results;

/// <summary>Copies of the results folders in tests/Sweep/Results/Released.</summary>
internal static class StoredFolder
{
    /// <summary>The model version that simulated them.</summary>
    public const int Model = 3;

    /// <summary>An older model version than that of this program.</summary>
    public const int OtherModel = Simulation.ModelVersion - 1;

    private static readonly ConcurrentDictionary<string, Lazy<string>> _configs = new();

    public static string PathOf(string name) => Golden.PathOf(Path.Combine("tests", "Sweep", "Results", "Released", name));

    public static string LockOf(string name) => new ResultsLayout(PathOf(name)).ConfigLockPath;

    /// <summary>The path of a folder's config, after the changelog's steps that keep the defaults of Release 13.</summary>
    public static string ConfigOf(string name) => _configs.GetOrAdd(name, _ => new(() => WriteUpgradedConfig(name))).Value;

    /// <summary>The sweep of a folder, with another count.</summary>
    public static SweepConfig ConfigOf(string name, long count) =>
        ConfigReader.LoadChanged(LockOf(name), [new("--count", ConfigKeys.Count, $"{count}")]);

    public static void Copy(string name, string to) => CopyFiles(PathOf(name), to);

    /// <summary>Copies any results folder, even during a run. Temporary files are left out.</summary>
    public static void CopyFiles(string from, string to)
    {
        foreach (string file in Directory.GetFiles(from, "*", SearchOption.AllDirectories)
            .Where(path => Path.GetExtension(path) != AtomicFile.TemporarySuffix))
        {
            string copy = Path.Combine(to, Path.GetRelativePath(from, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.WriteAllBytes(copy, Path.GetExtension(file) == ".lock" ? [] : File.ReadAllBytes(file));
        }
    }

    /// <summary>Copies a folder as if a program with this model version had written it.</summary>
    public static void Copy(string name, string to, int modelVersion)
    {
        Copy(name, to);
        Replace(new ResultsLayout(to).ReceiptPath(0), $"\"model_version\": {Model}", $"\"model_version\": {modelVersion}");
    }

    public static void Replace(string path, string was, string instead)
    {
        string text = File.ReadAllText(path);
        Xunit.Assert.Contains(was, text, StringComparison.Ordinal);
        File.WriteAllText(path, text.Replace(was, instead, StringComparison.Ordinal));
    }

    /// <summary>The sum of a folder's receipts.</summary>
    public static SweepAccumulator CountsOf(string root)
    {
        var layout = new ResultsLayout(root);
        var config = SweepFolder.ReadLocked(layout)!;
        var counted = new ReceiptCounts(config, layout);
        SweepTally.Audit(layout, config, counted.Add, CancellationToken.None);
        return counted.Counts;
    }

    /// <summary>Checks that a folder has the rows of a stored one, and its counts in every block that both have.</summary>
    public static void AssertSameParts(string name, string root)
    {
        Assert.Equal(TemporaryFolder.HashesOf(PathOf($"{name}/rows")), TemporaryFolder.HashesOf(Path.Combine(root, "rows")));
        Assert.True(CountsOf(PathOf(name)).HasCountsOf(CountsOf(root)));
    }

    /// <summary>Every folder and file, the hidden ones too, with the bytes of the files.</summary>
    public static SortedDictionary<string, string> Everything(string root) => new(
        Directory.EnumerateFileSystemEntries(root, "*", SearchOption.AllDirectories)
            .ToDictionary(path => Path.GetRelativePath(root, path), path =>
                File.Exists(path) ? Convert.ToHexString(File.ReadAllBytes(path)) : "folder"),
        StringComparer.Ordinal);

    private static string WriteUpgradedConfig(string name)
    {
        var config = JsonNode.Parse(File.ReadAllText(PathOf($"{name}.json")))!;
        var parameters = config["parameters"] ??= new JsonObject();
        parameters["rebuild_tail"] ??= "held";
        parameters["catchup_rate"] ??= new JsonObject { ["of"] = "write_rate", ["times"] = 5 };
        parameters["reservation_ttl"] ??= "5min";
        parameters["max_rounds"] ??= 32;
        parameters["lease_renewal"] ??= "assumed";
        parameters["fsync"] ??= "1ms";
        config["sampling"] ??= "random";
        var folder = Directory.CreateDirectory(Path.Combine(AppContext.BaseDirectory, "upgraded-configs"));
        var path = Path.Combine(folder.FullName, $"{name}.json");
        File.WriteAllText(path, config.ToJsonString(new() { WriteIndented = true }));
        return path;
    }
}
