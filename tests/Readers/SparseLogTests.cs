using static WalSweep.Tests.Readers.SizeFiles;

namespace WalSweep.Tests.Readers;

/// <summary>Logs with few rows for a host, two columns for it, or a count at the end. The longest outage is 5 min in each.</summary>
public sealed class SparseLogTests
{
    private const double _bytes = 300e6;
    private const int _dayS = 86_400;

    [Theory]
    [InlineData(0, _dayS, 3 * _dayS)]
    [InlineData(0, 30, 4 * _dayS)]
    [InlineData(0, 2 * _dayS, 9 * _dayS)]
    [InlineData(0, 30, 1800, 1830, 4600, 4630)]
    public void A_gap_counts_as_up_even_for_a_host_with_few_rows(params int[] timesS)
    {
        var ofRareHost = string.Concat(timesS.Select(timeS => $"{At(timeS)},db2,down\n"));
        AssertGives(_bytes, SizeOf(Table("time,host,state", 10, row => $"{At(30 * row)},db1,down") + ofRareHost, "--gaps", "up"));
    }

    [Fact]
    public void A_log_of_only_failed_checks_is_offered_gaps_as_uptime()
    {
        int[] timesS = [0, 100, 200, _dayS, 3 * _dayS, (3 * _dayS) + 100, 8 * _dayS];
        var log = Table("time,state", timesS.Length, row => $"{At(timesS[row])},down");
        Assert.Equal(ExitCode.Usage, SizeOf(log).ExitCode);
        MessageAssert.Names(SizeOf(log).Errors, "--gaps up");
        AssertGives(_bytes, SizeOf(log, "--gaps", "up"));
    }

    [Fact]
    public void Failures_at_irregular_times_give_no_size() =>
        Assert.Equal(ExitCode.Usage, SizeOf(Table("time,state", 6, row => $"{At(999 * row * row)},down"), "--gaps", "up").ExitCode);

    [Fact]
    public void A_host_with_events_keeps_its_outage_beside_one_with_checks()
    {
        var events = $"{At(0)},db2,up\n{At(50)},db2,down\n{At(350)},db2,up\n";
        var reply = SizeOf(Table("time,host,state", 40, row => $"{At(10 * row)},db1,up") + events, "--gaps", "up");
        AssertGives(_bytes, reply);
        MessageAssert.Names(reply.Output + reply.Errors, "1 host has no regular checks");
    }

    [Fact]
    public void A_quick_retry_does_not_split_an_outage()
    {
        int[] timesS = [0, 3, 102, 201, _dayS, _dayS + 3, 5 * _dayS];
        AssertGives(_bytes, SizeOf(Table("time,state", timesS.Length, row => $"{At(timesS[row])},down"), "--gaps", "up"));
    }

    [Fact]
    public void Retries_in_every_check_do_not_split_an_outage()
    {
        var log = Table("time,state", 9, row => $"{At((row / 3 * 100) + (row % 3 * 2))},down");
        AssertGives(_bytes, SizeOf(log, "--gaps", "up"));
    }

    [Fact]
    public void Long_groups_at_regular_times_need_a_question() =>
        AssertAsks(Table("time,state", 120, row => $"{At((row / 30 * 900) + (row % 30 * 10))},down"), 300, otherS: 3890);

    [Fact]
    public void Retries_that_back_off_give_no_size()
    {
        int[] timesS = [0, 10, 20, 30, 90, 210, 450, 930];
        Assert.Equal(ExitCode.Usage, SizeOf(Table("time,state", timesS.Length, row => $"{At(timesS[row])},down"), "--gaps", "up").ExitCode);
    }

    [Theory]
    [InlineData(0, 1, 3, 7)]
    [InlineData(0, 2, 4, 6)]
    public void Later_failures_within_the_hour_do_not_turn_retries_into_checks(params int[] triesS)
    {
        int[] checks = [0, 1, 2, 3, 4, 11, 20, 33];
        AssertGives(_bytes, SizeOf(FailuresAt(checks.SelectMany(check => triesS.Select(tryS => (60 * check) + tryS))), "--gaps", "up"));
    }

