using System.Globalization;
using MathNet.Numerics.Statistics;
using WalSweep.Benchmarks.Probe;
using WalSweep.Cli;

namespace WalSweep.Benchmarks.Regression;

/// <summary>The check behind <c>--full</c>: installs the command of both revisions and runs them in turn.</summary>
/// <remarks>
/// A stored figure would not do: two runs of one build on a shared machine differ by more than the changes looked for. Nor would
/// one process a revision: each has its code and its data at other addresses, and so runs at a slightly different speed.
/// </remarks>
internal static class FullCheck
{
    public const int DefaultPairs = 10;
    public const double DefaultTolerance = 0.01;

    /// <summary>Scenarios of the short run, which shows what starting costs.</summary>
    public const long ShortRunScenarios = 200_000;

    /// <summary>More than any machine makes while a mix is measured.</summary>
    private const long _endlessScenarios = 200_000_000;

    private const int _rounds = 40;
    private static readonly string[] _mixes = SweepProbe.IsSupported ? ["ablations", "extremes"] : [];

    /// <summary>Runs it.</summary>
    /// <param name="git">The repository.</param>
    /// <param name="workspace">Takes the configs.</param>
    /// <param name="older">The revision to compare with.</param>
    /// <param name="newer">The revision to judge.</param>
    /// <param name="options">How to compare them.</param>
    /// <param name="streams">Takes word of how far it is.</param>
    /// <param name="stop">A request to stop.</param>
    /// <exception cref="UsageException">A revision cannot be built or run.</exception>
    /// <exception cref="OperationCanceledException">It was stopped.</exception>
    public static CheckResult Run(
        Git git, Workspace workspace, Checkout older, Checkout newer, CheckOptions options, Streams streams, CancellationToken stop)
    {
        var pairs = options.Pairs ?? DefaultPairs;
        var config = ConfigCopy.Write(git, ConfigCopy.FixedSweep, workspace["sweep.json"], options.Scenarios);
        var shortRun = ConfigCopy.Write(git, "configs/ablations.json", workspace["short.json"], ShortRunScenarios);
        var mixes = _mixes.ToDictionary(
            mix => mix, mix => ConfigCopy.Write(git, $"configs/{mix}.json", workspace[$"{mix}.json"], _endlessScenarios));

        streams.Say($"installing old: {older}");
        var oldRuns = new Runs(new SubjectBuilder(git, older, stop).Install());
        streams.Say($"installing new: {newer}");
        var newRuns = new Runs(new SubjectBuilder(git, newer, stop).Install());

        // Each pair measures both revisions one right after the other, and every other pair in reverse order. So what drifts
        // slowly, such as load or temperature, meets both alike.
        for (var pair = 0; pair < pairs; pair++)
        {
            streams.Say(string.Create(CultureInfo.InvariantCulture, $"pair {pair + 1} of {pairs}"));
            List<Runs> order = pair % 2 == 0 ? [oldRuns, newRuns] : [newRuns, oldRuns];
            order.ForEach(runs => runs.Readings.AddRange(runs.Subject.MeasureEngine(config)));
            order.ForEach(runs => runs.AddSweep(config));
            order.ForEach(runs => runs.Readings.AddRange(runs.Subject.MeasureShortRun(shortRun)));
            foreach (var (mix, path) in mixes)
            {
                MeasureMix(mix, path, oldRuns, newRuns);
            }
        }

        var comparisons = oldRuns.ByName.Zip(newRuns.ByName, (olds, news) => Comparison.Of([.. olds], [.. news], options.Tolerance));
        return new CheckResult(options, older, newer, pairs, [.. comparisons], oldRuns.Digests == newRuns.Digests)
        {
            RowsPerS = (oldRuns.RowsPerS.Median(), newRuns.RowsPerS.Median()),
            SecondProcessor = [.. _mixes.Select(mix => (mix, Gain(newRuns.SecondThread[mix]), Gain(newRuns.SecondSweep[mix])))],
        };

        static RatioInterval Gain(List<double> ratios) => PairedRatios.Of(ratios, Comparison.Confidence);
    }

    /// <summary>
    /// Sweeps take turns, forwards and backwards: each revision on one thread and on two, and two separate sweeps of the
    /// newer one at once. Those share nothing, so they show what the machine's second processor can give.
    /// </summary>
    private static void MeasureMix(string mix, string config, Runs older, Runs newer)
    {
        using var oldOnOne = older.Subject.StartSweep(config, threads: 1);
        using var oldOnTwo = older.Subject.StartSweep(config, threads: 2);
        using var newOnOne = newer.Subject.StartSweep(config, threads: 1);
        using var newOnTwo = newer.Subject.StartSweep(config, threads: 2);
        using var another = newer.Subject.StartSweep(config, threads: 1);
        SweepProbe.WarmUp([oldOnOne, oldOnTwo, newOnOne, newOnTwo, another]);
        List<double> separatePerS = [];
        List<Action> turns =
        [
            oldOnOne.TakeTurn, oldOnTwo.TakeTurn, newOnOne.TakeTurn, newOnTwo.TakeTurn,
            () => separatePerS.Add(SweepProbe.TakeTurnTogether(newOnOne, another)),
        ];
        for (var round = 0; round < _rounds; round++)
        {
            turns.ForEach(turn => turn());
            turns.Reverse();
        }

        older.AddMix(mix, oldOnOne, oldOnTwo);
        newer.AddMix(mix, newOnOne, newOnTwo);
        newer.SecondThread[mix].Add(newOnTwo.ScenariosPerS / newOnOne.ScenariosPerS);
        newer.SecondSweep[mix].Add(separatePerS.Average() / newOnOne.ScenariosPerS);
    }

    /// <summary>All that was measured of one revision.</summary>
    private sealed class Runs(Subject subject)
    {
        public Subject Subject => subject;

        public List<Reading> Readings { get; } = [];

        public List<double> RowsPerS { get; } = [];

        public Dictionary<string, List<double>> SecondThread { get; } = _mixes.ToDictionary(mix => mix, _ => new List<double>());

        public Dictionary<string, List<double>> SecondSweep { get; } = _mixes.ToDictionary(mix => mix, _ => new List<double>());

        public string Digests { get; private set; } = "";

        /// <summary>For each thing measured, what was read of it in each pair.</summary>
        public IEnumerable<IEnumerable<Reading>> ByName => Readings.GroupBy(reading => reading.Name);

        public void AddSweep(string config)
        {
            var run = subject.MeasureSweep(config);
            Readings.AddRange(run.Readings);
            RowsPerS.Add(run.RowsPerS);
            Digests = run.Digests;
        }

        public void AddMix(string mix, SweepProbe onOne, SweepProbe onTwo) =>
            Readings.AddRange([.. onOne.Readings($"{mix}, 1 thread"), .. onTwo.Readings($"{mix}, 2 threads")]);
    }
}
