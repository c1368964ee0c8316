using System.Text.Json.Nodes;
using WalSweep.Tests.Sweep.Results;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary>Files that come from Windows or macOS, and files that are open in another program.</summary>
public sealed class OtherSystemTests : IDisposable
{
    private const int _sharingViolation = unchecked((int)0x80070020);

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Compare_ignores_the_files_that_macOS_adds()
    {
        string scripts = Directory.CreateDirectory(_folder["scripts"]).FullName;
        string script = Directory.GetFiles(Golden.PathOf("configs/scenarios"), "*.json").Order(StringComparer.Ordinal).First();
        File.Copy(script, Path.Combine(scripts, "one.json"));
        string before = TestCli.Expect(ExitCode.Done, "compare", scripts).Output;
        File.WriteAllBytes(Path.Combine(scripts, "._one.json"), [0, 5, 22, 7]);
        Assert.Equal(before, TestCli.Expect(ExitCode.Done, "compare", scripts).Output);
    }

    [Fact]
    public void A_results_folder_may_contain_the_files_that_macOS_and_Windows_add()
    {
        var layout = new ResultsLayout(Directory.CreateDirectory(_folder["out"]).FullName);
        string[] run = ["run", ConfigFiles.Calm(_folder, 10), "--out", layout.Root, "--no-report"];
        File.WriteAllText(Path.Combine(layout.Root, "desktop.ini"), "x");
        TestCli.Expect(ExitCode.Done, run);
        foreach (string folder in layout.Folders)
        {
            File.WriteAllText(Path.Combine(folder, "._0.json"), "x");
            File.WriteAllText(Path.Combine(folder, "Thumbs.db"), "x");
        }

        Assert.Contains("Nothing to simulate", TestCli.Expect(ExitCode.Done, run).Errors, StringComparison.Ordinal);
        Assert.Equal(HostFacts.ProgramVersion, RunRecord.FirstProgramVersion(layout));
    }

    [Fact]
    public void A_config_may_name_its_log_with_backslashes()
    {
        WriteLog();
        string config = ConfigFiles.Write(
            _folder, """{ "name": "a", "count": 5, "weather": { "outage": { "empirical": { "file": "logs\\outages.csv" } } } }""");
        TestCli.Expect(ExitCode.Done, "run", config, "--out", _folder["out"], "--no-report");
    }

    [Fact]
    public void Size_reads_a_log_that_is_open_for_writing_and_saves_a_portable_config()
    {
        string log = WriteLog();
        using var open = new FileStream(log, FileMode.Open, FileAccess.ReadWrite, FileShare.Read);
        TestCli.Expect(ExitCode.Done, "size", "--write-rate", "20MB/s", "--outages", log, "--save", _folder["saved.json"]);
        string saved = File.ReadAllText(_folder["saved.json"]);
        Assert.Contains("\"logs/outages.csv\"", saved, StringComparison.Ordinal);
        Assert.DoesNotContain('\r', saved);
    }

    [Fact]
    public void A_file_that_is_busy_for_a_moment_is_changed()
    {
        int attempts = 0;
        BusyFile.Change(_folder["a"], () =>
        {
            if (++attempts < 3)
            {
                throw new IOException("busy", _sharingViolation);
            }
        });
        Assert.Equal(3, attempts);
    }

    [Fact]
    public void Other_errors_are_not_retried()
    {
        int attempts = 0;
        Assert.Throws<IOException>(() => BusyFile.Change(_folder["a"], () => throw new IOException($"disk full {++attempts}")));
        Assert.Equal(1, attempts);
    }

    [Fact]
    public void A_command_goes_on_after_a_file_that_stays_busy_and_then_fails_with_its_name()
    {
        using var errors = new StringWriter();
        var streams = new Streams(TextWriter.Null, errors, false, false, 120, NoColour: true);
        int code = CommandLine.NameSkipped(
            () =>
            {
                SkippedFiles.Try(() => StorageException.Guard(
                    "summary.csv", () => BusyFile.Change("summary.csv", () => throw new IOException("busy", _sharingViolation))));
                OutputFile.Write(_folder["rest.csv"], [1], streams);
                return ExitCode.Done;
            },
            streams);
        Assert.Equal((ExitCode.Incomplete, true), (code, File.Exists(_folder["rest.csv"])));
        Assert.Contains("summary.csv was not updated: it is open in another program", errors.ToString(), StringComparison.Ordinal);
    }

