using WalSweep.Analysis.Measures;
using WalSweep.Questions.Goals;

namespace WalSweep.Questions.Fleet;

/// <summary>A fleet's year in sentences.</summary>
internal static class FleetText
{
    private const int _mostInSentence = 4;
    private const string _stranded = "A replica never recovers";

    /// <summary>A number of events in a year, with two digits.</summary>
    public static string Count(double count) => count switch
    {
        0 => "none",
        >= 10 => NumberText.Count((long)NumberText.TwoDigits(count)),
        _ => NumberText.TwoDigits(count).ToString("0.###############", CultureInfo.InvariantCulture),
    };

    /// <summary>The rebuilds of each version, or of the main version with each value. Worse harms follow, so that none hides.</summary>
    public static string Headline(FleetStudy study)
    {
        var years = Featured(study);
        var isCompared = years[0].Condition.Length > 0;
        string Later(FleetYear year) =>
            isCompared ? $"{Count(year.Rebuilds)} with {year.Condition}" : $"{year.Name}\u00a0{Count(year.Rebuilds)}";
        var volumes = Count(years[0].Rebuilds) switch { "none" => "no volumes", "1" => "1 volume", var many => $"{many} volumes" };
        var first = $"{years[0].Version.Label} would rebuild {volumes} a year{(isCompared ? $" with {years[0].Condition}" : "")}";
        List<string> clauses = [first, .. years.Skip(1).Select(Later)];
        var rebuilds = clauses.Count == 1 ? first : $"{string.Join(", ", clauses[..^1])}, and {clauses[^1]}";
        var lost = Harm("Writes are lost", years, year => year.Sum(Measure.Lost));
        return string.Join(' ', [$"{rebuilds}.", .. lost, .. Harm(_stranded, years, year => year.Sum(Measure.NotRecovered))]);
    }

    /// <summary>Where most of the rebuilds come from, what a shared link would cost, and what the year does not cover.</summary>
    public static List<string> Opening(FleetStudy study)
    {
        var years = Featured(study);
        var year = years.Find(one => one.Version == ProtocolVersion.V15) ?? years[0];
        return
        [
            .. CostOfFewest(years),
            .. study.AsConfigured is { } before ? [BeforeGoal(before)] : Array.Empty<string>(),
            .. Cause(year, Measure.MeanRebuilds, "the rebuilds follow", namesClass: false),
            .. Harm("If writes share the copy's link, a replica never recovers a further", study.Years, one => one.StrandedOnSharedLink),
            .. study.Fleet.LeftOut.Count == 0 ? Array.Empty<string>() : [$"Not included: {Few(study.Fleet.LeftOut)}."],
        ];
    }

    /// <summary>The incident and role that have most of a sum. Empty if there is only one, or if the sum is 0 or has no value.</summary>
    public static string[] Cause(FleetYear year, Measure measure, string what, bool namesClass)
    {
        var causes = year.By(one => (namesClass ? one.Class.Name : "", one.Incident.Name, one.Role)).ToList();
        if (causes.Count == 1 || !(year.Sum(measure) is > 0 and < double.PositiveInfinity))
        {
            return [];
        }

        var largest = causes.MaxBy(cause => cause.Sum(measure))!;
        var (volumes, incident, role, _, _) = largest.Parts[0].Experiment;
        var (share, where) = (NumberText.Percent(largest.Sum(measure) / year.Sum(measure)), namesClass ? $" of {volumes.Name}" : "");
        return [$"Under {year.Name}, {share} of {what} \"{incident.Name}\" on {NodeOf(role)}{where}."];
    }

    public static string NodeOf(FleetRole role) => role == FleetRole.Primary ? "the primary" : "a replica";

    public static string GoalTitle(FleetStudy study)
    {
        var goals = study.Goals[0].Own.Search.Trials.Question.Goals;
        var asked = string.Join(", and ", goals.Select(goal => goal.Describe("incident")));
        return $"{(goals.Count == 1 ? "Goal" : "Goals")} for each class: {asked}.";
    }

