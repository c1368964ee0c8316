using System.Text.Json.Nodes;
using WalSweep.Readers;

namespace WalSweep.Questions.Sizing;

/// <summary>A cluster as described on the command line. Values use config syntax; null means the default.</summary>
internal sealed record ClusterNumbers
{
    private const double _leastCapacityBytes = 16.0 * (1L << 30);

    /// <summary>The catch-up rate is guessed from the busiest period of this length, because a brief spike says nothing about it.</summary>
    private const double _sustainedS = 600;

    private static readonly Dictionary<string, string> _options = new()
    {
        ["parameters.write_rate"] = "--write-rate",
        ["parameters.catchup_rate"] = "--catchup-rate",
        ["parameters.entry_bytes"] = "--entry-size",
        ["parameters.checkpoint_window"] = "--checkpoint-window",
        ["parameters.volume_bytes"] = "--volume",
        ["parameters.rebuild_rate"] = "--rebuild-rate",
    };

    /// <summary>How fast the log grows; null with a <see cref="History"/>.</summary>
    public string? WriteRate { get; init; }

    public WriteHistory? History { get; init; }

    /// <summary>The real server; null for a WalSweep protocol.</summary>
    public SystemProfile? System { get; init; }

    public string? CheckpointWindow { get; init; }

    public string? CatchupRate { get; init; }

    public string? EntrySize { get; init; }

    public string? VolumeSize { get; init; }

    public string? RebuildRate { get; init; }

    /// <summary>The write rate as typed, or else the catch-up rate. An answer gives both in its unit.</summary>
    public TypedRate? TypedLogRate { get; init; }

    public TypedRate? TypedRebuildRate { get; init; }

    /// <summary>The free space for the log.</summary>
    public double? DiskBytes { get; init; }

    /// <summary>PostgreSQL's max_wal_size.</summary>
    public double? MaxWalBytes { get; init; }

    /// <summary>The real server's settings today.</summary>
    public ServerSettings Settings { get; init; } = new();

    /// <summary>Ignored for a real server.</summary>
    public ProtocolVersion Protocol { get; init; } = ProtocolVersion.V2;

    public ProtocolVersion Version => System is null ? Protocol : ProtocolVersion.V15;

    /// <summary>Whether a replay has neither rounds nor a reservation to run out of, as under V1.5.</summary>
    public bool ChasesHead => Version is { Retention: RetentionRule.Holds, CatchesUpInRounds: false };

    /// <summary>A real server's entries vary in size, so small ones keep the answer exact.</summary>
    private string? EntryText => EntrySize ?? (System is null ? null : "512B");

    /// <summary>A byte rate in config syntax.</summary>
    public static string RateText(double bytesPerS) => Units.Format(Math.Ceiling(bytesPerS), UnitKind.ByteRate);

