namespace WalSweep.Tests.Readers.Generated;

/// <summary>Logs of outages, events and checks. The longest outage decides the size.</summary>
internal sealed class OutageExports
{
    private readonly Form _form;
    private readonly Damage _damage;
    private readonly int _hosts, _grainS;
    private readonly List<Outage> _outages = [];
    private readonly Clock _clock;

    private OutageExports(Form form, string kind)
    {
        _form = form;
        _damage = form.Harm(
            kind, Damage.RepeatedRows, Damage.TooManyFields, kind == "durations" ? Damage.Totals : Damage.ClocksGoBack);
        _hosts = form.Has("several hosts", 0.6) ? form.Whole(2, 3) : 1;
        bool areChecks = kind == "checks", hasChange = _damage == Damage.ClocksGoBack;
        _grainS = areChecks ? (hasChange ? 300 : form.Any(30, 60, 300)) : form.Any(1, 1, 60);

        // An outage over the change lasts under an hour. Otherwise its times would not run backwards, and nobody could tell.
        int longest = areChecks ? form.Whole(4, 7) : form.Whole(600, hasChange ? 3300 : form.Any(3000, 30000)) / _grainS;
        int rounds = areChecks ? 2 : form.Whole(2, 5), worstRound = form.Whole(0, rounds - 1), worstHost = form.Whole(0, _hosts - 1);
        int roundLength = areChecks ? 16 : 86400 * form.Whole(2, 4) / _grainS;
        for (int round = 0; round < rounds; round++)
        {
            // The hosts of a round fail at about the same time, so that mixing them up changes the answer.
            int start = (round * roundLength) + (areChecks ? 2 : form.Whole(0, 40000 / _grainS));
            for (int host = 0; host < _hosts; host++)
            {
                int length = (round, host) == (worstRound, worstHost) ? longest : form.Whole(1 + (longest / 20), longest * 3 / 4);
                _outages.Add(new(host, (start + form.Whole(0, areChecks ? 4 : longest)) * _grainS, length * _grainS));
            }
        }

        _outages.Sort((one, other) => (one.StartS, one.Host).CompareTo((other.StartS, other.Host)));
        var worst = _outages.MaxBy(outage => outage.LengthS);
        int? changeS = hasChange ? worst.StartS + (form.Whole(1, longest - 1) * _grainS) : null;
        _clock = new(form, _grainS, changeS);

        // If an outage starts in the repeated hour and ends after it, its two times cannot say which of the two hours was meant.
        _outages.RemoveAll(one => kind == "start and end" && one.StartS - changeS is >= 0 and < 3600 && one.EndS - changeS >= 3600);
    }

    public static Export Any(Form form)
    {
        string kind = form.Any("durations", "start and end", "events", "checks");
        var log = new OutageExports(form, kind);
        var sheet = kind switch
        {
            "durations" => log.Durations(),
            "start and end" => log.StartsAndEnds(),
            "events" => log.Events(),
            _ => log.Checks(),
        };
        if (log._damage != Damage.Totals && form.Has("newest first", 0.2))
        {
            sheet.Reverse();
        }

        return new(Subject.Outages, sheet.Write(log._damage), log._outages.Max(outage => outage.LengthS));
    }

    private static Entry Spelled(string style, int seconds) => style switch
    {
        "330 s" => $"{seconds} s",
        "5m 30s" => (seconds >= 3600 ? $"{seconds / 3600}h " : "") + $"{seconds / 60 % 60}m {seconds % 60}s",
        "00:05:30" => $"{seconds / 3600:00}:{seconds / 60 % 60:00}:{seconds % 60:00}",
        "PT5M30S" => $"PT{seconds / 3600}H{seconds / 60 % 60}M{seconds % 60}S",
        _ => $"{seconds / 3600} hrs, {seconds / 60 % 60} mins, {seconds % 60} secs",
    };

    private Sheet Durations()
    {
        bool hasTotals = _damage == Damage.Totals, hasSubtotals = hasTotals && _hosts > 1 && _form.Has("subtotals", 0.6);
        List<Outage> rows = hasSubtotals ? [.. _outages.OrderBy(outage => outage.Host)] : _outages;
        var sheet = new Sheet(_form, rows.Count);
        string host = AddHosts(sheet, row => rows[row].Host, isNeeded: hasTotals);
        if (_form.Has("a start beside the duration", 0.5))
        {
            sheet.Add(_form.Any("start", "date", "Started at"), row => _clock.At(rows[row].StartS));
        }

        var (name, unitS) = _form.Header<(string, double)>(
            [("duration_s", 1), ("downtime_min", 60), ("Duration (seconds)", 1), ("duration_ms", 0.001), ("Downtime [h]", 3600)],
            [("duration", 1), ("downtime", 60), ("ttr", 60), ("secs", 1), ("mins_down", 60), ("lost (hrs)", 3600)]);
        string? style = _form.Chance(0.3) ? _form.Pick("durations as", "330 s", "5m 30s", "00:05:30", "PT5M30S", "0 hrs, 5 mins") : null;
        name = style is null ? name : _form.Any("duration", "Downtime");
        int decimals = _grainS >= unitS ? 0 : Entry.DecimalsFor(rows.Max(outage => outage.LengthS) / unitS / 10, _form);
        Entry Length(Outage outage) => style is null ? Entry.Of(outage.LengthS / unitS, decimals) : Spelled(style, outage.LengthS);
        Entry Sum(IEnumerable<Outage> some) => style is null ? Sums.Of(some.Select(Length)) : Spelled(style, some.Sum(one => one.LengthS));
        sheet.Add(name, row => Length(rows[row]));
        AddExtras(sheet);
        if (hasTotals)
        {
            string label = Sums.Label(_form);
            sheet.Insert(rows.Count, (host, label), (name, Sum(rows)));
            foreach (var group in rows.GroupBy(outage => outage.Host).Where(_ => hasSubtotals).Reverse())
            {
                string subtotal = label.Length == 0 ? "" : $"db-{group.Key + 1} {label}";
                sheet.Insert(rows.FindLastIndex(outage => outage.Host == group.Key) + 1, (host, subtotal), (name, Sum(group)));
            }
        }

        return sheet;
    }

