using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Statistics;
using WalSweep.Questions.Nodes;

namespace WalSweep.Questions.Fleet;

/// <summary>A fleet's year in sentences.</summary>
internal static class FleetText
{
    private const int _mostInSentence = 4;
    private const string _stranded = "A replica fails to recover", _under = "under\u00a0";

    /// <summary>A number of events in a year, with two digits.</summary>
    public static string Count(double count) => count switch
    {
        0 => "none",
        >= 10 => NumberText.Count((long)NumberText.TwoDigits(count)),
        _ => NumberText.TwoDigits(count).ToString("0.###############", CultureInfo.InvariantCulture),
    };

    /// <summary>The same, or a bound if too few cases were found.</summary>
    public static string Count(Measured count) => ValueOrBound(count, Count);

    /// <summary>A harm of which no case was found is "none". A year without a column for it has no bound either.</summary>
    public static string CountOfHarm(Measured count) => count.Value == 0 ? Count(0) : Count(count);

    public static string TimeOrNever(Measured timeS) =>
        double.IsFinite(timeS.Value) ? TimeOrBytes(timeS, NumberText.RoughDuration) : NumberText.Never;

    /// <summary>A dash if it has no value, and a bound if it is not precise.</summary>
    public static string TimeOrBytes(Measured amount, Func<double, string> text) =>
        double.IsNaN(amount.Value) ? "–" : amount.Value == 0 ? text(0) : ValueOrBound(amount, text);

    /// <summary>The answer in a sentence or two. A rolling incident leads it.</summary>
    public static string Headline(FleetStudy study) => RollingText.Of(study)?.Headline ?? OnRebuilds(study);

    /// <summary>The rebuilds of each version, or of the main version with each value. Then the replicas that never recover.</summary>
    public static string OnRebuilds(FleetStudy study)
    {
        var years = Featured(study);
        var isCompared = years[0].Condition.Length > 0 && !study.HasGoal;
        string Later(FleetYear year) =>
            isCompared ? $"{Count(year.Rebuilds)} with {year.Condition}" : $"{year.Name}\u00a0{Count(year.Rebuilds)}";
        var volumes = Count(years[0].Rebuilds) switch { "1" => "1 volume", var many => $"{many} volumes" };
        var first = isCompared
            ? $"{years[0].Version.Label} would rebuild {volumes} a year with {years[0].Condition}"
            : $"{years[0].Name} would rebuild {volumes} a year";
        var stranded = OnHarm(_stranded, years.FindAll(year => year.Strands), year => year.Yearly(Measure.NotRecovered));
        return string.Join(' ', [$"{Joined([first, .. years.Skip(1).Select(Later)])}.", .. stranded]);
    }

    /// <summary>What follows the headline, a sentence or two each.</summary>
    public static List<string> Opening(FleetStudy study) =>
        RollingText.Of(study) is { } rolling ? [.. rolling.Details, OnRebuilds(study), .. BesideRebuilds(study)] : BesideRebuilds(study);

    /// <summary>Clauses with a comma before the last, because each can have an "and" of its own.</summary>
    public static string Joined(List<string> clauses) =>
        clauses.Count <= 1 ? string.Concat(clauses) : $"{string.Join(", ", clauses[..^1])}, and {clauses[^1]}";

    /// <summary>The year whose rebuilds the answer explains: that of V1.5, or else the first.</summary>
    public static FleetYear Explained(FleetStudy study)
    {
        var years = Featured(study);
        return years.Find(one => one.Version == ProtocolVersion.V15) ?? years[0];
    }

