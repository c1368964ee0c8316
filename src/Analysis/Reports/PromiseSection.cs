using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Planning;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Reports;

/// <summary>The first part of the story: which version keeps which promise, and which rules make the difference.</summary>
internal static class PromiseSection
{
    internal const string Id = "promises", Question = "Is it safe?";

    internal const string AboutSteps = "A step starts or ends a fault: a cut link, a crash, a lost disk, a node that is cut off from the "
        + "control plane, or an outage of the control plane. After the steps, everything is repaired.";

    /// <summary>Null without results. The table of promises is left out if the first screen has it.</summary>
    internal static ReportSection? Of(SweepFindings findings, SafetyCase? safety, bool isOnFirstScreen)
    {
        if (safety?.Check is not { } check)
        {
            return safety is null ? null : new(Id, Question) { Paragraphs = [$"No sequence of faults was tried: {safety.Obstacle}."] };
        }

        ReportTable?[] tables = [isOnFirstScreen ? null : Table(check), safety.Rules is null ? null : Table(safety.Rules)];
        string?[] sentences = [Claim(check), InSample(findings, check), safety.Rules is null ? null : Claim(safety.Rules)];
        var sequences =
            from promise in Enum.GetValues<Promise>()
            from same in check.Result.Versions.GroupBy(found => check.ExampleOf(found, promise)?.Text(), found => found.Version.Label)
            where same.Key is not null
            select $"How {DisplayText.Listed(same)} can {Harm(promise)}: {same.Key}";
        var clusters = NumberText.Counted(check.Result.Plan.Clusters.Count, "cluster");
        return new(Id, Question)
        {
            Paragraphs = [string.Join(' ', sentences.OfType<string>())],
            Figures = safety.Loss is { } loss ? [ReportFigure.Of(shape => new LossFigure(loss, shape))] : [],
            Tables = [.. tables.OfType<ReportTable>()],
            Remarks = isOnFirstScreen ? [] : [Scope(check)],
            Guide = [AboutSteps, $"\"Holds\" covers only these sequences, on {clusters} within the sweep's ranges.", .. sequences],
            Commands = [new("Try every sequence of up to four steps", CheckCommand(findings))],
        };
    }

    /// <summary>The section in short; null if nothing was checked.</summary>
    internal static StoryPart? PartOf(SafetyCase? safety) => safety?.Check is not { } check ? null : new(
        Question, safety.Loss is { } loss ? [$"{loss.Title}.", Claim(check)] : [Claim(check)], Table(check),
        [$"{Scope(check)} To go deeper, run \"walsweep check\"."]);

    internal static string CheckCommand(SweepFindings findings) => $"walsweep check {findings.UsualFolder}/config.lock.json --out found";

    /// <summary>What the table of promises shows.</summary>
    internal static string Claim(ShallowCheck check)
    {
        var versions = check.Result.Versions;
        List<string> keeping = [.. versions.Where(found => found.KeepsAll).Select(found => found.Version.Label)];
        var answer = versions switch
        {
            [_, _, ..] when keeping.Count == versions.Count => "every version keeps all four promises",
            _ when keeping.Count > 0 => $"{(versions.Count > 1 ? "only " : "")}{DisplayText.Listed(keeping)} "
                + $"{(keeping.Count == 1 ? "keeps" : "keep")} all four promises",
            [{ Counts.BrokenPromises: not 0 } only] => $"{only.Version.Label} breaks a promise",
            _ when versions.All(found => found.Counts.BrokenPromises != 0) => "every version breaks a promise",
            _ => "no version is shown to keep all four promises",
        };
        return $"In short sequences of faults under {Spelling.Of(check.Mode)}, {answer}.";
    }

    /// <summary>What the table of the three rules shows.</summary>
    internal static string Claim(ThreeRules rules) => rules.Without.Contains(null)
        ? "V2 has three rules for safety that V1.5 lacks, but not all of them were needed here."
        : "V2 is safer than V1.5 because of three rules, and no two of them are enough.";

    internal static string Scope(ShallowCheck check)
    {
        var (faults, anywhere) = (check.Result.Faults, Math.Min(check.Result.Faults, check.Result.Plan.FaultsOnAnyNode));
        return $"Tried under {Spelling.Of(check.Mode)}: every sequence of up to {NumberText.Counted(anywhere, "step")}"
            + (faults > anywhere ? $", and of {faults} steps that hit no replica." : ".");
    }

