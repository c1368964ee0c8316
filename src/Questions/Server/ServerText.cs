using WalSweep.Analysis.Pages;
using WalSweep.Questions.Nodes;

namespace WalSweep.Questions.Server;

/// <summary>The answer of <c>walsweep server</c>: its table, and which schedule to take.</summary>
internal static class ServerText
{
    /// <summary>A longer list of versions would not fit into the slide's title.</summary>
    private const int _longestNames = 24;

    public static ReportTable Table(ServerStudy study)
    {
        string? IfAny(Func<ServerResult, bool> holds, string heading) => study.Results.Any(holds) ? heading : null;
        var columns = new TableColumns<ServerResult>
        {
            { new ReportColumn("protocol", "version", IsNumber: false), result => TableCells.Version(result.Version) },
            {
                "bandwidth_bytes_per_s", HasLinks(study) ? "link" : null,
                result => TableCells.Number(result.Choice.BandwidthBytesPerS, Link(result.Choice))
            },
        };
        if (study.Results.Any(result => result.Choice.Condition.Length > 0))
        {
            columns.Add(new ReportColumn("values", "with", IsNumber: false), result => ReportCell.Of(result.Choice.Condition));
        }

        columns.Add(new ReportColumn("order", "order", IsNumber: false), result => ReportCell.Of(Spelling.Of(result.Choice.Order)));
        columns.Add("at_once", "at once", result => Limit(result.Choice.Schedule.AtOnce));
        if (study.Results.Any(result => double.IsFinite(result.Choice.Schedule.CopiesAtOnce)))
        {
            columns.Add("copies_at_once", "copies at once", result => Limit(result.Choice.Schedule.CopiesAtOnce));
        }

        void Add(string name, string? heading, Func<NodeResult, ReportCell> of) => columns.Add(name, heading, result => of(result.Nodes));
        Add("whole_median_s", "whole, median", nodes => TableCells.TimeOrNever(nodes.MedianS));
        Add("whole_median_s_low", null, nodes => TableCells.TimeOrNever(nodes.MedianIntervalS.Low));
        Add("whole_median_s_high", null, nodes => TableCells.TimeOrNever(nodes.MedianIntervalS.High));
        Add("whole_p99_s", "whole, 99 %", nodes => TableCells.TimeOrNever(nodes.P99S.Value));
        Add("never_whole", IfAny(one => one.Nodes.NeverWholeShare > 0, "never whole"), nodes => TableCells.Percent(nodes.NeverWholeShare));
        Add("degraded_mean_s", "degraded, mean", nodes => TableCells.Time(nodes.DegradedS));
        Add("copied_mean", "copied", nodes => MeanVolumes(nodes.Copied));
        Add("copied_for_waiting_mean", "only for waiting", nodes => MeanVolumes(nodes.CopiedForWaiting));
        Add("blocked_mean_s", IfAny(one => one.Nodes.BlockedS > 0, "writes held back, mean"), nodes => TableCells.Time(nodes.BlockedS));
        return columns.Of("server", study.Config.Title, study.Results, result => result.Version.Name);
    }

    /// <summary>The version, the link if there are several, and any compared values.</summary>
    public static string NameOf(ServerStudy study, ServerResult result)
    {
        var link = HasLinks(study) ? $" at {Link(result.Choice)}" : "";
        return $"{result.Version.Label}{link}{(result.Choice.Condition.Length > 0 ? $" with {result.Choice.Condition}" : "")}";
    }

    /// <summary>What follows a version's name to tell a choice from the others, while one key is searched.</summary>
    public static string NameOf(ServerSetup setup, ServerChoice choice, List<ServerChoice> all, ParameterDefinition searched)
    {
        bool IsOtherLimit(Change value) => !value.Sets(searched) && !value.Sets(NodeParameters.Bandwidth);
        string ScheduleOf(ServerChoice one) => searched == NodeParameters.AtOnce || searched == NodeParameters.CopiesAtOnce
            ? $"{Spelling.Of(one.Order)}, {Change.Describe(one.Values.Where(IsOtherLimit))}"
            : ServerStudy.NameOf(setup, one);
        var link = all.DistinctBy(Link).Count() > 1 ? $" at {Link(choice)}" : "";
        return link + (all.DistinctBy(ScheduleOf).Count() > 1 ? $" ({ScheduleOf(choice)})" : "");
    }

