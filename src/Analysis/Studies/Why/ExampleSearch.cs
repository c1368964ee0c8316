using System.Text.Json.Nodes;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Counting;
using WalSweep.Sweep.Scenarios;

namespace WalSweep.Analysis.Why;

/// <summary>The smallest example of one cause.</summary>
/// <param name="Text">What happens, and the defaults that it depends on.</param>
/// <param name="Json">Its file.</param>
/// <param name="Scenario">That file, parsed.</param>
internal sealed record FoundExample(string Text, byte[] Json, NamedScenario Scenario);

/// <summary>
/// Finds an example for each cause. A global worst-case search would always reach the same cause, so each has its own: take its worst
/// surveyed scenarios, hill-climb, then shrink.
/// </summary>
internal static class ExampleSearch
{
    /// <summary>An example must keep half of its harm, or 300 seconds or entries if that is less.</summary>
    private const double _enoughSeverity = 300;

    private const int _mostCauses = 8;
    private const int _startsOfACause = 10;
    private const int _climbingSteps = 400;

    /// <summary>Among examples with equally few faults, more harm ranks higher, up to a minute.</summary>
    private const double _strikingSeverity = 60;

    /// <summary>First scenario number for hill climbing's random draws.</summary>
    private const long _otherScenarios = 1L << 39;

    /// <summary>The examples, commonest cause first. A cause that arises from different faults has several.</summary>
    public static List<FoundExample> Find(Survey survey, Question question, int most, ParallelOptions options)
    {
        var (severities, factors) = (survey.SeveritiesOf(question), survey.Factors);
        var causes = Enumerable.Range(0, severities.Length).Where(index => severities[index] > 0)
            .GroupBy(index => question.Event.IsOfRecovery ? survey.Causes[index] : (object)survey.Circumstances[index])
            .OrderByDescending(cases => cases.Count()).Take(_mostCauses);
        int[] starts =
            [.. causes.SelectMany(cases => cases.OrderByDescending(at => Harm(severities[at], survey.OutagesS[at])).Take(_startsOfACause))];
        var shrunk = new (Example Example, TrialPair Trials)?[starts.Length];
        ScenarioMixer.For(starts.Length, survey.Config, options, (mixer, index) =>
        {
            Climb(mixer, question, factors, starts[index]);
            shrunk[index] = Shrink(question, mixer.ToExample(question));
        });

        // First the smallest of each cause, then those that need other kinds of fault.
        var byCause = shrunk.OfType<(Example Example, TrialPair Trials)>().GroupBy(one => question.CausesOf(one.Trials));
        var ranked = byCause.SelectMany(cause => cause
            .OrderBy(one => one.Example.Episodes.Count)
            .ThenByDescending(one => Math.Min(question.SeverityOf(one.Trials), _strikingSeverity)).ThenBy(one => one.Example.Values.Count)
            .DistinctBy(one => KindsOf(one.Example)).Index());
        var found = new List<FoundExample>();
        foreach (var (example, trials) in ranked.OrderBy(one => one.Index).Select(one => one.Item))
        {
            var file = $"{NameOf(found.Count + 1)}.json";
            if (found.Count < most && Write(question, example, trials, survey.Config, file) is { } written)
            {
                found.Add(written);
            }
        }

        return found;
    }

    public static string NameOf(int number) => FormattableString.Invariant($"example-{number}");

    /// <summary>The worst case does the most harm for the least outage.</summary>
    private static double Harm(double severity, double outagesS) => severity / (1 + outagesS);

    private static string KindsOf(Example example) =>
        $"{example.Durability} {string.Join(' ', example.Episodes.Select(episode => episode.Start.Kind).Order())}";

