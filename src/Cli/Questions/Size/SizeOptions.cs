using System.CommandLine;
using WalSweep.Questions.Sizing;
using WalSweep.Readers;
using static WalSweep.Cli.CommandSyntax;

namespace WalSweep.Cli;

/// <summary>The arguments and options of <c>size</c>.</summary>
internal sealed class SizeOptions
{
    private readonly Argument<string?> _config =
        OptionalArgument("CONFIG", "A sweep's config, in place of the write rate and the outages.");

    private readonly Option<string?> _outage = TextOption("--outage", "TIME", "How long an outage lasts, such as 40s.");
    private readonly Option<string?> _outages =
        TextOption("--outages", "FILE", "A log of outages, checks or events: CSV, JSON, Excel or Parquet.");
    private readonly Option<string?> _target =
        TextOption("--target", "SHARE", "Share of outages to cover. [default: 99%; for a single outage, every start time]");
    private readonly Option<string?> _perMonth = TextOption("--per-month", "N", "Outages per month, to estimate rebuilds per month.");
    private readonly Option<string?> _save = TextOption("--save", "FILE", "Saves this cluster as a config, for walsweep run.");
    private readonly Option<string?> _out = SweepArguments.Out("Writes a slide, sizing.png, into this folder.");
    private readonly Option<bool> _json = new("--json") { Description = "Prints the sizes as JSON." };
    private readonly Option<int?> _threads = SweepArguments.Threads();
    private readonly ClusterOptions _cluster = new();
    private readonly Option<string?> _history =
        TextOption("--writes", "FILE", "A history of writes, or PostgreSQL's log of checkpoints, in place of --write-rate.");
    private readonly LogOptions _writes = LogOptions.OfWrites(), _log = LogOptions.OfOutages();

    public void AddTo(Command command)
    {
        _config.Suggest(() => ShippedConfigs.Names(ShippedConfigs.Sweeps));
        command.Add(_config);
        Array.ForEach<Option>([_cluster.WriteRate, _history, _outage, _outages, _cluster.Retention, _target], command.Add);
        OptionGroup.AddTo(
            command,
            new("The cluster", _cluster.Numbers),
            new("The answer", [_perMonth, _save, _out, _json, _threads]),
            new("How to read --outages", _log.Own),
            new("How to read --writes", _writes.Own),
            new("How to read either file", [.. _log.Shared, .. _writes.Shared]) { TwinsFor = _history.Name });
    }

    /// <summary>Validates the options. No file is read yet.</summary>
    public SizeRequest Read(ParseResult result)
    {
        var (config, outage) = (result.GetValue(_config), SizeValues.Outage(result, _outage));
        var request = new SizeRequest
        {
            ConfigPath = config is null ? null : ShippedConfigs.FindFile(config) ?? config,
            Log = result.GetValue(_outages),
            Columns = _log.Read(result),
            Cluster = _cluster.Read(result),
            WritesPath = result.GetValue(_history),
            WritesChoice = _writes.Read(result),
            OtherWords = TypedOptions(result, option => !_log.All.Concat(_writes.All).Contains(option)),
            OutageText = outage?.Text,
            OutageS = outage?.Value ?? 0,
            Retention = result.GetValue(_cluster.Retention)?.FirstOrDefault(),
            Target = SizeValues.Share(result.GetValue(_target)),
            HasTarget = result.GetValue(_target) is not null,
            PerMonth = SizeValues.PerMonth(result.GetValue(_perMonth)),
            SavePath = result.GetValue(_save),
            OutPath = result.GetValue(_out),
            AsJson = result.GetValue(_json),
            Threads = SweepArguments.OrAllProcessors(result.GetValue(_threads)),
        };
        if (request is { Cluster.Settings: { Today: null, SlotLimit: not null }, OutageText: null, Log: null })
        {
            // Without an outage, a slot limit of -1 says only what the answer assumes anyway.
            request = request.Cluster.DiskBytes is null && !_cluster.AsksAboutRebuild(result)
                ? throw new UsageException(
                    $"A {request.Cluster.System!.SlotSetting} of -1 sets no limit, so a slot can fill the disk. Add --disk to get a limit.")
                : request with { Cluster = request.Cluster with { Settings = new() } };
        }

        var hasOnlyBufferLimit = request.Cluster is { System.BufferLimit: not null, Settings.Size: null };
        var hasSize = request.Retention is not null && !hasOnlyBufferLimit;
        RequireOneQuestion(request, hasSize || request.Cluster.DiskBytes is not null || _cluster.AsksAboutRebuild(result));
        RejectUnusedOptions(result, request);
        return request;
    }

