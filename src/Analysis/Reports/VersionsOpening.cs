using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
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
            [.. Assumptions(findings, lines), .. ControlPlane(findings)],
            findings.Summary.TellsSafety ? SafetySection.Id
                : findings is { Settings: not null, Config.Protocols.Count: 1 } ? SettingSection.Id
                : BoundarySection.Id)
        {
            Cautions = decided is not null ? [.. remarks, .. decided.V2AgainstV15, .. Flaws(findings, decided)]
                : lines.Count == 1 ? [.. remarks, .. SafetyRemarks.BestEffort(findings, lines[0].Protocol)]
                : [],
            Asides = [.. decided?.V2AgainstV15 ?? []],
            HasLongTable = true,
            AfterSafety = decided is null ? null : (decided.Sentences(Advice(findings)), decided.SentencesAfterSafety(Advice(findings))),
            Verdict = decided?.Json(),
            DependsOnCutOff = decided?.DependsOnCutOff,
        };
    }

    /// <summary>The table's versions: all that the config shows. A sweep of rules has a table of its own for the ablations.</summary>
    internal static List<ProtocolSummary> Columns(SweepFindings findings)
    {
        var isOfRules = RulesOpening.IsOfRules(findings);
        return
        [
            .. findings.Summary.Protocols
                .Where(line => findings.Config.Shown.Contains(line.Protocol) && !(isOfRules && RulesOpening.IsAblation(line.Protocol)))
                .OrderBy(line => ProtocolList.ReadingPlaceOf(line.Protocol)),
        ];
    }

    /// <summary>Words the start of the answer for the winner's label. Without the newest version, it is only the best that ran.</summary>
    internal static Func<string, string> Advice(SweepFindings findings)
    {
        var labels = Columns(findings).ConvertAll(line => line.Protocol.Label);
        var build = findings.Config.Protocols.Any(version => version.Base == ProtocolVersion.V23) ? "Build"
            : $"Of {(labels.Count > 3 ? "these versions" : DisplayText.Listed(labels))}, build";
        return winner => $"{build} {winner}";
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
        var ours = Enumerable.Reverse(columns).Where(line => !hasV2 || ProtocolVersion.Generations.Contains(line.Protocol));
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
        var modes = SafetyRemarks.Modes(findings);
        return lost > 0
            ? $"{version.Label} loses acknowledged writes in {NumberText.RarePercent((double)lost / trials)} of the scenarios "
                + $"under {modes}."
            : $"{version.Label} loses no acknowledged write under {modes}"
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
            var answer = duel.Sentences(winner => winner == first.Label ? $"Yes, take {winner}" : $"No, keep {winner}");
            return ($"Is {first.Label} better than {other.Label}?", answer[0], duel, [.. answer.Skip(1)]);
        }

        var verdict = lines.Count > 1 ? new VersionVerdict(findings, lines.Select(line => line.Protocol)) : null;
        var advice = verdict?.Sentences(Advice(findings)).ToArray() ?? [];
        if (RebuildRisk.Heading(findings, first) is { } risk)
        {
            return ("What does a rebuild in place risk against a catch-up?", risk, verdict, advice);
        }

        var question = $"Which version should we build{(findings.Summary.HasFailover ? ", given that primaries fail" : "")}?";
        if (verdict is not null)
        {
            return (question, advice[0], verdict, advice[1..]);
        }

        var (loses, outcomes) = ($"What does {first.Label} lose when the primary fails?", Outcomes(findings, lines[0]));
        if (findings.Summary.TellsSafety)
        {
            return (loses, Safety(findings, first), null, []);
        }

        return findings.Scenarios >= Sample.Least && SafetyRemarks.LosesOften(findings, first)
            ? (loses, SafetyRemarks.Losses(findings, first).Single(), null, [outcomes])
            : ($"How do replicas recover under {first.Label}?", outcomes, null, []);
    }

    /// <summary>The best version may still be a poor one.</summary>
    internal static IEnumerable<string> Flaws(SweepFindings findings, VersionVerdict verdict)
    {
        var version = verdict.Choice;
        var lost = SafetyRemarks.LossesOf(findings);
        var isUntold = VersionMeasure.Of(findings, lost, version).Value > 0 && !verdict.Verdict.Named.Any(one => one.Measure == lost);
        var losses = isUntold ? SafetyRemarks.Losses(findings, version) : [];
        foreach (var remark in losses.Concat(SafetyRemarks.BestEffort(findings, version)))
        {
            yield return remark;
        }

        var share = VersionMeasure.Of(findings, Measure.NotRecovered, version).Value;
        if (share - CutOffRemarks.ShareOf(findings, version) >= 0.05)
        {
            yield return $"{version.Label} does not recover in {NumberText.Percent(share)} of the scenarios.";
        }

        // A mix of rules has the flaw if it has their rule for choosing a copy.
        if (version.Rules?[Rule.Convergence] is Behaviour.V21 or Behaviour.V22)
        {
            yield return $"{version.Base.Label} can overwrite the last replica and lose the volume. V2.3 fixes that.";
        }

        if (!verdict.KnowsAllPrices)
        {
            yield return "The verdict leaves out the WAL kept, because an earlier release counted this sweep.";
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

    /// <summary>What the table's row of lost writes assumes.</summary>
    private static IEnumerable<string> Assumptions(SweepFindings findings, List<ProtocolSummary> lines) =>
        findings.Summary.TellsSafety && lines.Count > 1 && !SweepTally.CanLoseDisk(findings.Config)
            ? ["No disk is lost in this sweep."]
            : [];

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
        yield return versions.Contains(shared)
            ? $"{assumption} {shared.Label} is V2 without it."
            : $"{assumption} To compare without it, add {shared} to the config's protocols.";
    }
}
