using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Counting;

/// <summary>
/// Finds a typical scenario for each map cell: the first with the cell's most frequent outcome or change. It reruns the sweep's first
/// scenarios, in under a second, so the result is repeatable but a rare cell may have none. Custom protocols never have any, because
/// this program may be unable to simulate them. Nor do hidden versions, which have no figures.
/// </summary>
internal sealed class TypicalScenarios
{
    internal const int Most = 16_384;

    /// <summary>The text for a cell without a typical scenario.</summary>
    internal static readonly string None = string.Create(CultureInfo.InvariantCulture, $"none of the first {Most:N0} scenarios");

    private readonly Dictionary<string, Found> _found;

    /// <summary>Whether there are typical scenarios for a version.</summary>
    internal static bool Has(ProtocolVersion version) => version.IsBuiltIn;

    internal TypicalScenarios(SweepConfig config, IReadOnlyList<SweepMap> maps, IReadOnlyList<ProtocolPair> pairs)
    {
        var shown = config.Shown.Where(Has).ToHashSet();
        bool[] known = [.. config.Protocols.Select(shown.Contains)];
        _found = maps.ToDictionary(map => map.Name, map => new Found(map, known, pairs));
        var simulator = new BatchSimulator(config, config.CreateSource()) { Runs = shown.Contains };
        var places = new BatchPlaces(maps, config.Protocols.Count);
        var count = (int)Math.Min(Most, config.Count);
        for (var first = 0; first < count; first += BatchSimulator.Capacity)
        {
            var batch = simulator.Simulate(first, Math.Min(BatchSimulator.Capacity, count - first), CancellationToken.None);
            places.Find(batch);
            foreach (var found in _found.Values)
            {
                found.Note(first, batch, places);
            }
        }
    }

    internal Found Of(SweepMap map) => _found[map.Name];

    internal sealed class Found
    {
        private readonly SweepMap _map;
        private readonly CellNumbers _cells;

        /// <summary>By protocol, cell and outcome: the scenario's index plus 1, or 0 for none.</summary>
        private readonly int[] _scenarios;

        /// <summary>The same by pair, cell and change: of outcome, and of time.</summary>
        private readonly int[] _changed, _timed;
        private readonly ProtocolPair[] _pairs;
        private readonly bool[] _known;

        internal Found(SweepMap map, bool[] known, IReadOnlyList<ProtocolPair> pairs)
        {
            (_map, _cells, _pairs, _known) = (map, new CellNumbers(map.X.Axis, map.Y.Axis), [.. pairs], known);
            _scenarios = new int[known.Length * _cells.PerProtocol * Fates.Count];
            _changed = new int[pairs.Count * _cells.PerProtocol * FateChanges.Count];
            _timed = new int[_changed.Length];
        }

        /// <summary>A scenario of a cell with a certain outcome under a protocol; null if none was found.</summary>
        internal long? ScenarioOf(int protocolIndex, int xIndex, int yIndex, Fate fate) =>
            ScenarioAt(_scenarios[(_cells.Of(protocolIndex, xIndex, yIndex) * Fates.Count) + (int)fate]);

        /// <summary>A scenario with the typical change of a cell of <see cref="MapCounts.PairAt"/>; null if none was found.</summary>
        internal long? ScenarioOf(int pairIndex, int xIndex, int yIndex, Changes cell) =>
            ScenarioAt((cell.AreOfTimes ? _timed : _changed)[(_cells.Of(pairIndex, xIndex, yIndex) * FateChanges.Count) + cell.Typical]);

        /// <summary>Records the first scenario for each cell and outcome, or change.</summary>
        internal void Note(int firstScenario, TrialBatch batch, BatchPlaces places)
        {
            var cells = places.CellsOf(_map, _cells);
            for (var row = 0; row < cells.Length; row += batch.ProtocolCount)
            {
                var numbered = firstScenario + (row / batch.ProtocolCount) + 1;
                for (var trial = row; trial < row + batch.ProtocolCount; trial++)
                {
                    if (!_known[trial - row])
                    {
                        continue;
                    }

                    NoteFirst(ref _scenarios[(cells[trial] * Fates.Count) + (int)FateAt(trial)], numbered);
                }

                for (var pairIndex = 0; pairIndex < _pairs.Length; pairIndex++)
                {
                    if (!_known[_pairs[pairIndex].First] || !_known[_pairs[pairIndex].Second])
                    {
                        continue;
                    }

                    var (first, second) = (row + _pairs[pairIndex].First, row + _pairs[pairIndex].Second);
                    var cell = cells[second] + _cells.FromProtocolToPair(_pairs[pairIndex].Second, pairIndex);
                    NoteFirst(ref _changed[(cell * FateChanges.Count) + (int)FateChanges.Of(FateAt(first), FateAt(second))], numbered);
                    var timed = Changes.TimeChangeOf(Timings.Of(batch, first, second), FateAt(first), FateAt(second));
                    NoteFirst(ref _timed[(cell * FateChanges.Count) + (int)timed], numbered);
                }
            }

            Fate FateAt(int trial) => TrialKind.FateOf(batch.Kinds[trial]);
        }

        private static long? ScenarioAt(int found) => found > 0 ? found - 1 : null;

        private static void NoteFirst(ref int first, int numbered) => first = first == 0 ? numbered : first;
    }
}
