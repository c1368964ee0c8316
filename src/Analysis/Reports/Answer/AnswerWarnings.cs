using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>What a reader must know besides the headline and the table, a line each.</summary>
internal static class AnswerWarnings
{
    /// <summary>The most important first.</summary>
    internal static IEnumerable<string> Of(SweepFindings findings, Claim claim)
    {
        var (cut, hidden) = (CutOff(findings), HiddenInTest(findings));
        var ofCut = cut.Count == 0 ? null : $"{DisplayText.Capital(Words(cut).Fact)}: raise {Words(cut).Keys}.";
        var isCutUrgent = !claim.SurvivesCutOff || cut.Exists(one => one.Share >= CutOffTrials.ManyShare);
        var lucky = findings.Versions.FindLast(version => findings.Keeps(version, Promise.Lost) == Kept.No
            && findings.Safety.Check?.ResultOf(version)?.BrokenInSample.ContainsKey(Promise.Lost) == false);
        var study = findings.Scenarios < Sample.Least ? null : findings.Limits;
        string?[] warnings =
        [
            findings.Extra.WriteStops.Value?.Text,
            claim.Rest,
            VersionMeasure.LeavesOutBestEffort(findings)
                ? $"Safety is for {VersionMeasure.ModesText(findings)}. Under best_effort, every version can lose writes."
                : null,
            isCutUrgent ? ofCut : null,
            hidden.Count == 0 ? null : $"With a failing primary, {Words(hidden).Fact}.",
            findings.SafetyTest?.Obstacle is { } obstacle ? $"Safety is not tested: {obstacle}." : null,
            .. study is not null && (claim.Subject ?? study.Version).Equals(study.Version) ? Urgent(study) : [],
            .. claim.OtherFlaws,
            isCutUrgent ? null : ofCut,
            lucky is null ? null : $"{lucky.Label} lost no write in this sample, but the report shows faults after which it does.",
        ];
        return warnings.OfType<string>();
    }

    /// <summary>The limits of the simulator that cut off enough trials to matter.</summary>
    internal static List<string> SettingsToRaise(SweepFindings findings) =>
        [.. CutOff(findings).Concat(HiddenInTest(findings)).Select(one => one.Key).Distinct()];

    /// <summary>The settings to raise, and what they did.</summary>
    internal static (string Keys, string Fact) Words(IReadOnlyList<(string Label, double Share, string Key)> cut) => (
        DisplayText.Listed(cut.Select(one => one.Key).Distinct()),
        $"the simulator cut off {(cut.Count > 1 ? "up to" : "about")} {NumberText.Percent(cut.Max(one => one.Share))} of the trials under "
            + (cut.Count > 2 ? $"{cut.Count} versions" : DisplayText.Listed(cut.Select(one => one.Label))));

    internal static IEnumerable<string> Assumptions(SweepFindings findings)
    {
        yield return "The answers on safety come from a search for harmful sequences of faults. \"Yes\" means that it found none.";
        if (findings.SafetyTest is { Obstacle: null } test)
        {
            yield return $"To count lost writes, {NumberText.Counted(test.Config.Count, "scenario")} ran again with a failing primary.";
        }

        yield return "Shares count scenarios, not replicas. An outcome is explicit if a rule chose every step, or refused the copy.";
        var sampled = findings.Versions.Max(version => findings.FirstTrials.AsSwept(version).Scenarios);
        if (sampled > 0 && sampled < findings.Scenarios)
        {
            yield return $"Later rebuilds and refused copies come from the first {NumberText.Counted(sampled, "scenario")}.";
        }

        if (ControlPlaneShare.Assumption(findings) is { } assumption)
        {
            yield return assumption;
        }

        yield return "We assume that catchup_rate is a throttle on replay, not the limit of a replica's disk.";
        if (RebuildRisk.Sentence(findings, findings.Config.Protocols[ProtocolPair.ReferenceOf(findings.Config.Protocols)]) is { } risk)
        {
            yield return risk;
        }

        if (findings.Counts.Find<VerdictCounts>() is null)
        {
            yield return "The answer leaves out the WAL kept, because an earlier release counted this sweep.";
        }
    }

    /// <summary>The first slide has no room for the advice on limits, unless that saves many replicas.</summary>
    private static IEnumerable<string> Urgent(LimitStudy study)
    {
        const double ManySaved = 0.05;
        if (study.Confirmed is [var now, var advised, _] && now[Measure.NotRecovered] - advised[Measure.NotRecovered] >= ManySaved)
        {
            var recovered = NumberText.Percent(1 - advised[Measure.NotRecovered]);
            yield return $"{DisplayText.Capital(LimitText.Instruction(study.Moves))}: {study.Version.Label} then recovers in {recovered}.";
        }
    }

    private static List<(string Label, double Share, string Key)> CutOff(SweepFindings findings) =>
        [.. findings.Versions.Where(findings.IsCutOff).Select(one => (one.Label, findings.ShareCutOff(one), findings.CutOffOf(one).Key))];

    private static List<(string Label, double Share, string Key)> HiddenInTest(SweepFindings findings) =>
    [
        .. findings.Versions
            .Select(one => (one.Label, Share: VersionMeasure.HiddenInTest(findings, one), RecoveryParameters.EventBudget.Key))
            .Where(one => one.Share >= CutOffTrials.LeastShare),
    ];
}
