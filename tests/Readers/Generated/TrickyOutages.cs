namespace WalSweep.Tests.Readers.Generated;

/// <summary>Logs whose first reading is often wrong.</summary>
internal static class TrickyOutages
{
    /// <summary>Several replicas share a host. The up rows of one do not end the outage of another.</summary>
    public static Export SeriesOnOneHost(Form form)
    {
        form.IsOdd("series on one host");
        var (column, names) = form.Any<(string, string[])>(
            ("port", ["7001", "7002", "7003"]), ("service", ["redis-a", "redis-b", "redis-c"]), ("replica", ["0", "1", "2"]),
            ("slot_name", ["standby_a", "standby_b", "reports"]), ("container", ["pg-blue", "pg-green", "pg-red"]),
            ("Disk", ["sdb", "sdc", "sdd"]), ("shard", ["s1", "s2", "s3"]));
        form.Traits.Add($"series in {column}");
        int perHost = form.Whole(2, 3), series = perHost * form.Pick("hosts:", 1, 1, 2), stepS = form.Any(30, 60, 300);
        int lagS = form.Pick("series apart by", 0, 1, 5), longest = form.Whole(5, 14), worst = form.Whole(0, series - 1);
        int count = longest + form.Whole(10, 20);
        var outages = Enumerable.Range(0, series)
            .Select(one => (First: form.Whole(2, 7), Length: one == worst ? longest : form.Whole(0, longest / 2))).ToList();
        bool IsDown(int one, int step) => step >= outages[one].First && step < outages[one].First + outages[one].Length;
        bool areEvents = form.Has("only changes", 0.25);
        var rows = (from step in Enumerable.Range(0, count)
                    from one in Enumerable.Range(0, series)
                    where !areEvents || step == 0 || IsDown(one, step) != IsDown(one, step - 1)
                    select (Step: step, Series: one)).ToList();
        var (state, up, down) = form.Pick(
            "states", ("status", "up", "down"), ("up", "1", "0"), ("State", "OK", "CRITICAL"), ("link", "online", "offline"));
        var (clock, sheet) = (new Clock(form, 1), new Sheet(form, rows.Count));
        sheet.Add(form.Any("time", "timestamp", "checked_at"), row => clock.At((rows[row].Step * stepS) + (rows[row].Series * lagS)));
        sheet.Add(form.Any("host", "node", "Server"), row => $"cache{1 + (rows[row].Series / perHost)}");
        sheet.Add(column, row => names[rows[row].Series % perHost]);
        sheet.Add(state, row => IsDown(rows[row].Series, rows[row].Step) ? down : up);
        return Finish(form, sheet, longest * stepS);
    }

    public static Export UnitColumn(Form form)
    {
        form.Harm("outages with a unit column");
        var units = form.Any<string[]>(
            ["seconds", "minutes", "hours"], ["s", "min", "h"], ["sec", "mins", "hrs"], ["Second(s)", "Minute(s)", "Hour(s)"],
            ["SECONDS", "MINUTES", "HOURS"], ["s", "m", "h"]);
        form.Traits.Add($"units like {units[1]}");
        int? only = form.Has("one unit for all rows", 0.2) ? form.Whole(0, 2) : null;
        var rows = Enumerable.Range(0, form.Whole(3, 25)).Select(_ => only ?? form.Whole(0, 2))
            .Select(unit => (Unit: unit, Number: unit == 2 ? form.Whole(2, 16) / 2.0 : form.Whole(20, 59))).ToList();
        var (clock, sheet) = (new Clock(form, 60), new Sheet(form, rows.Count));
        sheet.Add(form.Any("host", "node", "replica"), _ => $"db-{form.Whole(1, 4)}");
        if (form.Has("a start beside the duration", 0.4))
        {
            sheet.Add("start", row => clock.At((row * 86400) + (60 * form.Whole(0, 600))));
        }
        else
        {
            sheet.Add("ticket", row => $"INC-{4100 + row}");
        }

        sheet.Add(form.Pick("header", "duration", "Downtime", "outage_length"), row => Entry.Of(rows[row].Number, 1));
        sheet.Add(form.Pick("units in", "unit", "Units", "duration_unit", "Time unit", "uom"), row => units[rows[row].Unit]);
        return Finish(form, sheet, rows.Max(row => row.Number * Math.Pow(60, row.Unit)));
    }

