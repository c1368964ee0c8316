using WalSweep.Analysis.Knobs;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Reports;

/// <summary>The opening of a sweep whose only varying setting is the retention: how many replicas catch up, by WAL kept.</summary>
internal static class RetentionOpening
{
    /// <summary>Null for any other sweep.</summary>
    internal static Opening? Of(SweepFindings findings)
    {
        if (findings.Settings is not { Varied: [{ Knob.IsRetention: true } retention] } found)
        {
            return null;
        }

        var axis = retention.Knob.Axis;
        List<int> comparable =
            [.. Enumerable.Range(0, axis.CellCount).Where(setting => retention.Costs[found.Main][setting].HasEnoughTrials)];
        if (comparable.Count < 2)
        {
            return null;
        }

        ReportCell ShareAt(int version, int setting) => ShareOf(retention.Costs[version][setting]);
        string Range(int setting) => AxisText.Range(axis, setting);
        var from = comparable.Contains(retention.Knob.DefaultSetting) && retention.Knob.DefaultSetting != comparable[^1]
            ? retention.Knob.DefaultSetting
            : comparable[0];

        // Finds the retention beyond which more WAL does not help.
        double NotCaughtUp(int setting) => SettingCost.NotCaughtUp.Of(retention.Costs[found.Main][setting]);
        var enough = comparable.First(setting => setting > from && NotCaughtUp(setting) <= NotCaughtUp(comparable[^1]));
        var (name, before, after) = (found.Version.Label, ShareAt(found.Main, from).Text, ShareAt(found.Main, enough).Text);
        var heading = !IntervalOf(retention.Costs[found.Main][from]).IsBelow(IntervalOf(retention.Costs[found.Main][enough]))
            ? $"More WAL does not clearly help: {name} catches up in {before} of the scenarios with {Range(from)}, and in {after} with "
                + $"{Range(enough)}."
            : $"Keep {Range(enough)} of WAL{(enough == comparable[^1] && NotCaughtUp(enough) > 0 ? ", the most that was tried" : "")}: "
                + $"{name} then catches up in {after} of the scenarios, against {before} with {Range(from)}.";

        // The table keeps the two retentions of the heading, and as many others as fit, evenly spaced.
        List<int> others = [.. comparable.Except([from, enough])];
        var room = Math.Min(others.Count, Opening.MostRows - 2);
        List<int> shown = [.. Enumerable.Range(0, room).Select(index => others[index * others.Count / room]), from, enough];
        var columns = new TableColumns<int>
        {
            { new ReportColumn("protocol", "", IsNumber: false), version => TableCells.Version(findings.Config.Protocols[version]) },
        };
        foreach (var setting in shown.Order())
        {
            columns.Add(
                new ReportColumn($"setting_{setting}", $"caught up with {Range(setting)}") { Fate = Fate.CaughtUp },
                version => ShareAt(version, setting));
        }

        var numbers = columns.Of(
            Opening.TableName, "Replicas that catch up, by how much WAL is kept", Enumerable.Range(0, findings.Config.Protocols.Count),
            version => findings.Config.Protocols[version].Name);
        return new Opening(
            "How much WAL should we keep?", heading, numbers with { IsTurned = true, IsOfPageOnly = true },
            [.. Failures(findings, found.Main), .. BetterOthers(findings, retention, found.Main, comparable[^1])], SettingSection.Id);
    }

    private static Interval IntervalOf(SettingCosts costs) => Proportion.Of(costs.CaughtUp, costs.Trials);

    private static IEnumerable<string> Failures(SweepFindings findings, int main)
    {
        var line = findings.Summary.Protocols[main];
        if (line.Fates.NotRecovered > 0)
        {
            yield return $"{line.Protocol.Label} does not recover in {NumberText.Percent(line.ShareOf(Fate.NotRecovered))} of the "
                + "scenarios.";
        }
    }

    /// <summary>Versions that do significantly better at the largest retention.</summary>
    private static IEnumerable<string> BetterOthers(SweepFindings findings, KnobSettings retention, int main, int most)
    {
        return from version in findings.Config.Protocols.Index()
               where IntervalOf(retention.Costs[main][most]).IsBelow(IntervalOf(retention.Costs[version.Index][most]))
               select $"With the most WAL, {version.Item.Label} catches up more often than {findings.Config.Protocols[main].Label}: "
                   + $"{ShareOf(retention.Costs[version.Index][most]).Text} against {ShareOf(retention.Costs[main][most]).Text}.";
    }

    private static ReportCell ShareOf(SettingCosts costs) =>
        TableCells.Share(costs.CaughtUp, costs.Trials) with { Bar = (double)costs.CaughtUp / costs.Trials };
}
