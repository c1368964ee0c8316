using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Studies;

namespace WalSweep.Questions.RuleOrder;

/// <summary>A <see cref="RulesAnswer"/> in words.</summary>
/// <param name="answer">The answer.</param>
/// <param name="width">The terminal's.</param>
/// <param name="commandFor">Spells the command that shows a rule's gain in a scenario.</param>
internal sealed class RulesText(RulesAnswer answer, int width, Func<LeftOut, string> commandFor)
{
    private const int _widestProse = 120;

    private static readonly string[] _few = ["One rule", "Two rules", "Three rules", "Four rules", "Five rules"];

    private RulesQuestion Question => answer.Question;

    private string Start => Question.From.Label;

    /// <summary>The start's label, or what a step changes.</summary>
    public static string NameOf(RulesAnswer answer, int row) => row == 0 ? answer.Question.From.Label : Names(answer.Rows[row].Changes);

    /// <summary>The answer to the first question, in one sentence.</summary>
    public static string Headline(RulesAnswer answer)
    {
        var (start, route) = (answer.Question.From.Label, answer.Route);
        var count = route.Smallest is [var best, ..] ? best.Sum(change => change.Rules.Count) : 0;
        var (rules, s) = (_few.ElementAtOrDefault(count - 1) ?? $"{count} rules", count == 1 ? "s" : "");
        string Left() => VerdictText.Either(Promises.In(Promises.OfSafety & ~route.Kept).Select(CheckText.Harm));
        var condition = route.NeedsAllDisks ? " unless a disk dies" : "";
        return route switch
        {
            _ when answer.Question.Changes.Count == 0 => $"{start} is the same as the target, so there is nothing to build",
            _ when !answer.Question.CanBeSafe => "No rule makes best_effort safe, because it acknowledges writes that no replica has",
            { Kept: Promises.OfSafety } => count == 0 ? $"{start} is safe already{condition}" : $"{rules} make{s} {start} safe{condition}",
            { Kept: not 0 } when count == 0 => $"{start} loses no writes{condition}, but it can still {Left()}",
            { Kept: not 0 } => $"{rules} stop{s} {start} from losing writes{condition}, but it can still {Left()}",
            _ when answer.Flaws is ({ Promise: { } proven }, { IsUndecided: true }) =>
                $"{start} {HarmOf(proven)}. Whether these rules fix that is undecided, because some trials were cut short",
            _ when answer.Flaws.OfTarget is { IsUndecided: true } => "Safety is undecided, because some trials were cut short",
            _ => $"No set of these rules makes {start} safe",
        };
    }

    /// <summary>What the word "safe" rests on.</summary>
    public static string Evidence(RulesAnswer answer)
    {
        var (question, modes) = (answer.Question, answer.Question.Config.Durability.Modes);
        var synchronous = DisplayText.Listed(modes.Except([Durability.BestEffort]).Select(mode => Spelling.Of(mode)));
        return $"Safe means that under {synchronous} no acknowledged write is lost and no discarded write comes back. A primary serves "
            + $"again, and never two at once. The evidence is {NumberText.Count(2L * question.Scenarios)} random scenarios and "
            + $"\"walsweep check --faults {question.Faults}{(answer.Route.NeedsAllDisks ? " --lost-disks 0" : "")}\"."
            + (modes.Contains(Durability.BestEffort) ? " Under best_effort, every design can lose writes." : "");
    }

    /// <summary>Where the numbers on safety come from.</summary>
    public static string SafetyColumns(RulesQuestion question) => "Losses, writes that come back and the time without writes are measured "
        + (question.Config.CanLosePrimary ? "with the config's own primary failures" : $"when {SafetyTestConfig.Fault}")
        + (question.CanBeSafe && question.Config.Durability.Modes.Contains(Durability.BestEffort) ? ", and leave out best_effort." : ".");

    public static string TextOf(Flaw flaw) => flaw switch
    {
        { Sequence: { } sequence } => $"{HarmOf(sequence.Promise)}: {sequence.Text()}",
        { Promise: { } promise, Scenario: { } scenario } => $"{HarmOf(promise)}, as in scenario {scenario} if the primary fails too.",
        _ => "has trials that were cut short. Raise event_budget or horizon.",
    };

    /// <summary>The gains and prices of a change, as sentences that begin with a subject.</summary>
    public static string TextOf(Effect effect, string subject = "It") => (effect.Gains, effect.Prices) switch
    {
        ([], []) => effect.ChangesNothing ? $"{subject} changes no scenario." : $"{subject} makes no clear difference.",
        ([], _) => $"{subject} {VerdictText.Clauses(effect.Prices.Take(2))}.",
        (_, []) => $"{subject} {VerdictText.Clauses(effect.Gains.Take(2))}.",
        _ => $"{subject} {VerdictText.Clauses(effect.Gains.Take(2))}. But it {VerdictText.Clauses(effect.Prices.Take(2))}.",
    };

