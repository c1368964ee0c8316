using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Studies;

/// <summary>The answer's table as a terminal shows it: the versions, a shared link that strands replicas, and the advice.</summary>
/// <param name="deciding">All rows.</param>
/// <param name="patched">The row of V1.5 patched, if it earns a place.</param>
internal sealed class BriefTable(DecidingFindings deciding, DecidingRow? patched)
{
    private List<DecidingRow> Rows => deciding.Rows.FindAll(
        row => row.Kind == RowRole.AsConfigured || row == patched || row == deciding.Advice || row == deciding.StrandingOnSharedLink);

    /// <summary>The retention, such as "64 MiB to 16 GiB" or "auto". Null unless all versions that obey one have the same.</summary>
    internal string? Retention
    {
        get
        {
            var specs = deciding.Scenarios.Config.Specs;
            var obeying = Rows.Select(row => row.Version).Where(RetainedWal.FollowsSetting);
            var retentions = obeying.Select(specs.For).DistinctBy(own => (own.RetentionText(), own.Support(RetentionBytes))).ToList();
            return retentions is [var only] ? only.RetentionText() : null;
        }
    }

    /// <summary>Null unless a number has a mark.</summary>
    internal string? Legend => DecidingSection.ExplainSweptMark(deciding, Rows);

    internal List<string> Lines(int width, bool isTerminal)
    {
        var columns = DecidingSection.ShownColumns(deciding);
        string[] CellsOf(DecidingRow row) => [LabelOf(row), .. columns.Select(column => DecidingSection.Cell(deciding, row, column).Text)];

        var corner = Retention is { } retention ? $"retention {retention}" : DecidingSection.Corner(deciding.Scenarios);
        string[] headings = [corner, .. columns.Select(DecidingSection.HeadingOf)];
        bool[] isNumber = [false, .. columns.Select(_ => true)];
        var layout = new TerminalLayout(headings, Rows.ConvertAll(CellsOf), isNumber) { PrefersOneBlock = true };
        return [.. layout.InOneBlock(width) ?? layout.Lines(width, isTerminal)];
    }

    private string LabelOf(DecidingRow row)
    {
        if (row == deciding.Advice)
        {
            return DecidingFindings.RetentionIn(row) is { } retention ? $"{row.Version.Label} with {retention}" : deciding.NameOf(row);
        }

        return row.Kind == RowRole.SharedLink ? $"{row.Version.Label}, copy on a shared link" : row.Version.Label;
    }
}
