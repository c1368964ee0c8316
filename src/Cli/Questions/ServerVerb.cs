using System.CommandLine;
using System.Diagnostics;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Text;
using WalSweep.Questions.Server;
using WalSweep.Sweep.Config;

namespace WalSweep.Cli;

/// <summary><c>server</c>: how long a server with many volumes takes to recover, and how many should recover at once.</summary>
internal sealed class ServerVerb() : Verb("server", "walsweep server --out server")
{
    private const string _slide = "slide-server.png", _volumes = "server-volumes.svg";

    public override Command Build(Streams streams)
    {
        var path = SweepArguments.Required("CONFIG", "A config with a \"server\" block: a file, or the shipped one.", "a config");
        path.DefaultValueFactory = _ => ShippedConfigs.Server;
        path.Suggest(() => [ShippedConfigs.Server]);
        var config = new ConfigArguments(path) { IsOfServer = true };
        var (table, threads) = (CommandSyntax.OutputOption("--csv", "Also writes all numbers into this file."), SweepArguments.Threads());
        var folder = SweepArguments.Out("Also draws a slide, and one scenario with a bar for each volume, into this folder.");
        var command = new Command(Name, "Finds when a server with many volumes is whole again, and how many should recover at once.")
        {
            table, folder, threads,
        };
        config.AddTo(command);
        command.SetAction(result =>
        {
            var (file, pictures) = (config.PathIn(result), result.GetValue(folder));
            var server = config.Load(result, streams);
            OutputFile.Require(result.GetValue(table));
            AnswerFolder.Reserve(pictures, _slide, _volumes);
            if (result.GetResult(path) is not { Tokens.Count: > 0 })
            {
                string copy = CommandText.Of("configs", ShippedConfigs.Server, "--out", ".");
                streams.Say($"Using the shipped config. To copy and edit it: {copy}");
            }

            streams.Say(ServerText.Notes(server));
            var study = Run(server, file, SweepArguments.OrAllProcessors(result.GetValue(threads)), streams);
            Write(study, result.GetValue(table), pictures, streams);
            return ExitCode.Done;
        });
        return command;
    }

    public override string? Hint(Exception failure) =>
        failure is ConfigException refusal && !File.Exists(refusal.Errors[0].Place.File) ? PathSuggestion.ForConfig(refusal) : null;

    private static ServerStudy Run(SweepConfig config, string file, int threads, Streams streams) => Interruption.Run(stop =>
    {
        var (clock, nextS, turn) = (Stopwatch.StartNew(), 0.0, new Lock());
        return ServerStudy.Run(config, file, new() { MaxDegreeOfParallelism = threads, CancellationToken = stop }, done =>
        {
            lock (turn)
            {
                if (clock.Elapsed.TotalSeconds >= nextS)
                {
                    streams.Say($"{NumberText.Count(done)} of {NumberText.Counted(config.Count, "scenario")} simulated");
                    nextS = Math.Min(2 + (1.3 * clock.Elapsed.TotalSeconds), clock.Elapsed.TotalSeconds + 60);
                }
            }
        });
    });

    private static void Write(ServerStudy all, string? table, string? folder, Streams streams)
    {
        var study = all with { Results = [.. all.Results.Where(result => all.Config.Shown.Contains(result.Version))] };
        streams.Give(study.Groups.Select(group => ServerText.Advice(study, group)));
        streams.Give(["", .. ServerAssumptions.Lines(study), ""]);
        streams.Give(streams.Fit(ServerText.Table(study)));
        if (table is not null)
        {
            OutputFile.WriteText(table, ServerText.Table(all).WriteCsv, streams);
        }

        if (folder is not null)
        {
            var files = new AnswerFolder(folder, streams);
            files.Write(_volumes, SvgWriter.ToBytes(VolumesFigure.Of(study)));
            files.Write(_slide, PngPictures.Draw(Path.Combine(folder, _slide), () => ServerSlide.Draw(study)));
        }
    }
}
