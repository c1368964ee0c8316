using WalSweep.Tests.Sweep.Replay;

namespace WalSweep.Tests.Questions.Timeline;

/// <summary>Timelines show when writes are paced, and when a reservation begins and ends.</summary>
public sealed class PacingTimelineTests
{
    private static List<string> Notes(string parameters) =>
        [.. Timelines.Content(PacingScripts.Load(parameters, 60), ProtocolVersion.V22).Notes.Select(note => note.Text)];

    [Fact]
    public void Writes_are_shown_as_paced_while_the_replica_replays()
    {
        var script = PacingScripts.Load(PacingScripts.SlowReplay, 10);
        var content = Timelines.Content(script, ProtocolVersion.V22);

        // 10,501 entries are missing, and all but a barrier of 64 are closed at 800 − 400 a second.
        var paced = Assert.Single(content.Lanes[0].Bands, band => band.Kind == TimelineBandKind.Paced);
        Assert.Equal("primary: paced to 400/s of 1k/s", paced.Label);
        Assert.Equal(11.5, paced.FromS, 6);
        Assert.Equal(11.5 + (10_437 / 400.0), paced.ToS, 6);
        Assert.Contains(content.Notes, note => note.Text.Contains("chase the head, limit writes to 400/s", StringComparison.Ordinal));
        Assert.DoesNotContain(content.Notes, note => note.Facts.Contains("none", StringComparison.Ordinal));
        Assert.Contains(".paced{fill:", Timelines.Draw(script, ProtocolVersion.V22), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(PacingScripts.SmallVolume, "size limit of the WAL kept for it reached")]
    [InlineData(PacingScripts.SmallDevice, "WAL device full")]
    public void The_note_on_a_dropped_reservation_gives_the_reason(string parameters, string reason) => Assert.Equal(
        $"{reason}: the reservation for node 1 is dropped",
        Assert.Single(Notes(parameters), note => note.Contains("dropped", StringComparison.Ordinal)));

    [Theory]
    [InlineData(PacingScripts.SmallVolume, "link down: reserve its WAL, up to 31,624 entries")]
    [InlineData(""" "catchup_rate": "5k/s", "volume_bytes": "1GiB", "wal_capacity_bytes": "8MiB" """, "link down")]
    public void A_reservation_is_named_only_if_it_is_made(string parameters, string expected) =>
        Assert.Equal(expected, Notes(parameters)[0]);
}
