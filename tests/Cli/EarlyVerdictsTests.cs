using System.Collections.Concurrent;
using WalSweep.Analysis.Checking;

namespace WalSweep.Tests.Cli;

public sealed class EarlyVerdictsTests
{
    private static readonly TimeSpan _often = TimeSpan.FromMilliseconds(1), _patience = TimeSpan.FromMinutes(1);

    [Fact]
    public void Each_verdict_is_said_once()
    {
        ConcurrentQueue<string> known = new(["first"]), said = [];
        using var verdicts = new EarlyVerdicts(said.Enqueue, () => known, _often);
        Assert.True(SpinWait.SpinUntil(() => !said.IsEmpty, _patience));

        known.Enqueue("second");

        Assert.True(SpinWait.SpinUntil(() => said.Count > 1, _patience));
        Assert.Equal(["Found: first", "Found: second"], said);
    }

    [Fact]
    public void The_end_of_the_search_waits_for_a_verdict_that_is_being_said()
    {
        ConcurrentQueue<string> steps = [];
        void SaySlowly(string line)
        {
            steps.Enqueue("begun");
            Thread.Sleep(100 * _often);
            steps.Enqueue("said");
        }

        using (new EarlyVerdicts(SaySlowly, () => ["verdict"], _often))
        {
            Assert.True(SpinWait.SpinUntil(() => !steps.IsEmpty, _patience));
        }

        Assert.Equal(["begun", "said"], steps);
    }

    [Fact]
    public void A_check_knows_the_gravest_flaws_before_its_longest_sequences()
    {
        ProtocolVersion[] versions = [.. ProtocolVersion.Generations, ProtocolVersion.V23];
        var plan = CheckPlan.Of(ConfigReader.ParseChanged(CheckPlan.DefaultConfig, "check", []), versions);
        using var stop = new CancellationTokenSource();
        List<string> early = [];
        SafetyJudge? judge = null;
        judge = new(plan, new() { MaxDegreeOfParallelism = 2, CancellationToken = stop.Token })
        {
            Announce = _ =>
            {
                early.AddRange(CheckText.VerdictsSoFar(judge!.ResultsSoFar()));
                stop.Cancel();
            },
        };

        judge.Run();

        const string Loses = "can lose acknowledged writes.";
        Assert.Equal([$"V1 {Loses}", $"V1.5 {Loses}", $"V2 {Loses}", "V2.3 can be left without a primary."], early);
    }

    [Fact]
    public void A_verdict_under_best_effort_names_its_mode()
    {
        var plan = CheckPlan.Of(ConfigReader.ParseChanged(CheckPlan.DefaultConfig, "check", []), [ProtocolVersion.V2]);
        var judge = new SafetyJudge(plan with { Modes = [Durability.BestEffort], Faults = 1, Random = 0 }, new());
        Assert.Equal(["Under best_effort, V2 can lose acknowledged writes."], CheckText.VerdictsSoFar(judge.Run().Versions));
    }
}
