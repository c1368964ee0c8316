using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Reports;

/// <summary>A script still finds every release's files, CSV columns, versions, JSON keys, JSON types and identifiers.</summary>
public sealed class RecordedOutputTests
{
    /// <summary>The other sweeps have all their columns and keys, but lack two of their slides and some identifiers.</summary>
    private static readonly string[] _onlyAtNight = ["ablations", "extremes", "smartwal"];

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
        OutputRecord.ReportIdentifiers.AssertKept(sweep, Identifiers.InFolder(folder["report"]));
    }

    [Theory]
    [Heavy]
    [MemberData(nameof(Questions))]
    public void A_JSON_answer_keeps_every_released_key_and_type(string question)
    {
        string json = TestCli.Expect(ExitCode.Done, RecordedCommands.Ask(question, Golden.PathOf("configs"))).Output;
        OutputRecord.Answers.AssertKept(question, ScriptOutput.InAnswer(json));
        OutputRecord.AnswerIdentifiers.AssertKept(question, Identifiers.InAnswer(json));
    }

    [Fact]
    public void The_comparison_sees_identifiers_but_no_labels_or_numbers()
    {
        using TemporaryFolder before = new(), now = new();
        File.WriteAllText(before["a.csv"], "line,chart,measure,x\n\"one, two\",chase,losses,inf\nno limit,rounds,leaks,1\n");
        File.WriteAllText(now["a.csv"], "line,chart,measure,x\nV2,chase,leaks,2\nV2,rounds,leaks,2\nV2,rounds,losses,2\n");
        File.WriteAllText(before["b.json"], """{ "gains": [{ "measure": "losses" }], "choice": "rounds=1..2", "answer": "It wins." }""");
        File.WriteAllText(now["b.json"], """{ "gains": [], "prices": [{ "measure": "losses" }], "choice": "rounds=2..3" }""");
        Assert.Equal(
            ["a.csv chart/chase/losses is gone", "b.json/choice/rounds:1..2 is gone", "b.json/gains[]/measure/losses is gone"],
            ScriptOutput.Breaks(Identifiers.InFolder(before.Path), Identifiers.InFolder(now.Path)).Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData(9, "failover", "recovery_s_mean", 0)]
    [InlineData(10, "failover", "recovery_s_mean", 1)]
    [InlineData(9, "regions", "recovery_s_mean", 1)]
    [InlineData(9, "failover", "recovery_s_mean_settled", 1)]
    public void A_correction_excuses_only_its_own_releases_commands_and_names(int release, string command, string name, int promised) =>
        Assert.Equal(promised, CorrectedResults.StillPromised([new("v2-limits.csv confirmed_measure", name)], release, command).Count);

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
