using System.Text.Json;
using System.Text.Json.Nodes;

namespace WalSweep.Benchmarks.Regression;

/// <summary>Copies a config of this checkout, so that both revisions can run it.</summary>
internal static class ConfigCopy
{
    /// <summary>The config that both checks measure, relative to the repository.</summary>
    public const string FixedSweep = "benchmarks/Regression/sweep.json";

    /// <summary>Allows comments and trailing commas.</summary>
    public static readonly JsonDocumentOptions Lenient = new() { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true };

    /// <summary>Writes the copy, and returns its path.</summary>
    /// <param name="git">The repository.</param>
    /// <param name="from">The config, relative to the repository.</param>
    /// <param name="to">The path of the copy.</param>
    /// <param name="scenarios">Its count, or null to keep the config's.</param>
    /// <param name="versions">Its protocol versions, or null for V1, V1.5 and V2, which every revision knows.</param>
    public static string Write(Git git, string from, string to, long? scenarios, string[]? versions = null)
    {
        var config = JsonNode.Parse(File.ReadAllText(Path.Combine(git.Root, from)), documentOptions: Lenient)!.AsObject();
        config.Remove("protocols");
        if (versions is not null)
        {
            config["protocols"] = JsonSerializer.SerializeToNode(versions);
        }

        if (scenarios is not null)
        {
            config["count"] = scenarios;
        }

        File.WriteAllText(to, config.ToJsonString());
        return to;
    }
}
