using System.Collections.Concurrent;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Studies;

/// <summary>A row, the one that it is weighed against, and the version as configured, all on the same scenarios.</summary>
internal readonly record struct RowPair(ExperimentResult Row, ExperimentResult Than, ExperimentResult AsConfigured);

/// <summary>Simulates the rows that a search tries: on the first scenarios, and on the whole sample where those leave a doubt.</summary>
internal sealed class SearchTrials
{
    /// <summary>A full device holds a little more than its size, through rounding.</summary>
    private const double _outgrownDevices = 1.01;

    /// <summary>Chance can move a gap in the p99 by this part of itself.</summary>
    private const double _partOfTimeGap = 1.0 / 3;

    private readonly ChangeList _list;
    private readonly ScenarioSet _sample, _first;
    private readonly Lab _lab;
    private readonly ConcurrentDictionary<(string Digest, int Scenarios), Lazy<ExperimentResult>> _results = [];

    /// <summary>The trials whose WAL outgrows the config's device, and is still growing at the horizon.</summary>
    private readonly Measure _endlessWal;

    public SearchTrials(ChangeList list, ScenarioSet sample, int glanced, Lab lab)
    {
        _list = list;
        _sample = sample;
        _first = sample.Take(glanced);
        _lab = lab;
        var deviceBytes = list.Specs.Support(WalCapacityBytes).Max;
        bool IsEndless(FinishedTrial trial) => !trial.IsSettled && trial.Outcome.WalPeakBytes > _outgrownDevices * deviceBytes;
        _endlessWal = Measure.Share("endless_wal", "endless WAL", TrialValue.Simulated(IsEndless));

        // No loss is too rare to stop. If the first scenarios miss it, they cannot tell which changes it needs.
        var missesLoss = list.Sweep.CanLosePrimary && Glance([])[Measure.Lost] == 0 && Simulate([], sample)[Measure.Lost] > 0;
        _first = missesLoss ? sample : _first;
    }

    public ExperimentResult Glance(List<Change> row) => Simulate(row, _first);

    public RowPair Glance(List<Change> row, List<Change> than) => new(Glance(row), Glance(than), Glance([]));

    public RowPair InFull(List<Change> row, List<Change> than) =>
        new(Simulate(row, _sample), Simulate(than, _sample), Simulate([], _sample));

    public bool HasEndlessWal(ExperimentResult result) => result[_endlessWal] > 0;

    /// <summary>The first scenarios decide a rule only if chance could not have turned their answer.</summary>
    public bool Holds(List<Change> row, List<Change> than, Func<RowPair, bool> rule)
    {
        var seen = Glance(row, than);
        var holds = rule(seen);
        var isClear = rule(Moved(seen, sign: -1)) == holds && rule(Moved(seen, sign: 1)) == holds;
        return isClear ? holds : rule(InFull(row, than));
    }

    /// <summary>The pair as it would be if chance had made the row's harms and time smaller (-1) or larger (1).</summary>
    private static RowPair Moved(RowPair pair, int sign)
    {
        var (row, than, _) = pair;
        Total[] totals = [.. row.Totals], others = [.. than.Totals];
        foreach (var harm in RowRules.Harms)
        {
            var (trials, count, _) = row.TotalOf(harm);
            var (index, otherCount) = (Array.IndexOf(row.Keys, harm.Key), than.TotalOf(harm).Count);
            var wanted = count + (sign * (long)Math.Ceiling(Margins.StandardErrors * Math.Sqrt(Math.Abs(count - otherCount))));
            var moved = Math.Clamp(wanted, 0, trials);
            totals[index] = Total.OfShare(moved, trials);

            // A harm that the row removes altogether cannot get smaller, so the other side's gets larger instead.
            others[index] = Total.OfShare(Math.Clamp(otherCount + moved - wanted, 0, trials), trials);
        }

        var time = row.TotalOf(RowRules.Time);
        var gapS = Math.Abs(time.Estimate.Value - than[RowRules.Time]);
        var movedS = time.Estimate.Value + (double.IsFinite(gapS) ? sign * _partOfTimeGap * gapS : 0);
        totals[Array.IndexOf(row.Keys, RowRules.Time.Key)] = time with { Estimate = time.Estimate with { Value = movedS } };
        return pair with { Row = row with { Totals = totals }, Than = than with { Totals = others } };
    }

    private ExperimentResult Simulate(List<Change> row, ScenarioSet scenarios)
    {
        var config = _list.With(row);
        Measure[] measures = [.. RowRules.Harms, RowRules.Time, .. CheapCopies.Measures, _endlessWal];
        var experiment = new Experiment(config.Protocols[0], scenarios with { Config = config }, measures);
        return _results.GetOrAdd((ConfigLock.Digest(config), scenarios.Count), _ => new(() => _lab.SimulateAll([experiment])[0])).Value;
    }
}
