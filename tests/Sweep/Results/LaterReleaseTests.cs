using System.Security.Cryptography;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Sweep.Results;

/// <summary>Folders of Releases 3 to 16 open, resume, extend and merge (tests/Sweep/Results/Released).</summary>
public sealed class LaterReleaseTests
{
    /// <summary>The counts that the releases reported.</summary>
    private static readonly (string Name, string Line, int[] Releases)[] _reported =
    [
        ("overnight", "v2,100,64,35,0,1,99,6,0,0,0,0,99,8.1875,6343.70545561875,", [3, 4]),
        ("overnight", "v2,100,68,31,0,1,99,4,0,0,0,0,99,2.265625,4368.6723951883405,", [5, 6]),
        ("overnight", "v1_5_tuned,100,97,2,1,0,80,0,0,0,0,0,100,1.3515625,716,", [5, 6]),
        ("overnight", "v1_5_hardened,100,97,2,1,0,80,0,0,0,0,0,100,1.3515625,716,", [6]),
        ("disks", "v2,100,94,3,0,3,97,5,2,131,0,0,98,6.09375,2256,", [3, 4, 5]),
        ("failover", "v2,100,54,38,3,5,96,2,4,636,0,0,96,21.375,1432,", [3, 4, 5, 6]),
        ("boundaries", "v2,100,73,25,0,2,99,4,0,0,0,0,98,2.265625,2496.462784104279,", [7, 8, 9, 10, 11, 12, 13]),
        ("boundaries", "v2_amended,100,90,10,0,0,100,0,0,0,0,0,100,2.171875,1336,", [7, 8, 9, 10, 11, 12, 13]),
        ("boundaries", "v2_recommended,100,89,11,0,0,100,0,0,0,0,0,100,2.171875,1336,", [10, 11, 12, 13, 14]),
        ("boundaries", "v2,100,73,27,0,0,100,4,0,0,0,0,100,2.296875,2128,", [14]),
        ("deadlines", "v2,100,57,43,0,0,100,8,0,0,0,0,100,29.375,1896,", [14]),
        ("deadlines", "v2_shared,100,57,43,0,0,100,8,0,0,0,0,100,29.375,1960,", [14]),
        ("boundaries", "v2,100,68,32,0,0,100,3,0,0,0,0,100,3.015625,5344,", [15, 16]),
        ("boundaries", "v2_recommended,100,83,17,0,0,100,0,0,0,0,0,100,2.359375,2928,", [15, 16]),
        ("stall", "v2,100,100,0,0,0,100,0,0,0,0,0,100,1.683400000000006,", [15]),
    ];

    public static TheoryData<int, string> Finished => new()
    {
        { 3, "overnight" }, { 3, "disks" }, { 3, "failover" }, { 4, "overnight" }, { 4, "disks" }, { 4, "failover" },
        { 5, "overnight" }, { 5, "disks" }, { 5, "failover" }, { 6, "overnight" }, { 6, "failover" }, { 7, "boundaries" },
        { 8, "boundaries" }, { 9, "boundaries" }, { 10, "boundaries" }, { 11, "boundaries" }, { 12, "boundaries" },
        { 13, "boundaries" }, { 14, "boundaries" }, { 14, "deadlines" }, { 15, "boundaries" }, { 15, "stall" }, { 16, "boundaries" },
    };

    [Fact]
    [Heavy]
    public void The_report_warns_of_streamed_rebuilds_that_were_stored_without_their_deadline()
    {
        using var folder = CopyOf(14, "deadlines");

        var warnings = TestCli.Expect(ExitCode.Done, "report", folder.Path, "--no-slides").Errors;

        MessageAssert.Names(warnings, "simulated rebuild_reservation_ttl differently");
        Assert.DoesNotContain("shared link differently", warnings, StringComparison.Ordinal);
    }

    [Fact]
    public void Rows_that_lack_their_stall_are_intact_and_replay_shows_it()
    {
        using var folder = CopyOf(15, "stall");

        MessageAssert.Names(Succeed("verify", folder.Path), "corrects some of its trials", "Nothing is damaged");
        MessageAssert.Names(Succeed("replay", folder.Path, "--scenario", "0"), "is intact", "blocked_s: stored 0, replayed 301.68");
    }