    /// <summary>The risks, where most of the rebuilds come from, what a shared link would cost, and what the year leaves out.</summary>
    public static List<string> BesideRebuilds(FleetStudy study)
    {
        var years = Featured(study);
        static Measured Stranded(FleetYear year) => new(year.StrandedOnSharedLink, Interval.At(year.StrandedOnSharedLink));
        return
        [
            .. RiskText.Of(study) is { } risks ? [risks.OnLosses, .. risks.OnCost] : Array.Empty<string>(),
            .. CostOfFewest(years),
            .. study.AsConfigured is { } before ? [BeforeGoal(before)] : Array.Empty<string>(),
            .. CauseOfRebuilds(Explained(study)),
            .. OnHarm("If writes share the copy's link, a replica fails to recover a further", study.Years, Stranded),
            .. study.Fleet.LeftOut.Count == 0 ? Array.Empty<string>() : [$"Not included: {Few(study.Fleet.LeftOut)}."],
        ];
    }

    public static string[] CauseOfRebuilds(FleetYear year) => Cause(year, Measure.MeanRebuilds, "the rebuilds follow", namesClass: false);

    /// <summary>The incident and role that have most of a sum. Null if there is only one, or if the sum is 0 or has no value.</summary>
    public static FleetYear? LargestCause(FleetYear year, Measure measure, bool namesClass)
    {
        var causes = year.By(one => (namesClass ? one.Class.Name : "", one.Incident.Name, one.Role)).ToList();
        return causes.Count > 1 && year.Sum(measure) is > 0 and < double.PositiveInfinity ? causes.MaxBy(one => one.Sum(measure)) : null;
    }

    /// <summary>A sentence on the <see cref="LargestCause"/>, if there is one.</summary>
    public static string[] Cause(FleetYear year, Measure measure, string what, bool namesClass)
    {
        if (LargestCause(year, measure, namesClass) is not { } largest)
        {
            return [];
        }

        var experiment = largest.Parts[0].Experiment;
        var share = NumberText.Percent(largest.Sum(measure) / year.Sum(measure));
        var where = namesClass ? $" of {experiment.Class.Name}" : "";
        return [$"Under {year.Name}, {share} of {what} \"{experiment.Incident.Name}\" on {experiment.Node}{where}."];
    }

    public static string GoalTitle(FleetStudy study) => study.Question!.IsOfAllClasses
        ? study.Question.Statement(whose: " for the fleet", noun: "incident", study.GoalsOfAll[0].Row)
        : study.Question.Statement(whose: " for each class", noun: "incident", study.Goals[0].Own);

    /// <summary>Whether the main version meets the goal, and with how much WAL.</summary>
    public static string GoalAnswer(FleetStudy study)
    {
        if (study.GoalsOfAll.Find(goal => goal.Row.Version.Equals(study.Main)) is { } ofAll)
        {
            var isOfClasses = ofAll.Row.Edge.Length > 0 && study.Question!.Setting.Section == ParameterSection.Parameters;
            return isOfClasses && study.Fleet.Classes.Count > 1 ? $"{ofAll.Sentence} Every class then has that value." : ofAll.Sentence;
        }

        var own = study.Goals.FindAll(goal => goal.Version.Equals(study.Main));
        var missed = own.Where(goal => !goal.IsMet).Select(goal => goal.Class.Name).ToList();
        if (missed.Count > 0)
        {
            return $"No {own[0].Own.Search.Setting.Key} is enough for {Few(missed)} under {study.Main.Label}.";
        }

        if (study.Question!.IsAboutFact)
        {
            return $"Each limit of {study.Question.Setting.Key} holds while the other classes stay as they are.";
        }

        var year = study.Years.Find(one => one.Version.Equals(study.Main))!;
        if (study.MissedTogether(year) is [_, ..] crowded)
        {
            return $"Under {study.Main.Label}, the goal is missed for {Few(crowded)} once all classes have their values.";
        }

        var wal = NumberText.RoughBytes(year.WalBytes);
        var cramped = own.Where(goal => goal.WithDevice is not null).Select(goal => goal.Class.Name).ToList();
        return cramped.Count == 0
            ? $"{study.Main.Label} meets it with {wal} of WAL on a node."
            : $"{study.Main.Label} needs a larger WAL device for {Few(cramped)}. Then it takes {wal} of WAL on a node.";
    }

