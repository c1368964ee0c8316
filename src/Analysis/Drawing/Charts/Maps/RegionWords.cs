using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Charts;

/// <summary>The hover texts of a map of stored counts.</summary>
internal static class RegionWords
{
    /// <summary>The hover text of an empty cell.</summary>
    internal const string NothingHere = "no scenario fell here";

    internal const string NoScenarios = "no scenarios";

    /// <summary>A version's hover texts: its scenarios, the shares of the outcomes in two lines, and the notes.</summary>
    internal static CellGrid Texts(string name, CellKinds cells, int version, CellNotes notes)
    {
        CellField[] fields =
        [
            new("scenarios") { JoinsLine = true },
            .. OutcomeKinds.All.Select((outcome, index) => new CellField(OutcomeKinds.Label(outcome)) { JoinsLine = index % 2 == 1 }),
            .. notes.Fields,
        ];
        string[]? SharesAt(int x, int y)
        {
            var cell = cells.CellAt(version, x, y);
            var shares = OutcomeKinds.All.Select(outcome => NumberText.Percent(cell.ShareOf(outcome)));
            return cell.Total == 0 ? null : [NumberText.Count(cell.Total), .. shares, .. notes.ValuesAt(x, y)];
        }

        return new CellGrid(name, cells.X, cells.Y, fields, SharesAt, NothingHere);
    }
}
