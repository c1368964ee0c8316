using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;
using WalSweep.Questions.Goals;
using WalSweep.Questions.Nodes;

namespace WalSweep.Questions.Fleet;

/// <summary>A fleet's tables for people. Each has a row for each year, and below some years a row for each class.</summary>
internal static class FleetTables
{
    public const string Footnote = "* a year, for each volume. A recovery starts when the outage ends.";

    public const string WalHeading = "node's WAL", StrandedHeading = "never recover";

    private const string _mark = "\u00a0!";

    private const int _mostIncidents = 5;

    /// <summary>Whether replicas that never recover get a column.</summary>
    public static bool HasStranded(FleetStudy study) => study.Years.Exists(year => year.Strands);

    public static string Stranded(FleetYear year) => FleetText.CountOfHarm(year.Yearly(Measure.NotRecovered));

    /// <summary>In a year, for each volume.</summary>
    public static string TimeWithoutWrites(FleetYear year) =>
        year.Sum(Measure.Stuck) > 0 ? "stuck" : ForEachVolume(year, Measure.MeanStall);

    /// <summary>The incidents, each with a heading. If there are too many, those with the fewest rebuilds share the last.</summary>
    public static List<(string Heading, Func<FleetYear, Measured> Rebuilds)> IncidentsOf(FleetStudy study)
    {
        var rebuilds = study.Years.SelectMany(year => year.ByIncident)
            .ToLookup(one => one.Parts[0].Experiment.Incident.Name, one => one.Rebuilds.Value);
        var names = rebuilds.Select(same => same.Key).ToList();
        var kept = names.Count <= _mostIncidents ? names.Count : _mostIncidents - 1;
        var largest = names.OrderByDescending(name => rebuilds[name].Max()).Take(kept).ToHashSet();
        string HeadingOf(string name) => largest.Contains(name) ? name : $"{names.Count - kept} others";
        Measured After(string heading, FleetYear year) =>
            new FleetYear(year.Parts.FindAll(part => HeadingOf(part.Experiment.Incident.Name) == heading)).Rebuilds;
        var headings = names.OrderBy(name => !largest.Contains(name)).Select(HeadingOf).Distinct();
        return [.. headings.Select(heading => (heading, (Func<FleetYear, Measured>)(year => After(heading, year))))];
    }

    public static ReportTable Year(FleetStudy study, bool hasAllClasses = false)
    {
        var columns = Named($"{NumberText.Counted(study.Years[0].Volumes, "volume")}, a year");
        columns.Add("rebuilds", "rebuilds", row => Count(row.Year.Rebuilds));
        if (HasStranded(study))
        {
            columns.Add(Measure.NotRecovered.Key, StrandedHeading, row => ReportCell.Of(Stranded(row.Year)));
        }

        columns.Add("sent", "data sent", row =>
            ReportCell.Of(FleetText.TimeOrBytes(row.Year.Yearly(Measure.MeanSent), NumberText.RoughBytes)));
        columns.Add("recovering", "recovering*", row =>
            ReportCell.Of(ForEachVolume(row.Year, Measure.MeanRecovering) + (RecoversAllYear(row.Year) ? _mark : "")));
        columns.Add("no_writes", "no writes*", row => ReportCell.Of(TimeWithoutWrites(row.Year)));
        columns.Add("p99", Measure.RecoveryP99.Heading, row => ReportCell.Of(TimeOrNever(row.Year.Result[Measure.RecoveryP99])));
        columns.Add("wal", WalHeading, row => ReportCell.Of(NumberText.RoughBytes(row.Year.WalBytes)));
        return Of(hasAllClasses ? "classes" : "year", "A year of the fleet", columns, RowsOf(study, hasAllClasses));
    }

    /// <summary>Each incident, with a row for each year. Without <paramref name="hasAll"/>, only the largest and those that roll.</summary>
    public static ReportTable Incidents(FleetStudy study, bool hasAll = false)
    {
        var largest = IncidentsOf(study).ConvertAll(one => one.Heading);
        var incidents = study.Fleet.Incidents.FindAll(one => hasAll || one.IsRolling || largest.Contains(one.Name));
        List<Row> rows = [];
        foreach (var incident in incidents)
        {
            var years = study.Years.ConvertAll(year => year.After(incident));
            rows.Add(new($"{incident.Name}, {NumberText.Plain(incident.PerYear)} on each node", years[0]) { IsHeading = true });
            rows.AddRange(years.Select(year => new Row($"  {year.Name}", year)));
        }

        var columns = Named("incidents in a year");
        void Add(string name, string heading, Func<FleetYear, string> textOf) =>
            columns.Add(name, heading, row => ReportCell.Of(row.IsHeading ? "" : textOf(row.Year)));
        Add("rebuilds", "rebuilds", year => FleetText.Count(year.Rebuilds));
        Add("whole_mean", "node whole, mean", year => MeanWhole(year.Parts[0].Nodes!));
        Add("whole_p99", "node whole, p99", year => TimeOrNever(year.Parts[0].Nodes!.P99S.Value));
        if (incidents.Exists(one => one.IsRolling))
        {
            Add("rolling", "rolling, all nodes", year => RollingTime(year.Parts[0]));
        }

        return Of("incidents", "Each incident, and when a node is whole again", columns, rows);
    }

