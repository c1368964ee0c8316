using System.Text.Json;
using System.Text.Json.Nodes;
using WalSweep.Tests.Readers.Generated;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Reports;

/// <summary>A script still finds an earlier release's files, CSV columns, versions, JSON keys and JSON types.</summary>
public sealed class EarlierReleaseTests
{
    /// <summary>These keys hold values in config syntax, which allows several types.</summary>
    private static readonly string[] _configKeys = ["parameters", "weather", "protocols", "best"];

    private static readonly string[] _versionColumns = ["protocol", "first", "second"];

    /// <summary>Every replica catches up in these, so all maps are blank.</summary>
    private static readonly string[] _calm =
    [
        "--protocols", "v2,v2_3", "--set", """weather.outage={"uniform":["1s","2s"]}""", "--set", "weather.burst_probability=0",
        "--set", """parameters.retention_bytes={"choice":["8GiB","16GiB"]}""",
    ];

    [EarlierReleaseFact]
    public void No_output_of_a_shipped_sweep_is_gone()
    {
        var configs = Path.Combine(Path.GetDirectoryName(EarlierReleaseFactAttribute.Program)!, "configs");
        var sweeps = ShippedConfigs.Names(ShippedConfigs.Sweeps).Where(name => File.Exists(Path.Combine(configs, $"{name}.json"))).ToList();
        Assert.InRange(sweeps.Count, 10, 100);
        List<string> gone =
        [
            .. sweeps.SelectMany(name => Gone(configs, name, ["--count", "2k"])),
            .. Gone(configs, "quickstart", ["--count", "5k", .. _calm]),
        ];
        Assert.True(gone.Count == 0, string.Join('\n', gone));
    }

    [EarlierReleaseFact]
    public void No_value_of_a_JSON_answer_has_another_type()
    {
        string[] commands =
        [
            "size --write-rate 20MB/s --outage 5min --retention 1GB", "size --write-rate 20MB/s --outage 5min --system postgres",
            "check --faults 2 --protocols v2", "rules CONFIG --from v1_5 --to v2 --faults 3 --set count=1000",
        ];
        var config = Path.Combine(Path.GetDirectoryName(EarlierReleaseFactAttribute.Program)!, "configs", "quickstart.json");
        var replies = commands.Select(command => command.Split(' ').Select(word => word == "CONFIG" ? config : word))
            .Select(words => EarlierRelease.Named.Answer([.. words, "--json"]));

        // The oldest releases lack some of these commands.
        var answered = replies.Where(reply => reply.ExitCode != ExitCode.Usage).ToList();
        Assert.NotEmpty(answered);
        Assert.All(answered, reply => Assert.Empty(Retyped(
            TypesIn(JsonNode.Parse(reply.Output), ""),
            TypesIn(JsonNode.Parse(TestCli.Expect(ExitCode.Done, reply.Arguments).Output), ""))));
    }

    [Theory]
    [InlineData("""{ "a": [{ "b": 1 }] }""", """{ "a": [{ "b": 1 }, { "b": "1" }] }""", "x.json/a[]/b was Number, and is String")]
    [InlineData("""{ "a": {} }""", """{ "a": [] }""", "x.json/a was Object, and is Array")]
    [InlineData("""{ "a": true, "b": null, "c": 1, "best": 1 }""", """{ "a": false, "b": 1, "c": null, "best": "1s" }""", "")]
    public void The_comparison_sees_types(string earlier, string today, string change)
    {
        using TemporaryFolder before = new(), now = new();
        File.WriteAllText(before["x.json"], earlier);
        File.WriteAllText(now["x.json"], today);
        Assert.Equal(change, string.Concat(Retyped(TypesIn(before.Path), TypesIn(now.Path))));
    }

    [Fact]
    public void The_comparison_sees_files_columns_versions_and_keys()
    {
        using TemporaryFolder before = new(), now = new();
        File.WriteAllText(before["a.csv"], "protocol,trials\nv2,5\nv2_1,5\n");
        File.WriteAllText(now["a.csv"], "protocol,count\nv2,5\n");
        File.WriteAllText(before["b.json"], """{ "gains": [{ "value": 1 }], "prices": [{ "value": 1 }], "raise": [] }""");
        File.WriteAllText(now["b.json"], """{ "gains": [{ "size": 1 }], "prices": [], "raise": [1] }""");
        File.WriteAllText(before["c.svg"], "");
        Assert.Equal(
            ["a.csv: column trials", "a.csv: version v2_1", "b.json/gains/value", "c.svg"],
            Gone(OutputsIn(before.Path), now.Path).Order(StringComparer.Ordinal));
    }

