using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Counting;

/// <summary>
/// Finds a typical scenario for each map cell: the first with the cell's most frequent outcome. It looks only at the sweep's
/// first scenarios, so a rare cell may have none. Custom protocols never have any, because this program may be unable to simulate them.
/// Nor do hidden versions, which have no figures.
/// </summary>
internal sealed class TypicalScenarios
{
    internal const int Most = 16_384;

    private readonly Dictionary<string, Found> _found;
    private readonly Lock _gate = new();
    private int _noted, _scenarios;

    /// <summary>It has found nothing yet. <paramref name="counts"/> only give the maps.</summary>
    internal TypicalScenarios(SweepConfig config, SweepAccumulator counts)
    {
        bool[] known = [.. config.Protocols.Select(version => Has(version) && config.Shown.Contains(version))];
        _found = counts.Maps.ToDictionary(map => map.Map.Name, map => new Found(map.Map, known));
    }

    /// <summary>The text for a cell without a typical scenario.</summary>
    internal string None => string.Create(CultureInfo.InvariantCulture, $"none of the first {_scenarios:N0} scenarios");

    /// <summary>Whether there are typical scenarios for a version.</summary>
    internal static bool Has(ProtocolVersion version) => version.IsBuiltIn;

    /// <summary>Simulates the first scenarios again, unless <paramref name="ofRun"/> has seen them all while the sweep ran.</summary>
    internal static TypicalScenarios Of(
        SweepConfig config, SweepAccumulator counts, TypicalScenarios? ofRun, SavedTrials saved, CancellationToken stop)
    {
        var wanted = (int)Math.Min(Most, config.Count);
        SavedScenarios Find()
        {
            var scenarios = WorkBudget.ScenariosOf(config, Most, stop: stop);
            var typical = ofRun?._noted >= wanted ? ofRun : Simulate(config, counts, scenarios, stop);
            return new(scenarios < wanted ? scenarios : Most, [.. counts.Maps.Select(map => typical.Of(map.Map).Entries(scenarios))]);
        }

        var key = new SavedKey(Study.TypicalScenarios, config, wanted, config.Shown) { Options = [SweepTally.FormatOf(config)] };
        var found = saved.GetOrSimulate(key, Find);
        var restored = new TypicalScenarios(config, counts) { _scenarios = found.Scenarios };
        foreach (var (map, entries) in counts.Maps.Zip(found.ByMap))
        {
            restored.Of(map.Map).Fill(entries);
        }

        return restored;
    }

    /// <summary>Looks at a batch whose places are found. Batches may come in any order, and from any thread.</summary>
    internal void Note(TrialBatch batch, BatchPlaces places, IReadOnlyList<MapCounts> maps)
    {
        // The scenarios of a batch are in ascending order.
        var firstLate = batch.Ordinals.AsSpan(0, batch.ScenarioCount).IndexOfAnyExceptInRange(0, Most);
        var early = firstLate >= 0 ? firstLate : batch.ScenarioCount;
        lock (_gate)
        {
            _noted += early;
            foreach (var map in early > 0 ? maps : [])
            {
                Of(map.Map).Note(map.Map, batch, early, places);
            }
        }
    }

    private static TypicalScenarios Simulate(SweepConfig config, SweepAccumulator counts, int scenarios, CancellationToken stop)
    {
        var typical = new TypicalScenarios(config, counts);
        var simulator = new BatchSimulator(config, config.CreateSource()) { Runs = config.Shown.Where(Has).ToHashSet().Contains };
        var places = new BatchPlaces(counts.Maps.Select(map => map.Map), config.Protocols.Count);
        for (var first = 0; first < scenarios; first += BatchSimulator.Capacity)
        {
            var batch = simulator.Simulate(first, Math.Min(BatchSimulator.Capacity, scenarios - first), stop);
            places.Find(batch);
            typical.Note(batch, places, counts.Maps);
        }

        return typical;
    }

    internal Found Of(SweepMap map) => _found[map.Name];

    internal sealed record SavedScenarios(int Scenarios, List<List<Entry>> ByMap);

    /// <summary>A value in the table of <see cref="Found"/>.</summary>
    internal readonly record struct Entry(int Place, int Value);

    internal sealed class Found
    {
        private readonly CellNumbers _cells;

        /// <summary>By protocol, cell and outcome: the scenario's index plus 1, or 0 for none.</summary>
        private readonly int[] _scenarios;
        private readonly bool[] _known;

        internal Found(SweepMap map, bool[] known)
        {
            (_cells, _known) = (new CellNumbers(map.X.Axis, map.Y.Axis), known);
            _scenarios = new int[known.Length * _cells.PerProtocol * OutcomeKinds.Count];
        }

        /// <summary>A scenario of a cell with a certain outcome under a protocol; null if none was found.</summary>
        internal long? ScenarioOf(int protocolIndex, int xIndex, int yIndex, OutcomeKind kind) =>
            ScenarioAt(_scenarios[(_cells.Of(protocolIndex, xIndex, yIndex) * OutcomeKinds.Count) + (int)kind]);

        /// <summary>What it found among the sweep's first scenarios. Most places are empty.</summary>
        internal List<Entry> Entries(int scenarios)
        {
            List<Entry> entries = [];
            for (var place = 0; place < _scenarios.Length; place++)
            {
                if (_scenarios[place] > 0 && _scenarios[place] <= scenarios)
                {
                    entries.Add(new(place, _scenarios[place]));
                }
            }

            return entries;
        }

        internal void Fill(List<Entry> entries) => entries.ForEach(entry => _scenarios[entry.Place] = entry.Value);

        /// <summary>Records the first scenario for each cell and outcome among the batch's first scenarios.</summary>
        internal void Note(SweepMap map, TrialBatch batch, int scenarios, BatchPlaces places)
        {
            var cells = places.CellsOf(map, _cells);
            for (var row = 0; row < scenarios * batch.ProtocolCount; row += batch.ProtocolCount)
            {
                var numbered = (int)batch.Ordinals[row / batch.ProtocolCount];
                for (var trial = row; trial < row + batch.ProtocolCount; trial++)
                {
                    if (!_known[trial - row])
                    {
                        continue;
                    }

                    NoteFirst(ref _scenarios[(cells[trial] * OutcomeKinds.Count) + (int)OutcomeAt(trial)], numbered);
                }
            }

            OutcomeKind OutcomeAt(int trial) => TrialKind.OutcomeOf(batch.Kinds[trial]);
        }

        private static long? ScenarioAt(int found) => found > 0 ? found - 1 : null;

        private static void NoteFirst(ref int first, int numbered) => first = first == 0 ? numbered : Math.Min(first, numbered);
    }
}
