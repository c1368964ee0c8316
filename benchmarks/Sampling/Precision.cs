using System.Diagnostics;
using MathNet.Numerics.Statistics;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Benchmarks.Sampling;

/// <summary>
/// The time until V2's share without a rebuild is known to 0.1 points, as a standard deviation over seeds, under each sampling. Both run
/// in turns on one thread.
/// </summary>
internal static class Precision
{
    /// <summary>The argument that starts it.</summary>
    public const string Verb = "precision";

    private const double _wantedError = 0.001;

    private const int _seeds = 200, _firstSeed = 1_001, _leastScenarios = 512, _turns = 15, _timedScenarios = 1 << 15;

    /// <summary>The error of a report's table is compared with that of so many random scenarios.</summary>
    private const int _randomInTable = 200_000;

    public static int Run()
    {
        Console.WriteLine("| config | random: scenarios | time | sobol: scenarios | time | share of the time | error of the table |");
        Console.WriteLine("|---|--:|--:|--:|--:|--:|--:|");
        foreach (var name in new[] { "regions", "boundaries", "failover" })
        {
            var config = ConfigReader.Load(Path.Combine(Repository.Root, "configs", $"{name}.json"));
            var (share, errors) = ErrorsOfSobol(config);

            // Independent draws need no experiment: their variance is the binomial one.
            var ofRandom = share * (1 - share) / (_wantedError * _wantedError);
            var ofSobol = ScenariosFor(errors);
            var (randomS, sobolS) = SecondsPerScenario(config);
            var (randomMs, sobolMs) = (1000 * ofRandom * randomS, 1000 * ofSobol * sobolS);
            var (before, now) = (100 * Math.Sqrt(share * (1 - share) / _randomInTable), 100 * errors[ReportSample.Usual]);
            var times = FormattableString.Invariant($"{ofRandom:N0} | {randomMs:F0} ms | {ofSobol:N0} | {sobolMs:F1} ms");
            var gain = FormattableString.Invariant($"1/{randomMs / sobolMs:F1} | {before:F2} → {now:F2} points");
            Console.WriteLine($"| `{name}` | {times} | {gain} |");
        }

        return 0;
    }

    /// <summary>Doubles the scenarios of every seed until the error is small enough. It returns the error at each size.</summary>
    private static (double Share, SortedList<int, double> Errors) ErrorsOfSobol(SweepConfig config)
    {
        var (rebuilds, errors, done) = (new double[_seeds], new SortedList<int, double>(), 0);
        for (var scenarios = _leastScenarios; done < ReportSample.Usual || errors[done] > _wantedError; scenarios *= 2)
        {
            Parallel.For(0, _seeds, seed => rebuilds[seed] += Rebuilds(config, Sampler.Sobol, _firstSeed + seed, done, scenarios - done));
            errors[scenarios] = rebuilds.StandardDeviation() / scenarios;
            done = scenarios;
        }

        return (rebuilds.Average() / done, errors);
    }

    /// <summary>The error is a power of the size between the last size that is too small, and the next.</summary>
    private static double ScenariosFor(SortedList<int, double> errors)
    {
        var (small, error) = errors.Last(one => one.Value > _wantedError);
        var doublings = Math.Log(error / _wantedError) / Math.Log(error / errors[2 * small]);
        return small * Math.Pow(2, doublings);
    }

    private static (double Random, double Sobol) SecondsPerScenario(SweepConfig config)
    {
        double Time(Sampler sampler, int seed)
        {
            var clock = Stopwatch.StartNew();
            Rebuilds(config, sampler, seed, first: 0, _timedScenarios);
            return clock.Elapsed.TotalSeconds / _timedScenarios;
        }

        var turns = Enumerable.Range(1, _turns).Select(seed => (Random: Time(Sampler.Random, seed), Sobol: Time(Sampler.Sobol, seed)));
        return turns.OrderBy(turn => turn.Sobol / turn.Random).ElementAt(_turns / 2);
    }

    private static long Rebuilds(SweepConfig config, Sampler sampler, int seed, int first, int scenarios)
    {
        var source = new ScenarioSource(config.Specs, config.Durability, (ulong)seed, sampler);
        var tally = new Tally([Measure.NoRebuild], trials: scenarios);
        foreach (var block in SimulatedBlock.Of(new VersionTrials(source, ProtocolVersion.V2, default).FinishRange(first, scenarios)))
        {
            tally.Add(block);
        }

        return tally[Measure.NoRebuild].TotalOf().Count;
    }
}
