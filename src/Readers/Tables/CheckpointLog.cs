namespace WalSweep.Readers;

/// <summary>Turns PostgreSQL's log into a running total of WAL. A distance is the WAL between the starts of two checkpoints.</summary>
internal static partial class CheckpointLog
{
    /// <summary>Just under the default of checkpoint_timeout, because times may be rounded.</summary>
    private static readonly TimeSpan _usualTimeout = TimeSpan.FromSeconds(298);

    /// <summary>Matches the text of a server log, whether it is plain, CSV or JSON.</summary>
    [GeneratedRegex(@"\b(LOG|ERROR|FATAL|WARNING):  |,(LOG|ERROR|FATAL),\w{5},|""error_severity""|point (starting|complete):")]
    public static partial Regex Signature();

    public static LogTable Read(IEnumerable<string> lines)
    {
        var all = Parse(lines).DistinctBy(one => (one.Start, one.Bytes)).OrderBy(one => one.Start).ToList();
        if (all.Count < 2)
        {
            throw new LogException(0, "expected at least two lines with \"checkpoint complete\" and a distance; set log_checkpoints = on");
        }

        var steps = all.Zip(all.Skip(1), (last, next) => (Length: next.Start - last.Start, next.IsTimed));
        var timed = steps.Where(step => step.IsTimed ?? step.Length >= _usualTimeout);
        var timeout = timed.Min(step => (TimeSpan?)step.Length);
        var (rows, total) = (new List<(int, string[])>(), 0L);
        foreach (var (index, next) in all.Index())
        {
            if (index > 0 && next.Start.AddSeconds(2) < all[index - 1].End)
            {
                throw new LogException(next.Line, $"this checkpoint overlaps that of line {all[index - 1].Line}; give one server's log");
            }

            // An idle server skips checkpoints, so the WAL after a longer pause was written within the last timeout.
            if (timeout is { } length && (index == 0 || next.Start - all[index - 1].Start > 1.5 * length))
            {
                rows.Add((next.Line, [$"{next.Start - length:O}", $"{total}"]));
            }

            total += next.Bytes;
            rows.Add((next.Line, [$"{next.Start:O}", $"{total}"]));
        }

        return ListedTable.Under(["checkpoint time", "cumulative distance (bytes)"], rows);
    }

    /// <summary>IsTimed says whether the timeout began a checkpoint. It is null if the log lacks the line that says so.</summary>
    private static IEnumerable<(int Line, DateTime Start, DateTime End, long Bytes, bool? IsTimed)> Parse(IEnumerable<string> lines)
    {
        bool? isTimed = null;
        foreach (var (index, line) in lines.Index())
        {
            if (line.Split("point starting:") is [_, var causes])
            {
                isTimed = causes.StartsWith(" time", StringComparison.Ordinal);
            }
            else if (Complete().Match(line) is { Success: true, Groups: var parts })
            {
                var time = Time().Match(line) is { Success: true } found ? found.Value : SyslogTime().Replace(line, "$1-$2");
                if (!TimeText.TryParse(time, isDayFirst: false, out var end))
                {
                    throw new LogException(index + 1, "this checkpoint has no time; add %m to log_line_prefix");
                }

                var start = DateTime.SpecifyKind(end, DateTimeKind.Utc).AddSeconds(-CellText.NumberOf(parts["total"].Value));
                yield return (index + 1, start, end, 1024 * (long)CellText.NumberOf(parts["distance"].Value), isTimed);
                isTimed = null;
            }
        }
    }

    [GeneratedRegex(@"point complete: .* total=(?<total>[0-9]{1,7}\.[0-9]+) s;.* distance=(?<distance>[0-9]{1,11}) kB")]
    private static partial Regex Complete();

    /// <summary>%m, %t or %n of log_line_prefix.</summary>
    [GeneratedRegex(@"2\d{3}-\d\d-\d\d[ T]\d\d:\d\d:\d\d(\.\d+)?( ?[+-]\d\d(:?\d\d)?| [A-Z]{2,4}T\b)?|\b\d{10}\.\d{3}\b")]
    private static partial Regex Time();

    [GeneratedRegex(@"^.*?([A-Z][a-z]{2}) +(\d\d? \d\d:\d\d:\d\d).*")]
    private static partial Regex SyslogTime();
}
