using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Counting;

/// <summary>
/// Converts counts of formats 9 to 13 to named blocks, and skips those that nothing reads. They have no names and no lengths. Each
/// format only appended to the one before, so the bytes simply end earlier in an older one.
/// <para>Nothing writes these formats, so this file is frozen: its numbers are those of the releases. It takes from other
/// classes only which maps, pairs and optional counts a config has. Changing those for a stored config makes its receipts unreadable.
/// </para>
/// </summary>
internal sealed class EarlierCounts(SweepConfig config)
{
    private const int _modes = 3, _outcomes = 4, _kinds = 64, _kindsInCell = 16, _timeSlotsInCell = 147, _histogramSlots = 5378;

    /// <summary>How many counts a sum of squares takes, a mean with its squares, and the differences of a pair.</summary>
    private const int _squares = 6, _mean = 10, _differences = 13;

    /// <summary>A pair's clear differences: sooner or later, by the outcome under each version.</summary>
    private const int _timings = 2 * _outcomes * _outcomes;

    private readonly int _versions = config.Protocols.Count;
    private readonly Dictionary<string, CountWriter> _blocks = [];

    private delegate void ReadFormat(ref CountReader reader);

    private int Pairs { get; } = ProtocolPair.Of(config.Protocols).Length;

    private IReadOnlyList<SweepMap> Maps => field ??= new MapPlan(config).Maps;

    private FineMaps FineMaps => field ??= new(config);

    /// <summary>Saved counts of any format, as blocks.</summary>
    /// <exception cref="InvalidDataException">The bytes are damaged.</exception>
    internal byte[] InBlocks(byte[] saved)
    {
        if (CountBlocks.AreIn(saved))
        {
            return saved;
        }

        _blocks.Clear();
        var reader = CountReader.OfChecked(saved);
        ReadTotals(ref reader);
        ReadPairs(ref reader);
        ReadMaps(ref reader);
        foreach (var readFormat in (ReadOnlySpan<ReadFormat>)[ReadFormat10, ReadFormat11, ReadFormat12, ReadFormat13])
        {
            if (!reader.IsAtEnd)
            {
                readFormat(ref reader);
            }
        }

        reader.End();
        var writer = new CountWriter();
        CountBlocks.WriteStart(writer);
        foreach (var (name, content) in _blocks)
        {
            CountBlocks.WriteBlock(writer, name, content.Written());
        }

        writer.WriteChecksum();
        return writer.ToArray();
    }

    private static int CellsOf(SweepMap map) => (map.X.Axis.CellCount * map.Y.Axis.CellCount) + 1;

    /// <summary>Without a block, the histograms are skipped.</summary>
    private static void CopyHistograms(ref CountReader reader, int count, CountWriter? block)
    {
        for (var index = 0; index < count; index++)
        {
            reader.Copy(_histogramSlots, block);
            var (min, max) = (reader.ReadDouble(), reader.ReadDouble());
            block?.WriteDouble(min);
            block?.WriteDouble(max);
        }
    }

    /// <summary>A block of means ends with how many values were never, and none was.</summary>
    private static void CopyMeans(ref CountReader reader, int count, CountWriter block)
    {
        reader.Copy(count * _mean, block);
        block.Write(new long[count]);
    }

    private CountWriter Begin(string name) => _blocks[name] = new();

    /// <summary>Of the seven histograms, the first has the recovery times, and the fourth the blocked times.</summary>
    private void ReadTotals(ref CountReader reader)
    {
        const int Entries = 2, Causes = 68;
        var totals = Begin("totals");
        for (var version = 0; version < _versions; version++)
        {
            reader.Copy(Entries + _kinds + Causes + (3 * _modes), totals);
            CopyHistograms(ref reader, 1, totals);
            CopyHistograms(ref reader, 2, block: null);
            CopyHistograms(ref reader, 1, totals);
            CopyHistograms(ref reader, 3, block: null);
        }
    }

