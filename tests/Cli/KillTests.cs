using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary>Kills the process at random moments. The resumed sweep must match an uninterrupted one.</summary>
[Sampled]
public sealed class KillTests(ITestOutputHelper log)
{
    private static readonly int Seed = TestSample.Seed + 20_240_607;
    private static readonly int Parts = TestSample.Size(small: 8, full: 24);
    private const int ShortestPartMs = 40;

    [PosixFact]
    [Heavy]
    public void A_sweep_killed_once_resumes_to_the_same_bytes() => KillAndResume(kills: 1);

    [PosixFact]
    [Nightly]
    public void A_sweep_killed_repeatedly_resumes_to_the_same_bytes() => KillAndResume(kills: TestSample.IsLong ? 200 : 20);

    private void KillAndResume(int kills)
    {
        var random = new Random(Seed);
        using var folder = new TemporaryFolder();
        string path = ConfigFiles.Calm(folder, (Parts * (long)PartPlan.ScenariosPerFullPart) - 1000);
        Assert.Equal(ExitCode.Done, Walsweep.Run("run", "--no-slides", path, "--out", folder["whole"], "--threads", "2").ExitCode);
        var expected = TemporaryFolder.HashesOf(folder["whole"]);
        AssertEachScenarioAppearsOnce(folder["whole"], (Parts * (long)PartPlan.ScenariosPerFullPart) - 1000);

        int killed = 0;
        for (int sweep = 0; killed < kills; sweep++)
        {
            string root = folder[string.Create(CultureInfo.InvariantCulture, $"sweep-{sweep}")];
            while (killed < kills && StartAndKill(path, root, random))
            {
                killed++;
            }

            log.WriteLine(string.Create(CultureInfo.InvariantCulture,
                $"seed {Seed}: {killed} kills, {TemporaryFolder.StampsOf(root).Count} parts at the last one"));
            var before = TemporaryFolder.StampsOf(root);
            Assert.Equal(ExitCode.Done, Walsweep.Run("run", "--no-slides", path, "--out", root, "--threads", "2").ExitCode);
            Assert.Empty(before.Except(TemporaryFolder.StampsOf(root)));
            Assert.Equal(expected, TemporaryFolder.HashesOf(root));
            Directory.Delete(root, recursive: true);
        }
    }

    /// <summary>Starts or resumes the sweep and kills it; false if it was done before that.</summary>
    private static bool StartAndKill(string config, string root, Random random)
    {
        var before = TemporaryFolder.StampsOf(root);
        using var run = Walsweep.Start("run", "--no-slides", config, "--out", root, "--threads", "2");
        run.WaitUntil(() => run.HasExited || TemporaryFolder.StampsOf(root).Count != before.Count, pollMs: 1);
        Thread.Sleep(random.Next(2 * ShortestPartMs));
        bool isDone = TemporaryFolder.StampsOf(root).Count == Parts;
        run.Kill();
        run.WaitForExit();
        Assert.Empty(before.Except(TemporaryFolder.StampsOf(root)));
        return !isDone;
    }

    /// <summary>Checking the uninterrupted sweep is enough, because the others have the same bytes.</summary>
    private static void AssertEachScenarioAppearsOnce(string root, long count)
    {
        long next = 0;
        foreach (string path in Directory.GetFiles(new ResultsLayout(root).RowsFolder).Order(StringComparer.Ordinal))
        {
            using var reader = RowReader.Open(path);
            var cursor = reader.Read([RowColumns.Scenario]);
            while (cursor.MoveNext())
            {
                for (int row = 0; row < cursor.RowCount; row++)
                {
                    Assert.Equal(next++, cursor[0].Int64s[row]);
                }
            }
        }

        Assert.Equal(count, next);
    }
}