    [Fact]
    public void A_lock_keeps_the_default_fsync_of_its_release()
    {
        static double FsyncS(string path) => new ScenarioBuffer(ConfigReader.Load(path).CreateSource()).Draw(0).Parameters.FsyncS;

        Assert.Equal(0.001, FsyncS(StoredFolder.LockOf("release-15/stall")));
        Assert.Equal(0.0001, FsyncS(StoredFolder.PathOf("stall.json")));
    }

    [Fact]
    [Heavy]
    public void The_report_warns_of_rows_that_lack_their_stall()
    {
        using var old = CopyOf(15, "stall");
        using var again = new TemporaryFolder();
        const string warning = "simulated write stalls differently";

        MessageAssert.Names(TestCli.Expect(ExitCode.Done, "report", old.Path, "--no-slides").Errors, warning);

        // Without a record of its run, only the rows tell that the folder is new.
        Succeed("run", old[ConfigLock.FileName], "--out", again.Path, "--no-report");
        Directory.Delete(new ResultsLayout(again.Path).RunsFolder, recursive: true);
        Assert.DoesNotContain(warning, TestCli.Expect(ExitCode.Done, "report", again.Path, "--no-slides").Errors, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(3, "failover")]
    [InlineData(4, "disks")]
    [InlineData(5, "overnight")]
    [InlineData(6, "overnight")]
    [InlineData(7, "boundaries")]
    [InlineData(8, "boundaries")]
    [InlineData(9, "boundaries")]
    [InlineData(10, "boundaries")]
    [InlineData(11, "boundaries")]
    [InlineData(12, "boundaries")]
    [InlineData(13, "boundaries")]
    [InlineData(14, "boundaries")]
    [InlineData(15, "boundaries")]
    [InlineData(16, "boundaries")]
    [NightlyData(3, "overnight")]
    [NightlyData(3, "disks")]
    [NightlyData(4, "overnight")]
    [NightlyData(4, "failover")]
    [NightlyData(5, "disks")]
    [NightlyData(5, "failover")]
    [NightlyData(6, "failover")]
    [NightlyData(14, "deadlines")]
    [NightlyData(15, "stall")]
    [Heavy]
    [Sampled]
    public void The_report_on_a_released_folder_keeps_its_original_counts(int release, string name)
    {
        using var folder = CopyOf(release, name);
        Succeed("report", folder.Path, "--no-slides");
        if (name is "overnight" or "boundaries")
        {
            // The other folders are too small for a map.
            MessageAssert.Names(File.ReadAllText(folder["report/regions.svg"]), "A map over");
        }

        string summary = File.ReadAllText(folder["report/summary.csv"]);
        var reported = _reported.Where(one => one.Name == name && one.Releases.Contains(release)).ToList();
        Assert.NotEmpty(reported);
        Assert.All(reported, one => Assert.Contains($"\n{one.Line}", summary, StringComparison.Ordinal));
    }

    [Theory]
    [Heavy]
    [MemberData(nameof(Finished))]
    [Sampled]
    public void Status_verify_analyze_and_replay_accept_a_released_folder(int release, string name)
    {
        using var folder = CopyOf(release, name);
        Assert.EndsWith("missing     nothing\n", Succeed("status", folder.Path), StringComparison.Ordinal);
        Succeed("verify", folder.Path);

        // Some tables simulate for seconds, so the small sample prints only one.
        string[] tables = TestSample.IsFull ? [] : ["--table", "summary"];
        Succeed(["analyze", folder.Path, "--rows", .. tables]);
        string replay = Succeed("replay", folder.Path, "--scenario", "0", "--protocol", "v2");
        string lastLines = name is "stall" or "disks"
            ? "The stored row is intact, but this release corrects the trial:\n  blocked_s: [^\n]+"
            : "Equal to the stored row\\.";
        Assert.Matches($"\n{lastLines}\n$", replay);
    }

    [Theory]
    [InlineData(5, "overnight", "v1_5_tuned")]
    [InlineData(6, "overnight", "v1_5_hardened")]
    [InlineData(7, "boundaries", "v2_amended")]
    [InlineData(8, "boundaries", "v2_amended")]
    [InlineData(9, "boundaries", "v2_amended")]
    [InlineData(10, "boundaries", "v2_recommended")]
    [InlineData(11, "boundaries", "v2_recommended")]
    [InlineData(12, "boundaries", "v2_recommended")]
    [InlineData(13, "boundaries", "v2_recommended")]
    [InlineData(14, "boundaries", "v2_recommended")]
    [InlineData(15, "boundaries", "v2_recommended")]
    [InlineData(16, "boundaries", "v2_recommended")]
    public void A_variant_in_a_released_folder_replays_to_its_stored_row(int release, string name, string variant)
    {
        using var folder = CopyOf(release, name);
        string replay = Succeed("replay", folder.Path, "--scenario", "0", "--protocol", variant);
        Assert.EndsWith("\nEqual to the stored row.\n", replay, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Finished))]
    [Heavy]
    public void A_missing_part_is_rebuilt_with_the_rows_and_counts_of_its_release(int release, string name)
    {
        using var folder = CopyOf(release, name);
        File.Delete(new ResultsLayout(folder.Path).RowsPath(0));
        Assert.Equal(ExitCode.Incomplete, TestCli.Run("status", folder.Path).ExitCode);
        Resume(folder, "--no-report");
        StoredFolder.AssertSameParts($"release-{release}/{name}", folder.Path);
        AssertSameSweep(release, name, folder.Path);
    }

