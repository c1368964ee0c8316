namespace WalSweep.Tests.Engine.ExactAnswers;

/// <summary>When history is lost midway, and how long a rebuild lasts.</summary>
public class LossAndRebuildTests(ITestOutputHelper output)
{
    private const int _seed = 161803;
    private const int _points = 24;

    private static int Trials => TestSample.IsLong ? 200_000 : 10_000;

    /// <summary>
    /// During a burst of random length, the head outruns the replay by w2 − c. History is lost exactly when the lag exceeds R before
    /// the burst ends.
    /// </summary>
    [Fact]
    public void Unpinned_history_is_lost_as_often_as_a_burst_pushes_the_lag_past_the_window()
    {
        const double delayS = 0.001;
        var random = new Random(_seed);
        var scores = new StandardScores(output, _seed);
        for (var point = 0; point < _points; point++)
        {
            var p = Clusters.Draw(random, point).WithReplay(random);
            var cut = new OutageMath(p, 1, 2 + (random.NextDouble() * 20));
            var fasterPerS = cut.C * (1.1 + random.NextDouble());
            var retained = Math.Floor(cut.LagAtHandshake * (1.2 + random.NextDouble()));
            cut = cut with { P = p with { RetentionBytes = retained * p.EntryBytes } };
            var leftS = (retained - cut.LagAtHandshake + ((cut.C - cut.W) * delayS)) / (fasterPerS - cut.C);
            var law = ExactDistribution.Weibull(leftS * (0.5 + random.NextDouble()), 0.8 + random.NextDouble());
            var state = new TrialState();
            var lost = 0;
            for (var trial = 0; trial < Trials; trial++)
            {
                var fromS = cut.HandshakeS + delayS;
                Fault[] timeline =
                [
                    .. cut.Timeline,
                    new(fromS, FaultKind.WriteRate, 0, fasterPerS),
                    new(fromS + law.Draw(random), FaultKind.WriteRate, 0, cut.W),
                ];
                lost += cut.Run(ProtocolVersion.V15, timeline, ref state).Reason == Cause.HistoryLostMidway ? 1 : 0;
            }

            scores.AddShare(law.Name, lost, Trials, 1 - law.Cdf(leftS));
        }

        scores.Conclude(_points);
    }

    /// <summary>
    /// The copy takes S/b. Replaying the writes made meanwhile takes (L + w·S/b)/(c − w), less one barrier in a chase; V2 replays them
    /// in rounds. Pinned WAL peaks at L + w·S/b. The volume size is random. Half of the points check the mean duration, and the other
    /// half the share of peaks below a bound.
    /// </summary>
    [Fact]
    public void Rebuild_time_and_peak_WAL_match_the_formulas_for_random_volume_sizes()
    {
        var random = new Random(_seed + 1);
        var scores = new StandardScores(output, _seed + 1);
        for (var point = 0; point < _points; point++)
        {
            var version = ProtocolVersion.Generations[point % 3];
            var windowBytes = 4096.0 * (16 + random.Next(240));
            var p = Clusters.Draw(random, point / 3).WithReplay(random) with
            {
                CheckpointWindowBytes = windowBytes,
                SnapshotLagBytes = Math.Floor(windowBytes * random.NextDouble() / 4096) * 4096,
                RetentionBytes = 4096,
                RebuildTail = RebuildTail.Held,
            };
            var law = ExactDistribution.Any(random, 1e9, 2e10);
            var bound = law.Quantile(0.2 + (0.6 * random.NextDouble()));
            double TailOf(double volume) => (p.SnapshotLagBytes / p.EntryBytes) + (p.WriteRatePerS * volume / p.RebuildRateBytesPerS);
            var (sumS, below) = (0.0, 0);
            for (var trial = 0; trial < Trials; trial++)
            {
                var outcome = new OutageMath(p with { VolumeBytes = law.Draw(random) }, 1, 20).Run(version);
                Assert.Equal(RecoveryPath.Rebuild, outcome.Path);
                sumS += outcome.RebuildTimeS;
                below += outcome.WalPeakBytes / p.EntryBytes <= Math.Max(TailOf(bound), 1) ? 1 : 0;
            }

            if (point / 6 % 2 == 0)
            {
                var any = new OutageMath(p, 1, 20);
                double DurationS(double volume) => (volume / p.RebuildRateBytesPerS) + (version == ProtocolVersion.V2
                    ? any.RoundsTimeS(TailOf(volume))
                    : (Math.Max(0, TailOf(volume) - any.Barrier) / (any.C - any.W)) + any.RoundTripS);
                var mean = law.Mean(DurationS);
                scores.AddSum($"{version}, duration, {law.Name}", sumS, Trials, mean, law.Variance(DurationS, mean));
            }
            else
            {
                scores.AddShare($"{version}, peak, {law.Name}", below, Trials, law.Cdf(bound));
            }
        }

        scores.Conclude(_points);
    }
}
