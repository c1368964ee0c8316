using System.IO.Compression;

namespace WalSweep.Tests.Readers;

/// <summary>Logs in JSON and in workbooks.</summary>
public sealed class LogFormatTests
{
    private const string Spreadsheet = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
    private const string Relations = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

    [Theory]
    [InlineData("""[{"host":"a","seconds":5},{"seconds":7.5,"tags":["x",{"seconds":9}],"host":"b"}]""")]
    [InlineData("{\"seconds\":5}\r\n\r\n{\"seconds\":\"7.5\",\"note\":\"a \\\"b\\\" \\u00e4\"}\r\n")]
    [InlineData("""{"page":{"ids":[1,2]},"data":{"incidents":[{"time":{"duration_s":5}},{"time":{"duration_s":7.5}},{"time":null}]}}""")]
    [InlineData("""{"duration_s":[5,7.5]}""")]
    [InlineData("""[{"node":"a","second":1,"up":false},{"node":"a","second":6,"up":true},{"node":"b","second":1.5,"up":false},"""
        + """{"node":"b","second":9,"up":true}]""")]
    public void JSON_is_read_in_every_encoding(string json)
    {
        foreach (var encoding in (Encoding[])[new UTF8Encoding(false), Encoding.UTF8, Encoding.Unicode, Encoding.BigEndianUnicode])
        {
            using var log = new SizedLog([.. encoding.GetPreamble(), .. encoding.GetBytes(json)], "log.json");
            Assert.Equal([5, 7.5], SizedLog.Read(log.Path, new() { Unread = ColumnChoice.Skip }).Values);
        }
    }

    /// <summary>Only the file's name shows that the list is a part of the record, and not the log.</summary>
    [Fact]
    public void JSON_Lines_may_have_a_single_record()
    {
        using var log = new SizedLog("""{"duration_minutes":120,"updates":[{"duration_minutes":20}]}""", "incidents.jsonl");
        Assert.Equal(["7200"], log.Question().Answers);
    }

    /// <summary>The file is longer than a buffer, so tokens are cut at its end.</summary>
    [Fact]
    public void Each_Prometheus_series_is_a_host()
    {
        static string Series(string host, int from, int to) => $$"""{"metric":{"__name__":"up","instance":"{{host}}"},"values":["""
            + string.Join(
                ',', Enumerable.Range(0, 9000).Select(at => $"[{1772409600 + (15 * at)}.5,\"{(at >= from && at < to ? 0 : 1)}\"]")) + "]}";
        var result = $"{Series("a", 4000, 4048)},{Series("b", 4040, 4052)}";
        using var log = new SizedLog($$$"""{"status":"success","data":{"resultType":"matrix","result":[{{{result}}}]}}""", "up.json");
        Assert.Equal("720 180", log.Outages());
        Assert.Equal("180", log.Outages("--where instance=b"));
    }

    [Theory]
    [InlineData("[\n{\"seconds\":5},\n{\"seconds\":", "log.json:3: the JSON is cut off")]
    [InlineData(
        """{"status":"error","errorType":"bad_data","error":"too many points"}""", "with an error instead of samples: \"too many points\"")]
    [InlineData("""{"data":{"result":[{"metric":{},"value":[1772409600,"1"]}]}}""", "use query_range")]
    [InlineData("""{"status":"success","data":{"result":[]}}""", "has no rows")]
    [InlineData("""{"a":[{"seconds":5}],"b":[{"seconds":7}]}""", "several lists (\"a\", \"b\")")]
    public void JSON_without_a_log_is_refused_with_the_cause(string json, string cause)
    {
        using var log = new SizedLog(json, "log.json");
        Assert.Contains(cause, log.Refusal(), StringComparison.Ordinal);
    }

    /// <summary>The journal lists when a host was up. Its times are microseconds since 1970.</summary>
    [Fact]
    public void The_outages_in_a_list_of_boots_are_its_gaps()
    {
        using var text = new SizedLog(
            """
            IDX BOOT ID FIRST ENTRY                 LAST ENTRY
             -1 4f2a9c1 Mon 2026-03-02 08:00:00 UTC Mon 2026-03-09 08:00:00 UTC
              0 9c1b77d Mon 2026-03-09 08:04:00 UTC Tue 2026-03-10 08:00:00 UTC
            """);
        Assert.Equal("240", text.Outages());
        using var json = new SizedLog(
            """
            [{"index":-2,"boot_id":"4f2a","first_entry":1772000000000000,"last_entry":1772100000000000},
             {"index":-1,"boot_id":"9c1b","first_entry":1772100240000000,"last_entry":1772200000000000},
             {"index":0,"boot_id":"77de","first_entry":1772201500000000,"last_entry":1772300000000000}]
            """,
            "boots.json");
        Assert.Equal("240 1500", json.Outages());
    }

    /// <summary>A cell is a text, or a number with the index of its format: 1 is a date, 2 a time of day, 3 elapsed hours.</summary>
    [Theory]
    [InlineData("duration (min)\n4@0\n25@0\n3@0", "240 1500 180")]
    [InlineData("Outages in March\n\nhost|duration\na|0.0625@2\nb|1.25@3\nTotal|1.3125@3", "5400 108000")]
    [InlineData("start|end\n46085.5@1|46085.5625@1", "5400")]
    [InlineData("date|from|to\n46085@1|0.9375@2|0.03125@2", "8100")]
    public void A_workbook_gives_its_stored_values_not_the_displayed_ones(string sheet, string expected)
    {
        using var log = new SizedLog(Workbook(("Log", sheet), ("Empty", "")), "log.xlsx");
        Assert.Equal(expected, log.Outages());
    }

