namespace WalSweep.Readers;

/// <summary>Opens a file as a table, detecting the format from its first bytes.</summary>
internal static class TableFile
{
    private const int _judgedBytes = 4096;

    /// <summary>Runs <paramref name="read"/> on a file's table.</summary>
    public static OrDoubt<T> Read<T>(string path, ColumnChoice choice, Func<LogTable, OrDoubt<T>> read, bool mayBeServerLog = false) =>
        Open(path, choice, mayBeServerLog).Then(table =>
        {
            using (table)
            {
                table.Choice = choice;
                if (table.Head.Titles is { MayBeData: true, Numbers: [var line, ..] })
                {
                    choice.RefuseUnread(line, "this line looks like data, but is above the header; put each table in its own file");
                }

                return read(table);
            }
        });

    /// <summary>Opens the sheet that was named, or the only one. <paramref name="plural"/> is the format's word for sheets.</summary>
    public static OrDoubt<LogTable> OpenSheet(ColumnChoice choice, List<string> sheets, string plural, Func<string, LogTable> open)
    {
        if (sheets.Count == 0)
        {
            throw new LogException(0, "the file has no rows", option: "sheet");
        }

        var names = QuotedText.OfAll(sheets);
        if (choice.Sheet is { } given)
        {
            return open(sheets.Find(sheet => sheet.Equals(given, StringComparison.OrdinalIgnoreCase))
                ?? throw new LogException(0, $"{QuotedText.Of(given)} is empty or missing; the {plural} are {names}", option: "sheet"));
        }

        if (sheets is [var only])
        {
            return open(only);
        }

        var each = sheets.Select(sheet => new Alternative($"from {QuotedText.Of(sheet)}", other => other with { Sheet = sheet }));
        return Doubt.Ask(0, $"the file has several {plural} ({names})", each);
    }

    public static void RequireNoSheet(ColumnChoice choice)
    {
        if (choice.Sheet is { } given)
        {
            throw new LogException(0, $"the file is a single table; remove {choice.Spell("sheet", given)}", option: "sheet");
        }
    }

    private static OrDoubt<LogTable> Open(string path, ColumnChoice choice, bool mayBeServerLog)
    {
        var start = ReadStart(path);
        if (start is [0x1F, 0x8B, ..])
        {
            throw new LogException(0, "the file is compressed; unpack it first");
        }

        if (start is [(byte)'P', (byte)'K', 3, 4, ..] or [0xD0, 0xCF, 0x11, 0xE0, ..])
        {
            return ExcelTable.Read(path, choice);
        }

        if (start.AsSpan().StartsWith("PAR1"u8))
        {
            RequireNoSheet(choice);
            return ParquetTable.Read(path);
        }

        TextFile.Check(path, choice);
        if (mayBeServerLog && CheckpointLog.Signature().IsMatch(Encoding.UTF8.GetString(start)))
        {
            return CheckpointLog.Read(SharedFile.ReadLines(path));
        }

        return JsonTable.IsJson(path) ? JsonTable.Read(path, choice) : CsvTable.Read(path, choice);
    }

    private static byte[] ReadStart(string path)
    {
        InputFiles.Note(path);
        BoundedFile.RequireRegular(path);
        using var file = SharedFile.OpenRead(path);
        if (file.Length > FileReader.MaxBytes)
        {
            throw new LogException(0, $"expected at most {FileReader.MaxBytes >> 20} MiB, found a larger file");
        }

        var start = new byte[_judgedBytes];
        return start[..file.ReadAtLeast(start, start.Length, throwOnEndOfStream: false)];
    }
}