    private Sheet StartsAndEnds()
    {
        var rows = _outages;
        if (_damage == Damage.None && _form.Has("outages in two stages", 0.2))
        {
            rows = [.. rows.SelectMany<Outage, Outage>(outage => outage.LengthS / _grainS / 2 * _grainS is > 0 and int halfS
                ? [outage with { LengthS = halfS }, new(outage.Host, outage.StartS + halfS, outage.LengthS - halfS)]
                : [outage])];
        }

        var sheet = new Sheet(_form, rows.Count);
        AddHosts(sheet, row => rows[row].Host);
        var (start, end) = _form.Header<(string, string)>(
            [("start", "end"), ("started_at", "ended_at"), ("Start Time", "End Time"), ("created_at", "resolved_at"), ("from", "to")],
            [("t0", "t1"), ("lost", "back"), ("raised", "cleared"), ("first_seen", "last_seen")]);
        sheet.Add(start, row => _clock.At(rows[row].StartS));
        sheet.Add(end, row => _clock.At(rows[row].EndS));
        if (_form.IsOdd("a third time", 0.08))
        {
            sheet.Add("updated_at", row => _clock.At(rows[row].EndS + (_form.Whole(300, 900) * 60)));
        }

        AddExtras(sheet);
        return sheet;
    }

    private Sheet Events()
    {
        var events = _outages
            .SelectMany(one => new (int Host, int AtS, bool IsDown)[] { (one.Host, one.StartS, true), (one.Host, one.EndS, false) });
        bool isByHost = _form.Has("one host after the other", 0.2);
        var rows = events.OrderBy(one => (isByHost ? one.Host : 0, one.AtS)).ToList();
        var sheet = new Sheet(_form, rows.Count);
        sheet.Add(TimeName(), row => _clock.At(rows[row].AtS));
        AddHosts(sheet, row => rows[row].Host);
        var (down, up) = _form.IsOdd("odd states", 0.1)
            ? _form.Pick("states", ("red", "green"), ("left", "joined"))
            : _form.Pick("states", ("down", "up"), ("firing", "resolved"), ("PROBLEM", "OK"), ("Offline", "Online"), ("NotReady", "Ready"));
        sheet.Add(_form.Header(["event", "status", "state"], ["what", "msg"], 0.1), row => rows[row].IsDown ? down : up);
        AddExtras(sheet);
        return sheet;
    }

    private Sheet Checks()
    {
        bool isWide = _hosts > 1 && _form.Has("a column for each host", 0.2);
        int hostsInRows = isWide ? 1 : _hosts;
        int AtS(int row) => row / hostsInRows * _grainS;
        bool IsDown(int row, int host) => _outages.Exists(one => one.Host == host && one.StartS <= AtS(row) && AtS(row) < one.EndS);
        var sheet = new Sheet(_form, 32 * hostsInRows);
        sheet.Add(TimeName(), row => _clock.At(AtS(row)));
        var (name, down, up) = _form.Header<(string, string, string)>(
            [
                ("up", "0", "1"), ("status", "down", "up"), ("probe_success", "0", "1"), ("is_down", "true", "false"),
                ("result", "failed", "success"),
            ],
            [("value", "0", "1"), ("flag", "1", "0"), ("http_code", "503", "200"), ("ping", "timeout", "pong")]);
        Entry State(int row, int host) => new(IsDown(row, host) ? down : up, char.IsDigit(up[0]));
        if (isWide)
        {
            foreach (int host in Enumerable.Range(0, _hosts))
            {
                sheet.Add($"{name}{{instance=\"db-{host + 1}\"}}", row => State(row, host));
            }

            return sheet;
        }

        AddHosts(sheet, row => row % _hosts);
        sheet.Add(name, row => State(row, row % _hosts));
        sheet.HasHeader = _damage == Damage.TooManyFields || name is not ("status" or "result") || !_form.IsOdd("no header", 0.2);
        sheet.AddExtras(
            ("response_ms", row => Entry.Of(IsDown(row, row % _hosts) ? 0 : _form.Whole(20, 300))), ("job", _ => "postgres"),
            ("id", row => Entry.Of(row + 1)));
        return sheet;
    }

    private string TimeName() => _form.Header(["time", "timestamp", "Date"], ["when", "t", "logged"], 0.08);

    /// <summary>Returns the column's name. A single host often has no column.</summary>
    private string AddHosts(Sheet sheet, Func<int, int> hostOf, bool isNeeded = false)
    {
        if (_hosts == 1 && !isNeeded && _form.Chance(0.5))
        {
            return "";
        }

        string name = _form.Header(["host", "node", "instance", "Server", "hostname"], ["who", "box"], 0.1);
        sheet.Add(name, row => $"db-{hostOf(row) + 1}");
        return name;
    }

    private void AddExtras(Sheet sheet) => sheet.AddExtras(
        ("id", row => Entry.Of(1001 + row)),
        ("severity", _ => _form.Any("minor", "major")),
        ("note", _ => _form.Any("disk full", "kernel update, then reboot", "switch replaced", "see ticket")),
        ("region", _ => "eu-west-1"),
        ("users_affected", _ => Entry.Of(_form.Whole(3, 9000))));

    private readonly record struct Outage(int Host, int StartS, int LengthS)
    {
        public int EndS => StartS + LengthS;
    }
}
