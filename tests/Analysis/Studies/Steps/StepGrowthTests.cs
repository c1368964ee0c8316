namespace WalSweep.Tests.Analysis.Studies;

/// <summary>The steps of a long sweep. They need only its count, so the sweep itself does not run.</summary>
public sealed class StepGrowthTests
{
    private const int _sampled = 32_768;

    private static readonly SweepConfig _night = ConfigReader.Load(Golden.PathOf("configs/boundaries.json"))
        .With([ProtocolVersion.V15, ProtocolVersion.V2]).EndingAt(100L * _sampled);

    [Fact]
    [Heavy]
    public void The_steps_the_picture_of_a_loss_and_the_safety_test_count_the_same_losses()
    {
        var test = new Lab(default).Get(new SafetyTestStudy(_night))!;
        var tested = test.CountsOf(ProtocolVersion.V15, _night.Durability.Modes.Except([Durability.BestEffort]));
        var step = new Lab(default).ResultOf(ProtocolVersion.V15, First.WithFailingPrimary());

        Assert.Equal(_sampled, step.Scenarios);
        Assert.NotEqual(0, tested[Measure.Lost].Count);
        Assert.Equal(Total.OfShare(tested[Measure.Lost].Count, tested.Scenarios), step.TotalOf(Measure.Lost));
        var overAllTrials = Measure.Time("stalled", "stalled", TrialValues.WithoutWritesS) with { IsOfFailovers = true };
        var ofAll = new Lab(default).Get(new Experiment(ProtocolVersion.V15, First.WithFailingPrimary(), [overAllTrials]));
        Assert.Equal(tested[Measure.MeanStall].Estimate.Value, ofAll[overAllTrials], tolerance: 1e-3);

        var failovers = First.WithFailingPrimary();
        var loss = CommonLoss.Find(failovers, ProtocolVersion.V15, _night.Protocols, _night.Durability.Modes, new(default));
        Assert.Equal(tested[Measure.Lost].Count, loss!.Counts!.Losses);
    }

    [Fact]
    public void A_grown_sample_does_not_depend_on_the_threads()
    {
        var onOne = InParallel.Within(threads: 1, () => new Lab(default).ResultOf(ProtocolVersion.V2, First));
        var onAll = new Lab(default).ResultOf(ProtocolVersion.V2, First);

        Assert.Equal(_sampled, onAll.Scenarios);
        Assert.Equal(Measure.OfReport.Select(onOne.TotalOf), Measure.OfReport.Select(onAll.TotalOf));
    }

    /// <summary>Primaries fail in this sweep, so it has no safety test that could grow.</summary>
    [Fact]
    public void The_plan_includes_the_time_for_the_steps()
    {
        var failover = ConfigReader.Load(Golden.PathOf("configs/failover.json"));
        double PlannedS(long count) => SweepReport.EstimateS(failover.EndingAt(count), trialsPerS: 100_000, threads: 2);
        Assert.InRange(PlannedS(14_000_000) - PlannedS(1_000_000), 25, 100);
    }

    private static ScenarioSet First => new Lab(default).Get(new SampleStudy(_night));
}
