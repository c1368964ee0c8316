namespace WalSweep.Tests.Engine.ExactAnswers;

/// <summary>How many acknowledged writes are lost when the primary crashes and a replica is promoted.</summary>
public class FailoverLossTests(ITestOutputHelper output)
{
    private const int _seed = 602214;
    private const int _points = 24;

    private static int Trials => TestSample.IsLong ? 200_000 : 10_000;

    /// <summary>
    /// Under best_effort a write is acknowledged after the primary's fsync, but reaches the replica after the latency. The loss is d =
    /// w·max(0, latency − fsync) on average, and ⌊d⌋ or ⌊d⌋ + 1 in one trial. The latency is random, and sometimes shorter than fsync.
    /// </summary>
    [Fact]
    public void Best_effort_loses_the_acknowledged_writes_that_were_still_in_flight()
    {
        var random = new Random(_seed);
        var scores = new StandardScores(output, _seed);
        for (var point = 0; point < _points; point++)
        {
            var version = ProtocolVersion.Generations[point % 3];
            var law = ExactDistribution.Any(random, 0.001, 0.01);
            var p = Clusters.Draw(random, point: 0) with { FsyncS = law.Quantile(0.1 + (0.5 * random.NextDouble())), BarrierTimeoutS = 5 };
            double LossOf(double latencyS) => p.WriteRatePerS * Math.Max(0, latencyS - p.FsyncS);
            var state = new TrialState();
            var (sum, promotions) = (0.0, 0);
            for (var trial = 0; trial < Trials; trial++)
            {
                p.LatencyS = law.Draw(random);
                var outcome = Simulation.Run(version, new Scenario(in p, CrashAfter([], random)), ref state);
                sum += outcome.LostEntries;
                promotions += outcome.Promotions;
            }

            Assert.Equal(Trials, promotions);
            var mean = law.Mean(LossOf);
            var square =
                law.Mean(latencyS => (LossOf(latencyS) * LossOf(latencyS)) + (LossOf(latencyS) % 1 * (1 - (LossOf(latencyS) % 1))));
            scores.AddSum($"{version}, {law.Name}", sum, Trials, mean, square - (mean * mean));
        }

        scores.Conclude(_points);
    }

    /// <summary>Two of three nodes survive, and one is often behind. V1.5 and V2 must promote the other.</summary>
    [Fact]
    public void Nothing_is_lost_while_a_quorum_survives()
    {
        output.WriteLine($"seed {_seed + 1}");
        var random = new Random(_seed + 1);
        var state = new TrialState();
        var reports = new ReportLog();
        for (var trial = 0; trial < 4 * Trials; trial++)
        {
            var version = trial % 2 == 0 ? ProtocolVersion.V15 : ProtocolVersion.V2;
            var p = Clusters.Draw(random, point: 1).WithReplay(random);
            var cutAtS = 5 + (random.NextDouble() * 5);
            Fault[] cut = [new(cutAtS, FaultKind.LinkDown, 1 + random.Next(2)), new(cutAtS + (random.NextDouble() * 5), FaultKind.LinkUp)];
            cut[1] = cut[1] with { Node = cut[0].Node };
            var outcome = reports.Run(version, new Scenario(in p, CrashAfter(cut, random)), ref state);
            Assert.True(
                outcome is { Promotions: 1, LostEntries: 0, LeakedEntries: 0 },
                $"seed {_seed + 1}, trial {trial}, {version}: {outcome.LostEntries} entries lost, {outcome.LeakedEntries} leaked, "
                    + $"{outcome.Promotions} promotions");
        }

        output.WriteLine($"at {reports.Uneven} of {4 * Trials} promotions one replica had less than the other");
        Assert.True(reports.Uneven > Trials, $"{reports.Uneven} promotions that had a choice");
    }

    /// <summary>The primary crashes at a random time between 10 s and 11 s, and returns long after it was replaced.</summary>
    private static Fault[] CrashAfter(ReadOnlySpan<Fault> before, Random random)
    {
        Fault[] timeline = [.. before, new(10 + random.NextDouble(), FaultKind.Crash), new(60, FaultKind.RestartSameAddress)];
        Array.Sort(timeline, (one, other) => one.TimeS.CompareTo(other.TimeS));
        return timeline;
    }

    /// <summary>Counts the promotions in which the candidates report different durable LSNs.</summary>
    private sealed class ReportLog : TrialWatcher
    {
        public int Uneven { get; private set; }

        protected override void OnPromotion(in TrialState state, ReadOnlySpan<CandidateReport> reports, in PromotionView view,
            int chosen) => Uneven += reports[0].DurableLsn == reports[^1].DurableLsn ? 0 : 1;
    }
}
