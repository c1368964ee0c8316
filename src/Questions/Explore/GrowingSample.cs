using System.Diagnostics;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Studies;
using WalSweep.Questions.Timeline;
using WalSweep.Sweep.Replay;
using WalSweep.Sweep.Running;

namespace WalSweep.Questions.Explore;

/// <summary>The first scenarios of a sweep, simulated a few at a time and counted as <c>run</c> counts them.</summary>
internal sealed class GrowingSample
{
    /// <summary>More threads cost more to set up than they gain within a frame.</summary>
    private const int _mostThreads = 8;

    /// <summary>Few enough scenarios to simulate them again within a frame.</summary>
    private const int _checkedForCutOff = 1_000;

    private readonly ProtocolTotals[] _totals;
    private readonly CutOffTrials?[] _cutOff;
    private readonly BatchSimulator[] _workers;

    private readonly MeasureCounts _stalls;

    private readonly bool _losesPrimary;
    private SafetyTest? _safetyTest;

    /// <summary>Takes over the counters of <paramref name="earlier"/>, which are large.</summary>
    internal GrowingSample(SweepConfig config, GrowingSample? earlier)
    {
        (Config, Axes, _cutOff) = (config, DotAxis.Of(config), new CutOffTrials?[config.Protocols.Count]);
        _totals = [.. config.Protocols.Select((_, index) => earlier?._totals.ElementAtOrDefault(index) ?? new ProtocolTotals())];
        foreach (var totals in _totals)
        {
            totals.Clear();
            totals.WithoutTime.Clear();
        }

        _losesPrimary = config.CanLosePrimary;
        _stalls = new(Measure.WriteStall, config.Protocols.Count);
        var source = config.CreateSource();
        int threads = Math.Min(InParallel.Threads, _mostThreads);
        _workers = [.. Enumerable.Range(0, threads).Select(_ => new BatchSimulator(config, source))];
    }

    internal SweepConfig Config { get; }

    internal List<DotAxis> Axes { get; }

    internal int Count { get; private set; }

    /// <summary>Two bytes for each axis, then one for the outcome under each version.</summary>
    internal int DotBytes => 4 + _totals.Length;

    /// <summary>Adds scenarios until there are <paramref name="most"/>, or time is up. Writes their dots, indexed by scenario.</summary>
    internal void Grow(int most, TimeSpan time, DotAxis x, DotAxis y, byte[] dots, CancellationToken stop)
    {
        var (start, next) = (Stopwatch.GetTimestamp(), Count);
        int TakeChunk() => Interlocked.Add(ref next, BatchSimulator.Capacity) - BatchSimulator.Capacity;
        InParallel.For(_workers.Length, new ParallelOptions(), index =>
        {
            // A chunk that is taken is finished, so the counted scenarios have no gaps.
            for (int first = TakeChunk(); first < most; first = TakeChunk())
            {
                var batch = _workers[index].Simulate(first, Math.Min(BatchSimulator.Capacity, most - first), stop);
                Write(batch, first, x, y, dots.AsSpan(first * DotBytes));
                for (int version = 0; version < _totals.Length; version++)
                {
                    lock (_totals[version])
                    {
                        _totals[version].Add(batch, version);
                    }
                }

                lock (_totals)
                {
                    _stalls.Add(batch);
                }

                if (Stopwatch.GetElapsedTime(start) > time)
                {
                    break;
                }
            }
        });
        Count = Math.Min(next, most);
    }

    /// <summary>The report's first numbers for one version.</summary>
    internal IEnumerable<(string Name, string Text)> Numbers(int version)
    {
        var totals = _totals[version];
        string Share(params OutcomeKind[] kinds) => NumberText.Percent((double)kinds.Sum(totals.CountOf) / Count);
        yield return (OutcomeKinds.Label(OutcomeKind.CaughtUp), Share(OutcomeKind.CaughtUp));
        yield return ("rebuilt", Share(OutcomeKind.RebuiltByDecision, OutcomeKind.RebuiltByAccident));
        yield return (OutcomeKinds.Label(OutcomeKind.NotRecovered), Share(OutcomeKind.NotRecovered));
        yield return ("recovery", Measure.FirstMedian.Text(totals.RecoveryOrNeverS(500)));
        yield return (Measure.WriteStall.Heading, NumberText.Percent(_stalls.TotalOf(version).Estimate.Value));
        yield return (Measure.Lost.Heading, LostWrites(version));
    }

