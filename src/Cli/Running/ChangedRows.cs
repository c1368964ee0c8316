using WalSweep.Analysis.Text;
using WalSweep.Sweep.Results;

namespace WalSweep.Cli;

/// <summary>Tells the user when stored rows changed because a longer part replaced theirs.</summary>
internal static class ChangedRows
{
    /// <summary>Prints nothing for a part whose rows are the same as before.</summary>
    public static void Report(IEnumerable<ShortPart> parts, string cause, Streams streams)
    {
        foreach (var part in parts)
        {
            int changed = part.CountChangedRows();
            if (changed > 0)
            {
                streams.Say($"{NumberText.Count(changed)} of the {NumberText.Counted(part.RowCount, "row")} already in {part.Path} "
                    + $"changed, because {cause}. See \"Corrections\" in spec/model.md.");
            }
        }
    }
}
