using System.Text.RegularExpressions;
using static WalSweep.Tests.Analysis.Studies.RegionMaps;

namespace WalSweep.Tests.Analysis.Studies;

public sealed class TerminalMapTests
{
    private const string _letters = "█░x";

    [Fact]
    public void It_has_a_panel_for_each_version_with_the_ends_of_the_axes_and_a_legend()
    {
        var lines = TerminalMap.Lines(Proposal, 100, hasColour: false);
        Assert.Equal(11, lines.Count);
        Assert.Equal("writes      V1                       V1.5                     V2", lines[0]);
        Assert.Equal("391 MiB/s   xxxxxxxxxxxxxxxxxxxxxx   xxxxxxxxxxxxxxxxxxxxxx   ░░░░░░░░░░░░░░░░░░░░░░", lines[1]);
        Assert.Equal("  1 MiB/s   ░░░░░░░░░░░░░░░░░░░░░░   ██████████████░░░░░░░░   ██████████████████████", lines[8]);
        Assert.Equal("            1 s     outage     2 h   1 s     outage     2 h   1 s     outage     2 h", lines[9]);
        Assert.Equal("█ catches up   ░ rebuilds   x never recovers   (with 16 GiB of retention)", lines[10]);
    }

    /// <summary>The replicas catch up, and then the primary's disk dies. So every scenario has a rebuild, but not on the map.</summary>
    [Fact]
    [Heavy]
    public void A_map_that_omits_later_rebuilds_says_so()
    {
        var findings = new SimulatedFindings(ConfigReader.Load(Golden.PathOf("configs/disks.json")), 500).Findings.WithMaps().WithRows();
        MessageAssert.Names(string.Join(' ', TerminalMap.Lines(findings, 200, hasColour: false)), "first recovery only");
        MessageAssert.Names(RegionSection.Of(findings)!.Slide!.Line, "the first recovery");
    }

    /// <summary>A character must show a region that covers at least two fifths of it on the slide.</summary>
    [Theory]
    [InlineData(100, 22)]
    [InlineData(60, 14)]
    public void Each_character_has_the_region_of_the_slide_at_its_place(int width, int columns)
    {
        var lines = TerminalMap.Lines(Proposal, width, hasColour: false);
        var slide = (OutcomeMap)RegionSection.Of(Proposal)!.Slide!.Picture;
        foreach (var (index, panel) in Assert.Single(slide.Rows).Panels.Index())
        {
            var (x, y) = (panel.Cells.X, panel.Cells.Y);
            static double Shared(int cell, int cells, int letter, int letters) =>
                Math.Max(0, Math.Min((cell + 1.0) * letters / cells, letter + 1) - Math.Max((double)cell * letters / cells, letter));
            for (var place = 0; place < 8 * columns; place++)
            {
                var (row, column) = Math.DivRem(place, columns);
                var letter = lines[8 - row][12 + (index * (columns + 3)) + column];
                var shown = (OutcomeRegion)_letters.IndexOf(letter, StringComparison.Ordinal);
                var share = PlotArea.CellsOf(x, y).Where(at => panel.RegionOf(at.X, at.Y) == shown)
                    .Sum(at => Shared(at.X, x.CellCount, column, columns) * Shared(at.Y, y.CellCount, row, 8));
                Assert.InRange(share, 0.4, 1.001);
            }
        }
    }

    [Theory]
    [InlineData(120)]
    [InlineData(80)]
    [InlineData(50)]
    [InlineData(30)]
    public void Four_versions_fit_the_width_and_keep_their_names(int width)
    {
        var findings = FindingsOf(""" "retention_bytes": "1GiB" """, $"{ThreeVersions}, \"v2_recommended\"");
        var lines = TerminalMap.Lines(findings, width, hasColour: false);
        Assert.All(lines, line => Assert.InRange(line.Length, 1, width));
        MessageAssert.InOrder(string.Join('\n', lines), "V1", "V1.5", "V2", "1 GiB of retention");
        MessageAssert.Names(string.Join('\n', lines), "V2 recommended", "outage");
    }

    [Fact]
    public void Colour_only_adds_to_the_characters_and_ends_on_each_line()
    {
        var coloured = TerminalMap.Lines(Proposal, 70, hasColour: true);
        Assert.Equal(TerminalMap.Lines(Proposal, 70, hasColour: false), coloured.Select(line => Regex.Replace(line, "\e\\[[0-9;]+m", "")));
        Assert.Equal(3, Regex.Matches(string.Concat(coloured), "\e\\[38;5;[0-9]+m.").Select(code => code.Value).Distinct().Count());
        Assert.All(coloured[1..9], line => Assert.EndsWith("\e[0m", line, StringComparison.Ordinal));
    }

    [Fact]
    public void The_legend_has_only_the_regions_that_occur() => Assert.Equal(
        "█ catches up   ░ rebuilds   (with 1 GiB of retention)",
        TerminalMap.Lines(FindingsOf(""" "retention_bytes": "1GiB" """, "\"v2\""), 100, hasColour: false)[^1]);

    [Fact]
    public void A_sweep_without_a_map_has_no_lines() =>
        Assert.Empty(TerminalMap.Lines(FindingsOf(""" "replicas": 1, "retention_time": "none", "catchup_rate": "1M/s" """), 100, true));
}
