using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Statistics;
using WalSweep.Sweep.Rows;

namespace WalSweep.Analysis.Counting;

/// <summary>Counts a sweep's stored rows. The result must equal that of <see cref="SweepTally"/>.</summary>
internal static class SweepRows
{
    /// <summary>Counts all columns that a report needs.</summary>
    public static SweepAccumulator Count(SweepConfig config, RowScan scan, int threads, CancellationToken cancel = default) =>
        RowTrials.Count(config, scan, map: null, () => SweepTally.CountsOf(config), counts => counts.Add, threads, cancel);
}

/// <summary>The fastest way from rows to one map: it reads only the columns for outcomes and recovery times.</summary>
internal static class MapRows
{
    /// <summary>Counts the rows.</summary>
    /// <returns>The map, without needless rebuilds, aborts, costs or pairs.</returns>
    public static MapCounts Count(SweepConfig config, RowScan scan, SweepMap map, int threads, CancellationToken cancel = default)
    {
        Action<TrialBatch> AdderOf(MapCounts counts)
        {
            var found = new BatchPlaces([map], config.Protocols.Count);
            return trials =>
            {
                found.Find(trials);
                counts.AddOutcomes(trials, found);
            };
        }

        return RowTrials.Count(config, scan, map, () => Empty(config, map), AdderOf, threads, cancel);
    }

    public static MapCounts Empty(SweepConfig config, SweepMap map) => new(map, config.Protocols.Count, []);
}

/// <summary>
/// Copies rows into trial batches and passes them on. It reads either everything that a report counts, or only one map's outcomes and
/// recovery times. Each thread needs its own.
/// </summary>
internal sealed class RowTrials : IRowSink
{
    private readonly List<RowColumn> _columns = [];
    private readonly List<Action<RowCursor, int>> _copies = [];
    private readonly TrialBatch _batch;
    private readonly Action<TrialBatch> _count;

    public RowTrials(SweepConfig config, RowSchema schema, SweepMap? map, Action<TrialBatch> count)
    {
        _batch = new TrialBatch(config.Protocols.Count, schema.Varied.Count, TrialBatch.Capacity, config.OwnParameters.Count);
        _count = count;
        bool IsNeeded(Func<MapQuantity, bool> byAxis) => map is null || byAxis(map.X) || byAxis(map.Y);
        if (IsNeeded(axis => axis.IsFirstOutage))
        {
            Add(RowColumns.FirstOutageS, _batch.FirstOutageS, isOfScenario: true);
        }

        for (var index = 0; index < schema.Varied.Count; index++)
        {
            var column = schema.Columns[2 + index];
            var ownIndex = config.OwnParameters.ToList().FindIndex(parameter => parameter.Column == column.Name);
            if (ownIndex >= 0)
            {
                Add(column, _batch.Own[ownIndex]);
            }
            else if (IsNeeded(axis => axis.Reads(index)))
            {
                Add(column, _batch.Varied[index], isOfScenario: true);
            }
        }

        var unused = TrialBatch.OfMeasures.Except(Measure.OfSweep.SelectMany(measure => measure.Value!.Columns));
        foreach (var (column, values) in _batch.Columns.ExceptBy(unused, column => column.Key))
        {
            if (map is null || column == RowColumns.RecoveryS || (column == RowColumns.BacklogEntries && IsNeeded(axis => axis.IsOfTrial)))
            {
                Add(column, values);
            }
        }

        AddKinds(isWhole: map is null);
        if (map is null)
        {
            AddOrdinals();
        }

        var mode = new ModeOfScenario(config);
        _copies.Add((_, _) => mode.Find(_batch));
    }

    /// <summary>The columns to read, in the order in which <see cref="Take"/> expects them.</summary>
    public RowColumn[] Columns => [.. _columns];

    /// <summary>Counts rows on several threads, and merges their counts.</summary>
    public static TCounts Count<TCounts>(
        SweepConfig config, RowScan scan, SweepMap? map, Func<TCounts> create, Func<TCounts, Action<TrialBatch>> adderOf, int threads,
        CancellationToken cancel)
        where TCounts : CountGroup
    {
        List<TCounts> parts = [];
        RowTrials Begin()
        {
            var counts = create();
            parts.Add(counts);
            return new RowTrials(config, scan.Schema, map, adderOf(counts));
        }

        scan.Run(new RowTrials(config, scan.Schema, map, _ => { }).Columns, Begin, threads, cancel);
        foreach (var other in parts.Skip(1))
        {
            parts[0].AddSaved(other.Save());
        }

        return parts[0];
    }

    public void Take(RowCursor batch)
    {
        var most = TrialBatch.Capacity * _batch.ProtocolCount;
        for (var first = 0; first < batch.RowCount; first += most)
        {
            _batch.ScenarioCount = Math.Min(most, batch.RowCount - first) / _batch.ProtocolCount;
            foreach (var copy in _copies)
            {
                copy(batch, first);
            }

            _count(_batch);
        }
    }

    /// <summary>Adds a column: the value of each trial, or that of each scenario from the first of its rows.</summary>
    private void Add(RowColumn column, double[] values, bool isOfScenario = false)
    {
        var (place, step) = (Place(column), isOfScenario ? _batch.ProtocolCount : 1);
        _copies.Add((cursor, first) =>
            RowBlock.Copy(cursor[place], first, step, values.AsSpan(0, isOfScenario ? _batch.ScenarioCount : _batch.TrialCount)));
    }

    /// <summary>
    /// Adds the outcome columns. <paramref name="isWhole"/> also adds causes and the other <see cref="TrialKind"/> flags.
    /// </summary>
    private void AddKinds(bool isWhole)
    {
        var (ended, path, isExplicit) = (Place(RowColumns.Ended), Place(RowColumns.Path), Place(RowColumns.Explicit));
        var (reason, needless, aborts) =
            isWhole ? (Place(RowColumns.Reason), Place(RowColumns.NeedlessRebuild), Place(RowColumns.Aborts)) : default;
        _copies.Add((cursor, first) =>
        {
            ReadOnlySpan<byte> ends = cursor[ended].Bytes.AsSpan(first), paths = cursor[path].Bytes.AsSpan(first);
            ReadOnlySpan<byte> explicits = cursor[isExplicit].Bytes.AsSpan(first);
            var needlesses = isWhole ? cursor[needless].Bytes.AsSpan(first) : [];
            var abortCounts = isWhole ? cursor[aborts].Int32s.AsSpan(first) : [];
            for (var trial = 0; trial < _batch.TrialCount; trial++)
            {
                _batch.SetKind(trial, ends[trial], paths[trial], explicits[trial] != 0, isWhole && needlesses[trial] != 0,
                    isWhole && abortCounts[trial] > 0);
            }

            if (isWhole)
            {
                cursor[reason].Bytes.AsSpan(first, _batch.TrialCount).CopyTo(_batch.Causes);
            }
        });
    }

    private void AddOrdinals()
    {
        var number = Place(RowColumns.Scenario);
        _copies.Add((cursor, first) =>
        {
            for (int scenario = 0, row = first; scenario < _batch.ScenarioCount; scenario++, row += _batch.ProtocolCount)
            {
                _batch.Ordinals[scenario] = cursor[number].Int64s[row] + 1;
            }
        });
    }

    private int Place(RowColumn column)
    {
        _columns.Add(column);
        return _columns.Count - 1;
    }
}
