using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>The first part of the story: which version keeps which promise.</summary>
internal static class PromiseSection
{
    internal const string Id = "promises", Question = "Is it safe?";

    internal const string AboutSteps = "A step starts or ends a fault: a cut link, a crash, a lost disk, a node that is cut off from the "
        + "control plane, or an outage of the control plane. After the steps, everything is repaired.";

    private const string _aboutHolds =
        "\"Holds\" covers only these trials. Their clusters keep to the sweep's ranges, and vary what it leaves at the default.";

    /// <summary>Null without results. The table of promises is left out if the first screen has it.</summary>
    internal static ReportSection? Of(SweepFindings findings, SafetyCase? safety, bool isOnFirstScreen)
    {
        if (safety?.Check is not { } check)
        {
            return safety is null ? null : new(Id, Question) { Paragraphs = [$"No sequence of faults was tried: {safety.Obstacle}."] };
        }

        string?[] sentences = [Claim(check), InSample(findings, check)];
        var sequences =
            from promise in Promises.InOrder
            from same in check.Result.Versions.GroupBy(one => ShallowCheck.ExampleOf(one, promise)?.Text(), one => one.Version.Label)
            where same.Key is not null
            select $"How {DisplayText.Listed(same)} can {CheckText.Harm(promise)}: {same.Key}";
        return new(Id, Question)
        {
            Paragraphs = [string.Join(' ', sentences.OfType<string>())],
            Figures = safety.Loss is { } loss ? [ReportFigure.Of(shape => new LossFigure(loss, shape))] : [],
            Tables = isOnFirstScreen ? [] : [Table(check)],
            Remarks = isOnFirstScreen ? [] : [Scope(check)],
            Guide = [AboutSteps, _aboutHolds, .. sequences],
            Commands = [new("Try every sequence of up to four steps", CheckCommand(findings))],
        };
    }

    /// <summary>The section in short; null if nothing was checked.</summary>
    internal static StoryPart? PartOf(SweepFindings findings, SafetyCase? safety)
    {
        if (safety?.Check is not { } check)
        {
            return null;
        }

        return new(Question, safety.Loss is { } loss ? [$"{loss.Title}.", Claim(check)] : [Claim(check)], Table(check), [Scope(check)]);
    }

    internal static string CheckCommand(SweepFindings findings) => $"walsweep check {findings.UsualFolder}/config.lock.json --out found";

    /// <summary>What the table of promises shows.</summary>
    internal static string Claim(ShallowCheck check)
    {
        var versions = check.Result.Versions;
        List<string> keeping = [.. versions.Where(found => found.KeepsAll && !check.BreaksAny(found)).Select(found => found.Version.Label)];
        var breaking = versions.Count(check.BreaksAny);
        var answer = versions.Count switch
        {
            > 1 when keeping.Count == versions.Count => "every version keeps all five promises in these trials",
            _ when keeping.Count > 0 => $"{(breaking > 0 && breaking + keeping.Count == versions.Count ? "only " : "")}"
                + $"{DisplayText.Listed(keeping)} {(keeping.Count == 1 ? "keeps" : "keep")} all five promises in these trials",
            1 when breaking == 1 => $"{versions[0].Version.Label} breaks a promise",
            _ when breaking == versions.Count => "every version breaks a promise",
            _ => "no version is shown to keep all five promises",
        };
        return $"Under {Spelling.Of(check.Mode)}, {answer}.";
    }

    internal static string Scope(ShallowCheck check)
    {
        var (faults, anywhere) = (check.Result.Faults, Math.Min(check.Result.Faults, check.Result.Plan.FaultsOnAnyNode));
        return $"Tried under {Spelling.Of(check.Mode)}: random faults, and every sequence of "
            + (anywhere == 1 ? "1 step" : $"up to {anywhere} steps") + (faults > anywhere ? $", or of {faults} that hit no replica." : ".");
    }

