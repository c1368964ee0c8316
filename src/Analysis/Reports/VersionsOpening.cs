using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Reports;

/// <summary>The opening of a sweep that compares versions: which one to build, what it gains and what it costs.</summary>
internal static class VersionsOpening
{
    internal static Opening Of(SweepFindings findings)
    {
        var (lines, discussed) = (Columns(findings), VersionsInHeading(findings));
        var (question, answer, verdict, remarks) = Answer(findings, lines, discussed);
        var decided = findings.Scenarios >= Sample.Least ? verdict : null;
        return new Opening(
            question, answer, VersionNumbers.Of(findings, lines, decided),
            [.. WhyV2IsSafer(findings, decided), .. SafetyRemarks(findings, lines), .. ControlPlane(findings)],
            findings.Summary.TellsSafety ? SafetySection.Id
                : findings is { Settings: not null, Config.Protocols.Count: 1 } ? SettingSection.Id
                : BoundarySection.Id)
        {
            Cautions = decided is null ? [] : [.. remarks, .. decided.V2AgainstV15, .. Flaws(findings, decided)],
            Verdict = decided?.Json(),
            DependsOnCutOff = decided?.DependsOnCutOff,
        };
    }

    /// <summary>
    /// The table's versions: the generations and V2's possible successors, or all versions if there are none of these. V2 on the older
    /// control plane is no candidate if it is only there for comparison.
    /// </summary>
    internal static List<ProtocolSummary> Columns(SweepFindings findings)
    {
        var isRemark = ControlPlaneShare.IsCompared(findings);
        List<ProtocolSummary> columns = [.. findings.Summary.Protocols.Where(line =>
            ProtocolVersion.Generations.Contains(line.Protocol)
                || (line.Protocol.ComparedWith is not null && !(isRemark && line.Protocol == ControlPlaneShare.Shared)
                    && findings.Config.Shown.Contains(line.Protocol)))];
        return [.. (columns.Count > 0 ? columns : findings.Summary.Protocols).OrderBy(line => ProtocolList.ReadingPlaceOf(line.Protocol))];
    }

    /// <summary>
    /// The versions that the report discusses, newest first, starting at V2 if the sweep has it. A single protocol from another program
    /// comes first, because the sweep is about it.
    /// </summary>
    internal static List<ProtocolSummary> VersionsInHeading(SweepFindings findings)
    {
        var columns = Columns(findings);
        var hasV2 = columns.Exists(line => line.Protocol == ProtocolVersion.V2);
        var ofOthers = columns.FindAll(line => !line.Protocol.IsBuiltIn);
        var ours = Enumerable.Reverse(columns).Where(line => !hasV2 || line.Protocol.ComparedWith is null);
        return ofOthers.Count == 1 ? [ofOthers[0], .. ours.Where(line => line != ofOthers[0])] : [.. ours];
    }

    /// <summary>Compares the newest version's recovery with the previous one's; empty if the counts cannot tell.</summary>
    internal static string Sooner(SweepFindings findings, List<ProtocolSummary> inHeading) =>
        inHeading.Count > 1 && TimeDifference.Of(findings, inHeading[0].Protocol, inHeading[1].Protocol) is { CountsClearly: true } times
            ? times.HowOften(inHeading[0].Protocol.Label, inHeading[1].Protocol)
            : "";

    /// <summary>What a version loses with a primary, in one sentence.</summary>
    internal static string Safety(SweepFindings findings, ProtocolVersion version)
    {
        var (lost, trials) = VersionMeasure.Losses(findings, version);
        var condition = VersionNumbers.LeavesOutBestEffort(findings) ? "With synchronous durability, " : "";
        return lost > 0
            ? $"{condition}{version.Label} loses acknowledged writes in {NumberText.RarePercent((double)lost / trials)} of the scenarios."
            : $"{condition}{version.Label} loses no acknowledged write"
                + $"{(SweepTally.CanLoseDisk(findings.Config) ? "" : ", as long as no disk is lost")}.";
    }

