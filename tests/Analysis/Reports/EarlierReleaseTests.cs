using System.Text.Json.Nodes;
using WalSweep.Tests.Readers.Generated;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Reports;

/// <summary>Today's report has all that a script could find in an earlier release's: files, CSV columns, versions and JSON keys.</summary>
public sealed class EarlierReleaseTests
{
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
        var promised = OutputsIn(folder["old/report"]);
        TestCli.Expect(ExitCode.Done, "report", folder["old"]);
        TestCli.Expect(ExitCode.Done, ["run", name, .. options, "--out", folder["new"]]);
        return
        [
            .. from age in (string[])["old", "new"]
               from output in Gone(promised, folder[$"{age}/report"])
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

    private static IEnumerable<string> KeysIn(JsonNode? node, string path) => node switch
    {
        JsonObject members => members.SelectMany(one => KeysIn(one.Value, $"{path}/{one.Key}").Prepend($"{path}/{one.Key}")),
        JsonArray { Count: 0 } => [$"{path}/"],
        JsonArray items => items.SelectMany(item => KeysIn(item, path)),
        _ => [],
    };
}