    /// <summary>Whether the main version meets the goal, and with how much WAL.</summary>
    public static string GoalAnswer(FleetStudy study)
    {
        var own = study.Goals.FindAll(goal => goal.Version.Equals(study.Main));
        var missed = own.Where(goal => !goal.Own.IsMet && goal.WithDevice is null).Select(goal => goal.Class.Name).ToList();
        if (missed.Count > 0)
        {
            return $"No {own[0].Own.Search.Setting.Key} is enough for {Few(missed)} under {study.Main.Label}.";
        }

        var wal = NumberText.RoughBytes(study.Years.Find(year => year.Version.Equals(study.Main))!.WalBytes);
        var cramped = own.Where(goal => goal.WithDevice is not null).Select(goal => goal.Class.Name).ToList();
        return cramped.Count == 0
            ? $"{study.Main.Label} meets it with {wal} of WAL in all."
            : $"{study.Main.Label} needs a larger WAL device for {Few(cramped)}. Then it takes {wal} of WAL in all.";
    }

    /// <summary>A note that only some classes get starts with their names.</summary>
    public static List<string> GoalNotes(FleetStudy study)
    {
        static IEnumerable<string> NotesOf(IEnumerable<ClassGoal> goals)
        {
            var trials = goals.First().Own.Search.Trials;
            var rows = goals.SelectMany(goal => goal.WithDevice is { } row ? [row] : goal.Rows);
            return new GoalAnswer(trials.Sweep, trials.Question, Scenarios: 0, [.. rows]).NotesOnRows;
        }

        var byText = from ofClass in study.Goals.GroupBy(goal => goal.Class.Name)
                     from note in NotesOf(ofClass)
                     group ofClass.Key by note;
        return
        [
            .. byText.Select(same => same.Count() == study.Fleet.Classes.Count ? same.Key : $"{Few([.. same])}: {same.Key}"),
            "The year uses the limit in each row that shows its WAL. If that row has none, the class keeps the config's value.",
        ];
    }

    /// <summary>A long list ends in a number.</summary>
    public static string Few(List<string> names) => DisplayText.Listed(
        names.Count <= _mostInSentence ? names : [.. names[..(_mostInSentence - 1)], $"{names.Count - _mostInSentence + 1} more"]);

    /// <summary>
    /// The years for a sentence: the main version's with each value, or else the versions up to the main one. Of too many, the first and
    /// the last stay.
    /// </summary>
    public static List<FleetYear> Featured(FleetStudy study)
    {
        var ofMain = study.Years.FindAll(year => year.Version.Equals(study.Main));
        var last = Math.Min(Math.Max(1, study.Years.IndexOf(ofMain[0])), study.Years.Count - 1);
        var years = ofMain.Count > 1 ? ofMain : study.Years[..(last + 1)];
        return years.Count <= _mostInSentence ? years : [years[0], years[^1]];
    }

    private static string BeforeGoal(FleetYear year) =>
        $"As configured, {year.Name} would rebuild {Count(year.Rebuilds)}, with {NumberText.RoughBytes(year.WalBytes)} of WAL.";

    /// <summary>A design in which writes wait for every replica has few rebuilds, so the headline alone would favour it.</summary>
    private static string[] CostOfFewest(List<FleetYear> years)
    {
        static double StallS(FleetYear year) => year.Sum(Measure.MeanStall) / year.Volumes;
        var (fewest, steadiest) = (years.MinBy(year => year.Rebuilds)!, years.MinBy(StallS)!);
        var (longS, shortS) = (StallS(fewest), StallS(steadiest));
        return double.IsFinite(longS) && Margins.IsLonger(longS, shortS)
            ? [$"But under {fewest.Name}, a volume has no writes for {NumberText.Duration(longS)} a year, "
                + $"against {NumberText.Duration(shortS)} under {steadiest.Name}."]
            : [];
    }

    private static string[] Harm(string fact, List<FleetYear> years, Func<FleetYear, double> countOf)
    {
        var byCount = years.Where(year => countOf(year) > 0).GroupBy(year => Count(countOf(year)), year => year.Name);
        var clauses = byCount.Select((same, index) => $"{same.Key} times{(index == 0 ? " a year" : "")} under {Few([.. same])}");
        return byCount.Any() ? [$"{fact} {string.Join(", and ", clauses)}."] : [];
    }
}