    /// <summary>A kind of trial has its outcome in the lowest bits. Of the five differences, the fourth is that of blocked times.</summary>
    private void ReadPairs(ref CountReader reader)
    {
        const int ScenariosWithTimes = 8;
        var pairs = Begin("pairs");
        for (var pair = 0; pair < Pairs; pair++)
        {
            var outcomes = new long[_outcomes * _outcomes];
            for (var index = 0; index < _kinds * _kinds; index++)
            {
                var (first, second) = Math.DivRem(index, _kinds);
                outcomes[(first % _outcomes * _outcomes) + (second % _outcomes)] += reader.Read();
            }

            WriteSums(outcomes, pairs);
            reader.Skip(ScenariosWithTimes + (3 * _differences));
            reader.Copy(_differences, pairs);
            reader.Skip(_differences);
        }
    }

    /// <summary>Maps of settings also had the times of recovered trials, and the squares of pinned WAL.</summary>
    private void ReadMaps(ref CountReader reader)
    {
        var maps = Begin("maps");
        foreach (var map in Maps)
        {
            var cells = _versions * CellsOf(map);
            var cellsOfSettings = map.IsOfKnobs ? cells : 0;
            reader.Copy(cells * (_kindsInCell + _timeSlotsInCell), maps);
            reader.Skip(cellsOfSettings * _timeSlotsInCell);
            reader.Copy(2 * cells, maps);
            reader.Skip(cellsOfSettings * _squares);
            reader.Copy(Pairs * CellsOf(map) * _outcomes * _outcomes, maps);
        }
    }

    /// <summary>It begins with charts of V2's four boundaries. Here and below, a single skipped count is a number of scenarios.</summary>
    private void ReadFormat10(ref CountReader reader)
    {
        const int BoundaryCells = 4 * 2 * 45, FailureCauses = 6, Ways = 3;
        reader.Skip(1 + (_versions * BoundaryCells * (_outcomes + _timeSlotsInCell + 2 + _squares)));
        reader.Copy(_versions * FailureCauses, Begin("failure_causes"));
        if (config.CanLosePrimary)
        {
            CopyHistograms(ref reader, _versions * _modes, Begin("unavailable"));
        }

        reader.Skip(1);
        reader.Copy(FineMaps.CounterCount, Begin("fine_maps"));
        if (config.CanLoseDisk)
        {
            reader.Copy(2 * _versions * Ways, Begin("rebuild_risk"));
        }

        reader.Copy(2 * _versions, Begin("without_time"));
    }

    /// <summary>The recovery limit, then each pair's clear differences: in total, and on the maps.</summary>
    private void ReadFormat11(ref CountReader reader)
    {
        const int LimitTotals = 4;
        var tailOfV1 = config.Specs.RebuildTailOf(ProtocolVersion.V1);
        var hasOwnLimits = config.Protocols.Any(one => one.IsVariant || one.CopiesLive || config.Specs.RebuildTailOf(one) != tailOfV1);
        reader.Skip(LimitTotals + _versions + (hasOwnLimits ? _versions : 0));
        reader.Skip(1);
        var soonerAndLater = new long[2 * Pairs];
        for (var index = 0; index < Pairs * _timings; index++)
        {
            soonerAndLater[index / (_outcomes * _outcomes)] += reader.Read();
        }

        WriteSums(soonerAndLater, Begin("pair_timings"));
        reader.Skip(Pairs * _timings * Maps.Where(map => !map.IsOfKnobs).Sum(CellsOf));
    }

    private void ReadFormat12(ref CountReader reader)
    {
        CopyMeans(ref reader, _versions, Begin("wal_peak_bytes_mean"));
        reader.Copy(_versions * _versions, Begin("verdict"));
        if (config.CanStopServing)
        {
            CopyMeans(ref reader, _versions * _modes, Begin("write_stall_mean"));
            reader.Copy(2 * _modes * _versions * _versions, Begin("failover"));
        }
    }

    private void ReadFormat13(ref CountReader reader)
    {
        const int Failures = 5, Cases = 6;
        reader.Skip(1);
        reader.Copy(_versions * _modes * Failures * Cases, Begin("rare_failures"));
    }

    /// <summary>Only damaged counts can overflow.</summary>
    private static void WriteSums(long[] sums, CountWriter block) =>
        block.Write(sums.Any(sum => sum < 0) ? throw CountReader.Damaged() : sums);
}
