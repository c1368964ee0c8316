using System.Collections.Concurrent;
using System.Diagnostics;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Checking;

/// <summary>
/// Finds out which promises versions keep. <c>check</c>, <c>rules</c> and the report all ask it, each with its own budget. It tries one
/// length after the other, so the first sequence to break a promise is a shortest one. Random sequences and the config's own
/// scenarios follow. Pieces are added up in a fixed order, so the answer does not depend on the threads.
/// </summary>
internal sealed class SafetyJudge(CheckPlan plan, ParallelOptions options)
{
    /// <summary>A search that would take longer is refused.</summary>
    private const double _mostS = 24 * 3600;

    /// <summary>The time for one unit of <see cref="SequenceJob.Work"/> on a usual processor.</summary>
    private const double _workS = 60e-9;

    /// <summary>After a length with this much work, about half a second's, the growth from length to length is known well enough.</summary>
    private const long _workToEstimate = 5_000_000;

    /// <summary>The pieces for each cluster, at least, unless the sequences are too short for that.</summary>
    private const int _pieces = 256;

    private readonly SeenStates _seen = new(sizeBits: Math.Clamp((4 * plan.Faults) + 2, 12, 20));
    private readonly ConcurrentBag<SequenceSearch> _idle = [];
    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly Lock _turn = new();
    private long _tried;
    private double _expected, _nextReportS;

    public IProgressSink? Progress { get; init; }

    /// <summary>Gets the expected seconds, once they are known.</summary>
    public Action<double>? Announce { get; init; }

    /// <summary>After an interruption, returns what the finished lengths found.</summary>
    /// <exception cref="SearchTooLongException">The search would take more than a day.</exception>
    /// <exception cref="OperationCanceledException">It was interrupted before any length was finished.</exception>
    public CheckResult Run()
    {
        VersionSearch[] subjects =
            [.. plan.Modes.SelectMany(mode => plan.Versions.Select(version => new VersionSearch(plan, version, mode)))];
        var (length, before, isInterrupted) = (1, default(Effort), false);
        try
        {
            for (; length <= plan.Faults; length++)
            {
                var effort = Try(length, subjects);
                if (length > 1 && length < plan.Faults && (effort.Work >= _workToEstimate || _expected > 0))
                {
                    Estimate(length, before, effort);
                }

                before = effort;
            }

            new RandomSearch(plan, options, Progress).Run(subjects);
            ShareExamples([.. TryLostDisks(subjects), .. subjects], subjects);
            if (plan.SetbackPlan() is { } setbacks)
            {
                new RandomSearch(setbacks, options, progress: null).Run(subjects);
                ShareExamples([.. subjects], subjects);
            }

            if (plan.Sweep is { } sweep)
            {
                new SweepSearch(plan, sweep, options).Run(subjects);
            }
        }
        catch (OperationCanceledException) when (length > 1)
        {
            // The lengths before this one are complete.
            isInterrupted = true;
        }

        return CheckResult.Of(plan, length - 1, [.. subjects.Select(subject => subject.Result)]) with { IsInterrupted = isInterrupted };
    }

    /// <summary>Every version meets the faults that harm another, so that none looks safer by luck.</summary>
    private static void ShareExamples(List<VersionSearch> finders, VersionSearch[] subjects)
    {
        var examples = finders.SelectMany(finder => finder.Result.Shortest.Concat(finder.Result.ShortestWithoutLostDisk))
            .OfType<Counterexample>().ToList();
        foreach (var example in examples.OrderBy(one => one.Steps.Length))
        {
            Array.ForEach(subjects, subject => subject.Repeat(example));
        }
    }

    /// <summary>A further search for each version that has lost no write yet.</summary>
    private List<VersionSearch> TryLostDisks(VersionSearch[] subjects)
    {
        if (plan.LostDiskPlan() is not { } narrow)
        {
            return [];
        }

        var searches = subjects.Where(one => Promises.Has(one.Wanted, Promise.Lost))
            .Select(one => new VersionSearch(narrow, one.Result.Version, one.Result.Mode)).ToList();
        new RandomSearch(narrow, options, progress: null).Run(searches);
        return searches;
    }

