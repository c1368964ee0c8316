using System.Diagnostics;
using WalSweep.Analysis.Checking;
using WalSweep.Sweep.Config;
using WalSweep.Tests.Engine.Sequences;

namespace WalSweep.Benchmarks.Engine;

/// <summary>Times the search of <c>walsweep check</c> beside plain enumeration, on one thread and in turns.</summary>
internal static class SearchSpeed
{
    /// <summary>The argument that starts it.</summary>
    public const string Verb = "check";

    /// <summary>Prints a row for each version of the usual check, over all its clusters.</summary>
    public static int Run()
    {
        var plan = CheckPlan.Of(ConfigReader.ParseChanged(CheckPlan.DefaultConfig, Verb, []));
        Console.WriteLine("| version | sequences | plain, a second | search, a second | ratio |\n|---|--:|--:|--:|--:|");
        foreach (var version in plan.Versions)
        {
            List<SequenceSpace> spaces = [.. plan.Clusters.Select(cluster => plan.SpaceOf(version, plan.Modes[0], cluster))];

            // A short search first, so that both are compiled.
            spaces.ForEach(space => Time(space, faults: 3));
            var times = spaces.ConvertAll(space => Time(space, plan.Faults));
            var (all, plainS, searchS) = (times.Sum(one => one.Sequences), times.Sum(one => one.PlainS), times.Sum(one => one.SearchS));
            Console.WriteLine(FormattableString.Invariant(
                $"| {version.Label} | {all:N0} | {all / plainS:N0} | {all / searchS:N0} | {plainS / searchS:F1} |"));
        }

        return 0;
    }

    private static (long Sequences, double PlainS, double SearchS) Time(SequenceSpace space, int faults)
    {
        var clock = Stopwatch.StartNew();
        var plain = new PlainEnumeration(space).Run(faults).Counts;
        var plainS = clock.Elapsed.TotalSeconds;
        var job = new SequenceJob(space, 0, [], faults, Promises.All);
        new SequenceSearch(new(sizeBits: 18), default).Run(job);
        return job.Counts.Sequences == plain.Sequences
            ? (plain.Sequences, plainS, clock.Elapsed.TotalSeconds - plainS)
            : throw new InvalidOperationException("the search and plain enumeration tried different sequences");
    }
}
