namespace WalSweep.Analysis.Plotting;

/// <summary>Says when a plot selects or mixes rows in a way that a reader would not expect.</summary>
internal static class PlotCaveats
{
    internal static IEnumerable<string> Of(PlotPlan plan)
    {
        List<RowField> used = [.. plan.Splits.Select(bins => bins.Field), .. plan.Filters.Select(filter => filter.Field)];
        bool IsUsed(string column) => used.Exists(field => field.Column.Name == column);
        if (plan.Faults.Length > 0)
        {
            yield return $"Only scenarios with {DisplayText.Listed(plan.Faults.Select(fault => fault.Name))}.";
        }

        if (plan.Baseline is { } baseline && used.Exists(field => !field.Column.IsOncePerScenario))
        {
            yield return $"Axes and filters use the plotted version's values, not those of {baseline.Version.Label}.";
        }

        if (used.Exists(field => field.Derived?.Factors.Contains(WeatherParameters.Outage) == true))
        {
            var canLackOutage = plan.Config.Specs.Support(WeatherParameters.Outages).Min == 0;
            yield return $"Missed WAL assumes that writes continue{(canLackOutage ? ", and is 0 without an outage" : "")}.";
        }

        if (plan.Config.Durability.IsDrawn && !IsUsed(DurabilitySpec.Column))
        {
            yield return "Durability modes are mixed.";
        }

        var retention = VolumeParameters.RetentionBytes;
        if (plan.HasDefaultAxes && !IsUsed(retention.Column) && plan.Fields.Chosen.Any(field => field.Parameter == retention))
        {
            yield return "Retentions are mixed.";
        }
    }

    /// <summary>Names the versions that ignore the retention by which the plot divides, whether they are drawn or not.</summary>
    internal static IEnumerable<string> OnIgnoredRetention(PlotCounts counts)
    {
        var plan = counts.Plan;
        if (!plan.DividesByRetention)
        {
            yield break;
        }

        foreach (var version in plan.LeftOut)
        {
            yield return $"{version.Label} is left out, because it ignores the retention.";
        }

        var used = counts.DrawnVersions.Select(version => plan.Versions[version]).Append(plan.Baseline?.Version).OfType<ProtocolVersion>();
        foreach (var version in used.Where(version => !RetainedWal.FollowsSetting(version)))
        {
            yield return version.Retention == RetentionRule.CheckpointOnly
                ? $"{version.Label} is a baseline without retention."
                : $"{version.Label} ignores the retention, so missed WAL ÷ retention does not apply to it.";
        }
    }
}
