using WalSweep.Analysis.Checking;
using WalSweep.Tests.Engine.Naive;

namespace WalSweep.Tests.Analysis.Checking;

/// <summary>Replays an example of <c>check</c> from its file, and in the second simulator.</summary>
internal static class Replayed
{
    /// <summary>The times are not on the second simulator's grid, so it rounds them, and its counts may be a few entries off.</summary>
    public static void AssertBreaksItsPromise(Counterexample found)
    {
        var compared = ScenarioComparison.Run(ScenarioReader.Parse(found.ToJson(), "found.json")).Results
            .Single(result => result.Version.Name == found.Version.Name);
        Assert.NotEmpty(compared.Expected);
        Assert.Empty(compared.Failed);
        Assert.True(compared.Row.HadTwoPrimaries || found.Promise != Promise.TwoPrimaries);

        // The second simulator visits every tick, so a trial that is stuck ends soon after the repairs.
        var (p, timeline, version) = (found.Space.Parameters, found.Timeline, found.Space.Version);
        var whole = Simulation.Run(version, new Scenario(in p, timeline));
        p.HorizonS = Math.Ceiling(whole.Ended is Ending.Completed or Ending.Failed ? whole.EndS : timeline[^1].TimeS) + 100;
        var engine = Simulation.Run(version, new Scenario(in p, timeline));

        // A tick that divides a second keeps the order of a fault and a timer at the same round time.
        var tickS = RoundNumber.AtMost(Math.Min(p.LatencyS / 2, p.FsyncS));
        var second = NaiveSimulator.Run(in p, timeline, version, new Grid(tickS, rounds: true));
        var naive = second.Outcome!.Value;
        Assert.Equal(
            (whole.Ended, compared.Row[RowColumns.LostEntries] > 0, whole.LeakedEntries > 0, compared.Row.HadTwoPrimaries),
            (naive.Ended, naive.LostEntries > 0 || second.LostPayloads, naive.LeakedEntries > 0, second.HadTwoPrimaries));
        Assert.Equal((engine.Promotions, engine.Rebuilds), (naive.Promotions, naive.Rebuilds));
        var tolerance = 2 * Math.Max(1, tickS * p.WriteRatePerS);
        Assert.Equal(engine.LostEntries, naive.LostEntries, tolerance);
        Assert.Equal(engine.LeakedEntries, naive.LeakedEntries, tolerance);
    }
}
