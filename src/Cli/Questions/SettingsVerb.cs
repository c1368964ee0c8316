using System.CommandLine;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Knobs;
using WalSweep.Analysis.Settings;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Config;

namespace WalSweep.Cli;

/// <summary><c>settings</c>: runs the same scenarios with each value of a config's "choice".</summary>
internal sealed class SettingsVerb : Verb
{
    public override string Name => "settings";

    public override string Example => "walsweep settings probing --svg probing.svg";

    public override Command Build(Streams streams)
    {
        var path = SweepArguments.Required(
            "CONFIG", "A config with a \"choice\" of values: a file, or a shipped one such as probing.", "a sweep's configuration");
        path.Suggest(() => ShippedConfigs.QuestionNames());
        var config = new ConfigArguments(path) { PreferredGroup = ShippedConfigs.Questions };
        var picture = CommandSyntax.OutputOption("--svg", "Also draws the results into this file.");
        var table = CommandSyntax.OutputOption("--csv", "Also writes all numbers into this file.");
        var threads = SweepArguments.Threads();
        const string Purpose = "Shows which value of a setting is best, on the same scenarios.";
        var command = new Command(Name, Purpose) { picture, table, threads };
        config.AddTo(command);
        command.SetAction(result =>
        {
            // Errors call a shipped config by its name, not by its path inside the installation.
            string file = config.PathIn(result), shown = Path.IsPathRooted(file) ? result.GetRequiredValue(path) : file;
            OutputFile.RequireInFolder(result.GetValue(picture));
            OutputFile.RequireInFolder(result.GetValue(table));
            return Compare(config.Load(result, streams), shown, result.GetValue(picture), result.GetValue(table),
                SweepArguments.OrAllProcessors(result.GetValue(threads)), streams);
        });
        return command;
    }

    public override string? Hint(Exception failure) => failure switch
    {
        ConfigException { Errors: [{ Message: SettingStudy.NothingToCompare }] } =>
            $"These shipped configs have one: {string.Join(", ", ShippedConfigs.QuestionNames())}",

        // The name of a shipped config is not a mistyped path.
        ConfigException { Errors: [{ Place.File: var name }] } when !File.Exists(name) && ShippedConfigs.FindFile(name) is not null => null,
        ConfigException refusal => PathSuggestion.ForConfig(refusal),
        _ => null,
    };

    private static int Compare(SweepConfig config, string path, string? picture, string? table, int threads, Streams streams)
    {
        var all = Interruption.Run(stop => SettingStudy.Run(config, path, threads, stop));
        var study = all.WithoutHidden();
        if (Interruption.Run(stop => WriteStops.Find(config, stop)) is { } stops)
        {
            streams.Give(stops.Text);
        }

        streams.Give([.. SettingAdvice.For(study), ""]);
        streams.Give(streams.Fit(SettingStudyTable.Short(study)));
        streams.Say(TableCaveats.For(config.Specs) is { } caveats ? [caveats] : []);

        foreach (var (variant, key) in study.Unaffected)
        {
            streams.Say($"{variant.Label} has its own {key}, so the values compared here do not apply to it.");
        }

        if (study.Results.Any(result => result.NotRecoveredShare > 0))
        {
            streams.Say("Not all replicas recover. The recovery times are those of the others, so compare the shares first.");
            streams.Say(Measure.SettledNote);
        }

        if (picture is not null)
        {
            OutputFile.Write(picture, SvgWriter.ToBytes(SettingStudyTable.Picture(study, FigureShape.Wide)), streams);
        }

        if (table is not null)
        {
            OutputFile.WriteText(table, SettingStudyTable.Of(all).WriteCsv, streams);
        }

        return ExitCode.Done;
    }
}