    [Theory]
    [MemberData(nameof(Finished))]
    [Heavy]
    public void A_larger_count_extends_a_released_folder_in_the_same_cells(int release, string name)
    {
        using var folder = CopyOf(release, name);
        var layout = new ResultsLayout(folder.Path);
        var before = FolderAudit.FindIdentity(layout)!;
        int counts = release switch { 3 => 10, 4 or 5 => 11, 6 or 7 or 8 => 12, < 15 => 13, _ => 14 };
        Assert.StartsWith($"counts {counts},", before.TallyFormat, StringComparison.Ordinal);
        Resume(folder, "--count", "150", "--no-report");
        Assert.Contains("\nv2,150,", Succeed("analyze", folder.Path, "--table", "summary", "--format", "csv"), StringComparison.Ordinal);
        string format = before.TallyFormat.Replace($"counts {counts},", "counts 14,", StringComparison.Ordinal);
        Assert.Equal(before with { TallyFormat = format }, FolderAudit.FindIdentity(layout));
        Succeed("verify", folder.Path);
    }

    [Theory]
    [MemberData(nameof(Finished))]
    public void A_released_folder_merges_into_a_new_folder(int release, string name)
    {
        using var old = CopyOf(release, name);
        using var merged = new TemporaryFolder();
        Succeed("merge", merged.Path, old.Path, "--no-report");
        AssertSameParts(release, name, merged.Path);
    }

    [Fact]
    [Heavy]
    public void A_released_comparison_is_written_again_with_the_same_numbers()
    {
        using var folder = CopyOf(11, "compared");
        string table = folder["comparison/comparison.csv"];
        string released = File.ReadAllText(table);
        File.Delete(table);
        Resume(folder);
        var (before, after) = (StoredRows.OfCsv(released), StoredRows.OfCsv(File.ReadAllText(table)));
        Assert.Equal(before.Count, after.Count);
        var cells = before.Zip(after).SelectMany(rows => rows.First.Select(cell => (Old: cell.Value, Now: rows.Second[cell.Key])));
        foreach (var (old, now) in cells.Where(cell => cell.Old != cell.Now))
        {
            // Sums are integers now, such as microseconds. Those of the release were doubles, which blurred narrow intervals.
            var expected = double.Parse(old, CultureInfo.InvariantCulture);
            Assert.Equal(expected, double.Parse(now, CultureInfo.InvariantCulture), tolerance: 1e-6 + (1e-8 * expected));
        }

        AssertSameParts(11, "compared", folder.Path);
        Assert.All(["index.html", "comparison.png", "comparison.svg"], file => Assert.True(File.Exists(folder[$"comparison/{file}"])));
    }

    /// <summary>Each scenario expects the promise to break as it did in its release.</summary>
    [Theory]
    [InlineData(13, "v2-lost.json")]
    [InlineData(13, "v2-no_primary.json")]
    [InlineData(13, "v2-not_recovered.json")]
    [InlineData(14, "v2-lost.json")]
    [InlineData(14, "v2-no_primary.json")]
    public void A_scenario_that_check_saved_still_meets_its_expectation(int release, string file) =>
        Succeed("compare", StoredFolder.PathOf($"release-{release}/saved/{file}"));

    [Fact]
    public void A_config_that_a_release_saved_still_runs()
    {
        using var folder = new TemporaryFolder();
        Succeed("run", StoredFolder.PathOf("release-13/saved/my-cluster.json"), "--count", "100", "--out", folder.Path, "--no-report");
        MessageAssert.Names(Succeed("status", folder.Path), "my-cluster, 100 scenarios", "missing     nothing");
    }