    /// <summary>Compares with today's report on the earlier folder, and with a new run of the same command.</summary>
    private static IEnumerable<string> Gone(string configs, string name, string[] options)
    {
        using var folder = new TemporaryFolder();
        var reply = EarlierRelease.Named.Answer(["run", Path.Combine(configs, $"{name}.json"), .. options, "--out", folder["old"]]);
        Assert.True(reply.ExitCode == ExitCode.Done, reply.Errors);
        var (promised, types) = (OutputsIn(folder["old/report"]), TypesIn(folder["old/report"]));
        TestCli.Expect(ExitCode.Done, "report", folder["old"]);
        TestCli.Expect(ExitCode.Done, ["run", name, .. options, "--out", folder["new"]]);
        return
        [
            .. from age in (string[])["old", "new"]
               from output in Gone(promised, folder[$"{age}/report"]).Concat(Retyped(types, TypesIn(folder[$"{age}/report"])))
               select $"{name} {options[1]}, {age} folder: {output}",
        ];
    }

    /// <summary>A list that is empty today has lost no key.</summary>
    private static IEnumerable<string> Gone(HashSet<string> promised, string folder)
    {
        var found = OutputsIn(folder);
        var emptyLists = found.Where(output => output.EndsWith('/')).ToList();
        return promised.Except(found)
            .Where(output => !output.EndsWith('/') && !emptyLists.Exists(list => output.StartsWith(list, StringComparison.Ordinal)));
    }

    private static HashSet<string> OutputsIn(string folder)
    {
        var outputs = new HashSet<string>();
        foreach (var path in Directory.GetFiles(folder))
        {
            var name = Path.GetFileName(path);
            outputs.Add(name);
            if (Path.GetExtension(name) == ".csv")
            {
                outputs.UnionWith(File.ReadLines(path).First().Split(',').Select(column => $"{name}: column {column}"));
                outputs.UnionWith(
                    from row in StoredRows.OfCsv(File.ReadAllText(path))
                    from column in _versionColumns.Where(row.ContainsKey)
                    select $"{name}: version {row[column]}");
            }
            else if (Path.GetExtension(name) == ".json")
            {
                outputs.UnionWith(KeysIn(JsonNode.Parse(File.ReadAllText(path)), name));
            }
        }

        return outputs;
    }

    private static IEnumerable<string> Retyped(List<(string Path, string Type)> before, List<(string Path, string Type)> now) =>
        from added in now.Except(before)
        join earlier in before.Distinct() on added.Path equals earlier.Path
        select $"{added.Path} was {earlier.Type}, and is {added.Type}";

    private static List<(string Path, string Type)> TypesIn(string folder) =>
    [
        .. Directory.GetFiles(folder, "*.json").SelectMany(path => TypesIn(JsonNode.Parse(File.ReadAllText(path)), Path.GetFileName(path))),
    ];

    /// <summary>Null has no type: it stands for "none" or "never", which depends on the results.</summary>
    private static List<(string Path, string Type)> TypesIn(JsonNode? node, string path) => node switch
    {
        null => [],
        JsonObject members =>
            [(path, "Object"), .. members.ExceptBy(_configKeys, one => one.Key).SelectMany(one => TypesIn(one.Value, $"{path}/{one.Key}"))],
        JsonArray items => [(path, "Array"), .. items.SelectMany(item => TypesIn(item, $"{path}[]"))],
        _ => [(path, node.GetValueKind() is JsonValueKind.True or JsonValueKind.False ? "Boolean" : $"{node.GetValueKind()}")],
    };

    private static IEnumerable<string> KeysIn(JsonNode? node, string path) => node switch
    {
        JsonObject members => members.SelectMany(one => KeysIn(one.Value, $"{path}/{one.Key}").Prepend($"{path}/{one.Key}")),
        JsonArray { Count: 0 } => [$"{path}/"],
        JsonArray items => items.SelectMany(item => KeysIn(item, path)),
        _ => [],
    };
}
