using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>What makes the answer's numbers mislead, and what they assume.</summary>
internal static class AnswerWarnings
{
    private const int _mostNamedVersions = 2;
    private const double _notableShare = 0.01;

    /// <summary>The most important first.</summary>
    internal static List<string> For(SweepFindings findings)
    {
        var cutInTest = Distrust.FindCutOffInSafetyTest(findings);
        string?[] warnings =
        [
            findings.Get(new WriteStopStudy(findings.Config))?.Fact,
            HiddenLosses.Warning(findings.Config),
            SayEndedLeases(findings),
            findings.SafetyTest?.Obstacle is { } obstacle ? $"Safety is not tested: {obstacle}." : null,
            WarnOfCutOffInSweep(Distrust.FindCutOffInSweep(findings)),
            cutInTest.Count == 0 ? null : $"With a failing primary, {DescribeCutOff(cutInTest).Fact}.",
            MixedChoices.Find(findings.Config, findings.Versions)?.Notice,
        ];
        return [.. warnings.OfType<string>()];
    }

    /// <summary>The settings to raise, and what they did.</summary>
    /// <param name="cutOff">For each version: its label, the share of its trials that were cut off, and the setting that did it.</param>
    internal static (string Keys, string Fact) DescribeCutOff(IReadOnlyList<(string Label, double Share, string Key)> cutOff)
    {
        var keys = DisplayText.Listed(cutOff.Select(version => version.Key).Distinct());
        var roughly = cutOff.Count > 1 ? "up to" : "about";
        var percent = NumberText.RarePercent(cutOff.Max(version => version.Share));
        var versions = cutOff.Count > _mostNamedVersions
            ? $"{cutOff.Count} versions"
            : DisplayText.Listed(cutOff.Select(version => version.Label));
        return (keys, $"the simulator cut off {roughly} {percent} of the trials under {versions}");
    }

    internal static IEnumerable<string> Assumptions(SweepFindings findings)
    {
        yield return "The answers on safety come from a search for harmful faults with at most one lost disk. "
            + "\"Yes\" means that it found none.";
        string?[] notes = [WarnOfLuck(findings), SayLaterStalls(findings), TableCaveats.For(findings.Config.Specs)];
        foreach (var note in notes.OfType<string>())
        {
            yield return note;
        }

        var specs = findings.Config.Specs;
        var assuming = findings.Versions.FindAll(version => TableCaveats.AssumesLeases(specs.For(version)));
        if (assuming.Count > 0 && !TableCaveats.AssumesLeases(specs))
        {
            yield return $"Under {DisplayText.Listed(assuming.Select(version => version.Label))}, we assume that {TableCaveats.Leases}.";
        }

        var test = findings.SafetyTest;
        if (test is { Obstacle: null })
        {
            var scenarios = NumberText.Counted(test.Config.Count, "scenario");
            yield return $"To count lost writes, {scenarios} ran again with a primary that fails soon after a replica.";
        }

        foreach (var version in findings.Versions.Where(version => version.Record is not null))
        {
            yield return $"The safety of {version.Label} is not tested, because only the program that defines it can simulate it.";
        }

        yield return "Shares count scenarios, not replicas. An outcome is explicit if a rule chose every step.";
        var controlPlane = ControlPlaneShare.Assumption(findings);
        if (controlPlane is not null)
        {
            yield return controlPlane;
        }

        yield return "We assume that catchup_rate is a throttle on replay, not the limit of a replica's disk.";
        var rebuildRisk = RebuildRisk.Sentence(findings, findings.MainVersion);
        if (rebuildRisk is not null)
        {
            yield return rebuildRisk;
        }
    }

    /// <summary>Null unless the table shows that outages of the control plane cause the advised version's stalls.</summary>
    private static string? SayEndedLeases(SweepFindings findings)
    {
        if (findings.Deciding is not { } deciding || deciding.Advised.Rules?[Rule.Fencing] != Behaviour.V2)
        {
            return null;
        }

        bool EndsStalls(DecidingRow row) => row.Version.Equals(deciding.Advised)
            && row.Changes is [var only] && only.Sets(WeatherParameters.ControlOutageProbability)
            && RowRules.IsClear(row.Result, deciding.ResultOf(row.Version)!, Measure.WriteStall);

        var endsLeases = findings.Config.Specs.For(deciding.Advised).LosesControlPlaneWith(LeaseRenewal.Required);
        return endsLeases && deciding.Rows.Exists(EndsStalls)
            ? $"{deciding.Advised.Label} stops serving if the control plane is down for longer than lease_timeout."
            : null;
    }

    /// <summary>An endless replay can take days to fill the device. Null if hardly any stall begins that late.</summary>
    private static string? SayLaterStalls(SweepFindings findings)
    {
        var versions = findings.Versions.FindAll(version => findings.ShareStoppingLater(version) >= _notableShare);
        var shares = versions.Select(version => $"{NumberText.Percent(findings.ShareStoppingLater(version))} under {version.Label}");
        return versions.Count == 0 ? null : $"More write stalls begin after the horizon: {DisplayText.Listed(shares)}.";
    }

    /// <summary>Whether the search makes a version lose writes, although none of the sweep's scenarios does.</summary>
    private static bool IsLucky(SweepFindings findings, ProtocolVersion version)
    {
        var check = findings.Safety.Check?.ResultOf(version);
        return check is not null && check.Keeps(Promise.Lost) == Kept.No && !check.BrokenInSample.ContainsKey(Promise.Lost);
    }

    private static string? WarnOfLuck(SweepFindings findings) => findings.Versions.FindLast(one => IsLucky(findings, one)) is { } lucky
        ? $"{lucky.Label} lost no write in this sample, but the report shows faults after which it does."
        : null;

    private static string? WarnOfCutOffInSweep(List<(string Label, double Share, string Key)> cutOff)
    {
        if (cutOff.Count == 0)
        {
            return null;
        }

        var (keys, fact) = DescribeCutOff(cutOff);
        return $"{DisplayText.Capital(fact)}: raise {keys}.";
    }
}
