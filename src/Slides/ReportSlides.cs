using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Reports;
using WalSweep.Sweep.Running;

namespace WalSweep.Slides;

/// <summary>A report's main figures, drawn for a projector.</summary>
internal static class ReportSlides
{
    private static readonly (string Name, Func<SweepFindings, Slide?> Of)[] _all =
    [
        ("slide-cluster-map.png", MapSlide.OfCluster),
        .. Enum.GetValues<BoundaryKind>().Select(kind => (BoundarySlide.FileOf(kind), BoundarySlideOf(kind))),
        ("slide-regions.png", MapSlide.OfSweep), ("slide-recovery.png", RecoverySlide.Of), ("slide-knobs.png", SettingSlide.Of),
        ("slide-retention.png", MapSlide.ByRetention),
    ];

    private static Func<SweepFindings, Slide?> BoundarySlideOf(BoundaryKind kind) => findings => BoundarySlide.Of(findings, kind);

    /// <summary>The slides that this sweep has, each with the name of its file.</summary>
    internal static List<(string Name, Slide Slide)> Of(SweepReport report) =>
    [
        // Findings are not thread-safe, so each slide gets its own.
        .. InParallel.Map(_all, one => (one.Name, Slide: one.Of(report.Findings())))
            .Where(one => one.Slide is not null).Select(one => (one.Name, one.Slide!)),
    ];

    internal static IReadOnlyList<(string Name, byte[] Content)> Draw(SweepReport report) =>
        InParallel.Map(Of(report), one => (one.Name, one.Slide.ToPng()));
}
