using System.CommandLine;
using WalSweep.Analysis.Studies;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Cli;

/// <summary>The commands for a comparison that does not fit one sweep: a run for each of two setups, and their diff.</summary>
internal static class SeparateRuns
{
    private const string _run = "run";

    /// <summary>One setup has the first value of each key, and the other the last. Null unless the words list values for each.</summary>
    public static string? For(ParseResult call, string config, SweepConfig sweep, IEnumerable<string> words)
    {
        var terms = words.SelectMany(word => CompareTerm.Split(word, default)).ToList();
        var versions = terms.Find(term => term.ListsVersions);
        terms.RemoveAll(term => term.Key == CompareTerm.Protocol);
        if (call.CommandResult.Command.Name != _run || terms.Exists(term => term.Values.Count == 0))
        {
            return null;
        }

        // This refuses an invalid value.
        terms.ForEach(term => ComparisonReader.Read(sweep, [term.ToString()]));

        // Of two keys, only the entry size needs separate runs. Each run can still compare the other key.
        var other = terms.Count == CompareTerm.MostKeys ? terms.Find(term => term.Key != VolumeParameters.EntryBytes.Key) : null;
        terms.RemoveAll(term => term == other);
        var kept = CommandSyntax.TypedOptions(call, option => option.Name is not (CompareTerm.Option or "--out"));
        var remaining = new[] { other, versions }.OfType<CompareTerm>().Select(term => term.ToString());
        string[] compared = [.. remaining.DefaultIfEmpty(CompareTerm.Protocol)];
        string[] compareOptions = [.. compared.SelectMany(term => new[] { CompareTerm.Option, term })];
        List<string> commands = [], folders = [];
        foreach (var place in new Index[] { 0, ^1 })
        {
            string[] Setting(CompareTerm term) => ["--set", $"{ParameterSpace.Find(term.Key)?.Path ?? term.Key}={term.Values[place]}"];
            string[] settings = [.. terms.SelectMany(Setting)];
            folders.Add(SweepArguments.FolderFor($"{sweep.Name}-{SweepCommands.TagOf(sweep, [.. settings, .. compared])}", given: null));
            commands.Add(CommandText.Of([_run, config, .. kept, .. settings, .. compareOptions, "--out", folders[^1]]));
        }

        commands.Add(CommandText.Of(["diff", .. folders]));
        var omission = terms.Exists(term => term.Values.Count > 2) ? "\nThese take only the first and the last value of each key." : "";
        return string.Concat(commands.Select(command => $"\n    {command}")) + omission;
    }
}
