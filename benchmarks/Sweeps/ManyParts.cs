using System.Diagnostics;
using System.Globalization;
using WalSweep.Analysis.Counting;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Rows;
using WalSweep.Sweep.Running;

namespace WalSweep.Benchmarks.Sweeps;

/// <summary>
/// Makes a results folder with as many parts as one of 10^11 scenarios, to see how long <c>status</c>, <c>report</c> and a new
/// shard take there. The parts have few scenarios. To have the counts of full parts added up too, a smaller folder is enough.
/// </summary>
internal static class ManyParts
{
    /// <summary>The argument that starts it.</summary>
    public const string Verb = "many-parts";

    /// <summary>Large sweeps stretch this to <see cref="PartPlan.LargestStretch"/> scenarios a part.</summary>
    private const int _scenariosPerFullPart = 1;

    /// <summary>Makes the folder, and adds up its counts.</summary>
    /// <param name="root">The folder.</param>
    /// <param name="parts">How many parts.</param>
    /// <param name="configFile">The config.</param>
    /// <param name="isFull">
    /// Whether each part has the counts of a full one. A report refuses them, because they are of more scenarios than the folder has.
    /// </param>
    public static int Run(string root, int parts, string configFile, bool isFull)
    {
        var config = ConfigReader.LoadChanged(
            configFile,
            [
                new ConfigChange("many-parts", "count",
                    (parts * (long)_scenariosPerFullPart * PartPlan.LargestStretch).ToString(CultureInfo.InvariantCulture)),
            ]);
        var options =
            new RunOptions { Origin = configFile, Threads = Environment.ProcessorCount, CreateTally = () => new SweepTally(config) };
        byte[] counts = isFull ? CountsOfAFullPart(config, options) : [];
        var clock = Stopwatch.StartNew();
        using var folder = SweepFolder.OpenUnchanged(root, config, _scenariosPerFullPart);
        var runner =
            new SweepRunner(folder, isFull ? options with { CreateTally = () => new FullTally(new SweepTally(config), counts) } : options);
        var record = runner.Run(runner.Audit(), new Silence(), CancellationToken.None);
        Console.WriteLine(FormattableString.Invariant($"{record.Parts} parts made in {clock.Elapsed.TotalSeconds:F0} s"));
        clock.Restart();
        var counted = new ReceiptCounts(config, folder.Layout);
        runner.Audit(counted.Add);
        Console.WriteLine(FormattableString.Invariant(
            $"added up in {clock.Elapsed.TotalSeconds:F0} s, with at most {HostFacts.PeakResidentBytes() >> 20} MiB of memory"));
        return 0;
    }

    private static byte[] CountsOfAFullPart(SweepConfig config, RunOptions options)
    {
        var simulator = new PartSimulator(new SweepJob(config, options, PartPlan.ScenariosPerFullPart));
        simulator.TryWrite(
            new Part(0, 0, PartPlan.ScenariosPerFullPart * PartPlan.LargestStretch), Stream.Null, CancellationToken.None, out var content);
        return content.Tally;
    }

    /// <summary>Counts nothing, and saves what was counted elsewhere.</summary>
    private sealed class FullTally(SweepTally sum, byte[] counts) : ITally
    {
        private bool _isSum;

        public string Format => sum.Format;

        public void Clear()
        {
            sum.Clear();
            _isSum = false;
        }

        public void Add(in SimulatedScenarios scenarios)
        {
        }

        public byte[] Save() => _isSum ? sum.Save() : counts;

        public void AddSaved(byte[] saved)
        {
            _isSum = true;
            sum.AddSaved(saved);
        }
    }

    private sealed class Silence : IProgressSink
    {
        public TimeSpan Interval => TimeSpan.FromSeconds(1);

        public void Report(in RunProgress progress)
        {
        }
    }
}
