using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Studies;

/// <summary>Finds what makes a sweep unfit for any advice.</summary>
internal static class Distrust
{
    /// <summary>Null unless the sweep is too small, or its trials too short, to advise anything.</summary>
    internal static string? IfUntrustworthy(SweepFindings findings)
    {
        if (findings.Scenarios < Sample.Least)
        {
            return $"Too few scenarios to tell: run at least {Sample.Least}.";
        }

        // A trial that outlasts the horizon is slow in any case. One that uses up its events might have been the fastest.
        var advised = findings.Config.AdvisedVersion;
        double UnknownShare(ProtocolVersion version) => Math.Max(
            VersionMeasure.HiddenInTest(findings, version),
            version.Equals(advised) ? findings.ShareCutOff(version) : findings.ShareOutOfEvents(version));

        var isCutOff = findings.Versions.Exists(version => UnknownShare(version) >= CutOffTrials.ManyShare);
        return isCutOff ? $"Raise {DisplayText.Listed(SettingsToRaise(findings))} before you trust this sweep." : null;
    }

    /// <summary>The limits of the simulator that cut off enough trials to matter.</summary>
    internal static List<string> SettingsToRaise(SweepFindings findings)
    {
        var cutOff = FindCutOffInSweep(findings).Concat(FindCutOffInSafetyTest(findings));
        return [.. cutOff.Select(version => version.Key).Distinct()];
    }

    internal static List<(string Label, double Share, string Key)> FindCutOffInSweep(SweepFindings findings)
    {
        var versions = findings.Versions.FindAll(findings.IsCutOff);
        return versions.ConvertAll(version => (version.Label, findings.ShareCutOff(version), findings.CutOff[version].Key));
    }

    internal static List<(string Label, double Share, string Key)> FindCutOffInSafetyTest(SweepFindings findings)
    {
        List<(string Label, double Share, string Key)> cutOff = [];
        foreach (var version in findings.Versions)
        {
            var share = VersionMeasure.HiddenInTest(findings, version);
            if (share >= CutOffTrials.LeastShare)
            {
                cutOff.Add((version.Label, share, RecoveryParameters.EventBudget.Key));
            }
        }

        return cutOff;
    }
}
