using WalSweep.Tests.Readers.Generated;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Reports;

/// <summary>Runs an earlier release's own program. <see cref="RecordedOutputTests"/> compares new runs with its record.</summary>
public sealed class EarlierReleaseTests
{
    private static string Configs => Path.Combine(Path.GetDirectoryName(EarlierReleaseFactAttribute.Program)!, "configs");

    [EarlierReleaseFact]
    public void The_record_matches_its_reports_and_a_new_report_on_its_folders_keeps_their_outputs()
    {
        var sweeps = ShippedConfigs.Names(ShippedConfigs.Sweeps).Where(name => File.Exists(Path.Combine(Configs, $"{name}.json"))).ToList();
        Assert.InRange(sweeps.Count, 10, 100);
        sweeps.Add(RecordedCommands.Calm);
        using var folder = new TemporaryFolder();
        var promised = sweeps.ToDictionary(sweep => sweep, sweep => RunEarlier(sweep, folder[sweep]));
        OutputRecord.Reports.CheckRelease(promised);
        if (EarlierRelease.IsRecording)
        {
            return;
        }

        Assert.All(sweeps, sweep =>
        {
            TestCli.Expect(ExitCode.Done, "report", folder[sweep]);
            AssertKept(promised[sweep], ScriptOutput.InFolder(folder[$"{sweep}/report"]));
        });
    }

    [EarlierReleaseFact]
    public void The_record_matches_its_JSON_answers()
    {
        var promised = new Dictionary<string, HashSet<ScriptOutput>>();
        foreach (string question in RecordedCommands.Questions)
        {
            var reply = EarlierRelease.Named.Answer(RecordedCommands.Ask(question, Configs));

            // The oldest releases lack some of these commands.
            if (reply.ExitCode != ExitCode.Usage)
            {
                promised[question] = ScriptOutput.InAnswer(reply.Output);
            }
        }

        Assert.NotEmpty(promised);
        OutputRecord.Answers.CheckRelease(promised);
    }

    private static HashSet<ScriptOutput> RunEarlier(string sweep, string folder)
    {
        var reply = EarlierRelease.Named.Answer(RecordedCommands.Run(sweep, Configs, folder));
        Assert.True(reply.ExitCode == ExitCode.Done, reply.Errors);
        return ScriptOutput.InFolder(Path.Combine(folder, "report"));
    }

    private static void AssertKept(HashSet<ScriptOutput> promised, HashSet<ScriptOutput> today)
    {
        string breaks = string.Join('\n', ScriptOutput.Breaks(promised, today));
        Assert.True(breaks.Length == 0, breaks);
    }
}
