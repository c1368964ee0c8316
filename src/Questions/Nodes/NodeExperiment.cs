using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;

namespace WalSweep.Questions.Nodes;

/// <summary>The trials of one group's volumes in a batch of scenarios: on their nodes, each on its own, and a few samples.</summary>
internal sealed record GroupBatch(int Volumes, Tally OnNode, Tally Alone, List<RecoverySample> Samples);

/// <summary>Consecutive scenarios of a node, with the measures of its volumes.</summary>
/// <param name="Nodes">How each node came back.</param>
/// <param name="Batches">For each batch of scenarios, the groups that had volumes in it.</param>
internal sealed record NodeSample(NodeResult Nodes, Dictionary<VolumeGroup, GroupBatch>[] Batches)
{
    /// <summary>A group's batches, in order. One without a volume of the group is null.</summary>
    public GroupBatch?[] BatchesOf(VolumeGroup group) => Array.ConvertAll(Batches, batch => batch.GetValueOrDefault(group));

    public NodeSample Then(NodeSample next) => new(new([.. Nodes.Outcomes, .. next.Nodes.Outcomes]), [.. Batches, .. next.Batches]);
}

/// <summary>Simulates scenarios of a node on the lab's threads. No result depends on their number.</summary>
/// <param name="source">The scenarios, with the settings of the node.</param>
/// <param name="order">In which its volumes take turns.</param>
/// <param name="measures">What to add up for its volumes.</param>
/// <param name="lab">Its threads and its cancellation.</param>
internal sealed class NodeExperiment(NodeSource source, VolumeOrder order, IReadOnlyList<Measure> measures, Lab lab)
{
    /// <summary>The samples that are kept of each group on a node.</summary>
    private const int _mostSamples = 16;

    /// <summary>With <paramref name="needed"/>, every node has a volume of that group, however rare it is.</summary>
    public NodeSample Simulate(long start, int scenarios, VolumeGroup? needed = null)
    {
        var batches = lab.Map(Batches.Of(scenarios), batch => SimulateBatch(start + batch.Start, batch.Count, needed));
        return new(new([.. batches.SelectMany(batch => batch.Outcomes)]), [.. batches.Select(batch => batch.Groups)]);
    }

    /// <summary>The measures over all volumes of a sample, and those of its nodes.</summary>
    public ExperimentResult ResultOf(NodeSample sample)
    {
        var batches = sample.Batches.SelectMany(batch => batch.Values).ToList();
        var sum = batches.Aggregate(new Tally(measures), (total, batch) => total.Merge(batch.OnNode));
        Total[] totals =
        [
            .. measures.Select(measure => sum[measure].TotalOf()),
            .. Measure.OfNodes.Select(measure => sample.Nodes.TotalOf(measure, rollingNodes: 0)),
        ];
        string[] keys = [.. measures.Concat(Measure.OfNodes).Select(measure => measure.Key)];
        return new(Math.Max(1, batches.Sum(batch => batch.Volumes)), keys, totals);
    }

    private (NodeOutcome[] Outcomes, Dictionary<VolumeGroup, GroupBatch> Groups) SimulateBatch(long start, int count, VolumeGroup? needed)
    {
        var (bandwidthBytesPerS, schedule) = (source.ValueOf(NodeParameters.Bandwidth), Schedule.Of(source, order));
        var outcomes = new NodeOutcome[count];
        Dictionary<VolumeGroup, GroupBatch> groups = [];
        var (state, block, held) = (new TrialState(), new SimulatedBlock(), new FinishedTrial());
        void AddTo(Tally tally, IEnumerable<TrialRecord> records)
        {
            foreach (var filled in block.FilledWith(records.Select(record => held.Hold(in record))))
            {
                tally.Add(filled);
            }
        }

        for (var index = 0; index < count; index++)
        {
            var trial = new NodeTrial(source.Version, source.Draw(start + index, needed), bandwidthBytesPerS, schedule);
            outcomes[index] = trial.Run(lab.Stop);
            foreach (var (group, volumes) in trial.Volumes.GroupBy(volume => volume.Drawn.Group, (group, some) => (group, some.ToArray())))
            {
                var sums = groups.GetValueOrDefault(group) ?? new(Volumes: 0, new(measures), new(measures), Samples: []);
                groups[group] = sums with { Volumes = sums.Volumes + volumes.Length };
                AddTo(sums.OnNode, volumes.Select(volume => volume.Record));
                AddTo(sums.Alone, volumes.Select(volume => volume.Drawn.SimulateBaseline(source.Version, ref state)));
                sums.Samples.AddRange(EvenlyFrom(volumes).Select(trial.SampleOf));
            }
        }

        return (outcomes, groups);
    }

    /// <summary>Earlier arrivals wait less, so the kept ones are spread over all.</summary>
    private static IEnumerable<VolumeTrial> EvenlyFrom(VolumeTrial[] volumes)
    {
        var kept = Math.Min(_mostSamples, volumes.Length);
        return Enumerable.Range(0, kept).Select(place => volumes[(int)((place + 0.5) * volumes.Length / kept)]);
    }
}
