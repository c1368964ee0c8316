using System.CommandLine;
using System.Text.Json.Nodes;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Readers.Generated;

/// <summary>How the file of one seed was read.</summary>
/// <param name="Seed">The seed.</param>
/// <param name="Subject">What the file is about.</param>
/// <param name="Form">Its traits.</param>
/// <param name="IsDirect">Whether the first command gave the truth.</param>
/// <param name="Fault">What went wrong; null if the truth was given or offered.</param>
/// <param name="Story">The commands, their answers and the file; empty if the truth came directly.</param>
internal sealed record Finding(int Seed, Subject Subject, Form Form, bool IsDirect, string? Fault, string Story);

/// <summary>Gives generated files to the program, and compares what it answers or offers with the truth.</summary>
/// <param name="simulates">Whether <c>size</c> runs to its end. Otherwise it only reads its files.</param>
internal sealed class Judge(bool simulates) : IDisposable
{
    /// <summary>The fault of a question that lacks the truth, but says that the file has further readings.</summary>
    public const string TruthIsUnlisted = "the truth is not among the listed readings";

    /// <summary>5 %, and a little for the rounding of the file's numbers and of the answer.</summary>
    private const double _tolerance = 0.055;

    private const int _mostOffers = 4;

    private const double _reconnectS = 1, _writeBytesPerS = 1e6;

    private readonly TemporaryFolder _folder = new();

    public Finding Try(int seed)
    {
        var form = new Form(seed);
        var export = Export.Of(form);
        var first = Ask(export);
        var offered = first.Reply.Offers.ConvertAll(arguments => Run(export, arguments));
        string? fault = FaultOf(export, first, offered);
        bool isDirect = IsTrue(export, first);
        bool needsStory = fault is not null || (!isDirect && (form.IsPlain || simulates));
        return new(seed, export.Subject, form, isDirect, fault, needsStory ? Story(export, first, offered) : "");
    }

    /// <summary>Runs only the first command, and none that it offers.</summary>
    public bool GivesTruthDirectly(int seed)
    {
        var export = Export.Of(new(seed));
        return IsTrue(export, Ask(export));
    }

    public void Dispose() => _folder.Dispose();

    private static bool IsTrue(Export export, Result answer) => answer.Values.Length > 0 && export.Truth.Length > 0
        && answer.Values.Zip(export.Truth).All(pair => Math.Abs((pair.First / pair.Second) - 1) <= _tolerance);

    private static string? FaultOf(Export export, Result first, List<Result> offered)
    {
        var reply = first.Reply;
        if (reply.ExitCode is not (ExitCode.Done or ExitCode.Usage))
        {
            return "a crash";
        }

        if (offered.Exists(answer => answer.Reply.ExitCode != ExitCode.Done))
        {
            return "an offered command fails";
        }

        if (reply.ExitCode == ExitCode.Usage && offered.Count > _mostOffers)
        {
            return "a question with more than four offers";
        }

        bool hasTruth = offered.Prepend(first).Any(answer => IsTrue(export, answer));
        bool doubtsRightly = export.Truth.Length == 0 && reply.ExitCode == ExitCode.Usage;
        bool refusesRightly = export.File.BrokenLine > 0 && reply.RefusesLine(export.File.BrokenLine);
        if (hasTruth || doubtsRightly || refusesRightly)
        {
            return null;
        }

        if (reply.ExitCode == ExitCode.Done)
        {
            return "A WRONG ANSWER";
        }

        if (offered.Count == _mostOffers && reply.Errors.Contains("There are more readings", StringComparison.Ordinal))
        {
            return TruthIsUnlisted;
        }

        return offered.Count > 0 ? "a question without the truth" : "a refusal";
    }

    private static string Figures(double[] values) =>
        values.Length == 0 ? "nothing" : string.Join(" and ", values.Select(value => value.ToString("G4", CultureInfo.InvariantCulture)));

