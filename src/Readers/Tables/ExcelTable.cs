using System.IO.Compression;
using System.Xml;
using ExcelDataReader;

namespace WalSweep.Readers;

/// <summary>A sheet of an Excel workbook. Numbers and times are read as stored, not as the sheet rounds them for display.</summary>
internal static class ExcelTable
{
    /// <summary>Excel stores times of day and durations as dates near its day 0, which is in 1904 in workbooks from older Macs.</summary>
    private const int _firstRealYear = 1910;

    /// <summary>A sheet that claims more columns probably has a formatted, empty cell far out.</summary>
    private const int _mostLikelyColumns = 50;

    public static OrDoubt<LogTable> Read(string path, ColumnChoice choice)
    {
        var used = new Lazy<(int, int)>(() => FindUsedRange(path));
        var (sheets, hidden) = Guard(() => SheetsWithRows(path, used));
        if (choice.Sheet is not null)
        {
            // A hidden sheet is read only if it is chosen by name.
            sheets.AddRange(hidden);
        }

        if (sheets.Count == 0 && hidden.Count > 0)
        {
            var advice = $"choose one with {choice.Spell("sheet", "NAME")}";
            throw new LogException(0, $"only hidden sheets have rows ({QuotedText.OfAll(hidden)}); {advice}", option: "sheet");
        }

        return TableFile.OpenSheet(choice, sheets, "sheets", sheet => ReadSheet(path, sheet, used, choice, hidden));
    }

    private static ListedTable ReadSheet(string path, string sheet, Lazy<(int, int)> used, ColumnChoice choice, List<string> hidden)
    {
        IEnumerable<(int, string[])> Rows()
        {
            using var file = SharedFile.OpenRead(path);
            using var reader = Guard(() => OpenWorkbook(file));
            while (reader.Name != sheet && Guard(reader.NextResult))
            {
                // Skips to the sheet.
            }

            foreach (var row in RowsOf(reader, used))
            {
                yield return row;
            }
        }

        return new ListedTable(Rows(), TableHead.Of([.. Rows().Take(TableHead.SampleRows)], choice.Names))
        {
            HasTotals = true,
            Unread = ("hidden sheets", hidden.FindAll(name => name != sheet)),
        };
    }

    private static (List<string> Visible, List<string> Hidden) SheetsWithRows(string path, Lazy<(int, int)> used)
    {
        using var file = SharedFile.OpenRead(path);
        using var archive = OpenArchive(file);
        if (archive?.Entries.Sum(entry => (double)entry.Length) > FileReader.MaxBytes)
        {
            throw new LogException(0, $"the workbook unpacks to more than {FileReader.MaxBytes >> 20} MiB; save the sheet as CSV");
        }

        file.Position = 0;
        using var reader = OpenWorkbook(file);
        var (visible, hidden) = (new List<string>(), new List<string>());
        for (var index = 0; index < reader.ResultsCount; index++, reader.NextResult())
        {
            if (RowsOf(reader, used).Any())
            {
                var sheets = reader.VisibleState == "visible" ? visible : hidden;
                sheets.Add(reader.Name);
            }
        }

        return (visible, hidden);
    }

    private static IEnumerable<(int, string[])> RowsOf(IExcelDataReader reader, Lazy<(int, int)> used)
    {
        var (height, width) = reader.FieldCount > _mostLikelyColumns ? Guard(() => used.Value) : (int.MaxValue, int.MaxValue);
        for (var line = 1; line <= height && Guard(reader.Read); line++)
        {
            string[] cells = [.. Enumerable.Range(0, Math.Min(width, reader.FieldCount)).Select(column => Spell(reader.GetValue(column)))];
            if (Array.Exists(cells, cell => cell.Length > 0))
            {
                yield return (line, cells);
            }
        }
    }

    /// <summary>The last row and column with a value in any sheet. There is no limit if the workbook does not say.</summary>
    private static (int Height, int Width) FindUsedRange(string path)
    {
        using var file = SharedFile.OpenRead(path);
        using var archive = OpenArchive(file);
        var (height, width, place) = (0, 0, (string?)null);
        foreach (var entry in archive?.Entries.Where(entry => entry.Name.EndsWith(".xml", StringComparison.OrdinalIgnoreCase)) ?? [])
        {
            using var xml = XmlReader.Create(entry.Open(), new() { CloseInput = true });
            while (xml.Read())
            {
                if (xml.NodeType == XmlNodeType.Element && xml.LocalName == "c")
                {
                    place = xml.IsEmptyElement ? null : xml.GetAttribute("r") ?? "XFD1048576";
                }
                else if (xml.NodeType == XmlNodeType.Text && place is not null)
                {
                    height = Math.Max(height, int.Parse(string.Concat(place.SkipWhile(char.IsLetter)), CultureInfo.InvariantCulture));
                    width = Math.Max(width, place.TakeWhile(char.IsLetter).Aggregate(0, (sum, letter) => (26 * sum) + (letter % 32)));
                }
                else if (xml.NodeType == XmlNodeType.EndElement)
                {
                    place = null;
                }
            }
        }

        return height > 0 ? (height, width) : (int.MaxValue, int.MaxValue);
    }

    /// <summary>An .xlsx file is a ZIP archive; null for the older format.</summary>
    private static ZipArchive? OpenArchive(Stream file) => file.ReadByte() == 'P' ? new(file, ZipArchiveMode.Read, leaveOpen: true) : null;

    private static IExcelDataReader OpenWorkbook(Stream file)
    {
        // The library asks for Windows-1252 whatever the workbook's format.
        Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);
        return ExcelReaderFactory.CreateReader(file);
    }

    private static T Guard<T>(Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception refusal) when (refusal is not (LogException or UnauthorizedAccessException))
        {
            // Damaged input can make the library throw any exception.
            throw new LogException(
                0, "this is an archive, or a workbook that is damaged, encrypted or not Excel's; unpack it, or save the sheet as CSV");
        }
    }

    private static string Spell(object? value) => value switch
    {
        DateTime { Year: < _firstRealYear } time => Spell(time - (time.Year < 1904 ? new DateTime(1899, 12, 31) : new(1904, 1, 1))),
        DateTime time => time.ToString("yyyy-MM-dd HH:mm:ss.FFF", CultureInfo.InvariantCulture),
        TimeSpan length => string.Create(CultureInfo.InvariantCulture, $"{(long)length.TotalHours:00}:{length:mm\\:ss\\.FFF}").TrimEnd('.'),
        _ => Convert.ToString(value, CultureInfo.InvariantCulture)?.Trim() ?? "",
    };
}