    private static void RequireOneQuestion(SizeRequest request, bool hasOtherQuestion)
    {
        var (outages, writes) = (request.OutageText ?? request.Log, request.Cluster.WriteRate ?? request.WritesPath);
        var example = CommandText.Of("size", "--write-rate", "20MB/s", "--outage", "40s");
        var mistake = request.ConfigPath is not null
            ? ((outages ?? writes) is null ? null : "Give a config, or the write rate and the outages, not both.")
            : request is { OutageText: not null, Log: not null } ? "Give --outage or --outages, not both."
            : request is { Cluster.WriteRate: not null, WritesPath: not null } ? "Give --write-rate or --writes, not both."
            : writes is null && request.Cluster.System is { } system
                ? $"Add --write-rate or --writes. {system.HowToMeasure(request.OutageS)}"
            : outages is null && !hasOtherQuestion
                ? $"Give the write rate and an outage, a log of outages, or a config. For example: {example}"
            : null;
        if (mistake is not null)
        {
            throw new UsageException(mistake);
        }
    }

    /// <summary>Rejects options without effect, since users would assume that they were applied.</summary>
    private void RejectUnusedOptions(ParseResult result, SizeRequest request)
    {
        void Refuse(bool applies, Option[] useless, string reason)
        {
            if (applies && Array.Find(useless, option => result.GetResult(option) is { Implicit: false }) is { } first)
            {
                throw new UsageException($"{first.Name} {reason}.");
            }
        }

        var (hasConfig, hasOutage, hasHistory) =
            (request.ConfigPath is not null, request.OutageText is not null, request.WritesPath is not null);
        const string NeedsLog = "has no effect on a single outage. Give a log with --outages, or a config";
        Refuse(hasConfig, [.. _log.All, .. _cluster.Numbers, _save], "has no effect with a config, which describes the cluster itself");
        Refuse(!hasHistory, _writes.All, "has no effect without --writes");
        Refuse(hasHistory && request.Log is null, _log.All, "is for --outages. The options for --writes begin with --writes-");
        Refuse(hasOutage, [.. _log.All, _perMonth, .. hasHistory ? Array.Empty<Option>() : [_target, _out]], NeedsLog);
        Option[] save = _cluster.AsksAboutRebuild(result) ? [] : [_save];
        bool hasNoOutages = !hasConfig && !hasOutage && request.Log is null;
        Refuse(hasNoOutages, [.. _log.All, _target, _perMonth, _out, .. save], "needs --outage or --outages");
    }
}

/// <summary>The parsed options of <c>size</c>.</summary>
internal sealed record SizeRequest
{
    public string? ConfigPath { get; init; }

    public string? Log { get; init; }

    public required ColumnChoice Columns { get; init; }

    public required ClusterNumbers Cluster { get; init; }

    public string? WritesPath { get; init; }

    public required ColumnChoice WritesChoice { get; init; }

    /// <summary>The typed options, without those that say how to read a file.</summary>
    public required IReadOnlyList<string> OtherWords { get; init; }

    /// <summary>The command line that makes this request.</summary>
    public IEnumerable<string> Words =>
    [
        "size", .. OtherWords, .. Columns.Options.SelectMany(option => (string[])[$"--{option.Name}", option.Value]),
        .. WritesChoice.Options.SelectMany(option => (string[])[$"--writes-{option.Name}", option.Value]),
    ];

    public string? OutageText { get; init; }

    public double OutageS { get; init; }

    /// <summary>The current retention, as typed.</summary>
    public string? Retention { get; init; }

    public double Target { get; init; }

    public bool HasTarget { get; init; }

    public double? PerMonth { get; init; }

    public string? SavePath { get; init; }

    public string? OutPath { get; init; }

    public bool AsJson { get; init; }

    public int Threads { get; init; }

    /// <summary>The same question for one outage, with a steady rate in place of the history.</summary>
    public string CommandWithRate(string rate)
    {
        var words = OtherWords.ToList();
        foreach (var needsHistory in (string[])["--writes", "--target", "--out"])
        {
            if (words.IndexOf(needsHistory) is >= 0 and var at)
            {
                words.RemoveRange(at, 2);
            }
        }

        return CommandText.Of(["size", .. words, "--write-rate", rate]);
    }
}
