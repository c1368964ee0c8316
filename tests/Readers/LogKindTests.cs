namespace WalSweep.Tests.Readers;

/// <summary>A row is not always an outage: stages, checks and events.</summary>
public sealed class LogKindTests
{
    /// <summary>Down for 12 min, and later for 3.</summary>
    private const string States = "1110000000000001111000111";

    private const string Day = "2026-03-02 ";

    [Fact]
    public void The_stages_of_an_incident_are_one_outage()
    {
        using var log = new SizedLog($"""
            incident_id,start_at,end_at,status
            7,{Day}10:00,{Day}10:40,Investigating
            8,{Day}11:00,{Day}11:25,Investigating
            7,{Day}11:45,{Day}12:00,Monitoring
            7,{Day}10:40,{Day}11:45,Update
            8,{Day}11:25,{Day}11:50,Update
            """);
        Assert.Equal("7200 3000", log.Outages());
        Assert.Contains("5 rows with the same \"incident_id\" touch or overlap, and are joined into 2 outages.", log.Size().Errors,
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("host,start,end\na,@10:00,@10:20\nb,@10:10,@10:40\na,@10:05,@10:30\na,@10:31,@10:32", "1800 1800 60")]
    [InlineData("incident,node,start,end\n1,a,@10:00,@10:20\n1,b,@10:20,@10:30\n2,a,@10:15,@10:25", "1500 600")]
    [InlineData("cluster,node,start,end\nx,a,@10:00,@10:20\ny,a,@10:10,@10:30", "1200 1200")]
    [InlineData("host,service,start,end\na,ping,@10:00,@10:20\na,disk,@10:10,@10:30", "1800")]
    [InlineData("incident_id,alert_id,url,start,end\n1,a,http://x/1,@10:00,@10:20\n1,b,http://x/2,@10:20,@10:30", "1800")]
    [InlineData("server,start,end\na,@10:00,@10:20\n,@10:20,@10:30\nb,@10:25,@10:26", "1800 60")]
    [InlineData("status,cause,mins\nResolved,Running backup,1\nRCA sent,Disk failure,2", "60 120")]
    [InlineData("start,end\n@10:00:00,@10:19:59\n@10:20:00,@10:30:00", "1800")]
    [InlineData("host,time,duration\na,@10:00,10m\na,@10:10,5m\nb,@10:15,1m", "900 60")]
    [InlineData("host,resolved,duration\na,@10:10,10m\na,@10:15,5m", "900")]
    [InlineData("date,duration\n2026-03-02,10m\n2026-03-02,5m", "600 300")]
    [InlineData("id,start,end\n1,@10:00,@10:20\n2,@10:10,@10:30", "1200 1200")]
    public void Only_rows_of_the_same_host_are_joined(string csv, string expected) => AssertOutages(csv, expected);

    [Theory]
    [InlineData("Time,\"up{instance=\"\"db:9187\"\"}\"", "1", "0")]
    [InlineData("time,is_down", "0", "1")]
    [InlineData("time,healthy", "true", "false")]
    [InlineData("time,probe_success", "1.0", "0.0")]
    [InlineData("time,state", "Ready", "NotReady")]
    [InlineData("time,db-1", "online", "OFFLINE")]
    public void Checks_become_outages(string header, string up, string down)
    {
        var rows = SizedLog.Checks(States).Select(check => $"{check.Time},{(check.State == '1' ? up : down)}").ToList();
        AssertOutages(string.Join('\n', rows.Prepend(header)), "720 180");
        AssertOutages(string.Join('\n', rows.Append(header).Reverse()), "720 180");
    }

    /// <summary>Uptime Kuma: the duration is the time since the check before, and only a host that is up has a ping.</summary>
    [Theory]
    [InlineData("")]
    [InlineData("--where status=0")]
    [InlineData("--where monitor_id=7")]
    [InlineData("--column duration --unit s --where status=0")]
    public void Heartbeats_are_checks_although_they_have_a_duration(string options)
    {
        var rows =
            SizedLog.Checks(States).Select((check, id) => $"{id},7,{check.State},{check.Time},{(check.State == '1' ? "3" : "")},60,0");
        AssertOutages(string.Join('\n', rows.Prepend("id,monitor_id,status,time,ping,duration,down_count")), "720 180", options);
    }

    [Theory]
    [InlineData("Time,db-1,db-2")]
    [InlineData("Time,online-shop,db-2")]
    [InlineData("Time,up db-a,up db-d")]
    [InlineData("Time,pg-eu-w,pg-eu-s")]
    public void Each_column_of_a_dashboard_is_a_host(string header)
    {
        var rows = SizedLog.Checks("1100111111").Zip("1110001 11", (check, other) => $"{check.Time},{check.State},{other}");
        AssertOutages(string.Join('\n', rows.Prepend(header)), "120 180");
    }

    [Theory]
    [InlineData("node,day,event\na,1.5,down\nb,1.6,down\na,1.75,up\nb,2.6,up\na,9,down\na,9.125,up", "21600 86400 10800")]
    [InlineData("time,host,status\n@10:00,a,DOWN\n@10:02,a,DOWN\n@10:09,a,UP\n@11:00,a,UP", "540")]
    [InlineData("time,host,status\n@10:00,a,firing\n@10:02,a,firing\n@10:09,a,resolved", "540")]
    [InlineData("time,state\n@10:00,down\n@10:05,up\n@10:05,down\n@10:20,up\n@11:00,down\n@11:00,up\n@12:00,down\n@12:01,up", "1200 60")]
    [InlineData("time,event,fault\n@10:00,fault_start,Disk failure\n@10:30,fault_end,Disk failure", "1800")]
    [InlineData("time,event,lag_s\n@10:00,down,3\n@10:30,up,2", "1800")]
    [InlineData("time,previous_state,event\n@10:00,up,down\n@10:30,down,up\n@18:00,up,down\n@18:01,down,up", "1800 60")]
    [InlineData("Time,Metric,Value\n@10:00,up{a},1\n@10:01,up{a},0\n@10:01,up{b},1\n@10:02,up{a},1\n@10:03,up{a},1", "60")]
    [InlineData("time,status\n@10:00,200\n@10:01,503\n@10:05,502\n@10:06,200", "300")]
    [InlineData("date,time,state\n2026-03-02,23:50,down\n2026-03-03,00:10,up", "1200")]
    public void Events_become_outages_host_by_host(string csv, string expected) => AssertOutages(csv, expected);

    [Fact]
    public void An_outage_without_an_end_and_a_gap_in_the_checks_are_reported()
    {
        var rows = SizedLog.Checks("111111------1111000").Where(check => check.State != '-').Select(check => $"{check.Time},{check.State}");
        using var log = new SizedLog(string.Join('\n', rows.Prepend("time,up")));
        Assert.Equal(["180", "360 180"], log.Question().Answers);
        var notes = log.Size("--gaps up").Errors;
        Assert.Contains("1 outage has not ended when the log does.", notes, StringComparison.Ordinal);
        Assert.Contains(
            $"1 gap in the checks, the longest from {Day}10:05:00", notes, StringComparison.Ordinal);
    }

    /// <summary>Each answer is what one command of the question gives, in their order.</summary>
    [Theory]
    [InlineData(
        "Host,Event,Duration\na,Down,40s\na,Up,3h\nb,Down,20s\na,Down,15s", "--where Host=a", "\"Up\", which is not an outage",
        "40 15", "40 10800 15")]
    [InlineData("host,up,duration_s\na,0,30\na,1,27000\na,0,50", "", "\"1\", which is not an outage", "30 50", "30 27000 50")]
    [InlineData("host,up,duration_s\na,0,30\na,1,27000\nb,0,50", "--where host=a", "\"1\", which is not an outage", "30", "30 27000")]
    [InlineData("host,time,up,online\na,@10:00,0,1\na,@10:01,1,0\na,@10:05,1,1", "", "which column says up or down", "60", "240")]
    [InlineData("down,duration_s\ntrue,30\nfalse,27000", "", "\"false\", which is not an outage", "30", "30 27000")]
    [InlineData("state,mins\nUp,900\nDown,1\nUnreachable,2", "", "\"Up\", which is not an outage", "60 120", "54000 60 120")]
    [InlineData("state,mins\nDown,1\nPaused,2", "", "whether \"Paused\" in column \"state\" means down", "60", "60 120")]
    [InlineData("status,mins\n200,900\n503,2\n200,800", "", "\"200\", which is not an outage", "120", "54000 120 48000")]
    [InlineData("start,end,value\n@10:00,@10:20,0\n@10:20,@12:20,1", "", "means down", "8400", "1200", "7200")]
    [InlineData("time,state\n@10:00,1\n@10:01,1\n@10:02,1\n@10:30,0\n@19:00,1\n@19:03,1\n@19:04,0", "--time time", "means down",
        "30600", "1800 240")]
    [InlineData("time,status\n@10:00,investigating\n@10:05,identified\n@10:30,resolved", "", "means down", "1800", "300", "1500")]
    [InlineData("time,event,duration\n@10:00,down,1m\n@10:30,up,1m", "", "checks or outages", "1800", "60", "60 60")]
    [InlineData("Noticed,Working,Repair (min)\n@10:00,@14:00,4", "", "is not the time from", "14400", "240")]
    [InlineData("host,region,time,state\na,eu,@10:00,down\na,us,@10:30,up\na,eu,@11:00,up", "", "whether column \"region\" names the host",
        "3600", "1800")]
    [InlineData("time,status\n@10:00,0\n@10:05,1\n@10:06,0\n@10:07,1", "", "means down", "300 60", "60")]
    [InlineData("Event,mins\nUp,900\nDown,5", "--where Event=Up", "every row taken has \"Up\"", "54000")]
    [InlineData("time,up\n@10:00,1\n@10:05,0\n@10:06,1", "--where up=1", "\"1\" in column \"up\" is not an outage", "60", "300")]
    [InlineData("status,mins\nOK,1\nOK,2", "", "every row taken has \"OK\"", "60 120")]
    [InlineData("time,state\n@10:00,down\n@10:05,paused\n@10:20,up", "", "whether \"paused\"", "300", "1200")]
    [InlineData("duration_s,elapsed_s\n5,300", "", "can both be the duration", "5", "300")]
    [InlineData("start,end,duration_s\n@10:00,@10:20,30", "", "is not the time from", "1200", "30")]
    [InlineData("start,resolved,ended\n@10:00,@10:20,@10:30", "", "more than one column can be the start or the end", "1200", "1800")]
    [InlineData("box,start,end\na,@10:00,@10:20\nb,@10:10,@10:30", "", "whether column \"box\" names the host", "1200 1200", "1800")]
    [InlineData("box,time,up\na,@10:00,0\nb,@10:01,0\na,@10:02,1\nb,@10:09,1", "", "names the host", "120 480", "120")]
    [InlineData("id,start,end\n1,@10:00,@10:20\n2,@10:20,@10:30", "", "begin where another ends", "1800", "1200 600")]
    [InlineData("start,end\n0,2\n5,6", "", "has no unit", "2 1", "120 60", "7200 3600", "172800 86400")]
    [InlineData("time,up,duration_ms\n@10:00,1,9\n@10:01,1,8\n@10:02,1,9\n@10:03,0,7\n@10:04,1,9", "", "checks or outages",
        "60", "0.007", "0.009 0.008 0.009 0.007 0.009")]
    [InlineData("time,up\n02/01/2026 23:00,0\n03/01/2026 01:00,1", "", "day-first or month-first", "7200", "2340000")]
    [InlineData("start,end\n02/01/2026 23:50,03/01/2026 00:10", "", "day-first or month-first", "1200", "2334000")]
    [InlineData("time,node,event\n@10:00,a,fault_start\n@10:05,a,fault_start\n@10:07,a,fault_end\n@10:30,a,fault_end", "",
        "while another is open", "1800", "420")]
    [InlineData("time,host,check,state\n@10:00,a,x,down\n@10:05,a,y,down\n@10:07,a,x,up\n@10:30,a,y,up", "",
        "whether column \"check\" names the host", "1800", "420 1500")]
    [InlineData("time,host,state\n@10:00,a,down\n@10:05,b,down\n@10:07,b,up\n@15:00,b,up", "", "has no end", "18000 120", "120")]
    [InlineData("duration\n9000", "", "has no unit", "9000", "540000", "9", "0.009")]
    [InlineData("4/20/2022,21:13\n4/21/2022,0:05", "", "minutes and seconds or hours and minutes", "1273 5", "76380 300")]
    [InlineData("@10:00,a,down\n@10:01,b,down\n@10:02,a,up\n@10:09,b,up", "", "the columns have no names", "120 480", "120")]
    [InlineData("a,b\n2,3", "--unit min", "which column has the duration", "120", "180")]
    [InlineData("cleared,users,raised\n@10:20,7000,@10:00", "", "which column has the duration",
        "1200", "7000", "420000", "7")]
    [InlineData("time,event\n@10:00,left\n@10:05,joined\n@10:15,left", "", "which column has the duration", "600", "300")]
    [InlineData("noticed,working\n@10:00,@10:20", "", "which column has the duration", "1200")]
    [InlineData("time,state,seen_at\n@10:00,down,@10:00\n@10:05,up,@10:01", "", "can be the time of a check", "300", "60")]
    [InlineData("Status,mins\nOK,90\nWARNING,5", "", "\"OK\", which is not an outage", "300", "5400 300")]
    [InlineData("How long?,is up\n5m,no\n9h,yes", "", "which is not an outage", "300", "300 32400")]
    public void A_question_names_the_doubt_and_its_commands_work(string csv, string options, string cause, params string[] answers)
    {
        using var log = new SizedLog(csv.Replace("@", Day, StringComparison.Ordinal));
        var question = log.Question(options);
        Assert.Contains(cause, question.Doubt, StringComparison.Ordinal);
        Assert.Equal(answers, question.Answers);
    }

    [Theory]
    [InlineData("time,up\n@10:00,0\n@10:01,0", "", "every row is down")]
    [InlineData("t,state\n1780703000,down\n1780703,842,up\n1780704000,down", "", "expected 2 fields like the other rows, found 3")]
    [InlineData("time,up\n@10:00,1\n@10:01,1", "", "no row is down")]
    [InlineData("start,end\n@10:00 IST,@10:20 UTC", "", "\"IST\" is ambiguous")]
    [InlineData("start,end\n@10:00 IST,2026-03-02T10:20:00Z", "", "\"IST\" is ambiguous")]
    [InlineData("host,response_ms\na,12\nb,14", "", "cannot tell which column has the duration")]
    [InlineData("duration\n5m\nx\ny\nz\nw", "--column 1", "found \"x\" (also in 3 more rows)")]
    [InlineData("HOST FROM TO\ndb-10 10:00 10:20\ndb-2 11:00 11:05", "", "cannot tell where the columns end")]
    [InlineData("duration\n5m\n9m", "--where 'duration>6'", "give both a unit, or neither")]
    public void An_unreadable_log_gets_one_error_with_its_cause(string csv, string options, string cause)
    {
        using var log = new SizedLog(csv.Replace("@", Day, StringComparison.Ordinal));
        Assert.Contains(cause, log.Refusal(options), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("host,start,end,check_period_s\na,@10:00,@10:20,30\nb,@11:00,@11:45,30", "1200 2700")]
    [InlineData("Duration,Duration (in mins.)\n\"0 hrs, 5 mins\",5", "300")]
    [InlineData("start,end,duration_s,elapsed_s\n@10:00,@10:20,7,1200", "1200")]
    [InlineData("created_at,started_at,resolved_at\n@10:05,@10:00,@10:20", "1200")]
    [InlineData("host,uptime_s,downtime_s\na,9000,20", "20")]
    [InlineData("date,start,end\n2026-03-04,10:00,10:20\n2026-03-05,23:50,00:20", "1200 1800")]
    [InlineData("Start date,Start time,End date,End time\n13.03.2026,10:00,14.03.2026,10:20", "87600")]
    [InlineData("start_time,end_time,status,service\n0.0,600.0,0.5,a\n86400.0,90000.0,0.2,a\n400000.0,400300.0,1.0,a", "600 3600 300")]
    [InlineData("time,status\n@10:00,0\n@10:05,1", "300")]
    [InlineData("start_min,end_min\n0,10\n50,52", "600 120")]
    public void A_log_with_only_one_possible_reading_needs_no_option(string csv, string expected) => AssertOutages(csv, expected);

    [Theory]
    [InlineData("2026-03-04 10:00:00 CET", "2026-03-04 10:20:00 CET")]
    [InlineData("2026-03-29 01:50:00 CET", "2026-03-29 03:10:00 CEST")]
    [InlineData("2026-11-01 01:50 CDT", "2026-11-01 01:10 CST")]
    [InlineData("2026-03-04 10:00 IST", "2026-03-04 10:20 IST")]
    [InlineData("2026-03-29 01:50 Europe/Berlin", "2026-03-29 03:10 Europe/Berlin")]
    [InlineData("2026-03-04T10:00:00+01:00[Europe/Berlin]", "2026-03-04T09:20:00Z")]
    [InlineData("2026-03-04 10:00:00 +0100 CET", "2026-03-04 11:20 UTC+2")]
    [InlineData("Wed Mar  4 10:00:00 PST 2026", "Wed Mar  4 18:20:00 UTC 2026")]
    [InlineData("Wed Mar 04 2026 10:00:00 GMT+0100 (Central European Standard Time)", "2026-03-04T09:20:00Z")]
    [InlineData("March 4th, 2026 at 11:50 PM", "5 Mar 2026 00:10")]
    [InlineData("31. März 2026 23:50", "1. April 2026 00:10")]
    [InlineData("04/Oct/2026:10:00:00 +0200", "04-OCT-2026 08:20:00 UTC")]
    public void Times_may_have_names_of_zones_and_months(string start, string end) => AssertOutages($"start;end\n{start};{end}", "1200");

    [Theory]
    [InlineData("--where 'mins>5'", "420 600")]
    [InlineData("--where 'mins>=5' --where 'mins<10'", "300 420")]
    [InlineData("--where 'mins<=300s'", "300")]
    [InlineData("--where mins=7.0", "420")]
    [InlineData("--where host!=a", "420 600")]
    [InlineData("--where host=a --where host=c", "300 600")]
    [InlineData("--where 'day>=2026-02-01'", "420 600")]
    public void Filters_compare_numbers_durations_and_dates(string options, string expected) =>
        AssertOutages("host,day,mins\na,2026-01-31,5\nb,2026-02-01,7\nc,2026-11-01,10", expected, $"--column mins {options}");

    /// <summary>90 % of these 20 outages last at most 3 d: 259.2 GB at 1 MB/s.</summary>
    [Fact]
    public void No_size_covers_an_outage_of_450_days()
    {
        using var log = new SizedLog($"duration_days\n{string.Join('\n', Enumerable.Repeat("0.5", 17))}\n3\n4\n450");
        var (exitCode, output, _) = log.Size("--target 90%");
        Assert.Equal(ExitCode.Done, exitCode);
        MessageAssert.InOrder(output, "Keep 242 GiB of WAL", "18 of", "log.csv");
        Assert.Contains("One outage of 450 d counts as a rebuild", output, StringComparison.Ordinal);
        Assert.EndsWith(" 259200 345600", log.Outages(), StringComparison.Ordinal);
        Assert.Contains(log.Warnings, warning => warning.Contains("the sweep leaves out 1 of 20 outages", StringComparison.Ordinal));
        Assert.Contains("If the unit is wrong", log.Size("--unit w --where 'duration_days>4'").Errors, StringComparison.Ordinal);
    }

    /// <summary>Random outages are written as shuffled checks, and must come back as they were.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void Shuffled_checks_of_many_hosts_give_the_outages_they_were_made_from(int seed)
    {
        var random = new Random(seed);
        var minutes = Enumerable.Range(0, 5).Select(_ => Enumerable.Range(0, 20).Select(_ => random.Next(1, 30)).ToArray()).ToArray();
        string[] rows =
        [
            .. from host in minutes.Index()
               from check in SizedLog.Checks(
                   string.Concat(host.Item.Select(length => new string('0', length) + new string('1', random.Next(1, 9)))))
               select $"db-{host.Index},{check.Time},{check.State}",
        ];
        random.Shuffle(rows);
        using var log = new SizedLog(string.Join('\n', rows.Prepend("host,time,up")));
        Assert.Equal(
            minutes.SelectMany(lengths => lengths).Select(length => 60.0 * length).Order(), SizedLog.Read(log.Path, new()).Values.Order());
    }

    private static void AssertOutages(string csv, string expected, string options = "")
    {
        using var log = new SizedLog(csv.Replace("@", Day, StringComparison.Ordinal));
        Assert.Equal(expected, log.Outages(options));
    }
}
