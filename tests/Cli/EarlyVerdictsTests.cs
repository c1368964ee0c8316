using System.Collections.Concurrent;
using WalSweep.Analysis.Checking;
using WalSweep.Cli;

namespace WalSweep.Tests.Cli;

public sealed class EarlyVerdictsTests
{
    private static readonly TimeSpan _often = TimeSpan.FromMilliseconds(1), _patience = TimeSpan.FromMinutes(1);

    [Fact]
    public void Each_verdict_is_said_once_and_none_after_the_search()
    {
        ConcurrentQueue<string> known = new(["first"]), said = [];
        var verdicts = new EarlyVerdicts(said.Enqueue, () => known, _often);
        Assert.True(SpinWait.SpinUntil(() => !said.IsEmpty, _patience));

        known.Enqueue("second");
        Assert.True(SpinWait.SpinUntil(() => said.Contains("second"), _patience));

        verdicts.Dispose();
        known.Enqueue("late");
        Thread.Sleep(20 * _often);
        Assert.Equal(["first", "second"], said);
    }

    [Fact]
    public void A_check_knows_the_gravest_flaws_before_its_longest_sequences()
    {
        var plan = CheckPlan.Of(ConfigReader.ParseChanged(CheckPlan.DefaultConfig, "check", []));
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
    public void With_several_modes_a_verdict_names_its_own()
    {
        var plan = CheckPlan.Of(ConfigReader.ParseChanged(CheckPlan.DefaultConfig, "check", []), [ProtocolVersion.V2]);
        var judge = new SafetyJudge(plan with { Modes = [Durability.SyncAll, Durability.BestEffort], Faults = 1, Random = 0 }, new());
        Assert.Equal(["Under best_effort, V2 can lose acknowledged writes."], CheckText.VerdictsSoFar(judge.Run().Versions));
    }
}