    /// <summary>Regular checks, each with the time that the check itself took.</summary>
    public static Export TimedChecks(Form form)
    {
        form.IsOdd("checks with their own duration");
        int stepS = form.Any(10, 30, 60, 300), first = form.Whole(3, 20), longest = form.Whole(4, 15), second = first + longest + 4;
        int shorter = form.Whole(0, longest / 2);
        bool IsDown(int row) => (row >= first && row < first + longest) || (row >= second && row < second + shorter);
        var (clock, sheet) = (new Clock(form, stepS), new Sheet(form, second + shorter + form.Whole(5, 40)));
        sheet.Add(form.Any("time", "timestamp", "checked_at", "started"), row => clock.At(row * stepS));
        var (state, up, down) = form.Pick(
            "states", ("error", "", "connection refused"), ("failure_reason", "", "timeout"), ("http_code", "200", "503"),
            ("exit_code", "0", "2"), ("success", "true", "false"), ("message", "PONG", "Could not connect"), ("result", "pass", "fail"));
        sheet.Add(state, row => IsDown(row) ? down : up);
        var (name, unitS) = form.Pick(
            "header", ("duration_ms", 0.001), ("probe_duration_seconds", 1), ("Duration (s)", 1), ("elapsed_ms", 0.001),
            ("took_ms", 0.001));
        bool timesOut = form.Has("failed checks time out", 0.4);
        sheet.Add(name, row => Entry.Of((timesOut && IsDown(row) ? 5 : form.Between(0.02, 0.3)) / unitS, unitS < 1 ? 0 : 3));
        return Finish(form, sheet, longest * stepS);
    }

    /// <summary>The longest outage has a start and an end, but nobody filled in its duration.</summary>
    public static Export EmptyDurations(Form form)
    {
        form.Harm("empty durations");
        var (sheet, lengths) = StartsAndEnds(form);
        var (name, unitS) = form.Pick(
            "header", ("duration_s", 1.0), ("Downtime (min)", 60), ("duration_minutes", 60), ("duration_ms", 0.001));
        string blank = form.Pick("left as", "", "", "", "-", "n/a", "NULL");
        double others = form.Any(0, 0.2, 0.5);
        int kept = Array.IndexOf(lengths, lengths.Min());
        bool IsBlank(int row) => lengths[row] == lengths.Max() || (row != kept && form.Chance(others));
        sheet.Add(name, row => IsBlank(row) ? blank : Entry.Of(lengths[row] / unitS));
        return Finish(form, sheet, lengths.Max());
    }

    /// <summary>Each row is an outage, and a column of yes and no says something else about it.</summary>
    public static Export UnrelatedFlag(Form form)
    {
        form.IsOdd("an unrelated flag");
        var (sheet, lengths) = StartsAndEnds(form);
        string name = form.Pick(
            "flag", "Repeat Event", "acknowledged", "paged", "Customer notified", "postmortem_done", "SLA breached",
            "ticket_open", "on_call_ok");
        var (yes, no) = form.Pick("values", ("Yes", "No"), ("true", "false"), ("1", "0"), ("Y", "N"));
        double share = form.Pick("share of yes:", 0, 0.5, 0.5, 1);
        sheet.Add(name, _ => form.Chance(share) ? yes : no);
        return Finish(form, sheet, lengths.Max());
    }

    private static (Sheet Sheet, int[] LengthsS) StartsAndEnds(Form form)
    {
        int count = form.Whole(3, 20), worst = form.Whole(0, count - 1), longest = form.Whole(20, 400);
        int[] lengths = [.. Enumerable.Range(0, count).Select(row => 60 * (row == worst ? longest : form.Whole(1, longest / 2)))];
        int[] starts = [.. Enumerable.Range(0, count).Select(row => (row * 2 * 86400) + (60 * form.Whole(0, 1400)))];
        var (start, end) = form.Pick(
            "times in", ("start", "end"), ("Fault Started", "Fault Fixed"), ("down_at", "up_at"), ("opened", "resolved"), ("From", "To"));
        var (clock, sheet) = (new Clock(form, 60), new Sheet(form, count));
        sheet.Add(form.Any("host", "node", "Server"), _ => $"n{form.Whole(1, 3)}");
        sheet.Add(start, row => clock.At(starts[row]));
        sheet.Add(end, row => clock.At(starts[row] + lengths[row]));
        return (sheet, lengths);
    }

    private static Export Finish(Form form, Sheet sheet, double longestS)
    {
        sheet.AddExtras(("region", _ => "eu-west-1"), ("team", _ => "storage"));
        if (form.Has("newest first", 0.15))
        {
            sheet.Reverse();
        }

        return new(Subject.Outages, sheet.Write(Damage.None), longestS);
    }
}
