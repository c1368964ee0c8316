using System.Text.RegularExpressions;
using WalSweep.Tests.Analysis.Counting;

namespace WalSweep.Tests.Cli;

public sealed class VersionTableTests
{
    private static readonly Outcome _caughtUp = new() { Path = RecoveryPath.Catchup, Explicit = true, RecoveryS = 0.412 };
    private static readonly Outcome _rebuilt = new() { Path = RecoveryPath.Rebuild, RecoveryS = 414 };

    private static readonly SweepSummary _summary = new(
    [
        Line(ProtocolVersion.V1, (30_000, _caughtUp), (80_000, _rebuilt), (90_000, _rebuilt with { NeedlessRebuild = true })),
        Line(
            ProtocolVersion.V15, (142_000, _caughtUp), (48_000, _rebuilt with { Explicit = true }),
            (10_000, new() { Ended = Ending.Stalled, RecoveryS = double.NaN })),
        Line(ProtocolVersion.V2, (200_000, _caughtUp with { RecoveryS = double.NaN })),
    ]);

    [Fact]
    public void The_redirected_summary_is_plain_aligned_text() => Assert.Equal(
        """
                                                       V1      V1.5        V2
        scenarios                                 200,000   200,000   200,000
        caught up                                    15 %      71 %     100 %
        rebuilt by a rule                             0 %      24 %       0 %
        rebuilt by accident                          85 %       0 %       0 %
        never recovers                                0 %     5.0 %       0 %
        every step by a rule                         15 %      95 %     100 %
        rebuilt needlessly (gap fits retention)      45 %       0 %       0 %
        median first recovery                     6.9 min    412 ms         –
        p99 first recovery                        6.9 min     never         –
        longest first recovery                    6.9 min     never         –

        """.ReplaceLineEndings("\n"),
        Write(isTerminal: false, noColour: false));

    [Fact]
    public void With_failover_the_summary_shows_lost_and_leaked_writes()
    {
        var safe = _summary with { HasFailover = true };
        var withLosses = _summary with
        {
            Protocols =
            [
                Line(ProtocolVersion.V1, (1_200, _rebuilt with { LostEntries = 2_881 }), (17, _rebuilt with { LeakedEntries = 2 })),
                .. _summary.Protocols.Skip(1),
            ],
        };
        Assert.Contains(
            """
            rebuilt needlessly (gap fits retention)         0 %       0 %       0 %
            lost writes (sync_quorum)                     1,200         0         0
            entries lost                              3,457,200         0         0
            discarded writes come back                       17         0         0
            entries that come back                           34         0         0
            median first recovery                       6.9 min    412 ms         –
            """.ReplaceLineEndings("\n"),
            Write(isTerminal: false, noColour: false, summary: withLosses),
            StringComparison.Ordinal);
        Assert.Matches("\nlost writes \\(sync_quorum\\) +0 +0 +0\n", Write(isTerminal: false, noColour: false, summary: safe));
        Assert.Contains("entries that come back", Write(isTerminal: true, noColour: true, summary: withLosses), StringComparison.Ordinal);
    }

    [Fact]
    public void On_a_terminal_the_summary_fits_80_columns_and_has_the_same_text()
    {
        string[] lines = Lines(Write(isTerminal: true, noColour: false));
        Assert.All(lines, line => Assert.InRange(line.Length, 0, 80));
        foreach (string plain in Lines(Write(isTerminal: false, noColour: false)).Where(line => line.Length > 0))
        {
            Assert.Contains(lines, line => Words(line) == Words(plain));
        }
    }

    [Fact]
    public void Outcomes_are_coloured_unless_colour_is_off()
    {
        Assert.Matches(@"\x1b\[[0-9;]*9[0-7]m|\x1b\[[0-9;]*3[0-7]m", Write(isTerminal: true, noColour: false));
        Assert.DoesNotMatch(@"\x1b\[[0-9;]*[39][0-7]m|\x1b\[[0-9;]*[34]8;", Write(isTerminal: true, noColour: true));
    }

    [Fact]
    public void A_terminal_too_narrow_for_all_protocols_gets_plain_lines() =>
        Assert.Equal(Write(isTerminal: false, noColour: false, width: 40), Write(isTerminal: true, noColour: false, width: 40));

    [Theory]
    [InlineData("tr-TR")]
    [InlineData("de-DE")]
    public void The_summary_is_the_same_in_every_culture(string culture) =>
        Assert.Equal(
            Write(isTerminal: false, noColour: false), SweepSummaryTests.In(culture, () => Write(isTerminal: false, noColour: false)));

    private static ProtocolSummary Line(ProtocolVersion version, params (int Count, Outcome Outcome)[] trials)
    {
        var totals = new ProtocolTotals();
        foreach (var outcome in trials.SelectMany(kind => Enumerable.Repeat(kind.Outcome, kind.Count)))
        {
            totals.Add(SingleScenarios.Batch([], firstOutageS: 0, Durability.SyncQuorum, [outcome]), protocolIndex: 0);
        }

        return new(version, totals);
    }

    private static string Write(bool isTerminal, bool noColour, int width = 80, SweepSummary? summary = null)
    {
        using var output = new StringWriter { NewLine = "\n" };
        VersionTable.Write(SummarySection.Table(summary ?? _summary, [Durability.SyncQuorum]),
            new Streams(output, TextWriter.Null, isTerminal, ErrorsAreTerminal: false, width, noColour));
        return output.ToString();
    }

    private static string[] Lines(string text) => Regex.Replace(text, @"\x1b\[[0-9;]*m", "").ReplaceLineEndings("\n").Split('\n');

    private static string Words(string line) => string.Join(' ', line.Split(' ', StringSplitOptions.RemoveEmptyEntries));
}
