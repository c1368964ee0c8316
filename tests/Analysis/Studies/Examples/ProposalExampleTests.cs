namespace WalSweep.Tests.Analysis.Studies;

public sealed class ProposalExampleTests
{
    [Fact]
    public void The_examples_end_as_the_proposal_says_and_as_their_scenarios_do_in_a_sweep()
    {
        var path = Golden.PathOf("configs/boundaries.json");
        var config = ConfigReader.Load(path).EndingAt(20_000);
        var unnoticed = ConfigReader.LoadChanged(path, [new("--set", "parameters.restart_notice", "2min")]);
        var examples = ProposalExample.Find(config, [.. ProtocolVersion.Generations], ProtocolVersion.V2Recommended, new(default));
        Assert.Equal(Enum.GetValues<ExampleKind>(), examples.Select(example => example.Kind));
        Assert.All(examples, example => Assert.All(example.Courses, course =>
        {
            var sweep = example.Kind == ExampleKind.NewAddress && !course.IsNoticed ? unnoticed : config;
            var row = new VersionTrials(sweep, course.Version, default).Run(example.Scenario).Result;
            Assert.Equal((row.Ended, row.Rebuilds), (course.Outcome.Ended, course.Segments.Count(one => one.Stage == Stage.Copying)));
            Assert.Equal(row.RecoveryS, course.Recovers ? course.EndS : double.NaN, precision: 6);
        }));
        Assert.Equal([true, false, true, true], examples[1].Courses.Select(course => course.Recovers));
        Assert.Equal(Cause.StaleAddress, examples[1].Under(ProtocolVersion.V15).Outcome.Reason);
        Assert.Equal([false, false, true, true], examples[2].Courses.Select(course => course.Recovers));
        Assert.Equal(RecoveryPath.CatchupThenRebuild, examples[2].Under(ProtocolVersion.V2).Outcome.Path);
    }
}