    [Fact]
    public void A_workbook_with_several_sheets_offers_each()
    {
        using var log = new SizedLog(Workbook(("Last year", "seconds\n5@0"), ("Now", "seconds\n7@0")), "log.xlsx");
        Assert.Equal(["5", "7"], log.Question().Answers);
        Assert.Equal("7", log.Outages("--sheet now"));
    }

    [Fact]
    public void A_hidden_sheet_is_named_and_read_only_on_request()
    {
        using var log = new SizedLog(Workbook(("Hidden", "seconds\n90@0"), ("Now", "seconds\n7@0"), ("Hidden blank", "")), "log.xlsx");
        Assert.Equal("7", log.Outages());
        Assert.Contains("hidden sheets were not read: \"Hidden\".", log.Size().Errors, StringComparison.Ordinal);
        Assert.Equal("90", log.Outages("--sheet hidden"));
        Assert.DoesNotContain("not read", log.Size("--sheet hidden").Errors, StringComparison.Ordinal);
    }

    [Fact]
    public void A_workbook_with_rows_only_in_hidden_sheets_names_them()
    {
        using var log = new SizedLog(Workbook(("Empty", ""), ("Hidden", "seconds\n90@0")), "log.xlsx");
        MessageAssert.Names(log.Refusal(), "\"Hidden\"", "--sheet");
    }

    [Fact]
    public void A_workbook_that_is_cut_off_is_refused()
    {
        using var log = new SizedLog(Workbook(("Log", "seconds\n5@0"))[..^40], "log.xlsx");
        Assert.Contains("a workbook that is damaged", log.Refusal(), StringComparison.Ordinal);
    }

    [Fact]
    public void Durations_in_a_workbook_that_counts_from_1904_are_not_four_years_longer()
    {
        using var log = new SizedLog(Workbook("<workbookPr date1904='1'/>", "", ("Log", "duration\n0.0625@2\n1.25@3")), "log.xlsx");
        Assert.Equal("5400 108000", log.Outages());
    }

    [Fact]
    public void A_formatted_empty_cell_far_out_is_not_part_of_the_table()
    {
        const string Far = "<row r='5000'><c r='B5000'><v>7</v></c></row><row r='1048576'><c r='XFD1048576' s='1'/></row>";
        using var log = new SizedLog(Workbook("", Far, ("Log", "host|seconds\na|5@0")), "log.xlsx");
        Assert.Equal("host|seconds\na|5\n|7", PrintedTableTests.CellsOf(log));
    }

    private static byte[] Workbook(params (string Name, string Rows)[] sheets) => Workbook("", "", sheets);

    private static byte[] Workbook(string properties, string lastRows, params (string Name, string Rows)[] sheets)
    {
        static string Cell(string cell, string place) =>
            cell.Split('@') is [var number, var format]
                ? $"<c r='{place}' s='{format}'><v>{number}</v></c>"
                : $"<c r='{place}' t='inlineStr'><is><t>{cell}</t></is></c>";
        string State(int at) => sheets[at].Name.StartsWith("Hidden", StringComparison.Ordinal) ? "hidden" : "visible";
        string Each(Func<int, string> text) => string.Concat(Enumerable.Range(0, sheets.Length).Select(text));
        var files = new Dictionary<string, string>
        {
            ["xl/workbook.xml"] = $"<workbook xmlns='{Spreadsheet}' xmlns:r='{Relations}'>{properties}<sheets>"
                + Each(at => $"<sheet name='{sheets[at].Name}' sheetId='{at + 1}' state='{State(at)}' r:id='s{at}'/>")
                + "</sheets></workbook>",
            ["xl/_rels/workbook.xml.rels"] = "<Relationships xmlns='http://schemas.openxmlformats.org/package/2006/relationships'>"
                + Each(at => $"<Relationship Id='s{at}' Type='{Relations}/worksheet' Target='worksheets/s{at}.xml'/>")
                + $"<Relationship Id='styles' Type='{Relations}/styles' Target='styles.xml'/></Relationships>",
            ["xl/styles.xml"] = $"<styleSheet xmlns='{Spreadsheet}'><cellXfs>"
                + "<xf numFmtId='0'/><xf numFmtId='22'/><xf numFmtId='21'/><xf numFmtId='46'/></cellXfs></styleSheet>",
        };
        foreach (var (at, (_, rows)) in sheets.Index())
        {
            var lines = rows.Split('\n').Select((row, line) => $"<row r='{line + 1}'>"
                + string.Concat(row.Split('|').Select((cell, column) => Cell(cell, $"{(char)('A' + column)}{line + 1}"))) + "</row>");
            files[$"xl/worksheets/s{at}.xml"] =
                $"<worksheet xmlns='{Spreadsheet}'><sheetData>{string.Concat(lines)}{lastRows}</sheetData></worksheet>";
        }

        using var bytes = new MemoryStream();
        using (var archive = new ZipArchive(bytes, ZipArchiveMode.Create))
        {
            foreach (var (name, text) in files)
            {
                using var entry = archive.CreateEntry(name).Open();
                entry.Write(Encoding.UTF8.GetBytes(text));
            }
        }

        return bytes.ToArray();
    }
}