    /// <summary>
    /// The cluster as a config: one replica and best effort, because a quorum would block writes and leave no backlog. Only the
    /// retention limits a catch-up. The outage is a duration or a distribution, and the device also fits <paramref name="copyBytes"/>,
    /// the WAL written during a copy.
    /// </summary>
    public JsonObject ToJson(string name, JsonNode outage, double retentionBytes, double copyBytes = 0)
    {
        var (peakPerS, windowBytes) =
            (History?.Peak.BytesPerS ?? 0, Units.TryParse(CheckpointWindow ?? "", UnitKind.Size, out var given) ? given : 0);
        var forCopyBytes = SizeText.RoundedUpBytes(CopyAdvice.DeviceMargin * (copyBytes + (2 * windowBytes)), isDecimal: false);
        var capacityBytes = Math.Max(2 * Math.Max(retentionBytes, windowBytes), forCopyBytes);
        var leastCapacityBytes = _leastCapacityBytes;
        if (LeastRetention.SizesDevice(Version))
        {
            // The size is the device's, and nothing is retained beyond the checkpoint window.
            var keptBytes = CheckpointWindow is null ? new ScenarioParameters().CheckpointWindowBytes : windowBytes;
            (capacityBytes, leastCapacityBytes) = (copyBytes > 0 ? capacityBytes : retentionBytes, VolumeParameters.WalCapacityBytes.Min);
            (capacityBytes, retentionBytes) = (Math.Max(capacityBytes, keptBytes), keptBytes);
        }

        var parameters = new JsonObject
        {
            ["replicas"] = 1,
            ["entry_bytes"] = EntryText,
            ["write_rate"] = WriteRate ?? RateText(peakPerS),
            ["catchup_rate"] = CatchupRate ?? GuessedReplay(),

            // A real server guarantees nothing beyond its retention.
            ["checkpoint_window"] = System is null ? CheckpointWindow : SizeText.InConfig(VolumeParameters.CheckpointWindow.Min),
            ["reconnect_interval"] = System is null ? null : Units.Format(System.ReconnectS, UnitKind.Duration),
            ["retention_bytes"] =
                SizeText.InConfig(Math.Clamp(retentionBytes, VolumeParameters.RetentionBytes.Min, LeastRetention.MostBytes)),
            ["retention_time"] = "none",
            ["reservation_ttl"] = "none",
            ["reservation_bytes"] = "0B",
            ["wal_capacity_bytes"] = SizeText.InConfig(Math.Clamp(capacityBytes, leastCapacityBytes, LeastRetention.MostBytes)),
            ["volume_bytes"] = VolumeSize,
            ["rebuild_rate"] = RebuildRate,
        };
        foreach (var missing in parameters.Where(parameter => parameter.Value is null).ToList())
        {
            parameters.Remove(missing.Key);
        }

        return new()
        {
            ["name"] = name,
            ["count"] = 10_000,
            ["protocols"] = new JsonArray(Version.Name),
            ["durability"] = "best_effort",
            ["parameters"] = parameters,
            ["weather"] = new JsonObject { ["outage"] = outage },
        };
    }

    /// <summary>The validated config, with a placeholder outage.</summary>
    /// <exception cref="ConfigException">A number is out of range. Messages name its option.</exception>
    public SweepConfig ToConfig()
    {
        try
        {
            var json = ToJson("size", "1s", _leastCapacityBytes / 4).ToJsonString();
            return ConfigReader.Parse(Encoding.UTF8.GetBytes(json), "", Environment.CurrentDirectory);
        }
        catch (ConfigException refusal)
        {
            // An invalid write rate also makes the derived catch-up rate invalid. Report that only if the user gave one.
            var given = refusal.Errors.Where(error => error.Path != "parameters.catchup_rate" || CatchupRate is not null)
                .DefaultIfEmpty(refusal.Errors[0]);
            throw new ConfigException(
                [.. given.Select(error => new ConfigError(new(OptionOf(error.Path)), "", error.Message + EntriesOf(error.Path)))]);
        }
    }

    private static double SustainedPerS(WriteHistory history) =>
        history.SpanS <= _sustainedS ? history.MeanPerS : history.BytesIn(history.BusiestStart(_sustainedS), _sustainedS) / _sustainedS;

    /// <summary>Unlike a config's default, it has no least rate, because a real server's entries have no fixed size.</summary>
    private JsonNode GuessedReplay() => History is null
        ? new JsonObject { [SpecReader.Of] = VolumeParameters.WriteRate.Key, [SpecReader.Times] = AutoRule.CatchupOfWriteRate }
        : RateText(GuessedReplayPerS(History));

    /// <summary>Other versions give up when a burst outruns the replay. A mere guess must not cause that.</summary>
    private double GuessedReplayPerS(WriteHistory history) => Math.Max(
        AutoRule.CatchupOfWriteRate * SustainedPerS(history), ChasesHead ? 0 : 2 * history.Peak.BytesPerS);

    private string OptionOf(string path) =>
        History is not null
            && (path == VolumeParameters.WriteRate.Path || (path == VolumeParameters.CatchupRate.Path && CatchupRate is null))
            ? "--writes, its highest rate"
            : _options.GetValueOrDefault(path, path);

    /// <summary>Explains why a rate given in bytes is refused in entries.</summary>
    private string EntriesOf(string path) =>
        path is "parameters.write_rate" or "parameters.catchup_rate"
            ? $" entries of {EntryText ?? "4KiB"}; change their size with --entry-size"
            : "";
}
