namespace WalSweep.Readers;

/// <summary>Finds the rows of a list that belong to another row's volume: its snapshots and partitions.</summary>
internal static class NestedRows
{
    private static readonly string[] _kinds = ["snapshot", "snap", "bookmark", "part", "partition"];

    /// <summary>None if all rows are of that kind, because then the user has listed them on purpose.</summary>
    public static List<VolumeRow> Find(LogTable table, List<VolumeRow> rows)
    {
        int[] Named(params string[] words) => [.. table.Columns.Where(column => words.Contains(table.WordsOf(column).LastOrDefault()))];
        int[] names = [0, .. Named("name", "image", "dataset")], kinds = Named("type", "kind"), snapshots = Named("snapshot", "snap");
        var attributes = Array.IndexOf(table.Header, "Attr");
        var all = rows.SelectMany(row => names.Select(column => row.Cells[column])).ToHashSet();
        var originals = rows.Where(row => snapshots.All(column => row.Cells[column].Length == 0)).Select(row => row.Cells[0]).ToHashSet();

        // Ceph and ZFS write mail@monday, or repeat the name beside a column for the snapshot. lvs marks a snapshot with an s, and lsblk
        // draws partitions as branches.
        bool IsNested(VolumeRow row) =>
            names.Any(column => row.Cells[column].Split('@') is [var volume, _] && all.Contains(volume))
            || (snapshots.Any(column => row.Cells[column].Length > 0) && originals.Contains(row.Cells[0]))
            || kinds.Any(column => _kinds.Contains(row.Cells[column], StringComparer.OrdinalIgnoreCase))
            || (attributes >= 0 && row.Cells[attributes] is ['s' or 'S', ..])
            || row.Cells[0] is ['├' or '└' or '│', ..] or ['|' or '`', '-' or ' ', ..];
        var nested = rows.FindAll(IsNested);
        return nested.Count < rows.Count ? nested : [];
    }
}
