using WalSweep.Analysis.Pages;

namespace WalSweep.Questions.Server;

/// <summary>The answer of <c>walsweep server</c>: its table, and which schedule to take.</summary>
internal static class ServerText
{
    /// <summary>A longer list of versions would not fit into the slide's title.</summary>
    private const int _longestNames = 24;

    public static ReportTable Table(ServerStudy study) => new TableColumns<ServerResult>
    {
        { new ReportColumn("protocol", "version", IsNumber: false), result => TableCells.Version(result.Version) },
        {
            "bandwidth_bytes_per_s", HasLinks(study) ? "link" : null,
            result => TableCells.Number(result.BandwidthBytesPerS, Link(result))
        },
        { new ReportColumn("order", "order", IsNumber: false), result => ReportCell.Of(Spelling.Of(result.Schedule.Order)) },
        { "at_once", "at once", result => AtOnce(result.Schedule) },
        { "whole_median_s", "whole, median", result => TableCells.TimeOrNever(result.MedianS) },
        { "whole_median_s_low", null, result => TableCells.TimeOrNever(result.MedianIntervalS.Low) },
        { "whole_median_s_high", null, result => TableCells.TimeOrNever(result.MedianIntervalS.High) },
        { "whole_p99_s", "whole, 99 %", result => TableCells.TimeOrNever(result.WholeS(990)) },
        {
            "never_whole", study.Results.Any(result => result.NeverWholeShare > 0) ? "never whole" : null,
            result => TableCells.Percent(result.NeverWholeShare)
        },
        { "degraded_mean_s", "degraded, mean", result => TableCells.Time(result.DegradedS) },
        { "copied_mean", "copied", result => TableCells.Number(result.Copied, Volumes(result.Copied)) },
        {
            "copied_for_waiting_mean", "only for waiting",
            result => TableCells.Number(result.CopiedForWaiting, Volumes(result.CopiedForWaiting))
        },
        {
            "blocked_mean_s", study.Results.Any(result => result.BlockedS > 0) ? "writes held back, mean" : null,
            result => TableCells.Time(result.BlockedS)
        },
    }.Of("server", study.Config.Title, study.Results, result => result.Version.Name);

    /// <summary>The version, and the link if there are several.</summary>
    public static string NameOf(ServerStudy study, ServerResult result) =>
        HasLinks(study) ? $"{result.Version.Label} at {Link(result)}" : result.Version.Label;

    /// <summary>The recommended schedule, and its time until the server is whole.</summary>
    public static string Verdict(ServerStudy study, List<ServerResult> group)
    {
        var best = ServerStudy.BestOf(group);
        var (name, time) = (NameOf(study, best), NumberText.DurationOrNever(best.MedianS));
        return double.IsInfinity(best.MedianS) ? $"{name}: in most scenarios the server is never whole."
            : group.TrueForAll(one => one.Name == best.Name) ? $"{name}: the server is whole after {time}."
            : group.TrueForAll(one => IsAsFast(one.MedianS, best.MedianS) && IsAsFast(one.DegradedS, best.DegradedS))
                ? $"{name}: the choice hardly matters. The server is whole after {time}."
            : $"{name}: recover {best.Name}. The server is then whole after {time}.";
    }

    /// <summary>The slide's title: the main version's verdict, unless another version is about as fast or faster.</summary>
    public static string Title(ServerStudy study)
    {
        var main = ServerStudy.BestOf(study.MainGroup);
        var fast = study.MainLinkGroups.Select(ServerStudy.BestOf)
            .Where(best => double.IsFinite(best.MedianS) && IsAsFast(best.MedianS, main.MedianS)).ToList();
        if (fast.TrueForAll(best => best.Version == main.Version))
        {
            return Verdict(study, study.MainGroup);
        }

        var fastest = fast.MinBy(best => best.MedianS)!;
        var (least, most) = (NumberText.Duration(fastest.MedianS), NumberText.Duration(fast.Max(best => best.MedianS)));
        if (!IsAsFast(main.MedianS, fastest.MedianS))
        {
            var slower = double.IsFinite(main.MedianS) ? $"needs {NumberText.Duration(main.MedianS)}" : "usually never does";
            return $"With its best choice, {fastest.Version.Label} makes the server whole after {least}. {main.Version.Label} {slower}.";
        }

        var names = DisplayText.Listed(fast.Select(best => best.Version.Label));
        return $"{(names.Length <= _longestNames ? names : $"{fast.Count} versions")} are about equally fast: "
            + $"the server is whole after {(least == most ? least : $"{least} to {most}")}.";
    }

