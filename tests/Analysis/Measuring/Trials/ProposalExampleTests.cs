namespace WalSweep.Tests.Analysis.Trials;

public sealed class ProposalExampleTests
{
    [Fact]
    public void Each_timeline_ends_as_its_scenario_does_in_the_sweep()
    {
        var config = ConfigReader.Load(Golden.PathOf("configs/boundaries.json")).EndingAt(20_000);
        var examples = ProposalExample.Find(config, [.. ProtocolVersion.Generations], default);
        Assert.Equal(Enum.GetValues<ExampleKind>(), examples.Select(example => example.Kind));
        Assert.All(examples, example => Assert.All(example.Courses, course =>
        {
            var row = new VersionTrials(config, course.Version, default).Run(example.Scenario).Result;
            Assert.Equal((row.Ended, row.Rebuilds), (course.Outcome.Ended, course.Segments.Count(one => one.Phase == Phase.Copying)));
            Assert.Equal(row.RecoveryS, example.Kind == ExampleKind.Outrun ? double.NaN : course.EndS, precision: 6);
        }));
    }
}