    /// <summary>A note that only some classes get starts with their names.</summary>
    public static List<string> GoalNotes(FleetStudy study)
    {
        const string OnBounds =
            "Where too few chains lose writes, the table has a bound in place of the rate. A larger --count lowers it.";
        string[] onBounds = study.Question!.LimitsYearlyLosses ? [OnBounds] : [];
        string[] onYear = study.Question switch
        {
            { IsAboutLoad: true } => ["The year below has the config's own values."],
            { IsOfAllClasses: true } => [],
            _ => ["The year below has the values of the rows that show a WAL. A class without a value keeps the config's."],
        };
        string[] last = [.. onBounds, .. study.Question.OnOpenEnds(study.Years[0].Parts.Select(part => part.Specs)), .. onYear];
        if (study.GoalsOfAll.Count > 0)
        {
            const string OnWorst = $"A node's time is that of the worst kind of incident. To choose, use {FleetSpec.OnlyOption}.";
            var notes = NodeGoal.NotesOn(study.GoalsOfAll.Select(goal => goal.Row));
            var takesWorst = study.Question!.Goals.Exists(goal => goal.IsOfNode) && study.Fleet.Incidents.Count > 1;
            return [.. notes, .. takesWorst ? [OnWorst] : Array.Empty<string>(), .. last];
        }

        static List<string> NotesOf(IEnumerable<ClassGoal> goals) =>
            NodeGoal.NotesOn(goals.SelectMany(goal => goal.WithDevice is { } row ? [row] : goal.Rows));

        var byText = from ofClass in study.Goals.GroupBy(goal => goal.Class.Name)
                     from note in NotesOf(ofClass)
                     group ofClass.Key by note;
        return
        [
            .. byText.Select(same => same.Count() == study.Fleet.Classes.Count ? same.Key : $"{Few([.. same])}: {same.Key}"),
            .. last,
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
        $"As configured, {year.Name} would rebuild {Count(year.Rebuilds)}, with {NumberText.RoughBytes(year.WalBytes)} of WAL on a node.";

    /// <summary>A bound is rounded up, by adding half a step of its second digit at most.</summary>
    private static string ValueOrBound(Measured amount, Func<double, string> text)
    {
        const double RoundsUp = 1.05;
        var high = amount.Interval.High;
        return FleetYear.IsPrecise(amount) || !(high is > 0 and < double.PositiveInfinity) ? text(amount.Value)
            : $"{_under}{text(NumberText.TwoDigits(high) >= high ? high : RoundsUp * high)}";
    }

    /// <summary>A design in which writes wait for every replica has few rebuilds, so the headline alone would favour it.</summary>
    private static string[] CostOfFewest(List<FleetYear> years)
    {
        static double StallS(FleetYear year) => year.Sum(Measure.MeanStall) / year.Volumes;
        var (fewest, steadiest) = (years.MinBy(year => year.Rebuilds.Value)!, years.MinBy(StallS)!);
        var (longS, shortS) = (StallS(fewest), StallS(steadiest));
        return double.IsFinite(longS) && Margins.IsLonger(longS, shortS)
            ? [$"But under {fewest.Name}, a volume has no writes for {NumberText.Duration(longS)} a year, "
                + $"against {NumberText.Duration(shortS)} under {steadiest.Name}."]
            : [];
    }

    private static string[] OnHarm(string fact, List<FleetYear> years, Func<FleetYear, Measured> countOf)
    {
        var byCount = years.Where(year => countOf(year).Value > 0).GroupBy(year => Count(countOf(year)), year => year.Name);
        static string Times(string count) => $"{count.Replace(_under, "fewer than ", StringComparison.Ordinal)} times";
        var clauses = byCount.Select((same, index) => $"{Times(same.Key)}{(index == 0 ? " a year" : "")} under {Few([.. same])}");
        return byCount.Any() ? [$"{fact} {string.Join(", and ", clauses)}."] : [];
    }
}
