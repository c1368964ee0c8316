using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Statistics;
using WalSweep.Questions.Nodes;

namespace WalSweep.Questions.Fleet;

/// <summary>
/// What the other volumes of a node change for one experiment. Too few nodes are simulated to see rare weather, because each has
/// one outage for all its volumes. So a mean or a share is that of many lone volumes, plus the difference between the same volumes on nodes
/// and alone.
/// </summary>
internal sealed class NodeCorrection
{
    private readonly GroupBatch?[] _batches;
    private readonly IReadOnlyList<Measure> _measures;
    private readonly Tally _onNode, _alone;

    public NodeCorrection(GroupBatch?[] batches, IReadOnlyList<Measure> measures)
    {
        _batches = batches;
        _measures = measures;
        _onNode = batches.OfType<GroupBatch>().Aggregate(new Tally(measures), (sum, batch) => sum.Merge(batch.OnNode));
        _alone = batches.OfType<GroupBatch>().Aggregate(new Tally(measures), (sum, batch) => sum.Merge(batch.Alone));
    }

    /// <summary>The mean of the nodes' volumes if each is alone.</summary>
    public double BaselineOf(Measure measure) => _alone[measure].ValueOf();

    /// <summary>The result on nodes, from that of lone volumes with the same measures. See <see cref="NodeResult.TimesWork"/>.</summary>
    public ExperimentResult ApplyTo(ExperimentResult lone, double timesWork)
    {
        if (!_measures.Any(Changes))
        {
            return lone;
        }

        return lone with
        {
            Totals = [.. _measures.Select(measure => TotalOf(measure, lone, timesWork))],
            Spread = SlowsTail(lone) ? ((QuantileSums)_onNode[Measure.MedianRecovery]).Spread() : lone.Spread,
            IsWeighed = true,
        };
    }

    /// <summary>The half width of the 95 % interval of what the node adds to a mean or a share.</summary>
    public double ErrorOf(Measure measure)
    {
        var added = _onNode[measure].ValueOf() - _alone[measure].ValueOf();
        var meanVolumes = _batches.Average(batch => batch?.Volumes ?? 0);
        double Deviation(GroupBatch? batch)
        {
            var deviation = batch is null ? 0 : batch.OnNode[measure].ValueOf() - batch.Alone[measure].ValueOf() - added;
            return double.IsFinite(deviation) ? deviation * (batch?.Volumes ?? 0) / meanVolumes : 0;
        }

        return Batches.ErrorOf(Array.ConvertAll(_batches, Deviation));
    }

    /// <summary>Whether the nodes have the longer p99. Otherwise they do not change it, or lack the weather that sets it.</summary>
    private bool SlowsTail(ExperimentResult lone) => (Changes(Measure.CompletedRecovery) || Changes(Measure.NotRecovered))
        && _onNode[Measure.RecoveryP99].ValueOf() > lone[Measure.RecoveryP99];

    private bool Changes(Measure measure) => !_onNode[measure].ValueOf().Equals(_alone[measure].ValueOf());

    private Total TotalOf(Measure measure, ExperimentResult loneResult, double timesWork)
    {
        var lone = loneResult.TotalOf(measure);
        if (measure.Statistic is Statistic.Median or Statistic.P99)
        {
            return SlowsTail(loneResult) ? Resized(_onNode[measure].TotalOf(), lone) : lone;
        }

        if (!Changes(measure))
        {
            return lone;
        }

        var onNode = _onNode[measure].TotalOf();
        if (measure.Statistic == Statistic.Peak)
        {
            return lone with { Estimate = onNode.Estimate.Value > lone.Estimate.Value ? onNode.Estimate : lone.Estimate };
        }

        var (value, (low, high)) = lone.Estimate;
        var added = onNode.Estimate.Value - _alone[measure].ValueOf();
        if (!double.IsFinite(value + added) || value + added <= 0 || onNode.Estimate.Value == 0)
        {
            return Resized(onNode, lone);
        }

        double Possible(double number) => Math.Clamp(number, 0, measure.IsShare ? 1 : double.PositiveInfinity);
        var error = ErrorOf(measure);
        var (extra, (leastExtra, mostExtra)) = NodeResult.WithMissedWork(
            new(added, new(added - error, added + error)), measure.Unit == AxisUnit.Seconds && added > 0 ? timesWork : 1);
        var estimate = new Measured(Possible(value + extra), new(Possible(low + leastExtra), Possible(high + mostExtra)));
        return new(lone.Trials, measure.IsShare ? (long)Math.Ceiling(estimate.Value * lone.Trials) : 0, estimate);
    }

    /// <summary>A total of the nodes, with counts for as many trials as the lone volumes have.</summary>
    private static Total Resized(Total onNode, Total lone) => onNode.Trials == 0 || lone.Trials == 0 ? onNode
        : onNode with { Trials = lone.Trials, Count = (long)Math.Ceiling((double)onNode.Count / onNode.Trials * lone.Trials) };
}