    /// <summary>For the terminal: the steps, their table, and a line for each rule that is left out and for each trap.</summary>
    public IEnumerable<string> Brief(IEnumerable<string> table)
    {
        var leftOut = answer.LeftOut.OrderBy(one => !one.IsExercised).GroupBy(HeadingOf, one => (Spelled(one.Rule), BriefOf(one)));
        List<string> remarks = [.. TargetFlaw()];
        if (answer.Flaws.OfStart?.Promise is { } broken)
        {
            remarks.Insert(0, $"As it is, {Start} {HarmOf(broken)}.");
        }

        if (Question.CanBeSafe)
        {
            remarks.Add($"Safety was checked with up to {Question.Faults} faults and repairs in a row, and on random scenarios.");
        }

        return
        [
            .. SmallestChange(), .. remarks.SelectMany(Prose), .. Steps(row => WhatIs(row) + DoubtOn(row)), .. table,
            .. leftOut.SelectMany(group => Section(group.Key, group)),
            .. Section("Traps", answer.Traps.Select(trap => (trap.Rule.Name, WarningOf(trap)))),
        ];
    }

    /// <summary>The details: the parts before the table.</summary>
    public IEnumerable<string> Way() => [.. SmallestChange(), "", .. Remarks().SelectMany(Prose), .. Steps(TextOf)];

    /// <summary>The parts after it.</summary>
    public IEnumerable<string> Rest()
    {
        var halves = $"The steps were chosen on {NumberText.Counted(Question.Scenarios, "scenario")} of {Question.Config.Name}, "
            + $"and measured on as many others. {SafetyColumns(Question)} {Measure.SettledNote}";
        var groups = answer.LeftOut.OrderBy(one => !one.IsExercised).GroupBy(HeadingOf, one => (Spelled(one.Rule), TextOf(one)));
        var paying = answer.LeftOut.FindAll(one => one.InScenario is not null);
        string[] commands = paying.Count == 0 ? [] : ["", "  To see these scenarios:", .. paying.Select(one => $"    {commandFor(one)}")];
        return Question.Changes.Count == 0 ? [] :
        [
            "", .. Prose(halves),
            .. groups.SelectMany(group => Section(group.Key, group)),
            .. commands,
            .. Section("Traps", answer.Traps.Select(trap => (trap.Rule.Name, TextOf(trap)))),
        ];
    }

    private static string Names(IEnumerable<ChangeSet> changes) => DisplayText.Listed(changes.Select(change => change.Name));

    private static string HarmOf(Promise promise) => $"can {CheckText.Harm(promise)}";

    /// <summary>As a config spells it.</summary>
    private static string Spelled(ChangeSet change) => string.Join(", ", change.Rules
        .Select(one => $"{one.Rule} = {one.Rule.NameOf(one.Choice)}")
        .Concat(ParameterSpace.All.Where(change.Settings.ContainsKey).Select(one => $"{one.Key} = {change.Settings[one].Text(one.Unit)}")));

    /// <summary>Only a safe design can show that a rule is not needed.</summary>
    private string HeadingOf(LeftOut one) =>
        Question.CanBeSafe && answer.Route.Kept == 0 ? "Rules that gain nothing here, but that a safe design may need"
        : one.IsExercised ? "Rules that do not earn their place here"
        : "Rules that this config does not exercise, and that you may still need";

    private List<string> SmallestChange()
    {
        List<string> lines = [.. Prose($"{Headline(answer)}{(answer.SafetySteps > 0 ? ":" : ".")}")];
        if (answer.SafetySteps > 0)
        {
            var rules = answer.Route.Smallest[0].SelectMany(change => change.Rules);
            lines.AddRange(List(rules.Select(one => (Spelled(new("", default, one)), one.Rule.PhraseOf(one.Choice)))));
        }

        return lines;
    }

    private List<string> Remarks()
    {
        List<string> remarks = [.. answer.Route.Smallest.Skip(1).Select(other => $"An equally small alternative: {Names(other)}.")];
        remarks.AddRange(answer.Flaws.OfStart is { } own ? [$"As it is, {Start} {TextOf(own)}"] : []);
        remarks.AddRange(TargetFlaw());
        remarks.AddRange(Question.CanBeSafe ? [Evidence(answer)] : []);
        return remarks;
    }

    private IEnumerable<string> TargetFlaw()
    {
        if (answer.Flaws.OfTarget is { } flaw && Question.Changes.Count > 0)
        {
            var cure = flaw.Promise == Promise.NoPrimary && Question.To.Rules!.Value[Rule.Promotion] != Behaviour.Established
                ? " The promotion rule \"established\" mends that, and the default target has it."
                : "";
            yield return $"The target, {Question.To.Label}, {(flaw.IsUndecided ? "may not be" : "is not")} safe. It {TextOf(flaw)}{cure}";
        }
    }

