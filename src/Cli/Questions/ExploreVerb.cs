using System.CommandLine;
using WalSweep.Questions.Explore;
using WalSweep.Sweep.Config;

namespace WalSweep.Cli;

/// <summary><c>explore</c>: a page with sliders, whose maps are simulated while one drags.</summary>
internal sealed class ExploreVerb() : Verb("explore", "walsweep explore boundaries")
{
    public override Command Build(Streams streams)
    {
        var path = SweepArguments.Config();
        path.DefaultValueFactory = _ => "regions";
        var config = new ConfigArguments(path) { HasCount = false };
        var port = SweepArguments.Number(
            "--port", "n", "The port on 127.0.0.1. [default: a free one]", "a port from 1 to 65535", 1, ushort.MaxValue);
        var noOpen = CommandSyntax.Flag("--no-open", "Only prints the address, and does not open the browser.");
        var command = new Command(Name, "Opens a page where you drag a setting and watch the maps change. Runs until Ctrl-C.")
        {
            port, noOpen,
        };
        config.AddTo(command);
        command.SetAction(result =>
        {
            using var interruption = new Interruption();
            var sweep = config.Read(result);
            var explorer = new Explorer(
                sweep, result.GetRequiredValue(path), config.PathIn(result), config.ChangesIn(result), CommandText.Of);
            using var server = new ExploreServer(explorer, result.GetValue(port), streams);
            streams.Give(server.Address);
            streams.Warn(sweep.Warnings);
            bool isOpen = !result.GetValue(noOpen) && streams.OpenPage?.Invoke(server.Address) is true;
            streams.Say(isOpen ? "The page is open in your browser. Ctrl-C stops it." : "Open this address in a browser. Ctrl-C stops it.");
            server.Serve(interruption.Token);
            return ExitCode.Done;
        });
        return command;
    }

    public override string? Hint(Exception failure) =>
        failure is ConfigException refusal && !File.Exists(refusal.Errors[0].Place.File) ? PathSuggestion.ForConfig(refusal) : null;
}
