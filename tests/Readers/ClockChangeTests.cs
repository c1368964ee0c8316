using WalSweep.Tests.Readers.Generated;

namespace WalSweep.Tests.Readers;

/// <summary>A log without a zone is read again for each zone only if an hour more or less could change the answer.</summary>
public sealed class ClockChangeTests : IDisposable
{
    /// <summary>Outages of two hours, during which the clocks went forward in New York and then in Berlin.</summary>
    private const string _acrossChanges = "2026-03-08 01:30:00,2026-03-08 03:30:00\n2026-03-29 01:30:00,2026-03-29 03:30:00\n";

    private readonly SizeFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Fact]
    public void A_change_that_cannot_matter_takes_one_pass()
    {
        var (verdict, zones) = ReadLongest(otherHours: 10);
        Assert.True(verdict.IsDecided);
        Assert.Equal([7200, 7200, 36_000], verdict.Value.Values);
        Assert.Equal([ZoneText.Utc], zones);
    }

    /// <summary>With an hour more, one of them would be the longest. Only their zones show that both get shorter.</summary>
    [Fact]
    public void A_change_that_may_matter_is_read_in_each_zone()
    {
        var (verdict, zones) = ReadLongest(otherHours: 2.5);
        Assert.True(verdict.IsDecided);
        Assert.Equal([ZoneText.Utc, "America/New_York", "Europe/Berlin"], zones);
    }

    /// <summary>In Berlin, the two rows of host a are one outage of six hours.</summary>
    [Theory]
    [InlineData("")]
    [InlineData("b,2026-03-29 01:55:00,2026-03-29 03:05:00\n")]
    public void A_change_that_may_join_two_outages_is_asked_about(string otherHost)
    {
        const string Rows = "a,2026-03-28 23:00:00,2026-03-29 01:59:59\na,2026-03-29 03:00:00,2026-03-29 06:00:00\n";
        var path = _files.Save($"host,start,end\n{Rows}{otherHost}");
        var verdict = FileReader.ReadValues(path, new(), new(LogSubject.Outages), log => new("the longest", log.Values.Max()));
        Assert.False(verdict.IsDecided);
        Assert.Equal([3 * 3600, 6 * 3600], verdict.Question.Offers.Select(offer => offer.Answer.Numbers[0]));
    }

    /// <summary>Returns the zones of all readings that were made, too.</summary>
    private (Verdict<ObservedValues> Verdict, List<string?> Zones) ReadLongest(double otherHours)
    {
        var end = Clock.Spell(new DateTime(2026, 5, 19).AddHours(otherHours), "yyyy-MM-dd HH:mm:ss");
        var path = _files.Save($"start,end\n{_acrossChanges}2026-05-19 00:00:00,{end}\n");
        List<string?> zones = [];
        Answer Longest(ObservedValues log)
        {
            zones.Add(log.Choice.Zone);
            return new("the longest", log.Values.Max());
        }

        var verdict = FileReader.ReadValues(path, new(), new(LogSubject.Outages), Longest);
        return (verdict, [.. zones.Distinct()]);
    }
}
