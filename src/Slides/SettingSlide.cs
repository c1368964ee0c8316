using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Knobs;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Reports;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;

namespace WalSweep.Slides;

/// <summary>Outcomes by setting value: one setting for up to four versions, or several for the main version.</summary>
internal static class SettingSlide
{
    private const int _mostPanels = 4;

    private static readonly Axis _share = new("share", "scenarios", AxisUnit.None, AxisScale.Linear, 0, 1, 1);

    /// <summary>Null if no setting has two values with enough scenarios to compare.</summary>
    internal static Slide? Of(SweepFindings findings)
    {
        if (findings.Settings is not { } all || Comparable(all) is not { Varied.Count: > 0 } found)
        {
            return null;
        }

        List<Panel> panels = found.Varied is [var single]
            ? OfVersions(findings, single, found.Main)
            :
            [
                .. found.Varied.Select(settings => new Panel(settings.Knob.Axis.Label, settings, found.Main))
                    .OrderByDescending(panel => Fates.All.Max(panel.SpreadOf)).Take(_mostPanels),
            ];
        var title = found.Varied.Count == 1 ? TitleOfVersions(panels, found.Main) : TitleOfSettings(panels[0], found);
        List<(string Label, string Style)> legend = [];
        foreach (var outcome in Fates.All)
        {
            if (panels.Exists(panel => panel.Outcomes.Exists(counts => counts[outcome] > 0)))
            {
                legend.Add((Fates.Label(outcome), OutcomeBars.StyleOf(outcome)));
            }
        }

        if (panels.Exists(panel => panel.Settings.Knob.DefaultSetting >= 0))
        {
            legend.Add((SettingWords.Default, "curve"));
        }

        var charts = new SlideCharts(panels.ConvertAll(panel => ChartOf(panel, found)))
        {
            SharesY = true,
            Legend = legend,
            Finish = (row, styles) => AddBars(row, styles, panels),
        };
        return new Slide(title, MapFigures.Subtitle(findings), charts.Draw);
    }

    private static Chart ChartOf(Panel panel, SettingFindings found)
    {
        var setting = panel.Settings.Knob;
        var x = new ChartAxis(setting.Axis);
        var y = ChartAxis.InQuarters(_share);
        if (found.Varied.Count > 1)
        {
            x = x with { Title = setting.Axis.Scale == AxisScale.Logarithmic ? "log scale" : "" };
            y = y with { Title = $"{_share.Label} under {found.Version.Label}" };
        }

        return new(x, y, []) { Heading = panel.Name };
    }

    private static void AddBars(PlotRow row, PlotStyles styles, List<Panel> panels)
    {
        foreach (var (index, panel) in panels.Index())
        {
            var setting = panel.Settings.Knob;
            var bars = new OutcomeBars(panel.Outcomes, setting.DefaultSetting >= 0 ? setting.Axis.DrawnAt(setting.Default) : null);
            bars.AddTo(row.Plots[index], row.PageBox, styles);
        }
    }

    /// <summary>Keeps the settings that get at least two bars.</summary>
    private static SettingFindings Comparable(SettingFindings found) => found with
    {
        Varied = [.. found.Varied.Where(settings => OutcomesByValue(settings, found.Main).FindAll(bar => bar.Total > 0).Count >= 2)],
    };

    /// <summary>The outcomes by value, empty where there are too few scenarios.</summary>
    private static List<FateCounts> OutcomesByValue(KnobSettings settings, int version)
    {
        List<FateCounts> outcomes = [];
        foreach (var counts in settings.Fates[version])
        {
            outcomes.Add(counts.Total >= SettingCosts.LeastTrials ? counts : default);
        }

        return outcomes;
    }

