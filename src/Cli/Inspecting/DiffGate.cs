using System.CommandLine;
using WalSweep.Analysis.Text;
using WalSweep.Questions.Comparison;

namespace WalSweep.Cli;

/// <summary>The changes that make <c>diff</c> exit with 4. With both <c>--strict</c> and <c>--fail-on</c>, either can fail it.</summary>
internal sealed record DiffGate(bool IsStrict, Marks FailOn)
{
    public const string StrictName = "--strict", FailOnName = "--fail-on";

    private const string _any = "any";

    /// <summary>The option to name in a refusal; null if neither was given.</summary>
    public string? OptionName => Arguments().FirstOrDefault();

    public static Option<Marks> FailOnOption()
    {
        string[] words = [.. TrialMarks.WordsOf(Marks.All), _any];
        var description = $"Exits with 4 if a scenario gets worse in one of these ways: {string.Join(", ", words)}. "
            + "Separate several with commas.";
        return CommandSyntax.WordsOption(FailOnName, "KINDS", description, words, given =>
        {
            var kinds = TrialMarks.Worsenings(Marks.All).Where(kind => given.Contains(kind.Word) || given.Contains(_any));
            return kinds.Aggregate(Marks.None, (marks, kind) => marks | kind.Mark);
        });
    }

    /// <summary>The options, for a command that repeats them.</summary>
    public IEnumerable<string> Arguments()
    {
        if (IsStrict)
        {
            yield return StrictName;
        }

        if (FailOn != Marks.None)
        {
            yield return FailOnName;
            yield return FailOn == Marks.All ? _any : string.Join(',', TrialMarks.WordsOf(FailOn));
        }
    }

    /// <summary>A message if a total that rose is a reason to fail.</summary>
    public IEnumerable<string> Failures(VersionPair versions, RisenTotal rise)
    {
        if (IsStrict || FailOn.HasFlag(rise.Mark))
        {
            yield return $"{OptionName}: under {versions.After.Label}, the total of {Spelling.Of(rise.Mark)} rose by "
                + $"{NumberText.Counted(rise.After - rise.Before, "scenario")}.";
        }
    }

    /// <summary>A message for each reason to fail.</summary>
    public IEnumerable<string> Failures(PairedTrials pair)
    {
        var version = pair.Versions.After.Label;
        string Scenarios(Marks marks) => NumberText.Counted(pair.CountWorseIn(marks), "scenario");
        if (IsStrict && pair.CountWorseIn(Marks.Strict) > 0)
        {
            yield return $"{StrictName}: {version} newly loses writes, lets discarded writes return or fails to recover in "
                + $"{Scenarios(Marks.Strict)}.";
        }

        foreach (var kind in TrialMarks.Worsenings(FailOn).Where(kind => pair.CountWorseIn(kind.Mark) > 0))
        {
            yield return $"{FailOnName} {kind.Word}: {version} is worse in {Scenarios(kind.Mark)}.";
        }

        foreach (var harm in pair.GrownHarms.Where(harm => harm.Scenarios > 0 && FailOn.HasFlag(harm.Mark)))
        {
            var scenarios = NumberText.Counted(harm.Scenarios, "scenario");
            yield return $"{FailOnName} {Spelling.Of(harm.Mark)}: {version} has {harm.Label} in {scenarios}.";
        }
    }
}
