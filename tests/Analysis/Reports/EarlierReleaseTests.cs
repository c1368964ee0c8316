using WalSweep.Tests.Readers.Generated;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Reports;

/// <summary>Runs an earlier release's own program. <see cref="RecordedOutputTests"/> compares new runs with its record.</summary>
public sealed class EarlierReleaseTests
{
    /// <summary>The identifiers of older releases are compared only here, and have no record.</summary>
    private const int _firstWithRecordedIdentifiers = 9;

    private static string Configs => Path.Combine(new FileInfo(EarlierReleaseFactAttribute.Program!).DirectoryName!, "configs");

    [EarlierReleaseFact]
    public void The_record_matches_its_reports_and_a_new_report_on_its_folders_keeps_their_outputs()
    {
        var sweeps = ShippedConfigs.Names(ShippedConfigs.Sweeps).Where(name => File.Exists(Path.Combine(Configs, $"{name}.json"))).ToList();
        Assert.InRange(sweeps.Count, 10, 100);
        sweeps.Add(RecordedCommands.Calm);
        using var folder = new TemporaryFolder();
        var promised = sweeps.ToDictionary(sweep => sweep, sweep => RunEarlier(sweep, folder[sweep]));
        OutputRecord.Reports.CheckRelease(promised);
        var identifiers = sweeps.ToDictionary(sweep => sweep, sweep => Identifiers.InFolder(folder[$"{sweep}/report"]));
        CheckRecord(OutputRecord.ReportIdentifiers, identifiers);
        if (EarlierRelease.IsRecording)
        {
            return;
        }

        Assert.All(sweeps, sweep =>
        {
            TestCli.Expect(ExitCode.Done, "report", folder[sweep]);
            AssertKept(sweep, promised[sweep], ScriptOutput.InFolder(folder[$"{sweep}/report"]));
            AssertKept(sweep, identifiers[sweep], Identifiers.InFolder(folder[$"{sweep}/report"]));
        });
    }

    [EarlierReleaseFact]
    public void The_record_matches_its_JSON_answers_and_new_answers_keep_their_identifiers()
    {
        var promised = new Dictionary<string, HashSet<ScriptOutput>>();
        var identifiers = new Dictionary<string, HashSet<ScriptOutput>>();
        foreach (string question in RecordedCommands.Questions)
        {
            var reply = EarlierRelease.AnswerInOwnProcess(RecordedCommands.Ask(question, Configs));

            // The oldest releases lack some of these commands.
            if (reply.ExitCode != ExitCode.Usage)
            {
                promised[question] = ScriptOutput.InAnswer(reply.Output);
                identifiers[question] = Identifiers.InAnswer(reply.Output);
            }
        }

        Assert.NotEmpty(promised);
        OutputRecord.Answers.CheckRelease(promised);
        CheckRecord(OutputRecord.AnswerIdentifiers, identifiers);
        if (EarlierRelease.IsRecording)
        {
            return;
        }

        Assert.All(identifiers.Keys, question =>
        {
            string json = TestCli.Expect(ExitCode.Done, RecordedCommands.Ask(question, Configs)).Output;
            AssertKept(question, identifiers[question], Identifiers.InAnswer(json));
        });
    }

    private static void CheckRecord(OutputRecord record, Dictionary<string, HashSet<ScriptOutput>> identifiers)
    {
        if (EarlierRelease.Number >= _firstWithRecordedIdentifiers)
        {
            record.CheckRelease(identifiers.Where(command => HasTodaysConfig(command.Key)).ToDictionary());
        }
    }

    /// <summary>A record is compared with runs of today's configs, and <c>boundaries</c> gained a version in Release 10.</summary>
    private static bool HasTodaysConfig(string command) => (EarlierRelease.Number, command) is not (9, "boundaries");

    private static HashSet<ScriptOutput> RunEarlier(string sweep, string folder)
    {
        var reply = EarlierRelease.Named.Answer(RecordedCommands.Run(sweep, Configs, folder));
        Assert.True(reply.ExitCode == ExitCode.Done, reply.Errors);
        return ScriptOutput.InFolder(Path.Combine(folder, "report"));
    }

    private static void AssertKept(string command, HashSet<ScriptOutput> written, HashSet<ScriptOutput> today)
    {
        var promised = CorrectedResults.StillPromised(written, EarlierRelease.Number, command);
        string breaks = string.Join('\n', ScriptOutput.Breaks(promised, today));
        Assert.True(breaks.Length == 0, breaks);
    }
}
