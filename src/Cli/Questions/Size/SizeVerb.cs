using System.CommandLine;
using System.Text.Json.Nodes;
using WalSweep.Questions.Sizing;
using WalSweep.Readers;
using WalSweep.Readers.Files;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;
using NumberText = WalSweep.Analysis.Text.NumberText;

namespace WalSweep.Cli;

/// <summary><c>size</c>: how much WAL to keep for an outage, for a log of outages, or for the scenarios of a config.</summary>
internal sealed class SizeVerb() : Verb("size", "walsweep size --write-rate 20MB/s --outages outages.csv")
{
    public override string? Hint(Exception failure) => failure is ConfigException refusal
        && refusal.Errors[0].Place.File.EndsWith(".json", StringComparison.OrdinalIgnoreCase) ? PathSuggestion.ForConfig(refusal) : null;

    public override Command Build(Streams streams)
    {
        var options = new SizeOptions();
        var command = new Command(Name, "Finds how much WAL replicas need to catch up after an outage. "
            + "Give the writes (--write-rate or --writes) and the outages (--outage or --outages), or a config.");
        options.AddTo(command);
        command.SetAction(result => Answer(options.Read(result), streams));
        return command;
    }

    private int Answer(SizeRequest request, Streams streams)
    {
        OutputFile.Require(request.SavePath);
        if (File.Exists(request.SavePath))
        {
            // The user may have edited that config.
            throw new UsageException($"--save: {request.SavePath} exists already. Choose another name, or delete it first.");
        }

        AnswerFolder.Reserve(request.OutPath, SizePicture.Name);
        if (request.ConfigPath is { } path)
        {
            ForConfig(path, request, streams);
        }
        else
        {
            ForCluster(request, streams);
        }

        return ExitCode.Done;
    }

    private void ForConfig(string path, SizeRequest request, Streams streams)
    {
        if (PathSuggestion.CommandFor(path) is ["size", ..])
        {
            throw new UsageException($"{path} is an outage log, not a config. Give it with --outages: "
                + $"{CommandText.Of(Name, "--write-rate", "20MB/s", "--outages", path)}");
        }

        var today = request.Retention is not { } typed ? default((string Text, double Value)?) : SizeValues.Parse(typed, UnitKind.Size)
            ?? throw new UsageException($"--retention: expected {Units.Describe(UnitKind.Size)}, found {QuotedText.Of(typed)}");
        var isDecimal = today is not null && SizeText.IsDecimal(today.Value.Text);
        ConfigChange[] changes = today is null ? [] : [new("--retention", VolumeParameters.RetentionBytes.Path, today.Value.Text)];
        var config = ConfigReader.LoadChanged(path, changes);
        streams.Warn(config.Warnings);
        var answer = InParallel.Within(
            request.Threads, () => Interruption.Run(stop => new ConfigAnswer(config, request.Target, isDecimal, stop: stop)));
        streams.Give(request.AsJson ? [SizingJson.Text(answer.Json(today?.Value))] : answer.Lines(request.PerMonth, streams.Width));

        var (curves, change) = answer.Drawn;
        var todayBytes = SizePicture.Asked(curves).SizesDevice
            ? (config.Specs[VolumeParameters.WalCapacityBytes] as ConstantSpec)?.Value
            : today?.Value ?? (config.Specs[VolumeParameters.RetentionBytes] as ConstantSpec)?.Value;
        new SizePicture(request, RetentionUnit.OfBytes(isDecimal), isDecimal, streams).Write(
            curves,
            curve => curve.SizeFor(request.Target),
            todayBytes is { } bytes ? new(bytes, SizeText.Exact(bytes)) : null,
            $"{NumberText.Count(SizingStudy.Scenarios)} scenarios of {Path.GetFileName(path)}{change}");
    }