    /// <summary>Whether no primary fails and no replica falls behind under any version, so that there is nothing to choose by.</summary>
    internal static bool IsCalm(SweepFindings findings) => !findings.Summary.TellsSafety
        && findings.Summary.Protocols.All(line => line.Fates.CaughtUp == line.TrialCount && line.RecoveryCount == 0);

    internal static bool NothingRecovers(SweepFindings findings) =>
        findings.Scenarios >= Sample.Least && Columns(findings).TrueForAll(line => line.Fates.NotRecovered == line.TrialCount);

    private static (string Question, string Answer, VersionVerdict? Verdict, string[] Remarks) Answer(
        SweepFindings findings, List<ProtocolSummary> lines, List<ProtocolSummary> discussed)
    {
        var first = discussed[0].Protocol;
        if (lines.Count > 1 && IsCalm(findings))
        {
            return ("How do replicas recover?", "No replica falls behind.", null, []);
        }

        if (lines.Count > 1 && NothingRecovers(findings))
        {
            var why = FailureColumns.MainCause(findings, first) is { } cause ? $": {cause}" : "";
            return ("How do replicas recover?", $"No version recovers any replica{why}.", null, []);
        }

        if (discussed.Count > 1 && lines.FindAll(line => !line.Protocol.IsBuiltIn) is [_])
        {
            var other = lines.Exists(line => line.Protocol == first.ComparedWith) ? first.ComparedWith! : discussed[1].Protocol;
            var duel = new VersionVerdict(findings, [other, first]);
            var answer = duel.Sentence(winner => winner == first.Label ? $"Yes, take {winner}" : $"No, keep {winner}");
            return ($"Is {first.Label} better than {other.Label}?", answer, duel, []);
        }

        // Without the newest version, the winner is only the best of those that ran.
        var build = findings.Config.Protocols.Any(version => version.Base == ProtocolVersion.V23) ? "Build"
            : $"Of {DisplayText.Listed(lines.Select(line => line.Protocol.Label))}, build";
        var verdict = lines.Count > 1 ? new VersionVerdict(findings, lines.Select(line => line.Protocol)) : null;
        string[] advice = verdict is null ? [] : [Conditional(findings, verdict, verdict.Sentence(winner => $"{build} {winner}"))];
        if (RebuildRisk.Heading(findings, first) is { } risk)
        {
            return ("What does a rebuild in place risk against a catch-up?", risk, verdict, advice);
        }

        var question = $"Which version should we build{(findings.Summary.HasFailover ? ", given that primaries fail" : "")}?";
        return verdict is not null ? (question, advice[0], verdict, [])
            : findings.Summary.TellsSafety ? ($"What does {first.Label} lose when the primary fails?", Safety(findings, first), null, [])
            : ($"How do replicas recover under {first.Label}?", Outcomes(findings, lines[0]), null, []);
    }

    /// <summary>Says that a sentence's shares of lost writes leave out a mode in which every version loses some.</summary>
    private static string Conditional(SweepFindings findings, VersionVerdict verdict, string sentence) =>
        VersionNumbers.LeavesOutBestEffort(findings) && verdict.Named.Exists(one => one.Contrast.Measure.Topic == Topic.Safety)
            ? $"{sentence} Under best_effort, every version can lose writes."
            : sentence;

    /// <summary>The best version may still be a poor one.</summary>
    private static IEnumerable<string> Flaws(SweepFindings findings, VersionVerdict verdict)
    {
        var version = verdict.VersionOf(verdict.Verdict.Choice);
        var share = VersionMeasure.Of(findings, Measure.NotRecovered, version).Value;
        if (share - CutOffRemarks.ShareOf(findings, version) >= 0.05)
        {
            var why = FailureColumns.MainCause(findings, version) is { } cause ? $", mostly because {cause}" : "";
            yield return $"{version.Label} does not recover in {NumberText.Percent(share)} of the scenarios{why}.";
        }

        if (VersionMeasure.Losses(findings, version).Lost > 0 && !verdict.Verdict.Named.Any(one => one.Measure == Measure.Lost))
        {
            yield return Safety(findings, version);
        }

        // A mix of rules has the flaw if it has their rule for choosing a copy.
        if (version.Rules?[Rule.Convergence] is Behaviour.V21 or Behaviour.V22)
        {
            yield return $"{version.Base.Label} can overwrite the last replica and lose the volume. V2.3 fixes that.";
        }
    }

