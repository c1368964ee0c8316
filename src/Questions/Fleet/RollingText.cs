using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Questions.Fleet;

/// <summary>How long a fleet's rolling incident takes, in sentences and as a slide.</summary>
/// <param name="study">The fleet's years.</param>
/// <param name="incident">One that rolls.</param>
internal sealed class RollingText(FleetStudy study, Incident incident)
{
    public const string SlideName = "rolling";

    private const string _onMoreRetention = "More retention means 7/8 of each WAL device.";

    /// <summary>Times that differ by less than this factor are about the same.</summary>
    private const double _similar = 1.1;

    /// <summary>The text of the rolling incident that is most frequent; null if the fleet has none.</summary>
    public static RollingText? Of(FleetStudy study) =>
        study.Fleet.Incidents.Where(one => one.IsRolling).MaxBy(one => one.PerYear) is { } incident ? new(study, incident) : null;

    /// <summary>The time of a rolling incident on all nodes, from any of its parts.</summary>
    public static Measured TimeS(FleetPart part) => part.Nodes!.RollingS(part.RollingNodes);

    /// <summary>Whether a year is too short for as many of these as the config has.</summary>
    public static bool OverrunsYear(FleetPart part) =>
        part.RollingNodes > 0 && TimeS(part).Value * part.Experiment.Incident.PerYear is > Units.Year and < double.PositiveInfinity;

    /// <summary>The time under each version. An older one that is as fast as the main one follows in <see cref="Details"/>.</summary>
    public string Headline
    {
        get
        {
            var years = FleetText.Featured(study).Except(AsFastAsMain).ToList();
            var isCompared = Main.Condition.Length > 0 && !study.HasGoal;
            string Under(FleetYear year) => isCompared ? $"with {year.Condition}" : $"under {year.Name}";
            var (ending, endless) = (years.FindAll(Ends), years.FindAll(year => !Ends(year)));
            var takes = $"takes {FleetText.Joined(ending.ConvertAll(year => $"{Time(year)} {Under(year)}"))}";
            var never = $"never ends {DisplayText.Listed(endless.Select(Under))}";
            var times = ending.Count == 0 ? never : endless.Count == 0 ? takes : $"{never}. It {takes}";
            var more = Roomy is { } roomy ? $" With more retention, V2 needs {Time(roomy)}." : "";
            var start = isCompared ? $"Under {study.Main.Label}, a" : "A";
            return $"{start} rolling {incident.Name} {times}.{more}";
        }
    }

    /// <summary>What makes the headline's comparison fair, a sentence each.</summary>
    public IEnumerable<string> Details
    {
        get
        {
            foreach (var sentence in OnEquals)
            {
                yield return sentence;
            }

            if (Roomy is { } roomy)
            {
                yield return $"{_onMoreRetention} A node then needs {Wal(roomy)} of WAL, instead of {Wal(Main)}.";
            }

            // Of the versions that the headline leaves out, the reader needs our own design and the fastest.
            var leftOut = study.Years.Except(FleetText.Featured(study));
            var others = leftOut.Where(year => year.Condition.Length == 0 && Ends(year) && year != Roomy).ToList();
            var fastest = others.Where(year => IsFaster(year, Roomy ?? Main)).MinBy(TimeOf);
            foreach (var year in others.Where(year => year == fastest || year.Version == ProtocolVersion.V2Recommended))
            {
                yield return $"{year.Name} needs {Time(year)}, with {Wal(year)} of WAL on a node.";
            }
        }
    }

    private IEnumerable<string> OnEquals
    {
        get
        {
            var names = AsFastAsMain.ConvertAll(year => year.Name);
            return names.Count == 0 ? [] : [$"{FleetText.Few(names)} {(names.Count == 1 ? "is" : "are")} as fast as {Main.Name}."];
        }
    }

    /// <summary>The year of V2 with more retention, if that is clearly faster.</summary>
    private FleetYear? Roomy => study.Years.Find(year => year.Version.Equals(FleetStudy.MoreRetention) && IsFaster(year, Main));

    private FleetYear Main => study.Years.Find(year => year.Version.Equals(study.Main))!;

    private List<FleetYear> AsFastAsMain => study.HasGoal || Main.Condition.Length > 0 ? [] : FleetText.Featured(study)
        .FindAll(year => year != Main && Ends(year) && !IsFaster(year, Main) && !IsFaster(Main, year));

    /// <summary>The bars have one scale. The WAL stands beside them, because that is what a shorter time costs.</summary>
    public DeckSlide Slide(List<FleetYear> years)
    {
        var longestS = years.Select(TimeOf).Where(double.IsFinite).Append(1).Max();
        BarRow RowOf(FleetYear year)
        {
            var rebuilds = year.After(incident).Rebuilds;
            Measured each = new(rebuilds.Value / incident.PerYear, new(0, rebuilds.Interval.High / incident.PerYear));
            var bar = Ends(year) ? CellLine.Bar(TimeOf(year) / longestS, Theme.Plain) : CellLine.Bar(1, Theme.Worse);
            return new(
            [
                [new(year.Name, TextStyle.Strong)],
                [new(Time(year), TextStyle.Strong), bar],
                [new(FleetText.TimeOrNever(PartOf(year).Nodes!.MeanS), TextStyle.Detail)],
                [new(FleetText.Count(each), TextStyle.Detail)],
                [new(Wal(year), TextStyle.Detail)],
            ]);
        }

        List<string> headings = ["", "all nodes", "node whole", "volumes rebuilt", FleetTables.WalHeading];
        List<string> line = ["It takes one node at a time, and waits until that is whole.", .. OnEquals];
        if (Roomy is not null)
        {
            line.Add(_onMoreRetention);
        }

        if (years.FindAll(year => OverrunsYear(PartOf(year))).ConvertAll(year => year.Name) is [_, ..] slow)
        {
            line.Add($"Under {FleetText.Few(slow)}, a year has no room for {NumberText.Plain(incident.PerYear)} of them.");
        }

        return new(SlideName, Headline, new BarTable(headings, years.ConvertAll(RowOf)), string.Join(' ', line));
    }

    private static string Wal(FleetYear year) => NumberText.RoughBytes(year.WalBytes);

    private FleetPart PartOf(FleetYear year) => year.After(incident).Parts[0];

    private double TimeOf(FleetYear year) => TimeS(PartOf(year)).Value;

    private string Time(FleetYear year) => FleetText.TimeOrNever(TimeS(PartOf(year)));

    private bool Ends(FleetYear year) => double.IsFinite(TimeOf(year));

    private bool IsFaster(FleetYear year, FleetYear other) => _similar * TimeOf(year) < TimeOf(other);
}
