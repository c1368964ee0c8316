using System.CommandLine;
using WalSweep.Analysis.Pages;
using WalSweep.Questions.Comparison;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Scenarios;
using WalSweep.Sweep.Space;
using static WalSweep.Cli.CommandSyntax;

namespace WalSweep.Cli;

/// <summary><c>compare</c>: runs scripted scenarios under each version and checks their expectations.</summary>
internal sealed class CompareVerb() : Verb("compare", "walsweep compare brief_disconnect flapping --out results/compare")
{
    private const string _page = "compare.md";
    private const string _table = "compare.csv";

    public override Command Build(Streams streams)
    {
        var scenarios = new Argument<string[]>("SCENARIO")
        {
            Description = $"A file, a folder of files, or a name from {ScenarioFolder.Shipped}. [default: all of {ScenarioFolder.Shipped}]",
            Arity = ArgumentArity.ZeroOrMore,
        };
        SweepArguments.RequireWords(scenarios, "the name of a scenario, a file or a folder");
        scenarios.Suggest(ShippedConfigs.ScenarioNames);
        var folder = SweepArguments.Out("Also writes compare.md and compare.csv into this folder.");
        var protocols = ConfigArguments.ProtocolsOption(
            $"[default: {string.Join(", ", ProtocolVersion.Generations)} and any other that the scenario names]");
        var config = TextOption("--config", "CONFIG", "Takes the versions from a sweep's config, including its variants.");
        const string Purpose = "Runs scripted scenarios under each version, side by side. Exits with 4 if an expectation fails. "
            + "To compare the values of a setting, use run or report with --compare.";
        var command = new Command(Name, Purpose) { scenarios, protocols, config, folder };
        scenarios.Validators.Add(result =>
        {
            foreach (string word in result.Tokens.Select(token => token.Value)
                .Where(word => ProtocolVersion.Find(word, Variant.Named) is not null && !Path.Exists(word)))
            {
                result.AddError($"SCENARIO: {word} is a version; choose versions with --protocols {word}");
            }
        });
        command.SetAction(result =>
        {
            var sweep = result.GetValue(config) is { } word ? ConfigReader.Load(ShippedConfigs.FindFile(word) ?? word) : null;
            return Compare(
                result.GetValue(scenarios) ?? [],
                one => VersionsOf(one, result.GetValue(protocols), sweep),
                result.GetValue(folder),
                streams);
        });
        return command;
    }

    /// <summary>The versions that <c>--protocols</c> names, or else the config's, or else the scenario's own.</summary>
    private static IReadOnlyList<ProtocolVersion> VersionsOf(NamedScenario scenario, string? names, SweepConfig? config)
    {
        bool IsDefinedTwice(ProtocolVersion one) =>
            one.IsVariant && scenario.Listed.Any(own => own.Name == one.Name && !ReferenceEquals(own, one));
        if (config?.Protocols.FirstOrDefault(IsDefinedTwice) is { } twice)
        {
            throw new UsageException($"--config: {scenario.Name} defines {twice} itself. Leave out --config, or rename one of the two.");
        }

        ProtocolVersion[] known = [.. scenario.Listed, .. config?.Protocols ?? []];
        return names is null ? config?.Protocols ?? scenario.Versions : ProtocolList.InOrder(
            [.. names.Split(',', StringSplitOptions.TrimEntries)
                .Select(name => SizeValues.Version(name, "--protocols", known)).Distinct()]);
    }

    private static int Compare(
        string[] asked, Func<NamedScenario, IReadOnlyList<ProtocolVersion>> versionsOf, string? folder, Streams streams)
    {
        AnswerFolder.Reserve(folder, _page, _table);
        var scenarios = ShippedConfigs.Scenarios(asked);
        streams.Warn(scenarios.SelectMany(scenario => scenario.Warnings));
        List<ScenarioComparison> comparisons =
            [.. scenarios.Select(scenario => ScenarioComparison.Run(scenario, versionsOf(scenario)))];
        foreach (var comparison in comparisons)
        {
            Show(comparison, streams);
        }

        if (folder is not null)
        {
            var files = new AnswerFolder(folder, streams);
            files.Write(_page, OutputFile.BytesOf(output => ComparisonMarkdown.Write(comparisons, output)));
            files.Write(_table, OutputFile.BytesOf(output => ComparisonCsv.Write(comparisons, output)));
        }

        streams.Give(ComparisonCell.Legend);
        streams.Give(ComparisonSummary.Totals(comparisons));
        List<string> failures = [.. comparisons.SelectMany(ComparisonSummary.Failures)];
        streams.Give(failures.Select(failure => $"{ComparisonCell.Failed} {failure}"));
        return failures.Count == 0 ? ExitCode.Done : ExitCode.Unequal;
    }

    private static void Show(ScenarioComparison comparison, Streams streams)
    {
        streams.Give(ComparisonSummary.Title(comparison.Scenario));
        streams.Give([.. ComparisonSummary.Story(comparison), ""]);
        VersionTable.Write(Table(comparison), streams);
        streams.Give(ComparisonSummary.Unexpected(comparison));

        if (ComparisonSummary.NotRun(comparison) is { } notRun)
        {
            streams.Give(notRun);
        }

        streams.Give("");
    }

    private static ReportTable Table(ScenarioComparison comparison)
    {
        string[] labels = [.. ComparisonSummary.Labels(comparison)], outcomes = [.. ComparisonSummary.Outcomes(comparison)];
        var table = new TableColumns<int>
        {
            { "version", "", version => ReportCell.Of(labels[version]) },
            { "outcome", "Outcome", version => ReportCell.Of(outcomes[version]) },
        };
        foreach (var group in ComparisonGroup.All)
        {
            table.Add(new ReportColumn(group.Question, group.HeadingFor(comparison.Scenario), BeginsGroup: true), _ => ReportCell.Of(""));
            foreach (var column in group.Columns)
            {
                List<ComparisonCell> cells = [.. comparison.Results.Select(result => ComparisonCell.Of(result, column))];
                var heading = $"  {column.Name}: {ComparisonGroup.MeaningOf(column)}";
                table.Add(
                    new ReportColumn(column.Name, heading) { HasFailure = cells.Exists(cell => cell.Holds == false) },
                    version => ReportCell.Of(cells[version].Text));
            }

            foreach (var (name, meaning, of) in group.OtherLines)
            {
                table.Add(name, $"  {name}: {meaning}", version => ReportCell.Of(of(comparison.Results[version])));
            }
        }

        return table.Of("comparison", "", Enumerable.Range(0, labels.Length));
    }
}