    /// <summary>What must be said of a version that the report recommends; null if it kept every promise.</summary>
    internal static string? Caution(ShallowCheck check, string? versionName)
    {
        if (check.Result.Versions.FirstOrDefault(one => one.Version.Name == versionName) is not { } found)
        {
            return null;
        }

        var examples = Promises.InOrder.Select(one => ShallowCheck.ExampleOf(found, one)).OfType<Counterexample>().ToList();
        if (examples.Count == 0)
        {
            return null;
        }

        var harms = examples.GroupBy(one => one.LosesDisk, one => CheckText.Harm(one.Promise)).OrderBy(same => same.Key)
            .Select(same => $"can {VerdictText.Either(same)}{(same.Key ? " if a disk dies" : "")}");
        return $"Under {Spelling.Of(check.Mode)}, {found.Version.Label} {string.Join(", and ", harms)}.";
    }

    /// <summary>How often V1.5 and V2 lose writes in random scenarios; null if that is not known.</summary>
    internal static string? InSample(SweepFindings findings, ShallowCheck check)
    {
        static string Share((long Lost, long Trials) of) => of.Lost == 0 ? "none" : NumberText.RarePercent((double)of.Lost / of.Trials);
        if (LossesOf(findings, check) is not var (older, newer))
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
        var promises = Promises.InOrder;
        var groups = check.Result.Versions.GroupBy(found => string.Join('|', promises.Select(promise => Cell(check, found, promise).Text)));

        // A list of short names reads better if its lines break only between them.
        static string Unbroken(string label) => label.Length <= 11 ? label.Replace(' ', '\u00a0') : label;
        var columns = new TableColumns<IEnumerable<VersionResult>>
        {
            { Words("protocols", "version"), same => ReportCell.Of(string.Join(", ", same.Select(one => Unbroken(one.Version.Label)))) },
        };
        foreach (var promise in promises)
        {
            columns.Add(Words(Spelling.Of(promise), CheckText.Wording(promise)), same => Cell(check, same.Last(), promise));
        }

        var table = columns.Of(Id, "The promises that each version keeps", groups);
        return table with { IsOfPageOnly = true, IsTurned = table.Rows.Count > Opening.MostRows };
    }

    /// <summary>Those of V1.5 and V2 in random scenarios; null unless both were tested, and no cut-short trial could hide one.</summary>
    private static ((long Lost, long Trials) Older, (long Lost, long Trials) Newer)? LossesOf(SweepFindings findings, ShallowCheck check)
    {
        (long Lost, long Trials) Losses(ProtocolVersion version)
        {
            var test = VersionMeasure.Tested(findings, version);
            return !findings.Summary.TellsSafety ? test.ShareOf(test.Losses)
                : CutOffRemarks.ShareOf(findings, version) < SafetyRemarks.ManyCutOff ? VersionMeasure.Losses(findings, version)
                : default;
        }

        var pair = new[] { ProtocolVersion.V15, ProtocolVersion.V2 }.Intersect(check.Result.Plan.Versions).Select(Losses).ToList();
        return pair is [{ Trials: > 0 } older, var newer] && newer.Trials == older.Trials ? (older, newer) : null;
    }

    private static ReportColumn Words(string name, string heading) => new(name, heading, IsNumber: false);

    private static ReportCell Cell(ShallowCheck check, VersionResult found, Promise promise)
    {
        var (example, isInSample) = (ShallowCheck.ExampleOf(found, promise), check.BrokenInSample.Contains((found.Version, promise)));
        if (example is null && !isInSample)
        {
            return ReportCell.Of(found.IsUndecided ? "undecided" : "holds");
        }

        var text = !isInSample && example!.LosesDisk ? "broken if a disk dies" : "broken";
        return new(text, "") { IsBroken = true, Detail = $"{found.Version.Label}: {example?.Text() ?? "in the random scenarios"}" };
    }
}
