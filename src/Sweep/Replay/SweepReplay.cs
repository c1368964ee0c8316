using System.Text.Json.Nodes;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Parquet;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Rows;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Replay;

/// <summary>One scenario of a sweep, drawn again.</summary>
public sealed class SweepReplay : ReplaySource
{
    private readonly SweepConfig _config;
    private readonly SweepJob _job;
    private readonly long _scenario;
    private bool _isPoint;

    private SweepReplay(SweepConfig config, SweepJob job, long scenario, in ScenarioParameters parameters, Fault[] timeline)
        : base(in parameters, timeline) => (_config, _job, _scenario) = (config, job, scenario);

    /// <inheritdoc/>
    public override string Name => _scenario.ToString(CultureInfo.InvariantCulture);

    /// <inheritdoc/>
    public override string Title => _config.Title;

    /// <inheritdoc/>
    public override string Heading => _isPoint ? "a point of the map" : $"scenario {Name}";

    /// <inheritdoc/>
    public override IReadOnlyList<ProtocolVersion> Protocols => _job.Protocols;

    /// <summary>The model version that simulated the stored rows.</summary>
    internal int StoredModelVersion => _config.ModelVersion;

    /// <summary>All versions of the sweep that this program can simulate.</summary>
    public override IReadOnlyList<ProtocolVersion> DefaultVersions => Protocols;

    /// <summary>Draws a scenario by number. See <see cref="RunOptions.Origin"/> for the origin.</summary>
    /// <exception cref="ConfigException">All of the sweep's protocols are defined by another program.</exception>
    public static SweepReplay Draw(SweepConfig config, long scenario, string origin)
    {
        // Only the trace checks the invariants. A simulator with an observer is not precompiled, and a second one would double the wait.
        var job = new SweepJob(config.WithoutRecords(), new RunOptions { Origin = origin, Threads = 1 }, rowsEvery: 1);
        var drawn = new ScenarioBuffer(job.Source).Draw(scenario);
        return new(config, job, scenario, in drawn.Parameters, [.. drawn.Faults]);
    }

    /// <summary>A point of the map of one cluster, given as a sweep of that one scenario.</summary>
    internal static SweepReplay OfPoint(SweepConfig scenario, string origin)
    {
        var replay = Draw(scenario, 0, origin);
        replay._isPoint = true;
        return replay;
    }

    /// <summary>Omits the sweep's title, which does not describe one scenario.</summary>
    public override string Introduction(string versions) => $"{Heading} under {versions}";

    /// <inheritdoc/>
    public override IReadOnlyList<RowColumn> ColumnsOf(TrialRow row) => row.Schema.Columns;

    /// <inheritdoc/>
    public override TrialRow Row(ProtocolVersion protocol) => Row(protocol, _job);

    /// <summary>Whether an earlier release gave this row, without some corrections of spec/model.md §24.</summary>
    internal bool IsFromEarlierRelease(ProtocolVersion protocol, TrialRow stored) =>
        _job.AsInEarlierReleases().Any(earlier => Row(protocol, earlier).DifferencesFrom(stored).Count == 0);

    private TrialRow Row(ProtocolVersion protocol, SweepJob job)
    {
        using var file = new MemoryStream();
        new PartSimulator(job).TryWrite(new Part(0, _scenario, 1), file, CancellationToken.None, out _);
        using var reader = RowReader.Open(file.ToArray(), "replay");
        return TrialRow.Read(reader, Array.IndexOf(_job.Protocols, protocol));
    }

    /// <summary>The row stored in a results folder, or null.</summary>
    /// <exception cref="Parquet.ParquetFormatException">The row's file is damaged.</exception>
    /// <exception cref="StorageException">It cannot be read.</exception>
    public TrialRow? StoredRow(ResultsLayout layout, ProtocolVersion protocol) => StoredRow(layout, _config, _scenario, protocol);

    /// <summary>The same without a replay, which a version from another program does not have.</summary>
    internal static TrialRow? StoredRow(ResultsLayout layout, SweepConfig config, long scenario, ProtocolVersion protocol)
    {
        var part = PartOf(layout, config, scenario);
        string path = layout.RowsPath(part.Index);
        if (scenario % config.RowsEvery != 0 || !File.Exists(path))
        {
            return null;
        }

        long storedBefore = (scenario - part.FirstScenario) / config.RowsEvery;
        return StorageException.Guard(path, () =>
        {
            using var reader = RowReader.Open(path);
            if (reader.Schema.Columns.Zip(SweepColumns.SchemaOf(config).Columns).Any(pair => pair.First.Name != pair.Second.Name))
            {
                throw new ParquetFormatException($"{path}: expected the columns of this sweep, found those of another");
            }

            return TrialRow.Read(reader, (storedBefore * config.Protocols.Count) + config.Protocols.ToList().IndexOf(protocol));
        });
    }

    /// <summary>The file with the scenario's rows, if they are stored.</summary>
    public string StoredPath(ResultsLayout layout) => layout.RowsPath(PartOf(layout, _config, _scenario).Index);

    internal override ScenarioParameters ParametersOf(ProtocolVersion protocol)
    {
        var source = protocol.IsVariant ? _config.CreateSource(protocol) : _job.Source;
        return new ScenarioBuffer(source).Draw(_scenario).Parameters;
    }

    internal override (string Key, JsonNode Name) Identity => ("scenario", _scenario);

    private protected override Exception Failure(ProtocolVersion protocol, ModelViolationException violation) =>
        new TrialFailedException(_job.Options.Origin, _config.Seed, _scenario, protocol.Name, violation);

    /// <summary>A timed or extended sweep may have shorter parts than its count implies.</summary>
    private static Part PartOf(ResultsLayout layout, SweepConfig config, long scenario) =>
        FolderAudit.InFolder(layout, new(config.Count, config.RowsEvery)).PartOf(scenario);
}
