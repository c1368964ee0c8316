using System.CommandLine;
using System.CommandLine.Parsing;
using WalSweep.Sweep.Running;
using static WalSweep.Cli.CommandSyntax;

namespace WalSweep.Cli;

/// <summary>Arguments and options that several verbs share.</summary>
internal static class SweepArguments
{
    private const int _mostThreads = 1024;

    public static Argument<string> Config()
    {
        var config = Required("CONFIG", "The sweep's config: a file, or a shipped one such as regions.", "a sweep's configuration");
        config.Suggest(() => ShippedConfigs.Names(ShippedConfigs.Sweeps));
        return config;
    }

    public static Argument<string> Folder() => Required("DIR", "A results folder, such as results/regions.", "a results folder");

    public static string FolderFor(string name, string? given) => given ?? Path.Combine("results", name);

    /// <summary>A required path or name. <paramref name="expected"/> describes it in error messages.</summary>
    public static Argument<string> Required(string name, string description, string expected)
    {
        var argument = new Argument<string>(name) { Description = description };
        RequireWords(argument, expected);
        return argument;
    }

    /// <summary>Rejects empty words, and words that look like options unless such a file exists.</summary>
    public static void RequireWords(Argument argument, string expected) => argument.Validators.Add(result =>
    {
        foreach (string given in result.Tokens.Select(token => token.Value))
        {
            if (given.Length == 0)
            {
                result.AddError($"{argument.Name}: expected {expected}, found \"\"");
            }
            else if (given[0] == '-' && !Path.Exists(given))
            {
                result.AddError(CommandMistakes.UnknownOption(given, ((CommandResult)result.Parent!).Command));
            }
        }
    });

    public static Option<string?> Out() => Out("Results folder. [default: results/<config name>]");

    public static Option<string?> Out(string description) => PathOption("--out", "DIR", description, "a folder for the results");

    public static Option<bool> Png() => Flag("--png", "Writes each figure of the page as PNG too.");

    public static Option<bool> Open() => Flag("--open", "Opens the report in the browser.");

    public static Option<bool> NoSlides() => Flag("--no-slides", "Draws no slides, and removes outdated ones.");

    public static Option<bool> Verbose() => Flag("--verbose", "Lists every report and cell file.");

    public static Option<int?> Threads() =>
        Number("--threads", "n", $"Worker threads, up to {_mostThreads}. [default: one per processor, if memory allows]",
            $"a whole number from 1 to {_mostThreads}", 1, _mostThreads);

    /// <summary>An integer option. <paramref name="value"/> names its value in the help, <paramref name="expected"/> in errors.</summary>
    public static Option<int?> Number(string name, string value, string description, string expected, int least, int most = int.MaxValue) =>
        ParsedOption<int>(name, value, description, expected, text =>
            int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int number) && number >= least && number <= most
                ? number
                : null);

    /// <summary>Defaults to one thread per processor. Slurm may allocate fewer processors than a job can see.</summary>
    public static int OrAllProcessors(int? threads) =>
        threads
        ?? (int.TryParse(Environment.GetEnvironmentVariable("SLURM_CPUS_PER_TASK"), NumberStyles.None, CultureInfo.InvariantCulture,
            out int given) && given > 0
            ? Math.Min(given, InParallel.Threads)
            : InParallel.Threads);
}