    /// <summary>Runs the report's safety test, once. It takes too long to follow a slider.</summary>
    internal void Complete(CancellationToken stop) => _safetyTest ??= new Lab(stop).Get(new SafetyTestStudy(Config));

    internal string AboutLostWrites()
    {
        var modes = VersionMeasure.ModesText(VersionMeasure.ModesOf(Config, _totals[0]));
        return $"“Lost writes” is a share under {modes}{(_losesPrimary ? "" : ", if the primary fails too")}.";
    }

    /// <summary>One scenario, without counting it: its dot, and a sentence on how each version fared.</summary>
    internal (byte[] Dot, string Sentence) Inspect(int scenario, DotAxis x, DotAxis y, CancellationToken stop)
    {
        var (batch, dot) = (_workers[0].Simulate(scenario, 1, stop), new byte[DotBytes]);
        Write(batch, scenario, x, y, dot);
        string place = string.Join(", ", new[] { x, y }.Where(axis => axis.Key.Length > 0).Select(axis => axis.Words(batch)));
        int outages = _workers[0].OutagesOfFirst;
        var replay = SweepReplay.Draw(Config, scenario, Config.Name);
        var story = TrialStory.For(replay, Config.Protocols);
        return (dot, string.Create(CultureInfo.InvariantCulture, $"Scenario {scenario}{(place.Length > 0 ? $" ({place})" : "")}: ")
            + string.Join(' ', story)
            + (outages > 1 ? $" The recovery times are those of the first of {NumberText.Counted(outages, "outage")}." : ""));
    }

    private string LostWrites(int version)
    {
        var (totals, modes) = (_totals[version], VersionMeasure.ModesOf(Config, _totals[version]));
        var test = _safetyTest?.CountsOf(Config.Protocols[version], modes);
        return _losesPrimary ? TableCells.Harm((modes.Sum(totals.LossCountOf), modes.Sum(totals.CountOf))).Text
            : test is not null ? TableCells.Harm(test.ShareOf(Measure.Lost)).Text
            : "…";
    }

    /// <summary>A warning if the simulator's limits cut off trials that the numbers count as not recovered.</summary>
    internal IEnumerable<string> CutOff(CancellationToken stop)
    {
        CutOffTrials TrialsOf(int index) =>
            _cutOff[index] ??= CutOffTrials.Of(Config, Config.Protocols[index], Math.Min(Count, _checkedForCutOff), new(stop));
        var cut = (from version in Config.Protocols.Index()
                   let failed = (double)_totals[version.Index].CountOf(OutcomeKind.NotRecovered) / Count
                   where failed >= CutOffTrials.LeastShare
                   let trials = TrialsOf(version.Index)
                   where trials.Matter(failed)
                   select (version.Item.Label, trials.All * failed, trials.Key)).ToList();
        if (cut.Count == 0)
        {
            return [];
        }

        var (keys, fact) = AnswerWarnings.DescribeCutOff(cut);
        return [$"Raise {keys}: {fact}. They count as not recovered here."];
    }

    private void Write(TrialBatch batch, int first, DotAxis x, DotAxis y, Span<byte> dots)
    {
        x.Place(batch, first, isVertical: false, dots, DotBytes);
        y.Place(batch, first, isVertical: true, dots[2..], DotBytes);
        for (int trial = 0; trial < batch.TrialCount; trial++)
        {
            dots[(4 * ((trial / _totals.Length) + 1)) + trial] = (byte)TrialKind.OutcomeOf(batch.Kinds[trial]);
        }
    }
}