    /// <summary>What must be said of a version that the report recommends; null if it kept the three promises of safety.</summary>
    internal static string? Caution(ShallowCheck check, string? versionName)
    {
        var found = check.Result.Versions.FirstOrDefault(one => one.Version.Name == versionName);
        var example = Enum.GetValues<Promise>().Where(promise => promise != Promise.NotRecovered)
            .Select(promise => found is null ? null : check.ExampleOf(found, promise)).FirstOrDefault(one => one is not null);
        if (example is null)
        {
            return null;
        }

        var remedy = example.Promise == Promise.NoPrimary && example.Version.Rules?[Rule.Promotion] == Behaviour.V2
            ? " The promotion rule \"established\" mends that."
            : "";
        return $"Under {Spelling.Of(check.Mode)}, {example.Version.Label} can {Harm(example.Promise)}"
            + $"{(example.LosesDisk ? " if a disk dies" : "")}.{remedy}";
    }

    /// <summary>How often V1.5 and V2 lose writes in random scenarios; null if that is not known.</summary>
    internal static string? InSample(SweepFindings findings, ShallowCheck check)
    {
        (long Lost, long Trials) Losses(ProtocolVersion version) => findings.Summary.TellsSafety ? VersionMeasure.Losses(findings, version)
            : VersionMeasure.Tested(findings, version) is var test ? test.ShareOf(test.Losses)
            : default;
        static string Share((long Lost, long Trials) of) => of.Lost == 0 ? "none" : NumberText.RarePercent((double)of.Lost / of.Trials);
        var pair = new[] { ProtocolVersion.V15, ProtocolVersion.V2 }.Intersect(check.Result.Plan.Versions).Select(Losses).ToList();
        if (pair is not [{ Trials: > 0 } older, var newer] || newer.Trials != older.Trials)
        {
            return null;
        }

        var modes = SafetyRemarks.Modes(findings);
        return $"Of {NumberText.Counted(older.Trials, "random scenario")}{(findings.Summary.TellsSafety ? "" : " with a failing primary")} "
            + $"under {modes}, V1.5 loses acknowledged writes in {Share(older)}, and V2 in {Share(newer)}.";
    }

    /// <summary>Versions that keep and break the same promises share a row. If rows are still too many, they become columns.</summary>
    internal static ReportTable Table(ShallowCheck check)
    {
        var promises = Enum.GetValues<Promise>();
        var groups = check.Result.Versions.GroupBy(found => string.Join('|', promises.Select(promise => Cell(check, found, promise).Text)));
        var columns = new TableColumns<IEnumerable<VersionResult>>
        {
            { Words("protocols", "version"), same => ReportCell.Of(string.Join(", ", same.Select(one => one.Version.Label))) },
        };
        foreach (var promise in promises)
        {
            columns.Add(Words(Spelling.Of(promise), CheckText.Wording(promise)), same => Cell(check, same.Last(), promise));
        }

        var table = columns.Of(Id, "The promises that each version keeps", groups);
        return table with { IsOfPageOnly = true, IsTurned = table.Rows.Count > Opening.MostRows };
    }

    internal static ReportTable Table(ThreeRules rules)
    {
        static ReportCell Phrase(Rule rule, ProtocolVersion version) => ReportCell.Of(rule.PhraseOf(version.Rules!.Value[rule]));
        static ReportCell Outcome(Harm? harm)
        {
            var where = harm?.Sequence is { } found ? NumberText.Counted(found.Steps.Length, "step")
                : $"about {NumberText.RarePercent(harm?.Share ?? 0)} of the scenarios";
            return harm is null ? ReportCell.Of("no harm was found")
                : new($"can {Harm(harm.Promise)} in {where}", "") { IsBroken = true, Detail = harm.Sequence?.Text() };
        }

        var columns = new TableColumns<(Rule Rule, Harm? Harm)>
        {
            { Words("rule", "rule"), line => ReportCell.Of(line.Rule.Name) },
            { Words("v1_5", "V1.5"), line => Phrase(line.Rule, ProtocolVersion.V15) },
            { Words("v2", "V2"), line => Phrase(line.Rule, ProtocolVersion.V2) },
            { Words("without", "V1.5 with only the other two"), line => Outcome(line.Harm) },
        };
        var lines = ThreeRules.Rules.Select(one => one.Rule).Zip(rules.Without);
        return columns.Of("three-rules", "The three rules", lines) with { IsOfPageOnly = true };
    }

    /// <summary>What follows "can".</summary>
    internal static string Harm(Promise promise) => promise switch
    {
        Promise.Lost => "lose acknowledged writes",
        Promise.CameBack => "bring discarded writes back",
        Promise.NoPrimary => "be left without a primary",
        _ => "leave a replica unrecovered",
    };

    private static ReportColumn Words(string name, string heading) => new(name, heading, IsNumber: false);

    private static ReportCell Cell(ShallowCheck check, VersionResult found, Promise promise)
    {
        if (check.ExampleOf(found, promise) is not { } example)
        {
            return ReportCell.Of(found.Counts.Undecided == 0 ? "holds" : "undecided");
        }

        var text = example.LosesDisk ? "broken if a disk dies" : "broken";
        return new(text, "") { IsBroken = true, Detail = $"{found.Version.Label}: {example.Text()}" };
    }
}