    /// <summary>Redraws one factor at a time, keeping changes that do more harm for the same cause. Leaves the mixer at the best.</summary>
    private static void Climb(ScenarioMixer mixer, Question question, List<Factor> factors, int start)
    {
        var first = mixer.Begin(start).Run(question);
        var (most, circumstances) = (Harm(question.SeverityOf(first), mixer.Weather.OutageTotalS), mixer.Circumstances);
        for (var step = 0; step < _climbingSteps; step++)
        {
            var factor = factors[step % factors.Count];
            var before = mixer.Replace(factor, _otherScenarios + ((long)start * _climbingSteps) + step);
            var trials = mixer.Run(question);
            var isSameCause = question.Event.IsOfRecovery ? trials.Own.Causes == first.Own.Causes : mixer.Circumstances == circumstances;
            if (!isSameCause)
            {
                mixer.Replace(factor, before);
                continue;
            }

            var harm = Harm(question.SeverityOf(trials), mixer.Weather.OutageTotalS);
            if (harm > most)
            {
                most = harm;
            }
            else
            {
                mixer.Replace(factor, before);
            }
        }

        mixer.Run(question);
    }

    /// <summary>Null if the config reader rejects these parameters.</summary>
    private static FoundExample? Write(Question question, Example example, TrialPair trials, SweepConfig config, string file)
    {
        var expect = new JsonObject();
        foreach (var (version, trial) in new[] { (question.Version, trials.Own), (question.Than, trials.Other) })
        {
            if (version is { IsBuiltIn: true })
            {
                expect[version.Name] =
                    new JsonObject { ["ended"] = Spelling.Of(trial.Outcome.Ended), ["rebuilds"] = trial.Outcome.Rebuilds };
            }
        }

        var defaults = new NeededDefaults(question, example, question.SeverityOf(trials), config.Specs);
        var json = defaults.AddTo(example).ToJson(question.Text, expect);
        try
        {
            return new($"{example.Text()} {ResultOf(question, trials)}{defaults.Text}", json, ScenarioReader.Parse(json, file));
        }
        catch (ConfigException)
        {
            return null;
        }
    }

    private static string ResultOf(Question question, TrialPair trials)
    {
        var (own, other) = trials;
        var what = !question.IsOfTime ? question.Event.TextIn(own)
            : !own.IsRecovered ? "never recovers"
            : $"needs {NumberText.Duration(own.LagS)} where {question.Than!.Label} needs {NumberText.Duration(other.LagS)}";
        var causes = new[] { question.CausesOf(trials).GaveUp, question.CausesOf(trials).Stuck }.OfType<Cause>().Distinct()
            .Select(cause => CauseWords.Of(cause)).ToList();
        return $"{question.Version.Label} {what}{(causes.Count == 0 ? "" : $": {string.Join(", and then ", causes)}")}.";
    }

    private static Episode AtSameAddress(Episode episode) =>
        episode.End == FaultKind.RestartNewAddress ? episode with { End = FaultKind.RestartSameAddress } : episode;

    /// <summary>The simplest example whose event has the same cause, and its trials; null if the original lacks the event.</summary>
    private static (Example Example, TrialPair Trials)? Shrink(Question question, Example example)
    {
        var state = default(TrialState);
        if (question.Run(example, ref state) is not { } first || question.SeverityOf(first) == 0)
        {
            return null;
        }

        var leastSeverity = Math.Min(question.SeverityOf(first) / 2, _enoughSeverity);

        // An old address is the cause only if the harm does not happen without it.
        if (question.CausesOf(first) is (Cause.StaleAddress, _) or (_, Cause.StaleAddress))
        {
            var unmoved = example with { Episodes = example.Episodes.ConvertAll(AtSameAddress) };
            if (question.Run(unmoved, ref state) is { } same && question.SeverityOf(same) >= leastSeverity)
            {
                (example, first) = (unmoved, same);
            }
        }

        bool Shows(Example candidate) => question.Run(candidate, ref state) is { } trials
            && question.SeverityOf(trials) >= leastSeverity && question.CausesOf(trials) == question.CausesOf(first);
        var simplest = new Shrinker(example, Shows).Shrink(keepsParameters: false);
        return (simplest, question.Run(simplest, ref state)!.Value);
    }
}