    [WindowsFact]
    public void A_report_is_written_around_a_table_that_is_open()
    {
        string root = _folder["out"], table = Path.Combine(root, "report", "summary.csv");
        string page = Path.Combine(root, "report", "index.html");
        TestCli.Expect(ExitCode.Done, "run", ConfigFiles.Calm(_folder, 10), "--out", root, "--no-slides");
        File.WriteAllText(table, "old");
        File.Delete(page);
        using (new FileStream(table, FileMode.Open, FileAccess.ReadWrite, FileShare.Read))
        {
            string errors = TestCli.Expect(ExitCode.Incomplete, "report", root, "--no-slides").Errors;
            Assert.Contains($"{table} was not updated", errors, StringComparison.Ordinal);
            Assert.True(File.Exists(page));
        }

        TestCli.Expect(ExitCode.Done, "report", root, "--no-slides");
        Assert.NotEqual("old", File.ReadAllText(table));
    }

    [Fact]
    public void An_open_file_can_be_published_again_with_the_same_bytes()
    {
        string path = Path.Combine(Directory.CreateDirectory(_folder["rows"]).FullName, "part");
        AtomicFile.WriteShared(path, "same"u8);
        using var open = File.OpenRead(path);
        AtomicFile.WriteShared(path, "same"u8);
        Assert.Equal([path], Directory.GetFiles(_folder["rows"]));
    }

    [Fact]
    public void The_common_zones_are_found_by_their_IANA_names_and_have_summer_time() => Assert.All(ZoneText.CommonPlaces, place =>
    {
        var zone = LocalTimes.Find(place.Name)!;
        Assert.Equal(place.Name, zone.Id);
        Assert.Equal(1, Math.Abs((zone.GetUtcOffset(new DateTime(2025, 7, 1)) - zone.GetUtcOffset(new DateTime(2025, 1, 1))).TotalHours));
        Assert.True(!TimeZoneInfo.TryConvertIanaIdToWindowsId(place.Name, out string? id) || id == place.OnWindows, id);
    });

    [Fact]
    public void A_setting_with_single_quotes_means_the_same()
    {
        const string Json = """{"file": "Jörg's \"new\" disks\\", "size": ["a"]}""";
        string single = ShellText.WithSingleQuotes(Json);
        Assert.DoesNotContain('"', single);
        Assert.True(JsonNode.DeepEquals(JsonNode.Parse(Json), JsonNode.Parse(single.Replace('\'', '"'))));

        string Stored(string value, string name)
        {
            TestCli.Expect(ExitCode.Done, "run", ConfigFiles.Calm(_folder, 1), "--set", value, "--out", _folder[name], "--no-report");
            return File.ReadAllText(new ResultsLayout(_folder[name]).ConfigLockPath);
        }

        Assert.Equal(
            Stored("""weather.outage={"log_uniform": ["1s", "1h"]}""", "a"), Stored("weather.outage={'log_uniform': ['1s', '1h']}", "b"));
    }

    [Fact]
    public void Typographic_quotes_do_not_end_a_word_in_PowerShell() =>
        Assert.Equal("'Jörg’’s „Büro“'", ShellText.QuoteForWindows("Jörg’s „Büro“"));

    [WindowsFact]
    public void Devices_and_forbidden_names_are_refused_before_the_work() => Assert.All((string[])["NUL", "a?.json", "ab:c.json"], name =>
    {
        var (output, errors) = TestCli.Expect(ExitCode.Usage, "size", "--write-rate", "20MB/s", "--outage", "40s", "--save", name);
        Assert.Equal("", output);
        Assert.Contains("expected a file that can be written", errors, StringComparison.Ordinal);
    });

    [WindowsFact]
    public void A_device_is_refused_as_a_log() => TestCli.Expect(ExitCode.Usage, "size", "--write-rate", "20MB/s", "--outages", "NUL");

    [Theory]
    [InlineData(Awake.LongRunTrials - 1, true, false, null, null)]
    [InlineData(Awake.LongRunTrials, true, false, null, "Keeping this machine awake")]
    [InlineData(Awake.LongRunTrials, false, false, null, "power settings")]
    [InlineData(Awake.LongRunTrials, false, true, "ubuntu:GNOME", "gnome-session-inhibit")]
    [InlineData(Awake.LongRunTrials, false, true, "KDE", "power settings")]
    [InlineData(Awake.LongRunTrials, false, true, null, null)]
    public void A_long_run_mentions_sleep_except_on_a_Linux_server(long trials, bool isHeld, bool isLinux, string? desktop, string? words)
    {
        string? note = Awake.NoteFor(trials, isHeld, isLinux, desktop);
        Assert.True(words is null ? note is null : note?.Contains(words, StringComparison.Ordinal) is true, note);
    }

    private string WriteLog()
    {
        string path = Path.Combine(Directory.CreateDirectory(_folder["logs"]).FullName, "outages.csv");
        File.WriteAllText(path, "duration_s\r\n10\r\n20\r\n45\r\n");
        return path;
    }
}
