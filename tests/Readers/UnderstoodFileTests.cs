using WalSweep.Tests.Readers.Generated;
using static WalSweep.Tests.Readers.SizeFiles;

namespace WalSweep.Tests.Readers;

/// <summary>What questions and answers say about a file, and the options that choose its rows and its zone.</summary>
public sealed class UnderstoodFileTests : IDisposable
{
    private const string _volumes = "name,pool,size\na,ssd,100GiB\nb,hdd,5GiB\nc,ssd,8GiB\nd,hdd,40GiB\n";
    private const string _unclearLog = "host,x,y,z\na,45,700,12\nb,200,31,90\nc,17,55,4000\n";

    private readonly SizeFiles _files = new();

    private static string UnclearHistory => Table("time,a,b", 30, row => $"{At(row * 300)},{900 + (row * row)},{50 + (row * 37 % 11)}");

    public void Dispose() => _files.Dispose();

    [Fact]
    public void A_question_about_a_log_has_at_most_four_offers() => AssertShortQuestion(_files.Outages(_unclearLog));

    [Fact]
    public void A_question_about_a_history_has_at_most_four_offers() => AssertShortQuestion(_files.Writes(UnclearHistory));

    [Fact]
    public void A_question_about_a_list_has_at_most_four_offers() =>
        AssertShortQuestion(_files.Volumes("name,size,used size,write_rate\na,100,20,512\nb,30,7,90\n"));

    [Fact]
    [Heavy]
    public void A_log_and_a_history_that_both_ask_have_at_most_four_offers()
    {
        string log = _files.Save("host,duration\na,45\nb,20\nc,17\n", "log.csv");
        AssertShortQuestion(Reply.To("size", "--writes", _files.Save(UnclearHistory), "--outages", log));
    }

    [Fact]
    public void The_mean_and_peak_of_a_history_follow_the_size()
    {
        string history = Table("time,write_MB/s", 30, row => $"{At(row * 300)},{(row is >= 10 and < 16 ? 6 : 1)}");
        string line = LineAfterSize(Reply.To("size", "--writes", _files.Save(history), "--outage", "30min"));
        Assert.Matches(@"\b2 MB/s on average.*\b6 MB/s at the peak", line);
    }

    [Fact]
    public void The_count_and_longest_outage_of_a_log_follow_the_size()
    {
        string log = _files.Save("host,duration_min\na,6\nb,50\nc,12\n");
        Assert.Matches(@"\b3 outages.*longest 50 min", LineAfterSize(Reply.To("size", "--write-rate", "2MB/s", "--outages", log)));
    }

    [Theory]
    [InlineData("""{"pool": "ssd"}""", "", 2, 108)]
    [InlineData("""{"size": {">": "10GiB"}}""", "", 2, 140)]
    [InlineData("""{"pool": "hdd", "size": {">": "10GiB"}}""", "", 1, 40)]
    [InlineData("""{"pool": "ssd"}""", "Total,,153GiB\n", 2, 108)]
    [InlineData("""{"size": {">": "10GiB"}}""", "Total,,153GiB\n", 2, 140)]
    public void Where_selects_the_volumes_of_a_list(string where, string total, int count, double gibibytes)
    {
        var reply = _files.Volumes(_volumes + total, where);
        Assert.True(reply.ExitCode == ExitCode.Done && IsList(reply, count, gibibytes), $"{reply}");
    }

    [Fact]
    public void Where_does_not_turn_an_unnamed_total_into_a_volume()
    {
        var reply = _files.Volumes(_volumes + ",,153GiB\n", """{"size": {">": "10GiB"}}""");
        Assert.True(WithOffers(reply).Exists(answer => IsList(answer, 2, 140)), $"{reply}");
    }

    [Theory]
    [InlineData("Europe/Dublin")]
    [InlineData("Europe/London")]
    public void An_outage_from_0150_to_0110_lasts_20_min_when_the_clocks_go_back(string zone)
    {
        const string Log = "host,start,end\na,2026-10-20 09:00,2026-10-20 09:05\nb,2026-10-25 01:50,2026-10-25 01:10\n";
        AssertGives(2402e6, _files.Outages(Log, $"--zone {zone}"));
    }

    private static bool IsList(Reply reply, int count, double gibibytes) =>
        reply.Volumes.Count == count && reply.Volumes.Bytes == gibibytes * (1 << 30);

    private static void AssertShortQuestion(Reply reply)
    {
        Assert.True(reply.ExitCode == ExitCode.Usage && reply.Offers.Count is >= 1 and <= 4, $"{reply}");
        WithOffers(reply);
    }

    private static string LineAfterSize(Reply reply) =>
        reply.Output.Replace('\u00a0', ' ').Split('\n').SkipWhile(line => !line.StartsWith("Keep ", StringComparison.Ordinal)).ElementAt(1);
}
