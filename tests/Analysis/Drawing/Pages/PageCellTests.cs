using System.Text.RegularExpressions;

namespace WalSweep.Tests.Analysis.Pages;

/// <summary>Compares the numbers shown for map cells with a recount of the sweep's rows.</summary>
[Collection(CountedPage.Name)]
[Heavy]
public sealed partial class PageCellTests(CountedPage page)
{
    /// <summary>Numbers are shown with three digits.</summary>
    private const double _rounding = 0.005;

    /// <summary>Covers every cell of every outcome map, for each version that has maps.</summary>
    [Fact]
    public void The_shares_and_medians_of_each_cell_match_the_rows()
    {
        var (medians, apart) = (0, 0);
        foreach (var map in CountedPage.Maps.Select(map => page.MapOf(map.Map)))
        {
            foreach (var (protocolIndex, version) in page.Mapped)
            {
                var cells = page.Trials.Where(trial => trial.ProtocolIndex == protocolIndex).ToLookup(trial => page.CellOf(map, trial));
                foreach (var (cell, card) in page.CardsOf(map, version.Label).Index())
                {
                    Assert.Equal(cells[cell].Any(), card is not null);
                    if (card is null)
                    {
                        continue;
                    }

                    Assert.Equal(cells[cell].Count(), CountIn(card["scenarios"]));
                    Assert.All(OutcomeKinds.All, outcome => Assert.Equal(
                        NumberText.Percent((double)cells[cell].Count(trial => trial.OutcomeKind == outcome) / cells[cell].Count()),
                        card[OutcomeKinds.Label(outcome)]));
                    var timesS = cells[cell].Select(trial => trial.OutcomeKind == OutcomeKind.NotRecovered
                        ? double.PositiveInfinity : trial.RecoveryS);
                    double[] times = [.. timesS.Where(timeS => !double.IsNaN(timeS)).Order()];
                    Assert.Equal(times.Length > 0, card["median recovery"].Length > 0);
                    if (times.Length > 0)
                    {
                        AssertTime(Quantile(times, 0.5), card["median recovery"]);
                        medians++;
                        apart += Quantile(times, 0.9) > 1.5 * Quantile(times, 0.5) ? 1 : 0;
                    }
                }
            }
        }

        // Enough cells must have a median, and in many of them the wrong quantile must give a different number.
        Assert.True(medians > 2000 && apart > 500, $"{medians} medians, {apart} of them far from the 90th percentile");
    }

    /// <summary>Every cell of every difference map: its shares in the page, and its counts in the picture's file.</summary>
    [Fact]
    public void The_differences_in_each_cell_match_the_rows()
    {
        string[] kinds = ["clearly sooner", "recovers instead", "clearly later", "does not recover", "about the same"];
        List<string> seen = [];
        foreach (var (name, suffix) in CountedPage.Maps)
        {
            var map = page.MapOf(name);
            var panels = PicturedMap.AllOf(page.PathOf($"differences{suffix}.svg"));
            foreach (var (panelIndex, first) in ((int, ProtocolVersion)[])[(0, ProtocolVersion.V1), (1, ProtocolVersion.V15)])
            {
                // If an axis depends on the trial, the second version decides the scenario's cell.
                var cells = Pairs(first, ProtocolVersion.V2)
                    .ToLookup(pair => page.CellOf(map, pair.Second), pair => ChangeOf(pair.First, pair.Second));
                var texts =
                    panels[panelIndex].Cells().ToDictionary(cell => (cell.Row * map.X.Axis.CellCount) + cell.Column, cell => cell.Text);
                foreach (var (cell, card) in page.CardsOf(map, $"V2 against {first.Label}").Index())
                {
                    Assert.Equal(cells[cell].Any(), card is not null);
                    Assert.Equal(card is not null, texts.ContainsKey(cell));
                    if (card is null)
                    {
                        continue;
                    }

                    var (scenarios, pictured) = (cells[cell].Count(), PicturedMap.Parts(texts[cell]).Values);
                    Assert.Equal((scenarios, scenarios), (CountIn(card["scenarios"]), CountIn(pictured["scenarios"])));
                    foreach (var kind in kinds)
                    {
                        var count = cells[cell].Count(change => change == kind);
                        Assert.Equal(count, CountIn(pictured.GetValueOrDefault(kind, "0")));
                        Assert.Equal(NumberText.Percent((double)count / scenarios), card[kind]);
                    }

                    seen.AddRange(cells[cell]);
                }
            }
        }

        Assert.All(["clearly sooner", "clearly later", "about the same"], kind => Assert.True(seen.Count(one => one == kind) > 100, kind));
    }

    private static string ChangeOf(StoredTrial first, StoredTrial second)
    {
        static bool IsLost(StoredTrial trial) => trial.OutcomeKind == OutcomeKind.NotRecovered;
        static double TimeS(StoredTrial trial) =>
            double.IsNaN(trial.RecoveryS) ? IsLost(trial) ? double.PositiveInfinity : 0 : trial.RecoveryS;
        return TimeS(first) > (1.1 * TimeS(second)) + 2 ? IsLost(first) && !IsLost(second) ? "recovers instead" : "clearly sooner"
            : TimeS(second) > (1.1 * TimeS(first)) + 2 ? IsLost(second) && !IsLost(first) ? "does not recover" : "clearly later"
            : "about the same";
    }

    private IEnumerable<(StoredTrial First, StoredTrial Second)> Pairs(ProtocolVersion first, ProtocolVersion second)
    {
        var versions = page.Config.Protocols.ToList();
        return page.Trials.Chunk(versions.Count)
            .Select(scenario => (scenario[versions.IndexOf(first)], scenario[versions.IndexOf(second)]));
    }

    /// <summary>The nearest-rank quantile of ascending times.</summary>
    private static double Quantile(double[] times, double share) => times[(int)Math.Ceiling((share * times.Length) - 1e-9) - 1];

    /// <summary>
    /// Checks that a displayed time is within its stated error of the exact one. Below the counted range, only the bound is shown.
    /// </summary>
    private static void AssertTime(double exactS, string card)
    {
        if (exactS < CellTimes.LowestS)
        {
            Assert.Equal("less than 7.81\u00a0ms", card);
            return;
        }

        var match = Time().Match(card);
        Assert.True(match.Success, card);
        Assert.Equal(CellTimes.RelativeError.ToString("0%", CultureInfo.InvariantCulture), $"{match.Groups["percent"].Value}%");
        var unitS = match.Groups["unit"].Value switch { "ms" => 1e-3, "s" => 1, "min" => 60, "h" => 3600, "d" => 86400, _ => double.NaN };
        var shownS = double.Parse(match.Groups["number"].Value, CultureInfo.InvariantCulture) * unitS;
        Assert.InRange(shownS / exactS, (1 - CellTimes.RelativeError) * (1 - _rounding), (1 + CellTimes.RelativeError) * (1 + _rounding));
    }

    private static int CountIn(string text) => int.Parse(text.Split(' ')[0], NumberStyles.AllowThousands, CultureInfo.InvariantCulture);

    [GeneratedRegex(@"^(?<number>[\d.]+)\u00a0(?<unit>[a-z]+) \(within (?<percent>\d+)\u00a0%\)$")]
    private static partial Regex Time();
}
