using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Knobs;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Reports;

/// <summary>The slide of the settings: the outcomes by one setting under a few versions, or by several under the main version.</summary>
internal sealed record OutcomesBySetting(string Title, EstimateTable Table)
{
    /// <summary>More rows would be too small to read. The title needs two panels in any case.</summary>
    private const int _mostRows = 24, _leastPanels = 2;

    /// <summary>Null if no setting has two values with enough scenarios to compare.</summary>
    internal static OutcomesBySetting? Of(SweepFindings findings)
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
                    .OrderByDescending(panel => OutcomeKinds.All.Max(panel.SpreadOf)).Take(found.Varied.Min(PanelsThatFit)),
            ];
        var title = found.Varied.Count == 1 ? TitleOfVersions(panels, found.Main) : TitleOfSettings(panels[0], found);
        OutcomeCounts CountsOf(SettingValue row) =>
            found.Varied.First(settings => settings.Knob == row.Knob).Outcomes[findings.IndexOf(row.Version)][row.Setting];
        var columns = SettingValue.Keys(found.Varied);
        foreach (var kind in OutcomeKinds.All)
        {
            columns.Add(OutcomeKinds.Column(kind), OutcomeKinds.Label(kind), row =>
                EstimateCell.Percent((double)CountsOf(row)[kind] / row.Costs.Trials));
        }

        var rows = panels.SelectMany(panel => SettingValue.All(panel.Settings, findings.Config.Protocols[panel.Version], panel.Version));
        var table = columns.Of(rows.Where(row => row.Costs.HasEnoughTrials), row => row.Version);
        return new(title, table.Showing((_, cells) => cells.Exists(cell => cell.Value > 0)));
    }

    private static int PanelsThatFit(KnobSettings settings) => Math.Max(_leastPanels, _mostRows / settings.Knob.Axis.CellCount);

    /// <summary>Keeps the settings that get at least two bars.</summary>
    private static SettingFindings Comparable(SettingFindings found) => found with
    {
        Varied = [.. found.Varied.Where(settings => OutcomesByValue(settings, found.Main).FindAll(bar => bar.Total > 0).Count >= 2)],
    };

    /// <summary>The outcomes by value, empty where there are too few scenarios.</summary>
    private static List<OutcomeCounts> OutcomesByValue(KnobSettings settings, int version)
    {
        List<OutcomeCounts> outcomes = [];
        foreach (var counts in settings.Outcomes[version])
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
        var others = all.Where(panel => OutcomeKinds.All.Any(panel.Changes))
            .OrderBy(panel => !ProtocolVersion.All.Contains(versions[panel.Version]));
        var chosen = all.Where(IsNeeded).Union(others).DistinctBy(panel => IsNeeded(panel) ? panel.Name : string.Join(' ', panel.Outcomes));
        return [.. all.Intersect(chosen.Take(PanelsThatFit(settings)))];
    }

    /// <summary>How the outcome that changes most changes under the main version, and under the last one.</summary>
    private static string TitleOfVersions(List<Panel> panels, int main)
    {
        var (first, last) = (panels.Find(panel => panel.Version == main)!, panels[^1]);
        var outcome = first.MostChanged;
        return $"As {first.Growth}, the share {OutcomeKinds.Label(outcome)} {first.CourseOf(outcome)} under {first.Name}"
            + (last == first ? "" : $", and {last.CourseOf(outcome)} under {last.Name}");
    }

    private static string TitleOfSettings(Panel strongest, SettingFindings found) => OutcomeKinds.All.Any(strongest.Changes)
        ? $"Under {found.Version.Label}, {strongest.Name} matters most: as it grows, the share {OutcomeKinds.Label(strongest.MostChanged)} "
            + strongest.CourseOf(strongest.MostChanged)
        : $"Under {found.Version.Label}, none of these settings clearly changes the outcomes";

    private sealed record Panel(string Name, KnobSettings Settings, int Version)
    {
        public List<OutcomeCounts> Outcomes => OutcomesByValue(Settings, Version);

        public List<OutcomeCounts> Bars => Outcomes.FindAll(counts => counts.Total > 0);

        /// <summary>The outcome to talk about: catch-ups, unless another changes and they do not.</summary>
        public OutcomeKind MostChanged =>
            Changes(OutcomeKind.CaughtUp) ? OutcomeKind.CaughtUp : OutcomeKinds.All.OrderByDescending(SpreadOf).FirstOrDefault(Changes);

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

        public double SpreadOf(OutcomeKind outcome) => Bars.Max(bar => ShareOf(bar, outcome)) - Bars.Min(bar => ShareOf(bar, outcome));

        public bool Changes(OutcomeKind outcome) =>
            Differ(Bars.MinBy(bar => ShareOf(bar, outcome)), Bars.MaxBy(bar => ShareOf(bar, outcome)), outcome);

        /// <summary>What a share does from the first bar to the last.</summary>
        public string CourseOf(OutcomeKind outcome)
        {
            var shares = Bars.ConvertAll(bar => ShareOf(bar, outcome));
            if (Differ(Bars[0], Bars[^1], outcome))
            {
                return $"{(shares[0] < shares[^1] ? "rises" : "falls")} from {NumberText.Percent(shares[0])} to "
                    + NumberText.Percent(shares[^1]);
            }

            return Changes(outcome)
                ? $"varies between {NumberText.Percent(shares.Min())} and {NumberText.Percent(shares.Max())}"
                : $"stays near {NumberText.Percent(ShareOf(OutcomeCounts.Sum(Bars), outcome))}";
        }

        private static double ShareOf(OutcomeCounts bar, OutcomeKind outcome) => (double)bar[outcome] / bar.Total;

        private static bool Differ(OutcomeCounts one, OutcomeCounts other, OutcomeKind outcome)
        {
            var (first, second) = (Proportion.Of(one[outcome], one.Total), Proportion.Of(other[outcome], other.Total));
            return Math.Abs(ShareOf(one, outcome) - ShareOf(other, outcome)) >= Margins.InPicture.LeastChange
                && (first.High < second.Low || second.High < first.Low);
        }
    }
}
