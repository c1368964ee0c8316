namespace WalSweep.Readers;

/// <summary>The exports of sysstat: <c>sadf -d</c>, and the JSON of <c>iostat</c> and <c>sadf -j</c>.</summary>
internal static class SysstatTable
{
    public const string HeaderStart = "# hostname;interval;timestamp;", JsonList = "sysstat.hosts";

    /// <summary>The depth of the keys in <c>sysstat.hosts[].statistics[]</c>.</summary>
    private const int _partDepth = 6;

    /// <summary>Rates that <c>sadf -j</c> names without the "/s" that they have everywhere else.</summary>
    private static readonly string[] _rates = ["bread", "bwrtn", "bdscd", "rd_sec", "wr_sec", "dc_sec", "rkB", "wkB", "dkB"];

    /// <summary>Each activity has its own header, which is repeated after a restart. An update of sysstat may add columns.</summary>
    public static OrDoubt<LogTable> ReadText(IEnumerable<(int LineNumber, string Text)> lines, ColumnChoice choice)
    {
        var split = lines.Select(line => (line.LineNumber, Cells: line.Text.TrimStart('#', ' ').Split(';')));
        var headers = split.Where(row => row.Cells is [_, "interval", ..]).DistinctBy(row => string.Join(';', row.Cells)).ToList();
        var named = choice.Names.Count > 0 || choice.Sheet is not null
            ? headers.FindAll(header => TableHead.FindNamed([header], choice.Names) == 0)
            : headers.FindAll(header => _rates.Any(rate => header.Cells.Contains(rate + "/s")));
        var activities = (named.Count > 0 ? named : headers).Select(header => NameOf(header.Cells)).Distinct().ToList();
        return TableFile.OpenSheet(choice, activities, "activities", name =>
        {
            var rows = RowsOfActivity(name, split);
            return new ListedTable(rows, TableHead.Of([.. rows.Take(TableHead.SampleRows)], choice.Names)) { HasPointDecimals = false };
        });
    }

    /// <summary>A row for each disk and time, or for each time if there are only the totals of <c>sar -b</c>.</summary>
    public static LogTable ReadJson(string path)
    {
        foreach (var part in (string[])["disk", "io"])
        {
            var columns = new JsonColumns();
            var rows = RowsOf(part, path, columns);
            if (rows.LastOrDefault().Cells is not null)
            {
                return ListedTable.Under([.. columns.Names], rows);
            }
        }

        throw new LogException(0, "the file has no figures for disks; export them with iostat -d or sadf -j -- -d");
    }

    /// <summary>An activity is named by its first two columns.</summary>
    private static string NameOf(string[] header) => string.Join(' ', header.Skip(3).Take(2));

    /// <summary>The rows of an activity, with its header at the top and wherever that changes.</summary>
    private static IEnumerable<(int, string[])> RowsOfActivity(string activity, IEnumerable<(int LineNumber, string[] Cells)> lines)
    {
        var (isWanted, header) = (false, Array.Empty<string>());
        foreach (var (number, cells) in lines)
        {
            var isHeader = cells is [_, "interval", ..];
            var isRestartOrComment = cells is [_, "-1", ..];
            isWanted = isHeader ? NameOf(cells) == activity : isWanted;
            if (isWanted && !isRestartOrComment && !cells.SequenceEqual(header))
            {
                header = isHeader ? cells : header;
                yield return (number, cells);
            }
        }
    }

    private static IEnumerable<(int LineNumber, string[] Cells)> RowsOf(string wanted, string path, JsonColumns columns)
    {
        using var tokens = new JsonTokens(path);
        var (cells, key, part, reports) = (new Dictionary<int, string>(), "", "", 0);
        while (tokens.MoveNext())
        {
            if (tokens.Kind == JsonTokenType.PropertyName)
            {
                key = tokens.Text.ToString();
                if (tokens.Depth <= _partDepth)
                {
                    part = key;
                    reports = key == "statistics" ? 0 : reports;
                }
            }
            else if (tokens.Kind is JsonTokenType.String or JsonTokenType.Number && (part == wanted || part is "nodename" or "timestamp"))
            {
                // In each recording, the first report of iostat covers the whole time since the boot, so it is left out.
                reports += key == "timestamp" ? 1 : 0;
                var isSinceBoot = reports == 1 && tokens.Kind == JsonTokenType.Number;
                var name = _rates.Contains(key) ? key + "/s" : key;
                cells[columns.NumberOf(name)] = isSinceBoot ? "" : tokens.Text.ToString();
            }
            else if (tokens.Kind == JsonTokenType.EndObject && part == wanted && tokens.Depth == _partDepth + (part == "disk" ? 1 : 0))
            {
                yield return (tokens.LineNumber, [.. columns.Names.Select((_, column) => cells.GetValueOrDefault(column, ""))]);
            }
        }
    }
}