    private IEnumerable<string> Steps(Func<RouteRow, string> textOf)
    {
        List<(int Index, RouteRow Row)> rest = [.. answer.Rows.Index().Skip(1 + answer.SafetySteps)];
        var heading = rest.Count == 0 ? "No further step gains clearly."
            : answer.SafetySteps > 0 ? "Then take these steps, in this order:" : "Take these steps, in this order:";
        var steps = List(rest.Select(one => ($"{one.Index}.", textOf(one.Row))));
        return Question.Changes.Count == 0 ? [] : ["", heading, .. steps];
    }

    private static string WhatIs(RouteRow row)
    {
        var spelled = string.Join(", ", row.Changes.Select(Spelled));
        return row.Changes switch
        {
            [{ Kind: ChangeKind.Tuning } one] => $"{DisplayText.Capital(one.Name)}, which needs no code: {spelled}.",
            [{ Kind: ChangeKind.Assumption } one] =>
                $"{DisplayText.Capital(one.Name)}: {spelled}. Its gain rests on the assumed registration_delay and plan_delay.",
            [{ Rules: [var (rule, choice)] }] => $"{spelled}: {rule.PhraseOf(choice)}.",
            _ => $"{spelled}. These work only together.",
        };
    }

    private static string DoubtOn(RouteRow row) => row.Effect!.IsWorthIt ? "" : " Fresh scenarios do not confirm this step.";

    private static string TextOf(RouteRow row) => $"{WhatIs(row)} {TextOf(row.Effect!)}{DoubtOn(row)}";

    private static string BriefOf(LeftOut one)
    {
        var here = one switch
        {
            { NeedsPayloads: true, IsExercised: false } => "It prevents lost writes if payloads are stored outside the WAL.",
            { Flaw.Promise: { } promise } => $"With it, the design {HarmOf(promise)}.",
            { Flaw: not null } => "With it, safety is undecided.",
            { Effect.IsWorthIt: true } => "Its gain was not confirmed.",
            { Effect.Prices: [var price, ..] } => $"It {price.Measure.More}.",
            { Effect.ChangesNothing: true } => "It changes nothing here.",
            _ => TextOf(one.Effect),
        };
        return one is { InScenario: null, InExtremes: null } ? here : $"{here} It helps under other conditions.";
    }

    private static string TextOf(LeftOut one)
    {
        if (one.NeedsPayloads && !one.IsExercised)
        {
            return "If payloads are stored outside the WAL, it prevents lost writes. To test that, set extent_fraction.";
        }

        const string Nowhere = "It does not help in any shipped scenario, or in the sweep \"extremes\".";
        List<string> sentences = [TextOf(one.Effect)];
        sentences.AddRange(one.Flaw is { } flaw ? [$"With it, the design {TextOf(flaw)}"]
            : one.Effect.IsWorthIt ? ["That does not hold on the other half of the scenarios, or a longer sequence breaks it."] : []);
        static string Beside(DesignPair pair) => pair.Beside is null ? "" : $"as part of {pair.Beside}, ";
        if (one.InExtremes is var (effect, pair))
        {
            sentences.Add(TextOf(effect, DisplayText.Capital($"{Beside(pair)}in the sweep \"extremes\", it")));
        }

        if (one.InScenario is { } gain)
        {
            sentences.Add(DisplayText.Capital($"{Beside(gain.Pair)}it pays in the scenario \"{gain.Scenario.Title}\": {gain.Gain}."));
        }

        sentences.AddRange(one is { InScenario: null, InExtremes: null } ? [Nowhere] : []);
        return string.Join(' ', sentences);
    }

    private static string WarningOf(Trap trap) => $"Without {CuresOf(trap)}, it {trap.Harm?.Measure.More ?? HarmOf(trap.Promise)}.";

    private static string CuresOf(Trap trap) => VerdictText.Either(trap.Cures.Select(cure => cure.Name));

    private string TextOf(Trap trap)
    {
        var design = trap.AfterSteps == 0 ? Start : "the design of step 1";
        var harm = trap.Harm is { } price ? VerdictText.Clauses([price]) : HarmOf(trap.Promise);
        var example = trap.Sequence is { } sequence ? $"The shortest example: {sequence.Text()}"
            : Question.CanBeSafe ? $"No sequence of up to {Math.Min(Question.Faults, DesignFlaws.FewFaults)} faults shows it." : "";
        return $"Do not build it without {CuresOf(trap)}. With it alone, {design} {harm}. {example}";
    }

    private IEnumerable<string> Section(string heading, IEnumerable<(string Name, string Text)> items) =>
        List(items).ToList() is [_, ..] lines ? ["", $"{heading}:", .. lines] : [];

    private IEnumerable<string> List(IEnumerable<(string Name, string Text)> items) => items.ToList() is [_, ..] some
        ? TerminalLayout.List(some.Select(one => ($"  {one.Name}", one.Text)), Math.Min(width, _widestProse))
        : [];

    private List<string> Prose(string text) => TerminalLayout.Wrap(text, Math.Min(width, _widestProse));
}