    /// <summary>The recommended schedule, and its time until the server is whole.</summary>
    public static string Verdict(ServerStudy study, List<ServerResult> group)
    {
        var best = ServerStudy.BestOf(group);
        var (name, time) = (NameOf(study, best), NumberText.DurationOrNever(best.MedianS));
        return double.IsInfinity(best.MedianS) ? $"{name}: in most scenarios the server is never whole."
            : group.TrueForAll(one => one.Name == best.Name) ? $"{name}: the server is whole after {time}."
            : group.TrueForAll(one => IsAsFast(one.MedianS, best.MedianS) && IsAsFast(one.Nodes.DegradedS, best.Nodes.DegradedS))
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
            var chosen = study.Results.DistinctBy(result => result.Name).Count() > 1 ? "With its best choice, " : "";
            return $"{chosen}{fastest.Version.Label} makes the server whole after {least}. {main.Version.Label} {slower}.";
        }

        var names = DisplayText.Listed(fast.Select(best => best.Version.Label));
        return $"{(names.Length <= _longestNames ? names : $"{fast.Count} versions")} are about equally fast: "
            + $"the server is whole after {(least == most ? least : $"{least} to {most}")}.";
    }

    /// <summary>The verdict, what the worst choice costs, and how often the best one fails.</summary>
    public static string Advice(ServerStudy study, List<ServerResult> group)
    {
        var (best, worst, degradedS) = (ServerStudy.BestOf(group), ServerStudy.WorstOf(group), group.Max(one => one.Nodes.DegradedS));
        var cost = !IsAsFast(worst.MedianS, best.MedianS)
                ? double.IsInfinity(worst.MedianS) ? " With the worst choice, it usually never becomes whole."
                    : $" The worst choice takes {NumberText.Duration(worst.MedianS)}."
            : double.IsFinite(best.MedianS) && !IsAsFast(degradedS, best.Nodes.DegradedS)
                ? $" A volume is degraded for {NumberText.Duration(best.Nodes.DegradedS)} "
                    + $"instead of up to {NumberText.Duration(degradedS)}."
            : "";
        var never = best.Nodes.NeverWholeShare == 0 ? ""
            : $" In {NumberText.Percent(best.Nodes.NeverWholeShare)} of the scenarios, some volume does not recover before the horizon.";
        var blocked = best.Nodes.BlockedS == 0 ? ""
            : $" On average, a volume's writes are held back for {NumberText.Duration(best.Nodes.BlockedS)}.";
        var link = best.Nodes.OnLink is { } note ? $" {note}" : "";
        return Verdict(study, group) + cost + never + blocked + ReservesMore([best]) + link;
    }

    /// <summary>A sentence for each version that keeps more WAL than the others, so that the comparison is fair.</summary>
    public static string ReservesMore(IEnumerable<ServerResult> results) => string.Concat(
        from result in results
        where result.Version.Retention == RetentionRule.ReservationsFromBreak
        select $" {result.Version.Label} reserves WAL beyond the retention while the server is down.");

    /// <summary>How a list of volumes was read. Empty if they are drawn.</summary>
    public static IEnumerable<string> Notes(ServerSetup setup)
    {
        const int Scenarios = 20;
        if (setup.Config.Server!.List is var (path, note))
        {
            var source = new NodeSource(setup.ClassesWith([]), ProtocolVersion.V2);
            var drawn = Enumerable.Range(0, (int)Math.Min(Scenarios, setup.Config.Count)).Select(number => source.Draw(number))
                .Select(node => (Bytes: node.Volumes.Sum(own => own.Parameters.VolumeBytes), node.WritesBytesPerS)).ToList();
            var (bytes, writes) = (drawn.Average(node => node.Bytes), drawn.Average(node => node.WritesBytesPerS));
            yield return $"{Path.GetFileName(path)}: {NumberText.Counted(setup.VolumeCount, "volume")}, {NumberText.Bytes(bytes)} and "
                + $"{NumberText.Bytes(writes)}/s in all. {note}";
        }
    }

    public static string Origin(ServerStudy study) =>
        $"{study.Config.Title}: {NumberText.Counted(study.VolumeCount, "volume")}, {NumberText.Counted(study.Config.Count, "scenario")}";

    public static string Volumes(double mean) => mean.ToString("0.0", CultureInfo.InvariantCulture);

    private static bool IsAsFast(double timeS, double otherS) => timeS <= ServerStudy.EquallyFast * otherS;

    private static ReportCell MeanVolumes(double mean) => TableCells.Number(mean, Volumes(mean));

    private static ReportCell Limit(double volumes) =>
        double.IsInfinity(volumes) ? new("all", Units.None) : ReportCell.Of(volumes.ToString(CultureInfo.InvariantCulture));

    private static bool HasLinks(ServerStudy study) => study.Results.DistinctBy(result => result.Choice.BandwidthBytesPerS).Count() > 1;

    private static string Link(ServerChoice choice) => Units.Format(choice.BandwidthBytesPerS, UnitKind.ByteRate);
}
