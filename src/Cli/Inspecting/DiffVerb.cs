using System.CommandLine;
using System.CommandLine.Parsing;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Replay;
using WalSweep.Sweep.Rows;
using WalSweep.Sweep.Space;

namespace WalSweep.Cli;

/// <summary><c>diff</c>: compares two versions in one scenario, or two sweeps.</summary>
internal sealed class DiffVerb : Verb
{
    // Generous, so that our own message reports a wrong number of arguments.
    private const int _mostWords = 100;

    public override string Name => "diff";

    public override string Example => "walsweep diff results/regions --scenario 4711 v1_5 v2";

    public override string? Hint(Exception failure) => StoredSweep.Hint(failure, "compare");

    public override Command Build(Streams streams)
    {
        var source = ReplayArguments.Source();
        var scenario = ReplayArguments.Scenario();
        var versions = new Argument<string[]>("VERSION")
        {
            Description = "Two versions, such as v1_5 v2, or a second results folder.",
            Arity = new ArgumentArity(1, _mostWords),
        };
        versions.Suggest(() => Suggestions.Versions);
        versions.Validators.Add(result =>
        {
            if (result.Tokens.Count != 2 && !AreSweeps(result.GetValue(source), result.Tokens))
            {
                result.AddError($"VERSION: expected two versions, such as v1_5 v2, found {string.Join(' ', result.Tokens)}");
            }
        });
        SweepArguments.RequireWords(versions, "a version of the protocol");
        const string Purpose = "Compares two versions in one scenario, or two sweeps. For versions, shows where they diverge. "
            + "For sweeps, shows the main results, paired by scenario if seed and weather are the same.";
        var command = new Command(Name, Purpose) { source, versions, scenario };
        command.SetAction(result =>
        {
            if (result.GetRequiredValue(versions) is [var other])
            {
                return result.GetValue(scenario) is null
                    ? SweepDiff.Show(result.GetRequiredValue(source), other, streams)
                    : throw new UsageException($"{scenario.Name}: compares versions, so name two of them instead of {other}");
            }

            var subject = ReplayArguments.Find(result.GetRequiredValue(source), result.GetValue(scenario));
            streams.Warn(subject.Warnings);
            ProtocolVersion[] pair =
                [.. result.GetRequiredValue(versions).Select(name => ReplayArguments.VersionOf(name, subject, versions.Name))];
            Show(subject.Source, new TracePair(subject.Source.Record(pair[0]), subject.Source.Record(pair[1])), streams);
            subject.WarnOfOtherModel(streams);
            return ExitCode.Done;
        });
        return command;
    }

    /// <summary>Whether two results folders are meant, even if one of them is misspelt.</summary>
    private static bool AreSweeps(string? source, IReadOnlyList<Token> others) =>
        others is [var other] && ProtocolVersion.Find(other.Value, Variant.Named) is null
        && (Directory.Exists(source) || Directory.Exists(other.Value));

    private static void Show(ReplaySource source, TracePair pair, Streams streams)
    {
        streams.Give(source.Introduction($"{pair.First.Protocol} and {pair.Second.Protocol}"));
        streams.Give("");
        bool isNarrow = NarrowTrace.IsNeeded(streams, source.Parameters.Replicas);
        streams.Give(isNarrow ? NarrowTrace.Heading : TextTrace.Heading(source.Parameters.Replicas));
        for (int index = 0; index < pair.Common; index++)
        {
            streams.Give(isNarrow ? NarrowTrace.Lines(pair, index, streams.Width) : pair.CommonLines(index));
        }

        streams.Give("");
        if (pair.Parts)
        {
            streams.Give(
                $"The versions differ from {TextTrace.Time(pair.PartsAtS)} s on, after {NumberText.Counted(pair.Common, "common event")}.");
            streams.Give("");
            streams.Give(SideBySide.Lines(pair, streams));
        }
        else
        {
            streams.Give(string.Create(
                CultureInfo.InvariantCulture,
                $"The versions do not differ: {NumberText.Counted(pair.Common, "common event")}, and both trials end at "
                    + $"{pair.First.End.TimeS:R} s."));
        }

        streams.Give("");
        ShowRows(source, pair, streams);
    }

    private static void ShowRows(ReplaySource source, TracePair pair, Streams streams)
    {
        var (first, second) = (source.Row(pair.First.Protocol), source.Row(pair.Second.Protocol));
        var differing = first.DifferencesFrom(second);
        List<RowColumn> columns = [.. source.ColumnsOf(first).Where(one => one != first.Schema.Protocol && differing.Contains(one))];
        streams.Give(columns.Count == 0 ? "The rows are identical." : "The rows differ in these columns:");
        if (columns.Count > 0)
        {
            var table = new TableColumns<ProtocolVersion> { { "version", "", version => ReportCell.Of(version.Name) } };
            foreach (var column in columns)
            {
                var heading = column.Unit.Length > 0 ? $"{column} [{column.Unit}]" : column.Name;
                table.Add(column.Name, heading, version => ReportCell.Of((version == pair.First.Protocol ? first : second).Text(column)));
            }

            VersionTable.Write(table.Of("differences", "", [pair.First.Protocol, pair.Second.Protocol]), streams);
        }
    }
}
