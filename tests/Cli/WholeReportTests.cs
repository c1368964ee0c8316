using WalSweep.Tests.Sweep.Results;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary>Wherever a report stops, its folder has the whole old report, the whole new one, or no page.</summary>
public sealed class WholeReportTests : IDisposable
{
    private const string _page = "index.html", _stored = "counts-10";

    private readonly TemporaryFolder _folder = new();

    private ResultsLayout Layout => new(_folder["out"]);

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("a=1 b=1", "a=2 b=2")]
    [InlineData("a=1 b=1", "a=1 b=2")]
    [InlineData("a=1 b=1", "a=1")]
    [InlineData("a=1", "a=1 b=1")]
    public void A_page_never_stands_beside_other_slides(string before, string after)
    {
        WriteSlides(before);
        AssertAlwaysWhole(() => WriteSlides(after));
    }

    [Fact]
    public void An_unchanged_report_keeps_its_page_throughout()
    {
        WriteSlides("a=1");
        Assert.Empty(StatesDuring(() => WriteSlides("a=1")));
    }

    [Fact]
    public void Status_fails_after_a_full_disk_until_the_report_is_written()
    {
        StoredFolder.Copy(_stored, Layout.Root);
        WriteSlides("a=1");
        List<string> FillDisk(OwnFiles files)
        {
            files.Write("a", [2]);
            throw new StorageException(files.PathOf("b"), new IOException("No space left on device"));
        }

        Assert.Throws<StorageException>(() =>
            ReportFiles.WriteWithSlides(Layout.ReportFolder, new("", "", "", [], [], []), FillDisk, default));
        var (output, errors) = TestCli.Expect(ExitCode.Incomplete, "status", Layout.Root);
        MessageAssert.Names(output + errors, "the report, which is unfinished", "walsweep report ");
        WriteSlides("a=2");
        MessageAssert.Names(TestCli.Expect(ExitCode.Done, "status", Layout.Root).Output, "missing     nothing");
    }

    [Fact]
    [Nightly]
    public void The_report_of_an_extended_sweep_is_whole_at_every_moment()
    {
        Run(count: 100);
        Run(count: 300, "--no-report");
        MessageAssert.Names(TestCli.Expect(ExitCode.Done, "status", Layout.Root).Output, "the old one covers 100 scenarios");
        AssertAlwaysWhole(() => TestCli.Expect(ExitCode.Done, "report", Layout.Root));
        MessageAssert.Names(TestCli.Expect(ExitCode.Done, "status", Layout.Root).Output, "missing     nothing");
    }

    [Fact]
    public void Status_names_a_report_that_was_only_begun_or_has_fewer_scenarios()
    {
        StoredFolder.Copy(_stored, Layout.Root);
        ReportFiles.Announce(Layout.ReportFolder);
        MessageAssert.Names(TestCli.Expect(ExitCode.Incomplete, "status", Layout.Root).Output, "the report, which is unfinished");

        File.WriteAllText(Path.Combine(Layout.ReportFolder, "index.html"), "");
        File.WriteAllText(Path.Combine(Layout.ReportFolder, "summary.csv"), "protocol,trials,caught_up\nv1,1,0\n");
        MessageAssert.Names(TestCli.Expect(ExitCode.Done, "status", Layout.Root).Output, "the old one covers 1 scenario");
    }

    [Fact]
    public void The_hint_to_resume_keeps_the_options_that_do_not_change_the_sweep()
    {
        StoredFolder.Copy(_stored, Layout.Root);
        string[] options = ["--count", "500", "--shard", "0/2", "--threads", "1"];
        string[] changed = ["run", Layout.ConfigLockPath, "--set", "seed=77", "--out", Layout.Root, .. options];
        string resume = CommandText.Of(["run", Layout.ConfigLockPath, "--out", Layout.Root, .. options]);
        MessageAssert.Names(TestCli.Expect(ExitCode.OtherSweep, changed).Errors, $"{resume}\n");
        MessageAssert.Names(TestCli.Expect(ExitCode.Usage, ["run", Layout.Root, .. options]).Errors, $"{resume}\n");
    }

    private void Run(int count, params string[] options) =>
        TestCli.Expect(ExitCode.Done, ["run", ConfigFiles.Stormy(_folder, count), "--out", Layout.Root, .. options]);

    /// <summary>Each word is the name of a slide and its content.</summary>
    private void WriteSlides(string slides)
    {
        string Write(OwnFiles files, string[] slide)
        {
            files.Write(slide[0], Encoding.UTF8.GetBytes(slide[1]));
            return files.PathOf(slide[0]);
        }

        ReportFiles.WriteWithSlides(
            Layout.ReportFolder, new(slides, "", "", [], [], []),
            files => [.. slides.Split(' ').Select(slide => Write(files, slide.Split('=')))], default);
    }

    private void AssertAlwaysWhole(Action write)
    {
        var before = State();
        var states = StatesDuring(write);
        Assert.Empty(states.Where(state => state.Contains(_page, StringComparison.Ordinal)).Except([before, State()]));
        Assert.Contains(states, state => !state.Contains(_page, StringComparison.Ordinal));
        Assert.NotEqual(before, State());
    }

    /// <summary>Files change only by a rename or a deletion, so these are all states that a signal or a full disk can leave.</summary>
    private List<string> StatesDuring(Action write)
    {
        var states = new List<string>();
        BusyFile.AfterChange.Value = () => states.Add(State());
        write();
        BusyFile.AfterChange.Value = null;
        return states;
    }

    private string State() => string.Join('\n', Directory.GetFiles(Layout.ReportFolder).Order(StringComparer.Ordinal)
        .Where(path => !Path.GetFileName(path).StartsWith('.')).Select(path => $"{path} {SharedFile.Sha256Of(path)}"));
}