    /// <summary>Runs <c>size</c> up to its simulation.</summary>
    private static Result ReadOnly(Export export, string[] arguments)
    {
        using var errors = new StringWriter { NewLine = "\n" };
        var streams = new Streams(TextWriter.Null, errors, false, false, 120, true);
        var (options, command) = (new SizeOptions(), new Command("size"));
        options.AddTo(command);
        try
        {
            var call = CommandCall.Read([command], arguments);
            if (call.Errors.Count > 0)
            {
                throw new UsageException(call.Errors[0].Message);
            }

            var inputs = SizeInputs.Read(options.Read(call));
            inputs.Notes.Concat(inputs.History?.Notes ?? []).ToList().ForEach(streams.Say);
            double value = inputs.History is not { } history ? inputs.Log!.Values.Max()
                : history.SpanS >= export.OutageS ? history.BytesIn(history.BusiestStart(export.OutageS), export.OutageS)
                : throw new UsageException("The history is shorter than the outage.");
            return new(new(arguments, ExitCode.Done, "", errors.ToString()), [value]);
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            int exitCode = CommandLine.Explain(failure, new SizeVerb(), streams.Messages);
            return new(new(arguments, exitCode, "", errors.ToString()), []);
        }
    }

    private Result Ask(Export export)
    {
        string path = _folder["export" + export.File.Extension];
        File.WriteAllText(path, export.File.Text);
        return Run(export, [.. CommandFor(export, path), .. export.Options]);
    }

    private string[] CommandFor(Export export, string path)
    {
        if (export.Subject == Subject.Volumes)
        {
            File.WriteAllText(_folder["list.json"], VolumeExports.Config);
            return ["server", _folder["list.json"], "--threads", "1", "--set", $"server.volumes={path}"];
        }

        return export.Subject == Subject.Writes
            ? ["size", "--json", "--writes", path, "--outage", $"{export.OutageS}s"]
            : ["size", "--json", "--write-rate", "1MB/s", "--outages", path];
    }

    private Result Run(Export export, string[] arguments)
    {
        if (export.Subject != Subject.Volumes && !simulates)
        {
            return ReadOnly(export, arguments);
        }

        var reply = Reply.To(arguments);
        if (reply.ExitCode != ExitCode.Done)
        {
            return new(reply, []);
        }

        if (export.Subject == Subject.Volumes)
        {
            // The rates are not summed up if they are the config's.
            var (count, bytes, bytesPerS) = reply.Volumes;
            return new(reply, [bytes, double.IsNaN(bytesPerS) ? count * _writeBytesPerS : bytesPerS]);
        }

        // The size covers the reconnect too.
        double size = (double?)JsonNode.Parse(reply.Output)!["retention_bytes"] ?? double.NaN;
        double value = export.Subject == Subject.Writes
            ? size / export.Headroom * export.OutageS / (export.OutageS + _reconnectS)
            : (size / _writeBytesPerS) - _reconnectS;
        return new(reply with { Output = "" }, [value]);
    }

    private string Story(Export export, Result first, List<Result> offered)
    {
        string[] lines = export.File.Text.Split('\n');
        string[] story =
        [
            $"truth: {Figures(export.Truth)}; came out: {Figures(first.Values)}",
            .. export.File.BrokenLine is > 0 and int broken ? [$"line {broken} is {lines[broken - 1]}"] : Array.Empty<string>(),
            $"{first.Reply}",
            .. offered.Select((answer, at) => $"offer {at + 1} gives {(answer.Values.Length > 0 ? Figures(answer.Values) : answer.Reply)}"),
            .. lines.Take(10).Select(line => "  | " + line[..Math.Min(line.Length, 200)].TrimEnd('\r')),
        ];
        return string.Join('\n', story).Replace(_folder.Path + Path.DirectorySeparatorChar, "", StringComparison.Ordinal);
    }

    /// <summary>A reply, and its figures in the units of <see cref="Export.Truth"/>. A refusal has none.</summary>
    private sealed record Result(Reply Reply, double[] Values);
}
