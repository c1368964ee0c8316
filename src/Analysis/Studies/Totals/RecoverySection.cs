using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>The distribution of first recovery times under each version, especially its tail.</summary>
internal static class RecoverySection
{
    internal const string Id = "recovery-times";

    internal static ReportSection Of(SweepFindings findings)
    {
        var section = new ReportSection(Id, "How long does recovery take?");
        RecoveryCurve[] curves = [.. findings.Config.Protocols.Select(version => RecoveryCurve.Of(version, findings.TotalsOf(version)))];
        if (curves.All(curve => curve.RecoveryS.Count == 0))
        {
            return section with { Missing = new MissingData("How long recovery takes: nothing recovers here", "regions") };
        }

        if (curves.All(curve => curve.Times.Points.Count == 0))
        {
            return section with
            {
                Paragraphs =
                [
                    $"There are too few recoveries, or they are too much alike, to draw their times. "
                        + $"{string.Join(". ", curves.Select(curve => curve.Entry))}.",
                ],
            };
        }

        RecoveryCurve[] drawn = [.. curves.Where(curve => !ControlPlaneShare.IsInOpening(findings, curve.Protocol))];
        var origin = $"{findings.Config.Name}: {NumberText.Counted(findings.Scenarios, "scenario")}";
        return section with { Figures = [new(RecoveryFigure.Of(Title(findings, drawn), origin, drawn))] };
    }

    /// <summary>The lowest median, and the highest if it differs.</summary>
    private static string Title(SweepFindings findings, RecoveryCurve[] curves)
    {
        Median MedianOf(RecoveryCurve curve) => new(curve.Protocol.Label, findings.TotalsOf(curve.Protocol).RecoveryOrNeverS(500));
        var medians = curves.Select(MedianOf).Where(median => double.IsFinite(median.TimeS)).OrderBy(median => median.TimeS).ToList();
        if (medians.Count == 0)
        {
            return "Most replicas never recover";
        }

        var (lowest, highest) = (medians[0], medians[^1]);
        var start = $"Half of the first recoveries end within {lowest.Time}";
        if (medians.Count == curves.Length && lowest.Time == highest.Time)
        {
            return start;
        }

        var end = medians.Count > 1 ? $", and {highest.Time} under {highest.Label}" : "";
        return $"{start} under {lowest.Label}{end}";
    }

    private sealed record Median(string Label, double TimeS)
    {
        internal string Time => NumberText.Duration(TimeS);
    }
}
