namespace WalSweep.Tests.Sweep.Running;

public sealed class SweepEstimateTests
{
    private const long MiB = 1 << 20;

    [Theory]
    [InlineData(PartPlan.ScenariosPerFullPart - 1, 4, 1, 4)]
    [InlineData((3 * PartPlan.ScenariosPerFullPart) - 1, 2, 3, 2)]
    [InlineData(2 * Workers.LeastShare, 4, 1, 2)]
    public void The_estimate_counts_the_threads_that_get_work(int count, int threads, int parts, int expected)
    {
        var config = SmallSweep.Config(count);
        var audit = FolderAudit.OfNothing(new PartPlan(config.Count, config.RowsEvery));
        var estimate = SweepEstimate.OfSizeAndRate(config, audit, SmallSweep.Options(threads, config), TimeSpan.FromMilliseconds(1));
        Assert.Equal((parts, expected), (estimate.Parts, estimate.Threads));
        Assert.True(estimate.ScenariosPerS > 0);
    }

    [Theory]
    [InlineData(3 * MiB, 2 * MiB, "3 MiB", "2 MiB")]
    [InlineData((20 * MiB) + 100_000, 20 * MiB, "20.1 MiB", "20 MiB")]
    [InlineData((20 * MiB) + 1, 20 * MiB, "20.000001 MiB", "20 MiB")]
    [InlineData(1024 * MiB, (1024 * MiB) - 1, "1 GiB", "0.999999999 GiB")]
    [InlineData(3L << 40, 300 * MiB, "3 TiB", "300 MiB")]
    [InlineData(3L << 40, 0, "3 TiB", "0 B")]
    public void Needed_and_free_space_are_printed_with_enough_digits_to_differ(
        long needed, long there, string neededInWords, string thereInWords) =>
        Assert.Equal((neededInWords, thereInWords), SweepEstimate.InWords(needed, there));

    [Fact]
    public void A_disk_that_is_too_small_is_refused_with_the_size_needed()
    {
        using var folder = new TemporaryFolder();
        var config = SmallSweep.Config(1);
        var estimate = SweepEstimate.OfSize(
            config, FolderAudit.OfNothing(new PartPlan(config.Count, config.RowsEvery)), SmallSweep.Options(1, config));
        estimate.RequireRoom(folder.Path);
        var refusal = Assert.Throws<ResultsFolderException>(() => (estimate with { Bytes = 1L << 62 }).RequireRoom(folder.Path));
        MessageAssert.Names(refusal.Message, " 4096 PiB", "disk");
        Assert.Equal(FolderProblem.NoRoom, refusal.Problem);
    }

    [Theory]
    [InlineData("bursty")]
    public void The_size_estimate_is_well_below_the_threshold_for_ample_space(string name)
    {
        var config = ConfigReader.Load(ShippedConfigs.PathOf(name));
        var audit = FolderAudit.OfNothing(new PartPlan(config.Count, config.RowsEvery));
        Assert.InRange(
            SweepEstimate.OfSize(config, audit, SmallSweep.Options(1, config)).Bytes, 1, SweepEstimate.AmpleBytes(config, audit) / 2);
    }

    /// <summary>2,048 scenarios of the largest budget would take an hour or so.</summary>
    [Fact]
    public void The_size_estimate_uses_few_scenarios_when_trials_are_long()
    {
        var config = SmallSweep.LongTrials(100_000);
        var options = SmallSweep.Options(1, config);
        int trials = 0;
        var estimate = SweepEstimate.OfSize(config, FolderAudit.OfNothing(new PartPlan(config.Count, config.RowsEvery)), options with
        {
            CreateTally = () => new SweepRunnerTests.WatchedTally(options.CreateTally(), () => trials++),
        });
        Assert.InRange(trials, 1, 50);
        Assert.Equal(100_000, estimate.Rows);
        Assert.InRange(estimate.Bytes / estimate.Rows, 1, 10_000);
    }
}
