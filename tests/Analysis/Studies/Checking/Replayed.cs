using WalSweep.Analysis.Checking;
using WalSweep.Tests.Engine.Naive;

namespace WalSweep.Tests.Analysis.Checking;

/// <summary>Replays an example of <c>check</c> from its file, and in the second simulator.</summary>
internal static class Replayed
{
    private const double _mostTicks = 3e6, _mostEntries = 1e6;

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

        // A tick that divides a second keeps the order of a fault and a timer at the same round time.
        var tickS = RoundNumber.AtMost(Math.Min(p.LatencyS / 2, p.FsyncS));

        // On a random cluster, the recoveries after the harm can take hours. The second simulator cannot afford those.
        var affordableS = Math.Ceiling(Math.Min(_mostTicks * tickS, _mostEntries / p.WriteRatePerS));
        var isCutShort = found.IsRandom && p.HorizonS > affordableS;
        p.HorizonS = isCutShort ? affordableS : p.HorizonS;
        var end = new TrialState();
        var engine = Simulation.Run(version, new Scenario(in p, timeline), ref end);
        var second = NaiveSimulator.Run(in p, timeline, version, new Grid(tickS, rounds: true));
        var (naive, broken) = (second.Outcome!.Value, Promises.BrokenIn(in end));
        Assert.Equal(isCutShort ? engine.Ended : whole.Ended, naive.Ended);
        Assert.True(Promises.Has(broken | ~Promises.OfData, found.Promise), $"no harm within {p.HorizonS} s: {found.Text()}");
        Assert.Equal(
            (Promises.Has(broken, Promise.Lost), engine.LeakedEntries > 0, end.HadTwoPrimaries),
            (naive.LostEntries > 0 || second.LostPayloads, naive.LeakedEntries > 0, second.HadTwoPrimaries));
        Assert.Equal((engine.Promotions, engine.Rebuilds), (naive.Promotions, naive.Rebuilds));
        var tolerance = 2 * Math.Max(1, tickS * p.WriteRatePerS);
        Assert.Equal(engine.LostEntries, naive.LostEntries, tolerance);
        Assert.Equal(engine.LeakedEntries, naive.LeakedEntries, tolerance);
    }
}
