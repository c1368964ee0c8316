using System.Collections.Concurrent;
using System.Diagnostics;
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
    private const int _fewestPieces = 256;

    /// <summary>The total in a progress report is at least this multiple of what was tried, even if the estimate was too low.</summary>
    private const double _leastTotalPerTried = 1.001;

    private const int _fewestSeenBits = 12, _mostSeenBits = 20;

    private readonly VersionSearch[] _subjects =
        [.. plan.Modes.SelectMany(mode => plan.Versions.Select(version => new VersionSearch(plan, version, mode)))];

    private readonly SeenStates _seen = new(sizeBits: Math.Clamp((4 * plan.Faults) + 2, _fewestSeenBits, _mostSeenBits));
    private readonly ConcurrentBag<SequenceSearch> _idle = [];
    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly Lock _turn = new();
    private long _triedSequences;

    /// <summary>The estimate for all lengths together; 0 until there is one.</summary>
    private double _expectedSequences;
    private double _nextReportS;

    public IProgressSink? Progress { get; init; }

    /// <summary>Gets the expected seconds, once they are known.</summary>
    public Action<double>? Announce { get; init; }

    /// <summary>Any thread may ask during the search. The examples are then valid, but not the counts.</summary>
    public List<VersionResult> ResultsSoFar() => [.. _subjects.Select(subject => subject.Result)];

    /// <summary>After an interruption, returns what the finished lengths found.</summary>
    /// <exception cref="SearchTooLongException">The search would take more than a day.</exception>
    /// <exception cref="OperationCanceledException">It was interrupted before any length was finished.</exception>
    public CheckResult Run()
    {
        var finishedLength = 0;
        var isInterrupted = false;
        try
        {
            var previous = default(Effort);
            for (var length = 1; length <= plan.Faults; length++)
            {
                var effort = TryEverySequence(length);
                var isGrowthKnown = length > 1 && (effort.Work >= _workToEstimate || _expectedSequences > 0);
                if (isGrowthKnown && length < plan.Faults)
                {
                    Estimate(length, previous, effort);
                }

                previous = effort;
                finishedLength = length;
            }

            TryLongerSequences();
        }
        catch (OperationCanceledException) when (finishedLength > 0)
        {
            isInterrupted = true;
        }

        return CheckResult.WithNumberedClusters(plan, finishedLength, ResultsSoFar()) with { IsInterrupted = isInterrupted };
    }

    /// <summary>Random sequences, those that end with a lost disk, setbacks, and then the config's own scenarios.</summary>
    private void TryLongerSequences()
    {
        new RandomSearch(plan, options, Progress).Run(_subjects);
        var lostDiskSearches = TryLostDisks();
        ShareExamples([.. lostDiskSearches, .. _subjects]);
        if (plan.SetbackPlan() is { } setbacks)
        {
            new RandomSearch(setbacks, options, progress: null).Run(_subjects);
            ShareExamples([.. _subjects]);
        }

        if (plan.Sweep is { } sweep)
        {
            new SweepSearch(plan, sweep, options).Run(_subjects);
        }
    }

    /// <summary>Every version meets the faults that harm another, so that none looks safer by luck.</summary>
    private void ShareExamples(List<VersionSearch> finders)
    {
        var results = finders.ConvertAll(finder => finder.Result);
        var examples = results.SelectMany(result => result.Shortest.Concat(result.ShortestWithoutLostDisk)).OfType<Counterexample>();
        foreach (var example in examples.OrderBy(example => example.Steps.Length))
        {
            foreach (var subject in _subjects)
            {
                subject.Repeat(example);
            }
        }
    }

    /// <summary>A further search for each version that has lost no write yet.</summary>
    private List<VersionSearch> TryLostDisks()
    {
        if (plan.LostDiskPlan() is not { } lostDiskPlan)
        {
            return [];
        }

        var withoutLoss = _subjects.Where(subject => Promises.Has(subject.Wanted, Promise.Lost));
        var searches = withoutLoss.Select(subject => new VersionSearch(lostDiskPlan, subject.Result.Version, subject.Result.Mode)).ToList();
        new RandomSearch(lostDiskPlan, options, progress: null).Run(searches);
        return searches;
    }

    private Effort TryEverySequence(int length)
    {
        var pieces = SplitIntoPieces(length);
        InParallel.For(pieces.Count, options, TakeSearch, (search, index) => RunJob(search, pieces[index].Job), _idle.Add);
        foreach (var piece in pieces)
        {
            piece.Subject.Add(piece.Cluster, piece.Job);
        }

        return new(pieces.Sum(piece => piece.Job.Counts.Sequences), pieces.Sum(piece => piece.Job.Work));
    }

    /// <summary>A piece for each unfinished version, each cluster and each prefix.</summary>
    private List<Piece> SplitIntoPieces(int length)
    {
        List<Piece> pieces = [];
        var search = TakeSearch();
        for (var number = 0; number < _subjects.Length; number++)
        {
            var subject = _subjects[number];
            var wanted = subject.Wanted;
            if (wanted == 0)
            {
                continue;
            }

            var spaces = subject.SpacesOf(length).ToList();
            for (var cluster = 0; cluster < spaces.Count; cluster++)
            {
                var space = spaces[cluster];
                var spaceNumber = (number * plan.Clusters.Count) + cluster;
                foreach (var prefix in Prefixes(search, space, length))
                {
                    pieces.Add(new(subject, cluster, new SequenceJob(space, spaceNumber, prefix, length, wanted)));
                }
            }
        }

        _idle.Add(search);
        return pieces;
    }

    private SequenceSearch TakeSearch() => _idle.TryTake(out var search) ? search : new(_seen, options.CancellationToken);

    /// <summary>All ways to begin a sequence. The prefixes grow until there are enough, or until only two steps are left.</summary>
    private static List<Fault[]> Prefixes(SequenceSearch search, SequenceSpace space, int length)
    {
        List<Fault[]> prefixes = [[]];
        for (var steps = 1; steps < length - 1 && prefixes.Count < _fewestPieces; steps++)
        {
            prefixes = [.. prefixes.SelectMany(prefix => search.StepsAfter(space, prefix).ConvertAll(Fault[] (step) => [.. prefix, step]))];
        }

        return prefixes;
    }

    private void RunJob(SequenceSearch search, SequenceJob job)
    {
        search.Run(job);
        lock (_turn)
        {
            _triedSequences += job.Counts.Sequences;
            if (Progress is not null && _expectedSequences > 0 && _clock.Elapsed.TotalSeconds >= _nextReportS)
            {
                var total = (long)Math.Max(_expectedSequences, _leastTotalPerTried * _triedSequences);
                Progress.Report(new(total, 0, _triedSequences, _clock.Elapsed.TotalSeconds));
                _nextReportS = _clock.Elapsed.TotalSeconds + Progress.Interval.TotalSeconds;
            }
        }
    }

    /// <summary>
    /// Estimates the remaining lengths, assuming that each grows as the last did. Only the first estimate can refuse the search, so
    /// a refusal comes quickly.
    /// </summary>
    private void Estimate(int length, Effort previous, Effort last)
    {
        var isFirstEstimate = _expectedSequences == 0;
        var threads = Math.Min(options.MaxDegreeOfParallelism, Environment.ProcessorCount);
        var sequenceGrowth = (double)last.Sequences / Math.Max(1, previous.Sequences);
        var workGrowth = (double)last.Work / Math.Max(1, previous.Work);

        double sequences = last.Sequences;
        double work = last.Work;
        var seconds = 0.0;
        var fittingLength = length;
        var fittingS = 0.0;
        _expectedSequences = _triedSequences;
        for (var next = length + 1; next <= plan.Faults; next++)
        {
            sequences *= sequenceGrowth;
            work *= workGrowth;
            _expectedSequences += sequences;
            seconds += work * _workS / threads;
            if (seconds <= _mostS)
            {
                fittingLength = next;
                fittingS = seconds;
            }
        }

        if (!isFirstEstimate)
        {
            return;
        }

        if (fittingLength < plan.Faults)
        {
            throw new SearchTooLongException(
                $"{plan.Faults} steps would take about {Roughly(seconds)} on {NumberText.Counted(threads, "thread")}. "
                + $"The most that fits in a day is {fittingLength} (about {Roughly(fittingS)}).");
        }

        Announce?.Invoke(seconds);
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

    /// <summary>A job, with the version and the index of the cluster that it belongs to.</summary>
    private sealed record Piece(VersionSearch Subject, int Cluster, SequenceJob Job);
}

/// <summary>A search that would take more than a day. The message names the length that fits.</summary>
internal sealed class SearchTooLongException(string message) : ArgumentException(message);
