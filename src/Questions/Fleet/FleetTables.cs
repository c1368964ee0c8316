using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;
using WalSweep.Questions.Goals;

namespace WalSweep.Questions.Fleet;

/// <summary>A fleet's tables for people. Each has a row for each year, and below some years a row for each class.</summary>
internal static class FleetTables
{
    public const string Footnote =
        "* a year, for each volume. A recovery starts when the outage ends. WAL is the peak of one node, times the volumes.";

    private const int _mostIncidents = 5;

    /// <summary>The harms that get a column only if they happen, each with its heading.</summary>
    public static List<(Measure Measure, string Heading)> RareHarmsIn(FleetStudy study)
    {
        (Measure Measure, string Heading)[] all = [(Measure.NotRecovered, "never recover"), (Measure.Lost, "lose writes")];
        return [.. all.Where(harm => study.Years.Exists(year => year.Sum(harm.Measure) > 0))];
    }

    /// <summary>The incidents, each with a heading. If there are too many, those with the fewest rebuilds share the last.</summary>
    public static List<(string Heading, Func<FleetYear, double> Rebuilds)> IncidentsOf(FleetStudy study)
    {
        var rebuilds = study.Years.SelectMany(year => year.By(experiment => experiment.Incident.Name))
            .ToLookup(one => one.Parts[0].Experiment.Incident.Name, one => one.Rebuilds);
        var names = rebuilds.Select(same => same.Key).ToList();
        var kept = names.Count <= _mostIncidents ? names.Count : _mostIncidents - 1;
        var largest = names.OrderByDescending(name => rebuilds[name].Max()).Take(kept).ToHashSet();
        string HeadingOf(string name) => largest.Contains(name) ? name : $"{names.Count - kept} others";
        double After(string heading, FleetYear year) =>
            year.Parts.Where(part => HeadingOf(part.Experiment.Incident.Name) == heading).Sum(part => part.Sum(Measure.MeanRebuilds));
        var headings = names.OrderBy(name => !largest.Contains(name)).Select(HeadingOf).Distinct();
        return [.. headings.Select(heading => (heading, (Func<FleetYear, double>)(year => After(heading, year))))];
    }

    public static ReportTable Year(FleetStudy study, bool hasAllClasses = false)
    {
        static ReportCell Rough(double value, Func<double, string> text) => ReportCell.Of(double.IsNaN(value) ? "–" : text(value));
        static ReportCell ForEachVolume(FleetYear year, Measure time) => Rough(year.Sum(time) / year.Volumes, NumberText.RoughDuration);
        static string TimeOrNever(double timeS) => double.IsFinite(timeS) ? NumberText.RoughDuration(timeS) : NumberText.Never;

        var columns = Named($"{NumberText.Counted(study.Years[0].Volumes, "volume")}, a year");
        columns.Add("rebuilds", "rebuilds", row => Count(row.Year.Rebuilds));
        foreach (var (harm, heading) in RareHarmsIn(study))
        {
            columns.Add(harm.Key, heading, row => Count(row.Year.Sum(harm)));
        }

        columns.Add("sent", "data sent", row => Rough(row.Year.Sum(Measure.MeanSent), NumberText.RoughBytes));
        columns.Add("recovering", "recovering*", row => ForEachVolume(row.Year, Measure.MeanRecovery));
        columns.Add("no_writes", "no writes*", row =>
            row.Year.Sum(Measure.Stuck) > 0 ? ReportCell.Of("stuck") : ForEachVolume(row.Year, Measure.MeanStall));
        columns.Add("p99", Measure.RecoveryP99.Heading, row => Rough(row.Year.Result[Measure.RecoveryP99], TimeOrNever));
        columns.Add("wal", "WAL", row => Rough(row.Year.WalBytes, NumberText.RoughBytes));
        return Of(hasAllClasses ? "classes" : "year", "A year of the fleet", columns, RowsOf(study, hasAllClasses));
    }

    public static ReportTable Incidents(FleetStudy study, bool hasAllClasses = false)
    {
        var columns = Named("rebuilds after");
        foreach (var (heading, rebuilds) in IncidentsOf(study))
        {
            columns.Add(heading, heading, row => Count(rebuilds(row.Year)));
        }

        return Of("incidents", "Rebuilds a year, by incident", columns, RowsOf(study, hasAllClasses));
    }

    /// <summary>For each version, its WAL with the values of all classes. Below it, each class's answer.</summary>
    public static ReportTable Goals(FleetStudy study)
    {
        List<Row> rows = [];
        foreach (var year in study.Years)
        {
            rows.Add(new(year.Name, year));
            foreach (var (ofClass, goal) in year.ByClass.Zip(study.Goals.Where(goal => goal.Version.Equals(year.Version))))
            {
                // The year has the values of only one of a class's rows.
                var used = goal.WithDevice ?? goal.Own;
                string LabelOf(GoalRow row) => row == goal.Own ? $"  {goal.Class.Name}" : $"    {row.Condition}";
                rows.AddRange(goal.Rows.Select(row => new Row(LabelOf(row), ofClass) { Goal = row, IsInYear = row == used }));
            }
        }

        var question = study.Goals[0].Own.Search.Trials.Question;
        var columns = Named("version and class");
        columns.Add(new ReportColumn("value", question.Setting.Key, IsNumber: false), row => ReportCell.Of(row.Goal?.Answer ?? ""));
        foreach (var measure in GoalRow.MeasuresOf([.. study.Goals.SelectMany(goal => goal.Rows)]))
        {
            columns.Add(measure.Key, $"{measure.Heading} there", row => ReportCell.Of(row.Goal?.TextOf(measure) ?? ""));
        }

        columns.Add("wal", "WAL", row => ReportCell.Of(row.IsInYear ? NumberText.RoughBytes(row.Year.WalBytes) : ""));
        return Of("goal", "The values that meet the goal", columns, rows);
    }

    private static ReportCell Count(double count) => ReportCell.Of(FleetText.Count(count));

    private static TableColumns<Row> Named(string heading) => new()
    {
        { new ReportColumn("name", heading, IsNumber: false), row => ReportCell.Of(row.Label) with { Lines = [row.Label] } },
    };

    private static ReportTable Of(string name, string caption, TableColumns<Row> columns, IEnumerable<Row> rows) =>
        columns.Of(name, caption, rows, row => row.Year.Version.Name) with { IsOfPageOnly = true };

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
    }
}