    private Effort Try(int length, VersionSearch[] subjects)
    {
        List<(VersionSearch VersionSearch, int Cluster, SequenceJob Job)> pieces = [];
        var search = Take();
        foreach (var (number, subject) in subjects.Index().Where(one => one.Item.Wanted != 0))
        {
            foreach (var (cluster, space) in subject.SpacesOf(length).Index())
            {
                pieces.AddRange(Prefixes(search, space, length).Select(steps => (subject, cluster,
                    new SequenceJob(space, (number * plan.Clusters.Count) + cluster, steps, length, subject.Wanted))));
            }
        }

        _idle.Add(search);
        InParallel.For(pieces.Count, options, Take, (own, index) => Work(own, pieces[index].Job), _idle.Add);
        pieces.ForEach(piece => piece.VersionSearch.Add(piece.Cluster, piece.Job));
        return new(pieces.Sum(piece => piece.Job.Counts.Sequences), pieces.Sum(piece => piece.Job.Work));
    }

    private SequenceSearch Take() => _idle.TryTake(out var search) ? search : new(_seen, options.CancellationToken);

    private static List<Fault[]> Prefixes(SequenceSearch search, SequenceSpace space, int length)
    {
        List<Fault[]> prefixes = [[]];
        for (var steps = 1; steps < length - 1 && prefixes.Count < _pieces; steps++)
        {
            prefixes = [.. prefixes.SelectMany(start => search.StepsAfter(space, start).Select(step => (Fault[])[.. start, step]))];
        }

        return prefixes;
    }

    private void Work(SequenceSearch search, SequenceJob job)
    {
        search.Run(job);
        lock (_turn)
        {
            _tried += job.Counts.Sequences;
            if (Progress is not null && _expected > 0 && _clock.Elapsed.TotalSeconds >= _nextReportS)
            {
                Progress.Report(new((long)Math.Max(_expected, 1.001 * _tried), 0, _tried, _clock.Elapsed.TotalSeconds));
                _nextReportS = _clock.Elapsed.TotalSeconds + Progress.Interval.TotalSeconds;
            }
        }
    }

    /// <summary>Assumes that each further length grows as the last did. Only the first estimate can refuse, so that is quick.</summary>
    private void Estimate(int length, Effort before, Effort last)
    {
        var (sequences, work, seconds, isFirst) = ((double)last.Sequences, (double)last.Work, 0.0, _expected == 0);
        var (threads, fitting, fittingS) = (Math.Min(options.MaxDegreeOfParallelism, Environment.ProcessorCount), length, 0.0);
        _expected = _tried;
        for (var next = length + 1; next <= plan.Faults; next++)
        {
            sequences *= (double)last.Sequences / Math.Max(1, before.Sequences);
            work *= (double)last.Work / Math.Max(1, before.Work);
            _expected += sequences;
            seconds += work * _workS / threads;
            (fitting, fittingS) = seconds <= _mostS ? (next, seconds) : (fitting, fittingS);
        }

        if (isFirst && fitting < plan.Faults)
        {
            throw new SearchTooLongException(
                $"{plan.Faults} steps would take about {Roughly(seconds)} on {NumberText.Counted(threads, "thread")}. "
                + $"The most that fits in a day is {fitting} (about {Roughly(fittingS)}).");
        }

        if (isFirst)
        {
            Announce?.Invoke(seconds);
        }
    }

    public static string Roughly(double seconds) => seconds switch
    {
        < 90 => NumberText.Counted((long)Math.Max(1, NumberText.TwoDigits(seconds)), "second"),
        < 90 * 60 => NumberText.Counted((long)Math.Round(seconds / 60), "minute"),
        < 48 * 3600 => NumberText.Counted((long)Math.Round(seconds / 3600), "hour"),
        < 1000 * 86_400 => NumberText.Counted((long)NumberText.TwoDigits(seconds / 86_400), "day"),
        _ => NumberText.Counted((long)NumberText.TwoDigits(seconds / (365 * 86_400)), "year"),
    };

    private readonly record struct Effort(long Sequences, long Work);
}

/// <summary>A search that would take more than a day. The message names the length that fits.</summary>
internal sealed class SearchTooLongException(string message) : ArgumentException(message);
