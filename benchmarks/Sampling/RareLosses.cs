using System.Diagnostics;
using MathNet.Numerics.Statistics;
using WalSweep.Analysis.Measures;
using WalSweep.Questions.Fleet;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;
using WalSweep.Tests.Questions.Chains;

namespace WalSweep.Benchmarks.Sampling;

/// <summary>
/// The time until V1.5's losses in <c>my-fleet</c> are known to 20 %, with 95 % confidence: from chains, and from years in which incidents
/// overlap by chance. Both run in turns on one thread, and without a limit on the link, which plain years cannot have.
/// </summary>
internal static class RareLosses
{
    /// <summary>The argument that starts it.</summary>
    public const string Verb = "losses";

    private const double _wantedError = 0.2, _errorsIn95 = 1.96;
    private const int _turns = 20, _firstSeed = 1_001, _timedYears = 300;

    public static int Run()
    {
        var turns = Enumerable.Range(_firstSeed - 1, _turns + 1).Select(Turn).ToList()[1..];
        var perYear = turns.Average(turn => turn.PerYear);
        var error = _errorsIn95 * turns.Select(turn => turn.PerYear).StandardDeviation() / perYear;

        // An answer that is more precise than it has to be gets no credit for that.
        var chainsS = turns.Select(turn => turn.ChainsS).Median() * Math.Max(1, Math.Pow(error / _wantedError, 2));
        var years = Math.Pow(_errorsIn95 / _wantedError, 2) / perYear;
        var plainS = years * turns.Select(turn => turn.FleetYearS).Median();
        Console.WriteLine("| losses a year | chains: error | time | plain: years of the fleet | time | share of the time |");
        Console.WriteLine("|--:|--:|--:|--:|--:|--:|");
        Console.WriteLine(FormattableString.Invariant(
            $"| {perYear:G2} | {100 * error:F0} % | {chainsS:F2} s | {years:N0} | {plainS:N0} s | 1/{plainS / chainsS:N0} |"));
        return 0;
    }

    /// <summary>The chains' time is that of the whole year, with its single incidents and its nodes.</summary>
    private static (double PerYear, double ChainsS, double FleetYearS) Turn(int seed)
    {
        ConfigChange[] changes = [new("--set", "bandwidth", "none"), new("--set", "seed", FormattableString.Invariant($"{seed}"))];
        var fleet = FleetReader.Load(Path.Combine(Repository.Root, "configs", "my-fleet.json"), changes);
        var clock = Stopwatch.StartNew();
        var simulator = new YearSimulator(ProtocolVersion.V15, new(CancellationToken.None));
        var year = InParallel.Within(1, () => simulator.Precisely(FleetPlan.Of(fleet)));
        var chainsS = clock.Elapsed.TotalSeconds;
        var fleetYearS = 0.0;
        foreach (var volumes in fleet.Classes)
        {
            var plain = new PlainYears(fleet, volumes, ProtocolVersion.V15, seed);
            clock.Restart();
            for (var count = 0; count < _timedYears; count++)
            {
                plain.Simulate();
            }

            fleetYearS += volumes.Volumes * clock.Elapsed.TotalSeconds / _timedYears;
        }

        return (year.Sum(Measure.Lost), chainsS, fleetYearS);
    }
}
