using System.Text.Json.Nodes;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;

namespace WalSweep.Questions.Sizing;

/// <summary>Answers how much WAL a config's outages need: a sentence for each version, and a simulated row for each advice.</summary>
internal sealed class ConfigAnswer(
    SweepConfig config, double target, bool isDecimal, int scenarios = SizingStudy.Scenarios, CancellationToken stop = default)
{
    private const int _mostReasons = 3;

    public List<SizePlanner> Versions { get; } =
        [.. SizingStudy.OfConfig(config, scenarios, stop).Select(curve => new SizePlanner(config, curve, target, isDecimal, stop))];

    /// <summary>The curves for the slide, and the change that they assume. While writes stall, the config's own would mislead.</summary>
    public (List<RetentionCurve> Curves, string Change) Drawn => (
        Versions.ConvertAll(version => version.Plans.FirstOrDefault()?.Curve ?? version.Curve),
        Versions.SelectMany(version => version.Plans.Take(1)).Select(With).LastOrDefault(""));

    private bool StallsWrites => Versions.Exists(version => version.StallsWrites);

    /// <summary>The model hands a small backlog to live replication, whatever the replay rate. A real replica would fall behind.</summary>
    private bool OnlySeemsToCatchUp => !StallsWrites && config.Protocols.All(ReplaysTooSlowly)
        && Versions.Exists(version => version.Today.Shown(Measure.NoRebuild).Value >= target);

    private bool ReplaysTooSlowly(ProtocolVersion version)
    {
        var specs = config.Specs.For(version);
        var isNeverFaster = specs.Support(VolumeParameters.CatchupRate).Max <= specs.Support(VolumeParameters.WriteRate).Min;
        return isNeverFaster && !version.Base.PacesWrites;
    }

    /// <summary>The shares that are shown.</summary>
    public static double[] SharesWith(double target) => [.. new[] { 0.5, 0.9, 0.95, 0.99, 0.999, target }.Distinct().Order()];

    public IEnumerable<string> Lines(double? perMonth, int width = int.MaxValue)
    {
        if (config.Specs.Support(WeatherParameters.Outages).Max == 0 && !config.CanLosePrimary)
        {
            return ["This config has no outages, so it needs no WAL for a catch-up."];
        }

        if (OnlySeemsToCatchUp)
        {
            return ["No size helps: the replica replays no faster than you write, so it never catches up. Raise catchup_rate."];
        }

        var mode = config.Durability.Modes is [var only] ? Spelling.Of(only) : "the durability mode";
        var stall = $"Writes stall in most outages, because {mode} waits for an absent replica. More WAL does not change that.";
        var varies = Versions.SelectMany(version => version.Plans).Any(plan => plan.Curve.SizeFor(0.5) * 1.01 < plan.Curve.Sizes[^1]);
        return
        [
            .. StallsWrites ? [stall] : Array.Empty<string>(),
            .. Versions.OrderBy(version => version.Plans.Count == 0).SelectMany(Sentences),
            .. TableText.Aligned(Outcomes(), width), "> marks advice, and ! a cost. A write stall counts if it lasts over a minute.",
            .. varies ? TableText.Aligned(Sizes(perMonth), width) : [],
        ];
    }

    public JsonObject Json(double? todayBytes)
    {
        double ShareToday(RetentionCurve curve) => Versions.Find(one => one.Curve == curve)!.Today.Shown(Measure.NoRebuild).Value;
        var json = SizingJson.Of(Versions.ConvertAll(one => one.Curve), SharesWith(target), todayBytes, ShareToday, areDrawn: true);
        foreach (var (version, place) in Versions.Zip(json["versions"]!.AsArray()))
        {
            var advice = version.Plans.FindLast(plan => plan.IsAdvised)?.Settings ?? [];
            place!["advice"] = new JsonArray([.. advice.Select(setting => SizingJson.Setting(setting.Name, setting.Value))]);
        }

        if (StallsWrites || OnlySeemsToCatchUp)
        {
            json["finding"] = Spelling.Of(StallsWrites ? SizeFinding.WritesStop : SizeFinding.NoSizeHelps);
        }

        return json;
    }

    private static string With(SizePlan plan) => plan.Mode switch
    {
        null => plan.Lifts.Count > 0 ? $" with {Change.Describe(plan.Lifts)}" : "",
        _ when plan.Settings.Exists(setting => setting.Name == VolumeParameters.Replicas.Key) => " with a second replica",
        var mode => $" with {Spelling.Of(mode.Value)}",
    };

    private static string WordsFor(Measure harm) =>
        harm == Measure.RecoveryP99 ? "today's rebuilds are faster" : $"\"{harm.Heading}\" gets worse";

    private static ReportRow RowOf(string label, IEnumerable<string> cells) => new([.. cells.Prepend(label).Select(ReportCell.Of)]);

    /// <summary>Why some outages end in a rebuild however much is kept.</summary>
    private static string Limit(string label, RetentionCurve curve)
    {
        if (curve.MostShare == 0 && curve.Version.Retention == RetentionRule.CheckpointOnly)
        {
            return $"{label} rebuilds after every outage, {curve.AtAnySize}.";
        }

        string Reason(Cause obstacle) => obstacle switch
        {
            Cause.Recovered => "another replica is rebuilt",
            Cause.Horizon => "the replica is still behind when the simulation ends",
            Cause.NotRetained when curve.SizesDevice => "the WAL is no longer reserved when the replica returns",

            // The old primary kept everything, but V1.5 keeps WAL for a replica only until the next primary takes over.
            Cause.NotRetained => "a new primary no longer keeps the WAL that the replica needs",
            _ => CauseWords.Of(obstacle),
        };
        var reasons = curve.Obstacles.OrderByDescending(obstacle => obstacle.Value).Take(_mostReasons)
            .Select(obstacle => $" In {NumberText.Percent(obstacle.Value / (double)curve.Sizes.Count)}, {Reason(obstacle.Key)}.");
        var most = curve.MostShare == 0 ? "never catches up" : $"catches up in at most {NumberText.Percent(curve.MostShare)} of outages";
        return $"{label} {most}, {curve.AtAnySize}.{string.Concat(reasons)}";
    }

    private IEnumerable<string> Sentences(SizePlanner version)
    {
        var label = version.Curve.Version.Label;
        var first = version.Plans.FirstOrDefault();
        if ((first?.Share ?? version.Curve.MostShare) < target)
        {
            yield return Limit(label + (first is null ? "" : With(first)), first?.Curve ?? version.Curve);
        }

        foreach (var plan in version.Plans)
        {
            var bytes = plan.Curve.SizeFor(plan.Share);
            var isForAll = plan.Curve.Sizes[^1] <= SizeText.RoundedUpBytes(bytes, isDecimal);
            var size = plan.Curve.SizesDevice ? $"a WAL device of {Size(bytes)}" : $"{Size(bytes)} of WAL";
            var needs = $"{label}{With(plan)} needs {size} for {(isForAll ? "all" : $"{NumberText.ExactPercent(plan.Share)} of")} outages.";
            var settings = string.Join(' ', plan.Settings.Select(setting => $"{setting.Name}={setting.Value}"));
            yield return plan switch
            {
                { Settings: [] } => $"{needs} Today's settings are enough.",
                { Harm: { } harm } => $"{needs} That is not advised, because {WordsFor(harm)}. It would need {settings}",
                { IsAdvised: false } => $"{needs} If you accept that a failover can lose acknowledged writes, set {settings}",
                _ => $"{needs} Set {settings}",
            };
        }
    }

    private ReportTable Outcomes()
    {
        var results = Versions.SelectMany(version => version.Plans.Select(plan => plan.Result).Append(version.Today));
        var losesWrites = results.Any(result => result.Shown(Measure.Lost).Value > 0);
        var measures = Measure.OfAnswer.Where(measure => losesWrites || measure != Measure.Lost).ToList();
        ReportRow Row(SizePlanner version, string label, ExperimentResult result) => RowOf(
            label, measures.Select(measure => result.TextOf(measure) + (version.IsWorseThanToday(result, measure) ? " !" : "")));
        var rows = Versions.SelectMany(version => version.Plans.Where(plan => plan.Settings.Count > 0)
            .Select(plan => Row(version, $"{(plan.IsAdvised ? '>' : ' ')} resized{With(plan)}", plan.Result))
            .Prepend(Row(version, $"{version.Curve.Version.Label} today", version.Today)));
        ReportColumn first = new("version", NumberText.Counted(scenarios, "outage"), IsNumber: false);
        return new("advice", "", [first, .. measures.Select(measure => new ReportColumn(measure.Key, measure.Heading))], [.. rows]);
    }

    private ReportTable Sizes(double? perMonth)
    {
        var shares = SharesWith(target);
        var rows = Versions.SelectMany(version => version.Plans.Select(plan => RowOf(
            version.Curve.Version.Label + With(plan) + (plan.Curve.SizesDevice ? ", device" : ""),
            shares.Select(share => share <= plan.Curve.MostShare ? Size(plan.Curve.SizeFor(share)) : "–")))).ToList();
        rows.AddRange(perMonth is { } count ? [RowOf("rebuilds a month", shares.Select(one => NumberText.Plain((1 - one) * count)))] : []);
        var columns = shares.Select((share, index) => new ReportColumn($"share_{index}", NumberText.ExactPercent(share)));
        return new("size", "", [new("version", "WAL for this share of outages", IsNumber: false), .. columns], rows);
    }

    private string Size(double bytes) => SizeText.RoundedUp(bytes, isDecimal);
}
