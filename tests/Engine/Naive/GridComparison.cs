using System.Collections.Concurrent;

namespace WalSweep.Tests.Engine.Naive;

/// <summary>
/// Runs the grid scenarios of one version on both simulators. This is the slowest test work, so the agreement and coverage tests share
/// it.
/// </summary>
internal sealed class GridComparison
{
    private const int _shownDifferences = 3;
    private const int _scenariosPerBatch = 64;

    /// <summary>More examples would add nothing.</summary>
    private const int _mostDifferences = 20;

    private static readonly ConcurrentDictionary<ProtocolVersion, Lazy<GridComparison>> _done = [];

    private readonly StringBuilder _differences = new();

    /// <summary>Compares the wanted number of scenarios, and then a third as many with a wrong rate_estimate.</summary>
    internal GridComparison(ProtocolVersion version, int wanted, int firstSeed = 0)
    {
        Compare(version, seed => GridScenarios.Draw((ulong)(firstSeed + seed), version), wanted);
        Compare(version, seed => GridEstimates.Draw((ulong)(firstSeed + seed), version), wanted + (wanted / 3));
    }

    /// <summary>How many scenarios fit the grid, so that their outcomes could be compared.</summary>
    internal int Compared { get; private set; }

    /// <summary>How many of these have different outcomes.</summary>
    internal int Differences { get; private set; }

    internal string FirstDifferences => _differences.ToString();

    /// <summary>For everything that happened: in how many scenarios, and in how many of those compared.</summary>
    internal Dictionary<string, (int Drawn, int Compared)> Words { get; } = new(StringComparer.Ordinal);

    /// <summary>The full sample on the fixed seeds, which are known to cover every rare event.</summary>
    internal static GridComparison Of(ProtocolVersion version) =>
        _done.GetOrAdd(version, version => new(() => new GridComparison(version, FullSize(version)))).Value;

    /// <summary>A variant shares most of its rules with V2, so fewer scenarios do.</summary>
    internal static int FullSize(ProtocolVersion version) =>
        ProtocolVersion.Generations.Contains(version) || ProtocolVersion.Successors.Contains(version) ? 10_000 : 5_000;

    private void Compare(ProtocolVersion version, Func<int, GridScenario> draw, int wanted)
    {
        var trials = Enumerable.Range(0, int.MaxValue).Select(draw).Chunk(_scenariosPerBatch)
            .SelectMany(batch => batch.Zip(InParallel.Map(batch, scenario => scenario.RunNaively(version))));
        foreach (var (scenario, naive) in trials.TakeWhile(_ => Compared < wanted && Differences < _mostDifferences))
        {
            var engine = NaiveAgreementTests.RunEngine(scenario, version);
            foreach (var word in GridCoverageTests.WordsOf(scenario, version, engine, naive))
            {
                var (drawn, compared) = Words.GetValueOrDefault(word);
                Words[word] = (drawn + 1, compared + (naive.OffGrid is null ? 1 : 0));
            }

            if (naive.Outcome is { } outcome)
            {
                Compared++;
                if (!NaiveAgreementTests.AreEqual(outcome, engine) && ++Differences <= _shownDifferences)
                {
                    _differences.AppendLine(NaiveAgreementTests.Explain(scenario, version, ("naive", outcome), ("engine", engine)));
                }
            }
        }
    }
}
