namespace WalSweep.Tests.Cli;

public sealed class ProgressTextTests
{
    [Theory]
    [InlineData(10_000_000, 2_000_000, 2_120_000, 1.1778, "41.2 % 4.12M/10M scenarios 1.8M/s eta 4 s")]
    [InlineData(10_000_000, 0, 4_120_000, 136, "41.2 % 4.12M/10M scenarios 30.3k/s eta 3.3 min")]
    [InlineData(10_000_000, 0, 0, 0, "0.0 % 0/10M scenarios 0/s eta ?")]
    [InlineData(10_000_000, 9_999_999, 0, 5, "99.9 % 10M/10M scenarios 0/s eta ?")]
    [InlineData(200_000, 0, 200_000, 2, "100.0 % 200k/200k scenarios 100k/s eta 0 s")]
    [InlineData(3_000_000_000, 0, 1_000_000_000, 500, "33.3 % 1G/3G scenarios 2M/s eta 17 min")]
    public void The_progress_line_shows_percentage_rate_and_time_left(long count, long before, long now, double elapsedS,
        string expected) =>
        Assert.Equal(expected, ProgressText.Line(new RunProgress(count, before, now, elapsedS)));

    [Fact]
    public void A_log_gets_one_progress_line_a_minute()
    {
        using var log = new StringWriter { NewLine = "\n" };
        var lines = new ProgressDisplay.PlainLines(log);
        foreach (double elapsedS in (double[])[0, 60, 120.01, 130])
        {
            lines.Report(new RunProgress(1000, 0, (long)elapsedS, elapsedS));
        }

        Assert.Equal("6.0 % 60/1k scenarios 1/s eta 16 min\n12.0 % 120/1k scenarios 1/s eta 15 min\n", log.ToString());
    }

    [Fact]
    public void The_work_goes_on_if_the_terminal_of_its_bar_is_gone()
    {
        var gone = new StreamWriter(Stream.Null);
        gone.Dispose();
        static string Work(IShownProgress progress)
        {
            progress.Say("halfway");
            return "done";
        }

        Assert.Equal("done", ProgressDisplay.Show(gone, isTerminal: true, Work));
    }
}
