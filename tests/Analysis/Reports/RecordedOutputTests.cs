using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Reports;

/// <summary>A script still finds every release's files, CSV columns, versions, JSON keys and JSON types.</summary>
public sealed class RecordedOutputTests
{
    /// <summary>The other sweeps have all their columns and keys, but lack two of their slides and some versions.</summary>
    private static readonly string[] _onlyAtNight = ["ablations", "extremes", "failover", "smartwal"];

    public static TheoryData<string> Sweeps =>
        [.. TestSample.Cases(OutputRecord.Reports.Commands(), sweep => !_onlyAtNight.Contains(sweep))];

    public static TheoryData<string> Questions => [.. RecordedCommands.Questions];

    [Theory]
    [Heavy]
    [MemberData(nameof(Sweeps))]
    [Sampled]
    public void A_report_keeps_every_released_output(string sweep)
    {
        using var folder = new TemporaryFolder();
        TestCli.Expect(ExitCode.Done, RecordedCommands.Run(sweep, Golden.PathOf("configs"), folder.Path));
        OutputRecord.Reports.AssertKept(sweep, ScriptOutput.InFolder(folder["report"]));
    }

    [Theory]
    [Heavy]
    [MemberData(nameof(Questions))]
    public void A_JSON_answer_keeps_every_released_key_and_type(string question)
    {
        string json = TestCli.Expect(ExitCode.Done, RecordedCommands.Ask(question, Golden.PathOf("configs"))).Output;
        OutputRecord.Answers.AssertKept(question, ScriptOutput.InAnswer(json));
    }

    [Theory]
    [InlineData("""{ "a": [{ "b": 1 }] }""", """{ "a": [{ "b": 1 }, { "b": "1" }] }""", "json/answer/a[]/b was Number, and is String")]
    [InlineData("""{ "a": {} }""", """{ "a": [] }""", "json/answer/a was Object, and is Array")]
    [InlineData("""{ "a": true, "b": null, "c": 1, "best": 1 }""", """{ "a": false, "b": 1, "c": null, "best": "1s" }""", "")]
    [InlineData("""{ "a": null }""", """{ "b": null }""", "json/answer/a is gone")]
    [InlineData("""{ "best": { "a": 1 } }""", """{ "best": {} }""", "json/answer/best/a is gone")]
    [InlineData("""[{ "a": [{ "b": 1 }] }]""", """[{ "a": [] }, { "a": [{ "c": 1 }] }]""", "json/answer[]/a[]/b is gone")]
    public void The_comparison_sees_the_keys_and_types_of_an_answer(string earlier, string today, string change) =>
        Assert.Equal(change, string.Concat(ScriptOutput.Breaks(ScriptOutput.InAnswer(earlier), ScriptOutput.InAnswer(today))));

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
            ["a.csv columns/trials is gone", "a.csv versions/v2_1 is gone", "files/c.svg is gone", "json/b.json/gains[]/value is gone"],
            ScriptOutput.Breaks(ScriptOutput.InFolder(before.Path), ScriptOutput.InFolder(now.Path)).Order(StringComparer.Ordinal));
    }
}
