using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>Keeps the <see cref="CutOffTrials"/> apart from a protocol's own failures, on the first screen.</summary>
internal static class CutOffRemarks
{
    /// <summary>The share of all scenarios that a limit cut off under a version.</summary>
    internal static double ShareOf(SweepFindings findings, ProtocolVersion version) =>
        findings.CutOffOf(version).All * findings.TotalsOf(version).CountOf(Fate.NotRecovered) / findings.Scenarios;

    /// <summary>The share of all scenarios that used up their events under a version.</summary>
    internal static double ShareByEvents(SweepFindings findings, ProtocolVersion version) =>
        findings.CutOffOf(version).ByEvents * findings.TotalsOf(version).CountOf(Fate.NotRecovered) / findings.Scenarios;

    internal static bool Matters(SweepFindings findings, ProtocolVersion version) =>
        findings.CutOffOf(version).Matter((double)findings.TotalsOf(version).CountOf(Fate.NotRecovered) / findings.Scenarios);

    /// <summary>Says whose trials were cut off. It comes before the answer if it could change that.</summary>
    internal static Opening AddTo(Opening opening, SweepFindings findings)
    {
        var cut = findings.Config.Shown.Where(version => Matters(findings, version))
            .Select(version => (version.Label, Share: ShareOf(findings, version), findings.CutOffOf(version).Key)).ToList();
        if (cut.Count == 0)
        {
            return opening;
        }

        var (keys, fact) = Words(cut);
        return opening.DependsOnCutOff ?? true
            ? opening with
            {
                Heading = $"Raise {keys} before you trust this sweep: {fact}.",
                Cautions = [$"If those count as failures: {opening.Heading}", .. opening.Cautions],
                SettingsToRaise = [.. cut.Select(one => one.Key).Distinct()],
            }
            : opening with
            {
                Cautions = [.. opening.Cautions, $"{DisplayText.Capital(fact)}. A higher {keys} would not change the answer."],
            };
    }

    /// <summary>A trial of the safety test that was cut short is no evidence. If many were, there is no verdict.</summary>
    internal static Opening AddSafetyTestTo(Opening opening, SweepFindings findings)
    {
        var key = RecoveryParameters.EventBudget.Key;
        var cut = findings.Config.Shown.Select(version => (version.Label, Counts: VersionMeasure.Tested(findings, version)))
            .Select(one => (one.Label, Share: (double)one.Counts.Hiding(one.Counts.Losses) / one.Counts.Scenarios, key))
            .Where(one => one.Share >= CutOffTrials.LeastShare).ToList();
        var many = cut.FindAll(one => one.Share >= SafetyRemarks.ManyCutOff);
        if (many.Count == 0)
        {
            string[] few = cut.Count == 0 ? [] : [$"With a failing primary, {Words(cut).Fact}. Those can hide a loss: raise {key}."];
            return opening with { Cautions = [.. opening.Cautions, .. few] };
        }

        return opening with
        {
            Heading = opening.SettingsToRaise.Contains(key) ? opening.Heading
                : $"Raise {key} before you trust this sweep: with a failing primary, {Words(many).Fact}.",
            Cautions = [],
            Verdict = null,
            VersionsVerdict = null,
            SettingsToRaise = [.. opening.SettingsToRaise.Union([key])],
        };
    }

    /// <summary>The settings to raise, and what they did.</summary>
    internal static (string Keys, string Fact) Words(IReadOnlyList<(string Label, double Share, string Key)> cut) => (
        DisplayText.Listed(cut.Select(one => one.Key).Distinct()),
        "the simulator cut off about " + DisplayText.Listed(cut.GroupBy(one => NumberText.Percent(one.Share), one => one.Label)
            .Select((same, index) => $"{same.Key}{(index == 0 ? " of the trials" : "")} under {DisplayText.Listed(same)}")));
}
