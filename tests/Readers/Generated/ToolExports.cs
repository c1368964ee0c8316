using static System.FormattableString;

namespace WalSweep.Tests.Readers.Generated;

/// <summary>Write histories in the fixed forms of sysstat, Prometheus and PostgreSQL.</summary>
internal static class ToolExports
{
    private const int _segmentBytes = 16 << 20;

    private static readonly DateTime _start = new(2026, 5, 18, 9, 0, 0);

    public static Export Any(Form form) => form.Any<Func<Form, Export>>(Sadf, IostatJson, Prometheus, WalFiles, WalFiles)(form);

    /// <summary><c>sadf -d</c> of <c>sar -b</c>, which counts blocks of 512 bytes, or of <c>sar -d</c>, for each device.</summary>
    private static Export Sadf(Form form)
    {
        bool hasDevices = form.Chance(0.5);
        form.Harm(hasDevices ? "sadf -d -- -d" : "sadf -d -- -b");
        var truth = TrueWrites.Of(form, form.Any(60, 600));
        var devices = hasDevices ? Devices(form, truth) : [truth];
        var lines = new List<string>
        {
            "# hostname;interval;timestamp;"
                + (hasDevices ? "DEV;tps;rkB/s;wkB/s;dkB/s;areq-sz;aqu-sz;await;%util" : "tps;rtps;wtps;dtps;bread/s;bwrtn/s;bdscd/s"),
        };
        for (int step = 0; step < truth.Count; step++)
        {
            string start = $"db-a;{truth.StepS};{Clock.Spell(_start.AddSeconds((step + 1) * truth.StepS), "yyyy-MM-dd HH:mm:ss")} UTC";
            foreach (var (device, load) in devices.Index())
            {
                double rate = load.BytesPerS[step], reads = form.Between(1, 90), writes = rate / 65536;
                lines.Add(hasDevices
                    ? Invariant($"{start};sd{(char)('a' + device)};{reads + writes:F2};{reads * 8:F2};{rate / 1024:F2};0.00;")
                        + Invariant($"{form.Between(8, 64):F2};{form.Next():F2};{form.Between(0.2, 4):F2};{form.Between(1, 80):F2}")
                    : Invariant($"{start};{reads + writes:F2};{reads:F2};{writes:F2};0.00;{reads * 16:F2};{rate / 512:F2};0.00"));
            }
        }

        string text = string.Join('\n', lines) + "\n";
        return truth.In(new(form.Has("decimal commas", 0.2) ? text.Replace('.', ',') : text, ".csv"));
    }

    /// <summary><c>iostat -dxt -o JSON</c>, with <c>S_TIME_FORMAT=ISO</c> or in the American locale.</summary>
    private static Export IostatJson(Form form)
    {
        form.Harm("iostat -o JSON");
        var truth = TrueWrites.Of(form, form.Any(10, 60));
        var devices = Devices(form, truth);
        var (unit, bytes) = form.Any(("kB", 1024.0), ("kB", 1024.0), ("MB", 1048576.0));
        string format = form.Pick("times", "yyyy-MM-ddTHH:mm:ss+0000", "MM/dd/yyyy hh:mm:ss tt", "MM/dd/yy HH:mm:ss");
        string Disk(TrueWrites load, int device, int step) =>
            Invariant($$"""{"disk_device": "sd{{(char)('a' + device)}}", "r/s": {{form.Between(1, 90):F2}}, """)
            + Invariant($"\"w/s\": {load.BytesPerS[step] / 65536:F2}, \"r{unit}/s\": {form.Between(1e5, 9e6) / bytes:F2}, ")
            + Invariant($"\"w{unit}/s\": {load.BytesPerS[step] / bytes:F2}, \"wrqm/s\": {form.Next():F2}, \"util\": {form.Next():F2}}}");
        var samples = Enumerable.Range(0, truth.Count).Select(step =>
            $$"""{"timestamp": "{{Clock.Spell(_start.AddSeconds(step * truth.StepS), format)}}", "disk": ["""
            + string.Join(", ", devices.Select((load, device) => Disk(load, device, step))) + "]}");
        const string Host = """ "nodename": "db-a", "sysname": "Linux", "number-of-cpus": 8, "date": "05/18/2026", """;
        return truth.In(new($"{{\"sysstat\": {{\"hosts\": [{{{Host}\"statistics\": [\n{string.Join(",\n", samples)}\n]}}]}}}}\n", ".json"));
    }

    /// <summary>The answer to <c>query_range</c>. A counter keeps its name; the result of <c>rate</c> has none.</summary>
    private static Export Prometheus(Form form)
    {
        bool isCounter = form.Chance(0.5);
        form.Harm(isCounter ? "a counter from Prometheus" : "rates from Prometheus");
        var truth = TrueWrites.Of(form, form.Any(15, 60, 300));
        string Series(TrueWrites load, int server)
        {
            double Value(int step) => isCounter ? Math.Round(7e10 + load.BytesBefore(step)) : load.BytesPerS[step];
            var values = Enumerable.Range(0, load.Count)
                .Select(step => Invariant($"[{1_779_094_800 + (step * load.StepS)},\"{Value(step)}\"]"));
            string name = isCounter ? "\"__name__\":\"pg_stat_wal_bytes_total\"," : "";
            return $$"""{"metric":{{{name}}"instance":"db-{{server + 1}}:9187","job":"pg"},"values":[{{string.Join(',', values)}}]}""";
        }

        string result = string.Join(",\n", Devices(form, truth).Select(Series));
        return truth.In(new($$$"""{"status":"success","data":{"resultType":"matrix","result":[{{{result}}}]}}""", ".json"));
    }

    /// <summary>
    /// <c>pg_ls_waldir()</c>. The burst is steady and outlasts the outage, in which so many segments fill that one more or less is
    /// within the tolerance.
    /// </summary>
    private static Export WalFiles(Form form)
    {
        var damage = form.Harm("a list of WAL files", Damage.RepeatedRows, Damage.TooManyFields);
        double fastS = form.Pick("seconds per segment", 0.5, 1, 2, 5), slowS = fastS * form.Whole(4, 12);
        int before = form.Whole(3, 10), burst = form.Whole(70, 80), count = before + burst + form.Whole(3, 10), first = form.Whole(1, 9000);
        double FullAtS(int file) => (Math.Clamp(file - before, 0, burst) * (fastS - slowS)) + (file * slowS);
        var files = Enumerable.Range(0, count).ToList();
        files = form.Has("in the order of the folder", 0.4) ? form.Shuffled(files) : files;
        var (clock, sheet) = (new Clock(form, 1), new Sheet(form, count));
        string[] names = form.Header(["name size modification"], ["file bytes mtime", "Name Length LastWriteTime"]).Split(' ');
        sheet.Add(names[0], row => $"00000001{(first + files[row]) / 256:X8}{(first + files[row]) % 256:X8}");
        sheet.Add(names[1], _ => Entry.Of(_segmentBytes));
        sheet.Add(names[2], row => clock.At(Math.Floor(FullAtS(files[row]))));
        return new(Subject.Writes, sheet.Write(damage), 64.0 * _segmentBytes) { OutageS = (int)(64 * fastS) };
    }

    private static List<TrueWrites> Devices(Form form, TrueWrites truth) =>
        form.IsOdd("several series", 0.4) ? form.Shuffled([truth, truth.Quieter(form)]) : [truth];
}
