namespace WalSweep.Tests.Analysis.Reports;

/// <summary>The commands behind each <see cref="OutputRecord"/>. After a change here, record all releases again.</summary>
internal static class RecordedCommands
{
    /// <summary>A quickstart in which every replica catches up, so all maps are blank.</summary>
    public const string Calm = "calm";

    private static readonly string[] _calmOptions =
    [
        "--protocols", "v2,v2_3", "--set", """weather.outage={"uniform":["1s","2s"]}""", "--set", "weather.burst_probability=0",
        "--set", """parameters.retention_bytes={"choice":["8GiB","16GiB"]}""",
    ];

    private static readonly Dictionary<string, string> _questions = new()
    {
        ["size"] = "size --write-rate 20MB/s --outage 5min --retention 1GB",
        ["size-postgres"] = "size --write-rate 20MB/s --outage 5min --system postgres",
        ["check"] = "check --faults 2 --protocols v2",
        ["rules"] = "rules CONFIG --from v1_5 --to v2 --faults 3 --set count=1000",
    };

    public static IEnumerable<string> Questions => _questions.Keys;

    public static string[] Run(string sweep, string configs, string folder) => sweep == Calm
        ? ["run", Path.Combine(configs, "quickstart.json"), "--count", "5k", .. _calmOptions, "--out", folder]
        : ["run", Path.Combine(configs, $"{sweep}.json"), "--count", "2k", "--out", folder];

    public static string[] Ask(string question, string configs) =>
        [.. _questions[question].Split(' ').Select(word => word == "CONFIG" ? Path.Combine(configs, "quickstart.json") : word), "--json"];
}