    /// <summary>How the scenarios end under one version.</summary>
    private static string Outcomes(SweepFindings findings, ProtocolSummary line)
    {
        var name = line.Protocol.Label;
        (string Verb, long Count)[] outcomes =
        [
            ("catches up", line.Fates.CaughtUp), ("rebuilds", VersionMeasure.Rebuilds(findings, line.Protocol)),
            ("fails to recover", line.Fates.NotRecovered),
        ];
        var clauses = outcomes.Where(outcome => outcome.Count > 0).Select((outcome, index) =>
            $"{outcome.Verb} in {NumberText.Percent(line.ShareOf(outcome.Count))}{(index == 0 ? " of the scenarios" : "")}");
        return line.Fates.CaughtUp < line.TrialCount ? $"{name} {DisplayText.Listed(clauses)}."
            : line.RecoveryCount == 0 ? $"Under {name} no replica falls behind."
            : $"{name} always catches up.";
    }

    private static IEnumerable<string> WhyV2IsSafer(SweepFindings findings, VersionVerdict? verdict) =>
        verdict is { V2LosesLess: true } && VersionMeasure.ModesOf(findings)[0] != Durability.BestEffort
            ? ["V2 is safer because of its promotion rule, new epochs on restart, and truncation."]
            : [];

    /// <summary>What the table's row of lost writes leaves out, and what it assumes.</summary>
    private static IEnumerable<string> SafetyRemarks(SweepFindings findings, List<ProtocolSummary> lines)
    {
        if (!findings.Summary.TellsSafety || lines.Count == 1)
        {
            yield break;
        }

        if (VersionNumbers.LeavesOutBestEffort(findings))
        {
            yield return "Lost writes leave out best_effort, which promises nothing.";
        }

        if (!SweepTally.CanLoseDisk(findings.Config))
        {
            yield return "No disk is lost in this sweep.";
        }
    }

    /// <summary>What rests on V2's faster control plane. Only the first screen says it.</summary>
    internal static IEnumerable<string> ControlPlane(SweepFindings findings)
    {
        var (versions, shared) = (findings.Config.Shown, ControlPlaneShare.Shared);
        var bases = versions.Select(version => version.Base).ToList();
        var mixes = versions.Where(version => version.IsVariant).Select(version => version.Base).Except(ProtocolVersion.All)
            .ToLookup(mix => mix.Rules!.Value[Rule.Rejoin] >= Behaviour.V2 || mix.Rules.Value[Rule.RebuildOrders] >= Behaviour.V2);
        ProtocolVersion[] faster = [.. bases.Intersect([ProtocolVersion.V2, .. ProtocolVersion.Successors]), .. mixes[true]];
        var slower = mixes[false].Concat(bases.Intersect([ProtocolVersion.V1, ProtocolVersion.V15]));
        if (faster.Length == 0 || slower.LastOrDefault() is not { } older)
        {
            yield break;
        }

        var assumption = $"{DisplayText.Listed(faster.Select(version => version.Label))} assume{(faster.Length == 1 ? "s" : "")} "
            + $"a faster control plane than {older.Label}.";
        if (!ControlPlaneShare.IsCompared(findings) || mixes[false].Contains(older))
        {
            yield return $"{assumption} To compare without it, add {shared} to the config's protocols.";
            yield break;
        }

        string CaughtUp(ProtocolVersion version) =>
            NumberText.Percent(findings.Summary.Protocols[findings.IndexOf(version)].ShareOf(Fate.CaughtUp));
        var times = TimeDifference.Of(findings, shared, older) is { CountsClearly: true } found
            ? $" {found.HowOften("it then", older)}"
            : "";
        yield return $"{assumption} Without it, V2 catches up in {CaughtUp(shared)} of the scenarios.{times}";
    }
}
