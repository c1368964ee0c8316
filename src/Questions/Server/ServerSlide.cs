using WalSweep.Analysis.Charts;
using WalSweep.Slides;

namespace WalSweep.Questions.Server;

/// <summary>Time until all volumes are in sync: a column per version, a bar per schedule.</summary>
internal static class ServerSlide
{
    private const int _mostColumns = 4;
    private const int _mostRows = 5;

    public static byte[] Draw(ServerStudy study)
    {
        var main = study.MainGroup;
        var groups = study.MainLinkGroups;
        var fastest = groups.MinBy(group => ServerStudy.BestOf(group).MedianS);

        // If there are too many versions, the oldest are left out.
        groups = [.. groups.Intersect(groups.OrderBy(group => group[0] == main[0] || group == fastest).TakeLast(_mostColumns))];
        var shown = groups.Select(ServerStudy.BestOf).Append(ServerStudy.WorstOf(main)).Concat(main.OrderBy(result => result.MedianS))
            .Select(result => result.Name).Distinct().Take(_mostRows);
        var names = main.Select(result => result.Name).Intersect(shown).ToList();
        var longestS = groups.SelectMany(group => group).Select(result => result.MedianS).Where(double.IsFinite).Append(1e-3).Max();
        var (lostDisk, reserves) = (ServerAssumptions.LostDisk(study.Config), ServerText.ReservesMore(groups.Select(group => group[0])));
        var origin = lostDisk.Length > 0 ? $"Bars: median time. Green: recommended.{lostDisk}{reserves}"
            : reserves.Length > 0
                ? $"Median time to bring {NumberText.Counted(study.VolumeCount, "volume")} in sync. Green: recommended.{reserves}"
            : $"Median time until every volume is in sync, and how many of {study.VolumeCount} are copied. "
                + "Green: within 5 % of the fastest, and degraded for the shortest time.";
        CellLine[] CellOf(string name, List<ServerResult> group) =>
            LinesOf(group.First(one => one.Name == name), ServerStudy.BestOf(group), longestS);
        var rows = names.ConvertAll(name => new BarRow([[new(name, TextStyle.Detail)], .. groups.Select(group => CellOf(name, group))]));
        var table = new BarTable(["", .. groups.Select(group => ServerText.NameOf(study, group[0]))], rows);
        return Slide.Of(ServerText.Title(study), origin, table).ToPng();
    }

    private static CellLine[] LinesOf(ServerResult result, ServerResult best, double longestS)
    {
        var (fill, style) = result switch
        {
            { MedianS: double.PositiveInfinity } => (Theme.Worse, TextStyle.Detail),
            _ when result.Name == best.Name => (Theme.Better, TextStyle.Strong),
            _ => (Theme.Plain, TextStyle.Detail),
        };
        return
        [
            new($"{NumberText.DurationOrNever(result.MedianS)}, {ServerText.Volumes(result.Nodes.Copied)} copied", style),
            CellLine.Bar(result.MedianS / longestS, fill),
            new($"degraded for {NumberText.Duration(result.Nodes.DegradedS)}", TextStyle.Note),
            new(result.Nodes.BlockedS > 0 ? $"writes held back {NumberText.Duration(result.Nodes.BlockedS)}" : "", TextStyle.Note),
        ];
    }
}