    private static void ForCluster(SizeRequest request, Streams streams)
    {
        if (request is { Cluster.WriteRate: null, WritesPath: null })
        {
            throw new UsageException("Add the rate at which the log grows. For example: --write-rate 20MB/s");
        }

        (var inputs, request) = ReadOrAsk(request);
        (var log, request) = (inputs.Log, request with { Cluster = request.Cluster with { History = inputs.History } });
        Explain(inputs, request, streams);
        var trials = new OutageTrials(request.Cluster);
        var advice = ClusterOptions.ReadRetention(request.Retention, trials);
        if (log is null && request.OutageText is null)
        {
            WithoutOutage(request, inputs, advice, streams);
            return;
        }

        var (outagesS, outages, forLog, answer) = Solve(request, log, advice);
        var json = new JsonObject();
        if (request.AsJson)
        {
            json = SizingJson.Of(
                [outages.Curve], [answer.Share], advice.Today?.Bytes, curve => curve.ShareWithin(advice.TodayBytes), areDrawn: false);
            json["outages"] = outagesS.Count;
            SizingJson.AddAdvice(json, advice, answer.Deciding);
        }

        NameDecidingLines(inputs, outagesS, answer.Deciding, trials, streams);
        var clusterAnswer = new ClusterAnswer(advice, answer.Lines, answer) { Understood = inputs.Understood };
        Give(request, clusterAnswer, json, streams);
        if (request.SavePath is not null && answer.Deciding is not null && clusterAnswer.Finding == SizeFinding.CopyIsFaster)
        {
            streams.Say("The saved config has the size that avoids the rebuild.");
        }

        var picture = new SizePicture(request, advice.Unit, advice.IsDecimal, streams);
        if (forLog is null || trials.Cluster.History is not null)
        {
            picture.WriteHistory(advice, answer);
        }
        else
        {
            var origin = $"{NumberText.Counted(outagesS.Count, "outage")} of {Path.GetFileName(request.Log)}, "
                + $"{advice.LogRate(trials.WriteBytesPerS)} written";
            picture.Write([outages.Curve], _ => forLog.SizeFor(request.Target), advice.Today, origin);
        }

        JsonNode OutageSpec(string folder) => log is null ? request.OutageText! : SavedCluster.SpecOf(log, request.Log!, folder);
        SavedCluster.Write(request, advice, answer.Deciding, OutageSpec, streams);
    }

    private static (List<double> LengthsS, SizedOutages Outages, LogAnswer? ForLog, SizeAnswer Answer) Solve(
        SizeRequest request, ObservedValues? log, ClusterAdvice advice)
    {
        var carried = log is null ? null : new CarriedBacklog(advice.Trials, log);
        var outagesS = carried?.LengthsS() ?? [request.OutageS];
        var outages = Interruption.Run(stop => SizedOutages.Of(advice.Trials, outagesS, request.Threads, carried, stop));
        var forLog = log is null ? null : new LogAnswer(advice, outages, outagesS, Path.GetFileName(request.Log!));
        var answer = forLog?.For(request.Target, request.PerMonth)
            ?? OutageAnswer.For(advice, outages, request.OutageS, request.HasTarget ? request.Target : 1);
        return (outagesS, outages, forLog, answer);
    }

    /// <summary>Readings are compared by quick estimates, and if those differ, by the sizes that their commands give.</summary>
    private static (SizeInputs Inputs, SizeRequest Request) ReadOrAsk(SizeRequest request)
    {
        try
        {
            return (SizeInputs.Read(request), request);
        }
        catch (SizeQuestion question) when ((request.Log ?? request.OutageText) is not null)
        {
            var exact = question.With(question.Offers.Select(WithExactSize));
            return exact.Agreed is { } agreed ? (SizeInputs.Read(agreed.Request), agreed.Request) : throw exact;
        }
    }

    private static SizeOffer WithExactSize(SizeOffer offer)
    {
        var inputs = SizeInputs.Read(offer.Request);
        var trials = new OutageTrials(offer.Request.Cluster with { History = inputs.History });
        var advice = ClusterOptions.ReadRetention(offer.Request.Retention, trials);
        var (_, outages, _, answer) = Solve(offer.Request, inputs.Log, advice);
        if (answer.Deciding is not { Bytes: var bytes })
        {
            return offer with { Answer = new(offer.Answer.Text, double.NaN) };
        }

        var decision = new ClusterAnswer(advice, answer.Lines, answer).Decision;
        bytes = decision?.Action == SizeAction.Raise ? decision.Bytes : bytes;
        var uncovered = outages.Curve.MostShare < 1 ? ", but no size covers them all" : "";
        var text = advice.Unit.Text(bytes) + (inputs.Log is { } log ? $" for {SizeInputs.CountOf(log)}{uncovered}" : "");
        return offer with { Answer = new(text, advice.Unit.RoundUp(bytes)) };
    }