    /// <summary>The verdict, what the worst choice costs, and how often the best one fails.</summary>
    public static string Advice(ServerStudy study, List<ServerResult> group)
    {
        var (best, worst, degradedS) = (ServerStudy.BestOf(group), ServerStudy.WorstOf(group), group.Max(one => one.DegradedS));
        var cost = !IsAsFast(worst.MedianS, best.MedianS)
                ? double.IsInfinity(worst.MedianS) ? " With the worst choice, it usually never becomes whole."
                    : $" The worst choice takes {NumberText.Duration(worst.MedianS)}."
            : double.IsFinite(best.MedianS) && !IsAsFast(degradedS, best.DegradedS)
                ? $" A volume is degraded for {NumberText.Duration(best.DegradedS)} instead of up to {NumberText.Duration(degradedS)}."
            : "";
        var never = best.NeverWholeShare == 0 ? ""
            : $" In {NumberText.Percent(best.NeverWholeShare)} of the scenarios, some volume does not recover before the horizon.";
        var blocked = best.BlockedS == 0 ? ""
            : $" On average, a volume's writes are held back for {NumberText.Duration(best.BlockedS)}.";
        return Verdict(study, group) + cost + never + blocked + ReservesMore([best]);
    }

    /// <summary>A sentence for each version that keeps more WAL than the others, so that the comparison is fair.</summary>
    public static string ReservesMore(IEnumerable<ServerResult> results) => string.Concat(
        from result in results
        where result.Version.Retention == RetentionRule.ReservationsFromBreak
        select $" {result.Version.Label} reserves WAL beyond the retention while the server is down.");

    /// <summary>What a user should know before reading the results.</summary>
    public static IEnumerable<string> Notes(SweepConfig config)
    {
        var (server, draw) = (config.Server!, ServerScenario.SourceOf(config));
        var drawn = Enumerable.Range(0, (int)Math.Min(20, config.Count)).Select(number => draw(number).Volumes).ToList();
        var bytes = drawn.Average(volumes => volumes.Sum(own => own.VolumeBytes));
        var writesPerS = drawn.Average(volumes => volumes.Sum(own => own.WriteRatePerS * own.EntryBytes));
        if (server.List is var (path, note))
        {
            yield return $"{Path.GetFileName(path)}: {NumberText.Counted(server.Volumes.Count, "volume")}, {NumberText.Bytes(bytes)} and "
                + $"{NumberText.Bytes(writesPerS)}/s in all. {note}";
        }

        if (writesPerS > server.BandwidthsBytesPerS[0] / 2)
        {
            yield return $"warning: clients write {NumberText.Bytes(writesPerS)}/s in all, and the link carries "
                + $"{NumberText.Bytes(server.BandwidthsBytesPerS[0])}/s. Set the bandwidth to what remains after live writes.";
        }
    }

    public static string Origin(ServerStudy study) =>
        $"{study.Config.Title}: {NumberText.Counted(study.VolumeCount, "volume")}, {NumberText.Counted(study.Config.Count, "scenario")}";

    public static string Volumes(double mean) => mean.ToString("0.0", CultureInfo.InvariantCulture);

    private static bool IsAsFast(double timeS, double otherS) => timeS <= ServerStudy.EquallyFast * otherS;

    private static ReportCell AtOnce(Schedule schedule) =>
        new(double.IsInfinity(schedule.AtOnce) ? "all" : schedule.AtOnceText, schedule.AtOnceText);

    private static bool HasLinks(ServerStudy study) => study.Config.Server!.BandwidthsBytesPerS.Count > 1;

    private static string Link(ServerResult result) => Units.Format(result.BandwidthBytesPerS, UnitKind.ByteRate);
}
