namespace WalSweep.Readers;

/// <summary>What tools print for the screen lacks dates, or has several tables for each time. Another command does better.</summary>
internal static partial class ScreenOutput
{
    private const string _iostat = "S_TIME_FORMAT=ISO iostat -dxt -o JSON 60 1440 > writes.json";

    private static readonly Dictionary<string, string> _advice = new()
    {
        ["sar"] = "this is sar's output for the screen, whose rows have no dates. Export the same data with: "
            + "sadf -d FILE -- -d > writes.csv, where FILE is sar's data file. Without FILE, it exports today",
        ["iostat"] = $"this is iostat's output for the screen, which is not one table. Record a day with: {_iostat}",
        ["vmstat"] = $"this is vmstat's output, which is not read. Record a day of writes for each disk with: {_iostat}",
        ["ls"] = "this is the output of ls -l, whose sizes and times may be rounded. In the folder of the log files, run: "
            + @"(echo name,size,modified; find . -type f -printf '%f,%s,%T@\n') > ~/writes.csv",
    };

    public static void Refuse(string text)
    {
        if (Tools().Match(text) is { Success: true } found)
        {
            throw new LogException(0, _advice.First(tool => found.Groups[tool.Key].Success).Value);
        }
    }

    [GeneratedRegex("""
        ^(?: (?<sar>[0-9]{2}[:.][0-9]{2}[:.][0-9]{2}(\ [AP]M)?\ +(DEV\ +tps|tps\ +r|CPU\ +%|kbmemfree|IFACE\ +rx|pgpgin/s
                |(\S+\ +)?([0-9]+[.,][0-9]{2}\ +){4,}[0-9]+[.,][0-9]{2}\s*$))
           | (?<iostat>Device:?\ +(tps|r/s|rrqm/s)\ |avg-cpu:\ +%user)
           | (?<vmstat>\ *(--)?procs[\ -]+memory-|\ *r\ +b\ +swpd\ +free\ |disk-\ +-+reads-)
           | (?<ls>\ *-([-r][-w][-xsStT]){3}[.+@]?\ +[0-9]+\ ) )
        """, RegexOptions.Multiline | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Tools();
}
