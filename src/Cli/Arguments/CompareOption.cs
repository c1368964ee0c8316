using System.CommandLine;
using System.Text.Json.Nodes;
using WalSweep.Analysis.Measures;
using WalSweep.Questions.Goals;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Cli;

/// <summary>The option <c>--compare</c>, and <c>--goal</c>, which goes with it.</summary>
internal sealed class CompareOption : Option<string[]>
{
    public CompareOption()
        : base(CompareTerm.Option)
    {
        HelpName = "KEY[=v,v]";
        Description = "Compares values on the same scenarios, such as catchup_rate=50MB/s,100MB/s, instead of writing the report. "
            + "KEY is a parameter, weather, durability or protocol, as in protocol=v1_5,v2. Alone, it takes its values from the config. "
            + "Repeat for a second key. If the config has \"compare\", none gives the report.";
        CompletionSources.Add([.. CompareTerm.Keys]);
        Goals.CompletionSources.Add([.. Measure.Named.Select(measure => measure.Key)]);
    }

    public Option<string[]> Goals { get; } = new(Goal.Option)
    {
        HelpName = "MEASURE<LIMIT",
        Description = "Finds the values of --compare's KEY that meet a goal, such as \"recovery_p99<2h\", \"no_rebuild>90%\" or "
            + "write_stall=0. Quote it for the shell. Can be repeated. Exits with 4 if no version meets it. MEASURE is one of "
            + $"{string.Join(", ", Measure.Named.Select(measure => measure.Key))}.",
    };

    /// <summary>Adds the keys and the measures of whole nodes to the help and to the completions.</summary>
    public void AllowNodes()
    {
        string[] measures = [.. Measure.OfNodes.Select(measure => measure.Key)];
        CompletionSources.Add([.. NodeParameters.All.Select(setting => setting.Key)]);
        Goals.CompletionSources.Add(measures);
        Goals.Description += $" For whole nodes, it can also be {string.Join(", ", measures)}. "
            + "A fleet's lost_writes is a rate, as in \"lost_writes<0.01/year\".";
    }

    public string[] WordsIn(ParseResult call) => call.GetValue(this) ?? [];

    /// <summary>The options as they were typed, for another command.</summary>
    public string[] ArgumentsIn(ParseResult call) =>
        [.. new[] { this, Goals }.SelectMany(option => (call.GetValue(option) ?? []).SelectMany(word => new[] { option.Name, word }))];

    /// <inheritdoc cref="GoalQuestion.Read"/>
    public ComparisonQuestion? QuestionIn(ParseResult call, SweepConfig sweep) =>
        GoalQuestion.Read(sweep, WordsIn(call), call.GetValue(Goals) ?? []);

    /// <summary>
    /// Makes each list of values a "choice", as <c>--set</c> would. That is a new sweep, which remembers the question for when it is
    /// resumed or merged. A list of versions acts as <c>--protocols</c>. Keys alone change nothing.
    /// </summary>
    /// <exception cref="ConfigException">The option is invalid for this sweep.</exception>
    public ConfigChange[] ChangesIn(ParseResult call, ConfigChange[] settings, Func<SweepConfig> readSweep)
    {
        var words = WordsIn(call);
        if (!words.Any(word => word.Contains('=', StringComparison.Ordinal)))
        {
            return [];
        }

        var question = QuestionIn(call, readSweep())!;
        if (question.Keys.FirstOrDefault(key => key.IsListed && settings.Any(setting => setting.Sets(key.Name))) is { } both)
        {
            throw new UsageException($"{Name}: {both.Name} also gets a value from --set. Leave out one of the two.");
        }

        var drawn = question.Keys.Where(key => key.IsListed && (key.Parameter is null || key.AsChoice() is not null)).ToList();
        var title = new ConfigChange(Name, ConfigKeys.Title, JsonValue.Create(question.Title).ToJsonString());
        var compare = new ConfigChange(Name, ConfigKeys.Compare, ListOf(words.Select(word => JsonValue.Create(word))));
        var versions = VersionsOf(question, settings);
        return drawn.Count == 0 ? versions : [.. versions, .. drawn.Select(ChoiceOf), title, compare];
    }

    /// <summary>If another option gives the sweep its versions, the list only chooses which to compare.</summary>
    private static ConfigChange[] VersionsOf(ComparisonQuestion question, ConfigChange[] settings)
    {
        var listed = question.Terms.FirstOrDefault(term => term.ListsVersions);
        var areSet = settings.Any(setting => setting.Sets(CompareTerm.Protocol));
        return listed is null || areSet ? [] : [ConfigChange.OfVersions(string.Join(',', listed.Values))];
    }

    private static string ListOf(IEnumerable<JsonNode?> items) => new JsonArray([.. items]).ToJsonString();

    private ConfigChange ChoiceOf(ComparedKey key)
    {
        static JsonNode ToJson(Change value) =>
            value is SettingChange setting && ConfigChange.IsNumber(value.Text) ? setting.Number : value.Text;
        return new(Name, key.Parameter?.Path ?? key.Name, $$"""{"{{SpecReader.Choice}}": {{ListOf(key.Values.Select(ToJson))}}}""");
    }
}
