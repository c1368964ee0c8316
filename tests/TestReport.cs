namespace WalSweep.Tests;

internal static class TestReport
{
    /// <summary>A report with a lab of its own, which saves nothing.</summary>
    public static SweepReport Of(SweepConfig config, long scenarios, SweepAccumulator counts) =>
        new(config, scenarios, counts, Lab.OfReport(folder: null, CancellationToken.None));
}