    [Theory]
    [InlineData(12, 4, 15)]
    [InlineData(12, 6, 2)]
    [InlineData(2, 3, 2)]
    public void Groups_that_may_be_retries_need_a_question(int groups, int rows, int pauseS)
    {
        var log = Table("time,state", groups * rows, row => $"{At((row / rows * 300) + (row % rows * pauseS))},down");
        AssertAsks(log, rows * pauseS, otherS: groups * 300);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void Short_outages_at_random_times_are_not_joined(int tries)
    {
        const int StepS = 60, MostChecks = 5;
        for (var seed = 0; seed < 10; seed++)
        {
            var random = new Random(seed);
            List<int> checks = [.. Enumerable.Range(0, MostChecks)];
            for (var outage = 0; outage < 60; outage++)
            {
                checks.AddRange(Enumerable.Range(checks[^1] + random.Next(6, 400), random.Next(1, MostChecks)));
            }

            var timesS = checks.SelectMany(check => Enumerable.Range(0, tries).Select(retry => (check * StepS) + retry));
            AssertGives(_bytes, SizeOf(FailuresAt(timesS), "--gaps", "up"));
        }
    }

    [Theory]
    [InlineData(10, 20, 1)]
    [InlineData(10, 8, 5)]
    [InlineData(60, 20, 1)]
    [InlineData(300, 20, 20)]
    public void Short_outages_are_sized_correctly_and_rarely_refused(int stepS, int outages, int hosts)
    {
        const int Logs = 40, MostRefused = 3, FewestChecks = 3, MostChecks = 5, MeanPauseS = 6 * 3600;
        var refused = 0;
        for (var seed = 0; seed < Logs; seed++)
        {
            var random = new Random(seed);
            List<string> rows = [];
            for (var host = 0; host < hosts; host++)
            {
                var startS = 0;
                for (var outage = 0; outage < outages; outage++)
                {
                    var checks = outage == 0 ? MostChecks : random.Next(FewestChecks, MostChecks + 1);
                    rows.AddRange(Enumerable.Range(0, checks).Select(check => $"{At(startS + (check * stepS))},db{host},down"));
                    startS += (2 * MostChecks * stepS) - (int)(MeanPauseS * Math.Log(1 - random.NextDouble()));
                }
            }

            var reply = SizeOf(Table("time,host,state", rows.Count, row => $"{rows[row]}"), "--gaps", "up");
            if (reply.ExitCode == ExitCode.Usage)
            {
                refused++;
            }
            else
            {
                AssertGives(1e6 * MostChecks * stepS, reply);
            }
        }

        Assert.InRange(refused, 0, MostRefused);
    }

    [Fact]
    public void A_long_outage_of_one_host_does_not_explain_the_evenly_spaced_groups_of_another()
    {
        var evenlySpaced = string.Concat(Enumerable.Range(0, 12).Select(row => $"{At((row / 4 * 600) + (row % 4 * 10))},db2,down\n"));
        AssertAsks(Table("time,host,state", 30, row => $"{At(10 * row)},db1,down") + evenlySpaced, 300, otherS: 1800);
    }

    [Fact]
    public void Equal_groups_every_hour_need_a_question() =>
        AssertAsks(Table("time,state", 96, row => $"{At((row / 4 * 3600) + (row % 4 * 10))},down"), _dayS, otherS: 40);

    [Fact]
    public void A_varying_number_of_retries_does_not_split_an_outage()
    {
        int[] tries = [2, 4, 3, 2, 1];
        var timesS = tries.SelectMany((count, check) => Enumerable.Range(0, count).Select(retry => (60 * check) + (5 * retry)));
        AssertGives(_bytes, SizeOf(FailuresAt(timesS), "--gaps", "up"));
    }

    /// <summary>A short delay must give a size. A longer one can hide the schedule, which gives a question.</summary>
    [Theory]
    [InlineData(60, 2, 10)]
    [InlineData(30, 3, 0)]
    [InlineData(30, 5, 0)]
    [InlineData(60, 9, 0)]
    public void Checks_that_start_late_give_the_right_size_or_offer_it(int stepS, int mostDelayS, int leastSized)
    {
        const int Checks = 40, Logs = 10;
        var sized = 0;
        for (var seed = 0; seed < Logs; seed++)
        {
            var random = new Random(seed);
            var startsS = Enumerable.Range(0, Checks).Select(check => (stepS * check) + random.Next(mostDelayS + 1));
            using var files = new SizeFiles();
            var log = files.Save(FailuresAt(startsS.SelectMany(startS => new[] { startS, startS + 5, startS + 10 })));
            var reply = Size("--write-rate 1MB/s --gaps up", "--outages", log);
            AssertGivesOrOffers(1e6 * Checks * stepS, reply);
            sized += Gives(reply, 1e6 * Checks * stepS) ? 1 : 0;
        }

        Assert.InRange(sized, leastSized, Logs);
    }

    [Fact]
    public void Four_alike_groups_half_an_hour_apart_need_a_question() =>
        AssertAsks(Table("time,state", 12, row => $"{At((row / 3 * 1800) + (row % 3 * 5))},down"), 7200, otherS: 15);

    [Theory]
    [InlineData(3)]
    [InlineData(4)]
    public void Hosts_with_the_same_retries_keep_their_own_steps(int tries)
    {
        IEnumerable<string> Rows(string host, int checks, int stepS) =>
            Enumerable.Range(0, checks * tries).Select(row => $"{At((row / tries * stepS) + (row % tries * 2))},{host},down");
        List<string> rows = [.. Rows("db1", 20, 60), .. Rows("db2", 12, 300)];
        AssertGives(1e6 * 12 * 300, SizeOf(Table("time,host,state", rows.Count, row => $"{rows[row]}"), "--gaps", "up"));
    }

    [Fact]
    public void Restarts_of_equal_length_are_not_taken_for_retries()
    {
        int[] startsS = [0, 700, 9000, 30_000, 32_000, _dayS];
        var timesS = startsS.SelectMany(startS => Enumerable.Range(0, 4).Select(check => startS + (10 * check)));
        AssertGives(40e6, SizeOf(FailuresAt(timesS), "--gaps", "up"));
    }

    [Fact]
    public void Three_unlike_groups_at_equal_intervals_need_a_question() =>
        AssertAsks(FailuresAt([0, 10, 20, 200, 210, 220, 230, 240, 400, 410]), 50, otherS: 610);

    [Theory]
    [InlineData(30, 2700)]
    [InlineData(4, 480)]
    public void Scheduled_groups_of_different_lengths_need_a_question(int stepS, int periodS)
    {
        int[] checks = [3, 5, 4, 2, 5, 3, 4];
        var timesS = checks.SelectMany((count, outage) => Enumerable.Range(0, count).Select(check => (periodS * outage) + (stepS * check)));
        AssertAsks(FailuresAt(timesS), 5 * stepS, otherS: checks.Length * periodS);
    }

    [Fact]
    public void Retries_are_offered_in_a_loop_that_sleeps_for_an_hour()
    {
        const int PeriodS = 3606;
        int[] checks = [0, 1, 2, 3, 4, 5, 90, 91];
        var timesS = checks.SelectMany(check => Enumerable.Range(0, 3).Select(retry => (PeriodS * check) + (3 * retry)));
        AssertAsks(FailuresAt(timesS), 6 * PeriodS, otherS: 9);
    }

    [Fact]
    public void A_nightly_restart_may_be_a_daily_check_with_retries() =>
        AssertAsks(Table("time,state", 24, row => $"{At((row / 4 * _dayS) + (row % 4 * 5))},down"), 20, otherS: 6 * _dayS);

    [Fact]
    public void Checks_that_are_hours_apart_and_tried_twice_need_a_question()
    {
        const int PeriodS = 4 * 3600;
        int[] checks = [0, 1, 2, 3, 4, 50, 51, 52];
        AssertAsks(FailuresAt(checks.SelectMany(check => new[] { check * PeriodS, (check * PeriodS) + 2 })), 5 * PeriodS, otherS: 4);
    }

    [Fact]
    public void Daily_checks_need_their_interval_and_a_saved_config_keeps_it()
    {
        int[] days = [0, 1, 2, 9, 20, 21, 40];
        using var files = new SizeFiles();
        var (log, config) = (files.Save(FailuresAt(days.Select(day => day * _dayS))), files.Save("", "other.txt") + ".json");
        MessageAssert.Names(Size("--write-rate 1kB/s --gaps up", "--outages", log).Errors, "--check-every");

        AssertGives(61e6, Size("--write-rate 1MB/s --gaps up --check-every 60s", "--outages", log));
        var reply = Size("--write-rate 1kB/s --gaps up --check-every 1d", "--outages", log, "--save", config);
        AssertGives(1e3 * 3 * _dayS, reply);
        Assert.DoesNotContain("Checks run every", reply.Output + reply.Errors, StringComparison.Ordinal);
        MessageAssert.Names(File.ReadAllText(config), "\"check_every\": \"1d\"");
        ConfigReader.Load(config);

        File.WriteAllText(config, File.ReadAllText(config).Replace("\"1d\"", "60", StringComparison.Ordinal));
        MessageAssert.Names(Assert.Throws<ConfigException>(() => ConfigReader.Load(config)).Message, "check_every", "such as 60s");
    }

    [Theory]
    [InlineData("0")]
    [InlineData("0s")]
    [InlineData("-5s")]
    [InlineData("60")]
    [InlineData("")]
    [InlineData("often")]
    [InlineData("99999999999d")]
    public void An_invalid_interval_is_refused(string interval)
    {
        var reply = SizeOf(FailuresAt([0, 60, 120, 180]), "--gaps", "up", "--check-every", interval);
        Assert.Equal(ExitCode.Usage, reply.ExitCode);
        MessageAssert.Names(reply.Errors, "--check-every", "such as 60s");
    }

    [Fact]
    public void An_interval_without_a_log_of_checks_is_refused()
    {
        Generated.Reply[] replies =
            [Size("--write-rate 1MB/s --outage 40s --check-every 60s"), SizeOf("duration\n40s\n90s\n", "--check-every", "60s")];
        Assert.All(replies, reply => Assert.Equal(ExitCode.Usage, reply.ExitCode));
        Assert.All(replies, reply => MessageAssert.Names(reply.Errors, "--check-every", "has no effect"));
    }

    [Fact]
    public void Only_an_outage_at_the_end_of_the_log_is_still_open()
    {
        var log = Table("time,host,state", 40, row => $"{At((row / 10 * _dayS) + (row % 10 * 30))},db{row / 10},down");
        var reply = SizeOf(log, "--gaps", "up");
        AssertGives(_bytes, reply);
        MessageAssert.Names(reply.Output + reply.Errors, "1 outage has not ended");
    }

    [Fact]
    public void A_host_that_is_checked_rarely_does_not_get_the_step_of_the_others()
    {
        int[] startsS = [0, 720, 1440];
        var slow = startsS.SelectMany(startS => Enumerable.Range(0, 5).Select(check => $"{At(startS + (60 * check))},db3,down\n"));
        var quick = Table("time,host,state", 24, row => $"{At(5 * (row / 2))},db{row % 2},down");
        AssertGives(_bytes, SizeOf(quick + string.Concat(slow), "--gaps", "up"));
    }

    [Fact]
    public void The_answer_names_the_step_and_the_retries()
    {
        var reply = SizeOf(Table("time,state", 9, row => $"{At((row / 3 * 100) + (row % 3 * 2))},down"), "--gaps", "up");
        MessageAssert.Names(reply.Output + reply.Errors, "every 100 s", "2 s apart count as retries");
    }

    [Fact]
    public void Alerts_that_are_days_apart_are_not_taken_for_checks()
    {
        int[] days = [0, 1, 5, 6, 15, 27];
        var log = Table("time,state", days.Length, row => $"{At(days[row] * _dayS)},down");
        Assert.Equal(ExitCode.Usage, SizeOf(log, "--gaps", "up").ExitCode);
    }

    [Theory]
    [InlineData("shop_id")]
    [InlineData("shop_no")]
    [InlineData("shop")]
    public void An_ID_beside_its_name_needs_no_question(string id)
    {
        string[] shops = ["S7,East", "S9,West"];
        static string StateOf(int row) => row is 3 or 5 or 7 ? "down" : "up";
        var log = Table($"time,{id},shop_name,state", 20, row => $"{At((row / 2 * 100) + (row % 2))},{shops[row % 2]},{StateOf(row)}");
        AssertGives(_bytes, SizeOf(log));
    }

    [Theory]
    [InlineData("Total,5,")]
    [InlineData("Sum,,900")]
    public void A_total_in_a_column_of_times_is_left_out(string footer) => AssertGives(
        _bytes, SizeOf(Table("host,start,end", 5, row => $"db1,{At(row * _dayS)},{At((row * _dayS) + 300 - (60 * row))}") + footer));

    [Fact]
    public void A_count_under_another_word_is_named_by_its_line() => MessageAssert.Names(
        SizeOf(Table("host,start,end", 8, row => $"db1,{At(row * _dayS)},{At((row * _dayS) + 300)}") + "Rows,8,").Errors, "log.csv:10:");

    /// <summary>Checks the longest outage of both readings.</summary>
    private static void AssertAsks(string log, int longestS, int otherS)
    {
        const int ReconnectS = 1;
        using var files = new SizeFiles();
        var reply = Size("--write-rate 1MB/s --gaps up", "--outages", files.Save(log));
        Confirmed(reply, "--check-every");
        AssertGivesOrOffers(1e6 * (longestS + ReconnectS), reply);
        AssertGivesOrOffers(1e6 * (otherS + ReconnectS), reply);
    }

    private static string FailuresAt(IEnumerable<int> timesS) =>
        "time,state\n" + string.Concat(timesS.Select(timeS => $"{At(timeS)},down\n"));

    private static Generated.Reply SizeOf(string log, params string[] options)
    {
        using var folder = new Sweep.Running.TemporaryFolder();
        Directory.CreateDirectory(folder.Path);
        File.WriteAllText(folder["log.csv"], log);
        return Size("--write-rate 1MB/s", ["--outages", folder["log.csv"], .. options]);
    }
}
