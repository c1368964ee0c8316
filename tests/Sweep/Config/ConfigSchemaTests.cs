using System.Text.Json;
using Json.Schema;

namespace WalSweep.Tests.Sweep.Config;

public class ConfigSchemaTests
{
    private const string Committed = "configs/walsweep.schema.json";

    /// <summary>Errors for rules that JSON Schema cannot express.</summary>
    private static readonly string[] _beyondTheSchema =
    [
        "must lie between", "must never exceed", "must exceed", "must be at least", "must lie beyond", "must be below", "is listed twice",
        "depends on itself", "cannot be a multiple of", "is given", "practically no value", "expected one weight for each value",
        "in whole bytes, found 1.0005kB",
    ];

    private static readonly Lazy<JsonSchema> _judge = new(() => JsonSchema.FromText(Golden.Read(Committed)));

    public static TheoryData<string> ShippedConfigs =>
        [
            .. Directory.GetFiles(Golden.PathOf("configs"), "*.json").Where(path => !path.EndsWith("schema.json", StringComparison.Ordinal))
                .Select(path => "configs/" + Path.GetFileName(path)),
        ];

    internal static SweepConfig Load(string path) => path switch
    {
        "configs/server.json" => ConfigReader.LoadServer(Golden.PathOf(path), []),
        "configs/my-fleet.json" => FleetReader.Load(Golden.PathOf(path), []).Common,
        _ => ConfigReader.Load(Golden.PathOf(path)),
    };

    [Fact]
    public void The_committed_schema_matches_the_declarations() =>
        Golden.Check(Committed, SchemaWriter.WriteConfig());

    [Theory]
    [MemberData(nameof(ShippedConfigs))]
    public void Reader_and_schema_accept_every_shipped_config(string path)
    {
        var config = Load(path);
        Assert.Equal(Path.GetFileNameWithoutExtension(path), config.Name);
        Assert.True(_judge.Value.Accepts(Golden.Read(path)));
        Assert.True(_judge.Value.Accepts(Encoding.UTF8.GetString(ConfigLock.Write(config))));
    }

    [Fact]
    [Heavy]
    [Sampled]
    public void The_schema_accepts_every_config_that_the_reader_accepts()
    {
        const int seed = 5;
        var random = new RandomConfig(seed);
        var accepted = 0;
        var count = TestSample.Size(small: 100, full: 500);
        for (var i = 0; i < count; i++)
        {
            var text = random.Next();
            if (Configs.ErrorsOf(text).Length == 0)
            {
                accepted++;
                Assert.True(_judge.Value.Accepts(text), $"configuration {i} of seed {seed}: {text}");
                Assert.True(_judge.Value.Accepts(Encoding.UTF8.GetString(ConfigLock.Write(Configs.Parse(text)))));
            }
        }

        Assert.InRange(accepted, TestSample.Size(small: 10, full: 100), count);
    }

    [Theory]
    [MemberData(nameof(ConfigMessageTests.Specs), MemberType = typeof(ConfigMessageTests))]
    public void The_schema_refuses_invalid_parameters_where_it_can_express_the_rule(string path, string spec, string message)
    {
        var (section, key) = (path.Split('.')[0], path.Split('.')[1]);
        var text = $"{{\"name\": \"x\", \"count\": 1, \"{section}\": {{\"{key}\": {spec}}}}}";
        Assert.NotEqual("", Configs.ErrorsOf(text));
        CheckRefusal(text, message);
    }

    [Theory]
    [MemberData(nameof(ConfigMessageTests.TopLevel), MemberType = typeof(ConfigMessageTests))]
    public void The_schema_refuses_invalid_top_level_keys(string text, string message) => CheckRefusal(text, message);

    [Fact]
    public void A_weight_of_0_is_refused_by_reader_and_schema()
    {
        string Text(string weight) =>
            $$"""{"name": "x", "count": 1, "weather": {"outage": {"choice": {"values": ["1s", "2s"], "weights": [1, {{weight}}]} } } }""";
        Assert.True(_judge.Value.Accepts(Text("0.5")));
        Assert.False(_judge.Value.Accepts(Text("0")));
        MessageAssert.Names(Configs.ErrorsOf(Text("0")), "weight", "above 0");
    }

    [Fact]
    public void Schema_and_declarations_name_the_same_parameters_and_defaults()
    {
        using var schema = JsonDocument.Parse(Golden.Read(Committed));
        var sections = schema.RootElement.GetProperty("properties");
        foreach (var definition in ParameterSpace.All)
        {
            var section = definition.Path.Split('.')[0];
            var entry = sections.GetProperty(section).GetProperty("properties").GetProperty(definition.Key);
            Assert.StartsWith(definition.Meaning, entry.GetProperty("description").GetString(), StringComparison.Ordinal);

            // The schema's default must parse to the real default.
            var config = Configs.With($"\"{section}\": {{\"{definition.Key}\": {entry.GetProperty("default").GetRawText()}}}");
            Assert.Equal(ConfigLock.Digest(Configs.With("\"seed\": 1")), ConfigLock.Digest(config));
        }
    }

    private static void CheckRefusal(string text, string message)
    {
        var errors = Configs.ErrorsOf(text);
        var mayPass = _beyondTheSchema.Any(reason => errors.Contains(reason, StringComparison.Ordinal));
        Assert.True(mayPass || !_judge.Value.Accepts(text), $"the schema accepts {text}, which the reader refuses: {message}");
    }
}