    /// <summary>Reports how long a retention or a disk lasts, or how much WAL a rebuild needs.</summary>
    private static void WithoutOutage(SizeRequest request, SizeInputs inputs, ClusterAdvice advice, Streams streams)
    {
        var (json, lines) = (new JsonObject(), new List<string>());
        if (advice.Today is { } today)
        {
            var lastsS = advice.LongestWith(advice.Kept(today));
            json["today"] = new JsonObject { ["retention_bytes"] = today.Bytes, ["lasts_s"] = lastsS };
            lines.Add(advice.Lasts(today, null));
            lines.AddRange(advice.Covered(lastsS) is { } outage ? [advice.CatchUp(outage, isOneOfMany: true)] : []);

            // In a slightly longer outage, the replay may fail before the retention does.
            var beyond = advice.Worst(Math.Max(1.03 * advice.WithMargin(lastsS), 1));
            lines.AddRange(beyond is { Bytes: double.PositiveInfinity, IsTooLong: false } ? advice.Obstacles.WhyNot(beyond).Take(1) : []);
        }

        Give(request, new(advice, lines) { Understood = inputs.Understood }, json, streams);
        var usual = (ConstantSpec)WeatherParameters.Outage.Default;
        var kept = advice.Worst(usual.Value) is { Bytes: < double.PositiveInfinity } brief
            ? brief with { Bytes = Math.Max(brief.Bytes, advice.Today?.Bytes ?? 0) }
            : default(SizedOutage?);
        SavedCluster.Write(request, advice, kept, _ => Units.Format(usual.Value, UnitKind.Duration), streams);
    }

    private static void Give(SizeRequest request, ClusterAnswer answer, JsonObject json, Streams streams)
    {
        if (request.AsJson && answer.Understood is { } understood)
        {
            streams.Say(understood);
        }

        SizingJson.AddCluster(json, answer);
        streams.Give(request.AsJson ? [SizingJson.Text(json)] : [.. answer.Lines()]);
    }

    /// <summary>Says how the files were read.</summary>
    /// <exception cref="UsageException">The history is too short.</exception>
    private static void Explain(SizeInputs inputs, SizeRequest request, Streams streams)
    {
        List<string> lines = [.. inputs.Notes, .. inputs.Log?.Notes ?? [], .. inputs.History?.Notes ?? []];
        if (inputs.Log is { } log && request.Columns.Column is null)
        {
            var first = string.Join(", ", log.First.Select(outage => $"{outage.Source} ({SizeText.Duration(outage.Value)})"));
            lines.Add($"Read {NumberText.Counted(log.Values.Count, "outage")}, beginning with {first}.");
        }

        if (inputs.History is { } history && request.OutageS > 0)
        {
            if (request.OutageS > history.SpanS)
            {
                lines.ForEach(streams.Say);
                var mean = SizeText.InConfig(SizeText.RoundedUpBytes(history.MeanPerS, isDecimal: true));
                throw new UsageException(
                    $"{request.WritesPath} covers {SizeText.Duration(history.SpanS)}, which is too short for an outage of "
                    + $"{SizeText.Duration(request.OutageS)}. Give a longer history. If this one shows your peak load, use its mean rate:"
                    + $"\n    {request.CommandWithRate($"{mean}/s")}");
            }

            if (history.LongestBusyS > request.OutageS)
            {
                lines.Add($"Samples are up to {SizeText.Duration(history.LongestBusyS)} apart. Between two, the writes count as steady.");
            }
        }

        lines.ForEach(streams.Say);
    }

    private static void NameDecidingLines(
        SizeInputs inputs, List<double> outagesS, SizedOutage? deciding, OutageTrials trials, Streams streams)
    {
        var index = deciding is null ? -1 : deciding.Value.Logged?.Index ?? outagesS.IndexOf(deciding.Value.LengthS);
        if (deciding is { } logged && index >= 0 && inputs.Log?.LinesOf(index) is { } lines)
        {
            const string Early = " It begins before the previous catch-up ends";
            var ownS = inputs.Log.Values[index];
            var carried = logged switch
            {
                { Logged.CarriedBytes: > 0 } => $"{Early}, so the remaining backlog is added.",
                _ when logged.LengthS > ownS => $"{Early}, so it needs as much WAL as one of {SizeText.Duration(logged.LengthS)}.",
                _ => "",
            };
            streams.Say($"The outage of {SizeText.Duration(ownS)} in {lines} decides the size.{carried}");
        }

        if (inputs.History is { } history)
        {
            var (first, last) = deciding is { } outage
                ? history.LinesBetween(outage.StartS, outage.StartS + outage.LengthS + trials.ReconnectS)
                : default;
            var which = first == last ? $"line {first}" : $"lines {Math.Min(first, last)} to {Math.Max(first, last)}";
            streams.Say($"{history.Rows}.{(deciding is null ? "" : $" The writes in {which} decide the size.")}");
        }
    }
}