    /// <summary>The checksum is that of the rows that the release writes for this shard. Only Release 5's has stalls.</summary>
    [Theory]
    [InlineData(3, "d855f2692e5519ac44495dca775353bdc3b8a3102849d66e0471b3ef05b90963")]
    [InlineData(4, "696db9e066d3a2c091c723fd3ffe8cbb93f0f6d705a8bcc4e226f5c8af579fda")]
    [InlineData(5, "60513ee1d28d1d799ea1d9495f6f70c5399913e466eaf85ad9bee6d233a0431a")]
    [Heavy]
    public void A_new_shard_finishes_a_released_quickstart_with_the_same_rows(int release, string rows)
    {
        using var folder = CopyOf(release, "quickstart");
        var layout = new ResultsLayout(folder.Path);
        Assert.Equal("0\n", TestCli.Run("status", folder.Path, "--shards", "2").Output);
        Resume(folder, "--shard", "0/2");
        Succeed("merge", folder.Path, "--no-report");

        static string Checksum(string path) => Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(path)));
        var asReleased = StoredSweep.ConfigOf(layout).WithOnly(Corrections.AllButStall);
        var first = ReceiptFile.Read(layout, 0, withTally: false)!.Parts[0].Range;
        Assert.Equal(rows, PartSimulator.DigestOf(asReleased, first, folder.Path, CancellationToken.None));
        Assert.Equal(release < 5, rows == Checksum(layout.RowsPath(0)));
        Assert.Equal(Checksum(new ResultsLayout(StoredFolder.PathOf($"release-{release}/quickstart")).ReceiptPath(1)),
            Checksum(layout.ReceiptPath(1)));
        Succeed("analyze", folder.Path, "--rows", "--table", "summary");
        AssertSameSweep(release, "quickstart", folder.Path);
    }

    [Theory]
    [InlineData("\"min_write_share\"", "\"future_setting\"")]
    [InlineData("\"v2_2\"", "\"v9\"")]
    [InlineData("\"lognormal\"", "\"pareto\"")]
    [InlineData("\"note\"", "\"future_key\"")]
    public void A_folder_of_a_newer_release_is_not_called_damaged(string known, string unknown)
    {
        using var folder = CopyOf(4, "overnight");
        StoredFolder.Replace(new ResultsLayout(folder.Path).ConfigLockPath, known, unknown);
        var before = StoredFolder.Everything(folder.Path);
        string[][] commands = [["status", folder.Path], ["report", folder.Path], ["run", "regions", "--out", folder.Path]];
        foreach (string[] command in commands)
        {
            string errors = TestCli.Expect(ExitCode.Usage, command).Errors;
            MessageAssert.Names(errors, unknown, "A newer WalSweep wrote this folder");
            Assert.DoesNotMatch("(?i)damaged|remove|delete", errors);
        }

        Assert.Equal(before, StoredFolder.Everything(folder.Path));
    }

    private static TemporaryFolder CopyOf(int release, string name)
    {
        var folder = new TemporaryFolder();
        StoredFolder.Copy($"release-{release}/{name}", folder.Path);
        return folder;
    }

    private static void Resume(TemporaryFolder folder, params string[] options) =>
        Succeed(["run", folder[ConfigLock.FileName], "--out", folder.Path, .. options]);

    private static string Succeed(params string[] arguments)
    {
        var (exitCode, output, errors) = TestCli.Run(arguments);
        Assert.True(exitCode == ExitCode.Done, errors);
        return output;
    }

    private static void AssertSameParts(int release, string name, string root)
    {
        Assert.All(["rows", "receipts"], files => Assert.Equal(
            TemporaryFolder.HashesOf(StoredFolder.PathOf($"release-{release}/{name}/{files}")),
            TemporaryFolder.HashesOf(Path.Combine(root, files))));
        AssertSameSweep(release, name, root);
    }

    /// <summary>A run adds today's parameters to the lock, with the values that the sweep always had.</summary>
    private static void AssertSameSweep(int release, string name, string root) => Assert.Equal(
        ConfigLock.Write(ConfigReader.Load(StoredFolder.LockOf($"release-{release}/{name}"))),
        ConfigLock.Write(ConfigReader.Load(new ResultsLayout(root).ConfigLockPath)));
}
