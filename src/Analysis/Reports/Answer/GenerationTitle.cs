using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>The proposal's question in one sentence: where is V2 better than V1.5, and where is it worse?</summary>
internal static class GenerationTitle
{
    /// <summary>Null if the sweep lacks one of the two, cuts its trials off, or finds no clear difference.</summary>
    internal static string? Of(SweepFindings findings)
    {
        var (older, newer) = (ProtocolVersion.V15, ProtocolVersion.V2);
        if (Array.Exists([older, newer], version => !findings.Versions.Contains(version) || findings.IsCutOff(version)))
        {
            return null;
        }

        List<string> gains = [], prices = [];
        bool Compare(Measure measure, string gain, string price)
        {
            var contrast = VersionMeasure.Compare(findings, measure, newer, older);
            var isWide = contrast.IsSignificant && Math.Abs(contrast.Value - contrast.RivalValue) >= Clearly.InLead.WideGap;
            if (contrast.Weight == Weight.None && !isWide)
            {
                return false;
            }

            var isBetter = contrast.Value < contrast.RivalValue;
            (isBetter ? gains : prices).Add(isBetter ? gain : price);
            return true;
        }

        var lost = findings.Summary.TellsSafety ? Measure.Lost : Measure.LostInTest;
        var isSaferInSearch = findings.Keeps(older, Promise.Lost) == Kept.No
            && findings.Keeps(newer, Promise.Lost) is Kept.Yes or Kept.UnlessDiskDies;
        if (!Compare(lost, "loses writes less often", "loses writes more often") && isSaferInSearch)
        {
            gains.Add("is safer");
        }

        Compare(Measure.NotRecovered, "strands fewer replicas", "strands more replicas");
        Compare(Measure.CaughtUp, Measure.CaughtUp.Less, Measure.CaughtUp.More);
        var clauses = new[] { gains, prices }.Where(some => some.Count > 0).Select(DisplayText.Listed).ToList();
        return clauses.Count == 0 ? null : $"Against V1.5,\u00a0V2 {string.Join(", but ", clauses)}";
    }
}
