using System.CommandLine;
using System.Diagnostics;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Text;
using WalSweep.Questions.Goals;
using WalSweep.Questions.Nodes;
using WalSweep.Questions.Server;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;

namespace WalSweep.Cli;

/// <summary><c>server</c>: how long a server with many volumes takes to recover, and how many should recover at once.</summary>
internal sealed class ServerVerb() : Verb("server", "walsweep server --out server")
{
    private const string _slide = "slide-server.png", _volumes = "server-volumes.svg";

    public override Command Build(Streams streams)
    {
        var path = SweepArguments.Required("CONFIG", "A config with a \"server\" or a \"fleet\" block.", "a config");
        path.DefaultValueFactory = _ => ShippedConfigs.Server;
        path.Suggest(() => [ShippedConfigs.Server, ShippedConfigs.Fleet]);
        var compare = new CompareOption
        {
            Description = "Gives the answer for each value, such as bandwidth=10Gbit/s,25Gbit/s. With --goal, finds the value.",
        };
        compare.AllowNodes();
        var only = CommandSyntax.TextOption(FleetSpec.OnlyOption, "incident", "For a fleet's config: the incident. [default: the first]");
        var config = new ConfigArguments(path) { IsOfServer = true, Compare = compare };
        var (table, threads) = (CommandSyntax.OutputOption("--csv", "Also writes all numbers into this file."), SweepArguments.Threads());
        var folder = SweepArguments.Out("Also draws a slide, and one scenario with a bar for each volume, into this folder.");
        var command = new Command(Name, "Finds when a server with many volumes is whole again, and how many should recover at once.")
        {
            compare.Goals, only, table, folder, threads,
        };
        config.AddTo(command);
        command.SetAction(result => Interruption.Run(stop =>
        {
            var (file, pictures) = (config.PathIn(result), result.GetValue(folder));
            var setup = Load(config, result, result.GetValue(only), streams);
            OutputFile.Require(result.GetValue(table));
            AnswerFolder.Reserve(pictures, _slide, _volumes);
            if (result.GetResult(path) is not { Tokens.Count: > 0 })
            {
                string copy = CommandText.Of("configs", ShippedConfigs.Server, "--out", ".");
                streams.Say($"Using the shipped config. To copy and edit it: {copy}");
            }

            streams.Say(ServerText.Notes(setup));
            var threadCount = SweepArguments.OrAllProcessors(result.GetValue(threads));
            var question = compare.QuestionIn(result, setup.Asked);
            setup = setup.Under(question);
            var goal = question is GoalQuestion search ? Search(setup, search, threadCount, streams, stop) : null;
            if (goal is { IsMet: false } && result.GetValue(table) is null && pictures is null)
            {
                return ExitCode.Unequal;
            }

            if (goal is not null)
            {
                streams.Give(goal.Leading.Row.Edge is [var value] ? $"With {value.Key} {value.Text}:" : "As configured:");
            }

            var compared = goal is null ? question?.Combinations() ?? [[]] : [goal.Leading.Row.Edge];
            var study = Run(setup, setup.ChoicesWith(compared), file, threadCount, streams, stop);
            stop.ThrowIfCancellationRequested();
            Write(study, result.GetValue(table), pictures, streams);
            return goal is { IsMet: false } ? ExitCode.Unequal : ExitCode.Done;
        }));
        return command;
    }

    public override string? Hint(Exception failure) =>
        failure is ConfigException refusal && !File.Exists(refusal.Errors[0].Place.File) ? PathSuggestion.ForConfig(refusal) : null;

    private static ServerSetup Load(ConfigArguments config, ParseResult call, string? incident, Streams streams)
    {
        var path = config.PathIn(call);
        var isFleet = FleetReader.IsFleet(path);
        if (!isFleet && incident is not null)
        {
            throw new UsageException($"{FleetSpec.OnlyOption} chooses an incident of a fleet, and this config has no \"fleet\" block.");
        }

        if (!isFleet)
        {
            return ServerSetup.Of(config.Load(call, streams));
        }

        var fleet = FleetReader.Load(path, config.ChangesIn(call));
        streams.Warn(fleet.Warnings);
        var names = fleet.Incidents.ConvertAll(one => one.Name);
        return incident is null || names.Contains(incident) ? ServerSetup.Of(fleet.Only(incident is null ? [] : [incident]))
            : throw new UsageException($"{FleetSpec.OnlyOption}: expected one of {string.Join(", ", names)}, found \"{incident}\"");
    }

    /// <summary>Prints the goal's answer.</summary>
    private static ServerGoal Search(ServerSetup setup, GoalQuestion question, int threads, Streams streams, CancellationToken stop)
    {
        ServerGoal goal;
        using (ProgressDisplay.SayWhileWaiting(streams, () => ["the search"]))
        {
            goal = InParallel.Within(threads, () => ServerGoal.Run(setup, question, new Lab(stop)));
        }

        stop.ThrowIfCancellationRequested();
        streams.Give([goal.Title, goal.Leading.Sentence, .. streams.Fit(NodeGoal.TableOf(goal.Rows) with { Caption = "" }), ""]);
        var notes = NodeGoal.NotesOn(goal.Rows.Select(row => row.Row));
        streams.Give(notes.Count > 0 ? [.. notes, ""] : []);
        return goal;
    }

    private static ServerStudy Run(
        ServerSetup setup, List<ServerChoice> choices, string file, int threads, Streams streams, CancellationToken stop)
    {
        var (clock, nextS, turn) = (Stopwatch.StartNew(), 0.0, new Lock());
        void SayProgress(int done)
        {
            lock (turn)
            {
                if (clock.Elapsed.TotalSeconds >= nextS)
                {
                    streams.Say($"{NumberText.Count(done)} of {NumberText.Counted(setup.Config.Count, "scenario")} simulated");
                    nextS = Math.Min(2 + (1.3 * clock.Elapsed.TotalSeconds), clock.Elapsed.TotalSeconds + 60);
                }
            }
        }

        return ServerStudy.Run(setup, choices, file, new() { MaxDegreeOfParallelism = threads, CancellationToken = stop }, SayProgress);
    }

    private static void Write(ServerStudy study, string? table, string? folder, Streams streams)
    {
        streams.Give(study.Groups.Select(group => ServerText.Advice(study, group)));
        streams.Give(["", .. ServerAssumptions.Lines(study), ""]);
        streams.Give(streams.Fit(ServerText.Table(study)));
        if (table is not null)
        {
            OutputFile.WriteText(table, ServerText.Table(study).WriteCsv, streams);
        }

        if (folder is not null)
        {
            var files = new AnswerFolder(folder, streams);
            files.Write(_volumes, SvgWriter.ToBytes(VolumesFigure.Of(study)));
            files.Write(_slide, PngPictures.Draw(Path.Combine(folder, _slide), () => ServerSlide.Draw(study)));
        }
    }
}
