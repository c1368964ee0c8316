using WalSweep.Tests.Readers.Generated;
using static WalSweep.Tests.Readers.SizeFiles;

namespace WalSweep.Tests.Readers;

/// <summary>Two time columns that form periods are offered as start and end, whatever their names and the states beside them.</summary>
public sealed class TwoTimesTests : IDisposable
{
    private readonly SizeFiles _files = new();

    public void Dispose() => _files.Dispose();

    /// <summary>The longest period lasts 600 s, and the rows are more than an hour apart.</summary>
    [Theory]
    [InlineData("status,powerOff,powerOn", "Crew on-site", "Crew sent")]
    [InlineData("status,powerOff,powerOn", "Resolved", "Resolved")]
    [InlineData("status,time,powerOn", "Waiting", "Running again")]
    public void Periods_are_the_first_offer_if_the_states_are_no_plain_series(string header, string even, string odd)
    {
        static int StartOf(int row) => 4000 * row * row;
        var log = Table(header, 6, row => $"{(row % 2 == 0 ? even : odd)},{At(StartOf(row))},{At(StartOf(row) + 600 - (50 * row))}");
        var reply = _files.Outages(log);
        AssertGives(1202e6, reply.ExitCode == ExitCode.Done ? reply : Reply.To(reply.Offers[0]));
    }

    /// <summary>As events, the rows give outages of 3,000 s. The longest period lasts 600 s.</summary>
    [Theory]
    [InlineData("time,state,seen")]
    [InlineData("time,state,seen,delay_ms")]
    public void Periods_are_also_offered_beside_plain_events(string header)
    {
        var delay = header.EndsWith("_ms", StringComparison.Ordinal) ? ",3" : "";
        var log = Table(header, 6, row => $"{At(3000 * row)},{(row % 2 == 0 ? "down" : "up")},{At((2950 * row) + 600)}{delay}");
        var answers = WithOffers(_files.Outages(log));
        AssertGives(6002e6, answers[1]);
        Assert.Contains(answers, answer => Gives(answer, 1202e6));
    }

    /// <summary>A collector's delay, the same time in another zone, and the time of the export.</summary>
    [Theory]
    [InlineData(1, 3001)]
    [InlineData(7200, 3000)]
    [InlineData(90_000, 0)]
    public void A_second_time_that_ends_no_period_is_not_offered(int firstS, int stepS)
    {
        var log = Table("time,state,seen", 6, row => $"{At(3000 * row)},{(row % 2 == 0 ? "down" : "up")},{At(firstS + (stepS * row))}");
        var reply = _files.Outages(log);
        AssertGives(6002e6, reply);
        Assert.Empty(reply.Offers);
    }

    /// <summary>The local time is rounded, and in the last case its clock changes.</summary>
    [Theory]
    [InlineData(3600, 1, 0)]
    [InlineData(-18_000, 1, 0)]
    [InlineData(20_700, 60, 0)]
    [InlineData(3600, 1, 3600)]
    public void One_moment_in_two_time_zones_is_no_period(int offsetS, int stepS, int changeS)
    {
        string Local(int row) => At((101 * row / stepS * stepS) + offsetS + (row > 15 ? changeS : 0));
        var reply = _files.Outages(
            Table("ts,local,up", 20, row => $"{1_779_156_000 + (101 * row)}.{row % 7},{Local(row)},{(row is > 4 and < 8 ? 0 : 1)}"));
        AssertGives(608e6, reply);
        Assert.Empty(reply.Offers);
    }

    [Theory]
    [InlineData("Crew on-site", nameof(StateWord.Unknown))]
    [InlineData("switched off today", nameof(StateWord.Down))]
    [InlineData("on standby", nameof(StateWord.Unknown))]
    [InlineData("on again", nameof(StateWord.Up))]
    [InlineData("On battery", nameof(StateWord.Unknown))]
    [InlineData("off-peak", nameof(StateWord.Unknown))]
    [InlineData("down on purpose", nameof(StateWord.Down))]
    [InlineData("Power on", nameof(StateWord.Up))]
    [InlineData("ON (auto)", nameof(StateWord.Up))]
    [InlineData("on line", nameof(StateWord.Up))]
    [InlineData("Off-line", nameof(StateWord.Down))]
    public void On_and_off_are_no_states_before_another_word(string cell, string state) => Assert.Equal(state, $"{StateWords.Of(cell)}");
}
