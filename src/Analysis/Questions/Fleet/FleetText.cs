using WalSweep.Analysis.Alternatives;
using WalSweep.Analysis.Goals;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Fleet;

/// <summary>A fleet's year in sentences.</summary>
internal static class FleetText
{
    private const int _mostInSentence = 4;

    private const string _leftOut = "This leaves out incidents that overlap by chance, handing over a primary before a deploy, and volumes "
        + "that share a link (see walsweep server).";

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
        var volumes = years[0].Rebuilds == 0 ? "no volumes" : $"{Count(years[0].Rebuilds)} volumes";
        var first = $"{years[0].Version.Label} would rebuild {volumes} a year{(isCompared ? $" with {years[0].Condition}" : "")}";
        List<string> clauses = [first, .. years.Skip(1).Select(Later)];
        var rebuilds = clauses.Count == 1 ? first : $"{string.Join(", ", clauses[..^1])}, and {clauses[^1]}";
        string[] harms = [.. Harm(years, Measure.Lost, "Writes are lost"), .. Harm(years, Measure.NotRecovered, "A replica is stranded")];
        return string.Join(' ', [$"{rebuilds}.", .. harms]);
    }

    /// <summary>Where most of the rebuilds come from, and what the year does not cover.</summary>
    public static List<string> Opening(FleetStudy study)
    {
        List<string> lines = [];
        var years = Featured(study);
        var year = years.Find(one => one.Version == ProtocolVersion.V15) ?? years[0];
        var causes = year.By(experiment => (experiment.Incident.Name, experiment.Role)).ToList();
        if (year.Rebuilds > 0 && causes.Count > 1)
        {
            var largest = causes.MaxBy(cause => cause.Rebuilds)!;
            var (_, incident, role, _, _) = largest.Parts[0].Experiment;
            var share = NumberText.Percent(largest.Rebuilds / year.Rebuilds);
            lines.Add($"Under {year.Name}, {share} of the rebuilds follow \"{incident.Name}\" on {NodeOf(role)}.");
        }

        return study.Fleet.LeftOut.Count == 0 ? lines : [.. lines, $"The year leaves out {Few(study.Fleet.LeftOut)}."];
    }

    public static string NodeOf(FleetRole role) => role == FleetRole.Primary ? "the primary" : "a replica";

    /// <summary>What follows the tables, a line each.</summary>
    public static List<string> Notes(FleetStudy study)
    {
        List<string> notes = [];
        if (study.Years.Exists(year => year.Sum(Measure.NotRecovered) > 0))
        {
            notes.Add("A replica that never recovers counts as one rebuild, and as the slowest. It leaves the other sums without a value.");
        }

        if (study.Years.Exists(year => year.Sum(Measure.Stuck) > 0))
        {
            notes.Add(ComparisonNotes.OnStuck);
        }

        var parts = study.Years.SelectMany(year => year.Parts).ToList();
        notes.AddRange([.. OnCappedRetention(parts), .. ComparisonNotes.OnSafety(study.Safety)]);
        if (parts.Exists(part => part.Result[Measure.Rebuilt] > 0 && part.Experiment.Config.Specs.StreamsOnOwnLink(part.Version)))
        {
            notes.Add($"{ComparisonNotes.OnOwnLink} To put them on the copy's link, add --set {RecoveryParameters.RebuildTail.Key}=shared");
        }

        var (experiment, _, values, _) = parts.MaxBy(part => part.Values.Length)!;
        var sweep = experiment.Config.With([.. study.Fleet.Common.Protocols]);
        return [.. notes, .. values.SelectMany(value => ComparisonNotes.OnTiedSettings(sweep, values, value.Parameter)), _leftOut];
    }

    public static string GoalTitle(FleetStudy study)
    {
        var goals = study.Goals[0].Own.Search.Trials.Question.Goals;
        var asked = string.Join(", and ", goals).Replace("scenario", "incident", StringComparison.Ordinal);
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
        var devices = cramped.Count == 0 ? "" : $", but needs a larger WAL device for {Few(cramped)}";
        return $"{study.Main.Label} meets it with {wal} of WAL in all{devices}.";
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
        bool IsGeneral(IGrouping<string, string> same) => same.Count() == study.Fleet.Classes.Count || !char.IsLetter(same.Key[0]);
        return
        [
            .. byText.Select(same => IsGeneral(same) ? same.Key : $"{Few([.. same])}: {same.Key}"),
            "The year below takes the edge of each answer. With \"any\" or \"no value\", a class keeps the config's value.",
        ];
    }

    /// <summary>A long list ends in a number.</summary>
    private static string Few(List<string> names) => DisplayText.Listed(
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

    private static string[] Harm(List<FleetYear> years, Measure harm, string fact)
    {
        var byCount = years.Where(year => year.Sum(harm) > 0).GroupBy(year => Count(year.Sum(harm)), year => year.Name);
        var clauses = byCount.Select((same, index) => $"{same.Key} times{(index == 0 ? " a year" : "")} under {DisplayText.Listed(same)}");
        return byCount.Any() ? [$"{fact} {string.Join(", and ", clauses)}."] : [];
    }

    /// <summary>A retention that the device cannot hold would otherwise look as if it bought nothing.</summary>
    private static string[] OnCappedRetention(List<FleetPart> parts)
    {
        var (retention, device) = (VolumeParameters.RetentionBytes, VolumeParameters.WalCapacityBytes);
        bool IsCapped(FleetPart part)
        {
            var specs = part.Experiment.Config.Specs;
            return specs.Support(retention).Min > specs.Support(device).Max;
        }

        var classes = parts.Where(IsCapped).Select(part => part.Experiment.Class.Name).Distinct().ToList();
        return classes.Count == 0 ? [] : [$"In {Few(classes)}, {retention.Key} exceeds {device.Key}, so the device caps it."];
    }
}
