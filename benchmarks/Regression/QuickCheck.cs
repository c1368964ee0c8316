using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using WalSweep.Benchmarks.Probe;
using WalSweep.Cli;

namespace WalSweep.Benchmarks.Regression;

/// <summary>The default check: builds only the core of both revisions, and lets their probes take short turns on one core.</summary>
/// <remarks>
/// Short turns even out changes in the machine's speed. They cannot even out that each process runs slightly different machine code.
/// So a pair of processes gives one ratio for each row, however many turns it takes.
/// </remarks>
internal static class QuickCheck
{
    /// <summary>Scenarios of the short sweep.</summary>
    public const long DefaultScenarios = 16_384;

    /// <summary>The same source, built and run again, can differ by a per cent or two.</summary>
    public const double DefaultTolerance = 0.03;

    private const int _leastPairs = 5;
    private const int _mostPairs = 16;
    private const int _passTurns = 21;
    private const int _sweeps = 3;
    private const int _mostWarmUps = 20;

    /// <summary>The sweep with failovers is this many times shorter, so that both take about as long.</summary>
    private const int _scenariosPerFailover = 2;

    /// <summary>A probe is warm when compiling takes less than this share of its time.</summary>
    private const double _warmShare = 0.2;

    /// <summary>After this time, a row in doubt gets only the pairs that could prove a slowdown.</summary>
    private static readonly TimeSpan _lastStart = TimeSpan.FromSeconds(130);

    /// <summary>Runs it.</summary>
    /// <inheritdoc cref="FullCheck.Run"/>
    public static CheckResult Run(
        Git git, Workspace workspace, Checkout older, Checkout newer, CheckOptions options, Streams streams, CancellationToken stop)
    {
        var clock = Stopwatch.StartNew();
        streams.Say($"building old: {older}\nbuilding new: {newer}");
        var subjects = Task.WhenAll(
            Task.Run(new SubjectBuilder(git, older, stop).BuildCore, CancellationToken.None),
            Task.Run(new SubjectBuilder(git, newer, stop).BuildCore, CancellationToken.None)).GetAwaiter().GetResult();
        string[] newRows = subjects[1].Rows(), shared = [.. newRows.Intersect(subjects[0].Rows())];
        string[] versions = [.. shared.Except([Request.Check])];
        var scenarios = options.Scenarios ?? DefaultScenarios;
        var failovers = Math.Max(1, scenarios / _scenariosPerFailover);
        string[] configs =
        [
            ConfigCopy.Write(git, ConfigCopy.FixedSweep, workspace["sweep.json"], scenarios, versions),
            ConfigCopy.Write(git, "configs/failover.json", workspace["failover.json"], failovers, versions),
        ];
        string[] oldPasses = [Request.Draw, .. shared, Request.Failover], newPasses = [Request.Draw, .. newRows, Request.Failover];

        List<(Reading? Old, Reading New)> readings = [];
        for (var pairs = 1; ; pairs++)
        {
            streams.Say(string.Create(CultureInfo.InvariantCulture, $"pair {pairs}, after {clock.Elapsed.TotalSeconds:0} s"));
            readings.AddRange(MeasurePair(subjects, configs, oldPasses, newPasses));
            if (pairs < (options.Pairs ?? _leastPairs))
            {
                continue;
            }

            var rows = readings.GroupBy(pair => pair.New.Name).ToLookup(row => row.First().Old is not null);
            var comparisons = rows[true].Select(
                row => Comparison.Of([.. row.Select(pair => pair.Old!)], [.. row.Select(pair => pair.New)], options.Tolerance));
            var result = new CheckResult(options, older, newer, pairs, [.. comparisons], subjects[0].Digests() == subjects[1].Digests())
            {
                NewVersions = [.. rows[false].Select(row => Comparison.Summary([.. row.Select(pair => pair.New)]))],
            };
            if (options.Pairs is not null || !NeedsMorePairs(result, clock.Elapsed))
            {
                return result;
            }
        }
    }

    /// <summary>Whether a row is in doubt. Even a slow machine gets enough pairs to prove a slowdown.</summary>
    internal static bool NeedsMorePairs(CheckResult result, TimeSpan elapsed) =>
        !result.IsRegression
        && result.Comparisons.Any(comparison => comparison.Finding == Finding.InDoubt)
        && result.Pairs < _mostPairs
        && (elapsed < _lastStart || result.Pairs < PairedRatios.LeastPairs(Comparison.Confidence));

    /// <summary>The turn with the median ratio, which disturbed turns hardly move. It gets all that any turn allocated.</summary>
    internal static (Reading? Old, Reading New) MedianTurn(IReadOnlyList<(Reading? Old, Reading New)> turns)
    {
        var (old, current) = turns.OrderBy(turn => turn.New.TimeNs / (turn.Old?.TimeNs ?? 1)).ElementAt(turns.Count / 2);
        return (
            old is null ? null : old with { AllocatedBytes = Comparison.AllocatedBy([.. turns.Select(turn => turn.Old!)]) },
            current with { AllocatedBytes = Comparison.AllocatedBy([.. turns.Select(turn => turn.New)]) });
    }

    /// <summary>Starts a process of each revision, and returns a pair of readings for each row.</summary>
    private static List<(Reading? Old, Reading New)> MeasurePair(
        Subject[] subjects, string[] configs, string[] oldPasses, string[] newPasses)
    {
        using var older = subjects[0].StartTurns(configs);
        using var newer = subjects[1].StartTurns(configs);

        // Both do the same amount of work, because the runtime optimises a method after a number of calls.
        for (var round = 0; round < _mostWarmUps; round++)
        {
            older.Send(string.Join(' ', [Request.WarmUp, .. oldPasses]));
            newer.Send(string.Join(' ', [Request.WarmUp, .. newPasses]));
            if (Math.Max(Share(older.Receive()), Share(newer.Receive())) < _warmShare)
            {
                break;
            }
        }

        older.PinToOneCore();
        newer.PinToOneCore();
        var turns = Enumerable.Repeat(newPasses, _passTurns).SelectMany(names => names).Select(PassInTurn).ToList();
        foreach (var sweep in Enumerable.Repeat<string[]>([Request.FailoverSweep, Request.Sweep], _sweeps).SelectMany(names => names))
        {
            // A sweep is too long for one turn. Both run at once, so the system's scheduler makes them take turns on their core.
            older.Send(sweep);
            newer.Send(sweep);
            turns.Add((Read(older.Receive()), Read(newer.Receive())));
        }

        return [.. turns.GroupBy(turn => turn.New.Name).Select(row => MedianTurn([.. row]))];

        (Reading? Old, Reading New) PassInTurn(string name)
        {
            var first = Random.Shared.Next(2) == 0 ? Read(newer.Ask(name)) : null;
            var old = oldPasses.Contains(name) ? Read(older.Ask(name)) : null;
            return (old, first ?? Read(newer.Ask(name)));
        }

        static Reading Read(string answer) => JsonSerializer.Deserialize<Reading>(answer)!;

        static double Share(string answer) => double.Parse(answer, CultureInfo.InvariantCulture);
    }
}
