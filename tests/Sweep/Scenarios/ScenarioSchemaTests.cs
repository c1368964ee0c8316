using Json.Schema;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Sweep.Scenarios;

public class ScenarioSchemaTests
{
    private const string Committed = Scripts.Folder + "/" + ScenarioSchema.FileName;

    /// <summary>Parts of the error patterns for rules that a JSON schema cannot express.</summary>
    private static readonly string[] _beyondTheSchema =
        [
            "between", "exceed", "at least", "node…", "one state", "in turn", "…order…", "spike_end…", "found 0", "1 to 4… 0", "never fail",
        ];

    private static readonly Lazy<JsonSchema> _judge = new(() => JsonSchema.FromText(Golden.Read(Committed)));

    public static TheoryData<string> Names => [.. Scripts.Shipped];

    [Fact]
    public void The_committed_schema_matches_the_declarations() => Golden.Check(Committed, ScenarioSchema.Write());

    [Theory]
    [MemberData(nameof(Names))]
    public void Shipped_scenarios_are_valid_against_the_schema(string name) =>
        Assert.True(_judge.Value.Accepts(Golden.Read(Scripts.PathOf(name))));

    [Theory]
    [MemberData(nameof(ScenarioMessageTests.Frame), MemberType = typeof(ScenarioMessageTests))]
    public void The_schema_rejects_the_top_level_errors_that_the_reader_rejects(string text, string message) => CheckRefusal(text, message);

    [Theory]
    [MemberData(nameof(ScenarioMessageTests.Parameters), MemberType = typeof(ScenarioMessageTests))]
    public void The_schema_rejects_the_parameters_that_the_reader_rejects(string key, string written, string message) =>
        CheckRefusal(Scripts.With($"\"parameters\": {{\"{key}\": {written}}}"), message);

    [Theory]
    [MemberData(nameof(ScenarioMessageTests.Timelines), MemberType = typeof(ScenarioMessageTests))]
    public void The_schema_rejects_the_timelines_that_the_reader_rejects(string timeline, string message) =>
        CheckRefusal(Scripts.With("", timeline), message);

    [Theory]
    [MemberData(nameof(ScenarioMessageTests.Starts), MemberType = typeof(ScenarioMessageTests))]
    public void The_schema_rejects_the_starting_states_that_the_reader_rejects(string initial, string message) =>
        CheckRefusal(Scripts.With($"\"initial\": {initial}"), message);

    [Theory]
    [MemberData(nameof(ScenarioMessageTests.Expectations), MemberType = typeof(ScenarioMessageTests))]
    public void The_schema_rejects_the_expectations_that_the_reader_rejects(string expect, string message) =>
        CheckRefusal(Scripts.With("", expect: $"{{\"v2\": {expect}}}"), message);

    [Fact]
    public void Every_fault_kind_can_be_written_in_a_scenario_file() =>
        Assert.Equal(Enum.GetValues<FaultKind>(), FaultForm.All.Concat(FaultForm.Starts).Select(form => form.Kind).Order());

    private static void CheckRefusal(string text, string message)
    {
        var mayPass = _beyondTheSchema.Any(reason => message.Contains(reason, StringComparison.Ordinal));
        Assert.True(mayPass || !_judge.Value.Accepts(text), $"the schema accepts {text}, which the reader refuses: {message}");
    }
}