    /// <summary>
    /// The main version and the newest one, then others that the setting affects. Versions come before variants, which often have a value
    /// of their own.
    /// </summary>
    private static List<Panel> OfVersions(SweepFindings findings, KnobSettings settings, int main)
    {
        var versions = findings.Config.Protocols;
        List<Panel> all =
        [
            .. FineMaps.OnOverviews(findings.Config).Union([main]).Select(index => new Panel(versions[index].Label, settings, index))
                .Where(panel => panel.Bars.Count >= 2),
        ];
        var newest = findings.IndexOf(OverviewMaps.NewestOf(all.Select(panel => versions[panel.Version])));
        bool IsNeeded(Panel panel) => panel.Version == main || panel.Version == newest;
        var others = all.Where(panel => Fates.All.Any(panel.Changes))
            .OrderBy(panel => !ProtocolVersion.All.Contains(versions[panel.Version]));
        var chosen = all.Where(IsNeeded).Union(others).DistinctBy(panel => IsNeeded(panel) ? panel.Name : string.Join(' ', panel.Outcomes));
        return [.. all.Intersect(chosen.Take(_mostPanels))];
    }

    /// <summary>How the outcome that changes most changes under the main version, and under the last one.</summary>
    private static string TitleOfVersions(List<Panel> panels, int main)
    {
        var (first, last) = (panels.Find(panel => panel.Version == main)!, panels[^1]);
        var outcome = first.MostChanged;
        return $"As {first.Growth}, the share {Fates.Label(outcome)} {first.CourseOf(outcome)} under {first.Name}"
            + (last == first ? "" : $", and {last.CourseOf(outcome)} under {last.Name}");
    }

    private static string TitleOfSettings(Panel strongest, SettingFindings found) => Fates.All.Any(strongest.Changes)
        ? $"Under {found.Version.Label}, {strongest.Name} matters most: as it grows, the share {Fates.Label(strongest.MostChanged)} "
            + strongest.CourseOf(strongest.MostChanged)
        : $"Under {found.Version.Label}, none of these settings clearly changes the outcomes";

    private sealed record Panel(string Name, KnobSettings Settings, int Version)
    {
        public List<FateCounts> Outcomes => OutcomesByValue(Settings, Version);

        public List<FateCounts> Bars => Outcomes.FindAll(counts => counts.Total > 0);

        /// <summary>The outcome to talk about: catch-ups, unless another changes and they do not.</summary>
        public Fate MostChanged => Changes(Fate.CaughtUp) ? Fate.CaughtUp : Fates.All.OrderByDescending(SpreadOf).FirstOrDefault(Changes);

        /// <summary>The setting from its first bar to its last, to follow "as".</summary>
        public string Growth
        {
            get
            {
                var axis = Settings.Knob.Axis;
                var (from, _) = axis.RangeOf(Outcomes.FindIndex(counts => counts.Total > 0));
                var (_, to) = axis.RangeOf(Outcomes.FindLastIndex(counts => counts.Total > 0));
                return $"{(Settings.Knob.IsRetention ? "the retention" : axis.Label)} grows from {NumberText.Value(from, axis.Unit)} to "
                    + NumberText.Value(to, axis.Unit);
            }
        }

        public double SpreadOf(Fate outcome) => Bars.Max(bar => ShareOf(bar, outcome)) - Bars.Min(bar => ShareOf(bar, outcome));

        public bool Changes(Fate outcome) =>
            Differ(Bars.MinBy(bar => ShareOf(bar, outcome)), Bars.MaxBy(bar => ShareOf(bar, outcome)), outcome);

        /// <summary>What a share does from the first bar to the last.</summary>
        public string CourseOf(Fate outcome)
        {
            var shares = Bars.ConvertAll(bar => ShareOf(bar, outcome));
            if (Differ(Bars[0], Bars[^1], outcome))
            {
                return $"{(shares[0] < shares[^1] ? "rises" : "falls")} from {NumberText.Percent(shares[0])} to "
                    + NumberText.Percent(shares[^1]);
            }

            return Changes(outcome)
                ? $"varies between {NumberText.Percent(shares.Min())} and {NumberText.Percent(shares.Max())}"
                : $"stays near {NumberText.Percent(ShareOf(FateCounts.Sum(Bars), outcome))}";
        }

        private static double ShareOf(FateCounts bar, Fate outcome) => (double)bar[outcome] / bar.Total;

        private static bool Differ(FateCounts one, FateCounts other, Fate outcome)
        {
            var (first, second) = (Proportion.Of(one[outcome], one.Total), Proportion.Of(other[outcome], other.Total));
            return Math.Abs(ShareOf(one, outcome) - ShareOf(other, outcome)) >= Clearly.InPicture.LeastChange
                && (first.High < second.Low || second.High < first.Low);
        }
    }
}