    /// <summary>What the mark in the tables means. Empty if no row has one.</summary>
    public static string[] OnMarks(FleetStudy study)
    {
        var hasMark = study.Years.Exists(year => year.Parts.Exists(RollingText.OverrunsYear) || year.ByClass.Any(RecoversAllYear));
        return hasMark ? ["! A year has no room for so many of these, one after the other. They are counted all the same."] : [];
    }

    public static ReportTable RebuildsOfClasses(FleetStudy study)
    {
        var columns = Named("rebuilds after");
        foreach (var (heading, rebuilds) in IncidentsOf(study))
        {
            columns.Add(heading, heading, row => Count(rebuilds(row.Year)));
        }

        return Of("rebuilds", "Rebuilds a year, by incident", columns, RowsOf(study, hasAllClasses: true));
    }

    /// <summary>For each version, its WAL with the values of all classes. Below it, each class's answer.</summary>
    public static ReportTable Goals(FleetStudy study)
    {
        if (study.GoalsOfAll.Count > 0)
        {
            return NodeGoal.TableOf(study.GoalsOfAll);
        }

        List<Row> rows = [];
        foreach (var year in study.Years)
        {
            rows.Add(new(year.Name, year));
            foreach (var (ofClass, goal) in year.ByClass.Zip(study.GoalsOf(year)))
            {
                // The year has the values of only one of a class's rows.
                string LabelOf(GoalRow row) => row == goal.Own ? $"  {goal.Class.Name}" : $"    {row.Condition}";
                rows.AddRange(goal.Rows.Select(row => new Row(LabelOf(row), ofClass) { Goal = row, IsInYear = row == goal.Used }));
            }
        }

        var question = study.Question!;
        var columns = Named("version and class");
        columns.Add(new ReportColumn("value", question.Setting.Key, IsNumber: false), row => ReportCell.Of(row.Goal?.Answer ?? ""));
        foreach (var measure in GoalRow.MeasuresOf([.. study.Goals.SelectMany(goal => goal.Rows)]))
        {
            columns.Add(measure.Key, $"{measure.Heading} there", row => ReportCell.Of(row.Goal?.TextOf(measure) ?? ""));
        }

        if (!question.IsAboutFact)
        {
            columns.Add("wal", WalHeading, row => ReportCell.Of(row.IsInYear ? NumberText.RoughBytes(row.Year.WalBytes) : ""));
        }

        return Of("goal", "The values that meet the goal", columns, rows);
    }

    private static string ForEachVolume(FleetYear year, Measure time) =>
        FleetText.TimeOrBytes(year.Yearly(time), timeS => NumberText.RoughDuration(timeS / year.Volumes));

    private static string TimeOrNever(double timeS) => double.IsFinite(timeS) ? NumberText.RoughDuration(timeS) : NumberText.Never;

    private static ReportCell Count(Measured count) => ReportCell.Of(FleetText.Count(count));

    private static bool RecoversAllYear(FleetYear year) => year.Sum(Measure.MeanRecovering) / year.Volumes > Units.Year;

    private static string MeanWhole(NodeResult nodes) => nodes.NeverWholeShare is > 0 and < 1
        ? $"{NumberText.Never} in {NumberText.RarePercent(nodes.NeverWholeShare)}"
        : FleetText.TimeOrNever(nodes.MeanS);

    private static string RollingTime(FleetPart part) =>
        part.RollingNodes == 0 ? "" : FleetText.TimeOrNever(RollingText.TimeS(part)) + (RollingText.OverrunsYear(part) ? _mark : "");

    private static TableColumns<Row> Named(string heading) => new()
    {
        { new ReportColumn("name", heading, IsNumber: false), row => ReportCell.Of(row.Label) with { Lines = [row.Label] } },
    };

    private static ReportTable Of(string name, string caption, TableColumns<Row> columns, IEnumerable<Row> rows) =>
        columns.Of(name, caption, rows, row => row.IsHeading ? null : row.Year.Version.Name) with { IsOfPageOnly = true };

    private static IEnumerable<Row> RowsOf(FleetStudy study, bool hasAllClasses)
    {
        foreach (var year in study.Years)
        {
            yield return new(year.Name, year);
            var hasClasses = study.Fleet.Classes.Count > 1 && (hasAllClasses || year.Version.Equals(study.Main));
            foreach (var ofClass in hasClasses ? year.ByClass : [])
            {
                yield return new($"  {ofClass.Parts[0].Experiment.Class.Name}", ofClass);
            }
        }
    }

    private sealed record Row(string Label, FleetYear Year)
    {
        public GoalRow? Goal { get; init; }

        public bool IsInYear { get; init; } = true;

        /// <summary>Whether it only names the rows below it.</summary>
        public bool IsHeading { get; init; }
    }
}
