using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>Which version keeps which promise.</summary>
internal static class PromiseSection
{
    internal const string Id = "promises", Question = "Is it safe?";

    internal const string AboutSteps = "A step starts or ends a fault: a cut link, a crash, a lost disk, a node that is cut off from the "
        + "control plane, or an outage of the control plane. After the steps, everything is repaired.";

    private const int _mostRows = 6;

    private const string _aboutHolds =
        "\"None found\" covers only these trials. Their clusters keep to the sweep's ranges, and vary what it leaves at the default.";

    internal static ReportSection Of(SweepFindings findings)
    {
        var safety = findings.Safety;
        if (safety.Check is not { } check)
        {
            return new(Id, Question)
            { Paragraphs = [$"No sequence of faults was tried: {safety.Obstacle}."], Remarks = [.. AboutKnownLosses(findings)] };
        }

        var commands = findings.Commands;
        var sequences =
            from promise in Promises.InOrder
            from same in check.Versions.GroupBy(one => Finding(one, promise), one => one.Version.Label)
            where same.Key is not null
            select $"How {DisplayText.Listed(same)} can {CheckText.Harm(promise)}: {same.Key}";
        return new(Id, Question)
        {
            Paragraphs = [CheckText.Verdict(check.Versions)],
            Figures = safety.Loss is { } loss ? [new(LossPicture.FigureOf(loss))] : [],
            Tables = [Table(check)],
            Remarks = [.. AboutKnownLosses(findings), .. AboutRecovery(check), Scope(check), .. InPlaceLoss.Remarks(safety.InPlaceLosses)],
            Guide = [AboutSteps, _aboutHolds, .. sequences],
            Commands =
            [
                .. ReplaysOfKnownLosses(findings),
                commands.Of("Try every sequence of up to four steps", "check", commands.Lock, "--out", commands.Beside("found")),
                .. findings.Versions.Where(one => one.Origin == ProtocolVersion.V15).Take(1).Select(_ =>
                    commands.Of("Find the rules that would make V1.5 safe", "rules", commands.Lock, "--out", commands.Beside("plan"))),
            ],
        };
    }

    internal static string Scope(CheckResult check)
    {
        var (faults, anywhere) = (check.Faults, Math.Min(check.Faults, check.Plan.FaultsOnAnyNode));
        return $"Tried under {Spelling.Of(check.Plan.Modes[0])}: random faults, and every sequence of "
            + (anywhere == 1 ? "1 step" : $"up to {anywhere} steps") + (faults > anywhere ? $", or of {faults} that hit no replica." : ".");
    }

    /// <summary>Versions that keep and break the same promises share a row. If rows are still too many, they become columns.</summary>
    internal static ReportTable Table(CheckResult check)
    {
        var promises = Promises.InOrder;
        var groups = check.Versions.GroupBy(found => string.Join('|', promises.Select(promise => Cell(found, promise).Text)));

        // A list of short names reads better if its lines break only between them.
        static string Unbroken(string label) => label.Length <= 11 ? label.Replace(' ', '\u00a0') : label;
        var columns = new TableColumns<IEnumerable<VersionResult>>
        {
            { Words("protocols", "version"), same => ReportCell.Of(string.Join(", ", same.Select(one => Unbroken(one.Version.Label)))) },
        };
        foreach (var promise in promises)
        {
            columns.Add(Words(Spelling.Of(promise), CheckText.Wording(promise)), same => Cell(same.Last(), promise));
        }

        var table = columns.Of(Id, "Faults that break a promise", groups);
        return table with { IsOfPageOnly = true, IsStackedOnPhones = true, IsTurned = table.Rows.Count > _mostRows };
    }

    /// <summary>Without this, "broken" seems to contradict the first table, in which all replicas may recover.</summary>
    internal static string[] AboutRecovery(CheckResult check)
    {
        if (!check.Versions.Any(found => Cell(found, Promise.NotRecovered).IsBroken))
        {
            return [];
        }

        return
        [
            $"\"{CheckText.Wording(Promise.NotRecovered)}\" can be broken even if recovery completes in 100\u00a0% of the sweep's "
                + "scenarios. This search adds faults of its own, and one failure is enough to break a promise.",
        ];
    }

    /// <summary>The known losses that add to the search: one that loses the volume, and any of a version in which it found none.</summary>
    private static IEnumerable<(ProtocolVersion Version, KnownLoss Loss)> KnownLossesToShow(SweepFindings findings) =>
        from version in findings.Versions
        let isFound = findings.Safety.Check?.ResultOf(version)?.ExampleOf(Promise.Lost) is not null
        from loss in findings.Safety.KnownLossesOf(version)
        where loss.LosesVolume || !isFound
        select (version, loss);

    private static IEnumerable<string> AboutKnownLosses(SweepFindings findings) =>
        from known in KnownLossesToShow(findings)
        group known.Version.Label by known.Loss into same
        let what = same.Key.LosesVolume ? "the volume" : "writes"
        let mode = Spelling.Of(same.Key.Timeline.ParametersWith(default, default).Durability)
        select $"{DisplayText.Listed(same)} lost {what} in the weak spot {same.Key.Timeline.Name}, on its own cluster and under {mode}.";

    /// <summary>A weak spot has the default settings, and knows only the versions that we ship. A mix needs the sweep's config.</summary>
    private static IEnumerable<ReportCommand> ReplaysOfKnownLosses(SweepFindings findings)
    {
        var defaults = new SpaceSpecs(new Dictionary<ParameterDefinition, ParameterSpec>());
        foreach (var (version, loss) in KnownLossesToShow(findings).Where(known => known.Version.IsBuiltIn))
        {
            var shipped = Variant.Named.FirstOrDefault(named => named.Rules == version.Rules);
            if (LossTimeline.LossesOf(shipped ?? version, defaults).Contains(loss))
            {
                string[] words = shipped is null
                    ? ["walsweep", "compare", loss.Timeline.Name, "--config", findings.Commands.Lock, "--protocols", version.Name]
                    : ["walsweep", "replay", loss.Timeline.Name, "--protocol", shipped.Name];
                yield return new($"See how {version.Label} loses writes in {loss.Timeline.Name}", SweepCommands.LineOf(words));
            }
        }
    }

    private static string? Finding(VersionResult found, Promise promise) =>
        found.ExampleOf(promise) is { } example ? CheckText.Finding(example) : null;

    private static ReportColumn Words(string name, string heading) => new(name, heading, IsNumber: false);

    private static ReportCell Cell(VersionResult found, Promise promise)
    {
        var kept = found.Keeps(promise);
        if (kept is Kept.Yes or Kept.Undecided)
        {
            return ReportCell.Of(kept == Kept.Yes ? "none found" : "undecided");
        }

        var text = kept == Kept.No ? "broken" : "broken if a disk dies";
        var finding = Finding(found, promise) ?? (found.BrokenInSample.ContainsKey(promise) ? "in the random scenarios" : "in a weak spot");
        return new(text, "") { IsBroken = true, Detail = $"{found.Version.Label}: {finding}" };
    }
}
