using WalSweep.Sweep.Parquet;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Rows;

namespace WalSweep.Sweep.Running;

/// <summary>Writes a part's rows as a Parquet file. Its bytes do not depend on how the scenarios were cut into batches.</summary>
internal sealed class PartRows
{
    /// <summary>Row groups end at multiples of this. It affects the file's bytes, so it is part of the format.</summary>
    private const int _scenariosPerStep = 256;

    /// <summary>Also part of the format.</summary>
    private const int _mostScenariosPerRowGroup = 1 << 15;

    private readonly SweepJob _job;
    private readonly RowBuffer _rows;
    private readonly ParquetTableWriter _writer;
    private long _firstScenario;
    private long _rowCount;

    public PartRows(SweepJob job)
    {
        _job = job;

        // A buffer that a part cannot fill ends no row group early, so its size changes no byte.
        var stored = Math.Min(job.Config.Count, PartPlan.ScenariosPerFullPart * PartPlan.LargestStretch) / job.RowsEvery;
        var capacity = Math.Min(_mostScenariosPerRowGroup, RowGroupBuffer.MaxRowCapacity / job.Protocols.Length);
        _rows = new RowBuffer(job.Schema, (int)Math.Min(capacity, stored + 1 + _scenariosPerStep), job.Options.Poison);
        _writer = new ParquetTableWriter(job.Schema.Table);
    }

    /// <summary>Begins a file, and drops any unfinished one.</summary>
    public void Begin(long firstScenario, Stream output)
    {
        _rows.Clear();
        (_firstScenario, _rowCount) = (firstScenario, 0);
        _writer.Begin(output, _job.Metadata);
    }

    /// <summary>Stores every k-th scenario of a batch. Batches must come in order.</summary>
    /// <exception cref="IOException">The file could not be written.</exception>
    /// <exception cref="TrialFailedException">An outcome cannot be stored.</exception>
    public void Add(ScenarioBatch batch, long from)
    {
        for (int place = 0, count; place < batch.Count; place += count)
        {
            long first = from + place, inPart = first - _firstScenario;
            Reach(first);

            // A step is a whole number of slices, so no slice crosses the end of one.
            count = Math.Min(ScenarioBatch.SliceLength - (int)(inPart % ScenarioBatch.SliceLength), batch.Count - place);
            AddSlice(batch, place, count, first);
        }
    }

    /// <summary>Ends the row group if that is due before this scenario. Call it for each scenario that is not added.</summary>
    public void Reach(long scenario)
    {
        if ((scenario - _firstScenario) % _scenariosPerStep == 0 && _rows.ScenarioCapacity - _rows.ScenarioCount < _scenariosPerStep)
        {
            WriteRowGroup();
        }
    }

    /// <summary>Ends the file, and returns its number of rows and its length.</summary>
    public (long Rows, long Bytes) End()
    {
        WriteRowGroup();
        return (_rowCount, _writer.End());
    }

    private void AddSlice(ScenarioBatch batch, int place, int count, long first)
    {
        try
        {
            long every = _job.RowsEvery;
            if (every == 1)
            {
                var slice = batch.Slice(place, count);
                slice.PrefetchNext();
                _rows.AddScenarios(first, in slice);
                return;
            }

            for (long scenario = (first + every - 1) / every * every; scenario < first + count; scenario += every)
            {
                _rows.AddScenarios(scenario, batch.Slice(place + (int)(scenario - first), 1));
            }
        }
        catch (ArgumentException refusal)
        {
            throw _job.ImpossibleOutcomeNear(first, refusal);
        }
    }

    private void WriteRowGroup()
    {
        var rows = _rows.Rows;
        _rowCount += rows.RowCount;
        _writer.WriteRowGroup(rows);
        _rows.Clear();
    }
}
