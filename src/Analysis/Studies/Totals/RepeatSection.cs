using WalSweep.Analysis.Pages;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Rows;

namespace WalSweep.Analysis.Studies;

/// <summary>Where the results come from, and the commands that repeat them.</summary>
internal static class RepeatSection
{
    internal static ReportSection Of(SweepFindings findings)
    {
        var (config, commands) = (findings.Config, findings.Commands);
        (string Name, string Text, string Value)[] facts =
        [
            ("name", config.Name, config.Name),
            ("config_sha256", ConfigLock.Digest(config), ConfigLock.Digest(config)),
            ("seed", $"{config.Seed}", $"{config.Seed}"),
            ("sampling", Spelling.Of(config.Sampler), Spelling.Of(config.Sampler)),
            ("scenarios", NumberText.Count(config.Count), $"{config.Count}"),
            ("model_version", $"{config.ModelVersion}", $"{config.ModelVersion}"),
            ("schema_version", $"{RowColumns.SchemaVersion}", $"{RowColumns.SchemaVersion}"),

            // Another build may write a different page from the same rows.
            ("program_version", HostFacts.ProgramVersion.Replace("+", ", commit ", StringComparison.Ordinal), HostFacts.ProgramVersion),
        ];
        string[] ofOthers = [.. config.Protocols.Where(version => !version.IsBuiltIn).Select(version => version.Label)];
        var followed = MainVersions.Among(config.Protocols.Where(version => version.IsBuiltIn));
        return new ReportSection("reproduce", "Repeat it")
        {
            Display = findings.Scenarios == 0 ? SectionDisplay.AsAnswer : SectionDisplay.Folded,
            Paragraphs =
            [
                "The same config and seed give the same rows, byte for byte. In a clone, type dotnet run -c Release --project "
                    + "src/Cli -- for walsweep.",
                .. ofOthers.Length == 0 ? Array.Empty<string>()
                    :
                    [
                        $"The program that ran this sweep defines {DisplayText.Listed([.. ofOthers])} itself. "
                            + "So only that program can run it again or extend it.",
                    ],
            ],
            Tables =
            [
                new TableColumns<(string Name, string Text, string Value)>
                {
                    { new ReportColumn("fact", "fact", IsNumber: false), fact => new(fact.Name.Replace('_', ' '), fact.Name) },
                    { new ReportColumn("value", "value", IsNumber: false), fact => new(fact.Text, fact.Value) },
                }.Of("sweep", "Where these results come from", facts) with
                { IsOfPageOnly = true },
            ],
            Commands =
            [
                .. ofOthers.Length > 0
                    ? Array.Empty<ReportCommand>()
                    : [new("Run the sweep again", SweepCommands.LineOf(commands.RunChanged("again")))],
                commands.Of("Write this report again, with all figures as PNG too", "report", commands.Folder, "--png"),
                commands.Of("Print the tables", "analyze", commands.Folder),
                .. followed is null ? Array.Empty<ReportCommand>()
                    : [new("Follow one scenario event by event", $"{commands.Replay} --scenario 0 --protocol {followed.Name}")],
            ],
        };
    }
}
