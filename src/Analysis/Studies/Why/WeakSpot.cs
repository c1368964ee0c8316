using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Statistics;
using WalSweep.Sweep.Scenarios;

namespace WalSweep.Analysis.Why;

/// <summary>
/// Why something bad happens under a protocol: how often, where, which parameters matter, and the smallest examples. The
/// result depends on the config and its seed alone.
/// </summary>
public sealed class WeakSpot
{
    internal const int MostExamples = 6;

    private const int _examplesInAList = 3;
    private const int _namedEffects = 5;
    private const double _leastEffect = 0.005;

    private readonly string _configName;
    private readonly int _cases;

    private WeakSpot(Survey survey, Question question) =>
        (Question, _configName, _cases) = (question, survey.Config.Name, survey.CasesOf(question).Count(isCase => isCase));

    /// <summary>The share of the config's scenarios in which it happens.</summary>
    public double Share => (double)_cases / Survey.Scenarios;

    /// <summary>Up to three patterns in words for where it happens, each confirmed on scenarios that it was not learned from.</summary>
    public IReadOnlyList<string> Rules => [.. FoundPatterns.Select(pattern => pattern.Text.Replace('\u00a0', ' '))];

    /// <summary>The smallest example for each cause.</summary>
    public IReadOnlyList<NamedScenario> Examples => [.. FoundExamples.Select(example => example.Scenario)];

    internal Question Question { get; }

    internal IReadOnlyList<Pattern> FoundPatterns { get; private init; } = [];

    internal IReadOnlyList<Effect> Effects { get; private init; } = [];

    internal IReadOnlyList<FoundExample> FoundExamples { get; private init; } = [];

    /// <summary>Investigates an event on all cores, in a few seconds.</summary>
    /// <param name="config">The scenarios. Its count and its protocols do not matter.</param>
    /// <param name="version">The protocol, which may be your own.</param>
    /// <param name="badEvent">An event of docs/why.md, such as rebuilt, not_recovered, slower or lost_writes.</param>
    /// <param name="than">If given, only what this version avoids counts. "slower" needs it.</param>
    /// <param name="stop">Cancels it.</param>
    /// <exception cref="ArgumentException">There is no such event, or it needs a version to compare with.</exception>
    /// <exception cref="OperationCanceledException"><paramref name="stop"/> was cancelled.</exception>
    public static WeakSpot Find(
        SweepConfig config, ProtocolVersion version, string badEvent, ProtocolVersion? than = null, CancellationToken stop = default)
    {
        ArgumentNullException.ThrowIfNull(config);
        ArgumentNullException.ThrowIfNull(version);
        var found = BadEvent.Find(badEvent)
            ?? throw new ArgumentException($"expected one of {string.Join(", ", BadEvent.Names)}", nameof(badEvent));
        return found == BadEvent.Slower && than is null
            ? throw new ArgumentException("\"slower\" needs a version to compare with", nameof(than))
            : Find(config, new Question(version, found, than), new ParallelOptions { CancellationToken = stop }, _ => { });
    }

    /// <summary>The answer of <c>walsweep why</c>.</summary>
    public override string ToString() => string.Join('\n', Lines());

    internal static WeakSpot Find(SweepConfig config, Question question, ParallelOptions options, Action<string> progress)
    {
        progress($"1/4 simulating {NumberText.Count(Survey.Scenarios)} scenarios");
        var survey = new Survey(config, [question], options);
        if (!survey.CasesOf(question).Contains(true))
        {
            return new(survey, question);
        }

        progress("2/4 measuring effects");
        var effects = Why.Effects.Of(survey, question, options);
        progress("3/4 looking for patterns");
        var pairs = FeaturePairs.Of(survey.Features, survey.Values, effects);
        var patterns = new PatternFinder(
            [.. survey.Features, .. pairs.Select(pair => pair.Feature)], [.. survey.Values, .. pairs.Select(pair => pair.Values)],
            survey.CasesOf(question), options).Find();
        progress("4/4 shrinking examples");
        return new(survey, question)
        {
            FoundPatterns = patterns,
            Effects = effects,
            FoundExamples = ExampleSearch.Find(survey, question, MostExamples, options),
        };
    }

    /// <summary>All events against another version, the commonest first, each with a few examples.</summary>
    internal static List<WeakSpot> List(
        SweepConfig config, ProtocolVersion version, ProtocolVersion than, ParallelOptions options, Action<string> progress)
    {
        progress($"1/2 simulating {NumberText.Count(Survey.Scenarios)} scenarios");
        List<Question> questions = [.. BadEvent.Listed.Select(one => new Question(version, one, than))];
        var survey = new Survey(config, questions, options);
        progress("2/2 shrinking examples");
        var spots = questions.Select(question =>
            new WeakSpot(survey, question) { FoundExamples = ExampleSearch.Find(survey, question, _examplesInAList, options) });
        return [.. spots.OrderByDescending(spot => spot.Share)];
    }

    internal IEnumerable<string> Lines() => _cases == 0 ? [HowOften()] :
    [
        HowOften(), "",
        "Where:", .. PatternLines(), "",
        "What matters (total effect):", .. EffectLines(), "",
        FoundExamples.Count < MostExamples ? "Smallest examples:" : "Smallest examples of the commonest causes:", .. ExampleLines(),
    ];

    internal IEnumerable<string> ExampleLines() => FoundExamples.Count == 0 && _cases > 0
        ? ["  None: no case could be reproduced from a scenario file."]
        : FoundExamples.Select((example, index) => $"  {index + 1}. {example.Text}");

    internal string HowOften()
    {
        var (interval, all) = (Proportion.Of(_cases, Survey.Scenarios), NumberText.Count(Survey.Scenarios));
        static string Percent(double share) => NumberText.ExactPercent(Shrinker.Rounded(share, UnitKind.Ratio, share < 0.01 ? 2 : 3));
        return _cases == 0
            ? $"{Question.Text} in 0 of {all} scenarios of {_configName}. The true share is under {Percent(interval.High)} "
                + "(95 % confidence)."
            : interval.High > 0.9995 ? $"{Question.Text} in {NumberText.Count(_cases)} of {all} scenarios of {_configName}."
            : $"{Question.Text} in {Percent(Share)} of the scenarios of {_configName}"
                + (interval.Ends(Percent) is { } ends ? $" ({ends})." : ".");
    }

    private IEnumerable<string> PatternLines() => _cases == Survey.Scenarios ? ["  Everywhere."]
        : FoundPatterns.Count == 0 ? ["  No simple pattern says where."]
        : FoundPatterns.Select(pattern =>
            $"  - If {pattern.Text}, it happens in {NumberText.Percent(pattern.Precision)} of the scenarios. "
            + $"This explains {NumberText.Percent(pattern.Coverage)} of all cases.");

    private IEnumerable<string> EffectLines()
    {
        var named = Effects.Take(_namedEffects).Where(effect => effect.Total >= _leastEffect).ToList();
        var width = named.Select(effect => effect.Name.Length).DefaultIfEmpty().Max();
        return named.Count == 0 ? ["  Nothing that the config varies."] : named.Select(effect => $"  {effect.Name.PadRight(width)}  "
            + effect.Interval.Around(effect.Total, value => value.ToString("0.00", CultureInfo.InvariantCulture)));
    }
}
